/** Lets the user answer a question by drawing a curve, and then compares the drawing with the actual curve. */
import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { toSeconds } from "../../../../base/units.ts";
import { widestGap } from "../../../../data/scenarios/lessons/lessonAnswers.ts";
import type { SceneAnswer } from "../../../../model/protocol/lessons/lessonScenes.ts";
import { answerLessonQuestion } from "../../../controllers/lessons/lessonPlayback.ts";
import { selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import { type SketchLane, selectSketchLane } from "../../../store/lessons/sketchLane.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { type AppServices, useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { CurveField, type DrawQuestion } from "./CurveField.tsx";
import { CurvePlot } from "./CurvePlot.tsx";
import { curvePath, curveUnit, resampleCurve } from "./drawnCurve.ts";

interface FieldFrameProps {
  readonly question: DrawQuestion;
  readonly lane: SketchLane;
  readonly children: ReactNode;
}

/** The labelled axes around a curve. */
function FieldFrame({ question, lane, children }: FieldFrameProps) {
  const { from, to, yMax, replica } = lane;
  const middle = (toSeconds(from) + toSeconds(to)) / 2;
  return (
    <div>
      <p className="justify-between muted flex gap-0" aria-hidden="true">
        <span>
          {yMax} {curveUnit(question)}
        </span>
        <span>
          {lane.lane} of r{replica}
        </span>
      </p>
      <div className="lesson-field relative">{children}</div>
      <p className="justify-between muted flex gap-0" aria-hidden="true">
        <span>{toSeconds(from)} s</span>
        <span>{middle} s</span>
        <span>{toSeconds(to)} s</span>
      </p>
    </div>
  );
}

/** The curve drawn in the current scene, submitted or not. Undefined before the first stroke. */
function getDrawnCurve(state: ViewState): readonly number[] | undefined {
  const progress = selectLessonProgress(state);
  const guess = progress?.guesses[progress.sceneIndex];
  return typeof guess === "object" ? guess : undefined;
}

function changeDrawnCurve({ store }: AppServices, change: (points: readonly number[]) => readonly number[]): void {
  const state = store.getState();
  state.sketchCurve(change(resampleCurve(getDrawnCurve(state))));
}

/** Submits the drawn curve as the answer. Has no effect if nothing was drawn. */
function submitCurve(services: AppServices): void {
  const sketch = getDrawnCurve(services.store.getState());
  if (sketch !== undefined) void answerLessonQuestion(services, sketch);
}

/** The field for the time from the question to its answer, and the button that submits the drawn curve. */
export function CurveAnswer({ question }: { readonly question: DrawQuestion }) {
  const services = useServices();
  const lane = useViewState(useShallow(selectSketchLane));
  const sketch = useViewState(getDrawnCurve);
  if (lane === undefined) return null;
  return (
    <div className="stack">
      <FieldFrame question={question} lane={lane}>
        {sketch === undefined ? <p className="fill-parent stack place-centre large strong">Draw here</p> : null}
        <CurveField
          question={question}
          from={lane.from}
          to={lane.to}
          points={sketch}
          onDraw={(change) => changeDrawnCurve(services, change)}
          onDone={() => submitCurve(services)}
        />
      </FieldFrame>
      <Button
        className="large lesson-next self-start"
        kind="main"
        disabled={sketch === undefined}
        onClick={() => submitCurve(services)}
      >
        {sketch === undefined ? "Draw your curve first" : "Submit my curve"}
      </Button>
    </div>
  );
}

interface CurveOutcomeProps {
  readonly question: DrawQuestion;
  readonly truth: SceneAnswer;
  readonly sketch: readonly number[] | undefined;
}

/** Says when the drawn curve differs most from the actual curve, and by how much. */
function describeLargestError(
  question: DrawQuestion,
  { curve }: SceneAnswer,
  sketch: readonly number[],
  lane: SketchLane,
): string {
  const { share, by } = widestGap(curve, sketch);
  const seconds = toSeconds(lane.from) + (toSeconds(lane.to) - toSeconds(lane.from)) * share;
  const size = `${Math.abs(by).toFixed(1)} ${curveUnit(question)}`;
  return `At ${seconds.toFixed(1)} s it was ${size} ${by < 0 ? "lower" : "higher"} than you drew.`;
}

/** Shows both curves and describes their largest difference. */
export function CurveOutcome({ question, truth, sketch }: CurveOutcomeProps) {
  const lane = useViewState(useShallow(selectSketchLane));
  if (lane === undefined) return null;
  const caption = sketch === undefined ? "The actual curve." : describeLargestError(question, truth, sketch, lane);
  return (
    <figure className="stack">
      <FieldFrame question={question} lane={lane}>
        <CurvePlot
          guess={sketch === undefined ? "" : curvePath(sketch, lane.yMax)}
          truth={curvePath(truth.curve, lane.yMax)}
          name={caption}
        />
      </FieldFrame>
      <figcaption>
        {sketch === undefined ? null : (
          <span className="muted">The line is your guess. The shaded curve is the result. </span>
        )}
        {caption}
      </figcaption>
    </figure>
  );
}
