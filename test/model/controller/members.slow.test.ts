// A controller whose members run on the data machines or in their zones.
import { describe, expect, it } from "vitest";
import { replicaId, replicaIds } from "../../../src/base/ids.ts";
import { checkScenario } from "../../../src/data/scenarios/scenario.ts";
import {
  listControllerMembers,
  listSinglePointsOfFailure,
} from "../../../src/model/protocol/controller/controllerMembers.ts";
import { canSustainWrites, quorumRulesOf } from "../../../src/model/protocol/replication/quorumRules.ts";
import { buildControllerFile } from "../../support/controllerScenarios.ts";
import { act, compileWithController, runWithController } from "./controllerRuns.ts";

const SHARED = { members: "shared", leaderTimeout: "1s", electionTime: "300ms" };
const THREE = { cluster: { replicas: 3 }, controller: SHARED };
const REGIONS = ["a", "b", "c"].map((name, at) => ({ name, replicas: [`r${at + 1}`] }));
const zoned = (members: string[]) => ({
  cluster: { replicas: 3, regions: REGIONS },
  controller: { ...SHARED, members },
});
const powerOff = (second: number, replica: string, more?: object) =>
  act(second, "crash", replica, { silent: true, ...more });

describe("the majority", () => {
  it.each(["crash", "pause", "isolate"])("is gone with one of two machines, so nothing fails over: %s", (fault) => {
    const run = runWithController([act(1, fault, "r1")], { controller: SHARED });
    expect(run.eventsOf("leaderAppointed")).toEqual([]);
    expect(run.eventsOf("controllerStopped")).toMatchObject([{ canElect: false, second: 1 }]);
    expect(run.acknowledgedBetween(1.1, 6)).toBe(0);
  });

  it("is needed for the lease, so the loss of a follower stops an asynchronous leader", () => {
    const setup = (members: string) => ({ cluster: { mode: "async" }, controller: { members, lease: "400ms" } });
    expect(runWithController([act(1, "crash", "r2")], setup("shared")).acknowledgedBetween(1.5, 6)).toBe(0);
    expect(runWithController([act(1, "crash", "r2")], setup("separate")).acknowledgedBetween(1.5, 6)).toBe(90);
  });

  it("is kept by a third member on a machine of its own, until that fails too", () => {
    const setup = { controller: { ...SHARED, members: ["r1", "r2", "separate"] } };
    expect(runWithController([powerOff(1, "r1")], setup).eventsOf("leaderAppointed")).toMatchObject([{ leader: 2 }]);
    const both = runWithController(
      [act(0.5, "crashController", undefined, { member: 3, for: "3s" }), powerOff(1, "r1")],
      setup,
    );
    expect(both.eventsOf("controllerResumed")).toMatchObject([{ second: 3.8 }]);
  });

  it("follows a zone in a partition, but not the zone's only replica", () => {
    const setup = zoned(["a", "a", "b"]);
    const zone = runWithController([act(1, "partition", undefined, { groups: ["a"] })], setup);
    expect(zone.controller.connected).toEqual([1]);
    const replica = runWithController([act(1, "isolate", "r1")], setup);
    expect(replica.controller.connected).toEqual([2, 3]);
    expect(replica.eventsOf("controllerStopped")).toEqual([]);
  });

  it("is known to the quorum rules", () => {
    const sustains = (replicas: number) => {
      const { controller, state } = runWithController([], { cluster: { replicas }, controller: SHARED, until: "1s" });
      const rules = quorumRulesOf(state.config.cluster, undefined, { controller });
      return canSustainWrites(rules, replicaIds(replicas).slice(1), replicaId(1));
    };
    expect([2, 3].map(sustains)).toEqual([false, true]);
  });

  it("includes the member beside a replica that rejects writes", () => {
    const { controller, state } = runWithController([act(1, "refuseWrites", "r2")], {
      controller: { ...SHARED, lease: "400ms" },
    });
    const rules = quorumRulesOf(state.config.cluster, undefined, { controller });
    expect(canSustainWrites(rules, replicaIds(2), replicaId(1), [replicaId(1)])).toBe(true);
  });

  it("is reported by the command line when it is gone", () => {
    const { report } = runWithController([act(1, "crash", "r2")], { controller: SHARED });
    expect(report.controller).toMatchObject({ status: "down", members: { total: 2, running: 1, leader: null } });
  });

  it("is protected by a rolling restart, unless no restart could keep it", () => {
    const restart = act(2, "restartAll", undefined, { lasts: "100ms" });
    const stops = (run: ReturnType<typeof runWithController>) =>
      run
        .eventsOf("commandDone")
        .filter((fact) => "by" in fact && fact.by === "order" && fact.command.kind === "crash");
    expect(stops(runWithController([powerOff(0.5, "r3"), restart], THREE))).toEqual([]);
    const witness = { controller: { ...SHARED, members: ["r1", "r2", "separate"] } };
    expect(
      stops(runWithController([act(0.5, "partition", undefined, { groups: [["controller3"]] }), restart], witness)),
    ).toEqual([]);
    const blocked = runWithController([powerOff(0.5, "r3"), restart], {
      ...THREE,
      cluster: { replicas: 3, mode: "async" },
    });
    expect(blocked.eventsOf("leaderAppointed")).toEqual([]);
    expect(stops(runWithController([restart], { controller: SHARED, until: "10s" }))).toHaveLength(2);
  });
});

