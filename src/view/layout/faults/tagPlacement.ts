/** Positions a tag on a line, such as a partition boundary. The tag shrinks to fit, or is omitted. */

import {
  type Box,
  boxCentredAt,
  clampBetween,
  direction,
  distanceToBox,
  inflateBox,
  type Point,
  pointsAlong,
  segmentsOf,
} from "../geometry.ts";
import { countLinksUnder, findBestFreeBox, isBoxFree, type Obstacles } from "../stage/freeSpace.ts";
import type { StageSize, StageSizes } from "../stage/stageSizes.ts";

/** Distance between the places that are tried along a line, and from the line to the places beside it. */
const STEP_PX = 16;
const Y_OFFSET = 26;
const X_GAP = 22;
const EDGE_MARGIN_PX = 4;

/** Places a tag of the first of `sizes` that fits on or beside `lines`, or at a side of the stage if there are none. */
export function placeTag(
  lines: readonly (readonly Point[])[],
  obstacles: Obstacles,
  sizes: readonly StageSize[],
): Box | undefined {
  const { width, height } = obstacles.size;
  const sides = [0, width].map((x) => [0, height].map((y) => ({ x, y })));
  const linePoints = (lines.length === 0 ? sides : lines)
    .flatMap((line) => pointsAlong(line, STEP_PX))
    .sort((a, b) => a.x - b.x);
  for (const size of sizes) {
    const offsetX = size.width / 2 + X_GAP;
    const offsets = [
      [0, 0],
      [0, -Y_OFFSET],
      [0, Y_OFFSET],
      [-offsetX, 0],
      [offsetX, 0],
    ] as const;
    const boxes = offsets
      .flatMap(([dx, dy]) => linePoints.map(({ x, y }) => boxCentredAt({ x: x + dx, y: y + dy }, size)))
      .map(({ x, y }) => ({
        ...size,
        x: Math.round(clampBetween(EDGE_MARGIN_PX, x, width - size.width - EDGE_MARGIN_PX)),
        y: Math.round(clampBetween(EDGE_MARGIN_PX, y, height - size.height - EDGE_MARGIN_PX)),
      }));
    const box = findBestFreeBox(boxes, obstacles);
    if (box !== undefined) return box;
  }
  return undefined;
}

export interface PartitionLabel extends Box {
  readonly showsAge: boolean;
  readonly textSize: number;
  /** The side of the box that faces the line. */
  readonly align: "start" | "center" | "end";
}

/** Widths of the word "partition" with and without an age, in multiples of the font size. */
const LABEL_WIDTHS_EM = [8.6, 4.6];
const LABEL_HEIGHT = 18;
const LINE_GAPS = [13, 20];
/** Any nearer to a card or a client, the label would seem to belong to it. */
const FIGURE_GAP = 8;
/** Leaves the places next to a replica to its badges. */
const GLYPH_GAP = 20;

/** Places on both sides of `lines`, starting from their upper ends. */
function listCandidatesBeside(lines: readonly (readonly Point[])[], size: StageSize): readonly Box[] {
  const candidates = lines.flatMap((line) => {
    const segments = segmentsOf(pointsAlong(line, STEP_PX / 2));
    return segments.map((segment, index) => ({
      ...segment,
      rank: STEP_PX * Math.min(index, segments.length - index) + segment.a.y,
    }));
  });
  return candidates
    .sort((a, b) => a.rank - b.rank)
    .flatMap(({ a, b }) => {
      const { x, y } = direction(a, b);
      const halfExtent = (Math.abs(y) * size.width + Math.abs(x) * size.height) / 2;
      const offsets = LINE_GAPS.flatMap((gap) => [halfExtent + gap, -halfExtent - gap]);
      return offsets.map((offset) => boxCentredAt({ x: a.x - y * offset, y: a.y + x * offset }, size));
    });
}

/** The label stands beside its line, near an end. It drops its age before it covers a link or, at worst, the line. */
export function placePartitionLabel(
  lines: readonly (readonly Point[])[],
  obstacles: Obstacles,
  { scope, isTerse }: StageSizes,
): PartitionLabel | undefined {
  const textSize = scope === "presented" || isTerse ? 13 : 15;
  const sizes = LABEL_WIDTHS_EM.map((em) => ({ width: Math.ceil(em * textSize), height: LABEL_HEIGHT }));
  const obstaclesWithLines = { ...obstacles, partitionLines: lines.flatMap(segmentsOf) };
  const spacious = {
    ...obstaclesWithLines,
    discs: obstacles.discs.map((disc) => ({ ...disc, radius: disc.radius + GLYPH_GAP })),
    boxes: obstacles.boxes.map((box) => inflateBox(box, FIGURE_GAP)),
  };
  const candidates = sizes.flatMap((size) => listCandidatesBeside(lines, size));
  const box =
    candidates.find((candidate) => countLinksUnder(candidate, obstacles) === 0 && isBoxFree(candidate, spacious)) ??
    findBestFreeBox(candidates, obstaclesWithLines) ??
    placeTag(lines, obstacles, sizes);
  if (box === undefined) return undefined;
  const [nearest = box] = lines.flat().sort((a, b) => distanceToBox(a, box) - distanceToBox(b, box));
  const align = nearest.x < box.x ? "start" : nearest.x > box.x + box.width ? "end" : "center";
  return { ...box, textSize, align, showsAge: box.width === sizes[0]?.width };
}
