// Slow and lost replies must not hide a violation from the report or from the exported history.
import { describe, expect, it } from "vitest";
import { runScenario } from "../../src/cli/headless.ts";
import { readHistory } from "../../src/cli/histories/historyFile.ts";
import { HistoryRecorder } from "../../src/cli/historyRecorder.ts";
import { parseScenario, run } from "../../src/cli/library.ts";
import { checkHistory } from "../../src/model/checkers/offlineLinearizability.ts";
import { caseCount } from "../support/cases.ts";
import { createPicker } from "../support/seededPicker.ts";
import { compileTestScenario } from "./scenarioHelpers.ts";

const HEADER = { format: "replicascope-scenario", version: 1, until: "5s" };
const leaderless = { antiEntropy: false, readRepair: "off" };
const LEADERLESS = { mode: "leaderless", writeQuorum: 1, readQuorum: 1, leaderless };
const REGIONAL = {
  ...LEADERLESS,
  regions: [{ name: "east", replicas: ["r1", "r2", "r3"] }],
  leaderless: { ...leaderless, quorumOf: "region" },
};
const WITH_LEADER = { mode: "async", leader: "r1", electionTimeout: ["20s", "40s"] };

function request(at: number, verb: string, client: string, to: string): object {
  return { at: `${at}ms`, do: verb, client, id: "p-001", to };
}

function delayReply(at: number, from: string, by: string): object {
  return { at: `${at}ms`, do: "message", from, to: "c1", action: "delay", by };
}

function cut(at: number, from: string): object {
  return { at: `${at}ms`, do: "cut", from, to: "r3" };
}

function simulate(cluster: object, actions: readonly object[], clientTimeout = "2s"): ReturnType<typeof run> {
  const workload = { clientTimeout, askAgainAfter: "0s", findLeaderAfter: "0s" };
  return run(parseScenario(JSON.stringify({ ...HEADER, cluster, workload, actions })));
}

function listViolations({ report }: ReturnType<typeof run>): readonly string[] {
  return Object.entries(report.verdicts).flatMap(([name, { holds }]) => (holds ? [] : [name]));
}

function isLinearizable(lines: readonly object[]): boolean | undefined {
  const read = readHistory(lines.map((line) => JSON.stringify(line)).join("\n"));
  if (!read.ok) throw new Error(read.problem);
  return checkHistory(read.history.operations, read.history.initialState).linearizable;
}

describe.each([
  ["without a leader", LEADERLESS, "", "r2"],
  ["with regional quorums", REGIONAL, "InRegion", "r2"],
  ["with a leader", WITH_LEADER, "", "r1"],
])("a slow reply %s", (_, cluster, suffix, coordinator) => {
  it("does not hide a read that misses the client's latest write", () => {
    const result = simulate(cluster, [
      request(200, "write", "c1", "r1"),
      delayReply(220, "r1", "1s"),
      request(400, "write", "c1", coordinator),
      cut(600, coordinator),
      request(700, "write", "c1", coordinator),
      request(1_500, "read", "c1", "r3"),
    ]);
    expect(listViolations(result)).toContain(`ReadYourWrites${suffix}`);
  });

  it("does not hide a read that goes back in time", () => {
    const result = simulate(cluster, [
      cut(100, "r1"),
      request(200, "read", "c1", "r3"),
      delayReply(220, "r3", "600ms"),
      request(300, "write", "c2", "r1"),
      request(500, "read", "c1", "r1"),
      request(1_000, "read", "c1", "r3"),
    ]);
    expect(result.report.verdicts).toMatchObject({ [`MonotonicReads${suffix}`]: { count: 1 } });
  });

  it("completes a write in the history, even after its timeout", () => {
    const actions = [
      cut(100, "r1"),
      request(200, "write", "c1", "r1"),
      delayReply(220, "r1", "600ms"),
      request(1_000, "read", "c1", "r3"),
    ];
    const { history } = simulate(cluster, actions, "500ms");
    expect(history.map(({ process, type }) => `${process} ${type}`)).toEqual([
      "c1.0 invoke",
      "c1.0 ok",
      "c1.1 invoke",
      "c1.1 ok",
    ]);
    expect(history[1]?.time).toBeGreaterThan(820_000);
    expect(isLinearizable(history)).toBe(false);
  });
});

