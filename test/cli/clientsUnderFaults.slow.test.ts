// Tests leader probes under overload, and read failover when several replicas are down.
import { describe, expect, it } from "vitest";
import { runScenario } from "../../src/cli/headless.ts";
import { isLongSuite } from "../support/cases.ts";
import { compileTestScenario } from "./scenarioHelpers.ts";

const reportOf = (file: object) =>
  runScenario(compileTestScenario({ format: "replicascope-scenario", version: 1, ...file })).report;

describe("leader probes in an overloaded cluster", () => {
  const acknowledged = (shards: object, until: string, workload: object = {}) =>
    reportOf({
      cluster: { leader: "r1", processingCost: "1ms", electionTimeout: ["2s", "4s"] },
      network: { latency: { constant: "1ms" } },
      workload: { clients: 30, writesPerSecond: 600, ...workload },
      shards,
      until,
    }).writes.acknowledged;

  it("cost little throughput", () => {
    const shards = { count: 6, machines: 6 };
    const withoutProbes = acknowledged(shards, "4s", { findLeaderAfter: "0s" });
    expect(acknowledged(shards, "4s")).toBeGreaterThan(0.9 * withoutProbes);
  });

  it.runIf(isLongSuite).each([
    { count: 1, machines: 3 },
    { count: 6, machines: 3 },
    { count: 6, machines: 6 },
  ])("cost under a tenth of the throughput with $count shards on $machines machines", (shards) => {
    expect(acknowledged(shards, "20s")).toBeGreaterThan(0.9 * acknowledged(shards, "20s", { findLeaderAfter: "0s" }));
  });
});

describe("a read that reaches silent replicas", () => {
  it.each([2, 3, 4])("is answered with %i of five replicas down", (down) => {
    const actions = Array.from({ length: down }, (_, at) => ({
      at: "1s",
      do: "crash",
      replica: `r${at + 1}`,
      silent: true,
    }));
    const { reads } = reportOf({
      cluster: { replicas: 5, leader: "r5" },
      workload: { readsPerSecond: 20 },
      actions,
      until: "5s",
    });
    expect(reads.unanswered).toBe(0);
  });
});
