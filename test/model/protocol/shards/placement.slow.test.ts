// Compares the estimated number of moved replicas with many random placements.
import { expect, it } from "vitest";
import { replicaIds } from "../../../../src/base/ids.ts";
import {
  computePlacement,
  countMovedReplicas,
  estimateMovesByStrategy,
  type PlacementRules,
} from "../../../../src/model/protocol/shards/placement.ts";
import { DEFAULT_SHARDS } from "../../../../src/model/protocol/shards/shards.ts";

const six: PlacementRules = { ...DEFAULT_SHARDS, seed: 1, replicaCount: 3 };

it.each([
  [6, 3],
  [9, 2],
])("estimates the mean moves of 1,000 random placements on %i machines", (machines, replicaCount) => {
  const all = replicaIds(machines);
  for (const placement of ["ring", "modulo"] as const) {
    for (const after of [replicaIds(machines + 1), all.slice(1)]) {
      let moved = 0;
      for (let seed = 0; seed < 1_000; seed += 1) {
        const placing: PlacementRules = { ...six, replicaCount, placement, seed };
        const table = computePlacement(placing, all);
        moved += countMovedReplicas(table, computePlacement(placing, after, table));
      }
      const expected = estimateMovesByStrategy(
        { ...six, replicaCount },
        computePlacement({ ...six, replicaCount }, all),
        all,
        after,
      );
      expect(Math.abs(moved / 1_000 - expected[placement])).toBeLessThan(0.3);
    }
  }
});
