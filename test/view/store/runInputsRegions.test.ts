// Adding replicas to a multi-region cluster preserves its regions and latencies.
import { describe, expect, it } from "vitest";
import { replicaIds } from "../../../src/base/ids.ts";
import { defaultRun } from "../../../src/model/protocol/config/defaults.ts";
import { regionRoundTrips } from "../../../src/model/protocol/network/roundTrips.ts";
import { distantRegionGaps } from "../../../src/view/layout/network/latencySteps.ts";
import { createPatchedRun } from "../../../src/view/store/runInputs.ts";
import { applyRegionDraft, createRegionDraft } from "../../../src/view/ui/shell/regions/regionDraft.ts";

const three = applyRegionDraft(defaultRun(1), createRegionDraft(["Virginia", 1], ["Ireland", 1], ["Singapore", 1]));

describe("replicas added to a multi-region cluster", () => {
  it.each([4, 5, 7, 9])("are spread evenly with unchanged latencies, for %i replicas", (replicaCount) => {
    const { cluster, network } = createPatchedRun(three, { replicaCount }).config;
    const placed = cluster.regions.flatMap(({ replicas }) => replicas);
    expect(placed.toSorted((a, b) => a - b)).toEqual(replicaIds(replicaCount));
    const sizes = cluster.regions.map(({ replicas }) => replicas.length);
    expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThanOrEqual(1);
    expect(distantRegionGaps(network, cluster.regions)).toEqual(regionRoundTrips(three.network, three.cluster.regions));
    const links = network.overrides.map(({ from, to }) => `${from}-${to}`);
    expect(new Set(links).size).toBe(links.length);
  });

  it("can be removed to restore the original configuration", () => {
    const more = createPatchedRun(three, { replicaCount: 6 }).config;
    expect(createPatchedRun(more, { replicaCount: 3 }).config).toEqual(three);
  });

  it("add no regions or links to a cluster without regions", () => {
    const { cluster, network } = createPatchedRun(defaultRun(1), { replicaCount: 5 }).config;
    expect([cluster.regions, network.overrides]).toEqual([[], []]);
  });
});
