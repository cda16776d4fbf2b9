// The controller's options, changed during a run.
import { expect, it } from "vitest";
import { runScenario } from "../../../src/cli/headless.ts";
import { linkFragment, readLink } from "../../../src/data/link/link.ts";
import { createPausedRunContent } from "../../../src/data/link/runContent.ts";
import { roundTripsExactly } from "../../../src/data/link/runDocument.ts";
import { act, compileWithController, ISOLATE_LEADER, runWithController, STALE_SURVIVOR } from "./controllerRuns.ts";

const set = (second: number, options: object) => act(second, "setController", undefined, options);
const HEAL = act(3, "heal");
const LEASE = { lease: "300ms" };
const KEPT = { promised: true, brokenPromise: false };

function listLeaseExpiries({ eventsOf }: ReturnType<typeof runWithController>): readonly number[] {
  return eventsOf("steppedDown")
    .filter((event) => "reason" in event && event.reason === "leaseExpired")
    .map(({ second }) => second);
}

it("prevents the loss of an unclean election", () => {
  const setup = { controller: { uncleanElection: true } };
  const outage = [...STALE_SURVIVOR, act(4.5, "restart", "r1")];
  expect(runWithController(outage, setup).eventsOf("writeLost")).not.toEqual([]);
  const run = runWithController([...outage, set(2, { uncleanElection: false })], setup);
  expect(run.eventsOf("writeLost")).toEqual([]);
  expect(run.report.verdicts.AcknowledgedWritesKept).toMatchObject(KEPT);
});

it("prevents the loss from dropping a follower, also with shards", () => {
  const setup = { controller: { dropFollowerAfter: "500ms" } };
  const actions = [
    set(0.5, { dropFollowerAfter: "0s" }),
    act(1, "partition", undefined, { groups: [["m1", "c1"]] }),
    HEAL,
  ];
  const run = runWithController([set(0.5, { dropFollowerAfter: "0s" }), ISOLATE_LEADER, HEAL], setup);
  expect(run.eventsOf("writeLost")).toEqual([]);
  expect(run.report.verdicts.AcknowledgedWritesKept).toMatchObject(KEPT);
  const sharded = { ...setup, cluster: { replicas: 3 }, shards: { count: 2, machines: 3 } };
  expect(runScenario(compileWithController(actions.slice(1), sharded)).report.writes.lost).toBeGreaterThan(0);
  expect(runScenario(compileWithController(actions, sharded)).report.writes.lost).toBe(0);
});

it("waits again for a follower that is already dropped", () => {
  const actions = [act(0.5, "crashController"), act(1, "pause", "r2"), set(3, { dropFollowerAfter: "0s" })];
  const run = runWithController(actions, { controller: { dropFollowerAfter: "500ms" } });
  expect(run.acknowledgedBetween(2, 3)).toBeGreaterThan(0);
  expect(run.acknowledgedBetween(3.1, 6)).toBe(0);
  expect(run.report.verdicts.AcknowledgedWritesKept).toMatchObject({ promised: false });
});

it("gives the leader a lease, which expires only if the leader is isolated", () => {
  expect(listLeaseExpiries(runWithController([set(2, LEASE)]))).toEqual([]);
  const run = runWithController([set(0.5, LEASE), ISOLATE_LEADER]);
  expect(listLeaseExpiries(run)).toEqual([expect.closeTo(1.25, 0.9)]);
  expect(run.report.verdicts.LeaseSafety).toMatchObject(KEPT);
  expect(listLeaseExpiries(runWithController([ISOLATE_LEADER, set(2, LEASE)]))).toEqual([2]);
});

it("does not hold a paused leader to a lease that it has not heard of", () => {
  const actions = [act(1, "pause", "r1", { for: "2s" }), set(1.3, LEASE)];
  expect(runWithController(actions).report.verdicts.LeaseSafety).toMatchObject(KEPT);
});

it("does not guarantee a new lease on a slow clock", () => {
  const run = runWithController([act(0.5, "clock", "r1", { drift: -0.5 }), set(1, LEASE)]);
  expect(run.report.verdicts.LeaseSafety).toMatchObject({ promised: false });
});

it("keeps a leader in failsafe mode until that mode is turned off", () => {
  const actions = [set(0.5, { failsafe: true }), act(1, "crashController")];
  const run = runWithController(actions, { controller: LEASE });
  expect(listLeaseExpiries(run)).toEqual([]);
  expect(run.report.verdicts.LeaseSafety).toMatchObject({ promised: false });
  expect(
    listLeaseExpiries(runWithController([...actions, set(3, { failsafe: false })], { controller: LEASE })),
  ).toEqual([3]);
});

it("keeps omitted options, and survives a file and a link", () => {
  const setup = { controller: { ...LEASE, uncleanElection: true } };
  const unset = { uncleanElection: "default", lease: "0s", failsafe: "default" };
  const { commands, config, until } = compileWithController([set(1, { failsafe: false }), set(2, unset)], setup);
  expect(commands.map(({ command }) => command)).toEqual([
    { kind: "setController", options: { uncleanElection: true, lease: 300_000, failsafe: false } },
    { kind: "setController", options: {} },
  ]);
  const content = createPausedRunContent({ config, commands }, until);
  expect(roundTripsExactly(content)).toBe(true);
  expect(readLink(linkFragment(content))).toMatchObject({ ok: true, content: { inputs: { commands } } });
});

it("is refused without a controller, or with a timeout out of range", () => {
  expect(() => compileWithController([set(1, LEASE)], { cluster: { controller: undefined } })).toThrow(
    /has no controller/,
  );
  expect(() => compileWithController([set(1, { lease: "2h" })])).toThrow(/lease/);
});
