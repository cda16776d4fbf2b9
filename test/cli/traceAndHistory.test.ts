// Tests the trace, history and report, and that recording them does not affect the run.
import { describe, expect, it } from "vitest";
import { seconds } from "../../src/base/units.ts";
import { evaluateReport } from "../../src/cli/evaluateReport.ts";
import { runScenario, runScenarioOverChannels } from "../../src/cli/headless.ts";
import { HistoryRecorder } from "../../src/cli/historyRecorder.ts";
import type { Report } from "../../src/cli/publicTypes.ts";
import { createTraceObserver } from "../../src/cli/trace.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { replay } from "../../src/model/history/replay.ts";
import type { Observer } from "../../src/model/observers/combineObservers.ts";
import { summarizeLatencies } from "../../src/model/observers/quantiles.ts";
import { readBuiltInFile } from "../support/builtInScenarios.ts";
import { compileTestScenario } from "./scenarioHelpers.ts";

const file = {
  format: "replicascope-scenario",
  version: 1,
  seed: 4,
  cluster: { replicas: 3, leader: "r1" },
  workload: { dataset: "colours", writesPerSecond: 20, readsPerSecond: 20, searchesPerSecond: 5 },
  actions: [
    { every: "2s", do: "crash", replica: "random", for: "1s" },
    { at: "5s", do: "isolate", replica: "leader", for: "1s" },
    { at: "6500ms", do: "message", from: "r1", to: "r2", action: "drop" },
  ],
  until: "9s",
};

describe("observing a run", () => {
  const scenario = compileTestScenario(file);
  const trace: string[] = [];
  const history: string[] = [];
  const watched = runScenario(scenario, [
    createTraceObserver((line) => trace.push(line)),
    new HistoryRecorder((line) => history.push(line)).observer,
  ]);

  it("does not change the run hash", () => {
    const inputs = { config: scenario.config, commands: watched.state.commands };
    const again = replay(inputs, datasetByName("colours"), seconds(9));
    expect(again.hash()).toBe(watched.report.runHash);
  });

  it("gives the same events and hash over channels", async () => {
    const short = { ...file, until: "4s" };
    const facts = () => {
      const lines: string[] = [];
      const observer: Observer = { fact: (event) => void lines.push(JSON.stringify(event)) };
      return { lines, observer };
    };
    const [here, there] = [facts(), facts()];
    const inline = runScenario(compileTestScenario(short), [here.observer]);
    const channels = await runScenarioOverChannels(compileTestScenario(short), [there.observer]);
    expect(channels.report.runHash).toBe(inline.report.runHash);
    expect(there.lines).toEqual(here.lines);
    expect({ ...channels.report, wallSeconds: 0 }).toEqual({ ...inline.report, wallSeconds: 0 });
  });

  it("writes one numbered line per event, with deliveries in time order", () => {
    const lines = trace.map((line) => JSON.parse(line));
    expect(lines.map(({ sequence }) => sequence)).toEqual(lines.map((_, at) => at + 1));
    const kinds = new Set(lines.map(({ kind }) => kind));
    expect([...kinds].sort()).toEqual(
      expect.arrayContaining(["deliver", "drop", "electionTimer", "fact", "heartbeatTimer", "send"]),
    );
    const times = lines.filter(({ kind }) => kind === "deliver").map(({ at }) => at);
    expect(times).toEqual([...times].sort((a, b) => a - b));
    const processed = lines.filter(({ kind }) => !["send", "drop", "fact"].includes(kind));
    expect(processed).toHaveLength(watched.report.events);
  });

  it("traces a command without the details for its description", () => {
    const lines: string[] = [];
    runScenario(compileTestScenario(readBuiltInFile("figure-linearizability")), [
      createTraceObserver((line) => lines.push(line)),
    ]);
    const { fact } = lines.map((line) => JSON.parse(line)).find((line) => line.fact?.command?.kind === "message");
    expect(Object.keys(fact).filter((key) => key !== "by")).toEqual(["kind", "command"]);
  });

  it("gives each process one operation at a time, and retires it after an unknown outcome", () => {
    const open = new Set<string>();
    const gone = new Set<string>();
    for (const { process, type } of history.map((line) => JSON.parse(line))) {
      expect(gone.has(process)).toBe(false);
      if (type === "invoke") {
        expect(open.has(process)).toBe(false);
        open.add(process);
      } else {
        expect(open.delete(process)).toBe(true);
        if (type === "info") gone.add(process);
      }
    }
    expect(gone.size).toBe(watched.report.writes.unknown);
  });

  it("attributes each read to a write", () => {
    const lines = history.map((line) => JSON.parse(line));
    const written = new Set(lines.filter(({ f }) => f === "put").map(({ value }) => value));
    const shown = lines.filter(({ f, type, value }) => f === "get" && type === "ok" && value !== null);
    expect(shown.length).toBeGreaterThan(20);
    for (const { value } of shown) expect(value === "initial" || written.has(value)).toBe(true);
    expect(shown.some(({ value }) => value !== "initial")).toBe(true);
  });

  it("measures every acknowledged write, with lower latency at the replica than at the client", () => {
    const { writes, latencyMs } = watched.report;
    expect(latencyMs.client.write.count).toBe(writes.acknowledged);
    expect(latencyMs.write.mean).toBeLessThan(latencyMs.client.write.mean ?? 0);
    expect(latencyMs.read.count).toBeGreaterThan(0);
  });
});

