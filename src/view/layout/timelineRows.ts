/** Vertical layout of the timeline, in CSS pixels. A short viewport shows only event markers and leaders. */
import type { ClusterKind } from "../../model/protocol/config.ts";

/** The lanes (charts) that the user can show, from top to bottom. */
export const LANES = ["lag", "queue", "kept", "recall", "writes", "quantiles", "availability"] as const;
export type LaneName = (typeof LANES)[number];

export type LanesByClusterKind = Readonly<Record<ClusterKind, readonly LaneName[]>>;

/** The lanes of the timeline that are shown at first, for each cluster type. */
export const DEFAULT_LANES: LanesByClusterKind = {
  led: ["lag", "queue"],
  leaderless: ["queue", "kept"],
};

/** `kept` counts hinted writes, which exist only in leaderless clusters. */
export const AVAILABLE_LANES: LanesByClusterKind = { led: LANES.filter((lane) => lane !== "kept"), leaderless: LANES };

/** The lanes that are tall, and have a labelled axis. */
const CHART_LANES: ReadonlySet<LaneName> = new Set(["lag", "queue", "kept"]);

/** Height in pixels of a lane without its values: two pixels at the top, and one for the line at the bottom. */
export const LANE_PADDING_PX = 3;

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
  /** Width in CSS pixels to the right of the lanes, for the texts at the ends of their scales. */
  readonly scaleWidth: number;
  /** Distance in CSS pixels from the top of a lane to the middle of the text at the end of its scale. */
  readonly scaleText: number;
}

const MARKERS_HEIGHT = 16;
const BAND_HEIGHT = 15;
const OUTAGES_HEIGHT = 15;
const LANE_HEIGHT = 13;
/** Half the height of the row of controls, which each chart gains when the controls are beside the axis. */
const CHART_EXTRA_HEIGHT = 21;
/** Heights of the leader band and of the lane for lag in the small time panel. */
const BRIEF_BAND = 20;
const BRIEF_LANE = 15;
const RULER_HEIGHT = 17;
const SCALE_WIDTH = 80;
const SCALE_TEXT = 7.5;

/**
 * Pixels added to a lane per unit of `growth`. Lanes grow faster than text because large screens have space to spare.
 */
const LANE_GROWTH = 67.5;
const HIGHEST_LANE = 48;

/** The complete axis: marks, terms, outages, the chosen lanes and the ruler. Text is `growth` times as large as usual. */
export function fullRows(chosen: readonly LaneName[], growth = 1, isBesideControls = true): AxisRows {
  const grown = (height: number) => Math.round(height * growth);
  const [marks, band] = [grown(MARKERS_HEIGHT), grown(BAND_HEIGHT)];
  const usual = Math.min(HIGHEST_LANE, Math.round(LANE_HEIGHT + (growth - 1) * LANE_GROWTH));
  const lanes: Partial<Record<LaneName, AxisRow>> = {};
  const outages = { top: marks + band, height: grown(OUTAGES_HEIGHT) };
  const top = outages.top + outages.height;
  const shown = shownLanes(chosen);
  const charts = shown.filter((lane) => CHART_LANES.has(lane)).length;
  const thin = shown.length - charts;
  // The recall lane appears by itself during a fault. It takes its space from the charts, or else from a spare row, so
  // the stage keeps its size.
  const reserved = thin - Number(shown.includes("recall")) + Number(charts === 0);
  const extra = isBesideControls ? grown(CHART_EXTRA_HEIGHT) : 0;
  // A single chart keeps the space of two.
  const total = (charts === 1 ? 2 : charts) * (2 * usual + extra) + reserved * usual;
  let next = top;
  for (const lane of shown) {
    const height = CHART_LANES.has(lane) ? Math.floor((total - thin * usual) / charts) : usual;
    lanes[lane] = { top: next, height };
    next += height;
  }
  const ruler = { top: top + total, height: grown(RULER_HEIGHT) };
  return {
    ...lanes,
    marks: { top: 0, height: marks },
    band: { top: marks, height: band },
    outages,
    ruler,
    height: ruler.top + ruler.height,
    scaleWidth: grown(SCALE_WIDTH),
    scaleText: SCALE_TEXT * growth,
  };
}

/** The chosen lanes of the timeline, from top to bottom. */
function shownLanes(chosen: readonly LaneName[]): readonly LaneName[] {
  return LANES.filter((lane) => chosen.includes(lane));
}

/** For phones and short viewports, which fit only markers, leaders and a thin strip of outages. */
const COMPACT_ROWS: AxisRows = {
  marks: { top: 0, height: 17 },
  band: { top: 17, height: 17 },
  outages: { top: 34, height: 6 },
  height: 40,
  scaleWidth: 0,
  scaleText: 0,
};

/** Height in pixels of the bands for all shards together. With six shards there is space for their names. */
const SHARD_BANDS = 69;

/** Markers, leaders, outages and a ruler, with `gap` free pixels above the ruler. */
function stackRows(bandHeight: number, outagesHeight: number, gap: number): AxisRows {
  const band = { top: COMPACT_ROWS.band.top, height: bandHeight };
  const outages = { top: band.top + band.height, height: outagesHeight };
  const top = outages.top + outages.height + gap + 2;
  return { ...COMPACT_ROWS, band, outages, ruler: { top, height: RULER_HEIGHT }, height: top + RULER_HEIGHT };
}

/** Rows for a sharded cluster: markers, a thin leader band per shard, outages, and a ruler if it fits. */
export function shardRows(scale: CompactAxisDetail | "full" = "none"): AxisRows {
  if (scale === "none" || scale === "ruler") return compactRows(scale);
  return stackRows(scale === "full" ? SHARD_BANDS : BRIEF_BAND + BRIEF_LANE, OUTAGES_HEIGHT, 0);
}

/** The rows below marks and terms on the short axis: nothing, a ruler, or the lane for lag and a ruler. */
export type CompactAxisDetail = "none" | "ruler" | "lag";

/** The rows of the short axis. Without `hasLag` the lane for lag stays empty, so that nothing moves later. */
export function compactRows(scale: CompactAxisDetail = "none", hasLag = false): AxisRows {
  if (scale === "none") return COMPACT_ROWS;
  if (scale === "ruler") return stackRows(COMPACT_ROWS.band.height, COMPACT_ROWS.outages.height, 0);
  const rows = stackRows(BRIEF_BAND, OUTAGES_HEIGHT, BRIEF_LANE);
  return hasLag ? { ...rows, lag: { top: rows.outages.top + rows.outages.height + 1, height: BRIEF_LANE } } : rows;
}

/** Scales compact or sharded rows for text that is `growth` times its normal size. */
export function scaleRows(rows: AxisRows, growth: number): AxisRows {
  const grown = ({ top, height }: AxisRow): AxisRow => {
    const from = Math.round(top * growth);
    return { top: from, height: Math.round((top + height) * growth) - from };
  };
  const { marks, band, outages, lag, ruler, height } = rows;
  const others = { ...(lag && { lag: grown(lag) }), ...(ruler && { ruler: grown(ruler) }) };
  return {
    ...rows,
    ...others,
    marks: grown(marks),
    band: grown(band),
    outages: grown(outages),
    height: Math.round(height * growth),
  };
}
