/**
 * Lets a person cut the network by drawing a line across the stage. Escape cancels this. A movement shorter than
 * `SHORTEST_LINE` is a click on a figure.
 */
import { drag } from "d3";
import { distance, type Point } from "../../layout/geometry.ts";
import { cutAlong, type LineCut } from "../../layout/partitionLine.ts";
import type { LineDraft } from "../draw/draftFigure.ts";
import {
  attachDrag,
  cancelByEscape,
  type DragStage,
  isPlainPress,
  pointerOf,
  type StageDragEvent,
} from "./stageDrag.ts";

interface PartitionDragOptions {
  /** Called with the line after every movement, and with undefined when the gesture ends. */
  readonly onDraft: (draft: LineDraft | undefined) => void;
  readonly onCut: (cut: LineCut) => void;
}

/** Shortest movement in CSS pixels that draws a line. A shorter one is a click. */
const SHORTEST_LINE = 16;

/** Lets a person cut the network by a line across the stage. */
export function partitionDrag(stage: DragStage, { onDraft, onCut }: PartitionDragOptions): void {
  let start: Point | undefined;
  let draft: LineDraft | undefined;

  const end = () => {
    start = undefined;
    draft = undefined;
    onDraft(undefined);
  };
  const behaviour = drag<HTMLElement, unknown>()
    .filter(mayBegin)
    .clickDistance(SHORTEST_LINE)
    .on("start", (event: StageDragEvent) => {
      start = pointerOf(stage, event);
    })
    .on("drag", (event: StageDragEvent) => {
      const now = stage.layout();
      if (start === undefined || now === undefined) return;
      const b = pointerOf(stage, event);
      if (draft === undefined && distance(start, b) < SHORTEST_LINE) return;
      draft = { a: start, b, cut: cutAlong(now, start, b) };
      onDraft(draft);
    })
    .on("end", () => {
      const cut = draft?.cut;
      end();
      if (cut !== undefined) onCut(cut);
    });
  attachDrag(stage, stage.surface, behaviour);
  cancelByEscape(stage, () => start !== undefined, end);
}

/**
 * True for a press that may start a line: with the main button or one finger, on the empty stage or a link, and not on
 * a page that is scrolled by touch.
 */
function mayBegin(event: MouseEvent | TouchEvent): boolean {
  if (event.target instanceof Element && event.target.closest(".stage-replica, .stage-client") !== null) return false;
  if ("touches" in event) return event.touches.length === 1 && !pageScrolls();
  return isPlainPress(event);
}

function pageScrolls(): boolean {
  const page = document.scrollingElement;
  return page !== null && page.scrollHeight > page.clientHeight + 1;
}
