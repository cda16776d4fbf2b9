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
  readonly onPull: (pull: ReplicaDrag | undefined) => void;
  readonly onDrop: (pull: ReplicaDrag) => void;
}

/** A shorter movement is a click. */
const MIN_DRAG_PX = 10;

/** Drag length per distance step: a fraction of the stage's shorter side, clamped to a range in stage units. */
const STEP = { share: 0.06, least: 20, most: 48 };

/** Positions at the time of the press. */
interface DragStart {
  readonly replicaId: ReplicaId;
  readonly pressed: Point;
  readonly from: Point;
  /** The middle of the other replicas. */
  readonly others: Point;
  readonly stepLength: number;
}

function startDrag({ replicas, size }: StageLayout, element: Element, pressed: Point): DragStart | undefined {
  const from = replicas.find(({ replicaId }) => String(replicaId) === element.getAttribute("data-replica"));
  const others = replicas.filter((other) => other !== from && other.own === undefined);
  if (from === undefined || from.own !== undefined || others.length === 0) return undefined;
  const stepLength = clampBetween(STEP.least, STEP.share * Math.min(size.width, size.height), STEP.most);
  return { replicaId: from.replicaId, pressed, from, others: centroid(others), stepLength };
}

/** Converts the pointer's position to a distance, given the replica's distance `before` the drag. */
function dragStateAt(
  { replicaId, pressed, from, others, stepLength }: DragStart,
  before: Micros,
  pointer: Point,
): ReplicaDrag {
  const at = { x: from.x + pointer.x - pressed.x, y: from.y + pointer.y - pressed.y };
  const first = distanceStep(before);
  const steps = clampBetween(
    0,
    first + (distance(others, at) - distance(others, from)) / stepLength,
    Math.max(first, LAST_DISTANCE_STEP),
  );
  const step = Math.round(steps);
  // A distance from a file may lie between the steps.
  const wanted = step === first ? before : present(DISTANCE_STEPS[step], "a distance");
  return { replicaId, distance: wanted, hand: { at, beyond: steps - step } };
}

export function attachReplicaDrag(stage: DragStage, { onTake, onPull, onDrop }: ReplicaDragOptions): void {
  let grip: DragStart | undefined;
  let before: Micros | undefined;
  let pull: ReplicaDrag | undefined;

  const end = (dropped?: ReplicaDrag) => {
    const [wasPulled, isChanged] = [pull !== undefined, dropped?.distance !== before];
    [grip, before, pull] = [undefined, undefined, undefined];
    if (dropped !== undefined && isChanged) onDrop({ ...dropped, hand: undefined });
    else if (wasPulled) onPull(undefined);
  };
  const behaviour = drag<HTMLElement, unknown>()
    .filter(mayBegin)
    .clickDistance(MIN_DRAG_PX)
    .on("start", (event: StageDragEvent) => {
      const [now, element] = [stage.layout(), pressedReplica(event.sourceEvent)];
      grip = now && element && startDrag(now, element, pointerPosition(stage, event));
    })
    .on("drag", (event: StageDragEvent) => {
      if (grip === undefined) return;
      // A second finger zooms.
      if (event.sourceEvent.touches?.length > 1) return end();
      const pointer = pointerPosition(stage, event);
      if (before === undefined && pixelsPerStageUnit(stage) * distance(grip.pressed, pointer) <= MIN_DRAG_PX) return;
      before ??= onTake(grip.replicaId);
      if (before === undefined) return end();
      pull = dragStateAt(grip, before, pointer);
      onPull(pull);
    })
    .on("end", (event: StageDragEvent) => end(event.sourceEvent.type === "touchcancel" ? undefined : pull));
  // Attach to the parent, because the partition drag already uses d3's listener names on the surface.
  attachDrag(stage, stage.plane, behaviour);
  cancelOnEscape(stage, () => pull !== undefined, end);
}

function pressedReplica({ target }: Event): Element | undefined {
  return (target instanceof Element && target.closest(".stage-replica")) || undefined;
}

/** True for a press that may begin to pull: with the main button on a replica, or with one finger on its disc. */
function mayBegin(event: MouseEvent | TouchEvent): boolean {
  if (pressedReplica(event) === undefined) return false;
  if (!("touches" in event)) return isPlainPress(event);
  return event.touches.length === 1 && event.target instanceof Element && event.target.closest(".stage-card") === null;
}
