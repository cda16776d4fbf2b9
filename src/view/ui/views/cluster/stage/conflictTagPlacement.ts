import { placeTag } from "../../../../layout/faults/tagPlacement.ts";
import { type Box, interpolatePoint } from "../../../../layout/geometry.ts";
import type { StageLayout } from "../../../../layout/stage/stageLayout.ts";
import type { findRecentConflict } from "../../../../narration/leaderless/conflictText.ts";

/** The largest comes first. */
export const CONFLICT_TAG_SIZES = {
  sentence: { width: 204, height: 34 },
  word: { width: 116, height: 30 },
  icon: { width: 64, height: 28 },
};

/** Places the tag between the two writers, where it may cover a partition line. */
export function placeConflictTag(
  { replicas, obstacles }: StageLayout,
  conflict: ReturnType<typeof findRecentConflict>,
): Box | undefined {
  const [a, b] = conflict?.texts.map(({ writer }) => replicas.find(({ replicaId }) => replicaId === writer)) ?? [];
  if (a === undefined || b === undefined) return undefined;
  const line = [interpolatePoint(a, b, 0.2), interpolatePoint(a, b, 0.8)];
  return placeTag([line], { ...obstacles, partitionLines: [] }, Object.values(CONFLICT_TAG_SIZES));
}
