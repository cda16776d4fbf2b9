/** The layout of the stage, the picture of replicas and links. It depends on size, replicas and groups, not on time. */

import { type Address, type ClientId, isClient, type ReplicaId } from "../../base/ids.ts";
import { boxesOf, type CardPlace, discOf, type Spot, type Stand, spotsAround } from "./belongings.ts";
import type { farFit, withHeld } from "./farFit.ts";
import type { withFarLinks } from "./farLinks.ts";
import { bestFit, type StageFit, withCards } from "./fit.ts";
import { bestFree, isFree, type Occupied, withBoxes } from "./freeRoom.ts";
import {
  type Box,
  boxAt,
  type Circle,
  centreOf,
  distance,
  distanceToBox,
  distanceToSegment,
  gapBetween,
  inflated,
  type Point,
  pointsAround,
  type Segment,
  segmentsOf,
  within,
} from "./geometry.ts";
import { groupOf } from "./groups.ts";
import { distancesOf, type LinkPlace, withLabels } from "./linkLabels.ts";
import { type DrawnLink, type LinkPath, linkPath, reversed, straightPieces, withFirstWall } from "./linkPaths.ts";
import type { withOutside } from "./outside.ts";
import { placeRegions, type RegionPlace } from "./regions.ts";
import { seated } from "./seats.ts";
import { membersKey, outsideKey, type StageCast } from "./stageCast.ts";
import { LINE, type StageSize, withLargeLogs } from "./stageSizes.ts";
import type { Wall, wallBetween } from "./wall.ts";
import { placeTag } from "./wallTag.ts";

export interface ReplicaPlace extends Stand {
  readonly card: CardPlace;
  /** Room for the plate that names the faults of its machine; undefined without faults. */
  readonly plate: Spot | undefined;
  /** Radius of the touch target. */
  readonly touch: number;
}

export interface ClientPlace {
  readonly clientId: ClientId;
  /** The replica beside which the client stands: its home, or one on its own side of a partition. */
  readonly anchor: ReplicaId;
  readonly pill: Box;
  /** Room for the words of its last request; undefined when they appear only on request. */
  readonly label: Box | undefined;
  /** The edge of the pill at which these words begin, so that they extend towards the replica. */
  readonly align: "start" | "end";
  /** Width of the margin that also reacts to touch. */
  readonly touch: number;
}

/** The places of everything on the stage, in its units. */
export interface StageLayout extends Pick<StageFit, "field" | "sizes" | "mapScale"> {
  readonly size: StageSize;
  readonly replicas: readonly ReplicaPlace[];
  readonly clients: readonly ClientPlace[];
  /** True when the clients stand in columns. Their lines and messages are then drawn only on request. */
  readonly isCrowd: boolean;
  readonly links: readonly LinkPlace[];
  readonly wall: Wall | undefined;
  /** The wall's tag with its button; undefined where it would hide something. */
  readonly tag: Box | undefined;
  /** The wall of a cut that has already ended. */
  readonly healed: Wall | undefined;
  readonly regions: readonly RegionPlace[];
  /** All that is always drawn, for those who look for room on the stage. */
  readonly taken: Occupied;
  /** The path of messages between two replicas or clients; undefined when one of them is not on the stage. */
  readonly pathBetween: (from: Address, to: Address) => LinkPath | undefined;
}

/** The last result of {@link bestFit}, which takes most of the time and stays when the network is cut. */
let last: { readonly key: string; readonly fit: StageFit } | undefined;
/** That result with the replicas outside the ring. */
let lastWhole: typeof last;

function fitOf(size: StageSize, cast: StageCast, late: LateParts | undefined): StageFit {
  const key = membersKey(size, cast);
  if (last?.key !== key) last = { key, fit: (cast.far && late ? late.farFit : bestFit)(size, cast) };
  if (late === undefined) return last.fit;
  const wholeKey = `${key} ${outsideKey(cast)} ${cast.feeder}`;
  if (lastWhole?.key !== wholeKey) lastWhole = { key: wholeKey, fit: late.withOutside(size, cast, last.fit) };
  return lastWhole.fit;
}

