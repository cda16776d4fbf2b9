// Tests `searchIndex.insertTime`: when a rebuild starts and ends, and what searches do meanwhile.
import { describe, expect, it, onTestFinished } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { replicaId } from "../../../src/base/ids.ts";
import { type Micros, millis, seconds } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { replay } from "../../../src/model/history/replay.ts";
import { startGauges } from "../../../src/model/observers/lessons/lessonGauges.ts";
import { measureIndexSize, searchExactly, searchPath, searchStore } from "../../../src/model/replica/searchIndex.ts";
import { queueDelayAt } from "../../../src/model/shards/machineLoad.ts";
import { ShardedRun } from "../../../src/model/shards/shardedRun.ts";
import { compileInputs, compileRun } from "../../support/compileInputs.ts";
import { recordClusterEvents } from "../../support/recordEvents.ts";
import { openPausedSession } from "../../support/runRoundTrip.ts";
import { withMonitor } from "../../support/withMonitor.ts";
import { IDLE, read, scenario, WEAK } from "./indexRebuildHelpers.ts";

const r2 = replicaId(2);
const RESTART = { at: "1s", do: "crash", replica: "r2", for: "1s" };
const WIPE = { at: "1s", do: "wipe", replica: "r2" };

function runUntil(options: object, until: Micros) {
  const { config, commands } = compileRun(options);
  const run = new InlineRun(config, datasetByName(config.workload.dataset));
  const events = recordClusterEvents(run);
  for (const timed of commands.filter(({ at }) => at < until)) {
    run.runUntil(timed.at);
    run.applyCommand(timed);
  }
  run.runUntil(until);
  const timesOf = (kind: string) => events.filter(({ fact }) => fact.kind === kind).map(({ at }) => at);
  const rebuildOf = (id = r2) => run.state.replicas.find((member) => member.id === id)?.status.indexRebuild;
  return { run, events, timesOf, rebuildOf };
}

