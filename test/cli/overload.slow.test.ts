// Retry storms: the figures of the lesson and of the published example, and random runs with faults.

import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { seconds, toSeconds } from "../../src/base/units.ts";
import { buildComparedCase, runComparisonTrial } from "../../src/cli/experiments/comparisonMetrics.ts";
import { runScenario, runScenarioOverChannels } from "../../src/cli/headless.ts";
import { summarizeRun } from "../../src/cli/summary/singleRun.ts";
import { concludeComparison, formatFindings } from "../../src/data/comparison/comparisonSummary.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { runToScenario } from "../../src/data/scenarios/exportScenario.ts";
import { DiagramRecorder } from "../../src/model/history/diagramRecorder.ts";
import { Replay } from "../../src/model/history/replay.ts";
import type { LoadHistory } from "../../src/model/protocol/overload/overload.ts";
import { caseCount, isLongSuite } from "../support/cases.ts";
import { compileInputs, compileRun } from "../support/compileInputs.ts";
import { randomOverloadScenario } from "../support/outageScenarios.ts";

const CLIENTS = { clientTimeout: "1s", retries: 1, loadBalancing: "roundRobin", askAgainAfter: "0s", maxOpen: 10_000 };
const listSeeds = (length: number) => Array.from({ length }, (_, index) => index + 1);

/** Three replicas that handle 10 searches a second each get 24 in total. r3 is down from 5 s to 15 s. */
function rushHour({ cluster = {}, workload = {}, cure = [] as object[], seed = 1 }) {
  const timings = { electionTimeout: ["1s", "2s"], heartbeatInterval: "250ms" };
  return {
    seed,
    cluster: { leader: "r1", scanTime: "100ms", queueOrder: "readsLast", ...timings, ...cluster },
    workload: { dataset: "colours", searchesPerSecond: 24, ...CLIENTS, ...workload },
    actions: [{ at: "5s", do: "crash", replica: "r3", for: "10s" }, ...cure],
  };
}

/** One replica that handles 300 searches a second pauses at 5 s. */
function published(workload: object, pause = "10s") {
  return {
    cluster: { replicas: 1, leader: "r1", scanTime: "3333us", queueOrder: "readsLast" },
    network: { latency: { constant: "1ms" } },
    workload: { dataset: "colours", searchesPerSecond: 280, clients: 1, k: 1, ...CLIENTS, ...workload },
    actions: [{ at: "5s", do: "pause", replica: "r1", for: pause }],
  };
}

function record(options: object, until: number): LoadHistory {
  const replay = new Replay(compileInputs(options), datasetByName("colours"), seconds(until));
  const { load } = new DiagramRecorder(replay.run);
  replay.advance();
  return assertDefined(load, "the load").result();
}

function finalRate({ samples }: LoadHistory, name: "attempts" | "answered", length = 10) {
  return samples.slice(-length).reduce((sum, sample) => sum + sample[name], 0) / length;
}

/** The end of the last second in which clearly fewer searches were answered than requested. */
function recoveredAt({ samples }: LoadHistory) {
  return toSeconds(samples.findLast(({ answered, requests }) => answered < 0.8 * requests)?.at ?? seconds(0));
}

function expectNear(actual: number, expected: number, tolerance: number) {
  expect(Math.abs(actual - expected), `${actual} should be near ${expected}`).toBeLessThanOrEqual(tolerance);
}

describe("three replicas at rush hour", () => {
  it.each(listSeeds(caseCount(5, 1)))(
    "stay down with or without backoff, and recover with either cure (seed %i)",
    (seed) => {
      for (const retryBackoff of ["0s", "2s"]) {
        const load = record(rushHour({ seed, workload: { retryBackoff } }), 50);
        expectNear(finalRate(load, "attempts"), 48, 1);
        expect(finalRate(load, "answered")).toBe(0);
      }
      const cure = [{ at: "25s", do: "setQueueTimeout", queueTimeout: "500ms" }];
      for (const change of [{ cure }, { workload: { retryBudget: 0.1 } }])
        expectNear(finalRate(record(rushHour({ seed, ...change }), 50), "answered"), 24, 1);
    },
  );

  it("recover in a second with a queue timeout, and after more than a minute with a late budget", () => {
    const measure = (cure: object) => recoveredAt(record(rushHour({ cure: [{ at: "25s", ...cure }] }), 120)) - 25;
    expectNear(measure({ do: "setQueueTimeout", queueTimeout: "500ms" }), 1, 1);
    expectNear(measure({ do: "setRetries", retries: 1, retryBudget: 0.1 }), 76, 3);
  });

  it.each([
    ["800ms", 20],
    ["1s", 0],
  ])("with a queue timeout of %s answer %i a second during the outage", (queueTimeout, goodput) => {
    expectNear(finalRate(record(rushHour({ cluster: { queueTimeout } }), 15), "answered", 3), goodput, 1);
  });

  it("show their capacity, and queues of mostly abandoned searches", () => {
    const { samples, queues } = record(rushHour({}), 25);
    expect([samples[2], samples[9]]).toMatchObject([
      { capacity: 30, stopped: [] },
      { capacity: 20, stopped: [3] },
    ]);
    // Clients wait for one second, in which each replica gets a third of 48 attempts.
    for (const { waiting, abandoned } of queues) expectNear(waiting - abandoned, 16, 3);
    expect(queues[0]?.abandoned).toBeGreaterThan(100);
  });

  it("keep accepting writes only if reads come last", () => {
    const acknowledge = (queueOrder: string) =>
      runScenario(compileRun(rushHour({ cluster: { queueOrder }, workload: { writesPerSecond: 2 } }))).report.writes
        .acknowledged;
    expect(acknowledge("readsLast")).toBe(119);
    expect(acknowledge("fifo")).toBeLessThan(30);
  });
});

