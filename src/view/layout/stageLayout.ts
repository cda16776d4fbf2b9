/** Lays out the stage, the main diagram of replicas, clients and links. The result does not depend on time. */

import { type Address, type ClientId, CONTROLLER, isClient, type ReplicaId } from "../../base/ids.ts";
import type { CountdownBox, InSyncOutline } from "./controllerOverlays.ts";
import type { withDistantLinks } from "./distantLinks.ts";
import { findBestFit, type StageFit, withCards } from "./fitToViewport.ts";
import { findBestFreeBox, isBoxFree, type Obstacles, withBoxes } from "./freeSpace.ts";
import {
  type Box,
  boxCentredAt,
  type Circle,
  centreOf,
  clampBetween,
  distance,
  distanceToBox,
  distanceToSegment,
  gapBetween,
  inflateBox,
  type Point,
  pointsAround,
  type Segment,
  segmentsOf,
} from "./geometry.ts";
import {
  type AnchoredBox,
  type CardPlacement,
  candidateBoxesAround,
  clientBoxes,
  type ReplicaPosition,
  replicaDisc,
} from "./labelPlacement.ts";
import { type LinkLayout, placeRegionDistances, withLabels } from "./linkLabels.ts";
import {
  type DrawnLink,
  flattenPath,
  type LinkPath,
  reversePath,
  routeLink,
  withPartitionCrossing,
} from "./linkPaths.ts";
import type { withNonVoters } from "./nonVoterPlacement.ts";
import type { computePartitionBoundary, PartitionBoundary } from "./partitionBoundary.ts";
import { placeClientsForPartition } from "./partitionedClients.ts";
import { partitionGroupIndex } from "./partitionGroups.ts";
import { placeRegions, type RegionOutline } from "./regionOutlines.ts";
import { membersKey, nonVotersKey, type StageInput } from "./stageInput.ts";
import { CARD_LINE_HEIGHT, type StageSize, withLargeLogs } from "./stageSizes.ts";
import type { fitStretchedRing, withDraggedReplica } from "./stretchedRing.ts";
import { placeTag } from "./tagPlacement.ts";

export interface ReplicaLayout extends ReplicaPosition {
  readonly card: CardPlacement;
  /** Box for the badge that lists the machine's faults. Undefined if there are none. */
  readonly plate: AnchoredBox | undefined;
  /** Radius of the touch target. */
  readonly touch: number;
}

export interface ClientLayout {
  readonly clientId: ClientId;
  /** The replica beside which the client stands: its home, or one on its own side of a partition. */
  readonly anchor: ReplicaId;
  readonly pill: Box;
  /** Box for the text about the client's last request. Undefined if that text only appears on demand. */
  readonly label: Box | undefined;
  /** The edge of the client's box at which the label starts, so that it extends towards the replica. */
  readonly align: "start" | "end";
  /** Width of the margin that also reacts to touch. */
  readonly touch: number;
}

/** The position of every element, in stage units. */
export interface StageLayout extends Pick<StageFit, "field" | "sizes" | "mapScale" | "controller"> {
  readonly size: StageSize;
  readonly replicas: readonly ReplicaLayout[];
  /** Replicas that a lesson mentions before they join. */
  readonly outlines?: readonly ReplicaLayout[];
  readonly clients: readonly ClientLayout[];
  /** True if the clients are in side columns, where their links are only drawn on demand. */
  readonly isCrowd: boolean;
  readonly links: readonly LinkLayout[];
  readonly wall: PartitionBoundary | undefined;
  /** Box for the partition's tag and heal button. Undefined if it would cover something. */
  readonly tag: Box | undefined;
  /** The line of a partition that has healed. */
  readonly healed: PartitionBoundary | undefined;
  readonly regions: readonly RegionOutline[];
  readonly inSync?: InSyncOutline;
  readonly countdowns?: readonly CountdownBox[];
  /** Everything that is always drawn, for overlays that need to find free space. */
  readonly taken: Obstacles;
  /** The path of messages between two replicas or clients; undefined when one of them is not on the stage. */
  readonly pathBetween: (from: Address, to: Address) => LinkPath | undefined;
}

/** Caches the result of {@link findBestFit}, which is the slowest step and does not depend on partitions. */
let last: { readonly key: string; readonly fit: StageFit } | undefined;
/** Caches the same layout with the non-voters added. */
let lastWhole: typeof last;

