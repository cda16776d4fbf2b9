import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { replicaId } from "../../../src/base/ids.ts";
import { seconds, toSeconds } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { committedMembers } from "../../../src/model/cluster/membership.ts";
import { hasLog } from "../../../src/model/cluster/replicaRuntime.ts";
import { createRun } from "../../../src/model/history/replay.ts";
import { act, compileWithController, ISOLATE_LEADER, runWithController, STALE_SURVIVOR } from "./controllerRuns.ts";

describe("failover", () => {
  it.each(["crash", "pause", "isolate", "wipe"])("replaces one of two replicas without a loss: %s", (fault) => {
    const run = runWithController([act(1, fault, "r1")]);
    expect(run.eventsOf("leaderAppointed")).toMatchObject([{ leader: 2, term: 2, isUnclean: false }]);
    expect(run.acknowledgedBetween(5, 6)).toBeGreaterThan(0);
    expect(run.report.writes.lost).toBe(0);
    expect(run.eventsOf("electionStarted")).toEqual([]);
  });

  it.each([
    [{}, "silence"],
    [{ detectsDisconnect: true }, "disconnect"],
    [{ detectsDisconnect: true, lease: "400ms" }, "silence"],
  ])("notices a killed leader with %j by %s", (controller, cause) => {
    expect(runWithController([act(1, "crash", "r1")], { controller }).eventsOf("declaredDown")).toMatchObject([
      { replicaId: 1, cause },
    ]);
  });

  it.each([0, 1])("starts a new term after the leader restarts at %i s", (second) => {
    const run = runWithController([act(second, "crash", "r1", { for: "50ms" })]);
    expect(run.eventsOf("leaderAppointed")).toMatchObject([{ term: 2, cause: "restarted" }]);
  });

  it("does not let a leader that is wiped at the very start take office", () => {
    expect(runWithController([act(0, "wipe", "r1")]).controller.assignment).toMatchObject({
      leader: 2,
      inSync: [1, 2],
    });
  });

  it.each([{}, { uncleanElection: true, maxFailoverLag: 3 }])(
    "does not appoint a stale replica with %j",
    (controller) => {
      const run = runWithController(STALE_SURVIVOR, { controller });
      expect(run.eventsOf("leaderAppointed")).toEqual([]);
      expect(run.controller.eligible).toEqual([1]);
      expect(run.report.writes.lost).toBe(0);
    },
  );

  it("promotes a replica that has only just started", () => {
    const run = runWithController([...STALE_SURVIVOR, act(3, "promote", "r2")]);
    expect(run.eventsOf("leaderAppointed")).toMatchObject([{ cause: "promote", isUnclean: true, inSync: [2] }]);
  });
});

describe("the in-sync set", () => {
  it("fails if the leader has asked to add a replica for which it does not wait", () => {
    const { config } = compileWithController([], { cluster: { replicas: 3, mode: "quorum", writeQuorum: 2 } });
    const run = createRun({ config }, datasetByName("colours"));
    run.runUntil(seconds(1));
    const leader = assertDefined(run.replicas.get(replicaId(1)), "the leader");
    const session = assertDefined(hasLog(leader) ? leader.controller : undefined, "its session");
    expect(session.awaited).toEqual([1, 2]);
    session.request = { kind: "setInSync", inSync: [1, 2, 3].map(replicaId) };
    expect(() => run.runUntil(seconds(2))).toThrow("the leader does not wait for a replica");
  });

  it("holds writes back until the controller has removed a frozen follower, which later rejoins", () => {
    const run = runWithController([act(1, "pause", "r2", { for: "2s" })]);
    const changes = run.eventsOf("inSyncChanged");
    expect(changes).toMatchObject([{ removed: [2] }, { added: [2] }]);
    expect(run.acknowledgedBetween(1.05, changes[0]?.second ?? 6)).toBe(0);
    expect(run.acknowledgedBetween(2, 3)).toBeGreaterThan(0);
  });

  it("never shrinks below minInSync, but swaps in another follower", () => {
    const run = (replicas: number) =>
      runWithController([act(1, "crash", "r2")], {
        cluster: { replicas, mode: "quorum", writeQuorum: 2 },
        controller: { minInSync: 2 },
      });
    expect(run(2).acknowledgedBetween(1.1, 6)).toBe(0);
    expect(run(3).eventsOf("inSyncChanged")).toMatchObject([{ added: [3], removed: [2] }]);
  });

  it("drops a replica that was restored from a backup, so that it cannot take over", () => {
    const run = runWithController([
      act(1, "backup"),
      act(3, "crash", "r1"),
      act(3, "restoreBackup", undefined, { only: "r2" }),
    ]);
    expect(run.eventsOf("inSyncChanged")).toMatchObject([{ removed: [2], cause: "emptyDisk" }]);
    expect(run.eventsOf("leaderAppointed")).toEqual([]);
  });

  it("starts again with a full restore after every disk was wiped", () => {
    const run = runWithController([
      act(1, "backup"),
      act(2, "wipe", "r1"),
      act(2, "wipe", "r2"),
      act(3, "restoreBackup"),
    ]);
    expect(run.acknowledgedBetween(2.1, 3)).toBe(0);
    expect(run.acknowledgedBetween(5, 6)).toBeGreaterThan(0);
  });
});

