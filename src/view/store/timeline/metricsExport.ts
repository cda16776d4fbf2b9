/** Exports the timeline's data as Prometheus metrics or table rows. */
import { nameOf, replicaId } from "../../../base/ids.ts";
import { type Micros, toSeconds } from "../../../base/units.ts";
import { METRIC_NAMES } from "../../names/metricNames.ts";
import { selectClusterKindText } from "../clusterKindText.ts";
import type { RunState } from "../runState.ts";

type ExportedFacts = Pick<
  RunState,
  "lanes" | "counters" | "requests" | "doomedWrites" | "searchQuality" | "replicas" | "virtualNow"
> &
  Partial<Pick<RunState, "config" | "sharded">>;

/** Latency and availability of writes in one interval of time, which the caller chooses. */
export interface IntervalStats {
  readonly at: Micros;
  readonly p50: Micros | undefined;
  readonly p99: Micros | undefined;
  readonly availability: number;
}

/** One value of a series. Its labels distinguish the series of a metric, such as one for each replica. */
export interface MetricSample {
  readonly at: Micros;
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

export interface Metric {
  readonly name: string;
  readonly kind: "gauge" | "counter" | "summary";
  readonly help: string;
  readonly values: readonly MetricSample[];
}

function perReplica(
  rows: readonly { readonly at: Micros; readonly values: readonly number[] }[],
): readonly MetricSample[] {
  return rows.flatMap(({ at, values }) =>
    values
      .map((value, slot) => ({ at, labels: { replica: nameOf(replicaId(slot + 1)) }, value }))
      .filter(({ value }) => !Number.isNaN(value)),
  );
}

function series(facts: ExportedFacts, intervals: readonly IntervalStats[]): readonly Metric[] {
  const { lanes } = facts;
  const help = selectClusterKindText(facts).series;
  const quantile = (field: "p50" | "p99", label: string) =>
    intervals.flatMap(({ at, ...values }) => {
      const value = values[field];
      return value === undefined ? [] : [{ at, labels: { quantile: label }, value: toSeconds(value) }];
    });
  return [
    {
      name: METRIC_NAMES.lag,
      kind: "gauge",
      help: help.lag,
      values: perReplica(lanes.samples.map(({ at, lag }) => ({ at, values: lag.map((value) => value / 1_000_000) }))),
    },
    {
      name: METRIC_NAMES.queue,
      kind: "gauge",
      help: help.queue,
      values: perReplica(lanes.samples.map(({ at, queueDepth }) => ({ at, values: queueDepth }))),
    },
    {
      name: "kept_writes",
      kind: "gauge",
      help: "Hints that other replicas are holding for this replica.",
      values: perReplica(lanes.samples.map(({ at, hintCounts }) => ({ at, values: hintCounts ?? [] }))),
    },
    {
      name: "search_recall_at_k",
      kind: "gauge",
      help: "Fraction of the true nearest neighbours that this replica finds for the probe queries.",
      values: perReplica(lanes.recalls.map(({ at, recall }) => ({ at, values: recall }))),
    },
    {
      name: "raft_term",
      kind: "gauge",
      help: "The leader's term, from the moment it became leader.",
      values: lanes.leaderships.map(({ from, term, replicaId: id }) => ({
        at: from,
        labels: { replica: nameOf(id) },
        value: term,
      })),
    },
    {
      name: "write_latency_seconds",
      kind: "summary",
      help: "Latency quantiles of the acknowledged writes issued in each interval.",
      values: [...quantile("p50", "0.5"), ...quantile("p99", "0.99")],
    },
    {
      name: "availability_ratio",
      kind: "gauge",
      help: "Fraction of the writes issued in each interval that were acknowledged.",
      values: intervals.map(({ at, availability }) => ({ at, labels: {}, value: availability })),
    },
  ];
}

/** Creates a metric with a single sample at time `at`. */
function single(at: Micros, kind: Metric["kind"], name: string, help: string, value: number): Metric {
  return { name, kind, help, values: [{ at, labels: {}, value }] };
}

function totals(facts: ExportedFacts): readonly Metric[] {
  const { counters, requests, doomedWrites, searchQuality, replicas, virtualNow, config } = facts;
  if (counters === undefined || requests === undefined) return [];
  const total = (name: string, help: string, value: number) => single(virtualNow, "counter", name, help, value);
  const stale = "Reads and searches that missed an earlier acknowledged write.";
  return [
    {
      name: "replication_lag_entries",
      kind: "gauge",
      help: selectClusterKindText({ config }).series.entries,
      values: perReplica([{ at: virtualNow, values: replicas.map(({ lagEntries }) => lagEntries) }]),
    },
    total("leader_changes_total", "Leaders elected.", counters.leaderChanges),
    total("writes_acknowledged_total", "Writes acknowledged to a client.", counters.writesAcknowledged),
    total(
      "acknowledged_writes_lost_total",
      "Acknowledged writes that are lost or missing from the leader.",
      counters.acknowledgedWritesLost + doomedWrites,
    ),
    ...(searchQuality === undefined ? [] : [total("stale_reads_total", stale, searchQuality.stale)]),
    total("reads_served_total", "Reads answered.", requests.reads.succeeded),
    total("searches_empty_total", "Searches that found nothing or got no answer.", counters.searchesEmpty),
    total("messages_dropped_total", "Messages that did not arrive.", counters.messagesDropped),
  ];
}

/** The current replication health of a sharded cluster. */
function collectShardMetrics({ sharded, virtualNow }: ExportedFacts): readonly Metric[] {
  if (sharded === undefined) return [];
  const snapshot = (name: string, kind: Metric["kind"], help: string, { length }: readonly unknown[]) =>
    single(virtualNow, kind, name, help, length);
  const strengths = sharded.shards.map(({ quorumHealth }) => quorumHealth);
  const short = strengths.filter(({ connectedVoters, voterCount }) => connectedVoters < voterCount);
  const stopped = strengths.filter(
    ({ connectedVoters, requiredVoters, isBlocked }) => connectedVoters < requiredVoters || isBlocked,
  );
  return [
    snapshot("shards_underreplicated", "gauge", "Shards with a replica that is down, paused or isolated.", short),
    snapshot("shards_unavailable", "gauge", "Shards with too few connected replicas to accept writes.", stopped),
    snapshot("replicas_rebuilt_total", "counter", "Replicas rebuilt to replace lost ones.", sharded.rebuilt),
  ];
}

/** Collects the run's time series and totals, omitting metrics that have no samples. */
export function collectMetrics(facts: ExportedFacts, intervals: readonly IntervalStats[]): readonly Metric[] {
  return [...series(facts, intervals), ...totals(facts), ...collectShardMetrics(facts)].filter(
    ({ values }) => values.length > 0,
  );
}

/** Rows of a table with one value each: time in seconds, metric, replica, quantile, value. */
export function buildMetricRows(
  facts: ExportedFacts,
  intervals: readonly IntervalStats[],
): readonly (readonly (string | number)[])[] {
  const rows = collectMetrics(facts, intervals).flatMap(({ name, values }) =>
    values.map(({ at, labels, value }) => [toSeconds(at), name, labels.replica ?? "", labels.quantile ?? "", value]),
  );
  return [["time_seconds", "metric", "replica", "quantile", "value"], ...rows];
}
