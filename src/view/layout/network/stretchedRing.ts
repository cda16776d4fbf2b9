/**
 * Lays out a ring in which some replicas are distant. Those move outwards and the ring is refitted to the stage, which
 * draws the others closer together. A small stage shows less of the distance, or none.
 */

import { ZERO } from "../../../base/units.ts";
import { placeBelowController } from "../controller/controllerPlacement.ts";
import { withFollowingCards } from "../following/steadyRegionMap.ts";
import { type Box, boundsOf, centreOf, clampBetween, type Point } from "../geometry.ts";
import { findBestFit, type RingPlacer, type StageFit } from "../stage/fitToViewport.ts";
import type { ReplicaPosition } from "../stage/labelPlacement.ts";
import { SMALL_CLUSTER_SIZE } from "../stage/layoutCandidates.ts";
import { ringAngle } from "../stage/ring.ts";
import { membersKey, type StageInput, type StageMembers } from "../stage/stageInput.ts";
import type { StageSize } from "../stage/stageSizes.ts";
import { LAST_LATENCY_STEP } from "./latencySteps.ts";
import { createRegionFramer } from "./regionBoxes.ts";
import { layoutRegionMaps } from "./regionMap.ts";
import { placeRegionsOnRing, ringOrder } from "./regionRing.ts";

/**
 * `perStep` is the outward shift per distance step, in radii of a three-replica ring. `maxAspectRatio` is the maximum
 * aspect ratio.
 */
interface Stretch {
  readonly perStep: number;
  readonly maxAspectRatio: number;
}

/** Candidate stretches, most visible first. */
const STRETCHES: readonly Stretch[] = [
  { perStep: 0.6, maxAspectRatio: 1 },
  { perStep: 0.35, maxAspectRatio: 1 },
  { perStep: 0.35, maxAspectRatio: 2 },
  { perStep: 0.15, maxAspectRatio: 4 },
];

/** Aspect ratio allowed when the distant replicas in a ring of three are at the sides, where width shows distance. */
const SIDEWAYS_ASPECT_RATIO = 2;

/** Stretching never shrinks replicas below this fraction of their normal size. */
const MIN_SCALE_RATIO = 0.55;

/**
 * Returns the angle by which each replica of a large ring moves aside. The neighbours of a distant replica move to
 * where its links are tangent to the ring, so that they do not block those links.
 */
function angleOffsets(radii: readonly number[]): readonly number[] {
  const sum = (angles: readonly number[]) => angles.reduce((total, angle) => total + angle, 0);
  const wantedAngles = radii.map((radius, index) => {
    const ratio = radius / (radii.at(index - 1) ?? radius);
    return Math.acos(Math.min(ratio, 1 / ratio));
  });
  const shrinkFactor = Math.min(1, Math.PI / sum(wantedAngles));
  const offsets = wantedAngles.map(
    (_, index) => shrinkFactor * (sum(wantedAngles.slice(0, index + 1)) - (sum(wantedAngles) * index) / radii.length),
  );
  return offsets.map((offset) => offset - sum(offsets) / offsets.length);
}

/** Returns the largest ring in `area`, with each replica moved outwards by its entry in `steps`. */
function stretchedRing(area: Box, steps: readonly number[], { perStep, maxAspectRatio }: Stretch): readonly Point[] {
  // In a denser ring, a smaller shift is enough to stand out.
  const isLargeCluster = steps.length > SMALL_CLUSTER_SIZE;
  const radii = steps.map((step) => 1 + step * perStep * (3 / steps.length) ** (isLargeCluster ? 1 : 0.5));
  const offsets = isLargeCluster ? angleOffsets(radii) : [];
  const points = radii.map((radius, index) => {
    const angle = ringAngle(index, steps.length) + (offsets[index] ?? 0);
    return { x: radius * Math.sin(angle), y: -radius * Math.cos(angle) };
  });
  const bounds = boundsOf(points);
  const scaleX = area.width / Math.max(1, bounds.width);
  const scaleY = Math.min(scaleX, area.height / bounds.height);
  const aspectRatio =
    steps.length === 3 && steps[0] === 0 ? Math.max(maxAspectRatio, SIDEWAYS_ASPECT_RATIO) : maxAspectRatio;
  const [from, to] = [centreOf(bounds), centreOf(area)];
  return points.map(({ x, y }) => ({
    x: Math.round(to.x + (x - from.x) * Math.min(scaleX, aspectRatio * scaleY)),
    y: Math.round(to.y + (y - from.y) * scaleY),
  }));
}

