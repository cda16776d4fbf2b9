// Tests the embedding map's PCA against a reference implementation, and its fitting, hit testing and item states.
import { describe, expect, it } from "vitest";
import { nextFraction, rngStream } from "../../../../src/base/rng.ts";
import {
  REPLICA_ITEM_STATES,
  type ReplicaItemState,
} from "../../../../src/model/protocol/replication/replicaContents.ts";
import {
  applyZoom,
  buildQuadtree,
  extentOf,
  findNearestOnMap,
  fitExtent,
  STATES_BY_SEVERITY,
  worstItemStates,
} from "../../../../src/view/layout/search/mapLayout.ts";
import { computePcaPlane, projectOntoPlane } from "../../../../src/view/layout/search/pca.ts";
import { computePlaneSync } from "../../../support/computePlaneSync.ts";

/** Vectors that differ most along a few directions drawn from the seed, the first most of all. */
function cloud(seed: number, count: number, dimension: number): Float32Array {
  const rng = rngStream(seed, 1);
  const draw = () => nextFraction(rng) + nextFraction(rng) + nextFraction(rng) - 1.5;
  const axes = Array.from({ length: 3 }, () => Array.from({ length: dimension }, draw));
  const rows = new Float32Array(count * dimension);
  for (let row = 0; row < count; row += 1) {
    const along = [9, 4, 1].map((spread) => spread * draw());
    for (let at = 0; at < dimension; at += 1) {
      const value = axes.reduce((sum, axis, which) => sum + (axis[at] ?? 0) * (along[which] ?? 0), 0);
      rows[row * dimension + at] = value + 0.1 * draw() + 3;
    }
  }
  return rows;
}

/** Computes the covariance matrix directly. */
function covariance(rows: Float32Array, dimension: number): number[][] {
  const count = rows.length / dimension;
  const value = (row: number, at: number) => rows[row * dimension + at] ?? 0;
  const each = Array.from({ length: count }, (_, row) => row);
  const mean = Array.from({ length: dimension }, (_, at) => each.reduce((sum, row) => sum + value(row, at), 0) / count);
  return mean.map((meanA, a) =>
    mean.map((meanB, b) => each.reduce((sum, row) => sum + (value(row, a) - meanA) * (value(row, b) - meanB), 0)),
  );
}

function times(matrix: readonly (readonly number[])[], vector: readonly number[]): number[] {
  return matrix.map((row) => row.reduce((sum, value, at) => sum + value * (vector[at] ?? 0), 0));
}

const dot = (a: ArrayLike<number>, b: ArrayLike<number>) =>
  Array.from(a).reduce((sum, value, at) => sum + value * (b[at] ?? 0), 0);

/** The first two eigenpairs, by power iteration with deflation. */
function referenceAxes(rows: Float32Array, dimension: number): { readonly value: number; readonly vector: number[] }[] {
  let matrix = covariance(rows, dimension);
  return [0, 1].map(() => {
    let vector = Array.from({ length: dimension }, (_, at) => 1 + at / 7);
    for (let round = 0; round < 10_000; round += 1) {
      const next = times(matrix, vector);
      const length = Math.sqrt(dot(next, next));
      vector = next.map((value) => value / length);
    }
    const value = dot(vector, times(matrix, vector));
    matrix = matrix.map((row, a) => row.map((known, b) => known - value * (vector[a] ?? 0) * (vector[b] ?? 0)));
    return { value, vector };
  });
}

describe("the PCA projection", () => {
  it.each([1, 2, 3, 4])("is spanned by the two first eigenvectors of the covariance (seed %i)", (seed) => {
    const rows = cloud(seed, 60, 7);
    const plane = computePlaneSync(rows, 7);
    const [first, second] = referenceAxes(rows, 7);
    expect(Math.abs(dot(plane.firstAxis, first?.vector ?? []))).toBeCloseTo(1, 6);
    expect(Math.abs(dot(plane.secondAxis, second?.vector ?? []))).toBeCloseTo(1, 6);
    const all = covariance(rows, 7).reduce((sum, row, at) => sum + (row[at] ?? 0), 0);
    expect(plane.varianceFractions[0]).toBeCloseTo((first?.value ?? 0) / all, 6);
    expect(plane.varianceFractions[1]).toBeCloseTo((second?.value ?? 0) / all, 6);
  });

  it("has orthonormal axes with a canonical sign", () => {
    const plane = computePlaneSync(cloud(9, 40, 5), 5);
    expect(dot(plane.firstAxis, plane.firstAxis)).toBeCloseTo(1, 9);
    expect(dot(plane.secondAxis, plane.secondAxis)).toBeCloseTo(1, 9);
    expect(dot(plane.firstAxis, plane.secondAxis)).toBeCloseTo(0, 9);
    for (const axis of [plane.firstAxis, plane.secondAxis]) {
      const largest = Array.from(axis).reduce((best, value) => (Math.abs(value) > Math.abs(best) ? value : best), 0);
      expect(largest).toBeGreaterThan(0);
    }
  });

  it("is deterministic and yields progress", () => {
    const rows = cloud(5, 5_000, 6);
    const steps = [...computePcaPlane(rows, 6)];
    expect(steps.length).toBeGreaterThan(2);
    expect(computePlaneSync(rows, 6)).toEqual(computePlaneSync(rows.slice(), 6));
  });

  it("projects the mean to the origin, and handles data without variance", () => {
    const rows = cloud(6, 30, 4);
    const plane = computePlaneSync(rows, 4);
    expect(projectOntoPlane(plane, Float32Array.from(plane.mean)).map((value) => Math.abs(value) < 1e-5)).toEqual([
      true,
      true,
    ]);
    const same = computePlaneSync(new Float32Array([1, 0, 1, 0, 1, 0]), 2);
    expect(same.varianceFractions).toEqual([0, 0]);
    expect(projectOntoPlane(same, new Float32Array([1, 0])).every(Number.isFinite)).toBe(true);
    expect(computePlaneSync(new Float32Array([0, 1]), 2).varianceFractions).toEqual([0, 0]);
  });
});