/** The lines from the leader to the replicas outside the ring, except for those that are spent. */
function outsideLinks({ stands }: StageFit, { feeder, outside = [] }: StageCast): StageFit["links"] {
  const a = stands.find(({ replicaId }) => replicaId === feeder);
  const isFed = (b: Stand) => outside.some(({ replicaId, isSpent }) => replicaId === b.replicaId && !isSpent);
  return a === undefined
    ? []
    : stands.flatMap((b) =>
        b.own && b !== a && isFed(b) ? [a.replicaId < b.replicaId ? { a, b } : { a: b, b: a }] : [],
      );
}

/** The parts of the layout that `wholeLayout.ts` brings. */
interface LateParts {
  readonly farFit: typeof farFit;
  readonly withHeld: typeof withHeld;
  readonly withFarLinks: typeof withFarLinks;
  readonly withOutside: typeof withOutside;
  readonly wallBetween: typeof wallBetween;
}

/** Distance by which the sign of a client's last request juts out at a corner. */
const SHOP_SIGN = 10;

/** The layout for the replicas and clients in `cast`. Walls, far replicas and those outside the ring get a place only with `late`. */
export function stageLayout(size: StageSize, cast: StageCast, late?: LateParts): StageLayout {
  const told = withStory(fitOf(size, cast, late), cast);
  const resting = { ...told, shops: seated(size, told, cast), links: [...told.links, ...outsideLinks(told, cast)] };
  const placed = late?.withHeld(size, cast, resting) ?? resting;
  const { field, sizes, mapScale, stands, cards, shops } = placed;
  const isCrowd = placed.seating === "columns";
  const isOverWindow = sizes.scope === "window";
  const bare = linksOf(placed, pathsOf(size, placed, [], []));
  const standing: Occupied = {
    size,
    discs: stands.map((stand) => discOf(stand, sizes)),
    boxes: [...cards, ...shops.flatMap(boxesOf)],
    walls: [],
    links: bare.flatMap(({ from, path }) => (isCrowd && isClient(from) ? [] : straightPieces(path))),
  };
  const wall = late?.wallBetween(cast.groups, placed, bare, standing);
  const healed = cast.groups.length > 0 ? undefined : late?.wallBetween(cast.healed ?? [], placed, bare, standing);
  const signs = shops.map(({ pill }) => inflated(pill, SHOP_SIGN));
  // Above the window of a shop there is no tag: the button in the panel below ends the partition.
  const tag = wall === undefined || isOverWindow ? undefined : placeTag(wall.lines, withBoxes(standing, signs));
  const lines = wall?.lines.flatMap(segmentsOf) ?? [];
  const walled = withBoxes({ ...standing, walls: [...lines, ...(wall?.marks.flatMap(segmentsOf) ?? [])] }, [tag]);
  const pathBetween = pathsOf(size, placed, lines, cast.groups);
  const drawn = linksOf(placed, pathBetween);
  const gaps = distancesOf(drawn, cast, walled);
  const distances = late?.withFarLinks(drawn, cast, gaps) ?? gaps;
  const regions = placeRegions(isOverWindow ? [] : (cast.regions ?? []), placed, distances.taken);
  const named = withBoxes(
    distances.taken,
    regions.map(({ label }) => label),
  );
  const replicas = replicasOf(placed, cast, named);
  const taken = withBoxes(
    named,
    replicas.map(({ plate }) => plate),
  );
  // The arrow of an answer runs down from any replica, so labels keep off these ways where they can.
  const arrows = isOverWindow ? replicas.map(({ x, y }) => ({ x, y, width: 1, height: size.height })) : [];
  const links = withLabels(drawn, { ...distances, taken }, arrows);
  const clients = clientsOf(placed, replicas);
  return {
    size,
    field,
    sizes,
    mapScale,
    replicas,
    clients,
    isCrowd,
    links,
    wall,
    tag,
    healed,
    regions,
    taken,
    pathBetween,
  };
}

/** Factors for the width of a log that is to be read, the best first, and the least width of a cell with a digit. */
const WIDER = [1.5, 1.25, 1];
const READABLE = 12;

/** Room on a card for lost changes, which are a square each and a sentence: in one line, or in two. */
const LOSSES = [
  { width: 290, height: LINE },
  { width: 200, height: 2 * LINE },
];

