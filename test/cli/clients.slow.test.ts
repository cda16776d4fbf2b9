// Tests how the workload is spread over clients, and how clients avoid crashed replicas.
import { describe, expect, it } from "vitest";
import { runScenario } from "../../src/cli/headless.ts";
import { compileTestScenario } from "./scenarioHelpers.ts";

const file = { format: "replicascope-scenario", version: 1 };

/** A region with two replicas, and one 80 ms away. */
function runWithDistantRegion(workload: object) {
  const rates = { writesPerSecond: 10, readsPerSecond: 10, searchesPerSecond: 10 };
  const regions = [
    { name: "east", replicas: ["r1", "r2"] },
    { name: "west", replicas: ["r3"] },
  ];
  const cluster = { leader: "r1", electionTimeout: ["1s", "2s"], heartbeatInterval: "200ms", regions };
  const network = { latency: { constant: "500us" }, regions: [{ between: ["east", "west"], roundTrip: "80ms" }] };
  return runScenario(
    compileTestScenario({ ...file, cluster, network, workload: { ...rates, ...workload }, until: "20s" }),
  ).report;
}

/** Counts the searches that time out during a minute in which r3 is silently down. */
function countUnansweredSearches(workload: object, cluster: object = {}): number {
  const rates = { writesPerSecond: 5, searchesPerSecond: 2 };
  const actions = [{ at: "5s", do: "crash", replica: "r3", silent: true }];
  const scenario = compileTestScenario({
    ...file,
    cluster,
    workload: { ...rates, ...workload },
    actions,
    until: "65s",
  });
  let unanswered = 0;
  runScenario(scenario, [{ fact: ({ fact }) => (unanswered += fact.kind === "unanswered" ? 1 : 0) }]);
  return unanswered;
}

describe("round-robin clients", () => {
  it("all write, so write latency includes the distant region", () => {
    expect(runWithDistantRegion({}).latencyMs.client.write.p99).toBeCloseTo(81, 0);
    expect(runWithDistantRegion({ dealing: "together" }).latencyMs.client.write.p99).toBeCloseTo(2, 0);
  });
});

describe("searches while one of three replicas is dead", () => {
  it("time out less often with backoff, and never with hedging", () => {
    const forgetful = countUnansweredSearches({ dealing: "together", askAgainAfter: "0s", silence: "constant" });
    const remembering = countUnansweredSearches({ askAgainAfter: "0s" });
    expect(forgetful).toBe(14);
    expect(remembering).toBeLessThan(10);
    expect(remembering).toBeGreaterThan(0);
    expect(countUnansweredSearches({})).toBe(0);
  });

  it("still time out in leaderless mode, but less often with backoff", () => {
    const now = countUnansweredSearches({}, { mode: "leaderless" });
    expect(now).toBeGreaterThan(0);
    expect(now).toBeLessThan(countUnansweredSearches({ silence: "constant" }, { mode: "leaderless" }));
  });
});
