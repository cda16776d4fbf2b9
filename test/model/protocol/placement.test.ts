// No machine ever has two copies of a shard, and a machine that joins gets no more than its part.
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { replicaIds } from "../../../src/base/ids.ts";
import {
  copiesToMove,
  movedCopies,
  type Placing,
  placementTable,
  type Table,
} from "../../../src/model/protocol/placement.ts";
import { DEFAULT_SHARDS, type Placement, shardName, shardNamed } from "../../../src/model/protocol/shards.ts";
import { cases, everyCase } from "../../support/cases.ts";

const placement = fc.constantFrom<Placement>("emptiest", "ring", "modulo");

function loads(table: Table, machines: number): readonly number[] {
  return replicaIds(machines).map((id) => table.flat().filter((one) => one === id).length);
}

describe("a table of copies", () => {
  it("gives each shard so many different machines, before and after others come or go", () => {
    const placing = fc.record({
      placement,
      seed: fc.nat(1_000),
      count: fc.integer({ min: 1, max: 50 }),
      copies: fc.integer({ min: 1, max: 7 }),
      machines: fc.integer({ min: 7, max: 50 }),
      virtualNodes: fc.integer({ min: 1, max: 32 }),
    });
    const property = fc.property(placing, fc.integer({ min: 1, max: 50 }), (parts, later) => {
      const wanted: Placing = { ...DEFAULT_SHARDS, ...parts };
      const before = placementTable(wanted);
      const machines = Math.max(parts.machines, later);
      const all = replicaIds(machines);
      const tables = [before, placementTable(wanted, all, before)];
      const left = all.slice(machines - Math.max(parts.copies, Math.floor(machines / 2)));
      const last = placementTable(wanted, left, tables[1]);
      expect(last.flat().every((machine) => left.includes(machine))).toBe(true);
      tables.push(last);
      for (const table of tables) {
        expect(table).toHaveLength(parts.count);
        for (const copies of table) expect(new Set(copies).size).toBe(parts.copies);
      }
      if (parts.placement !== "emptiest") return;
      const load = loads(tables[1] ?? [], machines);
      expect(Math.max(...load) - Math.min(...load)).toBeLessThan(2);
    });
    fc.assert(property, { numRuns: cases(200, 40) });
  });

  const six: Placing = { ...DEFAULT_SHARDS, seed: 1, copies: 3 };

  it("moves two copies of eighteen when a seventh machine comes; by a ring 2.57 on average, by modulo ten", () => {
    const moves = copiesToMove(six, placementTable(six), replicaIds(6), replicaIds(7));
    expect(moves.emptiest).toBe(2);
    expect(moves.ring).toBeCloseTo(2.57);
    expect(moves.modulo).toBeCloseTo(10.29);
  });

  it("moves the three copies of a machine that goes, and by modulo six more", () => {
    const left = replicaIds(6).filter((id) => id !== 3);
    expect(copiesToMove(six, placementTable(six), replicaIds(6), left)).toEqual({ emptiest: 3, ring: 3, modulo: 9 });
  });

  it.runIf(everyCase).each([
    [6, 3],
    [9, 2],
  ])("expects of random placements on %i machines what a thousand of them move in the mean", (machines, copies) => {
    const all = replicaIds(machines);
    for (const placement of ["ring", "modulo"] as const) {
      for (const after of [replicaIds(machines + 1), all.slice(1)]) {
        let moved = 0;
        for (let seed = 0; seed < 1_000; seed += 1) {
          const placing: Placing = { ...six, copies, placement, seed };
          const table = placementTable(placing, all);
          moved += movedCopies(table, placementTable(placing, after, table));
        }
        const expected = copiesToMove({ ...six, copies }, placementTable({ ...six, copies }, all), all, after);
        expect(Math.abs(moved / 1_000 - expected[placement])).toBeLessThan(0.3);
      }
    }
  });

  it("says exactly what a store would move by its own way", () => {
    for (const seed of [1, 2, 3]) {
      const ring: Placing = { ...six, placement: "ring", seed };
      const table = placementTable(ring);
      const after = placementTable(ring, replicaIds(7), table);
      expect(copiesToMove(ring, table, replicaIds(6), replicaIds(7)).ring).toBe(movedCopies(table, after));
    }
  });

  it("names shards as columns of a sheet are named", () => {
    expect([0, 5, 25, 26, 49].map(shardName)).toEqual(["A", "F", "Z", "AA", "AX"]);
    for (let slot = 0; slot < 50; slot += 1) expect(shardNamed(shardName(slot))).toBe(slot);
  });
});