describe("a capacity of 300 searches a second", () => {
  it("never recovers at a load of 280 with one retry", () => {
    const load = record(published({}), 40);
    expectNear(finalRate(load, "attempts"), 560, 5.6);
    expect(finalRate(load, "answered")).toBe(0);
  });

  it.runIf(isLongSuite)("recovers without retries, or at a lower load", () => {
    expectNear(recoveredAt(record(published({ retries: 0 }), 150)) - 15, 125, 3);
    expectNear(recoveredAt(record(published({ searchesPerSecond: 100 }), 40)) - 15, 16, 2);
  });

  it.each([
    [145, 145],
    [155, 0],
  ])("ends a load of %i with a goodput of %i after a short pause", (searchesPerSecond, goodput) => {
    expectNear(finalRate(record(published({ searchesPerSecond }, "3s"), 80), "answered"), goodput, 1);
  });

  it("gives one warning if the limit of open requests hides the storm", () => {
    const { actionWarnings } = runScenario(compileRun({ ...published({ maxOpen: 16 }), until: "8s" }));
    expect(actionWarnings).toEqual([expect.stringContaining("can hide a retry storm")]);
  });
});

describe("the overload options", () => {
  it("add the load to the report and the summary", () => {
    const options = rushHour({ cluster: { queueTimeout: "500ms" } });
    const { report, state } = runScenario(compileRun({ ...options, until: "22s" }));
    const load = record(options, 22);
    const sum = (name: "requests" | "attempts" | "dropped") =>
      load.samples.reduce((total, one) => total + one[name], 0);
    expect(report.load).toEqual({
      requests: sum("requests"),
      attempts: sum("attempts"),
      dropped: sum("dropped"),
      goodput: finalRate(load, "answered"),
    });
    expect(summarizeRun(report, state.config.cluster).join()).toContain("expired in a queue");
    expect(runScenario(compileRun({ until: "1s" })).report).not.toHaveProperty("load");
  });

  it("are ranked by the requests that got no answer", () => {
    const cases = ["0s", "500ms"].map((queueTimeout) => {
      const runs = listSeeds(7).map((seed) =>
        compileRun({ ...rushHour({ seed, cluster: { queueTimeout } }), until: "14s" }),
      );
      return buildComparedCase(queueTimeout, runs.map(runComparisonTrial));
    });
    const [first] = formatFindings(concludeComparison(cases, { noun: "case", scope: "" }));
    expect(first).toMatch(/^Availability: 500ms has the fewest failed reads or searches \([^;]*?\)/);
  });

  it.each([{ cluster: { mode: "leaderless" } }, { shards: { count: 2 } }])("are refused with %j", (options) => {
    const actions = [{ at: "1s", do: "setQueueTimeout", queueTimeout: "1s" }];
    expect(() => compileRun({ ...options, workload: { retries: 1 } })).toThrow(
      /workload.retries.*does not support retries/,
    );
    expect(() => compileRun({ ...options, actions })).toThrow(/does not support retries/);
  });

  it("are refused beyond their limits", () => {
    expect(() => compileRun({ workload: { retryBackoff: "61s" } })).toThrow(/retryBackoff.*at most/);
    expect(() => compileRun({ actions: [{ at: "1s", do: "setRetries", retries: 1, retryBackoff: "61s" }] })).toThrow(
      /backoff/,
    );
  });

  it.each(listSeeds(caseCount(300, 2)))("violate no guarantee among faults (seed %i)", (seed) => {
    const { verdicts } = runScenario(compileRun(randomOverloadScenario(seed))).report;
    expect(Object.entries(verdicts).filter(([, { brokenPromise }]) => brokenPromise)).toEqual([]);
  });

  it.each(listSeeds(caseCount(20, 1)))("give the same hash over channels and after export (seed %i)", async (seed) => {
    const options = randomOverloadScenario(seed);
    const exported = compileRun(runToScenario(compileInputs(options), { at: compileRun(options).until, speed: 1 }));
    expect((await runScenarioOverChannels(exported)).report.runHash).toBe(
      runScenario(compileRun(options)).report.runHash,
    );
  });
});
