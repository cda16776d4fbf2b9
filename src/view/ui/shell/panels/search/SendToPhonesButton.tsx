/** Lets a presenter send the current search to the students' phones when no lesson is open. */
import { hasProductClients } from "../../../../../data/classroom/phoneOrders.ts";
import { selectLessonProgress } from "../../../../store/lessons/lessonProgress.ts";
import type { ViewState } from "../../../../store/viewStore.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";

export function canSendToPhones(state: ViewState): boolean {
  const { isPresenting, lecture, config } = state;
  const isFollowed =
    isPresenting && lecture?.classSession !== undefined && lecture.classSession.whyVotesOnly === undefined;
  return (
    isFollowed &&
    state.sharded === undefined &&
    selectLessonProgress(state) === undefined &&
    config !== undefined &&
    hasProductClients(config.workload)
  );
}

export function SendToPhonesButton() {
  const { store } = useServices();
  if (!useViewState(canSendToPhones)) return null;
  const send = store.getState().sendSearchToPhones;
  return (
    <Button className="flex-none nowrap" onClick={send}>
      Send to phones
    </Button>
  );
}
