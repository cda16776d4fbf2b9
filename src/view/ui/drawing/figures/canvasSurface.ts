/** Tracks the size, pixel ratio, palette and motion preference that every canvas is painted with. */

import { REDUCED_MOTION_QUERY } from "../../shared/browser/reducedMotion.ts";
import { type Palette, readPalette } from "./palette.ts";

/** Width and height in CSS pixels. */
interface Size {
  readonly width: number;
  readonly height: number;
}

interface SurfaceOptions {
  /** Fallback size while the element has none, for example when hidden or in a test. Defaults to zero. */
  readonly fallbackSize?: Size;
  /** Caps the pixel ratio below {@link MAX_PIXEL_RATIO}, for a canvas that is expensive to paint. */
  readonly maxPixelRatio?: number;
  /** Further elements whose sizes matter for the picture. */
  readonly otherObserved?: readonly Element[];
}

/** Limit of canvas pixels for each CSS pixel. A higher resolution takes time without a visible difference. */
export const MAX_PIXEL_RATIO = 3;

/**
 * Observes a canvas's container, and calls `repaint` when its size, pixel ratio, theme, text size, font or motion
 * preference changes. The constructor does not call it. Values are cached, so reading them each frame is cheap.
 */
export class CanvasSurface {
  readonly #element: HTMLElement;
  readonly #options: SurfaceOptions;
  readonly #lifetime = new AbortController();
  readonly #observers: readonly { disconnect(): void }[];
  #conditions: Conditions;

  constructor(element: HTMLElement, repaint: () => void, options: SurfaceOptions = {}) {
    this.#element = element;
    this.#options = options;
    this.#conditions = this.#readConditions();
    const { signal } = this.#lifetime;
    const handleChange = () => {
      if (signal.aborted) return;
      this.#conditions = this.#readConditions();
      repaint();
    };
    const sizes = new ResizeObserver(handleChange);
    for (const target of [element, ...(options.otherObserved ?? [])]) sizes.observe(target);
    const root = new MutationObserver(handleChange);
    root.observe(document.documentElement, { attributeFilter: ["data-theme", "data-presenter", "data-projector"] });
    this.#observers = [sizes, root];
    onResolution(handleChange, signal);
    matchMedia(REDUCED_MOTION_QUERY).addEventListener("change", handleChange, { signal });
    void document.fonts?.ready.then(handleChange);
  }

  /** The size of the element inside its border. */
  get size(): Size {
    return this.#conditions.size;
  }

  /** Canvas pixels for each CSS pixel, at least one. */
  get resolution(): number {
    return this.#conditions.resolution;
  }

  /** The palette is a new object after each change. A cache of pictures or widths is valid while it stays the same. */
  get palette(): Palette {
    return this.#conditions.palette;
  }

  get reducesMotion(): boolean {
    return this.#conditions.reducesMotion;
  }

  destroy(): void {
    this.#lifetime.abort();
    for (const observer of this.#observers) observer.disconnect();
  }

  #readConditions(): Conditions {
    const { fallbackSize = { width: 0, height: 0 }, maxPixelRatio = MAX_PIXEL_RATIO } = this.#options;
    const { clientWidth, clientHeight } = this.#element;
    return {
      size: { width: clientWidth || fallbackSize.width, height: clientHeight || fallbackSize.height },
      resolution: Math.min(maxPixelRatio, Math.max(1, devicePixelRatio)),
      palette: readPalette(this.#element),
      reducesMotion: matchMedia(REDUCED_MOTION_QUERY).matches,
    };
  }
}

type Conditions = Pick<CanvasSurface, "size" | "resolution" | "palette" | "reducesMotion">;

/**
 * Calls `onChange` when the page is zoomed or its window moves to another screen. Browsers have no event for this, only a
 * query for one resolution, so each change needs a new query.
 */
function onResolution(onChange: () => void, signal: AbortSignal): void {
  const next = () => {
    onResolution(onChange, signal);
    onChange();
  };
  matchMedia(`(resolution: ${devicePixelRatio}dppx)`).addEventListener("change", next, { once: true, signal });
}

/** Resizes the canvas's backing store. Returns true if the size changed, which also clears it. */
export function fitCanvas(canvas: HTMLCanvasElement, size: Size, resolution: number): boolean {
  const width = Math.max(1, Math.round(size.width * resolution));
  const height = Math.max(1, Math.round(size.height * resolution));
  if (canvas.width === width && canvas.height === height) return false;
  Object.assign(canvas, { width, height });
  return true;
}

/** Fits `canvas` to `surface` and clears it. Returns its context, which draws in CSS pixels. */
export function prepareCanvas(canvas: HTMLCanvasElement, surface: CanvasSurface): CanvasRenderingContext2D | null {
  const { size, resolution } = surface;
  fitCanvas(canvas, size, resolution);
  const context = canvas.getContext("2d");
  context?.setTransform(resolution, 0, 0, resolution, 0, 0);
  context?.clearRect(0, 0, size.width, size.height);
  return context;
}

const paths = new Map<string, Path2D>();

/** Returns a cached `Path2D` for SVG path data. */
export function canvasPath(d: string): Path2D {
  const cached = paths.get(d);
  if (cached !== undefined) return cached;
  const path = new Path2D(d);
  paths.set(d, path);
  return path;
}
