/** The data from which the time axis is drawn. */
import type { ReplicaId } from "../../../base/ids.ts";
import type { ClusterConfig } from "../../../model/protocol/config.ts";
import type { BandPiece } from "../../layout/timeBand.ts";
import type { AxisRows } from "../../layout/timeRows.ts";
import type { TimeWindow } from "../../layout/timeWindow.ts";
import type { LaneSeries } from "../../store/viewStore.ts";
import type { Palette } from "../draw/palette.ts";

/** All data for one drawing of the time axis. */
export interface AxisPicture {
  /** Width of the lanes in CSS pixels, without the column of names. */
  readonly width: number;
  readonly pixelRatio: number;
  readonly rows: AxisRows;
  readonly window: TimeWindow;
  /** The latest instant that the run has reached, in virtual microseconds. */
  readonly now: number;
  /** Horizontal position of the playhead in CSS pixels. */
  readonly playheadX: number;
  readonly lanes: LaneSeries;
  /** The parts of the run with the same leaders, in order of time. */
  readonly pieces: readonly BandPiece[];
  /** The leaders of each shard over time, while all shards of a store are shown. */
  readonly shards?: readonly (readonly BandPiece[])[] | undefined;
  /** The configuration of a cluster without a leader, for its marks of writes; undefined if the cluster has one. */
  readonly leaderless: ClusterConfig | undefined;
  /** The replica whose lines are highlighted; undefined if there is no such replica. */
  readonly emphasised: ReplicaId | undefined;
  /** Colours and fonts of the page's theme. */
  readonly ink: Palette;
  readonly xOf: (at: number) => number;
}

/** The part of a canvas context that is needed to draw the past of a lane. */
export type LaneContext = Pick<
  CanvasRenderingContext2D,
  | ("save" | "restore" | "beginPath" | "rect" | "clip" | "moveTo" | "lineTo" | "arc" | "stroke" | "fill" | "fillRect")
  | ("globalAlpha" | "fillStyle" | "strokeStyle" | "lineWidth" | "lineJoin")
>;

/** Draws the current path of `context` as a line that is `lineWidth` CSS pixels wide. */
export function strokeLine(context: LaneContext, colour: string, lineWidth: number): void {
  context.strokeStyle = colour;
  context.lineWidth = lineWidth;
  context.lineJoin = "round";
  context.stroke();
}
