/** The paths of messages between replicas and clients, straight unless another replica is in the way. */
import type { Address } from "../../../base/ids.ts";
import {
  type Box,
  type Circle,
  centreOf,
  centroid,
  crossProduct,
  direction,
  distance,
  distanceToSegment,
  edgeTowards,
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
const BEND_OFFSETS = [12, 24, 40, 60, 90, 130, 190, 260];
const LENGTH_SAMPLES = 12;
/** Number of straight lines that approximate a curved path. */
const CURVE_SEGMENTS = 8;

/**
 * Routes a link between two replicas (circles) or clients (boxes), stopping `gap` short of each. The path curves around
 * any of `discs` in its way, preferably towards the stage's centre. Only curves accepted by `isAllowed` are used. If
 * none is clear, returns the path with the least overlap.
 */
export function routeLink(
  from: Circle | Box,
  to: Circle | Box,
  discs: readonly Circle[],
  gap: number,
  isAllowed: (bentPath: LinkPath) => boolean,
): LinkPath {
  const [start, end] = [centreOfEnd(from), centreOfEnd(to)];
  const pathThrough = (controlPoint: Point | undefined): LinkPath => ({
    a: exitPoint(from, controlPoint ?? end, gap),
    b: exitPoint(to, controlPoint ?? start, gap),
    controlPoint,
    partitionFraction: undefined,
  });
  const clearanceOf = (path: LinkPath) =>
    Math.min(
      0,
      ...flattenPath(path).flatMap((segment) => discs.map((disc) => distanceToSegment(disc, segment) - disc.radius)),
    );
  const straightPath = pathThrough(undefined);
  if (clearanceOf(straightPath) === 0) return straightPath;
  const { x, y } = direction(start, end);
  const inwardSign = crossProduct(start, end, centroid(discs)) < 0 ? -1 : 1;
  const bends = BEND_OFFSETS.flatMap((bend) => [inwardSign * bend, -inwardSign * bend]);
  let best = { path: straightPath, clearance: clearanceOf(straightPath) };
  for (const bend of bends) {
    const path = pathThrough(movePoint(midpoint(start, end), { x: -y, y: x }, bend));
    const clearance = clearanceOf(path);
    if (clearance > best.clearance && isAllowed(path)) best = { path, clearance };
    if (best.clearance === 0) break;
  }
  return best.path;
}

function centreOfEnd(end: Circle | Box): Point {
  return "radius" in end ? end : centreOf(end);
}

function exitPoint(end: Circle | Box, target: Point, gap: number): Point {
  const heading = direction(centreOfEnd(end), target);
  return "radius" in end
    ? movePoint(end, heading, end.radius + gap)
    : movePoint(edgeTowards(end, target), heading, gap / 2);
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
