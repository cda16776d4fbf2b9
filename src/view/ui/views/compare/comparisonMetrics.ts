/** Defines the metrics in the comparison table and its exports. */
import { toSeconds } from "../../../../base/units.ts";
import type { ComparisonFigures } from "../../../../data/comparison/comparisonConcerns.ts";
import { formatLatencyMs, formatMetricSeconds, formatMetricShare } from "../../../../data/formats/metricText.ts";
import type { ComparedSettings, RunMeasures } from "../../../../model/protocol/comparison.ts";
import { kindOfCluster } from "../../../../model/protocol/config/config.ts";
import { countUnsuccessful } from "../../../../model/protocol/requests/requests.ts";
import { formatCount } from "../../../store/format.ts";
import { COMPARISON_OPTIONS_BY_KIND } from "./optionsByClusterKind.ts";

/** One row of the comparison table. */
export interface ComparisonMetric {
  readonly name: string;
  /** Name of the column in a CSV file, with the unit and without spaces. */
  readonly key: string;
  readonly value: (run: RunMeasures) => number | null;
  readonly format: (run: RunMeasures) => string;
  /** True when a value above zero means a loss. */
  readonly isLoss?: boolean;
  /** Where the row appears. By default, the page shows it once the user asks for all metrics. */
  readonly visibility?: "always" | "unlessZero" | "inFiles";
  /** The measure of the conclusion that decides which cells are marked as best. */
  readonly measure?: keyof ComparisonFigures;
}

/** A setting of a run for exported files. On the page it is in the title of the column. */
interface SettingColumn {
  readonly name: string;
  readonly key: string;
  /** The value of the setting; null if the mode of the run does not have this setting. */
  readonly value: (settings: ComparedSettings) => string | number | null;
}

/** The settings of each run at the end of the time span. */
export const EXPORTED_SETTINGS: readonly SettingColumn[] = [
  { name: "Mode", key: "mode", value: ({ mode }) => mode },
  { name: "W", key: "write_quorum", value: ({ writeQuorum }) => writeQuorum },
  { name: "R", key: "read_quorum", value: ({ readQuorum }) => readQuorum },
  {
    name: "Read policy",
    key: "read_policy",
    value: (settings) => COMPARISON_OPTIONS_BY_KIND[kindOfCluster(settings)].policy(settings),
  },
];

type MetricOptions = Pick<ComparisonMetric, "isLoss" | "visibility" | "measure">;

/** Defines a metric whose display text depends only on its value. */
function defineMetric<Value extends number | null>(
  name: string,
  key: string,
  format: (value: Value) => string,
  value: (run: RunMeasures) => Value,
  options: MetricOptions = {},
): ComparisonMetric {
  return { name, key, value, format: (run) => format(value(run)), ...options };
}

/** Defines a count that is displayed with its total, as in "3 of 100". */
function definePart(
  name: string,
  key: string,
  value: (run: RunMeasures) => number,
  total: (run: RunMeasures) => number,
  measure: keyof ComparisonFigures,
): ComparisonMetric {
  return {
    name,
    key,
    value,
    format: (run) => `${formatCount(value(run))} of ${formatCount(total(run))}`,
    visibility: "always",
    measure,
  };
}

function countReadRequests({ clients }: RunMeasures): number {
  return clients.reads.requests + clients.searches.requests;
}

function formatLeaderChanges(changes: number | null): string {
  return changes === null ? "no leader" : formatCount(changes);
}

