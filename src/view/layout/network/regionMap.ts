/**
 * Lays out two or three regions with distances proportional to their round-trip times, so that all messages between
 * regions move at the same speed. More regions rarely fit in a plane, so they use the ring.
 */
import { present } from "../../../base/assert.ts";
import type { NetworkConfig, Region } from "../../../model/protocol/config/config.ts";
import { type RegionRoundTrip, regionRoundTrips, roundTrip } from "../../../model/protocol/network/roundTrips.ts";
import { type Box, boundsOf, centreOf, centroid, direction, distance, movePoint, type Point } from "../geometry.ts";
import type { ReplicaPosition } from "../stage/labelPlacement.ts";
import type { StageSize, StageSizes } from "../stage/stageSizes.ts";

export interface RegionMap {
  /** The replicas in the order of their ids. */
  readonly stands: readonly ReplicaPosition[];
  /** Units for each microsecond of round trip, measured between the ends of a link. */
  readonly mapScale: number;
}

/** Regions are drawn as a map only if the round trip between them is at least this many times that within a region. */
const MIN_LATENCY_RATIO = 2;

/** The round trips between all pairs of regions; empty when they are hardly longer than those within a region. */
export function distantRegionGaps(network: NetworkConfig, regions: readonly Region[]): readonly RegionRoundTrip[] {
  if (regions.length < 2) return [];
  const within = regions.flatMap(({ replicas }) =>
    replicas.flatMap((from, at) => replicas.slice(at + 1).map((to) => roundTrip(network, from, to))),
  );
  const gaps = regionRoundTrips(network, regions);
  return gaps.every((gap) => gap.roundTrip > MIN_LATENCY_RATIO * Math.max(0, ...within)) ? gaps : [];
}

/** Factor between the scales that are tried, from the largest one down. */
const SCALE_STEP = 0.92;
const ROTATIONS = [0, 15, -15, 30, -30].map((degrees) => (degrees * Math.PI) / 180);
const CANDIDATES_PER_FIELD = 2;
/** Regions are adjusted until their mean distances are within this many stage units of the target. */
const DISTANCE_TOLERANCE = 0.4;
const MAX_ITERATIONS = 8;

/** The length of the shortest line between two regions on which a message can be seen. */
function shortestLine({ scale }: StageSizes): number {
  return Math.max(24, 90 * scale);
}

/** Minimum length of the longest link, which must fit a partition line and a latency label. */
function longestLine({ scale }: StageSizes): number {
  return Math.max(110, 300 * scale);
}

/**
 * Returns the largest maps that fit in each of `fields`. Returns none for more than three regions, or if the distances
 * violate the triangle inequality.
 */
export function layoutRegionMaps(
  stage: StageSize,
  regions: readonly Region[],
  gaps: readonly RegionRoundTrip[],
  sizes: StageSizes,
  fields: readonly Box[],
): readonly RegionMap[] {
  if (regions.length > 3) return [];
  const trips = gaps.map((gap) => gap.roundTrip);
  const ids = regions.flatMap(({ replicas }) => replicas);
  const least = Math.max(shortestLine(sizes) / Math.min(...trips), longestLine(sizes) / Math.max(...trips));
  const most = (Math.hypot(stage.width, stage.height) - 4 * sizes.reach) / Math.max(...trips);
  const maps: { readonly places: readonly Point[]; readonly bounds: Box; readonly mapScale: number }[] = [];
  for (let mapScale = most; mapScale >= least; mapScale *= SCALE_STEP) {
    const shape = shapeFor(sizes, regions, gaps, mapScale);
    const turns = shape === undefined ? [] : candidateRotations(shape, stage.height > stage.width);
    maps.push(...turns.map((places) => ({ places, bounds: boundsOf(places), mapScale })));
  }
  const offered = new Set<unknown>();
  return fields.flatMap((field) => {
    const fitting = maps.filter(({ bounds }) => bounds.width <= field.width && bounds.height <= field.height);
    const fresh = fitting.slice(0, CANDIDATES_PER_FIELD).filter((map) => !offered.has(map) && offered.add(map));
    return fresh.map(({ places, bounds, mapScale }) => {
      const [from, to] = [centreOf(bounds), centreOf(field)];
      const stands = ids.map((replicaId, at): ReplicaPosition => {
        const { x, y } = present(places[at], "a place on the map");
        return { replicaId, x: x + to.x - from.x, y: y + to.y - from.y };
      });
      return { stands: stands.sort((a, b) => a.replicaId - b.replicaId), mapScale };
    });
  });
}

