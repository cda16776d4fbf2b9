/** What pressing a part of the cluster does while a lesson asks a question. */
import type { ReplicaId } from "../../../../../base/ids.ts";
import { notifyOnError } from "../../../../controllers/notifyOnError.ts";
import { asksForReplica, getLessonPauseReason, isAwaitingGuess } from "../../../../store/lessons/lessonProgress.ts";
import { focusNarration } from "../../../shared/browser/useFocusRecovery.ts";
import type { AppServices } from "../../../shared/hooks/appContext.ts";

/** Returns true if the lesson took the press, which then must not open a menu. */
export function offerPressToLesson(
  services: AppServices,
  element: HTMLOrSVGElement,
  replicaId: ReplicaId | undefined,
): boolean {
  const state = services.store.getState();
  // When a question asks for a replica, pressing one is the answer.
  if (replicaId !== undefined && asksForReplica(state)) {
    // The next Enter then continues the lesson, and does not open the menu of this replica.
    element.blur();
    focusNarration();
    void notifyOnError(services, async () =>
      (await import("../../../../controllers/lessons/lessonPlayback.ts")).answerLessonQuestion(services, replicaId),
    );
    return true;
  }
  // Menu actions would change the run that the lesson's question is about.
  const reason = isAwaitingGuess(state) ? getLessonPauseReason(state) : undefined;
  if (reason !== undefined) state.notify(reason);
  return reason !== undefined;
}
