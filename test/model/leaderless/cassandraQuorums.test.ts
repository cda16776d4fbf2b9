// What a coordinator does when too few replicas are up, and how many replicas a read waits for.

import { describe, expect, it } from "vitest";
import { seconds, toSeconds } from "../../../src/base/units.ts";
import { runScenario } from "../../../src/cli/headless.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { parseRunDocument } from "../../../src/data/link/runDocument.ts";
import { replay } from "../../../src/model/history/replay.ts";
import { monitorOf } from "../../../src/model/observers/monitor.ts";
import type { ClusterEvent } from "../../../src/model/protocol/events/events.ts";
import { compileTestScenario } from "../../cli/scenarioHelpers.ts";
import { act } from "../controller/controllerRuns.ts";

const ITEM = "umbrella";
const CASSANDRA = { preset: "cassandra" };

function play(cluster: object, actions: readonly object[], until = "60s") {
  const events: ClusterEvent[] = [];
  const scenario = compileTestScenario({
    ...{ format: "replicascope-scenario", version: 1, until, actions, cluster },
    workload: { dataset: "colours", clients: 1 },
  });
  const { state, report } = runScenario(scenario, [{ fact: (event) => events.push(event) }]);
  const list = (kind: ClusterEvent["fact"]["kind"]) =>
    events.map(({ at, fact }) => ({ ...fact, second: toSeconds(at) })).filter((event) => event.kind === kind);
  const holders = state.replicas.filter(({ disk }) => disk.leaderlessDisk?.versions.has(ITEM)).map(({ id }) => id);
  const hints = state.replicas.flatMap(({ disk }) => disk.leaderlessDisk?.hints ?? []);
  return { list, holders, hints, report, verdicts: monitorOf(state).listVerdicts(state) };
}

const write = (second: number) => act(second, "write", "", { id: ITEM, text: "red" });
const read = (second: number) => act(second, "read", "", { id: ITEM });
const failBoth = (fault: string, options: object = {}) => ["r2", "r3"].map((name) => act(1, fault, name, options));

describe("a write without a quorum", () => {
  it.each(["crash", "pause", "isolate"])("is refused and stored nowhere long after a %s", (fault) => {
    const { list, holders, hints } = play(CASSANDRA, [...failBoth(fault, { for: "40s" }), write(30)]);
    expect([holders, hints, list("writeAcknowledged")]).toEqual([[], [], []]);
  });

  it("is reported as refused, at once and without blaming the metadata", () => {
    const [refusal, ...others] = play(CASSANDRA, [...failBoth("crash"), write(30)]).list("writeFailed");
    expect(others).toEqual([]);
    expect(refusal?.second).toBeLessThan(30.5);
    expect(refusal).not.toHaveProperty("lacksMetadata");
  });

  it("has an unknown outcome, and spreads later, if the replicas do not count as down yet", () => {
    const { list, holders } = play(CASSANDRA, [...failBoth("crash", { for: "25s" }), write(15)]);
    expect(list("writeUnknown")).toHaveLength(1);
    expect(holders).toEqual([1, 2, 3]);
  });

  it("is stored without declareDownAfter", () => {
    const cluster = { ...CASSANDRA, leaderless: { declareDownAfter: "0s" } };
    expect(play(cluster, [...failBoth("crash"), write(30)]).holders).toEqual([1]);
  });

  it("is refused once declareDownAfter is set during a run", () => {
    const set = act(2, "setLeaderless", "", { declareDownAfter: "1s" });
    expect(play({ mode: "leaderless" }, [...failBoth("crash"), set, write(4)], "8s").holders).toEqual([]);
  });

  it("is refused once a shorter declareDownAfter has passed since the fault", () => {
    const set = act(3, "setLeaderless", "", { declareDownAfter: "1s" });
    expect(play(CASSANDRA, [...failBoth("crash"), set, write(3.1)], "8s").holders).toEqual([]);
  });

  it("is refused at once while a rolling restart has stopped a replica", () => {
    const cluster = { ...CASSANDRA, settings: { consistency: "ALL" }, restartTime: "5s" };
    const { list } = play(cluster, [act(1, "restartAll"), write(3)], "8s");
    expect([list("writeFailed").length, list("writeUnknown")]).toEqual([1, []]);
  });

  it("is refused if only the coordinator's region lacks its quorum", () => {
    const settings = { replication_factor: { east: 2, west: 2 }, consistency: "LOCAL_QUORUM" };
    expect(play({ ...CASSANDRA, settings }, [act(1, "crash", "r2"), write(30)]).holders).toEqual([]);
  });
});