/** A typical latency between nearby replicas, in the units of 10 ms in which distance step `n` adds `2 ** n`. */
const NEARBY_LATENCY = 1.3;

/** Returns the largest triangle in `area` whose sides are proportional to their latencies, the longest horizontal. */
function triangleToScale(area: Box, steps: readonly number[]): readonly Point[] {
  const apex = steps.indexOf(Math.min(...steps));
  const [near = 0, next = 0, last = 0] = [...steps.slice(apex), ...steps.slice(0, apex)].map(
    (step) => NEARBY_LATENCY / 2 + (step === 0 ? 0 : 2 ** step),
  );
  const width = next + last;
  const apexX = (width ** 2 + (near + last) ** 2 - (near + next) ** 2) / (2 * width);
  const height = Math.sqrt((near + last) ** 2 - apexX ** 2);
  // Only the first replica belongs at the top. Turning the triangle over keeps the others near their usual places.
  const scale = Math.min(area.width / width, area.height / height) * (apex === 0 ? 1 : -1);
  const centre = centreOf(area);
  const corners = [apexX, width, 0].map((x, corner) => ({
    x: Math.round(centre.x + scale * (x - width / 2)),
    y: Math.round(centre.y + scale * height * (corner === 0 ? -0.5 : 0.5)),
  }));
  return [...corners.slice(3 - apex), ...corners.slice(0, 3 - apex)];
}

/** Undefined for the default, evenly spaced ring. */
function chooseRingPlacer(
  { ring, controller, regions = [] }: StageMembers,
  steps: readonly number[],
  stretch?: Stretch | "toScale",
): RingPlacer | undefined {
  if (stretch === "toScale") return (area) => triangleToScale(area, steps);
  if (!controller && !stretch && regions.length > 1 && ring.length > 3)
    return (area) => placeRegionsOnRing(area, ring, regions);
  if (controller === undefined) return stretch && ((area) => stretchedRing(area, steps, stretch));
  const radii = ring.map((_, index) => 1 + ((steps[index] ?? 0) * (stretch?.perStep ?? 0) * 2) / ring.length);
  return (area) => placeBelowController(area, controller, radii);
}

/** Cached because a drag moves back and forth between a few layouts. */
const fitCache = new Map<string, StageFit>();
const MAX_CACHED_FITS = 24;

function stretchedFit(
  size: StageSize,
  members: StageMembers,
  steps: readonly number[],
  stretch?: Stretch | "toScale",
): StageFit {
  const key = `${membersKey(size, { ...members, distantReplicas: [] })} ${steps} ${JSON.stringify(stretch)}`;
  const ring = ringOrder(members.ring, members.regions ?? []);
  const framer = members.regions?.length ? createRegionFramer(size, members.regions) : undefined;
  const placers = {
    placeRing: chooseRingPlacer({ ...members, ring }, steps, stretch),
    layOutMaps: layoutRegionMaps,
    framer,
  };
  const fit = fitCache.get(key) ?? findBestFit(size, { ...members, ring }, placers);
  if (fitCache.size >= MAX_CACHED_FITS) fitCache.clear();
  fitCache.set(key, fit);
  return fit;
}

/** Whether `fit` shows everything that `baseFit` shows, without being much smaller. */
function isComparableFit(fit: StageFit, baseFit: StageFit): boolean {
  const normalizeArrangement = ({ clientArrangement }: StageFit) =>
    clientArrangement === "between" ? "beside" : clientArrangement;
  return (
    fit.area.height <= baseFit.area.height + 2 * (baseFit.area.y - (baseFit.controller?.reservedHeight ?? 0)) &&
    normalizeArrangement(fit) === normalizeArrangement(baseFit) &&
    (fit.sizes.visibleParts === "words" || fit.sizes.visibleParts === baseFit.sizes.visibleParts) &&
    fit.sizes.scale >= MIN_SCALE_RATIO * baseFit.sizes.scale
  );
}

