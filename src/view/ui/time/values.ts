/** The values of the time axis at regular instants, for the table and for files. */
import { later, type Micros, micros } from "../../../base/units.ts";
import { csvText } from "../../../data/csv.ts";
import { type BandPiece, bandPieces } from "../../layout/timeBand.ts";
import { bucketLength, bucketsBetween } from "../../layout/timeBuckets.ts";
import { metricsOf, type StretchValues, seriesRows } from "../../store/exportSeries.ts";
import { openMetricsOf, virtualZero } from "../../store/openMetrics.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { download } from "../controls/download.ts";
import { type Reading, readAt } from "./reading.ts";

/** Number of rows in the table of values. */
const ROWS = 24;

/** The values of all lanes at {@link ROWS} regular instants of the run. The last instant is that of the playhead. */
export function readings({ lanes, virtualNow }: Pick<ViewState, "lanes" | "virtualNow">): readonly Reading[] {
  const pieces: readonly BandPiece[] = bandPieces(lanes.leaderships);
  const stretch = bucketLength({ start: 0, span: virtualNow });
  const at = (row: number): Micros => micros(Math.round((virtualNow * (row + 1)) / ROWS));
  return Array.from({ length: ROWS }, (_, row) => readAt(lanes, pieces, at(row), undefined, stretch));
}

function stretchesOf({ lanes, travelled }: ViewState): readonly StretchValues[] {
  const length = bucketLength({ start: 0, span: travelled.end });
  return bucketsBetween(lanes.writes, 0, travelled.end, length).map(({ from, p50, p99, availability }) => ({
    at: micros(from),
    p50,
    p99,
    availability,
  }));
}

/** Saves the values of the lanes as a file. A file for Prometheus needs real times: the run's end is the present. */
export function saveSeries(state: ViewState, format: "csv" | "prometheus"): void {
  const stretches = stretchesOf(state);
  const name = `replicascope-${state.config?.seed ?? 0}`;
  if (format === "csv") {
    download(`${name}.csv`, new Blob([csvText(seriesRows(state, stretches))], { type: "text/csv" }));
    return;
  }
  const zero = virtualZero(Date.now(), later(state.travelled.end, state.virtualNow));
  const text = openMetricsOf(metricsOf(state, stretches), zero);
  download(`${name}.prom`, new Blob([text], { type: "application/openmetrics-text" }));
}