describe("a replica that was declared down", () => {
  it.each(["crash", "pause", "isolate"])("counts again as soon as its %s ends", (fault) => {
    const { list } = play(CASSANDRA, [...failBoth(fault, { for: "30s" }), write(31.1)], "35s");
    expect(list("writeAcknowledged")).toHaveLength(1);
  });

  it("is not one whose gossip arrives through another replica", () => {
    const cluster = { ...CASSANDRA, settings: { consistency: "ALL" } };
    const cut = act(1, "partition", "", { groups: [["r2"], ["r1", "r3", "c1"]] });
    const oneLink = act(1, "cut", "", { from: "r2", to: "r1" });
    const writes = [30, 35, 40].map(write);
    expect(play(cluster, [cut, ...writes]).list("writeFailed")).not.toEqual([]);
    expect(play(cluster, [oneLink, ...writes]).list("writeFailed")).toEqual([]);
  });

  it("gets no search, although the cluster has been idle", () => {
    const searches = act(25, "search", "", { text: "red", every: "2s", times: 8 });
    const { list } = play(CASSANDRA, [...failBoth("crash"), searches]);
    expect([list("answered").length, list("unanswered")]).toEqual([8, []]);
  });
});

describe("blocking read repair", () => {
  const leaderless = { readRepair: "blocking", hintedHandoff: false, antiEntropy: false };
  const withQuorums = (writeQuorum: number, readQuorum: number, repairQuorum: string) => ({
    ...{ mode: "leaderless", writeQuorum, readQuorum },
    leaderless: { ...leaderless, repairQuorum },
  });

  it.each([
    ["ALL", [act(2, "crash", "r3")]],
    ["QUORUM", [act(2, "crash", "r2"), act(2, "crash", "r3")]],
  ])("lets Cassandra read at ONE while it cannot write at %s", (consistency, crashes) => {
    const { list } = play({ ...CASSANDRA, settings: { consistency } }, [write(1), ...crashes, read(3)], "8s");
    expect(list("answered")).toMatchObject([{ found: 1 }]);
  });

  it.each([
    ["read", 1],
    ["write", 0],
  ])("with repairQuorum %s answers %i reads at R = 2 while W = 3 is out of reach", (repairQuorum, answers) => {
    const { list } = play(withQuorums(3, 2, repairQuorum), [write(1), act(2, "crash", "r3"), read(3)], "8s");
    expect(list("answered")).toHaveLength(answers);
  });

  it.each([
    [1, [1]],
    [2, [1, 2]],
  ])("with repairQuorum read and R = %i leaves the write on %j", (readQuorum, holders) => {
    const actions = [...failBoth("crash"), write(2), act(5, "restart", "r2")];
    const restartLast = readQuorum === 1 ? [act(5, "restart", "r3")] : [];
    const cluster = withQuorums(1, readQuorum, "read");
    expect(play(cluster, [...actions, ...restartLast, read(6)], "9s").holders).toEqual(holders);
  });

  it.each([
    [3, 1, "write", true],
    [3, 1, "read", false],
    [2, 2, "read", true],
  ])("with W = %i, R = %i and repairQuorum %s guarantees monotonic reads: %s", (w, r, repairQuorum, isGuaranteed) => {
    const { verdicts } = play(withQuorums(w, r, repairQuorum), [], "1s");
    const names = verdicts.filter(({ promised }) => promised).map(({ name }) => name);
    expect([names.includes("MonotonicReads"), names.includes("Linearizability")]).toEqual([isGuaranteed, isGuaranteed]);
    expect(names).toContain("FreshReads");
  });
});

it.each([
  ["19s", false],
  ["0s", true],
])("with shards and declareDownAfter %s, a search in an idle cluster fails: %s", (declareDownAfter, fails) => {
  const cluster = { ...CASSANDRA, settings: { nodes: 4 }, leaderless: { declareDownAfter } };
  const searches = act(25, "search", "", { text: "red", every: "2s", times: 8 });
  const { report } = play(cluster, [act(1, "crash", "", { machine: "m2" }), searches]);
  expect(report.clients.searches.failed > 0).toBe(fails);
});

it("a link of model 11 that names the preset keeps its hash", () => {
  const run = {
    ...{ format: "replicascope-scenario", version: 1, until: "5s", cluster: CASSANDRA },
    workload: { dataset: "colours", writesPerSecond: 2 },
    actions: [act(1, "crash", "r2")],
  };
  const parsed = parseRunDocument(JSON.stringify({ version: 1, model: 11, speed: 1, run }));
  if (!parsed.ok) throw new Error(parsed.problem);
  expect(replay(parsed.content.inputs, datasetByName("colours"), seconds(5)).hash()).toBe("35d65c4b683b7e73");
});