describe("a rebuild of the index", () => {
  it("does not happen at the start of a run, or without insertTime", () => {
    expect(runUntil(scenario([]), seconds(1)).timesOf("indexRebuildStarted")).toEqual([]);
    const startsWith = (searchIndex: object) =>
      runUntil(scenario([RESTART], { leader: "r1", searchIndex }), seconds(5)).timesOf("indexRebuildStarted");
    expect([startsWith(WEAK), startsWith({ ...WEAK, insertTime: "0s" })]).toEqual([[], []]);
  });

  it.each([
    ["Raft", { leader: "r1" }],
    ["a controller", { leader: "r1", controller: {} }],
    ["no leader", { mode: "leaderless" }],
    ["a refresh interval", { leader: "r1", refreshInterval: "1s" }],
  ])("takes items × insertTime after a restart, with %s", (_, cluster) => {
    const options = scenario([RESTART], cluster);
    const rebuild = { startedAt: seconds(2), readyAt: millis(4_400), itemCount: 240 };
    expect(runUntil(options, seconds(3)).rebuildOf()).toEqual(rebuild);
    const { timesOf, rebuildOf } = runUntil(options, seconds(5));
    expect([timesOf("indexRebuildEnded"), rebuildOf()]).toEqual([[rebuild.readyAt], undefined]);
  });

  it.each([
    ["a wiped replica", [WIPE], {}],
    ["a wiped replica with a controller", [WIPE], { controller: {} }],
    ["an added replica", [{ at: "1s", do: "addReplica" }], {}],
  ])("starts when %s installs its snapshot", (_, actions, cluster) => {
    const { timesOf } = runUntil(scenario(actions, { leader: "r1", ...cluster }), seconds(10));
    expect(timesOf("snapshotInstalled")).toHaveLength(1);
    expect(timesOf("indexRebuildEnded")).toEqual(timesOf("snapshotInstalled").map((at) => at + millis(2_400)));
  });

  it.each([
    ["wiped", WIPE],
    ["added", { at: "1s", do: "addReplica" }],
  ])("covers every vector that a leaderless replica receives after it was %s", (_, action) => {
    const { events } = runUntil(scenario([action], { mode: "leaderless" }), seconds(50));
    const counts = events.map(({ fact }) => (fact.kind === "indexRebuildEnded" ? fact.items : 0));
    expect(counts.reduce((sum, count) => sum + count)).toBe(240);
  });

  it("is not started by ordinary leaderless writes that a slow clock makes look old", () => {
    const writes = [1, 2, 3].map((n) => ({
      at: `${50 + n}s`,
      do: "write",
      client: `c${n}`,
      id: `new-${n}`,
      text: "tent",
    }));
    const actions = [{ at: "500ms", do: "clock", replica: "r1", offset: "-2min" }, WIPE, ...writes];
    const { timesOf } = runUntil(scenario(actions, { mode: "leaderless" }), seconds(55));
    expect(timesOf("writeAcknowledged")).toHaveLength(3);
    expect(timesOf("indexRebuildStarted").filter((at) => at > seconds(50))).toEqual([]);
  });

  it("delays the searches of other shards on the same machine", () => {
    const slowest = (insertTime: string) => {
      const actions = [{ at: "1s", do: "crash", machine: "m1", for: "100ms" }];
      const rest = { shards: { count: 2, machines: 3 }, workload: { ...IDLE, searchesPerSecond: 20 } };
      const inputs = compileInputs(scenario(actions, { searchIndex: { ...WEAK, insertTime }, scanTime: "1s" }, rest));
      const run = replay(inputs, datasetByName(inputs.config.workload.dataset), seconds(3));
      if (!(run instanceof ShardedRun)) throw new Error("The run has shards.");
      return Math.max(...run.sharded.state.machines.map(({ processor }) => queueDelayAt(processor, seconds(3))));
    };
    expect(slowest("0s")).toBeLessThan(millis(100));
    expect(slowest("1s")).toBeGreaterThan(millis(100));
  });

  it("starts on a replica of a shard that has moved to another machine", () => {
    const actions = [{ at: "1s", do: "removeMachine", machine: "m1" }];
    const inputs = compileInputs(
      scenario(actions, { searchIndex: { insertTime: "1s" } }, { shards: { count: 2, machines: 4 } }),
    );
    const members = replay(inputs, datasetByName(inputs.config.workload.dataset), seconds(40)).clusters.flatMap(
      ({ state }) => state.replicas,
    );
    const moved = members.filter(({ incarnation }) => incarnation > 1);
    expect(moved).not.toEqual([]);
    expect(moved.map(({ status }) => status.indexRebuild?.itemCount)).toEqual(
      moved.map(({ status }) => status.vectorCount),
    );
  });

  it("starts on every replica when a backup is restored", () => {
    const actions = [
      { at: "1s", do: "backup" },
      { at: "2s", do: "restoreBackup" },
    ];
    const { timesOf } = runUntil(scenario(actions), seconds(5));
    expect(timesOf("indexRebuildEnded")).toEqual([millis(4_400), millis(4_400), millis(4_400)]);
  });

  it("starts again after another crash", () => {
    const { timesOf } = runUntil(scenario([RESTART, { ...RESTART, at: "4s" }]), seconds(10));
    expect(timesOf("indexRebuildEnded")).toEqual([millis(7_400)]);
  });

  it("stands still during a pause", () => {
    const options = scenario([RESTART, { at: "3s", do: "pause", replica: "r2", for: "5s" }]);
    expect(runUntil(options, seconds(6)).rebuildOf()?.pausedAt).toBe(seconds(3));
    expect(runUntil(options, seconds(10)).timesOf("indexRebuildEnded")).toEqual([millis(9_400)]);
  });

  it.each([[[]], [[{ at: "3s", do: "setSearchIndex", ...WEAK }]]])(
    "ends when the index is switched off, followed by %j",
    (more) => {
      const { events } = runUntil(
        scenario([RESTART, { at: "3s", do: "setSearchIndex", kind: "none" }, ...more]),
        seconds(5),
      );
      const ends = events.filter(({ fact }) => fact.kind === "indexRebuildEnded");
      expect(ends).toMatchObject([{ at: seconds(3), fact: { isComplete: false } }]);
    },
  );

  it("ends on time on an overloaded replica", () => {
    const options = scenario([RESTART], { leader: "r1" }, { workload: { ...IDLE, searchesPerSecond: 100 } });
    expect(runUntil(options, seconds(5)).timesOf("indexRebuildEnded")).toEqual([millis(4_400)]);
  });
});

