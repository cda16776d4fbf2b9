/** Vertical layout of the timeline, in CSS pixels. */
import type { ClusterKind } from "../../../model/protocol/config/config.ts";

/** The lanes (charts) that the user can show, from top to bottom. */
export const LANES = ["lag", "queue", "kept", "recall", "writes", "quantiles", "availability"] as const;
export type LaneName = (typeof LANES)[number];

export type LanesByClusterKind = Readonly<Record<ClusterKind, readonly LaneName[]>>;

export const DEFAULT_LANES: LanesByClusterKind = {
  led: ["lag", "queue"],
  leaderless: ["queue", "kept"],
};

/** `kept` counts hinted writes, which exist only in leaderless clusters. */
export const AVAILABLE_LANES: LanesByClusterKind = { led: LANES.filter((lane) => lane !== "kept"), leaderless: LANES };

/** The lanes that are tall, and label their peaks. */
const CHART_LANES: ReadonlySet<LaneName> = new Set(["lag", "queue", "kept"]);

export interface AxisRow {
  readonly top: number;
  readonly height: number;
}

/** All rows of the timeline. A lane is absent when it was not chosen, or when there is no space for it. */
export interface AxisRows extends Partial<Readonly<Record<LaneName, AxisRow>>> {
  readonly marks: AxisRow;
  readonly band: AxisRow;
  /** Always present, so that nothing moves when the first write outage begins. */
  readonly outages: AxisRow;
  readonly ruler?: AxisRow;
  readonly height: number;
  /** Width in CSS pixels to the right of the lanes, for their current values. */
  readonly valueWidth: number;
  /** Height in CSS pixels of a label inside a lane. */
  readonly labelHeight: number;
  /** True if the axis has at most the lag lane, which then leaves out the lag of a healthy cluster. */
  readonly isBrief: boolean;
}

/**
 * The heights of the rows for each size of the axis. `lanes` is the space for the default lanes together. The footer's
 * heights in `app.css` leave room for these.
 */
const ROW_HEIGHTS = {
  /** Collapsed, in a single row of buttons. */
  inline: { band: 17, outages: 6, lanes: 0, ruler: 0 },
  /** Collapsed, beside a block of buttons. */
  compact: { band: 32, outages: 15, lanes: 16, ruler: 17 },
  /** Expanded, in a short viewport. */
  low: { band: 17, outages: 6, lanes: 18, ruler: 17 },
  /** Expanded, above the buttons. */
  stacked: { band: 17, outages: 15, lanes: 90, ruler: 17 },
  /** Expanded, beside a block of buttons. */
  full: { band: 30, outages: 15, lanes: 110, ruler: 17 },
};

export type AxisSize = keyof typeof ROW_HEIGHTS;

const MARKERS_HEIGHT = 17;
const THIN_LANE_HEIGHT = 18;
const VALUE_WIDTH = 68;
const LABEL_HEIGHT = 14;

export function fitsChosenLanes(size: AxisSize): boolean {
  return size === "full" || size === "stacked";
}

/** Markers, leaders, outages, the `chosenLanes` and the ruler. Text is `growth` times as large as usual. */
export function layoutAxisRows(size: AxisSize, chosenLanes: readonly LaneName[], growth = 1): AxisRows {
  const heights = ROW_HEIGHTS[size];
  const scaleHeight = (height: number) => Math.floor(height * growth);
  const marks = { top: 0, height: scaleHeight(MARKERS_HEIGHT) };
  const band = { top: marks.height, height: scaleHeight(heights.band) };
  const outages = { top: band.top + band.height, height: scaleHeight(heights.outages) };
  const top = outages.top + outages.height;
  const shownLanes = heights.lanes === 0 ? [] : LANES.filter((lane) => chosenLanes.includes(lane));
  const chartCount = shownLanes.filter((lane) => CHART_LANES.has(lane)).length;
  const thinLaneCount = shownLanes.length - chartCount;
  const thinHeight = scaleHeight(THIN_LANE_HEIGHT);
  // The recall lane appears by itself during a fault. It takes its space from the charts, so the stage keeps its size.
  const total =
    scaleHeight(heights.lanes * Math.max(1, chartCount / 2)) +
    (thinLaneCount - Number(shownLanes.includes("recall"))) * thinHeight;
  const lanes: Partial<Record<LaneName, AxisRow>> = {};
  let next = top;
  for (const lane of shownLanes) {
    const height = CHART_LANES.has(lane) ? Math.floor((total - thinLaneCount * thinHeight) / chartCount) : thinHeight;
    // A collapsed lane would be too flat to read, so it rises behind the outages.
    const overlap = size === "compact" ? outages.height : 0;
    lanes[lane] = { top: next - overlap, height: height + overlap };
    next += height;
  }
  const ruler = { top: top + total, height: scaleHeight(heights.ruler) };
  return {
    ...lanes,
    ...(ruler.height > 0 && { ruler }),
    marks,
    band,
    outages,
    height: ruler.top + ruler.height,
    valueWidth: size === "inline" ? 0 : scaleHeight(VALUE_WIDTH),
    labelHeight: scaleHeight(LABEL_HEIGHT),
    isBrief: !fitsChosenLanes(size),
  };
}

/** The rows for all shards together. Their leader bands take the space of the lanes. */
export function layoutShardRows(size: AxisSize, growth = 1): AxisRows {
  const rows = layoutAxisRows(size, [], growth);
  const { band, outages, ruler } = rows;
  if (ruler === undefined) return rows;
  const top = ruler.top - outages.height - 2;
  return { ...rows, band: { ...band, height: top - band.top }, outages: { ...outages, top } };
}
