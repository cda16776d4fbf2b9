/** Places labelled messages on the free part of their links, so that they can be read from departure to arrival. */
import { type Box, boxCentredAt, distance, gapBetween, movePoint } from "../geometry.ts";
import { headingOnPath, type LinkPath, linkPathLength, pointOnPath } from "../network/linkPaths.ts";
import { isBoxFree, type Obstacles } from "../stage/freeSpace.ts";
import type { StageSize } from "../stage/stageSizes.ts";

interface LabelSlot extends Box {
  /** The position along the link, from 0 to 1. */
  readonly fraction: number;
  /** The distance to the right of the link. */
  readonly offset: number;
}

/** The places where a label of one size fits on or beside one link. */
export interface LabelTrack {
  readonly path: LinkPath;
  readonly obstacles: Obstacles;
  /** Those nearest to the link come first. */
  readonly slots: readonly LabelSlot[];
}

const SLOT_SPACING_PX = 8;
const OFFSETS = [0, ...[8, 16, 24, 32, 42, 54, 68, 84, 102].flatMap((offset) => [offset, -offset])];
/** A label slides this many times further along its link rather than leave the link. */
const OFFSET_COST = 6;
/** If its link is too short, a label may stand this far beyond either end. */
const MAX_OVERHANG_PX = 64;

function createSlot(path: LinkPath, size: StageSize, fraction: number, offset: number): LabelSlot {
  const { x, y } = headingOnPath(path, fraction);
  return {
    ...boxCentredAt(movePoint(pointOnPath(path, fraction), { x: -y, y: x }, offset), size),
    fraction,
    offset,
  };
}

/** `end` is the share of the link that the message will cover. */
export function findLabelTrack(path: LinkPath, size: StageSize, end: number, obstacles: Obstacles): LabelTrack {
  const length = Math.max(1, linkPathLength(path));
  const listSlots = (from: number, to: number): readonly LabelSlot[] => {
    const steps = Math.max(1, Math.ceil(((to - from) * length) / SLOT_SPACING_PX));
    const shares = Array.from({ length: steps + 1 }, (_, step) => from + ((to - from) * step) / steps);
    const slots = OFFSETS.flatMap((offset) => shares.map((fraction) => createSlot(path, size, fraction, offset)));
    return slots.filter((slot) => isBoxFree(slot, obstacles));
  };
  const overhangFraction = MAX_OVERHANG_PX / length;
  const slotsWithinLink = listSlots(0, end);
  const isLinkTooShort = slotsWithinLink.length === 0 || end * length < size.width;
  return {
    path,
    obstacles,
    slots: isLinkTooShort
      ? [...slotsWithinLink, ...listSlots(-overhangFraction, end + overhangFraction)]
      : slotsWithinLink,
  };
}

/** The label's box at `progress`, from 0 to 1, clear of `otherLabels`. Undefined if there is no space left. */
export function placeOnTrack(
  { path, obstacles, slots }: LabelTrack,
  progress: number,
  otherLabels: readonly Box[],
): Box | undefined {
  const [first] = slots;
  if (first === undefined) return undefined;
  const last = slots[slots.findIndex(({ offset }) => offset !== first.offset) - 1] ?? first;
  const idealSlot = createSlot(path, first, first.fraction + progress * (last.fraction - first.fraction), first.offset);
  const isClear = (box: Box): boolean => otherLabels.every((otherBox) => gapBetween(box, otherBox) >= 1);
  if (isClear(idealSlot) && isBoxFree(idealSlot, obstacles)) return idealSlot;
  let bestSlot: LabelSlot | undefined;
  let minCost = Number.POSITIVE_INFINITY;
  for (const slot of slots) {
    const cost = distance(slot, idealSlot) + OFFSET_COST * Math.abs(slot.offset);
    if (cost < minCost && isClear(slot)) [bestSlot, minCost] = [slot, cost];
  }
  return bestSlot;
}
