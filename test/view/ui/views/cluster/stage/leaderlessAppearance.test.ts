// Tests the item cell shapes and coordinator colours of leaderless clusters.
import { describe, expect, it } from "vitest";
import { replicaId, replicaIds } from "../../../../../../src/base/ids.ts";
import { coordinatorHue } from "../../../../../../src/view/ui/drawing/figures/coordinatorHues.ts";
import { type ItemCellState, itemCellPaths } from "../../../../../../src/view/ui/drawing/figures/itemShapes.ts";
import { aConfig, r1, r2, r7, r8 } from "../../../../../support/frames.ts";

const LOOKS: readonly ItemCellState[] = ["everywhere", "taken", "newest", "conflict", "outdated", "missing"];

describe("the cell of an item", () => {
  it("stays within bounds in every state and size", () => {
    for (const [width, height] of [
      [20, 24],
      [12, 14],
      [5, 8],
    ] as const) {
      for (const state of LOOKS) {
        for (const isDeleted of [false, true]) {
          const { body, part } = itemCellPaths({ state, hue: 1, isDeleted, isOverwritten: false }, width, height);
          const numbers = `${body}${part}`.match(/-?\d+(\.\d+)?/g) ?? [];
          expect(Math.max(...numbers.map(Number))).toBeLessThanOrEqual(Math.max(width, height));
          expect(Math.min(...numbers.map(Number))).toBeGreaterThanOrEqual(0);
        }
      }
    }
  });

  it("tells a deleted and an overwritten item by their shape", () => {
    const cell = { state: "everywhere", hue: 1, isDeleted: false, isOverwritten: false } as const;
    const plain = itemCellPaths(cell, 20, 24);
    expect(itemCellPaths({ ...cell, isDeleted: true }, 20, 24).body).not.toBe(plain.body);
    expect(plain.sign).toBe("");
    expect(itemCellPaths({ ...cell, isOverwritten: true }, 20, 24).sign).not.toBe("");
  });
});

describe("the hue of a write", () => {
  it("is one of the six for a replica that joined later", () => {
    expect(replicaIds(10).map((id) => coordinatorHue(id, aConfig(3).cluster))).toEqual([1, 2, 3, 4, 5, 6, 1, 2, 3, 4]);
  });

  it("avoids hues that were in use when its coordinator joined", () => {
    // r1 and r2 stay, and the third replica is replaced again and again.
    const existingAtJoin = replicaIds(9).map((id) => (id <= 3 ? [] : [r1, r2, replicaId(id - 1)]));
    const cluster = { ...aConfig(3).cluster, existingAtJoin };
    expect(replicaIds(9).map((id) => coordinatorHue(id, cluster))).toEqual([1, 2, 3, 4, 5, 6, 3, 4, 3]);
  });

  it("is per replica for up to six replicas, and per region beyond that", () => {
    const six = aConfig(6).cluster;
    expect(new Set(replicaIds(6).map((id) => coordinatorHue(id, six))).size).toBe(6);
    const regions = [
      { name: "Virginia", replicas: [r1, r2] },
      { name: "Ireland", replicas: [r7, r8] },
    ];
    const eight = aConfig(8, { regions }).cluster;
    expect(coordinatorHue(r1, eight)).toBe(coordinatorHue(r2, eight));
    expect(coordinatorHue(r7, eight)).not.toBe(coordinatorHue(r1, eight));
  });
});
