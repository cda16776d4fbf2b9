// Tests message paths between the replicas in a shard's row.
import { describe, expect, it } from "vitest";
import { replicaId } from "../../../../src/base/ids.ts";
import { distance } from "../../../../src/view/layout/geometry.ts";
import { pointOnPath } from "../../../../src/view/layout/network/linkPaths.ts";
import {
  GLYPH_RADIUS_RATIO,
  ROW_BLEED_PX,
  routeInShardRow,
  type ShardRowLayout,
  shardCellSize,
} from "../../../../src/view/layout/shards/shardRow.ts";

const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];

function row(columns: readonly number[], size: ShardRowLayout["size"], sides = [0, 0, 0, 0, 0, 0]): ShardRowLayout {
  return { columns, size, columnCount: 6, sides };
}

const SIZES = [
  { width: 560, height: 84 },
  { width: 270, height: 66 },
  { width: 900, height: 140 },
].map(({ width, height }) => ({ width, height: height + 2 * ROW_BLEED_PX }));

describe("the row of a shard", () => {
  it.each(SIZES)("routes every message clear of the glyphs at $width x $height", (size) => {
    for (const columns of [
      [0, 1, 2],
      [4, 5, 0],
      [1, 3, 5],
      [5, 0, 1],
    ]) {
      const here = row(columns, size);
      const radius = shardCellSize(here) * GLYPH_RADIUS_RATIO;
      const discs = columns.map((column) => ({ x: ((column + 0.5) * size.width) / 6, y: size.height / 2 }));
      for (const from of [r1, r2, r3]) {
        for (const to of [r1, r2, r3]) {
          const path = routeInShardRow(here, from, to);
          if (from === to) expect(path).toBeUndefined();
          for (let share = 0; path !== undefined && share <= 1; share += 0.1) {
            const at = pointOnPath(path, share);
            expect(at.y).toBeGreaterThan(0);
            for (const disc of discs) expect(distance(at, disc)).toBeGreaterThan(radius);
          }
        }
      }
    }
  });

  it("puts a partition between the columns of its two sides", () => {
    const cut = row([0, 3, 5], SIZES[0] ?? { width: 0, height: 0 }, [0, 0, 1, 1, 1, 0]);
    expect(routeInShardRow(cut, r1, r2)?.partitionFraction).toBeCloseTo(1.5 / 3);
    expect(routeInShardRow(cut, r2, r1)?.partitionFraction).toBeCloseTo(1.5 / 3);
    expect(routeInShardRow(cut, r2, r3)?.partitionFraction).toBeCloseTo(1.5 / 2);
    expect(routeInShardRow(cut, r1, r3)?.partitionFraction).toBeUndefined();
  });
});
