/**
 * Places non-voting replicas, at a smaller size, in the space around the ring, so that nothing moves when one appears.
 * The ring shrinks to free a strip for them only if there is no such space. The places suit any leader, so that a
 * failover moves nothing.
 */

import {
  convexHull,
  distance,
  distanceToBox,
  distanceToSegment,
  inflateBox,
  isInPolygon,
  type Point,
  segmentIntersectsBox,
} from "../geometry.ts";
import { fitStretchedRing } from "../network/stretchedRing.ts";
import type { StageFit } from "../stage/fitToViewport.ts";
import {
  clientBoxes,
  clientLinkSegment,
  placeCard,
  type ReplicaPosition,
  replicaDisc,
} from "../stage/labelPlacement.ts";
import type { NonVoter, StageInput } from "../stage/stageInput.ts";
import { STAGE_SCOPES, type StageSize, type StageSizes, stageSizes } from "../stage/stageSizes.ts";

/** Candidate scales of a non-voter relative to the ring, best first. */
const SCALE_RATIOS = { active: [0.8, 0.62], retired: [0.55] };
const MIN_SCALE = 0.48;

/** Spacing of the candidate positions. */
const GRID_STEP = 12;

/** Candidate widths of the strip freed by shrinking the ring. */
const STRIP_WIDTHS = [70, 120, 190];

/**
 * Candidate sizes, best first: with the ring's full labels, with one short label, then as reduced as the ring itself.
 */
function sizesFor({ isRetired }: NonVoter, ring: StageSizes): readonly StageSizes[] {
  const { scope, scale, isTerse, visibleParts } = ring;
  const terse = STAGE_SCOPES[scope].variants.filter((variant) => variant.isTerse).slice(0, 1);
  const forms = [...(isTerse || isRetired ? [] : [ring]), ...terse, ...(visibleParts === "words" ? [] : [ring])];
  const scales = SCALE_RATIOS[isRetired ? "retired" : "active"].map((ratio) =>
    Math.max(ratio * scale, Math.min(scale, MIN_SCALE)),
  );
  return forms.flatMap((variant) =>
    [...new Set(scales)].map((smaller) =>
      stageSizes(
        scope,
        { ...variant, backlogLines: 0, copySpace: isRetired ? undefined : ring.copySpace },
        smaller,
        ring.showsIndex && !isRetired,
      ),
    ),
  );
}

/** The centres at which a glyph of this radius is free and outside the ring, the best first. */
function listCentres(
  { nearVoter }: NonVoter,
  outerRadius: number,
  fit: StageFit,
  avoidsClients: boolean,
): readonly Point[] {
  const { area, sizes, positions, links, cards, clientPlacements } = fit;
  const ring = positions.filter(({ offRingSizes }) => offRingSizes === undefined);
  const hull = convexHull([...ring, ...fit.controllerLinks.map(({ a }) => a)]);
  const discs = positions.map((position) => replicaDisc(position, sizes));
  const boxes = [...cards, ...clientPlacements.flatMap(clientBoxes)];
  const lines = [...links, ...fit.controllerLinks, ...clientPlacements.map(clientLinkSegment)];
  const nearbyVoter = ring.find(({ replicaId }) => replicaId === nearVoter);
  const pills = clientPlacements.map(({ clientBox }) => inflateBox(clientBox, sizes.minGap));
  const corner = { x: area.x + area.width, y: area.y + area.height };
  const candidates: (Point & { readonly cost: number })[] = [];
  for (let x = corner.x - outerRadius - 1; x >= area.x + outerRadius; x -= GRID_STEP) {
    for (let y = corner.y - outerRadius - 1; y >= area.y + outerRadius; y -= GRID_STEP) {
      const centre = { x, y };
      const nearest = Math.min(
        // Leave enough space between two glyphs to see a message.
        ...discs.map((disc) => distance(disc, centre) - disc.radius - sizes.minGap),
        ...boxes.map((box) => distanceToBox(centre, box)),
        ...lines.map((line) => distanceToSegment(centre, line)),
      );
      if (nearest < outerRadius + sizes.minGap || (ring.length > 2 && isInPolygon(hull, centre))) continue;
      if (
        avoidsClients &&
        ring.some((a) => pills.some((clientBox) => segmentIntersectsBox({ a, b: centre }, clientBox)))
      )
        continue;
      // Penalise positions whose link to a voter runs under a card, since any voter may become leader.
      const blockedReplicas = ring.filter((a) => boxes.some((box) => segmentIntersectsBox({ a, b: centre }, box)));
      const blockedFraction = blockedReplicas.length / ring.length;
      const distanceToEdge = Math.min(x - area.x, corner.x - x, y - area.y, corner.y - y);
      const clearance = Math.min(nearest, 2 * distanceToEdge, 2.6 * outerRadius);
      const distanceCost = nearbyVoter === undefined ? 0.1 * distance(corner, centre) : distance(nearbyVoter, centre);
      candidates.push({ x, y, cost: 14 * outerRadius * blockedFraction - 2 * clearance + distanceCost });
    }
  }
  return candidates.sort((a, b) => a.cost - b.cost);
}

