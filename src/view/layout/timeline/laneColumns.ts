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
  readonly replicaValuesOf: (sample: Sample) => readonly number[];
  /** Which value represents a column that has several samples. */
  readonly extreme: "highest" | "lowest";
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
  { replicaValuesOf, extreme }: ColumnStyle<Sample>,
  window: TimeWindow,
  width: number,
): LaneColumns {
  const visibleSamples = source.samples.slice(source.from, source.to);
  const slots = visibleSamples.reduce((max, sample) => Math.max(max, replicaValuesOf(sample).length), 0);
  const createEmptyColumn = () => new Float64Array(visibleSamples.length).fill(Number.NaN);
  const columns = {
    xs: createEmptyColumn(),
    lines: Array.from({ length: slots }, createEmptyColumn),
    extreme: createEmptyColumn(),
  };
  const scale = width / window.span;
  let count = 0;
  let column = Number.NEGATIVE_INFINITY;
  for (const sample of visibleSamples) {
    const sampleColumn = pixelColumnAt(window, width, sample.at);
    if (sampleColumn !== column) {
      column = sampleColumn;
      columns.xs[count] = (sample.at - window.start) * scale;
      count += 1;
    }
    const row = replicaValuesOf(sample);
    for (let replicaIndex = 0; replicaIndex < row.length; replicaIndex += 1) {
      const value = row[replicaIndex] ?? Number.NaN;
      const line = columns.lines[replicaIndex];
      if (line !== undefined) keepExtreme(line, count - 1, value, extreme);
      keepExtreme(columns.extreme, count - 1, value, extreme);
    }
  }
  return { count, ...columns };
}

function keepExtreme(list: Float64Array, at: number, value: number, extreme: "highest" | "lowest"): void {
  const current = list[at] ?? Number.NaN;
  // Comparisons with NaN are false: any value fills a gap, and a gap never replaces a value.
  if (extreme === "highest" ? value <= current : value >= current) return;
  if (!Number.isNaN(value)) list[at] = value;
}

/** The highest or lowest value of all columns; undefined when the lane shows only gaps. */
export function extremeValue({ count, extreme }: LaneColumns, extremeKind: "highest" | "lowest"): number | undefined {
  const values = extreme.subarray(0, count);
  return values[extremeKind === "highest" ? maxIndex(values) : minIndex(values)];
}

/** The index of the last column at `x` or to its left; 0 when there is none. */
export function columnBefore({ count, xs }: LaneColumns, x: number): number {
  let column = count - 1;
  while (column > 0 && (xs[column] ?? x) > x) column -= 1;
  return Math.max(0, column);
}
