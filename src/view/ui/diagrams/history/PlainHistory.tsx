/** A history with only its bars, for a scene that comes before the lesson explains the dots. */
import type { ItemHistory } from "../../../../model/protocol/itemHistory.ts";
import { layOutHistory } from "../../../layout/historyBars.ts";
import { getCurrentScene, selectLessonProgress } from "../../../store/lessonProgress.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { HistoryChart } from "./HistoryChart.tsx";

export function hidesDots(state: ViewState): boolean {
  const progress = selectLessonProgress(state);
  return progress !== undefined && getCurrentScene(progress)?.dots === false;
}

export function PlainHistory({ history }: { readonly history: ItemHistory }) {
  return (
    <div className="history-exercise column grow">
      <HistoryChart history={history} layout={layOutHistory(history.operations)} dots={[]} steps={[]} outlined={[]} />
    </div>
  );
}
