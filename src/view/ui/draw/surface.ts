/** The conditions under which a canvas is painted: size, resolution, colours and motion. Every canvas has them from here. */
import { type Palette, readPalette } from "./palette.ts";

/** Width and height in CSS pixels. */
interface Size {
  readonly width: number;
  readonly height: number;
}

interface SurfaceOptions {
  /** The size to use while the element has none, because it is hidden or in a test. The default is no size. */
  readonly usual?: Size;
  /** Limit for the resolution. A canvas that is costly to paint sets a lower one than {@link MOST_RESOLUTION}. */
  readonly mostResolution?: number;
  /** Further elements whose sizes matter for the picture. */
  readonly around?: readonly Element[];
}

/** Limit of canvas pixels for each CSS pixel. A higher resolution takes time without a visible difference. */
export const MOST_RESOLUTION = 3;

/**
 * An element in which a canvas is painted. It calls `repaint` after each change of its size, the screen's resolution,
 * the theme, the size of text, the typeface or the wish for less motion, until it is destroyed. The constructor does not
 * call it. The fields are read only then, so they cost nothing in a frame.
 */
export class Surface {
  readonly #element: HTMLElement;
  readonly #options: SurfaceOptions;
  readonly #ended = new AbortController();
  readonly #observers: readonly { disconnect(): void }[];
  #now: Conditions;

  constructor(element: HTMLElement, repaint: () => void, options: SurfaceOptions = {}) {
    this.#element = element;
    this.#options = options;
    this.#now = this.#read();
    const { signal } = this.#ended;
    const changed = () => {
      if (signal.aborted) return;
      this.#now = this.#read();
      repaint();
    };
    const sizes = new ResizeObserver(changed);
    for (const one of [element, ...(options.around ?? [])]) sizes.observe(one);
    const root = new MutationObserver(changed);
    root.observe(document.documentElement, { attributeFilter: ["data-theme", "data-presenter"] });
    this.#observers = [sizes, root];
    onResolution(changed, signal);
    matchMedia(LESS_MOTION).addEventListener("change", changed, { signal });
    void document.fonts?.ready.then(changed);
  }

  /** The size of the element inside its border. */
  get size(): Size {
    return this.#now.size;
  }

  /** Canvas pixels for each CSS pixel, at least one. */
  get resolution(): number {
    return this.#now.resolution;
  }

  /** The palette is a new object after each change. A cache of pictures or widths is valid while it stays the same. */
  get palette(): Palette {
    return this.#now.palette;
  }

  /** True when nothing may be animated. */
  get isStill(): boolean {
    return this.#now.isStill;
  }

  destroy(): void {
    this.#ended.abort();
    for (const observer of this.#observers) observer.disconnect();
  }

  #read(): Conditions {
    const { usual = { width: 0, height: 0 }, mostResolution = MOST_RESOLUTION } = this.#options;
    const { clientWidth, clientHeight } = this.#element;
    return {
      size: { width: clientWidth || usual.width, height: clientHeight || usual.height },
      resolution: Math.min(mostResolution, Math.max(1, devicePixelRatio)),
      palette: readPalette(this.#element),
      isStill: matchMedia(LESS_MOTION).matches,
    };
  }
}

type Conditions = Pick<Surface, "size" | "resolution" | "palette" | "isStill">;

const LESS_MOTION = "(prefers-reduced-motion: reduce)";

/**
 * Calls `changed` when the page is zoomed or its window moves to another screen. Browsers have no event for this, only a
 * query for one resolution, so each change needs a new query.
 */
function onResolution(changed: () => void, signal: AbortSignal): void {
  const next = () => {
    onResolution(changed, signal);
    changed();
  };
  matchMedia(`(resolution: ${devicePixelRatio}dppx)`).addEventListener("change", next, { once: true, signal });
}

/** Gives `canvas` its pixels for a size and a resolution. Returns true if their number has changed, which clears it. */
export function fitCanvas(canvas: HTMLCanvasElement, size: Size, resolution: number): boolean {
  const width = Math.max(1, Math.round(size.width * resolution));
  const height = Math.max(1, Math.round(size.height * resolution));
  if (canvas.width === width && canvas.height === height) return false;
  Object.assign(canvas, { width, height });
  return true;
}

/** Fits `canvas` to `surface` and clears it. Returns its context, which draws in CSS pixels. */
export function blankContext(canvas: HTMLCanvasElement, surface: Surface): CanvasRenderingContext2D | null {
  const { size, resolution } = surface;
  fitCanvas(canvas, size, resolution);
  const context = canvas.getContext("2d");
  context?.setTransform(resolution, 0, 0, resolution, 0, 0);
  context?.clearRect(0, 0, size.width, size.height);
  return context;
}

const paths = new Map<string, Path2D>();

/** The path of a canvas for SVG path data, which is parsed only once. */
export function canvasPath(d: string): Path2D {
  const known = paths.get(d);
  if (known !== undefined) return known;
  const path = new Path2D(d);
  paths.set(d, path);
  return path;
}
