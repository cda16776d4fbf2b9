/**
 * The one rule for every window. A plan is a form and a way to arrange replicas and clients. Each has a largest scale at
 * which every replica, card and client finds a free place. The stage takes the plan whose scale is worth the most, where
 * a share is taken off for all that a plan gives up.
 */
import { present } from "../../base/assert.ts";
import {
  type Arranged,
  type CardPlace,
  cardPlace,
  type ShopPlace,
  type Stand,
  shopLine,
  shopPlace,
  standOf,
} from "./belongings.ts";
import { COLUMN } from "./clientColumns.ts";
import { type Box, distance, distanceToSegment, linesBetween, type Point } from "./geometry.ts";
import { FEW, plansFor, type Seating, type StagePlan, type StageShape } from "./plans.ts";
import { regionMaps } from "./regionMap.ts";
import { ringOrder } from "./regions.ts";
import { ringPlaces, rowPlaces } from "./ring.ts";
import type { StageMembers } from "./stageCast.ts";
import { CLIENT_WORDS, LINE, SCOPES, type StageSize, type StageSizes, stageSizes } from "./stageSizes.ts";

/** The places of everything while the network is whole. Clients in columns have none yet. */
export interface StageFit extends Arranged, Pick<StagePlan, "shape" | "seating"> {
  /** Units for each microsecond of round trip on a map of regions; undefined without a map. */
  readonly mapScale: number | undefined;
}

/** Factor from one scale to the next smaller one. */
const SMALLER = 0.96;

/** Least lengths of links at a scale of 1. */
const LINK = { few: 135, many: 44 };

/** Returns the centres of the replicas on a ring in a box. */
type RingIn = (field: Box) => readonly Point[];

/** The places of the members on a stage of this size. `ringIn` makes another ring than the even one. */
export function bestFit(size: StageSize, members: StageMembers, ringIn?: RingIn): StageFit {
  const { ring, scope = "all" } = members;
  const largest = SCOPES[scope].largest * Math.sqrt(3 / Math.max(3, ring.length));
  let best: { readonly fit: StageFit; readonly worth: number } | undefined;
  for (const plan of plansFor(members)) {
    // Scales are counted in steps down from the largest, and searched by halves. Most searches end with their first try:
    // the best plan has room at its largest scale, and another plan none at the smallest that would be of use.
    const least = Math.max(plan.form.least, (1.001 * (best?.worth ?? 0)) / plan.worth);
    let tooLarge = -1;
    let fitting = Math.floor(Math.log(least / largest) / Math.log(SMALLER)) + 1;
    const first = best === undefined ? 0 : fitting - 1;
    for (let step = first; tooLarge < step && step < fitting; step = Math.floor((tooLarge + fitting) / 2)) {
      const scale = largest * SMALLER ** step;
      const found = placedBy(size, members, plan, stageSizes(scope, plan.form, scale), ringIn);
      if (found === undefined) tooLarge = step;
      else [fitting, best] = [step, { fit: found, worth: scale * plan.worth }];
    }
  }
  // A stage that is too small for anything, as while a window changes its size, shows a part of a larger one.
  return best?.fit ?? bestFit({ width: 1.2 * size.width + 20, height: 1.2 * size.height + 20 }, members, ringIn);
}

/** Everything at its place with these sizes; undefined when something finds none. */
function placedBy(
  size: StageSize,
  members: StageMembers,
  { shape, seating, spacing }: StagePlan,
  sizes: StageSizes,
  ringIn: RingIn | undefined,
): StageFit | undefined {
  const field = fieldOf(size, sizes, seating);
  const regions = members.gaps?.length ? (members.regions ?? []).map(({ replicas }) => replicas) : [];
  const inners = innerFields(field, sizes, shape, seating);
  const figures: Pick<StageFit, "stands" | "mapScale">[] =
    shape === "map"
      ? [...regionMaps(size, members.regions ?? [], members.gaps ?? [], sizes, inners)]
      : inners.flatMap((inner) => inLine(inner, field, shape, sizes, members, ringIn));
  // With little room, the distances of a map count for more than room around it.
  if (sizes.isTerse) figures.sort((a, b) => (b.mapScale ?? 0) - (a.mapScale ?? 0));
  for (const { stands, mapScale } of figures) {
    const links = linesBetween(stands);
    const bare = { field, sizes, stands, links, cards: [], shops: [], spacing, regions, shape, seating, mapScale };
    const carded = withCards({ ...bare, isUneven: ringIn !== undefined }, () => sizes.card);
    if (carded === undefined) continue;
    if (seating === "columns" || seating === "none") return carded;
    // On a map, cards may stand in the only way that is left for a client. Then the clients choose first.
    const shopsFirst = () => {
      const seated = shape === "map" ? withShops(bare, members) : undefined;
      return seated && withCards(seated, () => sizes.card);
    };
    const whole = withShops(carded, members) ?? shopsFirst();
    if (whole !== undefined) return whole;
  }
  return undefined;
}

