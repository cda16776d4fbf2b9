/** Places notes on lost writes and lesson markers in the free space near a replica. They move nothing. */
import type { ReplicaId } from "../../../base/ids.ts";
import { type Box, boxCentredAt, centreOf, distance } from "../geometry.ts";
import { listBadgeCandidates } from "./badgeCandidates.ts";
import { addObstacles, findBestFreeBox, isBoxFree } from "./freeSpace.ts";
import { candidateBoxesAround, type ReplicaPosition, replicaDisc } from "./labelPlacement.ts";
import type { ReplicaLayout, StageLayout } from "./stageLayout.ts";
import { CARD_LINE_HEIGHT, type StageSize } from "./stageSizes.ts";

/** Candidate gaps between a glyph and a box next to it. */
const GLYPH_GAPS = [4, 20, 40];
/** A box must be this many times closer to its replica than to any other, so that it clearly belongs to one. */
const OWNER_DISTANCE_RATIO = 1.4;

/** The last resort beside a crowded replica: a grid of offsets from its centre, in glyph radii, nearest first. */
const GRID_STEPS = Array.from({ length: 25 }, (_, step) => (step - 12) / 4);
const GRID_OFFSETS = GRID_STEPS.flatMap((y) => GRID_STEPS.map((x) => ({ x, y }))).toSorted(
  (a, b) => Math.hypot(a.x, a.y) - Math.hypot(b.x, b.y),
);

/** Finds a free box next to a replica, preferably above it, that is clear of `otherBoxes`. */
export function findSpaceBeside(
  layout: StageLayout,
  replica: ReplicaPosition,
  size: StageSize,
  otherBoxes: readonly Box[],
): Box | undefined {
  const obstacles = addObstacles({ ...layout.obstacles, partitionLines: [] }, otherBoxes);
  const listCandidatesAtGap = (extraGap: number) =>
    candidateBoxesAround(replica, size, { ...layout, sizes: { ...layout.sizes, cardGap: extraGap } }).toSorted(
      (a, b) => a.y - b.y,
    );
  const isOwn = (candidate: Box) =>
    layout.replicas.every(
      (other) =>
        other.replicaId === replica.replicaId ||
        OWNER_DISTANCE_RATIO * distance(replica, centreOf(candidate)) < distance(other, centreOf(candidate)),
    );
  const surroundingBoxes = listBadgeCandidates(replicaDisc(replica, layout.sizes), size, obstacles);
  const nearBox = [...GLYPH_GAPS.map(listCandidatesAtGap), surroundingBoxes]
    .map((candidates) => findBestFreeBox(candidates.filter(isOwn), obstacles))
    .find((candidate) => candidate !== undefined);
  if (nearBox !== undefined) return nearBox;
  const { outerRadius } = layout.sizes;
  const grid = GRID_OFFSETS.map(({ x, y }) =>
    boxCentredAt({ x: replica.x + x * outerRadius, y: replica.y + y * outerRadius }, size),
  );
  return grid.find((candidate) => isOwn(candidate) && isBoxFree(candidate, obstacles));
}

/** The note on lost writes, on one line or two. */
const LOSS_NOTE_SIZES: readonly StageSize[] = [
  { width: 290, height: CARD_LINE_HEIGHT },
  { width: 180, height: 2 * CARD_LINE_HEIGHT },
];
const LOSS_NOTE_GAP = 3;

/** Prefers the space below or above the card to the space around the glyph. */
function placeLossNote(layout: StageLayout, replica: ReplicaLayout): Box | undefined {
  const { card } = replica;
  const stackedBoxes = LOSS_NOTE_SIZES.flatMap((size) => {
    const x = card.align === "end" ? card.x + card.width - size.width : card.x;
    return [card.y + card.height + LOSS_NOTE_GAP, card.y - size.height - LOSS_NOTE_GAP].map((y) => ({ ...size, x, y }));
  });
  const surroundingBoxes = LOSS_NOTE_SIZES.toReversed().flatMap(
    (size) => findSpaceBeside(layout, replica, size, []) ?? [],
  );
  return findBestFreeBox([...stackedBoxes, ...surroundingBoxes], layout.obstacles);
}

/** Gives `loser` a note on its lost writes, if the plain drawing has space for one. */
export function withLossNote(layout: StageLayout, loser: ReplicaId | undefined): StageLayout {
  const { replicas, sizes, obstacles } = layout;
  const replica = replicas.find(({ replicaId }) => replicaId === loser);
  if (replica === undefined || sizes.detail !== "plain" || (replica.offRingSizes ?? sizes).isTerse) return layout;
  const lossNote = placeLossNote(layout, replica);
  return {
    ...layout,
    replicas: replicas.map((candidate) => (candidate === replica ? { ...candidate, lossNote } : candidate)),
    obstacles: addObstacles(obstacles, [lossNote]),
  };
}
