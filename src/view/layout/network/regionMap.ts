/**
 * Lays out two or three regions with distances proportional to their round-trip times, so that all messages between
 * regions move at the same speed. More regions rarely fit in a plane, so they use the ring.
 */
import { assertDefined } from "../../../base/assert.ts";
import type { NetworkConfig, Region } from "../../../model/protocol/config/config.ts";
import { type RegionRoundTrip, regionRoundTrips, roundTrip } from "../../../model/protocol/network/roundTrips.ts";
import { type Box, boundsOf, centreOf, centroid, direction, distance, movePoint, type Point } from "../geometry.ts";
import type { ReplicaPosition } from "../stage/labelPlacement.ts";
import type { StageSize, StageSizes } from "../stage/stageSizes.ts";

export interface RegionMap {
  /** The replicas in the order of their ids. */
  readonly positions: readonly ReplicaPosition[];
  /** Units for each microsecond of round trip, measured between the ends of a link. */
  readonly mapScale: number;
}

/** Regions are drawn as a map only if the round trip between them is at least this many times that within a region. */
const MIN_LATENCY_RATIO = 2;

/** The round trips between all pairs of regions; empty when they are hardly longer than those within a region. */
export function distantRegionGaps(network: NetworkConfig, regions: readonly Region[]): readonly RegionRoundTrip[] {
  if (regions.length < 2) return [];
  const innerRoundTrips = regions.flatMap(({ replicas }) =>
    replicas.flatMap((from, index) => replicas.slice(index + 1).map((to) => roundTrip(network, from, to))),
  );
  const gaps = regionRoundTrips(network, regions);
  return gaps.every((gap) => gap.roundTrip > MIN_LATENCY_RATIO * Math.max(0, ...innerRoundTrips)) ? gaps : [];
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
  const minScale = Math.max(shortestLine(sizes) / Math.min(...trips), longestLine(sizes) / Math.max(...trips));
  const maxScale = (Math.hypot(stage.width, stage.height) - 4 * sizes.outerRadius) / Math.max(...trips);
  const maps: { readonly points: readonly Point[]; readonly bounds: Box; readonly mapScale: number }[] = [];
  for (let mapScale = maxScale; mapScale >= minScale; mapScale *= SCALE_STEP) {
    const shape = layOutRegionsAtScale(sizes, regions, gaps, mapScale);
    const rotatedShapes = shape === undefined ? [] : candidateRotations(shape, stage.height > stage.width);
    maps.push(...rotatedShapes.map((points) => ({ points, bounds: boundsOf(points), mapScale })));
  }
  const offeredMaps = new Set<unknown>();
  return fields.flatMap((area) => {
    const fittingMaps = maps.filter(({ bounds }) => bounds.width <= area.width && bounds.height <= area.height);
    const newMaps = fittingMaps
      .slice(0, CANDIDATES_PER_FIELD)
      .filter((map) => !offeredMaps.has(map) && offeredMaps.add(map));
    return newMaps.map(({ points, bounds, mapScale }) => {
      const [from, to] = [centreOf(bounds), centreOf(area)];
      const positions = ids.map((replicaId, index): ReplicaPosition => {
        const { x, y } = assertDefined(points[index], "a place on the map");
        return { replicaId, x: x + to.x - from.x, y: y + to.y - from.y };
      });
      return { positions: positions.sort((a, b) => a.replicaId - b.replicaId), mapScale };
    });
  });
}

/** The replicas' positions, region by region; undefined if regions would be too close, or distances impossible. */
function layOutRegionsAtScale(
  sizes: StageSizes,
  regions: readonly Region[],
  gaps: readonly RegionRoundTrip[],
  scale: number,
): readonly Point[] | undefined {
  const edges = 2 * (sizes.outerRadius + sizes.linkGap);
  const wantedLengths = gaps.map((gap) => gap.roundTrip * scale + edges);
  let sides = wantedLengths;
  let shape: readonly (readonly Point[])[] | undefined;
  for (let round = 0; round < MAX_ITERATIONS; round += 1) {
    const centres = triangulate(sides);
    if (centres === undefined) return undefined;
    const rows = regions.map(({ replicas }, index) => layOutRow(sizes, replicas.length, centres, index));
    shape = rows;
    const drawnLengths = gaps.map(({ between: [first, second] }) =>
      meanDistance(rows[first] ?? [], rows[second] ?? []),
    );
    const shortfalls = wantedLengths.map((length, index) => length - (drawnLengths[index] ?? 0));
    if (shortfalls.every((length) => Math.abs(length) < DISTANCE_TOLERANCE)) break;
    sides = sides.map((length, index) => length + (shortfalls[index] ?? 0));
  }
  const minDistance = edges + shortestLine(sizes) / 2;
  const areRegionsApart = gaps.every(({ between: [first, second] }) =>
    (shape?.[first] ?? []).every((a) => (shape?.[second] ?? []).every((b) => distance(a, b) >= minDistance)),
  );
  return areRegionsApart && shape !== undefined ? alignHorizontally(shape, gaps) : undefined;
}

/** The replicas' positions, turned so that the two most distant regions are side by side, and a third is above them. */
function alignHorizontally(shape: readonly (readonly Point[])[], gaps: readonly RegionRoundTrip[]): readonly Point[] {
  const [longest] = gaps.toSorted((a, b) => b.roundTrip - a.roundTrip);
  const [from, to] = (longest?.between ?? []).map((regionIndex) => centroid(shape[regionIndex] ?? []));
  if (from === undefined || to === undefined) return shape.flat();
  const level = rotatePoints(shape.flat(), -Math.atan2(to.y - from.y, to.x - from.x));
  const third = shape.findIndex((_, index) => longest?.between.includes(index) === false);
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
function layOutRow(sizes: StageSizes, count: number, centres: readonly Point[], regionIndex: number): readonly Point[] {
  const centre = centres[regionIndex] ?? { x: 0, y: 0 };
  const otherCentres = centres.filter((_, index) => index !== regionIndex);
  const attraction = otherCentres.reduce(
    (sum, otherCentre) => movePoint(sum, direction(centre, otherCentre), 1e6 / distance(centre, otherCentre) ** 2),
    {
      x: 0,
      y: 0,
    },
  );
  const heading = direction({ x: 0, y: 0 }, attraction);
  const rowDirection = { x: -heading.y, y: heading.x };
  const step = Math.max(
    2 * (sizes.outerRadius + sizes.minGap + sizes.linkGap),
    (sizes.isTerse ? sizes.card.width : sizes.card.height) + sizes.minGap + 1,
  );
  return Array.from({ length: count }, (_, index) => movePoint(centre, rowDirection, (index - (count - 1) / 2) * step));
}

function meanDistance(points: readonly Point[], otherPoints: readonly Point[]): number {
  let sum = 0;
  for (const a of points) for (const b of otherPoints) sum += distance(a, b);
  return sum / Math.max(1, points.length * otherPoints.length);
}

/** The rotated maps to try: first along the longer side of the stage, then slightly turned, each also mirrored. */
function candidateRotations(shape: readonly Point[], isUpright: boolean): readonly (readonly Point[])[] {
  const mirroredShape = shape.map(({ x, y }): Point => ({ x, y: -y }));
  const baseAngle = isUpright ? Math.PI / 2 : 0;
  return ROTATIONS.flatMap((angle) =>
    [shape, mirroredShape].map((variant) => rotatePoints(variant, baseAngle + angle)),
  );
}

function rotatePoints(points: readonly Point[], angle: number): readonly Point[] {
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
  return points.map(({ x, y }) => ({ x: x * cos - y * sin, y: x * sin + y * cos }));
}
