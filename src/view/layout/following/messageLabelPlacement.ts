/**
 * Places labelled messages on the free part of their links, so that they can be read from departure to arrival. A label
 * is nearer to its own link than to any other, and its arrow points at the receiver. Where a crowded stage has no such
 * place, a tether joins the label to its link.
 */
import { isClient } from "../../../base/ids.ts";
import {
  type Box,
  boundsOf,
  boxCentredAt,
  centreOf,
  clampBetween,
  cornersOf,
  direction,
  distance,
  distanceToSegment,
  edgeTowards,
  gapBetween,
  inflateBox,
  movePoint,
  type Point,
  rayToEdge,
  type Segment,
  segmentIntersectsBox,
} from "../geometry.ts";
import { flattenPath, headingOnPath, type LinkPath, linkPathLength, pointOnPath } from "../network/linkPaths.ts";
import { isBoxFree, type Obstacles } from "../stage/freeSpace.ts";
import type { StageLayout } from "../stage/stageLayout.ts";
import type { StageSize } from "../stage/stageSizes.ts";

/** The box encloses the label and its arrow. */
interface LabelSlot extends Box {
  /** The centre of the label without its arrow. */
  readonly centre: Point;
  /** Where the arrow begins. `heading` is its direction, as a unit vector. */
  readonly arrowBase: Point;
  readonly heading: Point;
  /** Defined if the label is far from its link or could be taken for another link's: a line from its edge to its link. */
  readonly tether: Segment | undefined;
  /** The position along the link, from 0 to 1. */
  readonly fraction: number;
  /** The distance to the right of the link. */
  readonly offset: number;
}

/** The places where a label of one size fits on or beside one link. */
export interface LabelTrack {
  readonly createSlot: (fraction: number, offset: number) => LabelSlot;
  readonly obstacles: Obstacles;
  /** Those without a tether come first, and among them those nearest to the link. */
  readonly slots: readonly LabelSlot[];
}

export const ARROW_LENGTH = 14;
const SLOT_SPACING_PX = 8;
const OFFSETS = [0, ...[8, 16, 24, 32, 42, 54, 68, 84, 102, 124].flatMap((offset) => [offset, -offset])];
/** A label slides this many times further along its link rather than leave the link. */
const OFFSET_COST = 6;
/** A label that is further from its link needs a tether. */
const MAX_GAP_PX = 24;
/** A label slides this far rather than need a tether. */
const TETHER_COST_PX = 2000;
/** If its link is short or crowded, a label may stand this far beyond either end. */
const MAX_OVERHANG_PX = 64;
/** An arrow aims this far beyond the end of its link, at a point inside the receiver. */
const AIM_DEPTH_PX = 14;

/** The lines of all drawn links, except the one that `path` runs along. */
function listOtherLinks({ links, hasClientColumns }: StageLayout, path: LinkPath): readonly Segment[] {
  const isEnd = (point: Point): boolean => distance(point, path.a) === 0 || distance(point, path.b) === 0;
  return links
    .filter((link) => !(hasClientColumns && isClient(link.from)) && !(isEnd(link.path.a) && isEnd(link.path.b)))
    .flatMap((link) => flattenPath(link.path));
}

function belongsToLink(label: Box, ownLink: readonly Segment[], otherLinks: readonly Segment[]): boolean {
  if (!ownLink.some((line) => segmentIntersectsBox(line, inflateBox(label, MAX_GAP_PX)))) return false;
  const centre = centreOf(label);
  const gap = Math.min(...ownLink.map((line) => distanceToSegment(centre, line)));
  const isOnOwnLink = ownLink.some((line) => segmentIntersectsBox(line, label));
  return otherLinks.every(
    (line) => distanceToSegment(centre, line) >= gap && (isOnOwnLink || !segmentIntersectsBox(line, label)),
  );
}

/** `size` excludes the arrow. `end` is the share of the link that the message will cover. */
export function findLabelTrack(
  layout: StageLayout,
  path: LinkPath,
  size: StageSize,
  end: number,
  obstacles: Obstacles,
): LabelTrack {
  const target = movePoint(path.b, headingOnPath(path, 1), AIM_DEPTH_PX);
  const [ownLink, otherLinks] = [flattenPath(path), listOtherLinks(layout, path)];
  const placeLabel = (fraction: number, offset: number): Omit<LabelSlot, "tether"> => {
    const { x, y } = headingOnPath(path, fraction);
    const centre = movePoint(pointOnPath(path, fraction), { x: -y, y: x }, offset);
    const [label, heading] = [boxCentredAt(centre, size), direction(centre, target)];
    const arrowBase = rayToEdge(centre, heading, label);
    const box = boundsOf([...cornersOf(label), movePoint(arrowBase, heading, ARROW_LENGTH)]);
    return { ...box, centre, arrowBase, heading, fraction, offset };
  };
  const addTether = (slot: Omit<LabelSlot, "tether">): LabelSlot => {
    const label = boxCentredAt(slot.centre, size);
    const anchor = pointOnPath(path, clampBetween(0.25, slot.fraction, 0.75));
    const tether = belongsToLink(label, ownLink, otherLinks) ? undefined : { a: edgeTowards(label, anchor), b: anchor };
    return { ...slot, tether };
  };
  const createSlot: LabelTrack["createSlot"] = (fraction, offset) => addTether(placeLabel(fraction, offset));
  const length = Math.max(1, linkPathLength(path));
  const listSlots = (from: number, to: number): readonly LabelSlot[] => {
    const steps = Math.max(1, Math.ceil(((to - from) * length) / SLOT_SPACING_PX));
    const shares = Array.from({ length: steps + 1 }, (_, step) => from + ((to - from) * step) / steps);
    const slots = OFFSETS.flatMap((offset) => shares.map((fraction) => placeLabel(fraction, offset)));
    return slots.filter((slot) => isBoxFree(slot, obstacles)).map(addTether);
  };
  const overhangFraction = MAX_OVERHANG_PX / length;
  const slots = [...listSlots(0, end), ...listSlots(-overhangFraction, 0), ...listSlots(end, end + overhangFraction)];
  return { createSlot, obstacles, slots: slots.sort((a, b) => (a.tether ? 1 : 0) - (b.tether ? 1 : 0)) };
}

/** The label's place at `progress`, from 0 to 1, clear of `otherLabels`. Undefined if there is no space left. */
export function placeOnTrack(
  { createSlot, obstacles, slots }: LabelTrack,
  progress: number,
  otherLabels: readonly Box[],
): LabelSlot | undefined {
  const [first] = slots;
  if (first === undefined) return undefined;
  const nextRow = slots.findIndex(({ offset, tether }) => offset !== first.offset || tether);
  const last = slots[(nextRow < 0 ? slots.length : nextRow) - 1] ?? first;
  const idealSlot = createSlot(first.fraction + progress * (last.fraction - first.fraction), first.offset);
  const isClear = (box: Box): boolean => otherLabels.every((otherBox) => gapBetween(box, otherBox) >= 1);
  if (!idealSlot.tether && isClear(idealSlot) && isBoxFree(idealSlot, obstacles)) return idealSlot;
  let bestSlot: LabelSlot | undefined;
  let minCost = Number.POSITIVE_INFINITY;
  for (const slot of slots) {
    const tetherCost = slot.tether ? TETHER_COST_PX + OFFSET_COST * distance(slot.tether.a, slot.tether.b) : 0;
    const cost = distance(slot, idealSlot) + OFFSET_COST * Math.abs(slot.offset) + tetherCost;
    if (cost < minCost && isClear(slot)) [bestSlot, minCost] = [slot, cost];
  }
  return bestSlot;
}
