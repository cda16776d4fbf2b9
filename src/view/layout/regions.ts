/** Regions as areas behind their replicas. The areas include the replicas' cards if they do not overlap then. */
import type { ReplicaId } from "../../base/ids.ts";
import type { Region } from "../../model/protocol/config.ts";
import type { Arranged } from "./belongings.ts";
import { bestFree, type Occupied, withBoxes } from "./freeRoom.ts";
import {
  type Box,
  boxAt,
  centroid,
  cornersOf,
  direction,
  distance,
  hullOf,
  inflated,
  isWithin,
  linesBetween,
  moved,
  type Point,
  pointsAlong,
  pointsAround,
  within,
} from "./geometry.ts";
import type { StageSize } from "./stageSizes.ts";

export interface RegionPlace {
  readonly name: string;
  readonly replicas: readonly ReplicaId[];
  /** Outline of the area: a convex polygon, without repeating the first point at the end. */
  readonly outline: readonly Point[];
  /** Room for the region's name, on the outline; undefined where the name would hide something. */
  readonly label: Box | undefined;
}

/** Usual distance from a glyph to the outline of its region, and that from a card. */
const ROOM = { glyph: 16, card: 10 };
/** Distance between the corners of a round outline, and between the places that are tried for a name. */
const STEP = 8;
/** Widths of the room for a name, the best first. A name that is longer than its room is shortened. */
const NAME_ROOMS = [140, 104, 76, 60];
/** Wider rooms, which are tried first for a name of more letters than this. */
const LONG_NAME = { letters: 14, rooms: [320, 240, 180] };
/** Distances from the outline, outwards and inwards, at which a name still belongs to its region. */
const OFF = [0, 13, -13];

/** The order of replicas around the ring: by id, but with the replicas of each region next to each other. */
export function ringOrder(ids: readonly ReplicaId[], regions: readonly Region[]): readonly ReplicaId[] {
  const order = new Set<ReplicaId>();
  for (const id of ids) {
    const region = regions.find(({ replicas }) => replicas.includes(id));
    for (const member of region?.replicas.toSorted((a, b) => a - b) ?? [id])
      if (ids.includes(member)) order.add(member);
  }
  return [...order];
}

/** The outline and the name of each region that has replicas on the stage. */
export function placeRegions(regions: readonly Region[], standing: Arranged, around: Occupied): readonly RegionPlace[] {
  const named = regions.filter(({ replicas }) => standing.stands.some(({ replicaId }) => replicas.includes(replicaId)));
  const roomy = named.map((region) => outlineOf(region, standing, around.size));
  const areApart = roomy.every((one, at) => roomy.slice(at + 1).every((other) => !overlap(one, other)));
  const outlines = areApart
    ? roomy
    : named.map((region) => outlineOf(region, standing, around.size, narrowRoom(standing)));
  let taken = around;
  return named.map(({ name, replicas }, at) => {
    const outline = outlines[at] ?? [];
    const label = labelOn(outline, name, taken);
    taken = withBoxes(taken, [label]);
    return { name, replicas, outline, label };
  });
}

/** The distance from glyph to outline that keeps regions apart: less than half of the narrowest gap. */
function narrowRoom({ stands, sizes }: Arranged): number {
  const gaps = linesBetween(stands.filter(({ own }) => own === undefined)).map(
    ({ a, b }) => distance(a, b) - 2 * sizes.reach,
  );
  return within(2, Math.min(...gaps) / 2 - 4, ROOM.glyph);
}

/** The outline around glyphs and cards; with `narrow`, at that distance around the glyphs alone. */
function outlineOf(
  { replicas }: Region,
  { cards, sizes }: Arranged,
  size: StageSize,
  narrow?: number,
): readonly Point[] {
  const points = cards
    .filter(({ owner }) => replicas.includes(owner.replicaId))
    .flatMap((card) => [
      ...pointsAround(card.owner, sizes.reach + (narrow ?? ROOM.glyph), STEP),
      ...(narrow === undefined ? cornersOf(inflated(card, ROOM.card)) : []),
    ]);
  return hullOf(points).map(({ x, y }) => ({ x: within(2, x, size.width - 2), y: within(2, y, size.height - 2) }));
}

function pointsOn(outline: readonly Point[]): readonly Point[] {
  return pointsAlong([...outline, ...outline.slice(0, 1)], STEP);
}

function overlap(one: readonly Point[], other: readonly Point[]): boolean {
  return pointsOn(one).some((point) => isWithin(other, point)) || other.some((point) => isWithin(one, point));
}

/** The room for a name on the outline, rather far from the middle of the stage, where messages run. */
function labelOn(outline: readonly Point[], name: string, taken: Occupied): Box | undefined {
  const [inside, own] = [centroid(taken.discs), centroid(outline)];
  const spots = pointsOn(outline).toSorted((a, b) => distance(b, inside) - distance(a, inside));
  const centres = OFF.flatMap((off) => spots.map((spot) => moved(spot, direction(own, spot), off)));
  for (const width of [...(name.length > LONG_NAME.letters ? LONG_NAME.rooms : []), ...NAME_ROOMS]) {
    const box = bestFree(
      centres.map((centre) => boxAt(centre, { width, height: 22 })),
      taken,
    );
    if (box !== undefined) return box;
  }
  return undefined;
}
