/** Lets the user look for a sequence that explains every read, and shows the solution on request. */
import { useMemo, useState } from "react";
import type { ItemHistory } from "../../../../model/protocol/guarantees/itemHistory.ts";
import { layOutHistory } from "../../../layout/guarantees/historyBars.ts";
import {
  applyDots,
  arrangeDots,
  centreDots,
  type HistoryDot,
  isUnexplained,
} from "../../../layout/guarantees/historyDots.ts";
import { getSceneQuestion, isLessonOpen, selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { HistoryChart } from "./HistoryChart.tsx";
import { describeConflict, describeSequence } from "./historyText.ts";

/** What the user has done with one version of the history. A new operation moves the bars, and resets the attempt. */
interface Attempt {
  readonly history: ItemHistory;
  readonly dots: readonly HistoryDot[];
  readonly showsSolution: boolean;
}

/** The phase of a lesson's question about linearizability, if the current scene has one. */
function selectVerdictQuestion(state: ViewState): "open" | "answered" | undefined {
  const scenario = selectLessonProgress(state);
  if (scenario === undefined || getSceneQuestion(scenario)?.measure.of !== "linearizable") return undefined;
  return scenario.step === "answered" || scenario.step === "over" ? "answered" : "open";
}

export function HistoryExercise({ history }: { readonly history: ItemHistory }) {
  const { operations, solution, initial } = history;
  const layout = useMemo(() => layOutHistory(operations), [operations]);
  const [attempt, setAttempt] = useState<Attempt & { readonly question: string | undefined }>();
  const question = useViewState(selectVerdictQuestion);
  const isInLesson = useViewState(isLessonOpen);
  const isGuaranteed = useViewState(({ verdicts }) =>
    verdicts.some(({ name, brokenPromise }) => name === "Linearizability" && brokenPromise),
  );
  const solve = (from: readonly HistoryDot[]): Attempt => ({
    history,
    dots: solution.kind === "linearizable" ? arrangeDots(layout.bars, solution.sequence) : from,
    showsSolution: true,
  });
  const centredDots = centreDots(layout.bars);
  // Centred dots would mark a correct read during a long write as unexplained, and contradict a lesson's text.
  const byRequest = centredDots.toSorted((a, b) => a.bar.left - b.bar.left).map(({ bar }) => bar.operation.id);
  const start = isInLesson ? arrangeDots(layout.bars, byRequest) : centredDots;
  const initialAttempt = question === "answered" ? solve(start) : { dots: start, showsSolution: false };
  const { dots, showsSolution } =
    attempt?.history === history && attempt.question === question ? attempt : initialAttempt;
  const steps = applyDots(dots, initial);
  const conflict = showsSolution && solution.kind === "conflict" ? solution.conflict : [];
  const move = (movedDot: HistoryDot): void =>
    setAttempt({
      history,
      question,
      dots: dots.map((dot) => (dot.bar === movedDot.bar ? movedDot : dot)),
      showsSolution: false,
    });
  const isWrong = steps.some(isUnexplained);
  const verdict =
    conflict.length > 0 ? describeConflict(history, conflict, isGuaranteed) : describeSequence(history, steps);
  // Neither a good nor a bad placement of the dots may read like the answer to an open question.
  const status = question === "open" ? "Drag the dots to try other sequences." : verdict;
  return (
    <div className="history-exercise column grow" data-violated={isGuaranteed && conflict.length > 0 ? "" : undefined}>
      <HistoryChart history={history} layout={layout} dots={dots} steps={steps} outlinedIds={conflict} onMove={move} />
      <div className="history-verdict row justify-between">
        <p className="strong" role="status" data-wrong={isWrong && question !== "open" ? "" : undefined}>
          {status}
        </p>
        {question === "open" || dots.length === 0 ? null : (
          <Button className="flex-none" onClick={() => setAttempt({ ...solve(dots), question })}>
            Show me
          </Button>
        )}
      </div>
    </div>
  );
}
