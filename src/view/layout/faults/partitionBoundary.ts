/**
 * Computes the line drawn for a network partition. It crosses every link between groups and no other. If the groups are
 * interleaved, no such line exists, and each blocked link gets a short mark instead.
 */
import { type Address, CONTROLLER } from "../../../base/ids.ts";
import {
  type Box,
  clampBetween,
  cornersOf,
  distanceToSegment,
  inflateBox,
  movePoint,
  type Point,
  pointsAlong,
  pointsAround,
  type Segment,
  segmentIntersectsBox,
  segmentsCross,
  segmentsOf,
} from "../geometry.ts";
import {
  type DrawnLink,
  flattenPath,
  headingOnPath,
  pointOnPath,
  withPartitionCrossing,
} from "../network/linkPaths.ts";
import { CLIENT_COLUMNS_THRESHOLD } from "../stage/clientColumns.ts";
import type { StageFit } from "../stage/fitToViewport.ts";
import type { Obstacles } from "../stage/freeSpace.ts";
import { type ClientPlacement, clientBoxes } from "../stage/labelPlacement.ts";
import { PARTITION_EDGE_WIDTH } from "../stage/stageSizes.ts";
import { partitionGroupIndex } from "./partitionGroups.ts";
import { traceVoronoiBorder, type VoronoiSite } from "./voronoiBorder.ts";

export interface PartitionBoundary {
  /** Lines from edge to edge of the stage. Three of them may meet. */
  readonly lines: readonly (readonly Point[])[];
  /** Short marks across the blocked links of interleaved groups and isolated clients. */
  readonly marks: readonly (readonly Point[])[];
  /** Width without the edges. */
  readonly width: number;
}

const MIN_WIDTH = 4;
/** Distance between the points sampled along an element's outline. */
const SAMPLE_SPACING = 5;
/** Candidate lengths and positions for a short mark, best first. */
const MARK_LENGTHS = [46, 30, 20];
const MARK_POSITIONS = [0.5, 0.44, 0.56, 0.38, 0.62];

/** Returns undefined if the partition blocks none of `links`, whether or not they are drawn. */
export function computePartitionBoundary(
  groups: readonly (readonly Address[])[],
  fit: StageFit,
  links: readonly DrawnLink[],
  taken: Obstacles,
): PartitionBoundary | undefined {
  const sideOf = (address: Address) => partitionGroupIndex(groups, address);
  // The lines of clients in columns are not drawn.
  const isClientLink = ({ from }: DrawnLink) => fit.shops.some(({ clientId }) => clientId === from);
  const drawn = fit.seating === "columns" ? links.filter((link) => !isClientLink(link)) : links;
  const isCut = ({ from, to }: DrawnLink) => sideOf(from) !== sideOf(to);
  if (!links.some(isCut)) return undefined;
  const cut = drawn.filter(isCut);
  const width = clampBetween(5, 11 * fit.sizes.scale, 14);
  const between = cut.filter((link) => !isClientLink(link));
  const whole = drawn.filter((link) => !between.includes(link));
  const bandOf = (placed: StageFit) => continuousBoundary(sideOf, placed, between, whole, taken, width);
  // With few clients in columns, try to keep each on its own side of the line.
  const isFew = fit.seating === "columns" && fit.shops.length < CLIENT_COLUMNS_THRESHOLD;
  const around = isFew ? bandOf({ ...fit, seating: "between" }) : undefined;
  // The line runs between the regions' boxes if it can, and otherwise through them.
  const band =
    fit.shape === "row"
      ? undefined
      : (around ?? bandOf(fit) ?? (fit.regionBoxes && bandOf({ ...fit, regionBoxes: undefined })));
  const marked = band === undefined ? cut : cut.filter(isClientLink);
  const marks = marked.flatMap((link) => markAcross(link, band?.width ?? width, taken));
  return { lines: [], width, ...band, marks };
}