/** Lays out the members, with distant replicas moved away from the others. */
export function fitStretchedRing(size: StageSize, members: StageMembers): StageFit {
  const { ring, variants, regions = [], regionRoundTrips = [], distantReplicas = [] } = members;
  if (variants !== undefined && regionRoundTrips.length > 0) {
    const map = fitStretchedRing(size, { ...members, variants: undefined });
    const steadyFit = withFollowingCards(map, variants, createRegionFramer(size, regions));
    if (steadyFit !== undefined) return steadyFit;
  }
  const steps = ring.map((id) => distantReplicas.find(({ replicaId }) => replicaId === id)?.latencyStep ?? 0);
  const baseFit = stretchedFit(size, members, []);
  if (steps.every((step) => step === 0) || ring.length < 3) return baseFit;
  // Moving two of three replicas outwards would only enlarge the triangle, and refitting it would undo that.
  if (ring.length === 3 && !members.controller && steps.filter((step) => step > 0).length > 1) {
    const triangle = stretchedFit(size, members, steps, "toScale");
    if (isComparableFit(triangle, baseFit)) return triangle;
  }
  // Choose the stretch for the largest step, so that a greater distance never looks shorter.
  const furthestSteps = steps.map((step) => (step === 0 ? 0 : Math.max(step, LAST_LATENCY_STEP)));
  const isAcceptable = (stretch: Stretch) =>
    [furthestSteps, steps].every((candidateSteps) =>
      isComparableFit(stretchedFit(size, members, candidateSteps, stretch), baseFit),
    );
  const stretch = STRETCHES.find(isAcceptable);
  return stretch === undefined ? baseFit : stretchedFit(size, members, steps, stretch);
}

/** Moves each replica to `newPositionOf(replica)`. Its card and clients follow, clamped to the stage. */
function moveReplicas(fit: StageFit, newPositionOf: (position: ReplicaPosition) => Point): StageFit {
  const { area } = fit;
  const movedPositions = new Map(
    fit.positions.map((position) => [position, { ...position, ...newPositionOf(position) }]),
  );
  // A client may still stand by the reserved place of a replica that has left.
  const movedPositionOf = (position: ReplicaPosition) => movedPositions.get(position) ?? position;
  const moveWithOwner = <Moved extends Box>(box: Moved, owner: ReplicaPosition): Moved => ({
    ...box,
    x: clampBetween(area.x, box.x + movedPositionOf(owner).x - owner.x, area.x + area.width - box.width),
    y: clampBetween(area.y, box.y + movedPositionOf(owner).y - owner.y, area.y + area.height - box.height),
  });
  return {
    ...fit,
    regionBoxes: undefined,
    positions: [...movedPositions.values()],
    links: fit.links.map(({ a, b }) => ({ a: movedPositionOf(a), b: movedPositionOf(b) })),
    cards: fit.cards.map((card) => ({
      ...moveWithOwner(card, card.replica),
      expandedBox: moveWithOwner(card.expandedBox, card.replica),
      replica: movedPositionOf(card.replica),
    })),
    clientPlacements: fit.clientPlacements.map(({ clientId, homeReplica, clientBox, label }) => ({
      clientId,
      homeReplica: movedPositionOf(homeReplica),
      clientBox: moveWithOwner(clientBox, homeReplica),
      label: label && moveWithOwner(label, homeReplica),
    })),
  };
}

/**
 * Puts the dragged replica at the pointer, and interpolates the others towards the layout for the next distance step.
 */
export function withDraggedReplica(size: StageSize, input: StageInput, fit: StageFit): StageFit {
  const { dragged: held, distantReplicas = [] } = input;
  if (held === undefined) return fit;
  const { replicaId, point, stepOffset } = held;
  const dragged = distantReplicas.find((candidate) => candidate.replicaId === replicaId) ?? {
    replicaId,
    extraLatency: ZERO,
    latencyStep: 0,
  };
  const latencyStep = clampBetween(0, dragged.latencyStep + Math.sign(stepOffset), LAST_LATENCY_STEP + 1);
  const next = fitStretchedRing(size, {
    ...input,
    distantReplicas: [...distantReplicas.filter((candidate) => candidate !== dragged), { ...dragged, latencyStep }],
  });
  const { area, sizes } = fit;
  const { outerRadius } = sizes;
  return moveReplicas(fit, (position) => {
    if (position.replicaId === replicaId) {
      return {
        x: clampBetween(outerRadius, point.x, size.width - outerRadius),
        y: clampBetween(outerRadius, point.y, size.height - outerRadius),
      };
    }
    const { x, y } = next.positions.find((candidate) => candidate.replicaId === position.replicaId) ?? position;
    // Stop before the replica's card would leave the stage.
    const card = fit.cards.find(({ replica }) => replica === position) ?? { ...position, width: 0, height: 0 };
    const [shiftLeft, shiftUp] = [area.x - card.x, area.y - card.y];
    return {
      x:
        position.x +
        clampBetween(shiftLeft, Math.abs(stepOffset) * (x - position.x), shiftLeft + area.width - card.width),
      y:
        position.y +
        clampBetween(shiftUp, Math.abs(stepOffset) * (y - position.y), shiftUp + area.height - card.height),
    };
  });
}
