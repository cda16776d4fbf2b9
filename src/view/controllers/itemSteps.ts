/** Steps through the events that concern the followed item. */
import { SerialQueue } from "../../base/serialQueue.ts";
import type { StepDirection } from "../../model/protocol/following/followedItem.ts";
import { selectFollowedId } from "../store/following/followedItem.ts";
import { getLessonPauseReason } from "../store/lessons/lessonProgress.ts";
import { notifyOnError } from "./notifyOnError.ts";
import type { AppServices } from "./services.ts";

/** Quick presses each take their own step. Those still waiting are dropped once the user plays the run. */
const steps = new SerialQueue();
let interruptions = 0;

/** Pauses the run at the item's next or previous step. Without one, the playhead stays. */
export async function stepItem(services: AppServices, direction: StepDirection): Promise<void> {
  const { store, session } = services;
  const id = selectFollowedId(store.getState());
  if (id === undefined) return;
  const held = direction === "next" ? getLessonPauseReason(store.getState()) : undefined;
  if (held !== undefined) return store.getState().notify(held);
  store.setState({ lookBack: undefined });
  const known = interruptions;
  const step = async (): Promise<void> => {
    if (known === interruptions && (await session.stepItem(id, direction)) === "given up" && store.getState().playing)
      interruptions += 1;
  };
  await notifyOnError(services, () => steps.take(step));
}