describe("the map viewport", () => {
  const places = Float64Array.from([-2, -1, 4, 1, 0, 0]);
  const extent = extentOf(places, 3);

  it("contains every point, with a margin", () => {
    for (const [width, height] of [
      [300, 200],
      [120, 500],
      [900, 60],
    ] as const) {
      const fit = fitExtent(extent, width, height, 10, false);
      for (let at = 0; at < 3; at += 1) {
        const x = (places[2 * at] ?? 0) * fit.scaleX + fit.shiftX;
        const y = (places[2 * at + 1] ?? 0) * fit.scaleY + fit.shiftY;
        expect(x).toBeGreaterThanOrEqual(9.999);
        expect(x).toBeLessThanOrEqual(width - 9.999);
        expect(y).toBeGreaterThanOrEqual(9.999);
        expect(y).toBeLessThanOrEqual(height - 9.999);
      }
      expect(Math.max(fit.scaleX / fit.scaleY, fit.scaleY / fit.scaleX)).toBeLessThanOrEqual(2.5);
    }
  });

  it("keeps the point under the pointer fixed while zooming", () => {
    const fit = fitExtent(extent, 300, 200, 10, false);
    const k = 3;
    const [x, y] = [140, 90];
    const near = applyZoom(fit, { k, x: x - k * x, y: y - k * y });
    expect(((x - fit.shiftX) / fit.scaleX) * near.scaleX + near.shiftX).toBeCloseTo(x, 9);
    expect(((y - fit.shiftY) / fit.scaleY) * near.scaleY + near.shiftY).toBeCloseTo(y, 9);
  });
});

describe("map hit testing", () => {
  it("finds the same nearest items as a linear scan", () => {
    const rng = rngStream(3, 1);
    const places = Float64Array.from({ length: 800 }, () => Math.floor(nextFraction(rng) * 40));
    const all = Array.from({ length: 400 }, (_, position) => position);
    const tree = buildQuadtree(places, all);
    for (let question = 0; question < 50; question += 1) {
      const [x, y] = [nextFraction(rng) * 50 - 5, nextFraction(rng) * 50 - 5] as const;
      const square = (position: number) =>
        ((places[2 * position] ?? 0) - x) ** 2 + ((places[2 * position + 1] ?? 0) - y) ** 2;
      const radius = question % 2 === 0 ? Number.POSITIVE_INFINITY : 4;
      const near = all.filter((position) => square(position) <= radius * radius);
      const expected = near.sort((a, b) => square(a) - square(b) || a - b).slice(0, 7);
      expect(findNearestOnMap(tree, places, [x, y], 7, radius).map(square)).toEqual(expected.map(square));
    }
  });
});

describe("item state severity", () => {
  const bytes = (...holdings: readonly ReplicaItemState[]) =>
    Uint8Array.from(holdings, (one) => REPLICA_ITEM_STATES.indexOf(one));

  it("picks each item's worst state across replicas", () => {
    const worst = worstItemStates(
      [
        bytes("held", "held", "ghost", "absent"),
        bytes("held", "missing", "absent", "absent"),
        bytes("held", "lost", "held", "absent"),
      ],
      4,
    );
    expect([...worst].map((byte) => REPLICA_ITEM_STATES[byte])).toEqual(["held", "lost", "ghost", "absent"]);
  });

  it("ranks every state", () => {
    expect([...STATES_BY_SEVERITY].sort()).toEqual([...REPLICA_ITEM_STATES].sort());
  });
});