describe.each(["crashController", "pauseController"])("%s", (fault) => {
  const outage = act(1, fault, undefined, { for: "3s" });

  it("goes unnoticed without a lease, and nobody is declared down afterwards", () => {
    const run = runWithController([outage]);
    expect(run.report.unavailableSeconds).toBe(0);
    expect(run.eventsOf("declaredDown")).toEqual([]);
  });

  it.each([
    ["a lease", [], { lease: "400ms" }],
    ["a dead follower", [act(1.2, "crash", "r2")], {}],
  ])("stops writes with %s until the controller is back", (_, more, controller) => {
    const run = runWithController([outage, ...more], { controller });
    expect(run.acknowledgedBetween(1.5, 4)).toBe(0);
    expect(run.acknowledgedBetween(4, 6)).toBeGreaterThan(0);
  });
});

describe("operations", () => {
  it("keeps a membership change that the winner of an unclean election has missed", () => {
    const run = runWithController(
      [
        act(1, "crash", "r2"),
        act(1.1, "addReplica"),
        act(3, "crash", "r1"),
        act(3, "crash", "r3", { for: "1.5s" }),
        act(3, "restart", "r2"),
      ],
      { controller: { uncleanElection: true } },
    );
    expect(run.eventsOf("leaderAppointed")).toMatchObject([{ leader: 2, isUnclean: true }]);
    expect(committedMembers(run.state).voters).toEqual([1, 2, 3]);
    expect(run.controller.assignment.inSync).toEqual([2, 3]);
  });

  it.each([true, false])("restarts an asynchronous leader after a transfer, uncleanElection %s", (uncleanElection) => {
    const run = runWithController([act(1, "restartAll", undefined, { lasts: "200ms" })], {
      cluster: { mode: "async" },
      controller: { uncleanElection },
    });
    expect(run.eventsOf("orderEnded")).toMatchObject([{ how: "done", order: { stopped: [2, 1] } }]);
    expect(run.eventsOf("leaderAppointed")).toMatchObject([{ cause: "transfer", isUnclean: false }]);
    expect(run.report.writes.lost).toBe(0);
  });

  it("keeps W when the cluster grows", () => {
    const run = runWithController([act(1, "addReplica"), act(2, "addReplica")], {
      cluster: { mode: "quorum", writeQuorum: 2 },
    });
    expect(run.controller.assignment).toMatchObject({ inSync: [1, 2], members: { voters: [1, 2, 3, 4] } });
  });

  it("does not restart the last in-sync replica", () => {
    const run = runWithController([act(1, "crash", "r2"), act(2, "restartAll")]);
    expect(run.state.group?.requests).toMatchObject([{ isBlocked: true, stopped: [] }]);
  });

  it("transfers the leadership before it removes the leader", () => {
    const run = runWithController([act(1, "removeReplica", "r1")]);
    expect(run.controller.assignment).toMatchObject({ leader: 2, inSync: [2], members: { voters: [2] } });
  });

  it("refuses a removal that minInSync would block forever", () => {
    const { actionWarnings } = runWithController([act(1, "removeReplica", "r2")], { controller: { minInSync: 2 } });
    expect(actionWarnings).toEqual([expect.stringContaining("needs at least 2 replicas")]);
  });
});

describe("countdowns", () => {
  it("lists none in a healthy cluster", () => {
    expect(runWithController([], { controller: { lease: "400ms" } }).controller.countdowns).toEqual([]);
  });

  it.each([
    ["silence", "declaredDown", [act(1, "pause", "r2")], { failoverAfter: "3s" }],
    ["lag", "inSyncChanged", [act(1, "cut", undefined, { from: "r1", to: "r2" })], { maxLag: "3s" }],
    ["lease", "steppedDown", [act(1, "crashController")], { failoverAfter: "4s", lease: "3s" }],
    ["demotion", "steppedDown", [{ ...ISOLATE_LEADER, for: "800ms" }], { demoteAfter: "3s" }],
  ] as const)("ends the %s countdown just before %s", (kind, event, actions, controller) => {
    const [countdown] = runWithController(actions, { controller, until: "2s" }).controller.countdowns;
    const [effect] = runWithController(actions, { controller }).eventsOf(event);
    expect(countdown?.kind).toBe(kind);
    expect(effect && countdown && effect.second - toSeconds(countdown.endsAt)).toSatisfy(
      (delay: number) => delay >= 0 && delay < 0.1,
    );
  });
});
