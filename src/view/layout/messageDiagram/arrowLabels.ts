/** Places each arrow's label beside the arrow, clear of all other texts and, if possible, of other lines. */
import {
  type Box,
  boxCentredAt,
  direction,
  distance,
  encloses,
  inflateBox,
  movePoint,
  overlapArea,
  type Point,
  type Segment,
  segmentIntersectsBox,
  segmentsOf,
} from "../geometry.ts";
import type { DiagramArrow } from "./diagramContent.ts";
import { estimateTextWidth, FONT_SIZE, LINE_HEIGHT, SMALL_FONT_SIZE } from "./diagramText.ts";

export interface PlacedArrow {
  readonly arrow: DiagramArrow;
  readonly points: readonly Point[];
}

export interface PlacedLabel {
  /** Messages that leave together, in the same direction and with the same words, share one label. */
  readonly arrows: readonly [DiagramArrow, ...DiagramArrow[]];
  readonly isMinor: boolean;
  /** Undefined if there is no free place. */
  readonly box: Box | undefined;
}

/** The distances from an arrow's tail at which its label may stand. */
const OFFSETS = [8, 20, 32, 44, 58, 74, 92, 116, 144, 180, 230];
const PREFERRED_OFFSET = 48;
/** The costs of a place, in pixels of distance from the preferred place. */
const COSTS = { crossedArrow: 400, nearbyArrow: 90, crossedColumn: 70, belowArrow: 24 };
/** A label that is this close to another arrow could be read as that arrow's. */
const NEARBY_DISTANCE = 6;

/** The places on both sides of an arrow, with their costs before any crossing. */
function listPlaces(points: readonly Point[], width: number): readonly { box: Box; cost: number }[] {
  const segments = segmentsOf(points);
  const length = segments.reduce((sum, { a, b }) => sum + distance(a, b), 0);
  const preferredOffset = Math.min(length / 2, Math.max(PREFERRED_OFFSET, width / 2 + 12));
  let travelled = 0;
  return segments.flatMap(({ a, b }) => {
    const [from, heading] = [travelled, direction(a, b)];
    travelled += distance(a, b);
    const normal = { x: heading.y * Math.sign(heading.x || 1), y: -Math.abs(heading.x) };
    const gap = (Math.abs(normal.x) * width + Math.abs(normal.y) * LINE_HEIGHT) / 2 + 2;
    const offsets = [preferredOffset, ...OFFSETS].filter((offset) => offset >= from && offset < travelled);
    return offsets.flatMap((offset) =>
      [gap, -gap].map((shift) => ({
        box: boxCentredAt(movePoint(movePoint(a, heading, offset - from), normal, shift), {
          width,
          height: LINE_HEIGHT,
        }),
        cost: Math.abs(offset - preferredOffset) + (shift < 0 ? COSTS.belowArrow : 0),
      })),
    );
  });
}

function groupArrows(arrows: readonly PlacedArrow[]): readonly (readonly [PlacedArrow, ...PlacedArrow[]])[] {
  const groups = new Map<string, [PlacedArrow, ...PlacedArrow[]]>();
  for (const placed of arrows) {
    const { from, start, label } = placed.arrow;
    const isLeftward = (placed.points.at(-1)?.x ?? 0) < (placed.points[0]?.x ?? 0);
    const key = [from, start.step ?? `at ${start.at}`, isLeftward, label].join();
    const group = groups.get(key);
    if (group !== undefined) group.push(placed);
    else if (label !== "") groups.set(key, [placed]);
  }
  return [...groups.values()];
}

export interface LabelSurroundings {
  readonly bounds: Box;
  /** The lines of the columns, and the walls. */
  readonly verticals: readonly { readonly x: number; readonly top: number; readonly bottom: number }[];
  /** What no label may overlap. */
  readonly obstacles: readonly Box[];
}

/** The labels of minor messages choose last. */
export function placeLabels(
  arrows: readonly PlacedArrow[],
  { bounds, verticals, obstacles }: LabelSurroundings,
): readonly PlacedLabel[] {
  const taken = [...obstacles];
  const lines = arrows.flatMap((placed) => segmentsOf(placed.points).map((segment) => ({ ...segment, placed })));
  const isMinor = (group: readonly PlacedArrow[]): boolean => group.every(({ arrow }) => arrow.isMinor);
  const groups = groupArrows(arrows).toSorted((a, b) => Number(isMinor(a)) - Number(isMinor(b)));
  return groups.map((group): PlacedLabel => {
    const [first, ...others] = group;
    const width = estimateTextWidth(first.arrow.label, isMinor(group) ? SMALL_FONT_SIZE : FONT_SIZE);
    const places = [first, ...others.slice(-1)]
      .flatMap(({ points }) => listPlaces(points, width))
      .sort((a, b) => a.cost - b.cost);
    const top = Math.min(...places.map(({ box }) => box.y)) - NEARBY_DISTANCE;
    const bottom = Math.max(...places.map(({ box }) => box.y)) + LINE_HEIGHT + NEARBY_DISTANCE;
    const nearbyBoxes = taken.filter(({ y, height }) => y <= bottom && y + height >= top);
    const nearbyLines = lines.filter(({ a, b }) => a.y <= bottom && b.y >= top);
    const nearbyVerticals = verticals.filter(
      (line) => line.top <= top + LINE_HEIGHT && line.bottom > top + LINE_HEIGHT,
    );
    const foreignLines = nearbyLines.filter(({ placed }) => !group.includes(placed));
    const touches = (segments: readonly Segment[], box: Box): number =>
      Number(segments.some((segment) => segmentIntersectsBox(segment, box)));
    let best: { box: Box; cost: number } | undefined;
    for (const { box, cost: distanceCost } of places) {
      if (best !== undefined && best.cost <= distanceCost) break;
      if (!encloses(bounds, box) || nearbyBoxes.some((other) => overlapArea(box, other) > 0)) continue;
      const cost =
        distanceCost +
        COSTS.crossedArrow * touches(nearbyLines, box) +
        COSTS.nearbyArrow * touches(foreignLines, inflateBox(box, NEARBY_DISTANCE)) +
        COSTS.crossedColumn * nearbyVerticals.filter(({ x }) => x > box.x - 4 && x < box.x + box.width + 4).length;
      if (best === undefined || cost < best.cost) best = { box, cost };
    }
    if (best !== undefined) taken.push(inflateBox(best.box, 2));
    return { arrows: [first.arrow, ...others.map(({ arrow }) => arrow)], isMinor: isMinor(group), box: best?.box };
  });
}
