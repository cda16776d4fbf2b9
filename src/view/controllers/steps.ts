/** Steps through the events that change the picture, or only through those that concern the followed item. */
import { SerialQueue } from "../../base/serialQueue.ts";
import type { StepDirection, StepScope } from "../../model/protocol/steps/steps.ts";
import { selectFollowedId } from "../store/following/followedItem.ts";
import { selectInspected } from "../store/inspection/inspectorPanel.ts";
import { getLessonPauseReason } from "../store/lessons/lessonProgress.ts";
import { getShownShard, isShardOverview } from "../store/shards/shardSelection.ts";
import type { ViewState } from "../store/viewStore.ts";
import { notifyOnError } from "./notifyOnError.ts";
import type { AppServices } from "./services.ts";

export type StepSubject = "cluster" | "item";

/** Quick presses each take their own step. Those still waiting are dropped once the user plays the run. */
const steps = new SerialQueue();
let interruptions = 0;

function selectScope(state: ViewState, subject: StepSubject): StepScope | undefined {
  const [item, inspected] = [selectFollowedId(state), selectInspected(state)];
  if (subject === "item") return item === undefined ? undefined : { item };
  if (isShardOverview(state)) return { shard: undefined };
  return { shard: getShownShard(state), flight: inspected?.kind === "message" ? inspected.flight : undefined };
}

/** Pauses the run at the next or previous step. Without one, the playhead stays. */
export async function takeStep(
  services: AppServices,
  direction: StepDirection,
  subject: StepSubject = "cluster",
): Promise<void> {
  const { store, session } = services;
  const scope = selectScope(store.getState(), subject);
  if (scope === undefined) return;
  const held = direction === "next" ? getLessonPauseReason(store.getState()) : undefined;
  if (held !== undefined) return store.getState().notify(held);
  store.setState({ lookBack: undefined });
  const known = interruptions;
  const step = async (): Promise<void> => {
    if (
      known === interruptions &&
      (await session.seekStep(direction, scope)) === "given up" &&
      store.getState().playing
    )
      interruptions += 1;
  };
  await notifyOnError(services, () => steps.take(step));
}
