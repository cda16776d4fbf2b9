// Tests the borders and connected pieces of a map's Voronoi regions.
import { describe, expect, it } from "vitest";
import { nextFraction, type RngState, randomIntBelow, rngStream } from "../../../../src/base/rng.ts";
import { distance, interpolatePoint } from "../../../../src/view/layout/geometry.ts";
import {
  computeVoronoiRegions,
  filterBorderPoints,
  type RegionPoint,
} from "../../../../src/view/layout/search/voronoiRegions.ts";

const REACH = 40;

function randomPoints(rng: RngState, count: number, regions: number): readonly RegionPoint[] {
  return Array.from({ length: count }, () => ({
    x: 300 * nextFraction(rng),
    y: 300 * nextFraction(rng),
    region: randomIntBelow(rng, regions),
  }));
}

describe("regions of a map", () => {
  it("have borders equidistant from the two nearest points", () => {
    const rng = rngStream(3, 1);
    for (let round = 0; round < 60; round += 1) {
      const points = randomPoints(rng, 3 + randomIntBelow(rng, 40), 4);
      const { borders } = computeVoronoiRegions(points, REACH);
      for (const { a, b, between } of borders) {
        const middle = interpolatePoint(a, b, nextFraction(rng));
        const nearest = points.toSorted((one, other) => distance(one, middle) - distance(other, middle)).slice(0, 2);
        const [first = 0, second = 0] = nearest.map((point) => distance(point, middle));
        expect(second - first).toBeLessThan(1e-6);
        expect(second).toBeLessThan(REACH + 1e-6);
        expect(nearest.map(({ region }) => region).sort()).toEqual([...between].sort());
      }
    }
  });

  it("have a border wherever two regions meet within the shaded area", () => {
    const rng = rngStream(5, 1);
    for (let round = 0; round < 60; round += 1) {
      const points = randomPoints(rng, 3 + randomIntBelow(rng, 40), 3);
      const { borders } = computeVoronoiRegions(points, REACH);
      const nearestTo = (x: number, y: number) =>
        points.reduce((best, point) => {
          return Math.hypot(point.x - x, point.y - y) < Math.hypot(best.x - x, best.y - y) ? point : best;
        });
      for (let y = 5; y < 300; y += 60) {
        for (let x = 0; x < 300; x += 2) {
          const [here, there] = [nearestTo(x, y), nearestTo(x + 2, y)];
          const isFirm = Math.max(Math.hypot(here.x - x, here.y - y), Math.hypot(there.x - x, there.y - y)) < REACH - 3;
          if (here.region === there.region || !isFirm) continue;
          const isCrossed = borders.some(({ a, b }) => {
            const [low, high] = [Math.min(a.y, b.y), Math.max(a.y, b.y)];
            const [left, right] = [Math.min(a.x, b.x), Math.max(a.x, b.x)];
            return low <= y + 1e-6 && high >= y - 1e-6 && left <= x + 2 && right >= x;
          });
          expect(isCrossed).toBe(true);
        }
      }
    }
  });

  it("have the same borders when computed from the border points only", () => {
    const rng = rngStream(9, 1);
    const told = (points: readonly RegionPoint[]) =>
      computeVoronoiRegions(points, 8)
        .borders.flatMap(({ a, b }) => [a, b].map(({ x, y }) => `${x.toFixed(3)} ${y.toFixed(3)}`))
        .sort();
    for (let round = 0; round < 5; round += 1) {
      const points = randomPoints(rng, 1_500, 1).map((point) => ({
        ...point,
        region: Math.floor((point.x + point.y) / 150),
      }));
      const near = filterBorderPoints(points, 8);
      expect(near.length).toBeLessThan(points.length / 2);
      expect(told(near)).toEqual(told(points));
    }
  });

  it("assign every point to exactly one single-region piece", () => {
    const rng = rngStream(7, 1);
    const some = randomPoints(rng, 60, 3);
    // Several items may share a position.
    const points = [...some, ...some.slice(0, 5)];
    const { pieces } = computeVoronoiRegions(points, REACH);
    expect(pieces.flat().sort((a, b) => a - b)).toEqual(points.map((_, at) => at));
    for (const piece of pieces) expect(new Set(piece.map((at) => points[at]?.region)).size).toBe(1);
    const pieceOf = (at: number) => pieces.findIndex((piece) => piece.includes(at));
    for (let at = 0; at < 5; at += 1) expect(pieceOf(60 + at)).toBe(pieceOf(at));
  });

  it("handle a single point and collinear points", () => {
    expect(computeVoronoiRegions([{ x: 1, y: 1, region: 0 }], REACH).pieces).toEqual([[0]]);
    const row = [0, 1, 2].map((at) => ({ x: 20 * at, y: 5, region: 0 }));
    expect(computeVoronoiRegions(row, REACH).pieces.flat()).toHaveLength(3);
    expect(computeVoronoiRegions([], REACH)).toMatchObject({ pieces: [], borders: [] });
  });
});
