/**
 * Places of the things that belong to a replica: its card and its clients. Each takes the first free place of a short
 * list. A place is free when it keeps some air to all that belongs to other replicas, and to the links between those:
 * so the wall of any partition finds a way.
 */

import { present } from "../../base/assert.ts";
import type { ClientId, ReplicaId } from "../../base/ids.ts";
import {
  type Box,
  boxAt,
  type Circle,
  centreOf,
  distance,
  distanceToBox,
  distanceToSegment,
  encloses,
  gapBetween,
  hullOf,
  inflated,
  isWithin,
  moved,
  type Point,
  type Segment,
  segmentMeetsBox,
  segmentsCross,
  within,
} from "./geometry.ts";
import { CLIENT_WORDS, LOG_CELLS, type StageSize, type StageSizes } from "./stageSizes.ts";

/** The centre of a replica's glyph. */
export interface Stand extends Point {
  readonly replicaId: ReplicaId;
  /** The smaller sizes of a replica outside the ring; undefined on the ring. */
  readonly own?: StageSizes;
}

/** The glyph of a replica with its rings. `sizes` are those of the ring. */
export function discOf({ x, y, own }: Stand, sizes: StageSizes): Circle {
  return { x, y, radius: (own ?? sizes).reach };
}

/** The place of a replica that is on the stage. */
export function standOf(id: ReplicaId, { stands }: Pick<Arranged, "stands">): Stand {
  return present(
    stands.find(({ replicaId }) => replicaId === id),
    "a replica on the stage",
  );
}

/** A box beside a glyph. Its content keeps to the edge `align`, so that it stays near the glyph when it is short. */
export interface Spot extends Box {
  readonly side: "below" | "beside" | "above";
  readonly align: "start" | "middle" | "end";
}

export interface CardPlace extends Spot {
  readonly owner: Stand;
  /** Place of the lines that a short card opens on request: below or above it, and whole on the stage. */
  readonly lower: Box;
}

/** A client beside a replica. */
export interface ShopPlace {
  readonly clientId: ClientId;
  readonly owner: Stand;
  readonly pill: Box;
  /** Room for the words of its last request; undefined when they appear only on request. */
  readonly label: Box | undefined;
}

/** All that has its place on a stage so far. */
export interface Arranged {
  /** The part of the stage that things may use. */
  readonly field: Box;
  readonly sizes: StageSizes;
  readonly stands: readonly Stand[];
  readonly links: readonly { readonly a: Stand; readonly b: Stand }[];
  readonly cards: readonly CardPlace[];
  readonly shops: readonly ShopPlace[];
  /**
   * `tight`: the links of a replica may run under its own card. `cramped`, for maps, where a link is never hidden: things
   * keep no air to links, and the line of a client may cross one. Some cuts then have short walls.
   */
  readonly spacing: "airy" | "tight" | "cramped";
  /** True when some replicas are far away. The middle of the stage is then not that of the ring. */
  readonly isUneven?: boolean;
  /** The replicas of each distant region. A client is nearer to its own region than to any other. */
  readonly regions: readonly (readonly ReplicaId[])[];
}

/** Least distance between two things of one replica. */
const CLOSE = 3;

/** 1 for a replica whose way to the edge leads to the right, as from the middle, and -1 for the others. */
function outwardsOf({ x }: Point, field: Box): 1 | -1 {
  return x < centreOf(field).x - 2 ? -1 : 1;
}

/**
 * The places of a box around a glyph, the best first: below, beside, above; each outwards before inwards. Below and
 * above, the first `lead` units of the box are centred on the glyph: a log, whose name follows it.
 */