/** Adds one non-voter to the layout. Returns undefined if it does not fit. */
function placeNonVoter(fit: StageFit, nonVoter: NonVoter, avoidsClients: boolean): StageFit | undefined {
  for (const offRingSizes of sizesFor(nonVoter, fit.sizes)) {
    for (const { x, y } of listCentres(nonVoter, offRingSizes.outerRadius, fit, avoidsClients && !nonVoter.isRetired)) {
      const position: ReplicaPosition = {
        replicaId: nonVoter.replicaId,
        x: Math.round(x),
        y: Math.round(y),
        offRingSizes,
      };
      const positions = [...fit.positions, position];
      const card = placeCard(position, offRingSizes.card, { ...fit, positions });
      if (card !== undefined) return { ...fit, positions, cards: [...fit.cards, card] };
    }
  }
  return undefined;
}

/** Adds all non-voters. Returns undefined if one does not fit, except that those marked `isRetired` may be omitted. */
function placeAll(ring: StageFit, nonVoters: readonly NonVoter[], avoidsClients: boolean): StageFit | undefined {
  let fit = ring;
  for (const nonVoter of nonVoters) {
    const next = placeNonVoter(fit, nonVoter, avoidsClients);
    if (next === undefined && !nonVoter.isRetired) return undefined;
    fit = next ?? fit;
  }
  return fit;
}

/** Tries the free space first, then a strip. Returns undefined if neither is large enough. */
function placeOutsideRing(
  size: StageSize,
  input: StageInput,
  ring: StageFit,
  avoidsClients: boolean,
): StageFit | undefined {
  const { nonVoters = [] } = input;
  const activeNonVoters = nonVoters.filter(({ isRetired }) => !isRetired);
  const fitWithSameRing = placeAll(ring, nonVoters, avoidsClients) ?? placeAll(ring, activeNonVoters, avoidsClients);
  if (fitWithSameRing !== undefined) return fitWithSameRing;
  const dimension = size.width > 1.5 * size.height && ring.clientArrangement !== "columns" ? "width" : "height";
  for (const strip of STRIP_WIDTHS.filter((width) => 2 * width < size[dimension])) {
    const smaller = fitStretchedRing({ ...size, [dimension]: size[dimension] - strip }, input);
    // Columns of clients stand at the edges of the whole stage.
    if (dimension === "width" && smaller.clientArrangement === "columns") continue;
    const area = { ...smaller.area, [dimension]: smaller.area[dimension] + strip };
    const fit = placeAll({ ...smaller, area }, activeNonVoters, avoidsClients);
    if (fit !== undefined) return fit;
  }
  return undefined;
}

/** Adds the non-voting replicas of `input` to the layout `ring`. */
export function withNonVoters(size: StageSize, input: StageInput, ring: StageFit): StageFit {
  const { nonVoters = [] } = input;
  // A message that passed through a client would appear to come from it.
  const fit = placeOutsideRing(size, input, ring, true) ?? placeOutsideRing(size, input, ring, false);
  if (fit !== undefined) return fit;
  // If no strip is wide enough, put the joining replicas on the ring straight away.
  const replicaIds = [...input.ring, ...nonVoters.flatMap(({ replicaId, isRetired }) => (isRetired ? [] : replicaId))];
  return fitStretchedRing(size, { ...input, distantReplicas: [], ring: replicaIds.sort((a, b) => a - b) });
}

/** Links from the leader to the non-voters, except those that are removed and down. */
export function listNonVoterLinks(
  { positions }: StageFit,
  { catchUpSource, nonVoters = [] }: StageInput,
): StageFit["links"] {
  const a = positions.find(({ replicaId }) => replicaId === catchUpSource);
  const isActiveNonVoter = (b: ReplicaPosition) =>
    nonVoters.some(({ replicaId, isRetired }) => replicaId === b.replicaId && !isRetired);
  return a === undefined
    ? []
    : positions.flatMap((b) =>
        b.offRingSizes && b !== a && isActiveNonVoter(b) ? [a.replicaId < b.replicaId ? { a, b } : { a: b, b: a }] : [],
      );
}
