/** The rows of the time axis from top to bottom, in CSS pixels. In a low window there are only marks and terms. */
import type { ClusterKind } from "../../model/protocol/config.ts";

/** The lanes (charts) of the time axis that a person can choose, from top to bottom. */
export const LANES = ["lag", "queue", "kept", "recall", "writes", "quantiles", "availability"] as const;
export type LaneName = (typeof LANES)[number];

export type LanesOfKinds = Readonly<Record<ClusterKind, readonly LaneName[]>>;

/** The lanes of the time axis that are shown at first, for each kind of cluster. */
export const OPENING_LANES: LanesOfKinds = {
  led: ["lag", "queue", "writes"],
  leaderless: ["queue", "kept", "writes"],
};

/** The lanes that a person can choose. With a leader no replica keeps writes for others, so `kept` is missing. */
export const OFFERED_LANES: LanesOfKinds = { led: LANES.filter((lane) => lane !== "kept"), leaderless: LANES };

/** Height in pixels of a lane without its values: two pixels at the top, and one for the line at the bottom. */
export const LANE_EDGES = 3;

export interface AxisRow {
  readonly top: number;
  readonly height: number;
}

/** All rows of the time axis. A lane is absent when it was not chosen, or when there is no room for it. */
export interface AxisRows extends Partial<Readonly<Record<LaneName, AxisRow>>> {
  readonly marks: AxisRow;
  readonly band: AxisRow;
  readonly ruler?: AxisRow;
  readonly height: number;
  /** Width in CSS pixels to the right of the lanes, for the texts at the ends of their scales. */
  readonly scaleWidth: number;
  /** Distance in CSS pixels from the top of a lane to the middle of the text at the end of its scale. */
  readonly scaleText: number;
}

const MARKS = 16;
const BAND = 20;
const LANE = 19;
/** Height of the lane for lag in the small time panel. */
const BRIEF_LANE = 15;
const RULER = 17;
const SCALE_WIDTH = 64;
const SCALE_TEXT = 7.5;

/** Pixels by which a lane grows when `growth` rises by 1. That is faster than text, because a large screen has room. */
const LANE_GROWTH = 52.5;
const HIGHEST_LANE = 48;

/** The complete axis: marks, terms, the chosen lanes and the ruler. Text is `growth` times as large as usual. */
export function fullRows(chosen: readonly LaneName[], growth = 1): AxisRows {
  const grown = (height: number) => Math.round(height * growth);
  const [marks, band] = [grown(MARKS), grown(BAND)];
  const usual = Math.min(HIGHEST_LANE, Math.round(LANE + (growth - 1) * LANE_GROWTH));
  const lanes: Partial<Record<LaneName, AxisRow>> = {};
  let top = marks + band;
  for (const lane of shownLanes(chosen)) {
    lanes[lane] = { top, height: usual };
    top += usual;
  }
  const ruler = { top, height: grown(RULER) };
  return {
    ...lanes,
    marks: { top: 0, height: marks },
    band: { top: marks, height: band },
    ruler,
    height: ruler.top + ruler.height,
    scaleWidth: grown(SCALE_WIDTH),
    scaleText: SCALE_TEXT * growth,
  };
}

/** The chosen lanes of the time axis, from top to bottom. */
export function shownLanes(chosen: readonly LaneName[]): readonly LaneName[] {
  return LANES.filter((lane) => chosen.includes(lane));
}

/** The rows of the short axis for phones and low windows, which have room only for marks and terms. */
const BRIEF_ROWS: AxisRows = {
  marks: { top: 0, height: 18 },
  band: { top: 18, height: 22 },
  height: 40,
  scaleWidth: 0,
  scaleText: 0,
};

/** Height in pixels of the bands for all shards together. With six shards there is room for their names. */
const SHARD_BANDS = 75;

/** The axis of a whole store of shards: marks, a thin band of terms for each shard, and a ruler if there is room. */
export function shardRows(scale: BriefScale | "full" = "none"): AxisRows {
  if (scale === "none") return BRIEF_ROWS;
  const more = scale === "full" ? SHARD_BANDS - BRIEF_ROWS.band.height : scale === "lag" ? BRIEF_LANE : 0;
  const band = { ...BRIEF_ROWS.band, height: BRIEF_ROWS.band.height + more };
  const top = band.top + band.height + 2;
  return { ...BRIEF_ROWS, band, ruler: { top, height: RULER }, height: top + RULER };
}

/** The rows below marks and terms on the short axis: nothing, a ruler, or the lane for lag and a ruler. */
export type BriefScale = "none" | "ruler" | "lag";

/** The rows of the short axis. Without `hasLag` the lane for lag stays empty, so that nothing moves later. */
export function briefRows(scale: BriefScale = "none", hasLag = false): AxisRows {
  if (scale === "none") return BRIEF_ROWS;
  const lag = { top: BRIEF_ROWS.height + 1, height: scale === "lag" ? BRIEF_LANE : 0 };
  const top = lag.top + lag.height + 1;
  const rows = { ...BRIEF_ROWS, ruler: { top, height: RULER }, height: top + RULER };
  return scale === "lag" && hasLag ? { ...rows, lag } : rows;
}

/** The rows of a short axis, or of one of shards, for text that is `growth` times as large as usual. */
export function grownRows(rows: AxisRows, growth: number): AxisRows {
  const grown = ({ top, height }: AxisRow): AxisRow => {
    const from = Math.round(top * growth);
    return { top: from, height: Math.round((top + height) * growth) - from };
  };
  const { marks, band, lag, ruler, height } = rows;
  const others = { ...(lag && { lag: grown(lag) }), ...(ruler && { ruler: grown(ruler) }) };
  return { ...rows, ...others, marks: grown(marks), band: grown(band), height: Math.round(height * growth) };
}
