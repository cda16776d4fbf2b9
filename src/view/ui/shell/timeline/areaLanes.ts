/**
 * The charts of lag, queues and hints on the timeline: a filled area below the highest value, and a line for every
 * replica.
 */
import { plural } from "../../../../base/formatText.ts";
import { formatDuration } from "../../../../base/formatTime.ts";
import { millis, seconds } from "../../../../base/units.ts";
import type { LagSample } from "../../../../model/protocol/samples.ts";
import { columnBefore, downsampleToColumns, extremeValue } from "../../../layout/timeline/laneColumns.ts";
import { type BacklogScale, backlogHeight, LAG_SCALE, QUEUE_SCALE } from "../../../layout/timeline/laneScales.ts";
import type { AxisRow } from "../../../layout/timeline/timelineRows.ts";
import { METRIC_NAMES } from "../../../names/metricNames.ts";
import { type AxisPaintData, type LaneContext, strokeLine } from "./axisPaintData.ts";
import { type CachedLane, paintBaseline, SAMPLE_OVERDRAW_PX, visibleSamples, withRowClip } from "./cachedLane.ts";
import { paintLaneLabels } from "./laneLabels.ts";
import { paintHighlightedLine, paintReplicaLines, setLinePath } from "./replicaLines.ts";
import { type LineShape, traceLine } from "./traceLine.ts";

/** The shortest lag that a customer could notice. From then on, the collapsed timeline shows its lag lane. */
export const MIN_NOTICEABLE_LAG_MICROS: number = seconds(1);

/** A healthy cluster stays below these values, so lower peaks get no label. */
const MIN_PEAKS = { lag: millis(70), briefLag: millis(700), count: 7 };
/** A peak below this share of the highest one gets no label either, because it would distract from that peak. */
const MIN_PEAK_FRACTION = 0.05;

/** The part of a lane's height that separates its values from the row above. */
const LANE_PADDING_PX = 3;

/** The differences between lanes: colours, scale and values. */
interface LaneStyle {
  readonly area: string;
  readonly areaAlpha: number;
  /** Colour of the line along the highest value; undefined for no line. */
  readonly line: string | undefined;
  /** True for counts, which change in steps; false for values that grow with time. */
  readonly hasSteps: boolean;
  readonly scale: BacklogScale;
  readonly minPeak: number;
  readonly metricName?: string;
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
    scale: LAG_SCALE,
    minPeak: isBrief ? MIN_PEAKS.briefLag : MIN_PEAKS.lag,
    metricName: METRIC_NAMES.lag,
    format: formatDuration,
    rowOf: ({ lag }) => lag,
  });
}

/** A step chart of a backlog's size. */
function countStyle({ palette }: AxisPaintData, singular: string, pluralForm: string): Omit<LaneStyle, "rowOf"> {
  return {
    area: palette.lineStrong,
    areaAlpha: 0.4,
    line: palette.ink2,
    hasSteps: true,
    scale: QUEUE_SCALE,
    minPeak: MIN_PEAKS.count,
    format: (count) => plural(count, singular, pluralForm),
  };
}

/** The lane of queues: for every replica, the number of the leader's entries that it has not confirmed yet. */
export function queueLane(data: AxisPaintData, row: AxisRow): CachedLane {
  const style = data.leaderlessConfig ? countStyle(data, "item", "items") : countStyle(data, "entry", "entries");
  return createAreaLane(data, row, { ...style, metricName: METRIC_NAMES.queue, rowOf: ({ queueDepth }) => queueDepth });
}

/** For each replica, the number of hinted writes that others hold for it. */
export function hintsLane(data: AxisPaintData, row: AxisRow): CachedLane {
  const style = countStyle(data, "write", "writes");
  return createAreaLane(data, row, { ...style, rowOf: ({ hintCounts }) => hintCounts ?? [] });
}

/** A lane with a line for each replica, and a filled area below the highest of them. */
function createAreaLane(data: AxisPaintData, row: AxisRow, style: LaneStyle): CachedLane {
  const { samples } = data.lanes;
  const { window, now, width } = data;
  const endAt = Math.min(now, window.start + window.span);
  const source = visibleSamples(samples, data, endAt);
  const columns = downsampleToColumns(source, { replicaValuesOf: style.rowOf, extreme: "highest" }, window, width);
  const plotHeight = row.height - LANE_PADDING_PX;
  const heightOf = (value: number) => row.top + row.height - 1 - plotHeight * backlogHeight(value, style.scale);
  const shape = { columns, hasSteps: style.hasSteps, extendsToGap: false, heightOf, end: data.xOf(now) };
  return {
    row,
    source,
    scale: style.scale.top,
    paintPast: (context, left) =>
      withRowClip(context, data, row, () => paintPast(context, data, row, style, shape, left)),
    paintFrame: (context) => {
      paintBaseline(context, data, row);
      const { format, metricName } = style;
      const minPeak = Math.max(style.minPeak, MIN_PEAK_FRACTION * (extremeValue(columns, "highest") ?? 0));
      const titles = metricName === undefined ? ["log scale"] : [`${metricName}, log scale`, metricName];
      paintLaneLabels(context, data, row, { shape, minPeak, format, titles: data.rows.isBrief ? [] : titles });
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
