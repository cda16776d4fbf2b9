// Tests the layout of the HNSW search diagram.
import { describe, expect, it } from "vitest";
import { replicaId } from "../../../../src/base/ids.ts";
import type { SearchPath } from "../../../../src/model/protocol/search/indexReports.ts";
import { layoutHnswDiagram } from "../../../../src/view/layout/search/hnswDiagram.ts";

const step = (layer: number, id: string, score: number, isDead = false) => ({
  layer,
  id,
  score,
  isDead,
  parentStep: undefined,
  scoredNodes: [],
});

const path: SearchPath = {
  replicaId: replicaId(1),
  ef: 8,
  layers: [100, 9, 1],
  steps: [
    step(2, "a", 0),
    step(1, "a", 0),
    step(1, "b", 0.5),
    step(0, "b", 0.5),
    step(0, "c", 0.7, true),
    step(0, "d", 1),
  ],
  scoredCount: 30,
  foundIds: ["d"],
};

describe("the HNSW search diagram", () => {
  const picture = layoutHnswDiagram(path, 300);

  it("has a band for each layer, the highest on top, none over another", () => {
    expect(picture.bands.map(({ layer, nodes }) => [layer, nodes])).toEqual([
      [2, 1],
      [1, 9],
      [0, 100],
    ]);
    for (const [at, { top, height }] of picture.bands.entries()) {
      const next = picture.bands[at + 1];
      expect(top + height).toBe(next === undefined ? picture.height : next.top);
    }
  });

  it("places each node within its band, with more similar nodes further right", () => {
    for (const mark of picture.marks) {
      const band = picture.bands.find(({ layer }) => layer === mark.layer);
      if (band === undefined) throw new Error("each mark is in a band");
      expect(mark.y).toBeGreaterThan(band.top);
      expect(mark.y).toBeLessThan(band.top + band.height);
      expect(mark.x).toBeGreaterThanOrEqual(10);
      expect(mark.x).toBeLessThanOrEqual(290);
    }
    const byScore = picture.marks.toSorted((a, b) => a.score - b.score).map(({ x }) => x);
    expect(byScore).toEqual(byScore.toSorted((a, b) => a - b));
  });

  it("distinguishes the entry point, results, visited nodes and deleted nodes", () => {
    expect(picture.marks.map(({ kind }) => kind)).toEqual(["entry", "visited", "visited", "visited", "dead", "answer"]);
  });

  it("draws the descent to the base layer", () => {
    expect(picture.descent.match(/[ML]/g)).toEqual(["M", "L", "L", "L"]);
    expect(layoutHnswDiagram({ ...path, steps: path.steps.slice(3) }, 300).descent).toBe("");
  });

  it("handles a single-step search", () => {
    const one = layoutHnswDiagram({ ...path, layers: [1], steps: [step(0, "a", 0.3)] }, 300);
    expect(one.marks).toHaveLength(1);
    expect(one.height).toBeGreaterThan(0);
    expect(Number.isFinite(one.marks[0]?.x)).toBe(true);
  });
});
