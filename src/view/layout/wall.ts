/**
 * The wall of a partition: the border between all that belongs to one side and all that belongs to another. It cuts each
 * link between two sides and no other. Where sides are interleaved there is no such line: each cut link gets a short wall.
 */
import type { Address } from "../../base/ids.ts";
import { boxesOf, type ShopPlace } from "./belongings.ts";
import { CROWD } from "./clientColumns.ts";
import type { StageFit } from "./fit.ts";
import type { Occupied } from "./freeRoom.ts";
import {
  type Box,
  cornersOf,
  distanceToSegment,
  inflated,
  moved,
  type Point,
  pointsAlong,
  pointsAround,
  type Segment,
  segmentMeetsBox,
  segmentsCross,
  segmentsOf,
  within,
} from "./geometry.ts";
import { groupOf } from "./groups.ts";
import { type DrawnLink, headingOn, pointOn, straightPieces, withFirstWall } from "./linkPaths.ts";
import { WALL_EDGES } from "./stageSizes.ts";
import { borderBetween, type Site } from "./wallBorder.ts";

export interface Wall {
  /** Lines from edge to edge of the stage. Three of them may meet. */
  readonly lines: readonly (readonly Point[])[];
  /** Short walls across the cut links of interleaved groups, and across the line of a client that is cut off. */
  readonly marks: readonly (readonly Point[])[];
  /** Width without the edges. */
  readonly width: number;
}

const THINNEST = 4;
/** Distance between the points by which an outline is known. */
const FINE = 5;
/** Lengths of a short wall, and the shares of a link's length at which it may be, the best first. */
const MARKS = [46, 30, 20];
const SHARES = [0.5, 0.44, 0.56, 0.38, 0.62];

/** The wall between the `groups` of a partition; undefined when it cuts none of the `links`, drawn or not. */
export function wallBetween(
  groups: readonly (readonly Address[])[],
  fit: StageFit,
  links: readonly DrawnLink[],
  taken: Occupied,
): Wall | undefined {
  const sideOf = (address: Address) => groupOf(groups, address);
  // The lines of clients in columns are not drawn.
  const isOfShop = ({ from }: DrawnLink) => fit.shops.some(({ clientId }) => clientId === from);
  const drawn = fit.seating === "columns" ? links.filter((link) => !isOfShop(link)) : links;
  const isCut = ({ from, to }: DrawnLink) => sideOf(from) !== sideOf(to);
  if (!links.some(isCut)) return undefined;
  const cut = drawn.filter(isCut);
  const width = within(5, 11 * fit.sizes.scale, 14);
  const between = cut.filter((link) => !isOfShop(link));
  const whole = drawn.filter((link) => !between.includes(link));
  const bandOf = (placed: StageFit) => bandBetween(sideOf, placed, between, whole, taken, width);
  // A few clients in columns are walled in with their side like any others, where the wall has room for that.
  const isFew = fit.seating === "columns" && fit.shops.length < CROWD;
  const around = isFew ? bandOf({ ...fit, seating: "between" }) : undefined;
  const band = fit.shape === "row" ? undefined : (around ?? bandOf(fit));
  const marked = band === undefined ? cut : cut.filter(isOfShop);
  const marks = marked.flatMap((link) => markAcross(link, band?.width ?? width, taken));
  return { lines: [], width, ...band, marks };
}

/** A wall through the links `between` the sides and past all that stay `whole`; undefined where there is no such line. */
function bandBetween(
  sideOf: (address: Address) => number,
  fit: StageFit,
  between: readonly DrawnLink[],
  whole: readonly DrawnLink[],
  { size }: Occupied,
  widest: number,
): Omit<Wall, "marks"> | undefined {
  const ways = whole.map(({ to, path }) => ({ side: sideOf(to), pieces: straightPieces(path) }));
  const isInterleaved = ways.some((one) =>
    ways.some((other) => one.side < other.side && meet(one.pieces, other.pieces)),
  );
  if (between.length === 0 || isInterleaved) return undefined;
  const { stands, cards, sizes, field } = fit;
  const shops: readonly ShopPlace[] = fit.seating === "columns" ? [] : fit.shops;
  const on = (side: number, points: readonly Point[]) => points.map(({ x, y }): Site => ({ x, y, side }));
  // Points at even distances may miss a corner, which a wall would then graze.
  const outline = (box: Box) => [...cornersOf(box), ...pointsAlong([...cornersOf(box), box], FINE)];
  const sites = [
    ...stands.flatMap((stand) => on(sideOf(stand.replicaId), pointsAround(stand, (stand.own ?? sizes).reach, FINE))),
    ...cards.flatMap((card) => on(sideOf(card.owner.replicaId), outline(card))),
    ...shops.flatMap((shop) => on(sideOf(shop.owner.replicaId), boxesOf(shop).flatMap(outline))),
    ...ways.flatMap(({ side, pieces }) => pieces.flatMap(({ a, b }) => on(side, pointsAlong([a, b], FINE)))),
  ];
  const step = Math.max(FINE, (size.width + size.height) / 250);
  // A wall ends beyond the edge of the stage, or before the columns of clients.
  const stage = inflated({ x: 0, y: 0, width: size.width, height: size.height }, 3 * step);
  const frame = fit.seating === "columns" ? { ...stage, x: field.x + 4, width: field.width - 8 } : stage;
  const { lines, room } = borderBetween(sites, frame, step, 2 * sizes.air);
  const walls = lines.flatMap(segmentsOf);
  const width = Math.min(widest, 2 * room - WALL_EDGES);
  const isRight =
    width >= THINNEST &&
    between.every(({ path }) => withFirstWall(path, walls).wallAt !== undefined) &&
    ways.every(({ pieces }) => !meet(pieces, walls));
  return isRight ? { lines, width } : undefined;
}

function meet(some: readonly Segment[], others: readonly Segment[]): boolean {
  return some.some((one) => others.some((other) => segmentsCross(one, other)));
}

/** A short wall at right angles to a link; none where it would touch something. */
function markAcross({ path }: DrawnLink, width: number, { discs, boxes }: Occupied): readonly (readonly Point[])[] {
  const half = (width + WALL_EDGES) / 2;
  const marks = MARKS.flatMap((length) =>
    SHARES.map((share): Segment => {
      const [at, { x, y }] = [pointOn(path, share), headingOn(path, share)];
      return { a: moved(at, { x: -y, y: x }, length / 2), b: moved(at, { x: y, y: -x }, length / 2) };
    }),
  );
  const mark = marks.find(
    (one) =>
      boxes.every((box) => !segmentMeetsBox(one, inflated(box, half))) &&
      discs.every((disc) => distanceToSegment(disc, one) >= disc.radius + half),
  );
  return mark === undefined ? [] : [[mark.a, mark.b]];
}
