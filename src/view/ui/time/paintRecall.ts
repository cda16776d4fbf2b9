/** The lane of search recall on the time axis: a thin line for every replica, and a thick one for the lowest recall. */
import type { RecallSample } from "../../../model/protocol/frame.ts";
import { columnBefore, furthestOf, laneColumns } from "../../layout/laneColumns.ts";
import { lastIndexAt, recallFloor } from "../../layout/timeLanes.ts";
import type { AxisRow } from "../../layout/timeRows.ts";
import { type AxisPicture, strokeLine } from "./axisPicture.ts";
import { paintEmphasised, paintEndLabels, paintReplicaLines, setLinePath } from "./replicaLines.ts";
import { inRow, LANE_REACH, paintScale, type StandingLane, sourceOf } from "./standingLane.ts";

/** The lowest recall is drawn when several samples are on the same pixel. */
const STYLE = { rowOf: ({ recall }: RecallSample) => recall, keeps: "lowest" } as const;

/**
 * The lane of recall: for every replica, the share of the true neighbours that its searches find. The scale begins at
 * 90, 75, 50 or 0 %, depending on the lowest value. A dead replica has no line.
 */
export function recallLane(picture: AxisPicture, row: AxisRow): StandingLane {
  const { recalls } = picture.lanes;
  const { window, now, width } = picture;
  const until = Math.min(now, window.start + window.span);
  const source = sourceOf(recalls, picture, until);
  const columns = laneColumns(source, STYLE, window, width);
  const floor = recallFloor(furthestOf(columns, "lowest") ?? 1);
  const heightOf = (share: number) => row.top + 3 + ((1 - share) / (1 - floor)) * (row.height - 5);
  const shape = { columns, hasSteps: true, holds: true, heightOf, end: picture.xOf(now) };
  return {
    row,
    source,
    scale: floor,
    paintPast: (context, left) =>
      inRow(context, picture, row, () => {
        const first = columnBefore(columns, left - LANE_REACH);
        paintReplicaLines(context, picture, shape, first);
        setLinePath(context, shape, columns.extreme, first);
        strokeLine(context, picture.ink.ink2, 1.75);
        paintEmphasised(context, picture, shape, first);
      }),
    paintFrame: (context) => {
      const last = recalls[lastIndexAt(recalls, until)];
      // A replica that finds all neighbours gets no name at the end of its line.
      const ends = (last?.recall ?? []).map((share) => (share < 1 ? heightOf(share) : undefined));
      inRow(context, picture, row, () => paintEndLabels(context, picture, ends, row));
      // The label has no percent sign, because there is no space for one. The value beside the lane has it.
      paintScale(context, picture, row, `${Math.round(floor * 100)}–100`);
    },
  };
}
