/** The numbers that can be dragged after the answer to a question. */
import { useEffect } from "react";
import { draggedInputs } from "../../../data/scenarios/dragRuns.ts";
import { offerDrag } from "../../page/dragNumbers.ts";
import { playOf, sceneQuestion } from "../../store/course.ts";
import { useServices, useView } from "../appContext.ts";
import { DragSentence } from "../numbers/DragSentence.tsx";

export function LessonDrag() {
  const services = useServices();
  const play = useView((state) => {
    const open = playOf(state);
    // The values are about the lesson's own run. A person's setting could overrule them, and make their sentences false.
    return open?.step === "answered" && !open.isChanged ? open : undefined;
  });
  const isAwaited = useView(({ awaitsPicture, dragging }) => awaitsPicture && dragging === undefined);
  useEffect(() => {
    const [question, from] = [play && sceneQuestion(play), play?.plan[play.at]?.at];
    const { drag } = question ?? {};
    if (play === undefined || question === undefined || drag === undefined || from === undefined || isAwaited) return;
    const { until: end } = play.chapter;
    const until = drag.until ?? question.until;
    return offerDrag(services, {
      drag,
      from,
      until,
      end,
      inputsOf: (open, choice) => draggedInputs(open, drag, choice, end),
    });
  }, [services, play, isAwaited]);
  return play === undefined ? null : <DragSentence />;
}
