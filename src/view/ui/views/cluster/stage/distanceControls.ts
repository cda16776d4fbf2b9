/** Lets the user change a replica's distance from the others, and so its latency, by dragging it or from its menu. */

import type { ReplicaId } from "../../../../../base/ids.ts";
import { type Micros, ZERO } from "../../../../../base/units.ts";
import type { Frame } from "../../../../../model/protocol/frame.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import {
  assignedDistance,
  DISTANCE_STEPS,
  latencyToNearestReplica,
  type ReplicaDrag,
} from "../../../../layout/network/replicaDistances.ts";
import { selectUnsupportedReason } from "../../../../store/featureSupport.ts";
import { formatDuration } from "../../../../store/format.ts";
import { getLessonPauseReason, isAwaitingGuess } from "../../../../store/lessons/lessonProgress.ts";
import { filterVoters } from "../../../../store/membership/membershipView.ts";
import type { ViewState } from "../../../../store/viewStore.ts";
import { setVisible } from "../../../drawing/figures/domUpdates.ts";
import { createDragLabel } from "../../../drawing/figures/partitionPreview.ts";
import type { AppServices } from "../../../shared/hooks/appContext.ts";
import { attachReplicaDrag } from "../gestures/replicaDrag.ts";
import type { DragStage } from "../gestures/stageDrag.ts";
import { commandMenuEntry, type MenuGroup } from "./menuEntry.ts";

/** Explains why this run's replicas cannot be moved. Undefined if they can. */
function immovableReason(state: ViewState): string | undefined {
  const unsupported = selectUnsupportedReason(state, "distance");
  if (unsupported !== undefined) return unsupported;
  return state.config?.cluster.regions.length
    ? "These replicas are in regions. Change their latencies in Settings."
    : undefined;
}

/** The resulting latency to the nearest other voter, such as "53 ms". */
function formatLatency(frame: Frame, pull: ReplicaDrag): string {
  const voters = filterVoters(frame.replicas).map(({ replicaId }) => replicaId);
  return formatDuration(latencyToNearestReplica(frame, pull, voters));
}

/**
 * Entries that move a replica by one step. Moving closer is always allowed, since a scenario file may have set a
 * distance.
 */
export function distanceMenuEntries(replicaId: ReplicaId, state: ViewState, frame: Frame | undefined): MenuGroup {
  const voters = filterVoters(state.replicas);
  if (frame === undefined || voters.length < 2) return [];
  const now = state.replicas.find((one) => one.replicaId === replicaId)?.conditions.distance ?? ZERO;
  const mayLeave = immovableReason(state) === undefined && voters.some((one) => one.replicaId === replicaId);
  const entry = (id: string, name: string, distance: Micros | undefined): MenuGroup => {
    if (distance === undefined) return [];
    const way = formatLatency(frame, { replicaId, distance });
    return [commandMenuEntry(id, `${name}: ${way}`, { kind: "distance", replicaId, extra: distance })];
  };
  return [
    ...entry("further", "Increase latency", mayLeave ? DISTANCE_STEPS.find((one) => one > now) : undefined),
    ...entry(
      "nearer",
      "Decrease latency",
      DISTANCE_STEPS.findLast((one) => one < now),
    ),
  ];
}

/** From the glyph's edge to the label's centre, in stage units. */
const LABEL_OFFSET = 24;

/** Enables dragging replicas. Returns a function that gives the drag state to draw with a frame. */
export function attachDistanceDrag(services: AppServices, stage: DragStage, redraw: () => void) {
  const { store, frames } = services;
  const { surface, layout } = stage;
  const words = createDragLabel(surface);
  let pull: ReplicaDrag | undefined;

  const showPull = (next: ReplicaDrag | undefined) => {
    pull = next;
    redraw();
    const [now, frame] = [layout(), frames.latest];
    const held = next?.hand && now?.replicas.find(({ replicaId }) => replicaId === next.replicaId);
    surface.toggleAttribute("data-pulling", held !== undefined);
    setVisible(words.element, held !== undefined);
    if (next === undefined || held === undefined || now === undefined || frame === undefined) return;
    // Put the label above the glyph, where a finger does not cover it.
    const away = now.sizes.reach + LABEL_OFFSET;
    const at = { x: held.x, y: held.y - away > LABEL_OFFSET ? held.y - away : held.y + away };
    words.say(`${formatLatency(frame, next)} to the nearest replica`, at, now.size);
  };

  attachReplicaDrag(stage, {
    onTake: (replicaId) => {
      const state = store.getState();
      const why = immovableReason(state) ?? (isAwaitingGuess(state) ? getLessonPauseReason(state) : undefined);
      if (why !== undefined) state.notify(why);
      return why === undefined && frames.latest !== undefined ? assignedDistance(frames.latest, replicaId) : undefined;
    },
    onPull: showPull,
    onDrop: async (dropped) => {
      showPull(dropped);
      const isTaken = await dispatchCommand(services, {
        kind: "distance",
        replicaId: dropped.replicaId,
        extra: dropped.distance,
      });
      if (!isTaken && pull === dropped) showPull(undefined);
    },
  });

  return (frame: Frame): ReplicaDrag | undefined => {
    // A released replica stays at its new position until a frame reflects the command.
    if (pull !== undefined && pull.hand === undefined && assignedDistance(frame, pull.replicaId) === pull.distance) {
      pull = undefined;
    }
    return pull;
  };
}
