// Tests the replica labels at the ends of a lane's lines.
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { replicaId } from "../../../../../src/base/ids.ts";
import { layoutEndLabels } from "../../../../../src/view/ui/shell/timeline/replicaLines.ts";

describe("names at the ends of lines", () => {
  it("are placed where the lines end", () => {
    const labels = layoutEndLabels(
      [
        { slot: 1, y: 20 },
        { slot: 2, y: 3 },
      ],
      undefined,
    );
    expect(labels).toEqual([
      { text: "r3", y: 3 },
      { text: "r2", y: 20 },
    ]);
  });

  it("merge for lines that end close together, with the highlighted replica first", () => {
    const ends = [0, 1, 2, 3, 4].map((slot) => ({ slot, y: 10 + slot }));
    expect(layoutEndLabels(ends, replicaId(4))).toEqual([{ text: "r4 r1 r2 +2", y: 10 }]);
  });

  it("are dropped rather than overlapping, except for the highlighted replica's", () => {
    const heights = fc.array(fc.integer({ min: 0, max: 40 }), { minLength: 1, maxLength: 9 });
    fc.assert(
      fc.property(heights, fc.nat(8), (ys, pick) => {
        const slot = pick % ys.length;
        const labels = layoutEndLabels(
          ys.map((y, at) => ({ slot: at, y })),
          replicaId(slot + 1),
        );
        expect(labels.some(({ text }) => text.startsWith(`r${slot + 1}`))).toBe(true);
        const sorted = labels.map(({ y }) => y).toSorted((a, b) => a - b);
        for (const [at, y] of sorted.entries())
          if (at > 0) expect(y - (sorted[at - 1] ?? 0)).toBeGreaterThanOrEqual(11);
      }),
    );
  });
});