/** Finds a line that crosses all links in `between` and none in `whole`, if one exists. */
function continuousBoundary(
  sideOf: (address: Address) => number,
  fit: StageFit,
  between: readonly DrawnLink[],
  whole: readonly DrawnLink[],
  { size }: Obstacles,
  widest: number,
): Omit<PartitionBoundary, "marks"> | undefined {
  const ways = whole.map(({ to, path }) => ({ side: sideOf(to), pieces: flattenPath(path) }));
  const isInterleaved = ways.some((one) =>
    ways.some((other) => one.side < other.side && anyCross(one.pieces, other.pieces)),
  );
  if (between.length === 0 || isInterleaved) return undefined;
  const { stands, cards, sizes, field } = fit;
  const shops: readonly ClientPlacement[] = fit.seating === "columns" ? [] : fit.shops;
  const on = (side: number, points: readonly Point[]) => points.map(({ x, y }): VoronoiSite => ({ x, y, side }));
  // Add the corners, which evenly spaced samples could miss and the line would then clip.
  const outline = (box: Box) => [...cornersOf(box), ...pointsAlong([...cornersOf(box), box], SAMPLE_SPACING)];
  const sites = [
    ...stands.flatMap((stand) =>
      on(sideOf(stand.replicaId), pointsAround(stand, (stand.own ?? sizes).reach, SAMPLE_SPACING)),
    ),
    ...(fit.controller ? on(sideOf(CONTROLLER), outline(fit.controller)) : []),
    ...(fit.regionBoxes ?? []).flatMap(({ replicas, box }) => {
      const [side, ...others] = new Set(replicas.map(sideOf));
      return side === undefined || others.length > 0 ? [] : on(side, outline(inflateBox(box, -PARTITION_EDGE_WIDTH)));
    }),
    ...cards.flatMap((card) => on(sideOf(card.owner.replicaId), outline(card))),
    ...shops.flatMap((shop) => on(sideOf(shop.owner.replicaId), clientBoxes(shop).flatMap(outline))),
    ...ways.flatMap(({ side, pieces }) => pieces.flatMap(({ a, b }) => on(side, pointsAlong([a, b], SAMPLE_SPACING)))),
  ];
  const step = Math.max(SAMPLE_SPACING, (size.width + size.height) / 250);
  // The line ends beyond the stage's edge, or just short of the client columns.
  const stage = inflateBox({ x: 0, y: 0, width: size.width, height: size.height }, 3 * step);
  const frame = fit.seating === "columns" ? { ...stage, x: field.x + 4, width: field.width - 8 } : stage;
  const { lines, room } = traceVoronoiBorder(sites, frame, step, widest / 2 + PARTITION_EDGE_WIDTH);
  const walls = lines.flatMap(segmentsOf);
  const width = Math.min(widest, 2 * room - PARTITION_EDGE_WIDTH);
  const isRight =
    width >= MIN_WIDTH &&
    between.every(({ path }) => withPartitionCrossing(path, walls).wallAt !== undefined) &&
    ways.every(({ pieces }) => !anyCross(pieces, walls));
  return isRight ? { lines, width } : undefined;
}

function anyCross(some: readonly Segment[], others: readonly Segment[]): boolean {
  return some.some((one) => others.some((other) => segmentsCross(one, other)));
}

/** Returns a short mark perpendicular to the link, or nothing if it would touch another element. */
function markAcross({ path }: DrawnLink, width: number, { discs, boxes }: Obstacles): readonly (readonly Point[])[] {
  const half = (width + PARTITION_EDGE_WIDTH) / 2;
  const marks = MARK_LENGTHS.flatMap((length) =>
    MARK_POSITIONS.map((share): Segment => {
      const [at, { x, y }] = [pointOnPath(path, share), headingOnPath(path, share)];
      return { a: movePoint(at, { x: -y, y: x }, length / 2), b: movePoint(at, { x: y, y: -x }, length / 2) };
    }),
  );
  const mark = marks.find(
    (one) =>
      boxes.every((box) => !segmentIntersectsBox(one, inflateBox(box, half))) &&
      discs.every((disc) => distanceToSegment(disc, one) >= disc.radius + half),
  );
  return mark === undefined ? [] : [[mark.a, mark.b]];
}
