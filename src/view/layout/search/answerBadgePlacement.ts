/** Places the badge of the replica that would answer a search. The badge moves nothing. */
import type { ReplicaId } from "../../../base/ids.ts";
import { type Box, distanceToBox, inflateBox } from "../geometry.ts";
import { listBadgeCandidates } from "../stage/badgeCandidates.ts";
import { addObstacles, findBestFreeBox, isBoxFree } from "../stage/freeSpace.ts";
import { replicaDisc } from "../stage/labelPlacement.ts";
import { STATUS_ICON_OVERHANG, type StageLayout } from "../stage/stageLayout.ts";
import { SMALL_TEXT_SIZE, type StageSize } from "../stage/stageSizes.ts";

/** The badge's two words on one line or two. */
const BADGE_SIZES: readonly StageSize[] = [
  { width: 100, height: 18 },
  { width: 64, height: 34 },
];

/** Used above a replica if the cards have large text too. */
export const LARGE_BADGE_SIZE: StageSize = { width: 118, height: 24 };

/** Any nearer, the badge would read as a line of another replica's card. */
const CARD_MARGIN = 8;

/** `labels` are the boxes of overlays that the layout does not know. Returns undefined if no space is free. */
export function placeAnswerBadge(
  layout: StageLayout,
  answeringId: ReplicaId,
  labels: readonly (Box | undefined)[],
): Box | undefined {
  const replica = layout.replicas.find(({ replicaId }) => replicaId === answeringId);
  // Narrow cards come with short links, which the badge would hide.
  if (replica === undefined || layout.sizes.isNarrow) return undefined;
  const statusIcons = layout.clients.map(({ clientBox }) => ({
    ...inflateBox(clientBox, STATUS_ICON_OVERHANG),
    height: 2 * STATUS_ICON_OVERHANG,
  }));
  const { countdowns = [], inSync } = layout;
  const obstacles = addObstacles(layout.obstacles, [
    ...labels,
    ...statusIcons,
    ...countdowns,
    ...(inSync?.labels ?? []),
  ]);
  const glyph = replicaDisc(replica, layout.sizes);
  const candidates = BADGE_SIZES.map((size) => listBadgeCandidates(glyph, size, obstacles));
  // The badge is easiest to read directly above its replica, even if it covers a link there.
  const largeCandidates =
    layout.sizes.textSize > SMALL_TEXT_SIZE ? listBadgeCandidates(glyph, LARGE_BADGE_SIZE, obstacles) : [];
  const measureDistance = (box: Box): number => Math.round(distanceToBox(glyph, box));
  const otherCards = layout.replicas.flatMap((otherReplica) =>
    otherReplica === replica ? [] : inflateBox(otherReplica.card, CARD_MARGIN),
  );
  const obstaclesWithCards = addObstacles(obstacles, otherCards);
  const boxAbove = [...largeCandidates, ...candidates.flat()]
    .toSorted((a, b) => measureDistance(a) - measureDistance(b))
    .find((box) => box.y < glyph.y - glyph.radius && isBoxFree(box, obstaclesWithCards));
  return boxAbove ?? candidates.flatMap((boxes) => findBestFreeBox(boxes, obstacles) ?? []).at(0);
}