describe.each([
  ["global", LEADERLESS, ""],
  ["regional", REGIONAL, "InRegion"],
])("an unacknowledged delete under %s quorums", (_, cluster, suffix) => {
  const unknownDelete = [
    request(200, "delete", "c2", "r1"),
    { at: "220ms", do: "message", from: "r1", to: "c2", action: "drop" },
  ];
  const rewritten = [...unknownDelete, request(3_000, "write", "c1", "r1"), request(3_500, "read", "c1", "r3")];
  const wipe = (replica: string) => ({ at: "4s", do: "wipe", replica });

  it("does not excuse an empty answer after a newer write", () => {
    const result = simulate(cluster, [...rewritten, wipe("r3"), request(4_001, "read", "c1", "r3")]);
    const expected = ["FreshReads", "ReadYourWrites", "MonotonicReads"].map((name) => `${name}${suffix}`);
    expect(listViolations(result)).toEqual(expect.arrayContaining(expected));
    expect(result.report.reads.stale).toBe(1);
  });

  it("does not excuse the loss of a newer write", () => {
    expect(simulate(cluster, [...rewritten, ...["r1", "r2", "r3"].map(wipe)]).report.writes.lost).toBe(1);
  });

  it("explains an empty answer after an older write, once the tombstone has expired", () => {
    const expiring = { ...cluster.leaderless, antiEntropy: true, antiEntropyInterval: "500ms", tombstoneGrace: "1s" };
    const reads = [500, 4_000, 4_500].map((at) => request(at, "read", "c1", "r3"));
    const result = simulate({ ...cluster, leaderless: expiring }, [
      request(50, "write", "c1", "r1"),
      ...unknownDelete,
      ...reads,
    ]);
    expect([listViolations(result), result.report.reads.stale]).toEqual([[], 0]);
  });
});

it("exports each acknowledged write as ok, and keeps linearizable runs linearizable", () => {
  for (let seed = 1; seed <= caseCount(150, 3); seed += 1) {
    const pick = createPicker(seed, 10);
    const atomic = { mode: "leaderless", leaderless: { readRepair: "blocking", askBeforeWriting: true } };
    const scenario = compileTestScenario({
      ...HEADER,
      seed,
      cluster: seed % 2 === 0 ? atomic : { readPolicy: "linearizable", leader: "r1" },
      ...pick({}, { shards: { count: 2, machines: 3 }, cluster: { readPolicy: "linearizable" } }, {}),
      network: { latency: { uniform: ["5ms", "60ms"] }, loss: 0.05, duplication: pick(0, 0.1) },
      workload: { dataset: "colours", writesPerSecond: 40, readsPerSecond: 60, clientTimeout: "170ms" },
    });
    const histories: { type: string; f: string }[][] = [[], []];
    const recorders = histories.map(
      (lines, at) => new HistoryRecorder((line) => lines.push(JSON.parse(line)), at === 0 ? undefined : 20).observer,
    );
    const { writes } = runScenario(scenario, recorders).report.clients;
    expect(writes.succeededLate, `seed ${seed}`).toBeGreaterThan(0);
    expect(histories[1]?.length).toBe(histories[0]?.length);
    for (const lines of histories) {
      const acknowledged = lines.filter(({ type, f }) => type === "ok" && f !== "get");
      expect(acknowledged, `seed ${seed}`).toHaveLength(writes.succeeded + writes.succeededLate);
      expect(isLinearizable(lines), `seed ${seed}`).toBe(true);
    }
  }
});
