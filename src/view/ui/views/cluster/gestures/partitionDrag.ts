/** Lets the user partition the network by drawing a line across the stage. Escape cancels the drag. */

import { drag } from "d3";
import { type DrawnPartition, partitionAlongLine } from "../../../../layout/faults/partitionFromLine.ts";
import { distance, type Point } from "../../../../layout/geometry.ts";
import type { LineDraft } from "../../../drawing/figures/partitionPreview.ts";
import { AREA_FIGURE_SELECTOR } from "./figureInput.ts";
import {
  attachDrag,
  cancelOnEscape,
  type DragStage,
  isPlainPress,
  pointerPosition,
  type StageDragEvent,
} from "./stageDrag.ts";

interface PartitionDragOptions {
  /** Called with the line after every movement, and with undefined when the gesture ends. */
  readonly onDraft: (draft: LineDraft | undefined) => void;
  readonly onPartition: (partition: DrawnPartition) => void;
}

/** Shortest movement in CSS pixels that draws a line. A shorter one is a click. */
const MIN_DRAG_PX = 16;

export function attachPartitionDrag(stage: DragStage, { onDraft, onPartition }: PartitionDragOptions): void {
  let start: Point | undefined;
  let draft: LineDraft | undefined;

  const end = () => {
    start = undefined;
    draft = undefined;
    onDraft(undefined);
  };
  const behaviour = drag<HTMLElement, unknown>()
    .filter(canStartDrag)
    .clickDistance(MIN_DRAG_PX)
    .on("start", (event: StageDragEvent) => {
      start = pointerPosition(stage, event);
    })
    .on("drag", (event: StageDragEvent) => {
      const currentLayout = stage.layout();
      if (start === undefined || currentLayout === undefined) return;
      const b = pointerPosition(stage, event);
      if (draft === undefined && distance(start, b) < MIN_DRAG_PX) return;
      draft = { a: start, b, partition: partitionAlongLine(currentLayout, start, b) };
      onDraft(draft);
    })
    .on("end", () => {
      const partition = draft?.partition;
      end();
      if (partition !== undefined) onPartition(partition);
    });
  attachDrag(stage, stage.surface, behaviour);
  cancelOnEscape(stage, () => start !== undefined, end);
}

/**
 * Accepts the primary button or one finger, on the background or a link. On a scrollable page, touch scrolls instead.
 */
function canStartDrag(event: MouseEvent | TouchEvent): boolean {
  if (event.target instanceof Element && event.target.closest(AREA_FIGURE_SELECTOR) !== null) return false;
  if ("touches" in event) return event.touches.length === 1 && !pageScrolls();
  return isPlainPress(event);
}

function pageScrolls(): boolean {
  const page = document.scrollingElement;
  return page !== null && page.scrollHeight > page.clientHeight + 1;
}
