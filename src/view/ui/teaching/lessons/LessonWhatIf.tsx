/** Offers a question's what-if values once it has been answered. */
import { useEffect } from "react";
import { buildWhatIfInputs } from "../../../../data/scenarios/lessons/whatIfInputs.ts";
import { startWhatIf } from "../../../controllers/lessons/whatIfPreviews.ts";
import { getSceneQuestion, selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { WhatIfPrompt } from "../whatIf/WhatIfPrompt.tsx";

export function LessonWhatIf() {
  const services = useServices();
  const progress = useViewState((state) => {
    const current = selectLessonProgress(state);
    // Offer the values only on the original run. The user's own changes could override them and make their text false.
    return current?.step === "answered" && !current.isChanged ? current : undefined;
  });
  const isAwaited = useViewState(({ isAwaitingView, whatIf }) => isAwaitingView && whatIf === undefined);
  useEffect(() => {
    const [question, from] = [progress && getSceneQuestion(progress), progress?.plan[progress.sceneIndex]?.at];
    const { drag } = question ?? {};
    if (progress === undefined || question === undefined || drag === undefined || from === undefined || isAwaited)
      return;
    const { until: end } = progress.lesson;
    const until = drag.until ?? question.until;
    return startWhatIf(services, {
      question: drag,
      from,
      until,
      end,
      inputsOf: (current, choice) => buildWhatIfInputs(current, drag, choice, end),
    });
  }, [services, progress, isAwaited]);
  return progress === undefined ? null : <WhatIfPrompt />;
}
