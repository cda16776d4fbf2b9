/** Steps through the events that change the picture, or only through those that concern the followed item. */
import type { ReplicaId } from "../../../base/ids.ts";
import { SerialQueue } from "../../../base/serialQueue.ts";
import type { StepDirection, StepScope } from "../../../model/protocol/steps/steps.ts";
import { selectFollowedId } from "../../store/following/followedItem.ts";
import { selectInspected } from "../../store/inspection/inspectorPanel.ts";
import { getLessonPauseReason } from "../../store/lessons/lessonProgress.ts";
import { getShownShard, isShardOverview } from "../../store/shards/shardSelection.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { notifyOnError } from "../notifyOnError.ts";
import type { AppServices } from "../services.ts";

export type StepSubject = "cluster" | "item" | { readonly commandTarget: ReplicaId };

/** A held key repeats faster than steps are found, and the playhead should stop soon after its release. */
const MAX_WAITING_STEPS = 4;

/** Quick presses each take their own step. Those still waiting are dropped once the user does something else. */
const steps = new SerialQueue();
let interruptions = 0;
let waitingSteps = 0;

function selectScope(state: ViewState, subject: StepSubject): StepScope | undefined {
  const [item, inspected] = [selectFollowedId(state), selectInspected(state)];
  if (subject === "item") return item === undefined ? undefined : { item };
  if (subject !== "cluster") return { shard: getShownShard(state), ...subject };
  if (isShardOverview(state)) return { shard: undefined };
  return { shard: getShownShard(state), messageId: inspected?.kind === "message" ? inspected.messageId : undefined };
}

/**
 * Pauses the run at the next or previous step. Without one, the playhead stays. A step that the user did not ask for
 * sets `onlyIfPaused`, because they may have pressed Play since the last frame.
 */
export async function takeStep(
  services: AppServices,
  direction: StepDirection,
  subject: StepSubject = "cluster",
  { onlyIfPaused = false }: { readonly onlyIfPaused?: boolean } = {},
): Promise<void> {
  const { store, session } = services;
  const scope = selectScope(store.getState(), subject);
  if (scope === undefined || waitingSteps >= MAX_WAITING_STEPS) return;
  const pauseReason = direction === "next" ? getLessonPauseReason(store.getState()) : undefined;
  if (pauseReason !== undefined) return store.getState().notify(pauseReason);
  store.getState().leaveViolation();
  const countAtStart = interruptions;
  const step = async (): Promise<void> => {
    waitingSteps -= 1;
    if (countAtStart !== interruptions) return;
    const result = await session.seekStep(direction, scope, onlyIfPaused);
    if (result === "given up" && !onlyIfPaused) interruptions += 1;
  };
  waitingSteps += 1;
  await notifyOnError(services, () => steps.enqueue(step));
}