export function spotsAround(
  at: Point,
  { width, height }: StageSize,
  { field, sizes: { reach, cardGap } }: Pick<Arranged, "field" | "sizes">,
  lead = width,
): readonly Spot[] {
  const away = reach + cardGap;
  const out = outwardsOf(at, field);
  const from = (way: number, near: number) =>
    way > 0 ? ({ x: at.x + near, align: "start" } as const) : ({ x: at.x - near - width, align: "end" } as const);
  const centred = { x: at.x - lead / 2, align: lead < width ? "start" : "middle" } as const;
  const stacked = (side: Spot["side"], ways: readonly Pick<Spot, "x" | "align">[], far: number) =>
    ways.map(({ x, align }): Spot => {
      const y = side === "below" ? at.y + far : at.y - far - height;
      return { x: within(field.x, x, field.x + field.width - width), y, width, height, side, align };
    });
  const [straight, corner] = [[centred, from(out, -reach / 2), from(out, 0)], [from(out, away * Math.SQRT1_2)]];
  // A low card leaves the way straight outwards to the line of a client.
  const levels =
    height < 1.2 * reach ? [CLOSE + 2, -height / 2, -height - CLOSE - 2] : [-height / 2, -reach, reach - height];
  const beside = (way: number) =>
    levels.map((level): Spot => {
      const y = within(field.y, at.y + level, field.y + field.height - height);
      const { x, align } = from(way, away);
      return { x, y, width, height, side: "beside", align };
    });
  return [
    ...stacked("below", straight, away),
    ...beside(out),
    ...stacked("below", corner, away * Math.SQRT1_2),
    ...stacked("above", straight, away),
    ...stacked("above", corner, away * Math.SQRT1_2),
    ...beside(-out),
  ];
}

/** The line from the centre of a client to that of its replica. */
export function lineOf({ pill, owner }: ShopPlace): Segment {
  return { a: centreOf(pill), b: owner };
}

/** The boxes that a client covers. */
export function boxesOf({ pill, label }: Pick<ShopPlace, "pill" | "label">): readonly Box[] {
  return label === undefined ? [pill] : [pill, label];
}

/** True when a thing of `owner` may have this box. With `isOnLinks`, the links of `owner` may run under it. */
function isFreeFor(owner: Stand, box: Box, standing: Arranged, isOnLinks: boolean): boolean {
  const { field, sizes, stands, links, cards, shops } = standing;
  const airTo = (other: Stand) => (other === owner ? CLOSE : sizes.air);
  const wide = inflated(box, standing.spacing === "cramped" ? 1 : sizes.air);
  return (
    encloses(field, box) &&
    stands.every((stand) => distanceToBox(stand, box) >= (stand.own ?? sizes).reach + airTo(stand)) &&
    cards.every((card) => gapBetween(card, box) >= airTo(card.owner)) &&
    shops.every(
      (shop) =>
        boxesOf(shop).every((other) => gapBetween(other, box) >= sizes.air) &&
        !segmentMeetsBox(lineOf(shop), inflated(box, airTo(shop.owner))),
    ) &&
    links.every((link) =>
      link.a === owner || link.b === owner ? isOnLinks || !segmentMeetsBox(link, box) : !segmentMeetsBox(link, wide),
    )
  );
}

/** Room for the two lines that a short card opens. */
const LOWER = { width: 206, height: 58 };

function asCard(spot: Spot, owner: Stand, field: Box): CardPlace {
  const below = spot.y + spot.height + CLOSE;
  const y = below + LOWER.height <= field.y + field.height ? below : spot.y - CLOSE - LOWER.height;
  return { ...spot, owner, lower: { ...LOWER, x: within(field.x, spot.x, field.x + field.width - LOWER.width), y } };
}

/** The first free place for the card of `owner`; undefined without one. */
export function cardPlace(owner: Stand, size: StageSize, standing: Arranged): CardPlace | undefined {
  const sizes = owner.own ?? standing.sizes;
  const { shows, isTerse, cellWidth } = sizes;
  if (shows === "nothing")
    return asCard({ ...boxAt(owner, size), side: "below", align: "middle" }, owner, standing.field);
  const spots = spotsAround(owner, size, { ...standing, sizes }, isTerse ? size.width : LOG_CELLS * cellWidth);
  const first = (isOnLinks: boolean) => spots.find((spot) => isFreeFor(owner, spot, standing, isOnLinks));
  const spot = first(false) ?? (standing.spacing === "tight" ? first(true) : undefined);
  return spot && asCard(spot, owner, standing.field);
}

