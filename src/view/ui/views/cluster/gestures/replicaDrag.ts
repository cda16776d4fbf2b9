/**
 * Lets the user change a replica's latency by dragging it away from or towards the others. Escape cancels the drag.
 */
import { drag } from "d3";
import { assertDefined } from "../../../../../base/assert.ts";
import type { ReplicaId } from "../../../../../base/ids.ts";
import type { Micros } from "../../../../../base/units.ts";
import { centroid, clampBetween, distance, type Point } from "../../../../layout/geometry.ts";
import {
  LAST_LATENCY_STEP,
  LATENCY_STEPS,
  latencyStepOf,
  type ReplicaDrag,
} from "../../../../layout/network/latencySteps.ts";
import type { StageLayout } from "../../../../layout/stage/stageLayout.ts";
import {
  attachDrag,
  cancelOnEscape,
  type DragStage,
  isPlainPress,
  pixelsPerStageUnit,
  pointerPosition,
  type StageDragEvent,
} from "./stageDrag.ts";

interface ReplicaDragOptions {
  /** Called when the drag starts. Returns the replica's current distance, or undefined if it cannot be moved. */
  readonly onDragStart: (replicaId: ReplicaId) => Micros | undefined;
  /** Called after every movement, and with undefined when the gesture ends without a change. */
  readonly onDragMove: (drag: ReplicaDrag | undefined) => void;
  readonly onDrop: (drag: ReplicaDrag) => void;
}

/** A shorter movement is a click. */
const MIN_DRAG_PX = 10;

/** Drag length per distance step: a fraction of the stage's shorter side, clamped to a range in stage units. */
const DRAG_STEP = { fraction: 0.06, minPx: 20, maxPx: 48 };

/** Positions at the time of the press. */
interface DragStart {
  readonly replicaId: ReplicaId;
  readonly pointerStart: Point;
  readonly replicaStart: Point;
  readonly othersCentre: Point;
  readonly stepLength: number;
}

function startDrag({ replicas, size }: StageLayout, element: Element, pointerStart: Point): DragStart | undefined {
  const replicaStart = replicas.find(({ replicaId }) => String(replicaId) === element.getAttribute("data-replica"));
  const otherReplicas = replicas.filter((otherReplica) => otherReplica !== replicaStart);
  if (replicaStart === undefined || otherReplicas.length === 0) return undefined;
  const stepLength = clampBetween(
    DRAG_STEP.minPx,
    DRAG_STEP.fraction * Math.min(size.width, size.height),
    DRAG_STEP.maxPx,
  );
  return {
    replicaId: replicaStart.replicaId,
    pointerStart,
    replicaStart,
    othersCentre: centroid(otherReplicas),
    stepLength,
  };
}

/** Converts the pointer's position to a distance, given the replica's `initialLatency` before the drag. */
function dragStateAt(
  { replicaId, pointerStart, replicaStart, othersCentre, stepLength }: DragStart,
  initialLatency: Micros,
  pointer: Point,
): ReplicaDrag {
  const point = { x: replicaStart.x + pointer.x - pointerStart.x, y: replicaStart.y + pointer.y - pointerStart.y };
  const initialStep = latencyStepOf(initialLatency);
  const exactStep = clampBetween(
    0,
    initialStep + (distance(othersCentre, point) - distance(othersCentre, replicaStart)) / stepLength,
    Math.max(initialStep, LAST_LATENCY_STEP),
  );
  const step = Math.round(exactStep);
  // A distance from a file may lie between the steps.
  const targetLatency = step === initialStep ? initialLatency : assertDefined(LATENCY_STEPS[step], "a distance");
  return { replicaId, extraLatency: targetLatency, pointer: { point, stepOffset: exactStep - step } };
}

export function attachReplicaDrag(stage: DragStage, { onDragStart, onDragMove, onDrop }: ReplicaDragOptions): void {
  let dragStart: DragStart | undefined;
  let initialLatency: Micros | undefined;
  let dragState: ReplicaDrag | undefined;

  const end = (dropped?: ReplicaDrag) => {
    const [wasDragged, isChanged] = [dragState !== undefined, dropped?.extraLatency !== initialLatency];
    [dragStart, initialLatency, dragState] = [undefined, undefined, undefined];
    if (dropped !== undefined && isChanged) onDrop({ ...dropped, pointer: undefined });
    else if (wasDragged) onDragMove(undefined);
  };
  const behaviour = drag<HTMLElement, unknown>()
    .filter(canStartDrag)
    .clickDistance(MIN_DRAG_PX)
    .on("start", (event: StageDragEvent) => {
      const [currentLayout, element] = [stage.layout(), pressedReplica(event.sourceEvent)];
      dragStart = currentLayout && element && startDrag(currentLayout, element, pointerPosition(stage, event));
    })
    .on("drag", (event: StageDragEvent) => {
      if (dragStart === undefined) return;
      // A second finger zooms.
      if (event.sourceEvent.touches?.length > 1) return end();
      const pointer = pointerPosition(stage, event);
      if (
        initialLatency === undefined &&
        pixelsPerStageUnit(stage) * distance(dragStart.pointerStart, pointer) <= MIN_DRAG_PX
      )
        return;
      initialLatency ??= onDragStart(dragStart.replicaId);
      if (initialLatency === undefined) return end();
      dragState = dragStateAt(dragStart, initialLatency, pointer);
      onDragMove(dragState);
    })
    .on("end", (event: StageDragEvent) => end(event.sourceEvent.type === "touchcancel" ? undefined : dragState));
  // Attach to the parent, because the partition drag already uses d3's listener names on the surface.
  attachDrag(stage, stage.container, behaviour);
  cancelOnEscape(stage, () => dragState !== undefined, end);
}

function pressedReplica({ target }: Event): Element | undefined {
  return (target instanceof Element && target.closest(".stage-replica")) || undefined;
}

/** True for a press that may begin to pull: on a replica, with the main button or with one finger. */
function canStartDrag(event: MouseEvent | TouchEvent): boolean {
  if (pressedReplica(event) === undefined) return false;
  return "touches" in event ? event.touches.length === 1 : isPlainPress(event);
}
