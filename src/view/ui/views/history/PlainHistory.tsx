/** A history with only its bars, for a scene in which the dots would distract or suggest an answer. */
import type { ItemHistory } from "../../../../model/protocol/guarantees/itemHistory.ts";
import { layOutHistory } from "../../../layout/guarantees/historyBars.ts";
import { getCurrentScene, getSceneQuestion, selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { HistoryChart } from "./HistoryChart.tsx";

export function hidesDots(state: ViewState): boolean {
  const progress = selectLessonProgress(state);
  if (progress === undefined) return false;
  const question = getSceneQuestion(progress);
  const isOpen = question !== undefined && progress.step !== "answered" && progress.step !== "over";
  // The single replica's price would look like the answer. A question about linearizability needs the dots, though.
  return getCurrentScene(progress)?.dots === false || (isOpen && question.measure.of !== "linearizable");
}

export function PlainHistory({ history }: { readonly history: ItemHistory }) {
  return (
    <div className="history-exercise column grow">
      <HistoryChart
        history={history}
        layout={layOutHistory(history.operations, false)}
        dots={[]}
        steps={[]}
        outlinedIds={[]}
      />
    </div>
  );
}
