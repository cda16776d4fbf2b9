// Each guarantee of a cluster with a controller has a run in which it holds, and a run in which its checker fires.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { CONTROLLER, replicaId } from "../../../src/base/ids.ts";
import { seconds } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { linkKey } from "../../../src/model/network/network.ts";
import { monitorOf } from "../../../src/model/observers/monitor.ts";
import { CHECKED_GUARANTEES } from "../../../src/model/protocol/guarantees/verdict.ts";
import { withMonitor } from "../../support/withMonitor.ts";
import { act, compileWithController, ISOLATE_LEADER, runWithController, STALE_SURVIVOR } from "./controllerRuns.ts";

const ALLOWED_ANOMALY = { holds: false, promised: false, brokenPromise: false };
const KEPT = { holds: true, promised: true };

it("gives every guarantee despite a wipe, a clean promotion and a dead majority", () => {
  const { verdicts } = runWithController(
    [act(1, "wipe", "r1"), act(3, "promote", "r1"), act(4, "crash", "r1"), act(4, "crash", "r2")],
    { cluster: { replicas: 3, readPolicy: "linearizable" }, controller: { lease: "400ms" }, until: "12s" },
  ).report;
  expect(verdicts).toMatchObject(Object.fromEntries(CHECKED_GUARANTEES.primaryBackup.map((name) => [name, KEPT])));
});

describe("durability", () => {
  it.each([
    ["an unclean election", STALE_SURVIVOR, { uncleanElection: true }],
    ["a forced promotion", [...STALE_SURVIVOR, act(4, "promote", "r2")], {}],
  ])("is lost in %s, even if the old leader never returns", (_, actions, controller) => {
    expect(runWithController(actions, { controller }).report.verdicts).toMatchObject({
      AcknowledgedWritesKept: ALLOWED_ANOMALY,
      LeaderCompleteness: ALLOWED_ANOMALY,
      StateMachineSafety: ALLOWED_ANOMALY,
      ElectionSafety: KEPT,
      LogMatching: KEPT,
    });
  });

  it("is lost with the last in-sync disk", () => {
    const { verdicts } = runWithController([act(1, "crash", "r2"), act(3, "wipe", "r1")]).report;
    expect(verdicts.AcknowledgedWritesKept).toMatchObject(ALLOWED_ANOMALY);
  });
});

it.each([
  ["any", ALLOWED_ANOMALY],
  ["linearizable", KEPT],
])("judges a read from a deposed leader under the policy %s", (readPolicy, verdict) => {
  const requests = [
    act(3, "delete", undefined, { id: "red", client: "c2", to: "r2" }),
    act(4, "read", undefined, { id: "red", client: "c1", to: "r1" }),
  ];
  const { verdicts } = runWithController([ISOLATE_LEADER, ...requests], { cluster: { readPolicy } }).report;
  expect(verdicts).toMatchObject({ FreshReads: verdict, Linearizability: verdict });
});

it.each([
  ["a short lease", { lease: "400ms" }, [], KEPT],
  ["no lease", {}, [], ALLOWED_ANOMALY],
  ["a long lease", { lease: "1s" }, [], ALLOWED_ANOMALY],
  ["a slow clock", { lease: "400ms" }, [act(0.5, "clock", "r1", { drift: -0.5 })], ALLOWED_ANOMALY],
])("judges lease safety with %s", (_, controller, faults, verdict) => {
  expect(runWithController([...faults, ISOLATE_LEADER], { controller }).report.verdicts.LeaseSafety).toMatchObject(
    verdict,
  );
});

describe("liveness and leader stability", () => {
  it("are violated if pings vanish without any fault", () => {
    const { config } = compileWithController([], { controller: { lease: "400ms" } });
    const run = withMonitor(new InlineRun(config, datasetByName("colours")));
    run.runUntil(seconds(2));
    for (const id of [1, 2].map(replicaId))
      assertDefined(run.state.network.links.get(linkKey(id, CONTROLLER)), "a link").isDisconnected = true;
    run.runUntil(seconds(8));
    const standings = [...assertDefined(monitorOf(run.state).verdicts, "verdicts").statuses];
    expect(standings.filter(([, { brokenPromise }]) => brokenPromise).map(([name]) => name)).toEqual([
      "Liveness",
      "LeaderStability",
    ]);
  });

  it("are not guaranteed on a network that loses pings", () => {
    const { verdicts } = runWithController([
      act(0, "link", undefined, { from: "r1", to: "controller", loss: 0.95 }),
    ]).report;
    expect(verdicts.LeaderStability).toMatchObject(ALLOWED_ANOMALY);
  });

  it.each([
    ["no eligible replica", STALE_SURVIVOR, {}],
    ["no controller", [act(1, "crashController"), act(2, "crash", "r1")], {}],
    ["too few replicas", [act(1, "crash", "r2")], { minInSync: 2 }],
    ["a long maxLag", [act(1, "cut", undefined, { from: "r1", to: "r2" })], { maxLag: "60s" }],
  ])("expect no progress with %s", (_, actions, controller) => {
    const run = runWithController(actions, { controller, until: "15s" });
    expect(run.acknowledgedBetween(3, 15)).toBe(0);
    expect(run.report.verdicts).toMatchObject({ Liveness: KEPT, LeaderStability: KEPT });
  });
});
