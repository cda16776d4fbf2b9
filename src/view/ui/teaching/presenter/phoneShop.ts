/** Decides which shop screen, if any, the phones should show. */
import type { PhoneShopState } from "../../../../data/classroom/classMessages.ts";
import { hasProductClients } from "../../../../data/classroom/phoneOrders.ts";
import { phoneSearchFor } from "../../../../data/classroom/phoneSearches.ts";
import { isLessonLoading } from "../../../store/lessons/lectureState.ts";
import {
  hasAnswerableQuestion,
  isExploringLesson,
  type LessonProgress,
  selectLessonProgress,
} from "../../../store/lessons/lessonProgress.ts";
import type { ViewState } from "../../../store/viewStore.ts";

export interface PhoneShop extends Omit<PhoneShopState, "isTold"> {
  /** Identifies this opening of the shop. When it changes, stale results are unmarked again. */
  readonly key: string;
}

/** The key of a shop that the lecturer opened manually, outside a lesson. */
export const MANUAL_SHOP_KEY = "sent";

/** A scene's shop is open from its stop to the next one, except while its question is on the phones. */
function getSceneShop(lessonName: string | undefined, progress: LessonProgress): PhoneShop | undefined {
  const { lesson, step } = progress;
  if (hasAnswerableQuestion(progress) && step !== "coming" && step !== "over") return undefined;
  const sceneIndex = step === "coming" ? progress.sceneIndex - 1 : progress.sceneIndex;
  const customers = lesson.scenes[sceneIndex]?.customers;
  if (customers === undefined) return undefined;
  return {
    key: `${lessonName} ${sceneIndex}`,
    search: phoneSearchFor(customers.search),
    takesOrders: customers.orders === true,
  };
}

/** Returns undefined if the phones should not show the shop. */
export function getPhoneShop(state: ViewState): PhoneShop | undefined {
  const { lecture, config, scenario, virtualNow, extent } = state;
  const classSession = lecture?.classSession;
  if (classSession === undefined || classSession.whyVotesOnly !== undefined || isLessonLoading(state)) return undefined;
  if (config === undefined || !hasProductClients(config.workload)) return undefined;
  const progress = selectLessonProgress(state);
  if (progress !== undefined) return getSceneShop(scenario?.name, progress);
  if (classSession.sentSearch !== undefined) {
    // Refuse orders while the run is rewound, because they would start a new branch.
    return {
      key: MANUAL_SHOP_KEY,
      search: phoneSearchFor(classSession.sentSearch),
      takesOrders: virtualNow >= extent.end,
    };
  }
  const suspended = isExploringLesson(state) ? scenario?.suspendedLesson?.progress : undefined;
  return suspended && getSceneShop(scenario?.name, suspended);
}
