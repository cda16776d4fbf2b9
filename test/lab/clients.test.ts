// What clients do by themselves, as a report shows it: they take turns with everything, and do not wait for the dead.
import { describe, expect, it } from "vitest";
import { runScenario } from "../../src/lab/headless.ts";
import { everyCase } from "../support/cases.ts";
import { scenarioOf } from "./scenarioRun.ts";

const file = { format: "replicascope-scenario", version: 1 };

/** A region with two replicas, and one 80 ms away. */
function distant(workload: object) {
  const rates = { writesPerSecond: 10, readsPerSecond: 10, searchesPerSecond: 10 };
  const regions = [
    { name: "east", replicas: ["r1", "r2"] },
    { name: "west", replicas: ["r3"] },
  ];
  const cluster = { leader: "r1", electionTimeout: ["1s", "2s"], heartbeatInterval: "200ms", regions };
  const network = { latency: { constant: "500us" }, regions: [{ between: ["east", "west"], roundTrip: "80ms" }] };
  return runScenario(scenarioOf({ ...file, cluster, network, workload: { ...rates, ...workload }, until: "20s" }))
    .report;
}

/** Searches in a minute in which r3 is dead and silent that nobody answered, though their clients waited for 2 s. */
function inVain(workload: object, cluster: object = {}): number {
  const rates = { writesPerSecond: 5, searchesPerSecond: 2 };
  const actions = [{ at: "5s", do: "crash", replica: "r3", silent: true }];
  const scenario = scenarioOf({ ...file, cluster, workload: { ...rates, ...workload }, actions, until: "65s" });
  let unanswered = 0;
  runScenario(scenario, [{ fact: ({ fact }) => (unanswered += fact.kind === "unanswered" ? 1 : 0) }]);
  return unanswered;
}

describe("clients that take turns", () => {
  it("all write, so that the latency of writes tells of the distant region", () => {
    expect(distant({}).latencyMs.client.write.p99).toBeCloseTo(81, 0);
    expect(distant({ dealing: "together" }).latencyMs.client.write.p99).toBeCloseTo(2, 0);
  });
});

describe("searches while one of three replicas is dead", () => {
  it("wait for it again and again where clients forget, more seldom where they remember, and never where they ask another", () => {
    const forgetful = inVain({ dealing: "together", askAgainAfter: "0s", silence: "constant" });
    const remembering = inVain({ askAgainAfter: "0s" });
    expect(forgetful).toBe(14);
    expect(remembering).toBeLessThan(10);
    expect(remembering).toBeGreaterThan(0);
    expect(inVain({})).toBe(0);
  });

  it.runIf(everyCase)(
    "wait where nobody leads too, since one coordinator is asked, but more seldom than before",
    () => {
      const now = inVain({}, { mode: "leaderless" });
      expect(now).toBeGreaterThan(0);
      expect(now).toBeLessThan(inVain({ silence: "constant" }, { mode: "leaderless" }));
    },
  );
});