describe("an election", () => {
  it("follows the leading member's timeout, and restarts the timeout of the replicas", () => {
    const run = runWithController([powerOff(1, "r1")], THREE);
    expect(run.eventsOf("controllerResumed")).toMatchObject([{ member: 2, isElected: true, second: 2.3 }]);
    expect(run.eventsOf("leaderAppointed")[0]?.second).toBeCloseTo(2.83, 1);
  });

  it("is not needed if another machine leads the controller", () => {
    const run = runWithController([powerOff(1, "r1")], { ...THREE, controller: { ...SHARED, firstMember: "r3" } });
    expect(run.eventsOf("controllerStopped")).toEqual([]);
    expect(run.eventsOf("leaderAppointed")[0]?.second).toBeLessThan(1.6);
  });

  it("starts at once after a kill, and the successor notices the closed connection again", () => {
    const run = runWithController([act(1, "crash", "r1")], {
      ...THREE,
      controller: { ...SHARED, detectsDisconnect: true },
    });
    expect(run.eventsOf("declaredDown")).toMatchObject([{ replicaId: 1, cause: "disconnect" }]);
    expect(run.eventsOf("leaderAppointed")[0]?.second).toBeCloseTo(1.35, 1);
  });

  it("does not happen if a frozen member wakes up in time", () => {
    const run = runWithController([act(1, "pause", "r1", { for: "200ms" })], THREE);
    expect(run.eventsOf("controllerResumed")).toMatchObject([{ member: 1, isElected: false, second: 1.2 }]);
  });

  it("is not needed to notice a replica that was killed while the majority was gone", () => {
    const controller = { ...SHARED, firstMember: "r3", failoverAfter: "3s", detectsDisconnect: true };
    const run = runWithController([act(1, "crash", "r2", { for: "500ms" }), act(1.2, "crash", "r1")], {
      ...THREE,
      controller,
    });
    expect(run.eventsOf("controllerResumed")).toMatchObject([{ member: 3, isElected: false }]);
    expect(run.eventsOf("leaderAppointed")[0]?.second).toBeLessThan(1.7);
  });

  it("moves the controller to the majority's side of a partition", () => {
    const run = runWithController([act(1, "partition", undefined, { groups: [["r1"]] })], THREE);
    expect(run.controller).toMatchObject({ connected: [2, 3], group: { leader: 2 } });
  });

  it("does not cost a healthy leader its lease if it is short", () => {
    const controller = { ...SHARED, firstMember: "r3", leaderTimeout: "100ms", electionTime: "100ms", lease: "450ms" };
    expect(runWithController([powerOff(1, "r3")], { ...THREE, controller }).eventsOf("steppedDown")).toEqual([]);
  });
});

describe("a wiped member", () => {
  it("is readmitted by a majority", () => {
    const { controller } = runWithController([act(1, "wipe", "r1")], THREE);
    expect(controller.group?.members.map(({ status }) => status)).toEqual(["up", "up", "up"]);
  });

  it("is replaced when the whole cluster is restored", () => {
    const actions = [act(0.5, "backup"), act(1, "wipe", "r1"), act(1, "wipe", "r2"), act(2, "restoreBackup")];
    expect(runWithController(actions, { controller: SHARED }).acknowledgedBetween(5, 6)).toBeGreaterThan(0);
  });

  it("stops a controller of two until an operator rebuilds it", () => {
    const run = runWithController([act(1, "wipe", "r1"), act(4, "restartController")], { controller: SHARED });
    expect(run.acknowledgedBetween(1.1, 4)).toBe(0);
    expect(run.acknowledgedBetween(5, 6)).toBeGreaterThan(0);
  });
});

describe("a removed machine", () => {
  const remove = (second: number, replica: string) => act(second, "removeReplica", replica);

  it("takes its member out of the count", () => {
    const { controller } = runWithController([remove(1, "r1")], THREE);
    expect(controller.group).toMatchObject({ members: [{ address: 2 }, { address: 3 }], leader: 2 });
  });

  it("does not bring a listed member back to life", () => {
    const setup = { ...THREE, controller: { ...SHARED, members: ["r1", "r2", "r3"] } };
    const { controller } = runWithController([powerOff(0.5, "r3"), remove(1.5, "r3"), powerOff(4, "r1")], setup);
    expect(controller.group?.members.map(({ status }) => status)).toEqual(["down", "up", "down"]);
  });

  it("does not leave the only vote with a dead machine", () => {
    const setup = { ...THREE, controller: { ...SHARED, oddMembers: true } };
    expect(runWithController([powerOff(0.5, "r1"), remove(3, "r3")], setup).controller.group?.leader).toBe(2);
  });

  it("does not restore a lost majority", () => {
    const crashes = ["m3", "m4", "m5"].map((machine) => ({ at: "1s", do: "crash", machine }));
    const removals = ["m3", "m4", "m5"].map((machine) => ({ at: "2s", do: "removeMachine", machine }));
    const { controller } = runWithController([...crashes, ...removals], {
      shards: { count: 1, machines: 5 },
      controller: SHARED,
    });
    expect(controller.group).toMatchObject({ majoritySize: 3, leader: undefined });
  });
});

