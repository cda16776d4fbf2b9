/** The number that a scene is about, large enough to be read at the back of a lecture hall. */
import { micros, toMillis, toSeconds } from "../../../base/units.ts";
import type { SceneFigure } from "../../../model/protocol/scene.ts";
import { playOf, sceneOf } from "../../store/course.ts";
import { drawnLaneOf } from "../../store/drawnLane.ts";
import { count } from "../../store/format.ts";
import { lossCounts } from "../../store/losses.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { useView } from "../appContext.ts";

/** The present value of the number that a scene is about, as text; empty when there is none. */
function figureWords(state: ViewState, { of, replica }: SceneFigure): string {
  const { counters, replicas, lanes } = state;
  const measured = replicas.filter(({ replicaId }) => replica === undefined || replicaId === replica);
  switch (of) {
    case "saved":
      return count(counters?.writesAcknowledged ?? 0);
    case "lost":
      return count(lossCounts(state).total);
    case "lag":
      return `${toSeconds(micros(Math.max(0, ...measured.map(({ lag }) => lag)))).toFixed(1)} s`;
    case "queue":
      return count(Math.max(0, ...measured.map(({ queueDepth }) => queueDepth)));
    case "writeTime": {
      const last = lanes.writes.findLast(({ outcome }) => outcome === "acknowledged");
      return last === undefined ? "" : `${Math.round(toMillis(last.latency))} ms`;
    }
  }
}

/** The number of the present scene; undefined while an answer is shown, and while the facts have yet to reach its stop. */
export function shownFigure(state: ViewState): SceneFigure | undefined {
  const play = playOf(state);
  // A curve question shows the same number in its field.
  if (play === undefined || play.step === "answered" || drawnLaneOf(state) !== undefined) return undefined;
  const isKnown = play.step === "coming" || state.travelled.end >= (play.plan[play.at]?.at ?? 0);
  return isKnown ? sceneOf(play)?.figure : undefined;
}

/** The number beside the text of a scene. */
export function CourseFigure() {
  const figure = useView(shownFigure);
  const words = useView((state) => (figure === undefined ? "" : figureWords(state, figure)));
  if (figure === undefined || words === "") return null;
  return (
    <p className="course-figure large quiet">
      <strong className="ink bold">{words}</strong> {figure.label}
    </p>
  );
}
