/** Places labelled messages on the free part of their links, so that they can be read from departure to arrival. */
import { type Box, boxCentredAt, distance, gapBetween, movePoint } from "../geometry.ts";
import { headingOnPath, type LinkPath, linkPathLength, pointOnPath } from "../network/linkPaths.ts";
import { isBoxFree, type Obstacles } from "../stage/freeSpace.ts";
import type { StageSize } from "../stage/stageSizes.ts";

interface Spot extends Box {
  /** The position along the link, from 0 to 1. */
  readonly share: number;
  /** The distance to the right of the link. */
  readonly offset: number;
}

/** The places where a label of one size fits on or beside one link. */
export interface LabelTrack {
  readonly path: LinkPath;
  readonly taken: Obstacles;
  /** Those nearest to the link come first. */
  readonly spots: readonly Spot[];
}

const SPOT_SPACING = 8;
const OFFSETS = [0, ...[8, 16, 24, 32, 42, 54, 68, 84, 102].flatMap((offset) => [offset, -offset])];
/** A label slides this many times further along its link rather than leave the link. */
const OFFSET_COST = 6;
/** If its link is too short, a label may stand this far beyond either end. */
const OVERHANG = 64;

function createSpot(path: LinkPath, size: StageSize, share: number, offset: number): Spot {
  const { x, y } = headingOnPath(path, share);
  return { ...boxCentredAt(movePoint(pointOnPath(path, share), { x: -y, y: x }, offset), size), share, offset };
}

/** `end` is the share of the link that the message will cover. */
export function findLabelTrack(path: LinkPath, size: StageSize, end: number, taken: Obstacles): LabelTrack {
  const length = Math.max(1, linkPathLength(path));
  const listSpots = (from: number, to: number): readonly Spot[] => {
    const steps = Math.max(1, Math.ceil(((to - from) * length) / SPOT_SPACING));
    const shares = Array.from({ length: steps + 1 }, (_, step) => from + ((to - from) * step) / steps);
    const spots = OFFSETS.flatMap((offset) => shares.map((share) => createSpot(path, size, share, offset)));
    return spots.filter((spot) => isBoxFree(spot, taken));
  };
  const beyond = OVERHANG / length;
  const within = listSpots(0, end);
  const isShort = within.length === 0 || end * length < size.width;
  return { path, taken, spots: isShort ? [...within, ...listSpots(-beyond, end + beyond)] : within };
}

/** The label's box at `progress`, from 0 to 1, clear of `others`. Undefined if there is no space left. */
export function placeOnTrack(
  { path, taken, spots }: LabelTrack,
  progress: number,
  others: readonly Box[],
): Box | undefined {
  const [first] = spots;
  if (first === undefined) return undefined;
  const last = spots[spots.findIndex(({ offset }) => offset !== first.offset) - 1] ?? first;
  const wanted = createSpot(path, first, first.share + progress * (last.share - first.share), first.offset);
  const isClear = (box: Box): boolean => others.every((other) => gapBetween(box, other) >= 1);
  if (isClear(wanted) && isBoxFree(wanted, taken)) return wanted;
  let best: Spot | undefined;
  let least = Number.POSITIVE_INFINITY;
  for (const spot of spots) {
    const cost = distance(spot, wanted) + OFFSET_COST * Math.abs(spot.offset);
    if (cost < least && isClear(spot)) [best, least] = [spot, cost];
  }
  return best;
}
