/** Lets the user change a replica's distance from the others, and so its latency, by dragging it or from its menu. */

import { formatDuration } from "../../../../../base/formatTime.ts";
import type { ReplicaId } from "../../../../../base/ids.ts";
import { type Micros, ZERO } from "../../../../../base/units.ts";
import type { Frame } from "../../../../../model/protocol/frame.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import {
  assignedLatency,
  LATENCY_STEPS,
  latencyToNearestReplica,
  type ReplicaDrag,
} from "../../../../layout/network/latencySteps.ts";
import { selectUnsupportedReason } from "../../../../store/featureSupport.ts";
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
  const unsupportedReason = selectUnsupportedReason(state, "distance");
  if (unsupportedReason !== undefined) return unsupportedReason;
  return state.config?.cluster.regions.length
    ? "These replicas are in regions. Change their latencies in Settings."
    : undefined;
}

/** The resulting latency to the nearest other voter, such as "53 ms". */
function formatLatency(frame: Frame, drag: ReplicaDrag): string {
  const voters = filterVoters(frame.replicas).map(({ replicaId }) => replicaId);
  return formatDuration(latencyToNearestReplica(frame, drag, voters));
}

/**
 * Entries that move a replica by one step. Moving closer is always allowed, since a scenario file may have set a
 * distance.
 */
export function latencyMenuEntries(replicaId: ReplicaId, state: ViewState, frame: Frame | undefined): MenuGroup {
  const voters = filterVoters(state.replicas);
  if (frame === undefined || voters.length < 2) return [];
  const now = state.replicas.find((replica) => replica.replicaId === replicaId)?.conditions.extraLatency ?? ZERO;
  const mayLeave = immovableReason(state) === undefined && voters.some((voter) => voter.replicaId === replicaId);
  const entry = (id: string, name: string, extraLatency: Micros | undefined): MenuGroup => {
    if (extraLatency === undefined) return [];
    const latencyText = formatLatency(frame, { replicaId, extraLatency });
    return [commandMenuEntry(id, `${name}: ${latencyText}`, { kind: "distance", replicaId, extra: extraLatency })];
  };
  return [
    ...entry("further", "Increase latency", mayLeave ? LATENCY_STEPS.find((step) => step > now) : undefined),
    ...entry(
      "nearer",
      "Decrease latency",
      LATENCY_STEPS.findLast((step) => step < now),
    ),
  ];
}

/** From the box's edge to the label's centre, in stage units. */
const LABEL_OFFSET = 24;

/** Enables dragging replicas. Returns a function that gives the drag state to draw with a frame. */
export function attachLatencyDrag(services: AppServices, stage: DragStage, redraw: () => void) {
  const { store, frames } = services;
  const { surface, layout } = stage;
  const label = createDragLabel(surface);
  let drag: ReplicaDrag | undefined;

  const showDrag = (next: ReplicaDrag | undefined) => {
    drag = next;
    redraw();
    const [currentLayout, frame] = [layout(), frames.latest];
    const dragged = next?.pointer && currentLayout?.replicas.find(({ replicaId }) => replicaId === next.replicaId);
    surface.toggleAttribute("data-pulling", dragged !== undefined);
    setVisible(label.element, dragged !== undefined);
    if (next === undefined || dragged === undefined || currentLayout === undefined || frame === undefined) return;
    // Put the label above the box, where a finger does not cover it.
    const offset = currentLayout.sizes.height / 2 + LABEL_OFFSET;
    const point = {
      x: dragged.x,
      y: dragged.y - offset > LABEL_OFFSET ? dragged.y - offset : dragged.y + offset,
    };
    label.setText(`${formatLatency(frame, next)} to the nearest replica`, point, currentLayout.size);
  };

  attachReplicaDrag(stage, {
    onDragStart: (replicaId) => {
      const state = store.getState();
      if (!filterVoters(state.replicas).some((voter) => voter.replicaId === replicaId)) return undefined;
      const reason = immovableReason(state) ?? (isAwaitingGuess(state) ? getLessonPauseReason(state) : undefined);
      if (reason !== undefined) state.notify(reason);
      return reason === undefined && frames.latest !== undefined
        ? assignedLatency(frames.latest, replicaId)
        : undefined;
    },
    onDragMove: showDrag,
    onDrop: async (dropped) => {
      showDrag(dropped);
      const isAccepted = await dispatchCommand(services, {
        kind: "distance",
        replicaId: dropped.replicaId,
        extra: dropped.extraLatency,
      });
      if (!isAccepted && drag === dropped) showDrag(undefined);
    },
  });

  return (frame: Frame): ReplicaDrag | undefined => {
    // A released replica stays at its new position until a frame reflects the command.
    if (
      drag !== undefined &&
      drag.pointer === undefined &&
      assignedLatency(frame, drag.replicaId) === drag.extraLatency
    ) {
      drag = undefined;
    }
    return drag;
  };
}
