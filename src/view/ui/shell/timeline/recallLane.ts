/** The lane of search recall on the timeline: a thin line for every replica, and a thick one for the lowest recall. */
import type { RecallSample } from "../../../../model/protocol/samples.ts";
import { columnBefore, downsampleToColumns, extremeValue } from "../../../layout/timeline/laneColumns.ts";
import { recallFloor } from "../../../layout/timeline/laneScales.ts";
import type { AxisRow } from "../../../layout/timeline/timelineRows.ts";
import { type AxisPaintData, strokeLine } from "./axisPaintData.ts";
import { type CachedLane, paintBaseline, SAMPLE_OVERDRAW_PX, visibleSamples, withRowClip } from "./cachedLane.ts";
import { paintHighlightedLine, paintReplicaLines, setLinePath } from "./replicaLines.ts";
import { paintScaleLabel } from "./scaleLabel.ts";

/** The lowest recall is drawn when several samples are on the same pixel. */
const STYLE = { replicaValuesOf: ({ recall }: RecallSample) => recall, extreme: "lowest" } as const;

/**
 * The lane of recall: for every replica, the share of the true neighbours that its searches find. The scale begins at
 * 90, 75, 50 or 0 %, depending on the lowest value. A dead replica has no line.
 */
export function recallLane(data: AxisPaintData, row: AxisRow): CachedLane {
  const { recalls } = data.lanes;
  const { window, now, width } = data;
  const endAt = Math.min(now, window.start + window.span);
  const source = visibleSamples(recalls, data, endAt);
  const columns = downsampleToColumns(source, STYLE, window, width);
  const floor = recallFloor(extremeValue(columns, "lowest") ?? 1);
  const heightOf = (recall: number) => row.top + 6 + ((1 - recall) / (1 - floor)) * (row.height - 8);
  const shape = { columns, hasSteps: true, extendsToGap: true, heightOf, end: data.xOf(now) };
  return {
    row,
    source,
    scale: floor,
    paintPast: (context, left) =>
      withRowClip(context, data, row, () => {
        const first = columnBefore(columns, left - SAMPLE_OVERDRAW_PX);
        paintReplicaLines(context, data, shape, first);
        setLinePath(context, shape, columns.extreme, first);
        strokeLine(context, data.palette.ink2, 1.75);
        paintHighlightedLine(context, data, shape, first);
      }),
    paintFrame: (context) => {
      paintBaseline(context, data, row);
      paintScaleLabel(context, data, row, `${Math.round(100 * floor)}–100%`);
    },
  };
}
