/**
 * Lets the user change a replica's latency by dragging it away from or towards the others. Escape cancels the drag. A
 * touch must start on the replica's disc, because anywhere else it scrolls the page.
 */
import { drag } from "d3";
import { present } from "../../../../../base/assert.ts";
import type { ReplicaId } from "../../../../../base/ids.ts";
import type { Micros } from "../../../../../base/units.ts";
import { centroid, clampBetween, distance, type Point } from "../../../../layout/geometry.ts";
import {
  DISTANCE_STEPS,
  distanceStep,
  LAST_DISTANCE_STEP,
  type ReplicaDrag,
} from "../../../../layout/network/replicaDistances.ts";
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
  readonly onTake: (replicaId: ReplicaId) => Micros | undefined;
  /** Called after every movement, and with undefined when the gesture ends without a change. */
  readonly onPull: (drag: ReplicaDrag | undefined) => void;
  readonly onDrop: (drag: ReplicaDrag) => void;
}

/** A shorter movement is a click. */
const MIN_DRAG_PX = 10;

/** Drag length per distance step: a fraction of the stage's shorter side, clamped to a range in stage units. */
const DRAG_STEP = { share: 0.06, least: 20, most: 48 };

/** Positions at the time of the press. */
interface DragStart {
  readonly replicaId: ReplicaId;
  readonly pressed: Point;
  readonly from: Point;
  /** The middle of the other replicas. */
  readonly others: Point;
  readonly stepLength: number;
}

function startDrag({ replicas, size }: StageLayout, element: Element, pointerStart: Point): DragStart | undefined {
  const from = replicas.find(({ replicaId }) => String(replicaId) === element.getAttribute("data-replica"));
  const otherReplicas = replicas.filter((otherReplica) => otherReplica !== from && otherReplica.own === undefined);
  if (from === undefined || from.own !== undefined || otherReplicas.length === 0) return undefined;
  const stepLength = clampBetween(DRAG_STEP.least, DRAG_STEP.share * Math.min(size.width, size.height), DRAG_STEP.most);
  return { replicaId: from.replicaId, pressed: pointerStart, from, others: centroid(otherReplicas), stepLength };
}

/** Converts the pointer's position to a distance, given the replica's `initialDistance` before the drag. */
function dragStateAt(
  { replicaId, pressed, from, others, stepLength }: DragStart,
  initialDistance: Micros,
  pointer: Point,
): ReplicaDrag {
  const point = { x: from.x + pointer.x - pressed.x, y: from.y + pointer.y - pressed.y };
  const first = distanceStep(initialDistance);
  const steps = clampBetween(
    0,
    first + (distance(others, point) - distance(others, from)) / stepLength,
    Math.max(first, LAST_DISTANCE_STEP),
  );
  const step = Math.round(steps);
  // A distance from a file may lie between the steps.
  const targetDistance = step === first ? initialDistance : present(DISTANCE_STEPS[step], "a distance");
  return { replicaId, distance: targetDistance, hand: { at: point, beyond: steps - step } };
}

export function attachReplicaDrag(stage: DragStage, { onTake, onPull, onDrop }: ReplicaDragOptions): void {
  let dragStart: DragStart | undefined;
  let initialDistance: Micros | undefined;
  let dragState: ReplicaDrag | undefined;

  const end = (dropped?: ReplicaDrag) => {
    const [wasDragged, isChanged] = [dragState !== undefined, dropped?.distance !== initialDistance];
    [dragStart, initialDistance, dragState] = [undefined, undefined, undefined];
    if (dropped !== undefined && isChanged) onDrop({ ...dropped, hand: undefined });
    else if (wasDragged) onPull(undefined);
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
        initialDistance === undefined &&
        pixelsPerStageUnit(stage) * distance(dragStart.pressed, pointer) <= MIN_DRAG_PX
      )
        return;
      initialDistance ??= onTake(dragStart.replicaId);
      if (initialDistance === undefined) return end();
      dragState = dragStateAt(dragStart, initialDistance, pointer);
      onPull(dragState);
    })
    .on("end", (event: StageDragEvent) => end(event.sourceEvent.type === "touchcancel" ? undefined : dragState));
  // Attach to the parent, because the partition drag already uses d3's listener names on the surface.
  attachDrag(stage, stage.plane, behaviour);
  cancelOnEscape(stage, () => dragState !== undefined, end);
}

function pressedReplica({ target }: Event): Element | undefined {
  return (target instanceof Element && target.closest(".stage-replica")) || undefined;
}

/** True for a press that may begin to pull: with the main button on a replica, or with one finger on its disc. */
function canStartDrag(event: MouseEvent | TouchEvent): boolean {
  if (pressedReplica(event) === undefined) return false;
  if (!("touches" in event)) return isPlainPress(event);
  return event.touches.length === 1 && event.target instanceof Element && event.target.closest(".stage-card") === null;
}
