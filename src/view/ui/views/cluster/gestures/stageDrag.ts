/**
 * Helpers shared by the stage's drag gestures. A gesture reports through callbacks and detaches when its signal aborts.
 */
import { type D3DragEvent, type DragBehavior, select } from "d3";
import type { Point } from "../../../../layout/geometry.ts";
import type { StageLayout } from "../../../../layout/stage/stageLayout.ts";

/** The elements and layout that a drag gesture needs. */
export interface DragStage {
  readonly surface: HTMLElement;
  /** The element around the surface, with the same size. */
  readonly container: HTMLElement;
  readonly layout: () => StageLayout | undefined;
  readonly signal: AbortSignal;
}

export type StageDragEvent = D3DragEvent<HTMLElement, unknown, unknown>;

/** Includes the user's zoom. */
export function pixelsPerStageUnit({ surface, layout }: DragStage): number {
  const zoom = surface.getBoundingClientRect().width / (layout()?.size.width ?? 0);
  return Number.isFinite(zoom) && zoom > 0 ? zoom : 1;
}

/** Converts d3's coordinates, in CSS pixels from the corner of `container`, to stage units. */
export function pointerPosition(stage: DragStage, { x, y }: StageDragEvent): Point {
  const zoom = pixelsPerStageUnit(stage);
  return { x: x / zoom, y: y / zoom };
}

/** True for a press of the main button without Ctrl or ⌘. */
export function isPlainPress(event: MouseEvent): boolean {
  return event.view !== null && event.button === 0 && !event.ctrlKey && !event.metaKey;
}

export function attachDrag(
  { container, signal }: DragStage,
  element: HTMLElement,
  behaviour: DragBehavior<HTMLElement, unknown, unknown>,
): void {
  const selection = select(element).call(behaviour.container(() => container));
  // d3 sets `touch-action: none`, which would block touch scrolling.
  element.style.removeProperty("touch-action");
  signal.addEventListener("abort", () => selection.on(".drag", null));
}

/** While `isDragging` returns true, Escape calls `cancel` and does not reach other handlers. */
export function cancelOnEscape({ signal }: DragStage, isDragging: () => boolean, cancel: () => void): void {
  const onKey = (event: KeyboardEvent) => {
    if (event.key !== "Escape" || !isDragging()) return;
    event.stopPropagation();
    cancel();
  };
  window.addEventListener("keydown", onKey, { capture: true, signal });
}
