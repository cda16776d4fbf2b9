/**
 * Places of the replicas that have no vote. They stand in the room that the ring leaves free, and are smaller, so that
 * nothing moves when one appears. Only on a stage without such room does the ring give up a strip for them.
 */

import { boxesOf, cardPlace, discOf, lineOf, type Stand } from "./belongings.ts";
import { farFit } from "./farFit.ts";
import { bestFit, type StageFit } from "./fit.ts";
import {
  distance,
  distanceToBox,
  distanceToSegment,
  hullOf,
  inflated,
  isWithin,
  type Point,
  segmentMeetsBox,
} from "./geometry.ts";
import type { Outsider, StageCast } from "./stageCast.ts";
import { SCOPES, type StageSize, type StageSizes, stageSizes } from "./stageSizes.ts";

/** Scales of an outsider as shares of that of the ring, the best first, and the scale below which none shrinks. */
const SHARES = { usual: [0.8, 0.62], spent: [0.55] };
const LEAST_SCALE = 0.48;

/** Distance between the places that are tried. */
const GRID = 12;

/** Widths of the strip that a ring gives up, the narrowest first. */
const STRIPS = [70, 120, 190];

/** Sizes for an outsider, the best first: with the words of the ring, with one short word, with as few as the ring has. */
function sizesFor({ isSpent }: Outsider, ring: StageSizes): readonly StageSizes[] {
  const { scope, scale, isTerse, shows } = ring;
  const terse = SCOPES[scope].forms.filter((form) => form.isTerse).slice(0, 1);
  const forms = [...(isTerse || isSpent ? [] : [ring]), ...terse, ...(shows === "words" ? [] : [ring])];
  const scales = SHARES[isSpent ? "spent" : "usual"].map((share) =>
    Math.max(share * scale, Math.min(scale, LEAST_SCALE)),
  );
  return forms.flatMap((form) => [...new Set(scales)].map((smaller) => stageSizes(scope, form, smaller)));
}

/** The replica whose line to an outsider must pass no client; undefined if any line will do. */
type Feeder = StageCast["feeder"];

/** The centres at which a glyph of this radius is free and outside the ring, the best first. */
function centresFor({ near }: Outsider, reach: number, fit: StageFit, feeder: Feeder): readonly Point[] {
  const { field, sizes, stands, links, cards, shops } = fit;
  const ring = stands.filter(({ own }) => own === undefined);
  const hull = hullOf(ring);
  const discs = stands.map((stand) => discOf(stand, sizes));
  const boxes = [...cards, ...shops.flatMap(boxesOf)];
  const lines = [...links, ...shops.map(lineOf)];
  const mate = ring.find(({ replicaId }) => replicaId === near);
  const sender = ring.find(({ replicaId }) => replicaId === feeder);
  const pills = shops.map(({ pill }) => inflated(pill, sizes.air));
  const corner = { x: field.x + field.width, y: field.y + field.height };
  const found: (Point & { readonly cost: number })[] = [];
  for (let x = corner.x - reach - 1; x >= field.x + reach; x -= GRID) {
    for (let y = corner.y - reach - 1; y >= field.y + reach; y -= GRID) {
      const at = { x, y };
      const nearest = Math.min(
        // Between two glyphs a message has to be seen.
        ...discs.map((disc) => distance(disc, at) - disc.radius - sizes.air),
        ...boxes.map((box) => distanceToBox(at, box)),
        ...lines.map((line) => distanceToSegment(at, line)),
      );
      if (nearest < reach + sizes.air || (ring.length > 2 && isWithin(hull, at))) continue;
      if (sender !== undefined && pills.some((pill) => segmentMeetsBox({ a: sender, b: at }, pill))) continue;
      // Any voter may come to lead, and its line to this place should not run under a card: least of all the present one.
      const behind = ring.filter((a) => boxes.some((box) => segmentMeetsBox({ a, b: at }, box)));
      const hidden = behind.length / ring.length + (behind.some((a) => a === sender) ? 2 : 0);
      const toEdge = Math.min(x - field.x, corner.x - x, y - field.y, corner.y - y);
      const room = Math.min(nearest, 2 * toEdge, 2.6 * reach);
      const away = mate === undefined ? 0.1 * distance(corner, at) : distance(mate, at);
      found.push({ x, y, cost: 2 * reach * hidden - 2 * room + away });
    }
  }
  return found.sort((a, b) => a.cost - b.cost);
}

/** The places with one more outsider; undefined if it has no room. */
function withOutsider(fit: StageFit, outsider: Outsider, feeder: Feeder): StageFit | undefined {
  for (const own of sizesFor(outsider, fit.sizes)) {
    for (const { x, y } of centresFor(outsider, own.reach, fit, outsider.isSpent ? undefined : feeder)) {
      const stand: Stand = { replicaId: outsider.replicaId, x: Math.round(x), y: Math.round(y), own };
      const stands = [...fit.stands, stand];
      const card = cardPlace(stand, own.card, { ...fit, stands });
      if (card !== undefined) return { ...fit, stands, cards: [...fit.cards, card] };
    }
  }
  return undefined;
}

/** The places with the outsiders; undefined if one that is not spent has no room. */
function withAll(ring: StageFit, outside: readonly Outsider[], feeder: Feeder): StageFit | undefined {
  let fit = ring;
  for (const outsider of outside) {
    const next = withOutsider(fit, outsider, feeder);
    if (next === undefined && !outsider.isSpent) return undefined;
    fit = next ?? fit;
  }
  return fit;
}

/** The places with the outsiders in the free room, or else in a strip; undefined if they have room in neither. */
function beside(size: StageSize, cast: StageCast, ring: StageFit, feeder: Feeder): StageFit | undefined {
  const { outside = [] } = cast;
  const needed = outside.filter(({ isSpent }) => !isSpent);
  const unmoved = withAll(ring, outside, feeder) ?? withAll(ring, needed, feeder);
  if (unmoved !== undefined) return unmoved;
  const side = size.width > 1.5 * size.height && ring.seating !== "columns" ? "width" : "height";
  for (const strip of STRIPS.filter((width) => 2 * width < size[side])) {
    const smaller = farFit({ ...size, [side]: size[side] - strip }, cast);
    // Columns of clients stand at the edges of the whole stage.
    if (side === "width" && smaller.seating === "columns") continue;
    const field = { ...smaller.field, [side]: smaller.field[side] + strip };
    const fit = withAll({ ...smaller, field }, needed, feeder);
    if (fit !== undefined) return fit;
  }
  return undefined;
}

/** The places of `ring`, which has the members of `cast` on a stage of this size, and those of the outsiders. */
export function withOutside(size: StageSize, cast: StageCast, ring: StageFit): StageFit {
  const { feeder, outside = [] } = cast;
  // A copy that passed through a client would seem to come from it.
  const fit = (feeder && beside(size, cast, ring, feeder)) ?? beside(size, cast, ring, undefined);
  if (fit !== undefined) return fit;
  // More newcomers than any strip has room for take their places on the ring at once.
  const all = [...cast.ring, ...outside.flatMap(({ replicaId, isSpent }) => (isSpent ? [] : replicaId))];
  return bestFit(size, { ...cast, ring: all.sort((a, b) => a - b) });
}
