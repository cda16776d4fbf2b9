/**
 * Lays out a ring in which some replicas are distant. Those move outwards and the ring is refitted to the stage, which
 * draws the others closer together. A small stage shows less of the distance, or none.
 */

import { ZERO } from "../../../base/units.ts";
import { placeBelowController } from "../controller/controllerPlacement.ts";
import { type Box, boundsOf, centreOf, clampBetween, type Point } from "../geometry.ts";
import { findBestFit, type RingPlacer, type StageFit } from "../stage/fitToViewport.ts";
import type { ReplicaPosition } from "../stage/labelPlacement.ts";
import { SMALL_CLUSTER_SIZE } from "../stage/layoutCandidates.ts";
import { ringAngle } from "../stage/ring.ts";
import { membersKey, type StageInput, type StageMembers } from "../stage/stageInput.ts";
import type { StageSize } from "../stage/stageSizes.ts";
import { createRegionFramer } from "./regionBoxes.ts";
import { layoutRegionMaps } from "./regionMap.ts";
import { placeRegionsOnRing, ringOrder } from "./regionRing.ts";
import { LAST_DISTANCE_STEP } from "./replicaDistances.ts";

/**
 * `perStep` is the outward shift per distance step, in radii of a three-replica ring. `widest` is the maximum aspect
 * ratio.
 */
interface Stretch {
  readonly perStep: number;
  readonly widest: number;
}

/** Candidate stretches, most visible first. */
const STRETCHES: readonly Stretch[] = [
  { perStep: 0.6, widest: 1 },
  { perStep: 0.35, widest: 1 },
  { perStep: 0.35, widest: 2 },
  { perStep: 0.15, widest: 4 },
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
  const sum = (angles: readonly number[]) => angles.reduce((all, one) => all + one, 0);
  const wanted = radii.map((radius, slot) => {
    const ratio = radius / (radii.at(slot - 1) ?? radius);
    return Math.acos(Math.min(ratio, 1 / ratio));
  });
  const share = Math.min(1, Math.PI / sum(wanted));
  const turns = wanted.map((_, slot) => share * (sum(wanted.slice(0, slot + 1)) - (sum(wanted) * slot) / radii.length));
  return turns.map((turn) => turn - sum(turns) / turns.length);
}

/** Returns the largest ring in `field`, with each replica moved outwards by its entry in `steps`. */
function stretchedRing(field: Box, steps: readonly number[], { perStep, widest }: Stretch): readonly Point[] {
  // In a denser ring, a smaller shift is enough to stand out.
  const isMany = steps.length > SMALL_CLUSTER_SIZE;
  const radii = steps.map((step) => 1 + step * perStep * (3 / steps.length) ** (isMany ? 1 : 0.5));
  const turns = isMany ? angleOffsets(radii) : [];
  const places = radii.map((radius, slot) => {
    const angle = ringAngle(slot, steps.length) + (turns[slot] ?? 0);
    return { x: radius * Math.sin(angle), y: -radius * Math.cos(angle) };
  });
  const bounds = boundsOf(places);
  const across = field.width / Math.max(1, bounds.width);
  const down = Math.min(across, field.height / bounds.height);
  const wide = steps.length === 3 && steps[0] === 0 ? Math.max(widest, SIDEWAYS_ASPECT_RATIO) : widest;
  const [from, to] = [centreOf(bounds), centreOf(field)];
  return places.map(({ x, y }) => ({
    x: Math.round(to.x + (x - from.x) * Math.min(across, wide * down)),
    y: Math.round(to.y + (y - from.y) * down),
  }));
}

/** A typical latency between nearby replicas, in the units of 10 ms in which distance step `n` adds `2 ** n`. */
const NEARBY_LATENCY = 1.3;

