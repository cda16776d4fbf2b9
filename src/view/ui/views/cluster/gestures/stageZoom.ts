/**
 * Zooms the stage with Ctrl/⌘ + wheel or a pinch. Double-clicking the background resets it. The wheel alone is ignored,
 * so that an embedding page can scroll.
 */
import { type D3ZoomEvent, select, type ZoomTransform, zoom, zoomIdentity } from "d3";
import type { StageSize } from "../../../../layout/stage/stageSizes.ts";

interface StageZoomOptions {
  readonly size: () => StageSize;
  readonly onZoom: (transform: ZoomTransform) => void;
  readonly signal: AbortSignal;
}

const MAX_ZOOM = 4;

/** Enables zooming until `signal` aborts. `size` returns the surface's size in CSS pixels. */
export function attachStageZoom(surface: HTMLElement, { size, onZoom, signal }: StageZoomOptions): void {
  const extent = (): [[number, number], [number, number]] => [
    [0, 0],
    [size().width, size().height],
  ];
  const behaviour = zoom<HTMLElement, unknown>()
    .scaleExtent([1, MAX_ZOOM])
    .extent(extent)
    .filter(mayZoom)
    .on("zoom", (event: D3ZoomEvent<HTMLElement, unknown>) => onZoom(event.transform))
    .on("start", () => behaviour.translateExtent(extent()));
  const selection = select(surface).call(behaviour);
  surface.style.removeProperty("touch-action");
  selection.on("dblclick.zoom", (event: MouseEvent) => {
    if (event.target instanceof Element && event.target.closest("[role=button]") !== null) return;
    selection.call(behaviour.transform, zoomIdentity);
  });
  signal.addEventListener("abort", () => selection.on(".zoom", null));
}

function mayZoom(event: Event): boolean {
  if (event instanceof WheelEvent) return event.ctrlKey || event.metaKey;
  return "touches" in event && event.touches instanceof TouchList && event.touches.length === 2;
}