/** In table order: the main metrics in the order of the concerns, and then the details. */
export const COMPARISON_METRICS: readonly ComparisonMetric[] = [
  defineMetric("Acknowledged writes lost", "acknowledged_writes_lost", formatCount, (run) => run.lost, {
    visibility: "always",
    measure: "lost",
    isLoss: true,
  }),
  defineMetric(
    "Lost, acknowledged after timeout",
    "writes_lost_after_timeout",
    formatCount,
    (run) => run.lostAfterTimeout,
    { visibility: "unlessZero" },
  ),
  defineMetric("Lost, recovered by a restore", "writes_recovered", formatCount, (run) => run.recovered, {
    visibility: "unlessZero",
  }),
  defineMetric("Writes discarded by restores", "writes_discarded", formatCount, (run) => run.discarded, {
    visibility: "unlessZero",
    measure: "discarded",
    isLoss: true,
  }),
  defineMetric("Acknowledged writes missing", "acknowledged_writes_missing", formatCount, (run) => run.missing, {
    visibility: "unlessZero",
    measure: "missing",
  }),
  definePart(
    "Unsuccessful writes",
    "writes_unsuccessful",
    ({ clients }) => countUnsuccessful(clients.writes),
    ({ clients }) => clients.writes.requests,
    "failedWrites",
  ),
  defineMetric("Writes still waiting", "writes_stalled", formatCount, (run) => run.stalledWrites, {
    visibility: "unlessZero",
  }),
  defineMetric(
    "Longest write outage",
    "longest_write_outage_seconds",
    formatMetricSeconds,
    ({ clients }) => clients.longestWriteOutageSeconds,
    { visibility: "always", measure: "writeOutage" },
  ),
  definePart(
    "Failed reads and searches",
    "reads_and_searches_unsuccessful",
    ({ clients }) => countUnsuccessful(clients.reads) + countUnsuccessful(clients.searches),
    countReadRequests,
    "failedReads",
  ),
  defineMetric(
    "Reads and searches unanswered",
    "reads_and_searches_unanswered",
    formatCount,
    ({ clients }) => clients.reads.failed + clients.searches.failed,
  ),
  defineMetric(
    "Reads and searches skipped",
    "reads_and_searches_skipped",
    formatCount,
    ({ clients }) => clients.reads.skipped + clients.searches.skipped,
    { visibility: "unlessZero" },
  ),
  defineMetric(
    "Reads and searches still waiting",
    "reads_and_searches_stalled",
    formatCount,
    (run) => run.stalledReads,
    { visibility: "unlessZero" },
  ),
  definePart(
    "Stale reads",
    "stale_reads",
    (run) => run.stale,
    (run) => run.answers,
    "stale",
  ),
  defineMetric("Write latency, p50", "client_write_latency_p50_ms", formatLatencyMs, (run) => run.clientWriteP50, {
    visibility: "always",
    measure: "writeP50",
  }),
  defineMetric("Write latency, p99", "client_write_latency_p99_ms", formatLatencyMs, (run) => run.clientWriteP99, {
    visibility: "always",
    measure: "writeP99",
  }),
  defineMetric("Read latency, p50", "client_read_latency_p50_ms", formatLatencyMs, (run) => run.clientReadP50, {
    visibility: "always",
    measure: "readP50",
  }),
  defineMetric("Read latency, p99", "client_read_latency_p99_ms", formatLatencyMs, (run) => run.clientReadP99, {
    measure: "readP99",
  }),
  defineMetric("Write latency at the replica, p50", "write_latency_p50_ms", formatLatencyMs, (run) => run.writeP50, {
    visibility: "inFiles",
  }),
  defineMetric("Write latency at the replica, p99", "write_latency_p99_ms", formatLatencyMs, (run) => run.writeP99, {
    visibility: "inFiles",
  }),
  defineMetric("Time without a write quorum", "unavailable_seconds", formatMetricSeconds, (run) =>
    toSeconds(run.unavailableTime),
  ),
  defineMetric("Leader changes", "leader_changes", formatLeaderChanges, (run) => run.leaderChanges),
  defineMetric("Writes requested", "writes_requested", formatCount, ({ clients }) => clients.writes.requests, {
    visibility: "inFiles",
  }),
  defineMetric("Writes acknowledged", "writes_acknowledged", formatCount, (run) => run.acknowledged),
  defineMetric(
    "Acknowledged after timeout",
    "writes_acknowledged_after_timeout",
    formatCount,
    ({ clients }) => clients.writes.succeededLate,
  ),
  defineMetric("Writes with unknown outcome", "writes_unknown", formatCount, (run) => run.unknown),
  defineMetric("Writes refused", "writes_failed", formatCount, (run) => run.failed),
  defineMetric("Writes skipped", "writes_skipped", formatCount, (run) => run.skipped),
  defineMetric("Reads and searches requested", "reads_and_searches_requested", formatCount, countReadRequests, {
    visibility: "inFiles",
  }),
  defineMetric(
    "Longest read outage",
    "longest_read_outage_seconds",
    formatMetricSeconds,
    ({ clients }) => clients.longestReadOutageSeconds,
  ),
  defineMetric(
    "Longest search outage",
    "longest_search_outage_seconds",
    formatMetricSeconds,
    ({ clients }) => clients.longestSearchOutageSeconds,
  ),
  defineMetric("Search recall, mean", "search_recall_at_k_mean", formatMetricShare, (run) => run.recall, {
    measure: "missedByReplicas",
  }),
  defineMetric("Search recall, minimum", "search_recall_at_k_least", formatMetricShare, (run) => run.leastRecall),
];

/** The metrics with the given keys, in that order. */
export function selectComparisonMetrics(keys: readonly string[]): readonly ComparisonMetric[] {
  return keys.flatMap((wantedKey) => COMPARISON_METRICS.filter(({ key }) => key === wantedKey));
}

/** Shown below the table. */
export const METRIC_NOTES: readonly string[] = [
  "Latency: the time from a client’s first attempt to the response. Write latency covers acknowledged writes, and read latency covers answered reads and searches. A column that failed far more requests than another is not marked as best on latency or stale reads.",
  "Stale reads: reads and searches that missed or contradicted an earlier acknowledged write, or returned a deleted item.",
  "Lost: an acknowledged write that the leader lacks, that a new leader has overwritten, or that is no longer on any disk. Missing: no running replica has the write at the end, but it will return when a replica that has it restarts. Writes that a restore discards are counted separately.",
  "Outage: the time from a client’s request until its next success. In a healthy cluster, the longest outage is about one request’s latency. Time without a write quorum: no replica that accepted writes from a client could reach as many replicas as the mode requires. With regional quorums, one region without a quorum is enough, if a client writes to it.",
  "Unsuccessful or failed: the request timed out, was refused or was skipped. A write that timed out has an unknown outcome, unless it was acknowledged later. Skipped: the request was never sent, because its client had too many requests in flight.",
  "Search recall: the fraction of the true nearest neighbours that a running replica finds for a fixed set of queries, measured once per simulated second.",
];
