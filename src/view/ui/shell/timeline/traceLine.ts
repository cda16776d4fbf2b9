/**
 * Adds the line of a lane to a path. Points on a horizontal line are omitted, because most values of a healthy run are
 * equal.
 */
import type { LaneColumns } from "../../../layout/timeline/laneColumns.ts";

/** The values of a lane, and how they are connected to a line. */
export interface LineShape {
  readonly columns: LaneColumns;
  /** True for values that stay the same until the next sample, false for values that grow with time. */
  readonly hasSteps: boolean;
  /** True if the last value before a gap lasts until the gap; false if the line ends at that value. */
  readonly extendsToGap: boolean;
  readonly heightOf: (value: number) => number;
  /** Horizontal position in CSS pixels up to which the last value lasts. */
  readonly end: number;
}

type LinePen = Pick<CanvasPath, "moveTo" | "lineTo">;

/** Shortest piece at the end of a line that is drawn, in CSS pixels. Some browsers draw a shorter one as a dot. */
const MIN_SEGMENT_PX = 0.01;

/**
 * Adds the line of `values` to `pen`, from column `first` on. With `floor`, the height of a horizontal line, it adds
 * the area between the two lines instead.
 */
export function traceLine(
  pen: LinePen,
  { columns, hasSteps, extendsToGap, heightOf, end }: LineShape,
  values: Float64Array,
  first: number,
  floor?: number,
): void {
  let isDown = false;
  /** The position of the last column, the height of the line there, and the position up to which the line is drawn. */
  let [x, y, pointCount] = [0, 0, 0];
  const drawTo = (endX: number) => {
    if (endX - pointCount < MIN_SEGMENT_PX) return;
    pen.lineTo(endX, y);
    pointCount = endX;
  };
  const endLine = (endX: number) => {
    drawTo(endX);
    if (floor !== undefined) pen.lineTo(pointCount, floor);
    isDown = false;
  };
  for (let column = first; column < columns.count; column += 1) {
    const columnX = columns.xs[column] ?? Number.NaN;
    const height = heightOf(values[column] ?? Number.NaN);
    if (Number.isNaN(height)) {
      if (isDown) endLine(extendsToGap ? columnX : x);
    } else if (!isDown) {
      if (floor === undefined) pen.moveTo(columnX, height);
      else {
        pen.moveTo(columnX, floor);
        pen.lineTo(columnX, height);
      }
      isDown = true;
      [y, pointCount] = [height, columnX];
    } else if (height !== y) {
      drawTo(hasSteps ? columnX : x);
      pen.lineTo(columnX, height);
      [y, pointCount] = [height, columnX];
    }
    x = columnX;
  }
  if (isDown) endLine(Math.max(x, end));
}