describe("the released actions", () => {
  it.each([
    ["crashController", {}],
    ["pauseController", {}],
    ["partition", { groups: [["controller"]] }],
  ])("%s applies to all members", (verb, options) => {
    const run = runWithController([act(1, verb, undefined, { ...options, for: "3s" }), powerOff(1.5, "r1")], THREE);
    const [appointment] = run.eventsOf("leaderAppointed");
    expect(appointment?.second).toBeGreaterThan(4);
  });

  it("a partition cannot move members away from their machines, and says so", () => {
    const actions = [act(1, "partition", undefined, { groups: [["r1", "controller"]] })];
    expect(compileWithController(actions, THREE).warnings.join()).toContain("members stay with their machines");
  });

  it("a region makes a preset's shared controller separate", () => {
    const cluster = { preset: "qdrant", replicas: 3, regions: REGIONS };
    const { config } = compileWithController([], { cluster, controller: { region: "a" } });
    expect(listControllerMembers(config)).toEqual([]);
  });
});

describe("with shards", () => {
  const shards = { count: 3, machines: 4, zones: 2 };
  const crash = (target: object) => [{ at: "1s", do: "crash", ...target }];

  it("stops every shard's failover when machines without its replicas take the majority", () => {
    const setup = { shards, controller: { ...SHARED, members: ["m1", "m2"] } };
    const { controller } = runWithController(crash({ machine: "m2" }), setup);
    expect(controller).toMatchObject({ connected: [], group: { leader: undefined } });
  });

  it("stops the members in a zone with that zone", () => {
    const leaderAfter = (zone: string) =>
      runWithController(crash({ zone }), { shards, controller: { ...SHARED, members: ["a", "a", "b"] } }).controller
        .group?.leader;
    expect(leaderAfter("a")).toBeUndefined();
    expect(leaderAfter("b")).toBeDefined();
  });

  it("continues when a machine's timed pause ends", () => {
    const setup = { shards, controller: { ...SHARED, members: ["m1", "m2"] } };
    const pause = [{ at: "1s", do: "pause", machine: "m2", lasts: "2s" }];
    const groupAt = (until: string) => runWithController(pause, { ...setup, until }).controller.group;
    expect(groupAt("3.2s")).toMatchObject({ leader: undefined, election: { endsAt: 3_300_000 } });
    expect(groupAt("3.4s")).toMatchObject({ leader: 1 });
  });
});

describe("the layout", () => {
  const configOf = (setup: Parameters<typeof compileWithController>[1]) => compileWithController([], setup).config;

  it.each([
    [{ oddMembers: true }, 2, 1],
    [{ oddMembers: true }, 3, 3],
    [{ minMembers: 3 }, 2, 3],
    [{ minMembers: 3 }, 4, 4],
  ])("with %o, %i machines have %i members", (options, replicas, members) => {
    const config = configOf({ cluster: { replicas }, controller: { ...SHARED, ...options } });
    expect(listControllerMembers(config)).toHaveLength(members);
  });

  it("names the machines and zones that hold the majority", () => {
    expect(listSinglePointsOfFailure(configOf({ controller: SHARED }))).toEqual({ machines: [1, 2], zones: [] });
    expect(listSinglePointsOfFailure(configOf(zoned(["a", "r1", "b"])))).toEqual({ machines: [], zones: ["a"] });
    expect(listSinglePointsOfFailure(configOf(zoned(["a", "b", "c"])))).toEqual({ machines: [], zones: [] });
  });

  it.each([
    [{ members: ["r1", "r3"] }, /members\[1\]: must be one of the replicas r1 to r2 or "separate"/],
    [{ members: ["r1", "r1"] }, /r1 is listed twice/],
    [{ members: [] }, /must be "separate", "shared" or a list/],
    [{ members: "all" }, /must be "separate", "shared" or a list/],
    [{ members: ["r1"], firstMember: "r2" }, /must be listed in "members"/],
    [{ minFollowers: 2 }, /must be from 0 to 1/],
  ])("refuses %o", (controller, problem) => {
    expect(checkScenario(buildControllerFile({ controller }))).toMatchObject({
      problem: expect.stringMatching(problem),
    });
  });
});
