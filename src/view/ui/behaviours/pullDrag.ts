/**
 * Lets a person pull a replica away from the others, or push it back, by its disc. Escape cancels this. A movement shorter
 * than `SHORTEST_PULL` is a click, and a finger that begins anywhere else scrolls the page.
 */
import { drag } from "d3";
import { present } from "../../../base/assert.ts";
import type { ReplicaId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import { DISTANCES, distanceStep, LAST_STEP, type Pull } from "../../layout/distances.ts";
import { centroid, distance, type Point, within } from "../../layout/geometry.ts";
import type { StageLayout } from "../../layout/stageLayout.ts";
import {
  attachDrag,
  cancelByEscape,
  type DragStage,
  isPlainPress,
  pointerOf,
  type StageDragEvent,
  zoomOf,
} from "./stageDrag.ts";

interface PullDragOptions {
  /** Called when a person begins to pull. Returns the distance of the replica, or undefined if it has to stay. */
  readonly onTake: (replicaId: ReplicaId) => Micros | undefined;
  /** Called after every movement, and with undefined when the gesture ends without a change. */
  readonly onPull: (pull: Pull | undefined) => void;
  readonly onDrop: (pull: Pull) => void;
}

/** Shortest movement in CSS pixels that pulls. A shorter one is a click. */
const SHORTEST_PULL = 10;

/** The movement for one step: a share of the stage's shorter side, and its bounds in units of the stage. */
const STEP = { share: 0.06, least: 20, most: 48 };

/** A replica at the instant at which it was pressed. */
interface Grip {
  readonly replicaId: ReplicaId;
  readonly pressed: Point;
  readonly from: Point;
  /** The middle of the other replicas. */
  readonly others: Point;
  readonly stepLength: number;
}

function gripOf({ replicas, size }: StageLayout, element: Element, pressed: Point): Grip | undefined {
  const from = replicas.find(({ replicaId }) => String(replicaId) === element.getAttribute("data-replica"));
  const others = replicas.filter((other) => other !== from && other.own === undefined);
  if (from === undefined || from.own !== undefined || others.length === 0) return undefined;
  const stepLength = within(STEP.least, STEP.share * Math.min(size.width, size.height), STEP.most);
  return { replicaId: from.replicaId, pressed, from, others: centroid(others), stepLength };
}

/** The pull of a replica that had the distance `before`, with the pointer at `pointer`. */
function pullOf({ replicaId, pressed, from, others, stepLength }: Grip, before: Micros, pointer: Point): Pull {
  const at = { x: from.x + pointer.x - pressed.x, y: from.y + pointer.y - pressed.y };
  const first = distanceStep(before);
  const steps = within(
    0,
    first + (distance(others, at) - distance(others, from)) / stepLength,
    Math.max(first, LAST_STEP),
  );
  const step = Math.round(steps);
  // A distance from a file may lie between the steps.
  const wanted = step === first ? before : present(DISTANCES[step], "a distance");
  return { replicaId, distance: wanted, hand: { at, beyond: steps - step } };
}

/** Lets a person pull the replicas of the stage. */
export function pullDrag(stage: DragStage, { onTake, onPull, onDrop }: PullDragOptions): void {
  let grip: Grip | undefined;
  let before: Micros | undefined;
  let pull: Pull | undefined;

  const end = (dropped?: Pull) => {
    const [wasPulled, isChanged] = [pull !== undefined, dropped?.distance !== before];
    [grip, before, pull] = [undefined, undefined, undefined];
    if (dropped !== undefined && isChanged) onDrop({ ...dropped, hand: undefined });
    else if (wasPulled) onPull(undefined);
  };
  const behaviour = drag<HTMLElement, unknown>()
    .filter(mayBegin)
    .clickDistance(SHORTEST_PULL)
    .on("start", (event: StageDragEvent) => {
      const [now, element] = [stage.layout(), pressedReplica(event.sourceEvent)];
      grip = now && element && gripOf(now, element, pointerOf(stage, event));
    })
    .on("drag", (event: StageDragEvent) => {
      if (grip === undefined) return;
      // A second finger zooms.
      if (event.sourceEvent.touches?.length > 1) return end();
      const pointer = pointerOf(stage, event);
      if (before === undefined && zoomOf(stage) * distance(grip.pressed, pointer) <= SHORTEST_PULL) return;
      before ??= onTake(grip.replicaId);
      if (before === undefined) return end();
      pull = pullOf(grip, before, pointer);
      onPull(pull);
    })
    .on("end", (event: StageDragEvent) => end(event.sourceEvent.type === "touchcancel" ? undefined : pull));
  // The surface has the listeners of the line that cuts, under the same names.
  attachDrag(stage, stage.plane, behaviour);
  cancelByEscape(stage, () => pull !== undefined, end);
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
