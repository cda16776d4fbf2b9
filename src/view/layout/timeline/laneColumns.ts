/** Downsamples a lane (one chart in the timeline) to one point per pixel column, however long the run is. */
import { maxIndex, minIndex } from "d3";
import type { TimeWindow } from "./timeWindow.ts";

export interface LaneSource<Sample extends { readonly at: number }> {
  /** All samples in order of time. The lane uses those from the index `from` up to `to`, which is excluded. */
  readonly samples: readonly Sample[];
  readonly from: number;
  readonly to: number;
}

/** Rules for combining the samples in one column of pixels. */
interface ColumnStyle<Sample> {
  readonly rowOf: (sample: Sample) => readonly number[];
  /** Which value represents a column that has several samples. */
  readonly keeps: "highest" | "lowest";
}

/** The values of a lane for each column. NaN means a gap. */
export interface LaneColumns {
  readonly count: number;
  /** Horizontal position in pixels of the first sample in each column. */
  readonly xs: Float64Array;
  /** The values of each replica, one for each column. */
  readonly lines: readonly Float64Array[];
  /** The highest or lowest value among all replicas, for each column. */
  readonly extreme: Float64Array;
}

/** Returns the pixel column of time `at`, counted from the start of the run, when `width` pixels cover `span`. */
export function pixelColumnAt({ span }: Pick<TimeWindow, "span">, width: number, at: number): number {
  return Math.floor((at / span) * width);
}

/** The samples that a lane shows in `window`, combined to one value for each column of pixels and each replica. */
export function downsampleToColumns<Sample extends { readonly at: number }>(
  source: LaneSource<Sample>,
  { rowOf, keeps }: ColumnStyle<Sample>,
  window: TimeWindow,
  width: number,
): LaneColumns {
  const shown = source.samples.slice(source.from, source.to);
  const slots = shown.reduce((most, sample) => Math.max(most, rowOf(sample).length), 0);
  const none = () => new Float64Array(shown.length).fill(Number.NaN);
  const columns = { xs: none(), lines: Array.from({ length: slots }, none), extreme: none() };
  const scale = width / window.span;
  let count = 0;
  let column = Number.NEGATIVE_INFINITY;
  for (const sample of shown) {
    const own = pixelColumnAt(window, width, sample.at);
    if (own !== column) {
      column = own;
      columns.xs[count] = (sample.at - window.start) * scale;
      count += 1;
    }
    const row = rowOf(sample);
    for (let slot = 0; slot < row.length; slot += 1) {
      const value = row[slot] ?? Number.NaN;
      const line = columns.lines[slot];
      if (line !== undefined) keepExtreme(line, count - 1, value, keeps);
      keepExtreme(columns.extreme, count - 1, value, keeps);
    }
  }
  return { count, ...columns };
}

function keepExtreme(list: Float64Array, at: number, value: number, keeps: "highest" | "lowest"): void {
  const known = list[at] ?? Number.NaN;
  // Comparisons with NaN are false: any value fills a gap, and a gap never replaces a value.
  if (keeps === "highest" ? value <= known : value >= known) return;
  if (!Number.isNaN(value)) list[at] = value;
}

/** The highest or lowest value of all columns; undefined when the lane shows only gaps. */
export function extremeValue({ count, extreme }: LaneColumns, keeps: "highest" | "lowest"): number | undefined {
  const values = extreme.subarray(0, count);
  return values[keeps === "highest" ? maxIndex(values) : minIndex(values)];
}

/** The index of the last column at `x` or to its left; 0 when there is none. */
export function columnBefore({ count, xs }: LaneColumns, x: number): number {
  let column = count - 1;
  while (column > 0 && (xs[column] ?? x) > x) column -= 1;
  return Math.max(0, column);
}
