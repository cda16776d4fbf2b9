/** Samples the timeline's metrics for the table, and exports them as CSV or Prometheus text. */
import { type Micros, maxTime, micros } from "../../../../base/units.ts";
import { formatCsv } from "../../../../data/formats/csv.ts";
import { buildLeaderIntervals, type LeaderInterval } from "../../../layout/timeline/leaderIntervals.ts";
import { bucketLength, bucketsBetween } from "../../../layout/timeline/writeBuckets.ts";
import { buildMetricRows, collectMetrics, type IntervalStats } from "../../../store/timeline/metricsExport.ts";
import { computeStartTimestamp, formatOpenMetrics } from "../../../store/timeline/openMetrics.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { type LaneValues, readLanesAt } from "../../drawing/timeAxis/laneValues.ts";
import { download } from "../../shared/controls/download.ts";

const TABLE_ROWS = 24;

/** Returns {@link TABLE_ROWS} evenly spaced samples, ending at the playhead. */
export function sampleLaneValues({
  lanes,
  virtualNow,
}: Pick<ViewState, "lanes" | "virtualNow">): readonly LaneValues[] {
  const leaderIntervals: readonly LeaderInterval[] = buildLeaderIntervals(lanes.leaderships);
  const bucketSpan = bucketLength({ start: 0, span: virtualNow });
  const at = (row: number): Micros => micros(Math.round((virtualNow * (row + 1)) / TABLE_ROWS));
  return Array.from({ length: TABLE_ROWS }, (_, row) =>
    readLanesAt(lanes, leaderIntervals, at(row), undefined, bucketSpan),
  );
}

function writeStatistics({ lanes, extent }: ViewState): readonly IntervalStats[] {
  const length = bucketLength({ start: 0, span: extent.end });
  return bucketsBetween(lanes.writes, 0, extent.end, length).map(({ from, p50, p99, availability }) => ({
    at: micros(from),
    p50,
    p99,
    availability,
  }));
}

/**
 * Downloads the metrics. Prometheus needs wall-clock timestamps, so the end of the run is mapped to the current time.
 */
export function saveSeries(state: ViewState, format: "csv" | "prometheus"): void {
  const intervals = writeStatistics(state);
  const name = `replicascope-${state.config?.seed ?? 0}`;
  if (format === "csv") {
    download(`${name}.csv`, new Blob([formatCsv(buildMetricRows(state, intervals))], { type: "text/csv" }));
    return;
  }
  const zero = computeStartTimestamp(Date.now(), maxTime(state.extent.end, state.virtualNow));
  const text = formatOpenMetrics(collectMetrics(state, intervals), zero);
  download(`${name}.prom`, new Blob([text], { type: "application/openmetrics-text" }));
}
