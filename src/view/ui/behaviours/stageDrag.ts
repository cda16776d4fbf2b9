/** The parts that all drags on the stage have in common. */
import { type D3DragEvent, type DragBehavior, select } from "d3";
import type { Point } from "../../layout/geometry.ts";
import type { StageLayout } from "../../layout/stageLayout.ts";

/** The stage on which a person can drag, until `signal` aborts. */
export interface DragStage {
  readonly surface: HTMLElement;
  /** The element around the surface, with the same size. */
  readonly plane: HTMLElement;
  readonly layout: () => StageLayout | undefined;
  readonly signal: AbortSignal;
}

export type StageDragEvent = D3DragEvent<HTMLElement, unknown, unknown>;

/** CSS pixels for each unit of the stage, of which a zoomed stage has several. */
export function zoomOf({ surface, layout }: DragStage): number {
  const zoom = surface.getBoundingClientRect().width / (layout()?.size.width ?? 0);
  return Number.isFinite(zoom) && zoom > 0 ? zoom : 1;
}

/** The place of the pointer in units of the stage. The library d3 gives CSS pixels from the corner of the plane. */
export function pointerOf(stage: DragStage, { x, y }: StageDragEvent): Point {
  const zoom = zoomOf(stage);
  return { x: x / zoom, y: y / zoom };
}

/** True for a press of the main button without Ctrl or ⌘. */
export function isPlainPress(event: MouseEvent): boolean {
  return event.view !== null && event.button === 0 && !event.ctrlKey && !event.metaKey;
}

/** Lets `behaviour` listen on `element`. */
export function attachDrag(
  { plane, signal }: DragStage,
  element: HTMLElement,
  behaviour: DragBehavior<HTMLElement, unknown, unknown>,
): void {
  const selection = select(element).call(behaviour.container(() => plane));
  // The library d3 forbids all touch actions there, and so the page could not be scrolled by touch.
  element.style.removeProperty("touch-action");
  signal.addEventListener("abort", () => selection.on(".drag", null));
}

/** Lets Escape call `cancel`, and do nothing else, while `isUnderWay` returns true. */
export function cancelByEscape({ signal }: DragStage, isUnderWay: () => boolean, cancel: () => void): void {
  const onKey = (event: KeyboardEvent) => {
    if (event.key !== "Escape" || !isUnderWay()) return;
    event.stopPropagation();
    cancel();
  };
  window.addEventListener("keydown", onKey, { capture: true, signal });
}
