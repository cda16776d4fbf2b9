// Places on which near means alike: how many neighbours the map keeps, and when the places of the shop have to be made anew.
import { describe, expect, it } from "vitest";
import { nextFraction, rngStream } from "../../src/base/rng.ts";
import { arrange, keptShare } from "../../src/data/places/arrange.ts";
import { shopPlaces, shopPlacesFile } from "../../src/data/places/shopPlaces.ts";
import { digestOf, shopVectors } from "../generate/places.ts";

/** Unit vectors in a few bunches. */
function bunches(seed: number, count: number, dimension: number): Float32Array {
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
  const work = arrange(rows, dimension);
  let step = work.next();
  while (step.done !== true) {
    expect(step.value).toBeGreaterThanOrEqual(0);
    expect(step.value).toBeLessThanOrEqual(1);
    step = work.next();
  }
  return step.value;
}

describe("places on a plane", () => {
  it("keep bunches together, and are the same each time", () => {
    const rows = bunches(3, 60, 12);
    const places = arranged(rows, 12);
    expect(places).toHaveLength(120);
    expect(arranged(rows, 12)).toEqual(places);
    // Whoever is nearest on the plane is of the same bunch.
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

  it("keep all neighbours where the vectors are a plane, and about what chance gives where they are shuffled", () => {
    const rng = rngStream(5, 1);
    const angles = Array.from({ length: 200 }, () => nextFraction(rng) * 2);
    const rows = Float32Array.from(angles.flatMap((angle) => [Math.cos(angle), Math.sin(angle)]));
    expect(keptShare(rows, 2, rows)).toBeGreaterThan(0.99);
    const elsewhere = Float64Array.from({ length: 400 }, () => nextFraction(rng));
    expect(keptShare(rows, 2, elsewhere)).toBeLessThan(0.12);
  });
});

describe.each(["letters", "meaning"] as const)("the places of the shop by %s", (embedding) => {
  const vectors = shopVectors(embedding);
  const { names } = shopPlacesFile;
  const { digest, places } = shopPlacesFile[embedding];

  it("are those of its vectors; if not, test/generate/writePlaces.ts makes them", () => {
    expect(names).toEqual(vectors.names);
    expect(digest).toBe(digestOf(vectors));
  });

  it("keep the share of neighbours that the page says", () => {
    const share = keptShare(vectors.rows, vectors.dimension, places);
    const told = `${(100 * share).toFixed(1)} % are among the ten nearest on the map`;
    console.info(`By ${embedding}, of the five products nearest to each, ${told}.`);
    expect(shopPlaces(embedding).kept).toBeCloseTo(share, 2);
    expect(share).toBeGreaterThan(embedding === "meaning" ? 0.7 : 0.6);
  });
});