function cachedFit(size: StageSize, cast: StageInput, late: LazyLayoutSteps | undefined): StageFit {
  const key = membersKey(size, cast);
  if (last?.key !== key)
    last = { key, fit: ((cast.far || cast.controller) && late ? late.farFit : findBestFit)(size, cast) };
  if (late === undefined) return last.fit;
  const wholeKey = `${key} ${nonVotersKey(cast)} ${cast.feeder}`;
  if (lastWhole?.key !== wholeKey) lastWhole = { key: wholeKey, fit: late.withOutside(size, cast, last.fit) };
  return lastWhole.fit;
}

/** Links from the leader to the non-voters, except those that are removed and down. */
function outsideLinks({ stands }: StageFit, { feeder, outside = [] }: StageInput): StageFit["links"] {
  const a = stands.find(({ replicaId }) => replicaId === feeder);
  const isFed = (b: ReplicaPosition) => outside.some(({ replicaId, isSpent }) => replicaId === b.replicaId && !isSpent);
  return a === undefined
    ? []
    : stands.flatMap((b) =>
        b.own && b !== a && isFed(b) ? [a.replicaId < b.replicaId ? { a, b } : { a: b, b: a }] : [],
      );
}

/** The layout steps that are loaded lazily through `fullLayout.ts`. */
interface LazyLayoutSteps {
  readonly farFit: typeof fitStretchedRing;
  readonly withHeld: typeof withDraggedReplica;
  readonly withFarLinks: typeof withDistantLinks;
  readonly withOutside: typeof withNonVoters;
  readonly wallBetween: typeof computePartitionBoundary;
}

/** How far a client's status icon sticks out from its corner. */
const STATUS_ICON_OVERHANG = 10;

