// Shard placement never puts two replicas of a shard on one machine, and gives a new machine no more than its share.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { replicaIds } from "../../../../src/base/ids.ts";
import {
  computePlacement,
  countMovedReplicas,
  estimateMovesByStrategy,
  type PlacementRules,
} from "../../../../src/model/protocol/shards/placement.ts";
import type { PlacementTable } from "../../../../src/model/protocol/shards/placementTable.ts";
import { DEFAULT_SHARDS, type Placement, shardName, shardNamed } from "../../../../src/model/protocol/shards/shards.ts";
import { caseCount } from "../../../support/cases.ts";

const placement = fc.constantFrom<Placement>("emptiest", "ring", "modulo");

function loads(table: PlacementTable, machines: number): readonly number[] {
  return replicaIds(machines).map((id) => table.flat().filter((one) => one === id).length);
}

describe("a placement table", () => {
  it("keeps each shard on distinct machines as machines join and leave", async () => {
    const placing = fc.record({
      placement,
      seed: fc.nat(1_000),
      count: fc.integer({ min: 1, max: 50 }),
      replicaCount: fc.integer({ min: 1, max: 7 }),
      machines: fc.integer({ min: 7, max: 50 }),
      virtualNodes: fc.integer({ min: 1, max: 32 }),
    });
    const property = fc.property(placing, fc.integer({ min: 1, max: 50 }), (parts, later) => {
      const wanted: PlacementRules = { ...DEFAULT_SHARDS, ...parts };
      const before = computePlacement(wanted);
      const machines = Math.max(parts.machines, later);
      const all = replicaIds(machines);
      const tables = [before, computePlacement(wanted, all, before)];
      const left = all.slice(machines - Math.max(parts.replicaCount, Math.floor(machines / 2)));
      const last = computePlacement(wanted, left, tables[1]);
      expect(last.flat().every((machine) => left.includes(machine))).toBe(true);
      tables.push(last);
      for (const table of tables) {
        expect(table).toHaveLength(parts.count);
        for (const copies of table) expect(new Set(copies).size).toBe(parts.replicaCount);
      }
      if (parts.placement !== "emptiest") return;
      const load = loads(tables[1] ?? [], machines);
      expect(Math.max(...load) - Math.min(...load)).toBeLessThan(2);
    });
    await fc.assert(property, { numRuns: caseCount(200, 40) });
  });

  const six: PlacementRules = { ...DEFAULT_SHARDS, seed: 1, replicaCount: 3 };

  it("moves 2 of 18 replicas to add a seventh machine, against 2.57 for a ring and about 10 for modulo", () => {
    const moves = estimateMovesByStrategy(six, computePlacement(six), replicaIds(6), replicaIds(7));
    expect(moves.emptiest).toBe(2);
    expect(moves.ring).toBeCloseTo(2.57);
    expect(moves.modulo).toBeCloseTo(10.29);
  });

  it("moves the three replicas of a removed machine, and six more with modulo", () => {
    const left = replicaIds(6).filter((id) => id !== 3);
    expect(estimateMovesByStrategy(six, computePlacement(six), replicaIds(6), left)).toEqual({
      emptiest: 3,
      ring: 3,
      modulo: 9,
    });
  });

  it("counts the moves exactly for the strategy in use", () => {
    for (const seed of [1, 2, 3]) {
      const ring: PlacementRules = { ...six, placement: "ring", seed };
      const table = computePlacement(ring);
      const after = computePlacement(ring, replicaIds(7), table);
      expect(estimateMovesByStrategy(ring, table, replicaIds(6), replicaIds(7)).ring).toBe(
        countMovedReplicas(table, after),
      );
    }
  });

  it("names shards like spreadsheet columns", () => {
    expect([0, 5, 25, 26, 49].map(shardName)).toEqual(["A", "F", "Z", "AA", "AX"]);
    for (let slot = 0; slot < 50; slot += 1) expect(shardNamed(shardName(slot))).toBe(slot);
  });
});