describe("a refused write", () => {
  // No leader is elected within the run, so replicas reject each write until its client gives up.
  const minority = {
    format: "replicascope-scenario",
    version: 1,
    cluster: { replicas: 3, electionTimeout: ["20s", "40s"] },
    workload: { dataset: "colours", writesPerSecond: 5, searchesPerSecond: 0 },
    until: "4s",
  };
  /** How each write ended, by its value. */
  const endings = (changes: object) => {
    const ended = new Map<string, string>();
    const history = new HistoryRecorder((line) => {
      const { type, value } = JSON.parse(line);
      if (type !== "invoke") ended.set(value, type);
    });
    runScenario(compileTestScenario({ ...minority, ...changes }), [history.observer]);
    return ended;
  };

  it("has failed, unless the network may deliver it again", () => {
    expect([...endings({}).values()]).toContain("fail");
    expect(new Set(endings({ network: { duplication: 0.9 } }).values())).toEqual(new Set(["info"]));
  });

  it("has an unknown outcome where somebody has duplicated it, that one alone", () => {
    const before = endings({});
    const actions = [{ at: "210ms", do: "message", from: "c1", to: "r1", action: "duplicate" }];
    const changed = [...endings({ actions })].filter(([value, type]) => before.get(value) !== type);
    expect(changed).toEqual([["w101-1", "info"]]);
    expect(before.get("w101-1")).toBe("fail");
  });
});

describe("an action on the leader", () => {
  it("is reported as ignored when there is no leader", () => {
    const facts: string[] = [];
    const actions = [{ at: "1ms", do: "crash", replica: "leader" }];
    const scenario = compileTestScenario({ format: "replicascope-scenario", version: 1, actions, until: "2s" });
    runScenario(scenario, [
      { fact: ({ fact }) => void (fact.kind === "commandIgnored" && facts.push(fact.problem.message)) },
    ]);
    expect(facts).toEqual(["There is no leader at the moment."]);
  });
});

describe("quantiles", () => {
  it("are exact, by nearest rank", () => {
    const values = Array.from({ length: 1_000 }, (_, at) => 1_000 - at);
    expect(summarizeLatencies(values)).toEqual({
      count: 1_000,
      mean: 500.5,
      p50: 500,
      p90: 900,
      p99: 990,
      p999: 999,
      max: 1_000,
    });
  });

  it("are null for an empty list", () => {
    expect(summarizeLatencies([])).toMatchObject({ count: 0, mean: null, p99: null, max: null });
  });
});

describe("evaluateReport", () => {
  const verdict = (promised: boolean, brokenPromise: boolean, count: number) => ({
    promised,
    holds: count === 0,
    brokenPromise,
    count,
    at: null,
    message: "two leaders",
    withdrawnBy: "",
  });
  const { report } = runScenario(compileTestScenario({ format: "replicascope-scenario", version: 1, until: "1s" }));
  const withElection = (promised: boolean, brokenPromise: boolean, count: number): Report => ({
    ...report,
    verdicts: { ...report.verdicts, ElectionSafety: verdict(promised, brokenPromise, count) },
  });

  it.each([
    ["a promised verdict holds", withElection(true, false, 0), [], 0],
    ["a promised verdict broke", withElection(true, true, 1), [], 1],
    ["one that was not promised broke", withElection(false, false, 3), [], 0],
    ["what was expected broke", withElection(false, false, 1), ["ElectionSafety"], 0],
    ["what was expected broke though promised", withElection(true, true, 1), ["ElectionSafety"], 0],
    ["what was expected held", withElection(true, false, 0), ["ElectionSafety"], 1],
  ] as const)("when %s", (_, judged, expected, exitCode) => {
    expect(evaluateReport(judged, expected).exitCode).toBe(exitCode);
  });

  it("does not treat an allowed anomaly as a violated guarantee", () => {
    const lossy = compileTestScenario({
      format: "replicascope-scenario",
      version: 1,
      cluster: { replicas: 3, leader: "r1", mode: "async" },
      workload: { dataset: "colours", writesPerSecond: 50 },
      actions: [
        { at: "1s", do: "partition", groups: [["r1", "c1"]] },
        { at: "3s", do: "heal" },
      ],
      until: "5s",
    });
    const { report: told } = runScenario(lossy);
    expect(told.writes.lost).toBeGreaterThan(0);
    expect(told.verdicts.AcknowledgedWritesKept).toMatchObject({ promised: false, holds: false, brokenPromise: false });
    expect(told.verdicts.ElectionSafety).toMatchObject({ promised: true, holds: true, brokenPromise: false });
    expect(evaluateReport(told, []).exitCode).toBe(0);
    expect(evaluateReport(told, ["AcknowledgedWritesKept"]).exitCode).toBe(0);
    expect(evaluateReport(told, ["ElectionSafety"]).exitCode).toBe(1);
  });
});
