/** Decides when the shard grid stops marking the replicas that have moved. */
import { seconds } from "../../../../../base/units.ts";
import { selectLessonProgress } from "../../../../store/lessons/lessonProgress.ts";
import type { ViewState } from "../../../../store/viewStore.ts";

const MOVE_MARK_DURATION = seconds(3);

/** True a few seconds after the last move. A lesson keeps the marks, because its text counts them. */
export function areMovesSettled(state: ViewState): boolean {
  const { sharded, virtualNow } = state;
  if (sharded === undefined || selectLessonProgress(state) !== undefined) return false;
  return sharded.moves.length === 0 && sharded.completedMoves.every(({ at }) => virtualNow - at > MOVE_MARK_DURATION);
}