describe("a replica that rebuilds its index", () => {
  it("searches exactly, and has no path or index size until the index is ready", () => {
    const inspect = (at: Micros) => {
      const replica = assertDefined(runUntil(scenario([RESTART]), at).run.replicas.get(r2), "r2");
      const queries = [...replica.store.items.values()].map(({ embedding }) => embedding);
      const ids = (search: typeof searchStore) =>
        queries.map((one) => search(replica, one, 5).map(({ item }) => item.id));
      return {
        isExact: ids(searchStore).join() === ids(searchExactly).join(),
        hasPath: searchPath(replica, assertDefined(queries[0], "a query"), 5) !== undefined,
        hasSize: measureIndexSize(replica) !== undefined,
      };
    };
    expect(inspect(seconds(3))).toEqual({ isExact: true, hasPath: false, hasSize: false });
    expect(inspect(seconds(5))).toEqual({ isExact: false, hasPath: true, hasSize: true });
  });

  it("takes scanTime for a search, and its answer skips nothing", async () => {
    const search = { do: "search", client: "c2", text: "wireless music" };
    const actions = [RESTART, { ...search, at: "3s" }, { ...search, at: "5s" }];
    const inputs = compileInputs(scenario(actions, { leader: "r1" }, { workload: { ...IDLE, hedgeAfter: "0s" } }));
    const session = await openPausedSession(inputs, seconds(6));
    onTestFinished(() => session.close());
    const [during, later] = (await session.pull()).searches.toSorted((a, b) => a.startedAt - b.startedAt);
    expect(during).toMatchObject({ answeredBy: r2, recall: 1, missing: [] });
    expect(during?.latency).toBeGreaterThan(millis(200));
    expect(later?.latency).toBeLessThan(millis(100));
  });

  it("still counts towards a quorum", () => {
    const actions = [RESTART, { at: "2500ms", do: "crash", replica: "r3" }];
    const options = scenario(actions, { leader: "r1" }, { workload: { ...IDLE, writesPerSecond: 10 } });
    const acknowledged = runUntil(options, seconds(4)).timesOf("writeAcknowledged");
    expect(acknowledged.filter((at) => at > seconds(3)).length).toBeGreaterThan(3);
  });
});

describe("the lesson measure indexReadyAfter", () => {
  it("counts from the start of its span, and has no value without a finished rebuild", () => {
    const { config, commands } = compileRun(scenario([RESTART, { ...RESTART, at: "6s" }]));
    const run = withMonitor(new InlineRun(config, datasetByName(config.workload.dataset)));
    const request = (replica: number, until: number) => ({
      measure: { of: "indexReadyAfter", replica: replicaId(replica) } as const,
      span: { from: seconds(1), to: seconds(until) },
    });
    const gauges = startGauges(run.state, [
      request(2, 5),
      request(2, 10),
      request(2, 4),
      request(2, 8),
      request(3, 10),
    ]);
    for (const timed of commands) {
      run.runUntil(timed.at);
      run.applyCommand(timed);
    }
    run.runUntil(seconds(10));
    expect(gauges.map((gauge) => gauge.read())).toEqual([3.4, 8.4, null, null, null]);
  });
});

describe("insertTime in a scenario", () => {
  it("is limited in the cluster and in an action", () => {
    const tooLong = { insertTime: "2s" };
    expect(() => compileRun(scenario([], { searchIndex: tooLong }))).toThrow(
      /searchIndex.insertTime: must be at most 1s/,
    );
    const action = { at: "1s", do: "setSearchIndex", ...tooLong };
    expect(() => compileRun(scenario([action]))).toThrow(/actions\[0\].insertTime: must be at most 1s/);
  });

  it("gets a warning if exact searches take no time", () => {
    expect(read(scenario([])).warnings).toEqual([]);
    expect(read(scenario([], { scanTime: "0s" })).warnings).toEqual([expect.stringContaining("cluster.scanTime")]);
    const actions = [{ at: "1s", do: "setSearchIndex", insertTime: "1ms" }];
    expect(read({ actions }).warnings).toEqual([expect.stringContaining("cluster.scanTime")]);
  });
});