/** The usual length of the line between a client and its replica. */
export function shopLine({ scale }: StageSizes): number {
  return Math.max(24, 76 * scale);
}

/** Ways from a replica to a client, the best first: an angle to the way straight outwards, and a factor for the length. */
const WAYS = [0, 20, -20, 40, -40, 60, -60, 90, -90, 120, -120, 150, -150]
  .flatMap((degrees) => [1, 0.6, 1.5, 2.2, 3].map((length) => ({ angle: (degrees * Math.PI) / 180, length })))
  .toSorted((a, b) => Math.abs(a.angle) + Math.abs(a.length - 1) - Math.abs(b.angle) - Math.abs(b.length - 1));

/** Room above a client for the sign of its last request. */
const SIGN = 8;

/** The first free place for a client beside `owner`; undefined without one. */
export function shopPlace(clientId: ClientId, owner: Stand, standing: Arranged): ShopPlace | undefined {
  const { field, sizes } = standing;
  const centre = centreOf(field);
  const out = outwardsOf(owner, field);
  // A replica in the middle has its card on the right, and so its client on the left.
  const sides = Math.abs(owner.x - centre.x) <= 2 ? [-1, 1] : standing.isUneven ? [out, -out] : [out];
  const down = owner.y > centre.y ? 1 : -1;
  const card = sizes.shows === "nothing" ? undefined : standing.cards.find((one) => one.owner === owner);
  let underCard: ShopPlace | undefined;
  for (const { angle, length } of WAYS) {
    for (const side of sides) {
      const heading = { x: side * Math.cos(angle), y: down * Math.sin(angle) };
      const half = Math.min(sizes.pill.width / Math.abs(heading.x), sizes.pill.height / Math.abs(heading.y)) / 2;
      const pill = boxAt(
        moved(owner, heading, sizes.reach + Math.max(20, length * shopLine(sizes)) + half),
        sizes.pill,
      );
      const shop = { clientId, owner, pill, label: sizes.hasClientWords ? labelOf(pill, owner) : undefined };
      if (pill.y < field.y + SIGN || !isFreeShop(shop, standing)) continue;
      if (card === undefined || !segmentMeetsBox(lineOf(shop), inflated(card, CLOSE))) return shop;
      underCard ??= shop;
    }
  }
  // With little room, the line may run under the card of its own replica.
  return sizes.isTerse ? underCard : undefined;
}

/** The box for the words of a client: it extends towards the replica, on the side that the line leaves free. */
function labelOf(pill: Box, owner: Point): Box {
  const { width, height } = CLIENT_WORDS;
  const centre = centreOf(pill);
  const x = centre.x < owner.x ? pill.x : pill.x + pill.width - width;
  return { x, y: centre.y < owner.y - 1 ? pill.y - SIGN - height : pill.y + pill.height + 2, width, height };
}

function isFreeShop(shop: ShopPlace, standing: Arranged): boolean {
  const { sizes, stands, links, cards, shops, regions } = standing;
  const { owner } = shop;
  const line = lineOf(shop);
  const isClearOf = (box: Box, other: Stand) =>
    !segmentMeetsBox(line, inflated(box, other === owner ? CLOSE : sizes.air));
  const region = regions.find((replicas) => replicas.includes(owner.replicaId));
  const isElsewhere = (stand: Stand) => region?.includes(stand.replicaId) === false;
  return (
    boxesOf(shop).every((box) => isFreeFor(owner, box, standing, false)) &&
    // Between the replicas a client would stand among their messages.
    !isWithin(hullOf(stands), line.a) &&
    stands.every((stand) => stand === owner || distanceToSegment(stand, line) >= sizes.reach + sizes.air) &&
    stands.every((stand) => !isElsewhere(stand) || distance(stand, line.a) > distance(owner, line.a)) &&
    cards.every((card) => card.owner === owner || isClearOf(card, card.owner)) &&
    shops.every((other) => boxesOf(other).every((box) => isClearOf(box, other.owner))) &&
    [...(standing.spacing === "cramped" ? [] : links), ...shops.map(lineOf)].every(
      (other) => !segmentsCross(line, other),
    )
  );
}