/** The places with the larger cards that the story of the plain picture asks for, as far as they have room. */
function withStory(usual: StageFit, { readsLogs, loser }: StageCast): StageFit {
  const isTold = readsLogs === true || loser !== undefined;
  if (!isTold || usual.sizes.detail !== "plain" || usual.sizes.isTerse) return usual;
  const large = WIDER.map((wider) => withLargeLogs(usual.sizes, wider)).filter(
    ({ cellWidth }) => cellWidth >= READABLE,
  );
  // For the time of the story a link may run under a card, but not on a map.
  const spacing = usual.shape === "map" ? usual.spacing : "tight";
  for (const sizes of [...(readsLogs === true ? large : []), usual.sizes]) {
    const { card } = sizes;
    const longer = LOSSES.map(({ width, height }) => ({
      width: Math.max(card.width, width),
      height: card.height + height,
    }));
    for (const size of loser === undefined ? [card] : longer) {
      const told = withCards({ ...usual, sizes, spacing }, ({ replicaId }) => (replicaId === loser ? size : card));
      if (told !== undefined) return told;
    }
  }
  return usual;
}

/** The links that are drawn. In a row only neighbours have one, for the others would run through replicas. */
function linksOf(
  { links, stands, shops, shape, sizes }: StageFit,
  pathBetween: StageLayout["pathBetween"],
): readonly DrawnLink[] {
  const isDirect = (link: StageFit["links"][number]) =>
    stands.every((stand) => stand === link.a || stand === link.b || distanceToSegment(stand, link) > sizes.reach);
  const ends = [
    ...links.filter((link) => shape !== "row" || isDirect(link)).map(({ a, b }) => [a.replicaId, b.replicaId] as const),
    ...shops.map(({ clientId, owner }) => [clientId, owner.replicaId] as const),
  ];
  return ends.flatMap(([from, to]) => {
    const path = pathBetween(from, to);
    return path === undefined ? [] : [{ from, to, path }];
  });
}

/** A row of discs that covers a wide box, with `air` around it. */
function discsOver({ x, y, width, height }: Box, air: number): readonly Circle[] {
  const gaps = Math.ceil(width / Math.max(1, height));
  return Array.from({ length: gaps + 1 }, (_, at) => ({
    x: x + height / 2 + ((width - height) * at) / gaps,
    y: y + height / 2,
    radius: height / 2 + air,
  }));
}

/** Returns a function for the path between two figures. It computes each path once, when it is needed. */
function pathsOf(
  size: StageSize,
  { stands, cards, shops, sizes, seating }: StageFit,
  walls: readonly Segment[],
  groups: StageCast["groups"],
): StageLayout["pathBetween"] {
  const discs = new Map<Address, Circle>(stands.map((stand) => [stand.replicaId, discOf(stand, sizes)]));
  const ends = new Map<Address, Circle | Box>([
    ...discs,
    ...shops.map(({ clientId, pill }) => [clientId, pill] as const),
  ]);
  const known = new Map<string, LinkPath>();
  return (from, to) => {
    const name = `${from}-${to}`;
    if (known.has(name)) return known.get(name);
    const [first, second] = inOrder(from, to);
    const [a, b] = [ends.get(first), ends.get(second)];
    if (a === undefined || b === undefined || a === b) return undefined;
    // A wall has room between a glyph and a path that passes it.
    const others = [...discs.values()].flatMap((disc) =>
      disc === a || disc === b ? [] : [{ ...disc, radius: disc.radius + sizes.air }],
    );
    // Cards are placed before a newcomer is, so its copy goes around them, and around clients.
    if (!isClient(first) && stands.some(({ replicaId, own }) => own && (replicaId === from || replicaId === to)))
      others.push(...[...cards, ...shops.map(({ pill }) => pill)].flatMap((box) => discsOver(box, sizes.air)));
    const isOneSide = groupOf(groups, from) === groupOf(groups, to);
    // A bend stays on the stage, and takes no message of one side through the wall.
    const isAllowed = (bent: LinkPath) =>
      straightPieces(bent).every(({ b: { x, y } }) => Math.min(x, y, size.width - x, size.height - y) >= 0) &&
      !(isOneSide && withFirstWall(bent, walls).wallAt !== undefined);
    // A client in a column has no line, so the wall may cross the way to a replica of its own side. It stops nothing there.
    const passes = seating === "columns" && isClient(first) && isOneSide;
    const path = withFirstWall(linkPath(a, b, others, sizes.linkGap, isAllowed), passes ? [] : walls);
    return known.set(`${first}-${second}`, path).set(`${second}-${first}`, reversed(path)).get(name);
  };
}

