// Repeats experiments on real clusters with the presets. `realExperiments.ts` describes the method.
import { describe, expect, it } from "vitest";
import { runScenario } from "../../src/cli/headless.ts";
import { isLongSuite } from "../support/cases.ts";
import { compileRun } from "../support/compileInputs.ts";
import { FAULT_TIMES, REAL_EXPERIMENTS } from "../support/realExperiments.ts";

/** The pause lasts until the leader's next loop. Below 5 s it counts as "continue", as it would for some real runs. */
const KNOWN_MISMATCHES = new Map([["patroni-sync: Follower killed", "continue"]]);

describe("the presets against real clusters", () => {
  it("must agree in at least 28 of 29 experiments", () => {
    expect(REAL_EXPERIMENTS).toHaveLength(29);
    expect(KNOWN_MISMATCHES.size).toBeLessThanOrEqual(1);
  });

  for (const [position, experiment] of REAL_EXPERIMENTS.entries()) {
    const title = `${experiment.preset}: ${experiment.name}`;
    it(title, () => {
      const times = FAULT_TIMES.filter((_, at) => isLongSuite || at === position % FAULT_TIMES.length);
      const runs = times.map(experiment.simulate);
      for (const [at, { outcome, seconds, lost }] of runs.entries()) {
        const context = `fault at ${times[at]} s: ${seconds.join(", ")} s and ${lost} lost; real: ${experiment.figures}`;
        expect([experiment.outcome, KNOWN_MISMATCHES.get(title)], context).toContain(outcome);
      }
    });
  }

  it("redis-sentinel: an isolated leader loses 1,410 to 1,496 writes, within 1%", () => {
    const { report } = runScenario(
      compileRun({
        cluster: { preset: "redis-sentinel", controller: { failoverAfter: "2s" } },
        workload: { dataset: "colours", clients: 1, writesPerSecond: 100 },
        actions: [{ at: "2.5s", do: "partition", groups: [["r1", "c1"]], for: "4s" }],
        until: "20s",
      }),
    );
    expect(report.writes.lost).toBeGreaterThan(1_410 * 0.99);
    expect(report.writes.lost).toBeLessThan(1_496 * 1.01);
  });
});