/** The stage without its margin, without the columns of clients, and without the room for the arrow to a shop's window. */
function fieldOf({ width, height }: StageSize, { scale, scope }: StageSizes, seating: Seating): Box {
  const margin = Math.max(3, 10 * scale ** 2);
  const side = seating === "columns" ? COLUMN + margin : margin;
  const arrow = scope === "window" ? Math.min(44, 0.14 * height) : 0;
  return { x: side, y: margin, width: width - 2 * side, height: height - 2 * margin - arrow };
}

/** Boxes for the centres of the replicas. They leave room around them for more or less: the most comfortable is first. */
function innerFields(field: Box, sizes: StageSizes, shape: StageShape, seating: Seating): readonly Box[] {
  const { reach, card, cardGap, pill, detail, isTerse, hasClientWords } = sizes;
  const shop = reach + Math.max(shopLine(sizes) + pill.width, hasClientWords ? CLIENT_WORDS.width + cardGap : 0);
  const beside = reach + cardGap + card.width;
  const stacked = reach + cardGap + card.height;
  const wide = [Math.max(shop, beside), shop];
  const narrow = [beside, reach + card.width / 2, Math.max(reach, card.width / 2), reach];
  const sides = new Set(seating === "beside" ? wide : shape === "ring" ? narrow : [...wide, ...narrow]);
  // A plain log gets larger when it is to be read, and a line longer when changes are lost.
  const spare = detail === "plain" && !isTerse && shape !== "row" ? [2 * LINE] : [];
  const below = [...spare, 0].map((more) => [reach, stacked + more] as const);
  // A full card is so high that it rather stands beside its glyph.
  const usual = detail === "full" ? [[reach, reach] as const, ...below] : [...below, [reach, reach] as const];
  const ends = [...usual, [stacked, stacked] as const, [reach + shopLine(sizes) + pill.height, stacked] as const];
  return [...sides]
    .flatMap((side) =>
      ends.map(([top, bottom]) => ({
        x: field.x + side + 1,
        y: field.y + top + 1,
        width: field.width - 2 * side - 2,
        height: field.height - top - bottom - 2,
      })),
    )
    .filter(({ width, height }) => width >= 0 && height >= 0);
}

/** The replicas on a ring or in a row in `inner`, in the order of their ids; nothing where their links have no room. */
function inLine(
  inner: Box,
  field: Box,
  shape: StageShape,
  sizes: StageSizes,
  { ring, regions = [] }: StageMembers,
  ringIn: RingIn | undefined,
) {
  // A flat ring makes the links of a low stage longer.
  const widest = Math.max(1.35, (0.8 * field.width) / field.height);
  const isRing = shape === "ring";
  const places = isRing
    ? (ringIn?.(inner) ?? ringPlaces(inner, ring.length, widest))
    : rowPlaces(inner, ring.length, 400 * sizes.scale);
  if (!hasRoomForLinks(places, sizes, isRing)) return [];
  const order = ringOrder(ring, regions);
  const stands = order.map(
    (replicaId, slot): Stand => ({ replicaId, ...present(places[slot], "a place on the ring") }),
  );
  return [{ stands: stands.sort((a, b) => a.replicaId - b.replicaId), mapScale: undefined }];
}

/** True when messages can be followed, and a wall fits between two glyphs, and between a glyph and a link. */
function hasRoomForLinks(
  places: readonly Point[],
  { reach, scale, air, isTerse }: StageSizes,
  isRing: boolean,
): boolean {
  const shortest = 2 * reach + Math.max(2 * air, scale * (places.length <= (isRing ? FEW : 2) ? LINK.few : LINK.many));
  // With little room the link between the two neighbours of a replica may bend around it.
  const clear = isTerse && places.length > FEW ? 0.7 * reach : reach + air;
  return places.every((place, slot) => {
    const [a = place, b = place] = [places.at(slot - 1), places[(slot + 1) % places.length]];
    if (a === place) return true;
    return distance(a, place) >= shortest && (!isRing || distanceToSegment(place, { a, b }) >= clear);
  });
}

/** The places with new cards of these sizes, while replicas and clients stay; undefined when a card has no room. */
export function withCards(from: StageFit, sizeOf: (stand: Stand) => StageSize): StageFit | undefined {
  const cards: CardPlace[] = [];
  const placed = { ...from, cards };
  for (const stand of from.stands) {
    const card = cardPlace(stand, stand.own?.card ?? sizeOf(stand), placed);
    if (card === undefined) return undefined;
    cards.push(card);
  }
  return placed;
}

function withShops(from: StageFit, { clients }: StageMembers): StageFit | undefined {
  const shops: ShopPlace[] = [];
  const placed = { ...from, shops };
  for (const { clientId, home } of clients) {
    const shop = shopPlace(clientId, standOf(home, from), placed);
    if (shop === undefined) return undefined;
    shops.push(shop);
  }
  return placed;
}