/** Computes the layout. Partition lines, distant replicas and non-voters are only laid out if `late` is given. */
export function computeStageLayout(
  size: StageSize,
  cast: StageInput,
  late?: LazyLayoutSteps,
  fit: StageFit = cachedFit(size, cast, late),
): StageLayout {
  const told = withEnlargedCards(fit, cast);
  const resting = {
    ...told,
    shops: placeClientsForPartition(size, told, cast),
    links: [...told.links, ...outsideLinks(told, cast)],
  };
  const placed = late?.withHeld(size, cast, resting) ?? resting;
  const { field, sizes, mapScale, stands, cards, shops, controller } = placed;
  const isCrowd = placed.seating === "columns";
  const isOverWindow = sizes.scope === "window";
  const bare = linksOf(placed, cast, createPathLookup(size, placed, [], []));
  const standing: Obstacles = {
    size,
    discs: stands.map((stand) => replicaDisc(stand, sizes)),
    boxes: [...cards, ...shops.flatMap(clientBoxes), ...(controller ? [controller] : [])],
    walls: [],
    links: bare.flatMap(({ from, path }) => (isCrowd && isClient(from) ? [] : flattenPath(path))),
  };
  const wall = late?.wallBetween(cast.groups, placed, bare, standing);
  const healed = cast.groups.length > 0 ? undefined : late?.wallBetween(cast.healed ?? [], placed, bare, standing);
  const signs = shops.map(({ pill }) => inflateBox(pill, STATUS_ICON_OVERHANG));
  // Omit the tag while a results window is open, because that panel has its own heal button.
  const tag = wall === undefined || isOverWindow ? undefined : placeTag(wall.lines, withBoxes(standing, signs));
  const lines = wall?.lines.flatMap(segmentsOf) ?? [];
  const walled = withBoxes({ ...standing, walls: [...lines, ...(wall?.marks.flatMap(segmentsOf) ?? [])] }, [tag]);
  const pathBetween = createPathLookup(size, placed, lines, cast.groups);
  const drawn = linksOf(placed, cast, pathBetween);
  const gaps = placeRegionDistances(drawn, cast, walled);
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
  // The response arrow may run down from any replica, so labels avoid those strips if they can.
  const arrows = isOverWindow ? replicas.map(({ x, y }) => ({ x, y, width: 1, height: size.height })) : [];
  const links = withLabels(drawn, { ...distances, taken }, arrows);
  const clients = clientsOf(placed, replicas);
  return {
    size,
    field,
    sizes,
    mapScale,
    controller,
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

/** Candidate enlargements for a log that the narration refers to, best first. */
const LOG_WIDTH_FACTORS = [1.5, 1.25, 1];
const MIN_READABLE_CELL_WIDTH = 12;

/** Extra card space for reporting lost writes, on one line or two. */
const LOSS_NOTE_SIZES = [
  { width: 290, height: CARD_LINE_HEIGHT },
  { width: 200, height: 2 * CARD_LINE_HEIGHT },
];

/** Enlarges the cards that the narration refers to in the simple view, as far as they fit. */
function withEnlargedCards(usual: StageFit, { readsLogs, loser }: StageInput): StageFit {
  const isTold = readsLogs === true || loser !== undefined;
  if (!isTold || usual.sizes.detail !== "plain" || usual.sizes.isTerse) return usual;
  const large = LOG_WIDTH_FACTORS.map((wider) => withLargeLogs(usual.sizes, wider)).filter(
    ({ cellWidth }) => cellWidth >= MIN_READABLE_CELL_WIDTH,
  );
  // A link may temporarily run under an enlarged card, except on a region map.
  const spacing = usual.shape === "map" ? usual.spacing : "tight";
  for (const sizes of [...(readsLogs === true ? large : []), usual.sizes]) {
    const { card } = sizes;
    const longer = LOSS_NOTE_SIZES.map(({ width, height }) => ({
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

/** In a row, only links between neighbours are drawn, because the others would run through replicas. */
function linksOf(
  { links, stands, shops, shape, sizes }: StageFit,
  { ring, outside = [] }: StageInput,
  pathBetween: StageLayout["pathBetween"],
): readonly DrawnLink[] {
  const isDirect = (link: StageFit["links"][number]) =>
    stands.every((stand) => stand === link.a || stand === link.b || distanceToSegment(stand, link) > sizes.reach);
  const members = [...ring, ...outside.flatMap(({ replicaId, isRemoved }) => (isRemoved ? [] : replicaId))];
  const ends = [
    ...links.filter((link) => shape !== "row" || isDirect(link)).map(({ a, b }) => [a.replicaId, b.replicaId] as const),
    // These have no path in a cluster without a controller.
    ...members.map((id) => [id, CONTROLLER] as const),
    ...shops.map(({ clientId, owner }) => [clientId, owner.replicaId] as const),
  ];
  return ends.flatMap(([from, to]) => {
    const path = pathBetween(from, to);
    return path === undefined ? [] : [{ from, to, path }];
  });
}

/** Approximates a wide box, plus a margin of `air`, by a row of circles. */
function discsOver({ x, y, width, height }: Box, air: number): readonly Circle[] {
  const gaps = Math.ceil(width / Math.max(1, height));
  return Array.from({ length: gaps + 1 }, (_, at) => ({
    x: x + height / 2 + ((width - height) * at) / gaps,
    y: y + height / 2,
    radius: height / 2 + air,
  }));
}

/** Returns a function for the path between two figures. It computes each path once, when it is needed. */
function createPathLookup(
  size: StageSize,
  { stands, cards, shops, sizes, seating, controller }: StageFit,
  walls: readonly Segment[],
  groups: StageInput["groups"],
): StageLayout["pathBetween"] {
  const discs = new Map<Address, Circle>(stands.map((stand) => [stand.replicaId, replicaDisc(stand, sizes)]));
  const ends = new Map<Address, Circle | Box>([
    ...discs,
    ...shops.map(({ clientId, pill }) => [clientId, pill] as const),
  ]);
  if (controller) ends.set(CONTROLLER, controller);
  const known = new Map<string, LinkPath>();
  return (from, to) => {
    const name = `${from}-${to}`;
    if (known.has(name)) return known.get(name);
    const [first, second] = inOrder(from, to);
    const [a, b] = [ends.get(first), ends.get(second)];
    if (a === undefined || b === undefined || a === b) return undefined;
    // Leave space for a partition line between a glyph and a passing link.
    const others = [...discs.values()].flatMap((disc) =>
      disc === a || disc === b ? [] : [{ ...disc, radius: disc.radius + sizes.air }],
    );
    // Non-voters are placed last, so their links must route around the existing cards and clients.
    if (!isClient(first) && stands.some(({ replicaId, own }) => own && (replicaId === from || replicaId === to)))
      others.push(...[...cards, ...shops.map(({ pill }) => pill)].flatMap((box) => discsOver(box, sizes.air)));
    const isOneSide = partitionGroupIndex(groups, from) === partitionGroupIndex(groups, to);
    // A curve must stay on the stage, and a link within one group must not cross the partition line.
    const isAllowed = (bent: LinkPath) =>
      flattenPath(bent).every(({ b: { x, y } }) => Math.min(x, y, size.width - x, size.height - y) >= 0) &&
      !(isOneSide && withPartitionCrossing(bent, walls).wallAt !== undefined);
    // The partition line ignores the links of clients in columns, so it may cross one without blocking its messages.
    const passes = seating === "columns" && isClient(first) && isOneSide;
    const path = withPartitionCrossing(routeLink(a, b, others, sizes.linkGap, isAllowed), passes ? [] : walls);
    return known.set(`${first}-${second}`, path).set(`${second}-${first}`, reversePath(path)).get(name);
  };
}

/** Touch target sizes where space allows: a replica's minimum radius and a client's maximum margin. */
const TOUCH = { replica: 22, client: 8 };

const PLATE_HEIGHT = 24;
const SIGN = { width: 32, height: PLATE_HEIGHT };
/** Candidate badge widths, down to the icon alone. */
const BADGE_WIDTHS = [320, 240, 170, SIGN.width];

/** Falls back to the icon alone anywhere near the glyph, and finally to the glyph's edge. */
function placeFaultBadge(owner: ReplicaPosition, placed: StageFit, taken: Obstacles): AnchoredBox {
  const spots = BADGE_WIDTHS.flatMap((width) => candidateBoxesAround(owner, { width, height: PLATE_HEIGHT }, placed));
  const signAt = (centre: Point): AnchoredBox => ({ ...boxCentredAt(centre, SIGN), side: "beside", align: "middle" });
  const { reach } = placed.sizes;
  const near = [20, 28, 36].flatMap((away) => pointsAround(owner, reach + away, 8).map(signAt));
  return [...spots, ...near].find((spot) => isBoxFree(spot, taken)) ?? signAt({ x: owner.x + reach, y: owner.y });
}

function replicasOf(placed: StageFit, { faulty = [] }: StageInput, around: Obstacles): readonly ReplicaLayout[] {
  const { stands, cards, shops, sizes } = placed;
  let taken: Obstacles = { ...around, walls: [] };
  return cards.map((card) => {
    const { owner } = card;
    const plate = faulty.includes(owner.replicaId) ? placeFaultBadge(owner, placed, taken) : undefined;
    taken = withBoxes(taken, [plate]);
    const touch = Math.min(
      Math.max(TOUCH.replica, (owner.own ?? sizes).reach),
      ...stands.flatMap((other) => (other === owner ? [] : [distance(owner, other) / 2])),
      ...shops.map(({ pill }) => distanceToBox(owner, pill)),
    );
    return { ...owner, card, plate, touch };
  });
}

function clientsOf({ shops }: StageFit, replicas: readonly ReplicaLayout[]): readonly ClientLayout[] {
  return shops.map(({ clientId, owner, pill, label }) => {
    const room = Math.min(
      ...shops.flatMap((other) => (other.pill === pill ? [] : [gapBetween(pill, other.pill) / 2])),
      // The margin has corners, which reach further than its sides.
      ...replicas.map((replica) => (distanceToBox(replica, pill) - replica.touch) / Math.SQRT2),
    );
    const align = centreOf(pill).x < owner.x ? "start" : "end";
    return {
      clientId,
      anchor: owner.replicaId,
      pill,
      label,
      align,
      touch: clampBetween(0, Math.floor(room), TOUCH.client),
    };
  });
}

/** Candidate gaps between a glyph and a box next to it. */
const GLYPH_GAPS = [4, 20, 40];
/** A box must be this many times closer to its replica than to any other, so that it clearly belongs to one. */
const OWNER_DISTANCE_RATIO = 1.4;

/** Finds a free box next to a replica, preferably above it, that is clear of `others`. */
export function findSpaceBeside(
  layout: StageLayout,
  at: ReplicaPosition,
  size: StageSize,
  others: readonly Box[],
): AnchoredBox | undefined {
  const taken = withBoxes({ ...layout.taken, walls: [] }, others);
  const spotsAt = (further: number) =>
    candidateBoxesAround(at, size, { ...layout, sizes: { ...layout.sizes, cardGap: further } }).toSorted(
      (a, b) => a.y - b.y,
    );
  const isOwn = (spot: AnchoredBox) =>
    layout.replicas.every(
      (other) =>
        other.replicaId === at.replicaId ||
        OWNER_DISTANCE_RATIO * distance(at, centreOf(spot)) < distance(other, centreOf(spot)),
    );
  return GLYPH_GAPS.map((further) => findBestFreeBox(spotsAt(further).filter(isOwn), taken)).find(
    (spot) => spot !== undefined,
  );
}

/** The key of the link between two replicas or clients, which is the same for both directions. */
export function undirectedLinkKey(a: Address, b: Address): string {
  const [first, second] = inOrder(a, b);
  return `${first}-${second}`;
}

/** Two replicas or clients in the order in which their link is drawn: clients first, and else by id. */
function inOrder(a: Address, b: Address): readonly [Address, Address] {
  const isFirst = isClient(a) === isClient(b) ? a < b : isClient(a);
  return isFirst ? [a, b] : [b, a];
}
