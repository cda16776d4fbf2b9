/**
 * Lets a person zoom into the stage with Ctrl or ⌘ and the mouse wheel, or with two fingers. A double click on the
 * empty stage shows the whole stage again. The wheel alone has no effect, so that a site around the stage can scroll.
 */
import { type D3ZoomEvent, select, type ZoomTransform, zoom, zoomIdentity } from "d3";
import type { StageSize } from "../../layout/stageSizes.ts";

interface StageZoomOptions {
  readonly size: () => StageSize;
  readonly onZoom: (transform: ZoomTransform) => void;
  readonly signal: AbortSignal;
}

/** Largest zoom factor of the stage. */
const MOST = 4;

/** Lets a person zoom `surface` until `signal` aborts. `size` returns its size in CSS pixels. */
export function stageZoom(surface: HTMLElement, { size, onZoom, signal }: StageZoomOptions): void {
  const extent = (): [[number, number], [number, number]] => [
    [0, 0],
    [size().width, size().height],
  ];
  const behaviour = zoom<HTMLElement, unknown>()
    .scaleExtent([1, MOST])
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
