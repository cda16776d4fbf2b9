/** Says why an action cannot be performed now, for the lists that show the reason beside it. */
import { showsSlides } from "../../../store/lessons/lessonText.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import type { Action } from "./actionTypes.ts";
import { whyActionNotAllowed, whyActionUnavailable } from "./performAction.ts";
import { UNAVAILABLE } from "./unavailableReasons.ts";

export function getUnavailableReason(action: Action, state: ViewState): string | undefined {
  const blockedReason = action.blockedReason?.(state) ?? whyActionUnavailable(action, state);
  if (blockedReason !== undefined) return blockedReason;
  if (showsSlides(state) && action.whenPresenting === "unavailable") return UNAVAILABLE.presenting;
  return action.isAllowed(state) ? undefined : whyActionNotAllowed(action, state);
}
