/** Shows a scene's key metric, large enough to read from the back of a lecture hall. */

import { micros, toMillis, toSeconds } from "../../../../base/units.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import type { SceneMetric } from "../../../../model/protocol/lessons/lessonScenes.ts";
import { selectFollowedId } from "../../../store/following/followedItem.ts";
import { formatCount } from "../../../store/format.ts";
import { getCurrentScene, selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import { selectSketchLane } from "../../../store/lessons/sketchLane.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { countLostWrites } from "../../../store/writes/lostWrites.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";

/** Formats the metric's current value. Returns an empty string if there is none yet. */
function formatMetricValue(state: ViewState, frame: Frame | undefined, { of, replica }: SceneMetric): string {
  const { counters, replicas, lanes } = state;
  const measured = replicas.filter(({ replicaId }) => replica === undefined || replicaId === replica);
  switch (of) {
    case "saved":
      return formatCount(counters?.writesAcknowledged ?? 0);
    case "lost":
      return formatCount(countLostWrites(state).total);
    case "lag":
      return `${toSeconds(micros(Math.max(0, ...measured.map(({ lag }) => lag)))).toFixed(1)} s`;
    case "queue":
      return formatCount(Math.max(0, ...measured.map(({ queueDepth }) => queueDepth)));
    case "lease": {
      if (frame?.config.cluster.controller?.lease === undefined) return "";
      // The controller's countdowns omit a lease that is still being renewed.
      const left = frame.replicas
        .flatMap(({ alive, status }) => (alive ? (status.timeouts ?? []) : []))
        .filter(({ kind, replicaId }) => kind === "lease" && (replica === undefined || replicaId === replica))
        .map(({ endsAt }) => endsAt - frame.virtualNow);
      return `${toSeconds(micros(Math.max(0, ...left))).toFixed(1)} s`;
    }
    case "writeTime": {
      const last = lanes.writes.findLast(({ outcome }) => outcome === "acknowledged");
      return last === undefined ? "" : `${Math.round(toMillis(last.latency))} ms`;
    }
  }
}

/**
 * Returns the scene's metric, or undefined while the stage shows an answer or has not caught up with the scene.
 */
export function getVisibleMetric(state: ViewState): SceneMetric | undefined {
  const progress = selectLessonProgress(state);
  // A curve question already plots this metric.
  if (progress === undefined || selectSketchLane(state) !== undefined) return undefined;
  // A followed item's labels replace the other items' squares, which would otherwise show the answer.
  if (progress.step === "answered" && selectFollowedId(state) === undefined) return undefined;
  const isKnown = progress.step === "coming" || state.extent.end >= (progress.plan[progress.sceneIndex]?.at ?? 0);
  return isKnown ? getCurrentScene(progress)?.figure : undefined;
}

export function SceneMetricDisplay() {
  const { frames } = useServices();
  const figure = useViewState(getVisibleMetric);
  const text = useViewState((state) => (figure === undefined ? "" : formatMetricValue(state, frames.latest, figure)));
  if (figure === undefined || text === "") return null;
  return (
    <p className="lesson-figure large muted">
      <strong className="text-main bold">{text}</strong> {figure.label}
    </p>
  );
}
