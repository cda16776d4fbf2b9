/**
 * Computes the line drawn for a network partition. It crosses every link between groups and no other. If the groups are
 * interleaved, no such line exists, and each blocked link gets a short mark instead.
 */
import { type Address, CONTROLLER, isClient } from "../../../base/ids.ts";
import {
  type Box,
  centreOf,
  clampBetween,
  cornersOf,
  distance,
  inflateBox,
  movePoint,
  type Point,
  pointsAlong,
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
import type { StageFigures } from "../stage/arrangeBoxes.ts";
import { CLIENT_COLUMN_WIDTH, measureClientRow } from "../stage/clientSlots.ts";
import type { Obstacles } from "../stage/freeSpace.ts";
import { PARTITION_EDGE_WIDTH, type StageSize } from "../stage/stageSizes.ts";
import { partitionGroupIndex } from "./partitionGroups.ts";
import { placeTag } from "./tagPlacement.ts";
import { traceVoronoiBorder, type VoronoiSite } from "./voronoiBorder.ts";

export interface PartitionBoundary {
  /** Lines from edge to edge of the stage. Three of them may meet. */
  readonly lines: readonly (readonly Point[])[];
  /** Short marks across the blocked links of interleaved groups and isolated clients. */
  readonly marks: readonly (readonly Point[])[];
  /** Width without the edges. */
  readonly width: number;
  /** The box of the word "partition", on a line. Undefined if it would cover something. */
  readonly label: Box | undefined;
}

/** The label with the partition's age, and without. */
export const PARTITION_LABEL_SIZES = [
  { width: 116, height: 18 },
  { width: 62, height: 18 },
] as const;

const MIN_WIDTH = 4;
/** Distance between the points sampled along an element's outline. */
const SAMPLE_SPACING = 5;
/** Candidate lengths and positions for a short mark, best first. */
const MARK_LENGTHS = [46, 30, 20];
const MARK_POSITIONS = [0.5, 0.44, 0.56, 0.38, 0.62];

/** Returns undefined if the partition blocks none of `links`, whether or not they are drawn. */
export function computePartitionBoundary(
  groups: readonly (readonly Address[])[],
  figures: StageFigures,
  links: readonly DrawnLink[],
  obstacles: Obstacles,
): PartitionBoundary | undefined {
  const sideOf = (address: Address) => partitionGroupIndex(groups, address);
  // The lines of clients at the edges are not drawn.
  const isClientLink = ({ from }: DrawnLink) => isClient(from);
  const drawnLinks = figures.clientPlaces !== "beside" ? links.filter((link) => !isClientLink(link)) : links;
  const isSevered = ({ from, to }: DrawnLink) => sideOf(from) !== sideOf(to);
  if (!links.some(isSevered)) return undefined;
  const severedLinks = drawnLinks.filter(isSevered);

  const width = clampBetween(5, figures.sizes.linkLength / 8, 14);
  const severedReplicaLinks = severedLinks.filter((link) => !isClientLink(link));
  const intactLinks = drawnLinks.filter((link) => !severedReplicaLinks.includes(link));
  const computeBand = (regions: StageFigures["regions"]) =>
    continuousBoundary(sideOf, { ...figures, regions }, severedReplicaLinks, intactLinks, width);
  // The line runs between the regions' boxes if it can, and otherwise through them.
  const band = computeBand(figures.regions) ?? (figures.regions.length > 0 ? computeBand([]) : undefined);
  const markedLinks = band === undefined ? severedLinks : severedLinks.filter(isClientLink);
  const marks = markedLinks.flatMap((link) => crossingMark(link, band?.width ?? width, obstacles));
  const label = placeTag(listLabelPoints(band?.lines ?? [], obstacles.size), obstacles, PARTITION_LABEL_SIZES);
  return { lines: [], width, ...band, marks, label };
}

/** The label stands near an end of a line, where few links cross it, or else at a side of the stage. */
function listLabelPoints(lines: PartitionBoundary["lines"], size: StageSize): readonly Point[] {
  const middle = centreOf({ x: 0, y: 0, ...size });
  const inset = PARTITION_LABEL_SIZES[0].width / 2 + 4;
  const sides = [inset, size.width - inset].map((x) => [0, size.height].map((y) => ({ x, y })));
  return [
    ...lines.flat().sort((a, b) => distance(b, middle) - distance(a, middle)),
    ...sides.flatMap((side) => pointsAlong(side, SAMPLE_SPACING)),
  ];
}

/** Finds a line that crosses all links in `severedReplicaLinks` and none in `intactLinks`, if one exists. */
function continuousBoundary(
  sideOf: (address: Address) => number,
  { size, sizes, replicas, clients, clientPlaces, controller, regions }: StageFigures,
  severedReplicaLinks: readonly DrawnLink[],
  intactLinks: readonly DrawnLink[],
  widest: number,
): Pick<PartitionBoundary, "lines" | "width"> | undefined {
  const intactPaths = intactLinks.map(({ to, path }) => ({ side: sideOf(to), segments: flattenPath(path) }));
  const isInterleaved = intactPaths.some((path) =>
    intactPaths.some((otherPath) => path.side < otherPath.side && doSegmentsCross(path.segments, otherPath.segments)),
  );
  if (severedReplicaLinks.length === 0 || isInterleaved) return undefined;
  const toSites = (side: number, points: readonly Point[]) => points.map(({ x, y }): VoronoiSite => ({ x, y, side }));
  // Add the corners, which evenly spaced samples could miss and the line would then clip.
  const outline = (box: Box) => [...cornersOf(box), ...pointsAlong([...cornersOf(box), box], SAMPLE_SPACING)];
  const sites = [
    ...replicas.flatMap(({ replicaId, box }) => toSites(sideOf(replicaId), outline(inflateBox(box, 1)))),
    ...(controller ? toSites(sideOf(CONTROLLER), outline(controller)) : []),
    ...regions.flatMap(({ replicas: ids, box }) => {
      const [side, ...otherSides] = new Set(ids.map(sideOf));
      return side === undefined || otherSides.length > 0
        ? []
        : toSites(side, outline(inflateBox(box, -PARTITION_EDGE_WIDTH)));
    }),
    ...(clientPlaces === "beside" ? clients : []).flatMap(({ anchorReplica, box }) =>
      toSites(sideOf(anchorReplica), outline(box)),
    ),
    ...intactPaths.flatMap(({ side, segments }) =>
      segments.flatMap(({ a, b }) => toSites(side, pointsAlong([a, b], SAMPLE_SPACING))),
    ),
  ];
  const step = Math.max(SAMPLE_SPACING, (size.width + size.height) / 250);
  // The line ends beyond the stage's edge, or just short of the clients there.
  const stage = inflateBox({ x: 0, y: 0, width: size.width, height: size.height }, 3 * step);
  const frame = {
    ...stage,
    ...(clientPlaces === "columns" && { x: CLIENT_COLUMN_WIDTH, width: size.width - 2 * CLIENT_COLUMN_WIDTH }),
    ...(clientPlaces === "row" && { height: size.height - measureClientRow(sizes) - stage.y }),
  };
  const { lines, clearance } = traceVoronoiBorder(sites, frame, step, widest / 2 + PARTITION_EDGE_WIDTH);
  const boundarySegments = lines.flatMap(segmentsOf);
  const width = Math.min(widest, 2 * clearance - PARTITION_EDGE_WIDTH);
  const isValid =
    width >= MIN_WIDTH &&
    severedReplicaLinks.every(
      ({ path }) => withPartitionCrossing(path, boundarySegments).partitionFraction !== undefined,
    ) &&
    intactPaths.every(({ segments }) => !doSegmentsCross(segments, boundarySegments));
  return isValid ? { lines, width } : undefined;
}

function doSegmentsCross(segments: readonly Segment[], otherSegments: readonly Segment[]): boolean {
  return segments.some((segment) => otherSegments.some((otherSegment) => segmentsCross(segment, otherSegment)));
}

/** Returns a short mark perpendicular to the link, or nothing if it would touch another element. */
function crossingMark({ path }: DrawnLink, width: number, { boxes }: Obstacles): readonly (readonly Point[])[] {
  const halfWidth = (width + PARTITION_EDGE_WIDTH) / 2;
  const marks = MARK_LENGTHS.flatMap((length) =>
    MARK_POSITIONS.map((fraction): Segment => {
      const [point, { x, y }] = [pointOnPath(path, fraction), headingOnPath(path, fraction)];
      return { a: movePoint(point, { x: -y, y: x }, length / 2), b: movePoint(point, { x: y, y: -x }, length / 2) };
    }),
  );
  const mark = marks.find((segment) =>
    boxes.every((box) => !segmentIntersectsBox(segment, inflateBox(box, halfWidth))),
  );
  return mark === undefined ? [] : [[mark.a, mark.b]];
}