/** Least radius of a replica's touch target, and the widest margin of a client's, where they have room. */
const TOUCH = { replica: 22, client: 8 };

const PLATE_HEIGHT = 24;
const SIGN = { width: 32, height: PLATE_HEIGHT };
/** Widths of the room for a plate, down to that for a sign alone. */
const PLATES = [320, 240, 170, SIGN.width];

/** Room for the plate of a replica. A sign alone may stand anywhere near the glyph, and without any room on its edge. */
function plateOf(owner: Stand, placed: StageFit, taken: Occupied): Spot {
  const spots = PLATES.flatMap((width) => spotsAround(owner, { width, height: PLATE_HEIGHT }, placed));
  const signAt = (centre: Point): Spot => ({ ...boxAt(centre, SIGN), side: "beside", align: "middle" });
  const { reach } = placed.sizes;
  const near = [20, 28, 36].flatMap((away) => pointsAround(owner, reach + away, 8).map(signAt));
  return [...spots, ...near].find((spot) => isFree(spot, taken)) ?? signAt({ x: owner.x + reach, y: owner.y });
}

function replicasOf(placed: StageFit, { faulty = [] }: StageCast, around: Occupied): readonly ReplicaPlace[] {
  const { stands, cards, shops, sizes } = placed;
  let taken: Occupied = { ...around, walls: [] };
  return cards.map((card) => {
    const { owner } = card;
    const plate = faulty.includes(owner.replicaId) ? plateOf(owner, placed, taken) : undefined;
    taken = withBoxes(taken, [plate]);
    const touch = Math.min(
      Math.max(TOUCH.replica, (owner.own ?? sizes).reach),
      ...stands.flatMap((other) => (other === owner ? [] : [distance(owner, other) / 2])),
      ...shops.map(({ pill }) => distanceToBox(owner, pill)),
    );
    return { ...owner, card, plate, touch };
  });
}

function clientsOf({ shops }: StageFit, replicas: readonly ReplicaPlace[]): readonly ClientPlace[] {
  return shops.map(({ clientId, owner, pill, label }) => {
    const room = Math.min(
      ...shops.flatMap((other) => (other.pill === pill ? [] : [gapBetween(pill, other.pill) / 2])),
      // The margin has corners, which reach further than its sides.
      ...replicas.map((replica) => (distanceToBox(replica, pill) - replica.touch) / Math.SQRT2),
    );
    const align = centreOf(pill).x < owner.x ? "start" : "end";
    return { clientId, anchor: owner.replicaId, pill, label, align, touch: within(0, Math.floor(room), TOUCH.client) };
  });
}

/** Distances from a glyph at which room beside it is looked for. */
const FURTHER = [4, 20, 40];
/** Factor by which such room is nearer to its replica than to any other: between two it would speak of both. */
const OWN = 1.4;

/** Room of this size beside a replica, rather above it, and off the `others`; undefined without room. */
export function roomBeside(layout: StageLayout, at: Stand, size: StageSize, others: readonly Box[]): Spot | undefined {
  const taken = withBoxes({ ...layout.taken, walls: [] }, others);
  const spotsAt = (further: number) =>
    spotsAround(at, size, { ...layout, sizes: { ...layout.sizes, cardGap: further } }).toSorted((a, b) => a.y - b.y);
  const isOwn = (spot: Spot) =>
    layout.replicas.every(
      (other) =>
        other.replicaId === at.replicaId || OWN * distance(at, centreOf(spot)) < distance(other, centreOf(spot)),
    );
  return FURTHER.map((further) => bestFree(spotsAt(further).filter(isOwn), taken)).find((spot) => spot !== undefined);
}

/** The key of the link between two replicas or clients, which is the same for both directions. */
export function linkName(a: Address, b: Address): string {
  const [first, second] = inOrder(a, b);
  return `${first}-${second}`;
}

/** Two replicas or clients in the order in which their link is drawn: clients first, and else by id. */
function inOrder(a: Address, b: Address): readonly [Address, Address] {
  const isFirst = isClient(a) === isClient(b) ? a < b : isClient(a);
  return isFirst ? [a, b] : [b, a];
}