/** Returns the largest triangle in `field` whose sides are proportional to their latencies, the longest horizontal. */
function triangleToScale(field: Box, steps: readonly number[]): readonly Point[] {
  const apex = steps.indexOf(Math.min(...steps));
  const [near = 0, next = 0, last = 0] = [...steps.slice(apex), ...steps.slice(0, apex)].map(
    (step) => NEARBY_LATENCY / 2 + (step === 0 ? 0 : 2 ** step),
  );
  const width = next + last;
  const along = (width ** 2 + (near + last) ** 2 - (near + next) ** 2) / (2 * width);
  const height = Math.sqrt((near + last) ** 2 - along ** 2);
  // Only the first replica belongs at the top. Turning the triangle over keeps the others near their usual places.
  const scale = Math.min(field.width / width, field.height / height) * (apex === 0 ? 1 : -1);
  const centre = centreOf(field);
  const corners = [along, width, 0].map((x, corner) => ({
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
  if (stretch === "toScale") return (field) => triangleToScale(field, steps);
  if (!controller && !stretch && regions.length > 1 && ring.length > 3)
    return (field) => placeRegionsOnRing(field, ring, regions);
  if (controller === undefined) return stretch && ((field) => stretchedRing(field, steps, stretch));
  const radii = ring.map((_, slot) => 1 + ((steps[slot] ?? 0) * (stretch?.perStep ?? 0) * 2) / ring.length);
  return (field) => placeBelowController(field, controller, radii);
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
  const key = `${membersKey(size, { ...members, far: [] })} ${steps} ${JSON.stringify(stretch)}`;
  const ring = ringOrder(members.ring, members.regions ?? []);
  const framer = members.regions?.length ? createRegionFramer(size, members.regions) : undefined;
  const placers = { ringIn: chooseRingPlacer({ ...members, ring }, steps, stretch), mapsIn: layoutRegionMaps, framer };
  const fit = fitCache.get(key) ?? findBestFit(size, { ...members, ring }, placers);
  if (fitCache.size >= MAX_CACHED_FITS) fitCache.clear();
  fitCache.set(key, fit);
  return fit;
}

/** Whether `fit` shows everything that `usual` shows, without being much smaller. */
function isAsGood(fit: StageFit, usual: StageFit): boolean {
  const isSeated = ({ seating }: StageFit) => (seating === "between" ? "beside" : seating);
  return (
    fit.field.height <= usual.field.height + 2 * (usual.field.y - (usual.controller?.reservedHeight ?? 0)) &&
    isSeated(fit) === isSeated(usual) &&
    (fit.sizes.shows === "words" || fit.sizes.shows === usual.sizes.shows) &&
    fit.sizes.scale >= MIN_SCALE_RATIO * usual.sizes.scale
  );
}

/** Lays out the members, with distant replicas moved away from the others. */
export function fitStretchedRing(size: StageSize, members: StageMembers): StageFit {
  const { ring, far = [] } = members;
  const steps = ring.map((id) => far.find(({ replicaId }) => replicaId === id)?.step ?? 0);
  const usual = stretchedFit(size, members, []);
  if (steps.every((step) => step === 0) || ring.length < 3) return usual;
  // Moving two of three replicas outwards would only enlarge the triangle, and refitting it would undo that.
  if (ring.length === 3 && !members.controller && steps.filter((step) => step > 0).length > 1) {
    const triangle = stretchedFit(size, members, steps, "toScale");
    if (isAsGood(triangle, usual)) return triangle;
  }
  // Choose the stretch for the largest step, so that a greater distance never looks shorter.
  const furthest = steps.map((step) => (step === 0 ? 0 : Math.max(step, LAST_DISTANCE_STEP)));
  const fits = (stretch: Stretch) =>
    [furthest, steps].every((some) => isAsGood(stretchedFit(size, members, some, stretch), usual));
  const stretch = STRETCHES.find(fits);
  return stretch === undefined ? usual : stretchedFit(size, members, steps, stretch);
}

/** Moves each replica to `placeOf(replica)`. Its card and clients follow, clamped to the stage. */
function moveReplicas(fit: StageFit, placeOf: (stand: ReplicaPosition) => Point): StageFit {
  const { field } = fit;
  const stands = new Map(fit.stands.map((stand) => [stand, { ...stand, ...placeOf(stand) }]));
  // A client may still stand by the reserved place of a replica that has left.
  const now = (stand: ReplicaPosition) => stands.get(stand) ?? stand;
  const along = <Thing extends Box>(box: Thing, owner: ReplicaPosition): Thing => ({
    ...box,
    x: clampBetween(field.x, box.x + now(owner).x - owner.x, field.x + field.width - box.width),
    y: clampBetween(field.y, box.y + now(owner).y - owner.y, field.y + field.height - box.height),
  });
  return {
    ...fit,
    regionBoxes: undefined,
    stands: [...stands.values()],
    links: fit.links.map(({ a, b }) => ({ a: now(a), b: now(b) })),
    cards: fit.cards.map((card) => ({
      ...along(card, card.owner),
      lower: along(card.lower, card.owner),
      owner: now(card.owner),
    })),
    shops: fit.shops.map(({ clientId, owner, pill, label }) => ({
      clientId,
      owner: now(owner),
      pill: along(pill, owner),
      label: label && along(label, owner),
    })),
  };
}

/**
 * Puts the dragged replica at the pointer, and interpolates the others towards the layout for the next distance step.
 */
export function withDraggedReplica(size: StageSize, cast: StageInput, fit: StageFit): StageFit {
  const { held, far = [] } = cast;
  if (held === undefined) return fit;
  const { replicaId, at, beyond } = held;
  const own = far.find((one) => one.replicaId === replicaId) ?? { replicaId, distance: ZERO, step: 0 };
  const step = clampBetween(0, own.step + Math.sign(beyond), LAST_DISTANCE_STEP + 1);
  const next = fitStretchedRing(size, { ...cast, far: [...far.filter((one) => one !== own), { ...own, step }] });
  const { field, sizes } = fit;
  const { reach } = sizes;
  return moveReplicas(fit, (stand) => {
    if (stand.replicaId === replicaId) {
      return { x: clampBetween(reach, at.x, size.width - reach), y: clampBetween(reach, at.y, size.height - reach) };
    }
    const { x, y } = next.stands.find((one) => one.replicaId === stand.replicaId) ?? stand;
    // Stop before the replica's card would leave the stage.
    const card = fit.cards.find(({ owner }) => owner === stand) ?? { ...stand, width: 0, height: 0 };
    const [left, up] = [field.x - card.x, field.y - card.y];
    return {
      x: stand.x + clampBetween(left, Math.abs(beyond) * (x - stand.x), left + field.width - card.width),
      y: stand.y + clampBetween(up, Math.abs(beyond) * (y - stand.y), up + field.height - card.height),
    };
  });
}
