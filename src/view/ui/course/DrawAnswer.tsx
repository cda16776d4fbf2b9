/** A question for a curve: the field in which a person draws it, and later the curve of the run in the same field. */
import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { toSeconds } from "../../../base/units.ts";
import { widestGap } from "../../../data/scenarios/answers.ts";
import type { SceneAnswer } from "../../../model/protocol/scene.ts";
import { playOf, sketched } from "../../store/course.ts";
import { type DrawnLane, drawnLaneOf } from "../../store/drawnLane.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { type AppServices, useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { CurveField, type DrawQuestion } from "./CurveField.tsx";
import { Curves } from "./Curves.tsx";
import { curvePath, curveUnit, pointsOf } from "./curve.ts";
import { giveAnswer } from "./playing.ts";

interface FieldFrameProps {
  readonly question: DrawQuestion;
  readonly lane: DrawnLane;
  readonly children: ReactNode;
}

/** A frame with scales, in which a person draws a curve and later sees that of the run. */
function FieldFrame({ question, lane, children }: FieldFrameProps) {
  const { from, to, highest, replica } = lane;
  const middle = (toSeconds(from) + toSeconds(to)) / 2;
  return (
    <div>
      <p className="apart quiet line gap-0" aria-hidden="true">
        <span>
          {highest} {curveUnit(question)}
        </span>
        <span>
          {lane.lane} of r{replica}
        </span>
      </p>
      <div className="course-field relative">{children}</div>
      <p className="apart quiet line gap-0" aria-hidden="true">
        <span>{toSeconds(from)} s</span>
        <span>{middle} s</span>
        <span>{toSeconds(to)} s</span>
      </p>
    </div>
  );
}

/** The curve that a person drew in the present scene, submitted or not; undefined before the first stroke. */
function curveOf(state: ViewState): readonly number[] | undefined {
  const play = playOf(state);
  const guess = play?.guesses[play.at];
  return typeof guess === "object" ? guess : undefined;
}

/** Changes the curve that a person is drawing as an answer. */
function changeDrawnCurve({ store }: AppServices, change: (points: readonly number[]) => readonly number[]): void {
  const play = playOf(store.getState());
  if (play !== undefined) store.setState({ course: sketched(play, change(pointsOf(curveOf(store.getState())))) });
}

/** Submits the drawn curve as the answer. Has no effect if nothing was drawn. */
function giveCurve(services: AppServices): void {
  const drawn = curveOf(services.store.getState());
  if (drawn !== undefined) giveAnswer(services, drawn);
}

/** The field for the time from the question to its answer, and the button that submits the drawn curve. */
export function DrawAnswer({ question }: { readonly question: DrawQuestion }) {
  const services = useServices();
  const lane = useView(useShallow(drawnLaneOf));
  const drawn = useView(curveOf);
  if (lane === undefined) return null;
  return (
    <div className="rows">
      <FieldFrame question={question} lane={lane}>
        {drawn === undefined ? <p className="cover rows centre large strong">Draw here</p> : null}
        <CurveField
          question={question}
          from={lane.from}
          to={lane.to}
          drawn={drawn}
          onDraw={(change) => changeDrawnCurve(services, change)}
          onDone={() => giveCurve(services)}
        />
      </FieldFrame>
      <Button
        className="large course-next at-start"
        kind="main"
        disabled={drawn === undefined}
        onClick={() => giveCurve(services)}
      >
        {drawn === undefined ? "Draw it first" : "That is my curve"}
      </Button>
    </div>
  );
}

interface CurveOutcomeProps {
  readonly question: DrawQuestion;
  readonly truth: SceneAnswer;
  readonly drawn: readonly number[] | undefined;
}

/** A sentence about the instant at which the drawn curve differs most from that of the run. */
function gapWords(question: DrawQuestion, { curve }: SceneAnswer, drawn: readonly number[], lane: DrawnLane): string {
  const { share, by } = widestGap(curve, drawn);
  const at = toSeconds(lane.from) + (toSeconds(lane.to) - toSeconds(lane.from)) * share;
  const size = `${Math.abs(by).toFixed(1)} ${curveUnit(question)}`;
  return `At ${at.toFixed(1)} s it was ${size} ${by < 0 ? "less" : "more"} than you drew.`;
}

/** The drawn curve and that of the run, with their largest difference in words. */
export function CurveOutcome({ question, truth, drawn }: CurveOutcomeProps) {
  const lane = useView(useShallow(drawnLaneOf));
  if (lane === undefined) return null;
  const words = drawn === undefined ? "The curve of the run." : gapWords(question, truth, drawn, lane);
  return (
    <figure className="rows">
      <FieldFrame question={question} lane={lane}>
        <Curves
          drawn={drawn === undefined ? "" : curvePath(drawn, lane.highest)}
          truth={curvePath(truth.curve, lane.highest)}
          name={words}
        />
      </FieldFrame>
      <figcaption>
        {drawn === undefined ? null : <span className="quiet">The line is yours, the filled curve is the run’s. </span>}
        {words}
      </figcaption>
    </figure>
  );
}
