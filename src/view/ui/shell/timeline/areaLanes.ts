/**
 * The charts of lag, queues and hints on the timeline: a filled area below the highest value, and a line for every
 * replica.
 */
import { plural } from "../../../../base/formatText.ts";
import { formatDuration } from "../../../../base/formatTime.ts";
import { seconds } from "../../../../base/units.ts";
import type { LagSample } from "../../../../model/protocol/samples.ts";
import { columnBefore, downsampleToColumns, extremeValue } from "../../../layout/timeline/laneColumns.ts";
import { lagAxisMax, queueAxisMax } from "../../../layout/timeline/laneScales.ts";
import type { AxisRow } from "../../../layout/timeline/timelineRows.ts";
import { type AxisPaintData, type LaneContext, strokeLine } from "./axisPaintData.ts";
import { type CachedLane, paintBaseline, SAMPLE_OVERDRAW_PX, visibleSamples, withRowClip } from "./cachedLane.ts";
import { paintPeakLabels } from "./peakLabels.ts";
import { paintHighlightedLine, paintReplicaLines, setLinePath } from "./replicaLines.ts";
import { type LineShape, traceLine } from "./traceLine.ts";

/** The shortest lag that a customer could notice. From then on, the collapsed timeline shows its lag lane. */
export const MIN_NOTICEABLE_LAG_MICROS: number = seconds(1);

/** A healthy cluster stays below this share of the smallest axis, so lower peaks get no label. */
const ORDINARY_FRACTION = 0.7;
/** A peak below this share of the axis is too flat to see, so its label would seem to belong to another curve. */
const VISIBLE_FRACTION = 0.15;

/** The part of a lane's height that separates its values from the row above. */
const LANE_PADDING_PX = { brief: 3, usual: 7 };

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
  /** Formats a value with its unit. */
  readonly format: (value: number) => string;
  readonly rowOf: (sample: LagSample) => readonly number[];
}

/** The lane of lag: for every replica, the age of the oldest entry that it has not applied yet. */
export function lagLane(data: AxisPaintData, row: AxisRow): CachedLane {
  const { amber, amberText } = data.palette;
  const { isBrief } = data.rows;
  return createAreaLane(data, row, {
    area: amber,
    areaAlpha: 1,
    line: isBrief ? undefined : amberText,
    hasSteps: false,
    topOf: (highest) => Math.max(isBrief ? MIN_NOTICEABLE_LAG_MICROS : 0, lagAxisMax(highest)),
    format: formatDuration,
    rowOf: ({ lag }) => lag,
  });
}

type Unit = readonly [singular: string, plural: string];

/** A step chart of a backlog's size. */
function countLane(data: AxisPaintData, row: AxisRow, unit: Unit, rowOf: LaneStyle["rowOf"]): CachedLane {
  return createAreaLane(data, row, {
    area: data.palette.lineStrong,
    areaAlpha: 0.4,
    line: data.palette.ink2,
    hasSteps: true,
    topOf: queueAxisMax,
    format: (count) => plural(count, ...unit),
    rowOf,
  });
}

/** The lane of queues: for every replica, the number of the leader's entries that it has not confirmed yet. */
export function queueLane(data: AxisPaintData, row: AxisRow): CachedLane {
  const unit: Unit = data.leaderlessConfig === undefined ? ["entry", "entries"] : ["item", "items"];
  return countLane(data, row, unit, ({ queueDepth }) => queueDepth);
}

/** For each replica, the number of hinted writes that others hold for it. */
export function hintsLane(data: AxisPaintData, row: AxisRow): CachedLane {
  return countLane(data, row, ["write", "writes"], ({ hintCounts }) => hintCounts ?? []);
}

/** A lane with a line for each replica, and a filled area below the highest of them. */
function createAreaLane(data: AxisPaintData, row: AxisRow, style: LaneStyle): CachedLane {
  const { samples } = data.lanes;
  const { window, now, width } = data;
  const endAt = Math.min(now, window.start + window.span);
  const source = visibleSamples(samples, data, endAt);
  const columns = downsampleToColumns(source, { replicaValuesOf: style.rowOf, extreme: "highest" }, window, width);
  const top = style.topOf(extremeValue(columns, "highest") ?? 0);
  const plotHeight = row.height - (data.rows.isBrief ? LANE_PADDING_PX.brief : LANE_PADDING_PX.usual);
  const heightOf = (value: number) => row.top + row.height - 1 - (value * plotHeight) / top;
  const shape = { columns, hasSteps: style.hasSteps, extendsToGap: false, heightOf, end: data.xOf(now) };
  return {
    row,
    source,
    scale: top,
    paintPast: (context, left) =>
      withRowClip(context, data, row, () => paintPast(context, data, row, style, shape, left)),
    paintFrame: (context) => {
      paintBaseline(context, data, row);
      const minPeak = Math.max(ORDINARY_FRACTION * style.topOf(0), VISIBLE_FRACTION * top);
      paintPeakLabels(context, data, row, { shape, minPeak, format: style.format });
    },
  };
}

function paintPast(
  context: LaneContext,
  data: AxisPaintData,
  row: AxisRow,
  { area, areaAlpha, line }: LaneStyle,
  shape: LineShape,
  left: number,
): void {
  const { columns } = shape;
  const first = columnBefore(columns, left - SAMPLE_OVERDRAW_PX);
  context.beginPath();
  traceLine(context, shape, columns.extreme, first, row.top + row.height - 1);
  context.globalAlpha = areaAlpha;
  context.fillStyle = area;
  context.fill();
  context.globalAlpha = 1;
  paintReplicaLines(context, data, shape, first);
  if (line !== undefined) {
    setLinePath(context, shape, columns.extreme, first);
    strokeLine(context, line, 1.5);
  }
  paintHighlightedLine(context, data, shape, first);
}
