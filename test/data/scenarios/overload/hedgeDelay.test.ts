// The default delay before a client hedges a read.
import { describe, expect, it } from "vitest";
import { millis, seconds } from "../../../../src/base/units.ts";
import { DEFAULT_WORKLOAD } from "../../../../src/model/protocol/config/defaults.ts";
import { compileTestScenario } from "../../../cli/scenarioHelpers.ts";

function hedgeDelay(parts: object): number {
  const { config } = compileTestScenario({ format: "replicascope-scenario", version: 1, ...parts });
  return config.workload.askAgainAfter;
}

const lan = { latency: { uniform: ["200us", "500us"] } };

describe("the default hedge delay", () => {
  it("is twice the longest usual round trip where work takes no time", () => {
    expect(hedgeDelay({})).toBe(DEFAULT_WORKLOAD.askAgainAfter);
    expect(hedgeDelay({ network: lan })).toBe(millis(2));
    expect(hedgeDelay({ network: { ...lan, links: [{ from: "c1", to: "r2", latency: { constant: "40ms" } }] } })).toBe(
      millis(81),
    );
  });

  it("includes twice the time to search every shard on a machine", () => {
    const cluster = { scanTime: "60ms", processingCost: "500us" };
    expect(hedgeDelay({ network: lan, cluster })).toBe(millis(123));
    // Each of the six machines hosts three shards, and each shard takes a sixth of the scan time.
    expect(hedgeDelay({ network: lan, cluster, shards: {} })).toBe(millis(65));
    expect(hedgeDelay({ network: lan, cluster, shards: { by: "nearness", nprobe: 1 } })).toBe(millis(23));
  });

  it("is barely affected by a rare latency tail", () => {
    const tail = { pareto: { scale: "1ms", shape: 1.2 } };
    const mixture = [
      { weight: 97, ...lan.latency },
      { weight: 3, ...tail },
    ];
    expect(hedgeDelay({ network: { latency: { mixture } } })).toBeLessThanOrEqual(millis(10));
  });

  it("is capped at the client timeout, and can be overridden", () => {
    expect(hedgeDelay({ cluster: { scanTime: "5s" } })).toBe(seconds(2));
    expect(hedgeDelay({ workload: { askAgainAfter: "7ms" } })).toBe(millis(7));
  });
});
