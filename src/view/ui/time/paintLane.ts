/**
 * The lanes of lag, queues and hints on the time axis: a filled area below the highest value, and a line for every
 * replica.
 */
import type { LaneSample } from "../../../model/protocol/frame.ts";
import { columnBefore, furthestOf, laneColumns } from "../../layout/laneColumns.ts";
import { lagTop, lastIndexAt, queueTop } from "../../layout/timeLanes.ts";
import { type AxisRow, LANE_EDGES } from "../../layout/timeRows.ts";
import { formatDuration } from "../../layout/timeWords.ts";
import { type AxisPicture, type LaneContext, strokeLine } from "./axisPicture.ts";
import { paintEmphasised, paintEndLabels, paintReplicaLines, setLinePath } from "./replicaLines.ts";
import { inRow, LANE_REACH, paintScale, type StandingLane, sourceOf } from "./standingLane.ts";
import { type LineShape, traceLine } from "./traceLine.ts";

/** The differences between lanes: colours, scale and values. */
interface LaneStyle {
  readonly area: string;
  readonly areaAlpha: number;
  /** Colour of the line along the highest value; undefined for no line. */
  readonly line: string | undefined;
  /** True for counts, which change in steps; false for values that grow with time. */
  readonly hasSteps: boolean;
  /** Computes the upper end of the scale from the highest visible value. */
  readonly topOf: (highest: number) => number;
  readonly topText: (top: number) => string;
  readonly rowOf: (sample: LaneSample) => readonly number[];
}

/** The lane of lag: for every replica, the age of the oldest entry that it has not applied yet. */
export function lagLane(picture: AxisPicture, row: AxisRow): StandingLane {
  const { amber, amberText } = picture.ink;
  return laneOf(picture, row, {
    area: amber,
    areaAlpha: 1,
    line: amberText,
    hasSteps: false,
    topOf: lagTop,
    topText: formatDuration,
    rowOf: ({ lag }) => lag,
  });
}

/** A lane of numbers of things that wait. */
function countLane(picture: AxisPicture, row: AxisRow, rowOf: LaneStyle["rowOf"]): StandingLane {
  return laneOf(picture, row, {
    area: picture.ink.lineStrong,
    areaAlpha: 0.75,
    line: undefined,
    hasSteps: true,
    topOf: queueTop,
    topText: String,
    rowOf,
  });
}

/** The lane of queues: for every replica, the number of the leader's entries that it has not confirmed yet. */
export function queueLane(picture: AxisPicture, row: AxisRow): StandingLane {
  return countLane(picture, row, ({ queueDepth }) => queueDepth);
}

/** The lane of hints: for each replica, the number of writes that other replicas keep until it answers again. */
export function keptLane(picture: AxisPicture, row: AxisRow): StandingLane {
  return countLane(picture, row, ({ kept }) => kept ?? []);
}

/** A lane with a line for each replica, and a filled area below the highest of them. */
export function laneOf(picture: AxisPicture, row: AxisRow, style: LaneStyle): StandingLane {
  const { samples } = picture.lanes;
  const { window, now, width } = picture;
  const until = Math.min(now, window.start + window.span);
  const source = sourceOf(samples, picture, until);
  const columns = laneColumns(source, { rowOf: style.rowOf, keeps: "highest" }, window, width);
  const top = style.topOf(furthestOf(columns, "highest") ?? 0);
  const heightOf = (value: number) => row.top + row.height - 1 - (value * (row.height - LANE_EDGES)) / top;
  const shape = { columns, hasSteps: style.hasSteps, holds: false, heightOf, end: picture.xOf(now) };
  return {
    row,
    source,
    scale: top,
    paintPast: (context, left) =>
      inRow(context, picture, row, () => paintPast(context, picture, row, style, shape, left)),
    paintFrame: (context) => {
      const last = samples[lastIndexAt(samples, until)];
      // A replica without a lag or queue gets no name at the end of its line.
      const ends = (last === undefined ? [] : style.rowOf(last)).map((value) =>
        value > 0 ? heightOf(value) : undefined,
      );
      inRow(context, picture, row, () => paintEndLabels(context, picture, ends, row));
      paintScale(context, picture, row, style.topText(top));
    },
  };
}

function paintPast(
  context: LaneContext,
  picture: AxisPicture,
  row: AxisRow,
  { area, areaAlpha, line }: LaneStyle,
  shape: LineShape,
  left: number,
): void {
  const { columns } = shape;
  const first = columnBefore(columns, left - LANE_REACH);
  context.beginPath();
  traceLine(context, shape, columns.extreme, first, row.top + row.height - 1);
  context.globalAlpha = areaAlpha;
  context.fillStyle = area;
  context.fill();
  context.globalAlpha = 1;
  paintReplicaLines(context, picture, shape, first);
  if (line !== undefined) {
    setLinePath(context, shape, columns.extreme, first);
    strokeLine(context, line, 1);
  }
  paintEmphasised(context, picture, shape, first);
}