/** The replicas' positions, region by region; undefined if regions would be too close, or distances impossible. */
function shapeFor(
  sizes: StageSizes,
  regions: readonly Region[],
  gaps: readonly RegionRoundTrip[],
  scale: number,
): readonly Point[] | undefined {
  const edges = 2 * (sizes.reach + sizes.linkGap);
  const wanted = gaps.map((gap) => gap.roundTrip * scale + edges);
  let sides = wanted;
  let shape: readonly (readonly Point[])[] | undefined;
  for (let round = 0; round < MAX_ITERATIONS; round += 1) {
    const centres = triangulate(sides);
    if (centres === undefined) return undefined;
    const rows = regions.map(({ replicas }, at) => rowOf(sizes, replicas.length, centres, at));
    shape = rows;
    const drawn = gaps.map(({ between: [one, other] }) => meanDistance(rows[one] ?? [], rows[other] ?? []));
    const lacking = wanted.map((side, at) => side - (drawn[at] ?? 0));
    if (lacking.every((length) => Math.abs(length) < DISTANCE_TOLERANCE)) break;
    sides = sides.map((side, at) => side + (lacking[at] ?? 0));
  }
  const room = edges + shortestLine(sizes) / 2;
  const areApart = gaps.every(({ between: [one, other] }) =>
    (shape?.[one] ?? []).every((a) => (shape?.[other] ?? []).every((b) => distance(a, b) >= room)),
  );
  return areApart && shape !== undefined ? alignHorizontally(shape, gaps) : undefined;
}

/** The replicas' positions, turned so that the two most distant regions are side by side, and a third is above them. */
function alignHorizontally(shape: readonly (readonly Point[])[], gaps: readonly RegionRoundTrip[]): readonly Point[] {
  const [longest] = gaps.toSorted((a, b) => b.roundTrip - a.roundTrip);
  const [from, to] = (longest?.between ?? []).map((at) => centroid(shape[at] ?? []));
  if (from === undefined || to === undefined) return shape.flat();
  const level = rotatePoints(shape.flat(), -Math.atan2(to.y - from.y, to.x - from.x));
  const third = shape.findIndex((_, at) => longest?.between.includes(at) === false);
  const start = shape.slice(0, Math.max(0, third)).flat().length;
  const isBelow = third >= 0 && (level[start]?.y ?? 0) > centroid(level).y;
  return isBelow ? level.map(({ x, y }) => ({ x, y: -y })) : level;
}

/** Two or three points with the distances first-second, first-third and second-third; undefined if there are none. */
function triangulate([base = 0, left, right]: readonly number[]): readonly Point[] | undefined {
  const first = { x: 0, y: 0 };
  const second = { x: base, y: 0 };
  if (left === undefined || right === undefined) return [first, second];
  const x = (base ** 2 + left ** 2 - right ** 2) / (2 * base);
  const height = left ** 2 - x ** 2;
  return height < 0 || base <= 0 ? undefined : [first, second, { x, y: Math.sqrt(height) }];
}

/** The positions of a region's replicas: a row across the direction of the other regions, mainly of the nearest. */
function rowOf(sizes: StageSizes, count: number, centres: readonly Point[], at: number): readonly Point[] {
  const centre = centres[at] ?? { x: 0, y: 0 };
  const others = centres.filter((_, other) => other !== at);
  const pull = others.reduce(
    (sum, other) => movePoint(sum, direction(centre, other), 1e6 / distance(centre, other) ** 2),
    {
      x: 0,
      y: 0,
    },
  );
  const ahead = direction({ x: 0, y: 0 }, pull);
  const across = { x: -ahead.y, y: ahead.x };
  const step = Math.max(
    2 * (sizes.reach + sizes.air + sizes.linkGap),
    (sizes.isTerse ? sizes.card.width : sizes.card.height) + sizes.air + 1,
  );
  return Array.from({ length: count }, (_, slot) => movePoint(centre, across, (slot - (count - 1) / 2) * step));
}

function meanDistance(some: readonly Point[], others: readonly Point[]): number {
  let sum = 0;
  for (const a of some) for (const b of others) sum += distance(a, b);
  return sum / Math.max(1, some.length * others.length);
}

/** The rotated maps to try: first along the longer side of the stage, then slightly turned, each also mirrored. */
function candidateRotations(shape: readonly Point[], isUpright: boolean): readonly (readonly Point[])[] {
  const mirrored = shape.map(({ x, y }): Point => ({ x, y: -y }));
  const base = isUpright ? Math.PI / 2 : 0;
  return ROTATIONS.flatMap((turn) => [shape, mirrored].map((side) => rotatePoints(side, base + turn)));
}

function rotatePoints(points: readonly Point[], angle: number): readonly Point[] {
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
  return points.map(({ x, y }) => ({ x: x * cos - y * sin, y: x * sin + y * cos }));
}
