// The 2D projection preserves neighbours, and the precomputed product positions are up to date.
import { describe, expect, it } from "vitest";
import { nextFraction, rngStream } from "../../src/base/rng.ts";
import { getProductPositions, productPositionsFile } from "../../src/data/projection/productPositions.ts";
import { measureNeighbourPreservation, projectTo2d } from "../../src/data/projection/umap.ts";
import { digestVectors, shopVectors } from "../generate/projection.ts";

/** Unit vectors in four clusters. */
function clusteredVectors(seed: number, count: number, dimension: number): Float32Array {
  const rng = rngStream(seed, 1);
  const draw = () => nextFraction(rng) - 0.5;
  const middles = Array.from({ length: 4 }, () => Array.from({ length: dimension }, draw));
  const rows = new Float32Array(count * dimension);
  for (let row = 0; row < count; row += 1) {
    const values = (middles[row % 4] ?? []).map((value) => value + 0.2 * draw());
    const length = Math.hypot(...values);
    rows.set(
      values.map((value) => value / length),
      row * dimension,
    );
  }
  return rows;
}

function arranged(rows: Float32Array, dimension: number): Float64Array {
  const work = projectTo2d(rows, dimension);
  let step = work.next();
  while (step.done !== true) {
    expect(step.value).toBeGreaterThanOrEqual(0);
    expect(step.value).toBeLessThanOrEqual(1);
    step = work.next();
  }
  return step.value;
}

describe("projected positions", () => {
  it("keep clusters together and are deterministic", () => {
    const rows = clusteredVectors(3, 60, 12);
    const places = arranged(rows, 12);
    expect(places).toHaveLength(120);
    expect(arranged(rows, 12)).toEqual(places);
    // Each point's nearest neighbour on the map is in the same cluster.
    for (let row = 0; row < 60; row += 1) {
      const way = (other: number) =>
        other === row
          ? Number.POSITIVE_INFINITY
          : Math.hypot(
              (places[2 * row] ?? 0) - (places[2 * other] ?? 0),
              (places[2 * row + 1] ?? 0) - (places[2 * other + 1] ?? 0),
            );
      const all = Array.from({ length: 60 }, (_, other) => other);
      const nearest = all.reduce((best, other) => (way(other) < way(best) ? other : best), row === 0 ? 1 : 0);
      expect(nearest % 4).toBe(row % 4);
    }
  });

  it("preserve all neighbours of planar data, and only a chance share when shuffled", () => {
    const rng = rngStream(5, 1);
    const angles = Array.from({ length: 200 }, () => nextFraction(rng) * 2);
    const rows = Float32Array.from(angles.flatMap((angle) => [Math.cos(angle), Math.sin(angle)]));
    expect(measureNeighbourPreservation(rows, 2, rows)).toBeGreaterThan(0.99);
    const elsewhere = Float64Array.from({ length: 400 }, () => nextFraction(rng));
    expect(measureNeighbourPreservation(rows, 2, elsewhere)).toBeLessThan(0.12);
  });
});

describe.each(["letters", "meaning"] as const)("product positions for the %s embedding", (embedding) => {
  const vectors = shopVectors(embedding);
  const { names } = productPositionsFile;
  const { digest, places } = productPositionsFile[embedding];

  it("are up to date (otherwise run test/generate/writeProjection.ts)", () => {
    expect(names).toEqual(vectors.names);
    expect(digest).toBe(digestVectors(vectors));
  });

  it("preserve the share of neighbours that the app reports", () => {
    const share = measureNeighbourPreservation(vectors.rows, vectors.dimension, places);
    const told = `${(100 * share).toFixed(1)} % are among the ten nearest on the map`;
    console.info(`By ${embedding}, of the five products nearest to each, ${told}.`);
    expect(getProductPositions(embedding).preservedShare).toBeCloseTo(share, 2);
    expect(share).toBeGreaterThan(embedding === "meaning" ? 0.7 : 0.6);
  });
});
