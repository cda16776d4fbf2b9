/** Steps through the events that change the picture, or only through those that concern the followed item. */
import type { ReplicaId } from "../../../base/ids.ts";
import type { StepDirection, StepScope } from "../../../model/protocol/steps/steps.ts";
import { selectFollowedId } from "../../store/following/followedItem.ts";
import { selectInspected } from "../../store/inspection/inspectorPanel.ts";
import { getLessonPauseReason } from "../../store/lessons/lessonProgress.ts";
import { getShownShard, isShardOverview } from "../../store/shards/shardSelection.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { intention } from "../intentions/intention.ts";

export type StepSubject = "cluster" | "item" | { readonly commandTarget: ReplicaId };

function selectScope(state: ViewState, subject: StepSubject): StepScope | undefined {
  const [item, inspected] = [selectFollowedId(state), selectInspected(state)];
  if (subject === "item") return item === undefined ? undefined : { item };
  if (subject !== "cluster") return { shard: getShownShard(state), ...subject };
  if (isShardOverview(state)) return { shard: undefined };
  return { shard: getShownShard(state), messageId: inspected?.kind === "message" ? inspected.messageId : undefined };
}

/** Pauses the run at the next or previous step. Without one, the playhead stays. */
export const takeStep = intention(async (turn, direction: StepDirection, subject: StepSubject = "cluster") => {
  const state = turn.store.getState();
  const scope = selectScope(state, subject);
  if (scope === undefined) return;
  const pauseReason = direction === "next" ? getLessonPauseReason(state) : undefined;
  if (pauseReason !== undefined) return turn.refuse(pauseReason);
  state.leaveViolation();
  await turn.run.seekStep(direction, scope);
});
