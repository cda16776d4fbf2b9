/** The paths of messages between replicas and clients, straight unless another replica is in the way. */
import type { Address } from "../../base/ids.ts";
import {
  along,
  type Box,
  type Circle,
  centreOf,
  centroid,
  crossingShare,
  direction,
  distance,
  distanceToSegment,
  edgeTowards,
  middle,
  moved,
  type Point,
  type Segment,
  turn,
} from "./geometry.ts";

/** A path from `a` to `b`: a quadratic curve if there is a `control` point, otherwise a straight line. */
export interface LinkPath {
  readonly a: Point;
  readonly b: Point;
  readonly control: Point | undefined;
  /** The position on the path, from 0 to 1, at which the wall of a partition crosses it; undefined when none does. */
  readonly wallAt: number | undefined;
}

/** A link between two replicas (`from` has the lower id), or from a client to the replica beside it. */
export interface DrawnLink {
  readonly from: Address;
  readonly to: Address;
  readonly path: LinkPath;
}

/** Distances from the straight line to the control point of a curve that are tried. */
const BENDS = [12, 24, 40, 60, 90, 130, 190, 260];
const SAMPLES = 12;
/** Number of straight lines that approximate a curved path. */
const PIECES = 8;

/**
 * The path between two figures: the disc of a replica, or the box of a client. It keeps `gap` away from both. Where one
 * of the other `discs` is in its way it bends around that, rather towards the middle of the stage. It takes only bends
 * that `isAllowed` accepts: if none of them is clear, it is the path that keeps furthest from the discs.
 */
export function linkPath(
  from: Circle | Box,
  to: Circle | Box,
  discs: readonly Circle[],
  gap: number,
  isAllowed: (bent: LinkPath) => boolean,
): LinkPath {
  const [start, end] = [centreOfEnd(from), centreOfEnd(to)];
  const through = (control: Point | undefined): LinkPath => ({
    a: leave(from, control ?? end, gap),
    b: leave(to, control ?? start, gap),
    control,
    wallAt: undefined,
  });
  const airOf = (path: LinkPath) =>
    Math.min(
      0,
      ...straightPieces(path).flatMap((piece) => discs.map((disc) => distanceToSegment(disc, piece) - disc.radius)),
    );
  const straight = through(undefined);
  if (airOf(straight) === 0) return straight;
  const { x, y } = direction(start, end);
  const inwards = turn(start, end, centroid(discs)) < 0 ? -1 : 1;
  const bends = BENDS.flatMap((bend) => [inwards * bend, -inwards * bend]);
  let best = { path: straight, air: airOf(straight) };
  for (const bend of bends) {
    const path = through(moved(middle(start, end), { x: -y, y: x }, bend));
    const air = airOf(path);
    if (air > best.air && isAllowed(path)) best = { path, air };
    if (best.air === 0) break;
  }
  return best.path;
}

function centreOfEnd(end: Circle | Box): Point {
  return "radius" in end ? end : centreOf(end);
}

function leave(end: Circle | Box, target: Point, gap: number): Point {
  const heading = direction(centreOfEnd(end), target);
  return "radius" in end ? moved(end, heading, end.radius + gap) : moved(edgeTowards(end, target), heading, gap / 2);
}

/** The point on a link's path at `share` of its length, from 0 to 1. */
export function pointOn({ a, b, control }: LinkPath, share: number): Point {
  if (control === undefined) return along(a, b, share);
  return along(along(a, control, share), along(control, b, share), share);
}

/** The direction in which messages travel, as a unit vector, at `share` of a link's path from 0 to 1. */
export function headingOn({ a, b, control }: LinkPath, share: number): Point {
  if (control === undefined) return direction(a, b);
  return direction(along(a, control, share), along(control, b, share));
}

/** The length of a link's path in CSS pixels. */
export function lengthOf(path: LinkPath): number {
  if (path.control === undefined) return distance(path.a, path.b);
  let length = 0;
  for (let step = 0; step < SAMPLES; step += 1) {
    length += distance(pointOn(path, step / SAMPLES), pointOn(path, (step + 1) / SAMPLES));
  }
  return length;
}

export function reversed({ a, b, control, wallAt }: LinkPath): LinkPath {
  return { a: b, b: a, control, wallAt: wallAt === undefined ? undefined : 1 - wallAt };
}

/** The path of a link with `wallAt` set to the first point at which one of the walls crosses it. */
export function withFirstWall(path: LinkPath, walls: readonly Segment[]): LinkPath {
  if (walls.length === 0) return path;
  const pieces = straightPieces(path);
  for (const [at, piece] of pieces.entries()) {
    for (const wall of walls) {
      const share = crossingShare(piece, wall);
      if (share !== undefined) return { ...path, wallAt: (at + share) / pieces.length };
    }
  }
  return path;
}

/** The path of a link as straight lines: one, or several that approximate a curve. */
export function straightPieces(path: LinkPath): readonly Segment[] {
  if (path.control === undefined) return [{ a: path.a, b: path.b }];
  return Array.from({ length: PIECES }, (_, at) => ({
    a: pointOn(path, at / PIECES),
    b: pointOn(path, (at + 1) / PIECES),
  }));
}
