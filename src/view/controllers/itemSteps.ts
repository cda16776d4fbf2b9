/** Steps through the events that concern the followed item. */
import type { StepDirection } from "../../model/protocol/following/followedItem.ts";
import { selectFollowedId } from "../store/following/followedItem.ts";
import { notifyOnError } from "./notifyOnError.ts";
import type { AppServices } from "./services.ts";

/** Pauses the run at the item's next or previous step. Without one, the playhead stays. */
export async function stepItem(services: AppServices, direction: StepDirection): Promise<void> {
  const id = selectFollowedId(services.store.getState());
  if (id !== undefined) await notifyOnError(services, () => services.session.stepItem(id, direction));
}
