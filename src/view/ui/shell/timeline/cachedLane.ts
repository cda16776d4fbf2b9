/** The interface and shared helpers for lanes that `LaneCache` can scroll instead of repainting. */
import type { LaneSource } from "../../../layout/timeline/laneColumns.ts";
import { indicesBetween } from "../../../layout/timeline/laneScales.ts";
import type { AxisRow } from "../../../layout/timeline/timelineRows.ts";
import type { AxisPaintData, LaneContext } from "./axisPaintData.ts";

/** A lane, split into scrollable history and a fixed frame. */
export interface CachedLane {
  readonly row: AxisRow;
  /** The samples of the lane, in order of time. */
  readonly source: LaneSource<{ readonly at: number }>;
  /** The end of the scale that depends on the visible values. After a change, the whole lane is drawn again. */
  readonly scale: number;
  /** Draws the past from the horizontal position `left` to the right end, and perhaps parts further to the left. */
  readonly paintPast: (context: LaneContext, left: number) => void;
  /** Draws the parts that do not move: the line below the lane, and the labels of its peaks. */
  readonly paintFrame: (context: CanvasRenderingContext2D) => void;
}

/** Largest horizontal distance in CSS pixels between a sample and anything that is drawn for it. */
export const SAMPLE_OVERDRAW_PX = 5;

/** The visible samples up to `endAt`, including those just off the left edge that are still partly visible. */
export function visibleSamples<Sample extends { readonly at: number }>(
  samples: readonly Sample[],
  { window, width }: Pick<AxisPaintData, "window" | "width">,
  endAt: number,
): LaneSource<Sample> {
  const overdraw = (SAMPLE_OVERDRAW_PX / width) * window.span;
  return { samples, ...indicesBetween(samples, window.start - overdraw, endAt) };
}

/** Calls `paint` with a context that draws only within `row`. */
export function withRowClip(context: LaneContext, { width }: AxisPaintData, row: AxisRow, paint: () => void): void {
  context.save();
  context.beginPath();
  context.rect(0, row.top, width, row.height);
  context.clip();
  paint();
  context.restore();
}

export function paintBaseline(context: LaneContext, { width, palette }: AxisPaintData, row: AxisRow): void {
  context.fillStyle = palette.line;
  context.fillRect(0, row.top + row.height - 1, width, 1);
}
