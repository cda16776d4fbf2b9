/** Redraws the stage on every frame, and whenever its size or theme changes. */
import type { Frame } from "../../../../../model/protocol/frame.ts";
import type { StageLayout } from "../../../../layout/stage/stageLayout.ts";
import { convertToStageUnits, type StageSize } from "../../../../layout/stage/stageSizes.ts";
import type { FrameSource } from "../../../../store/frameSource.ts";
import { CanvasSurface, MAX_PIXEL_RATIO } from "../../../drawing/figures/canvasSurface.ts";
import { ClusterFigure, type StageUiState } from "../../../drawing/figures/clusterFigure.ts";
import { writeStyle } from "../../../drawing/figures/domUpdates.ts";
import type { LazyStageFeatures } from "../../../drawing/figures/lazyStageFeatures.ts";

export interface StageElements {
  readonly viewport: HTMLElement;
  readonly container: HTMLElement;
  /** The element that the painter fills with the figures. */
  readonly surface: HTMLElement;
  readonly canvas: HTMLCanvasElement;
}

interface PainterOptions {
  readonly elements: StageElements;
  readonly frames: FrameSource;
  /** Returns the selected and highlighted elements. It is called for each frame. */
  readonly getUiState: (frame: Frame) => StageUiState;
  /** Omitted while the app is loading, because the first frames have no partitions or membership changes. */
  readonly lazyFeatures?: LazyStageFeatures;
  readonly onLayout?: (layout: StageLayout) => void;
}

/** Size in CSS pixels of a stage whose element has no size, as in tests. */
const FALLBACK_SIZE: StageSize = { width: 1124, height: 696 };

/** Draws the stage into its elements until it is destroyed. */
export class StagePainter {
  readonly figure: ClusterFigure;
  readonly #options: PainterOptions;
  readonly #surface: CanvasSurface;
  readonly #unsubscribe: () => void;
  readonly #coarse = matchMedia("(pointer: coarse)");
  #zoom = 1;
  #scale: number | undefined;
  #shownLayout: StageLayout | undefined;
  /** The current frame: the newest one, or one that was interpolated on the way to it. */
  #frame: Frame | undefined;

  constructor(options: PainterOptions) {
    const { elements, frames } = options;
    this.#options = options;
    this.figure = new ClusterFigure(elements.surface, elements.canvas, options.lazyFeatures);
    this.#surface = new CanvasSurface(elements.viewport, () => this.draw(), { fallbackSize: FALLBACK_SIZE });
    this.#unsubscribe = frames.subscribe((frame, isKeyFrame) => {
      this.#frame = frame;
      this.draw(isKeyFrame);
    });
  }

  /** Size of the stage in its own units, which are larger than CSS pixels on large screens. */
  get size(): StageSize {
    return convertToStageUnits(this.#surface.size, this.scale);
  }

  /** CSS pixels for each unit of the stage. */
  get scale(): number {
    return this.#scale ?? this.#surface.palette.markScale;
  }

  /** Whether the primary pointer is a touchscreen. */
  get isTouch(): boolean {
    return this.#coarse.matches;
  }

  /** Draws the canvas with the resolution that is needed for this zoom. */
  zoomTo(zoom: number): void {
    this.#zoom = zoom;
    this.draw();
  }

  /** Between key frames, only the messages move. */
  draw(isKeyFrame = true): void {
    const { elements, getUiState, onLayout } = this.#options;
    const frame = this.#frame;
    if (frame === undefined) return;
    const { palette, resolution, reducesMotion } = this.#surface;
    const uiState = isKeyFrame ? getUiState(frame) : undefined;
    if (uiState !== undefined) {
      this.#scale = this.figure.findGrowth(frame, this.#surface.size, palette.markScale, uiState);
      writeStyle(elements.container, "--grow", String(this.#scale));
    }
    const view = {
      size: this.size,
      palette,
      resolution: Math.min(MAX_PIXEL_RATIO, resolution * this.#zoom * this.scale),
      reducesMotion,
      isTouch: this.isTouch,
      realNow: performance.now(),
    };
    if (uiState !== undefined) this.figure.draw(frame, view, uiState);
    else this.figure.moveMessages(frame, view);
    const { layout } = this.figure;
    if (layout !== undefined && layout !== this.#shownLayout) {
      this.#shownLayout = layout;
      onLayout?.(layout);
    }
  }

  destroy(): void {
    this.#surface.destroy();
    this.#unsubscribe();
    this.#options.elements.surface.replaceChildren();
  }
}
