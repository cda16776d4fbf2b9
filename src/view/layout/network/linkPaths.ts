/** The paths of messages between replicas and clients, straight unless another replica is in the way. */
import { range, sum } from "d3";
import type { Address } from "../../../base/ids.ts";
import {
  type Box,
  centreOf,
  centroid,
  crossProduct,
  direction,
  distance,
  edgeTowards,
  gapBetween,
  inflateBox,
  interpolatePoint,
  intersectionFraction,
  midpoint,
  movePoint,
  type Point,
  type Segment,
} from "../geometry.ts";

/** A path from `a` to `b`: a quadratic curve if there is a `controlPoint` point, otherwise a straight line. */
export interface LinkPath {
  readonly a: Point;
  readonly b: Point;
  readonly controlPoint: Point | undefined;
  /** Where a partition line crosses the path, from 0 to 1. Undefined if none does. */
  readonly partitionFraction: number | undefined;
}

/** A link between two replicas (`from` has the lower id), or from a client to the replica beside it. */
export interface DrawnLink {
  readonly from: Address;
  readonly to: Address;
  readonly path: LinkPath;
}

/** Candidate distances between the straight line and the curve's control point. */
const BEND_OFFSETS = [12, 24, 40, 60, 90, 130, 190, 260, 340];
const OVERLAP_SAMPLES = 32;
const LENGTH_SAMPLES = 12;
/** Number of straight lines that approximate a curved path. */
const CURVE_SEGMENTS = 8;

/**
 * Routes a link between two boxes, stopping `gap` short of each. The path curves around any of `otherBoxes` in its way,
 * preferably towards their middle. Only curves accepted by `isAllowed` are used. If none is clear, returns the path
 * with the least overlap.
 */
export function routeLink(
  from: Box,
  to: Box,
  otherBoxes: readonly Box[],
  gap: number,
  isAllowed: (bentPath: LinkPath) => boolean,
): LinkPath {
  const [start, end] = [centreOf(from), centreOf(to)];
  const pathThrough = (controlPoint: Point | undefined): LinkPath => ({
    a: edgeTowards(inflateBox(from, gap), controlPoint ?? end),
    b: edgeTowards(inflateBox(to, gap), controlPoint ?? start),
    controlPoint,
    partitionFraction: undefined,
  });
  const measureOverlap = (path: LinkPath): number =>
    sum(range(1, OVERLAP_SAMPLES), (sample) => {
      const point = { ...pointOnPath(path, sample / OVERLAP_SAMPLES), width: 0, height: 0 };
      return sum(otherBoxes, (box) => Math.max(0, -gapBetween(point, box)));
    });
  const straightPath = pathThrough(undefined);
  let best = { path: straightPath, overlap: measureOverlap(straightPath) };
  if (best.overlap === 0) return straightPath;

  const { x, y } = direction(start, end);
  const inwardSign = crossProduct(start, end, centroid(otherBoxes.map(centreOf))) < 0 ? -1 : 1;
  for (const bend of BEND_OFFSETS.flatMap((offset) => [inwardSign * offset, -inwardSign * offset])) {
    const path = pathThrough(movePoint(midpoint(start, end), { x: -y, y: x }, bend));
    const overlap = measureOverlap(path);
    if (overlap < best.overlap && isAllowed(path)) best = { path, overlap };
    if (best.overlap === 0) break;
  }
  return best.path;
}

/** The point on a link's path at `fraction` of its length, from 0 to 1. */
export function pointOnPath({ a, b, controlPoint }: LinkPath, fraction: number): Point {
  if (controlPoint === undefined) return interpolatePoint(a, b, fraction);
  return interpolatePoint(
    interpolatePoint(a, controlPoint, fraction),
    interpolatePoint(controlPoint, b, fraction),
    fraction,
  );
}

/** The direction in which messages travel, as a unit vector, at `fraction` of a link's path from 0 to 1. */
export function headingOnPath({ a, b, controlPoint }: LinkPath, fraction: number): Point {
  if (controlPoint === undefined) return direction(a, b);
  return direction(interpolatePoint(a, controlPoint, fraction), interpolatePoint(controlPoint, b, fraction));
}

/** The length of a link's path in CSS pixels. */
export function linkPathLength(path: LinkPath): number {
  if (path.controlPoint === undefined) return distance(path.a, path.b);
  let length = 0;
  for (let step = 0; step < LENGTH_SAMPLES; step += 1) {
    length += distance(pointOnPath(path, step / LENGTH_SAMPLES), pointOnPath(path, (step + 1) / LENGTH_SAMPLES));
  }
  return length;
}

export function reversePath({ a, b, controlPoint, partitionFraction }: LinkPath): LinkPath {
  return {
    a: b,
    b: a,
    controlPoint,
    partitionFraction: partitionFraction === undefined ? undefined : 1 - partitionFraction,
  };
}

/** Sets `partitionFraction` to the first point where a partition line crosses the path. */
export function withPartitionCrossing(path: LinkPath, partitionLines: readonly Segment[]): LinkPath {
  if (partitionLines.length === 0) return path;
  const segments = flattenPath(path);
  for (const [index, segment] of segments.entries()) {
    for (const line of partitionLines) {
      const fraction = intersectionFraction(segment, line);
      if (fraction !== undefined) return { ...path, partitionFraction: (index + fraction) / segments.length };
    }
  }
  return path;
}

/** The path of a link as straight lines: one, or several that approximate a curve. */
export function flattenPath(path: LinkPath): readonly Segment[] {
  if (path.controlPoint === undefined) return [{ a: path.a, b: path.b }];
  return Array.from({ length: CURVE_SEGMENTS }, (_, index) => ({
    a: pointOnPath(path, index / CURVE_SEGMENTS),
    b: pointOnPath(path, (index + 1) / CURVE_SEGMENTS),
  }));
}
