/** The data of the time axis for other programs: as metrics for Prometheus, and as rows of a table. */
import { nameOf, replicaId } from "../../base/ids.ts";
import { type Micros, toSeconds } from "../../base/units.ts";
import { kindWordsOf } from "./kindWords.ts";
import { lossCounts } from "./losses.ts";
import type { RunFacts } from "./runFacts.ts";

type ExportedFacts = Pick<RunFacts, "lanes" | "counters" | "doomedWrites" | "customers" | "replicas" | "virtualNow"> &
  Partial<Pick<RunFacts, "config" | "store">>;

/** Latency and availability of writes in one interval of time, which the caller chooses. */
export interface StretchValues {
  readonly at: Micros;
  readonly p50: Micros | undefined;
  readonly p99: Micros | undefined;
  readonly availability: number;
}

/** One value of a series. Its labels distinguish the series of a metric, such as one for each replica. */
export interface Value {
  readonly at: Micros;
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

export interface Metric {
  readonly name: string;
  readonly kind: "gauge" | "counter" | "summary";
  readonly help: string;
  readonly values: readonly Value[];
}

function perReplica(rows: readonly { readonly at: Micros; readonly values: readonly number[] }[]): readonly Value[] {
  return rows.flatMap(({ at, values }) =>
    values
      .map((value, slot) => ({ at, labels: { replica: nameOf(replicaId(slot + 1)) }, value }))
      .filter(({ value }) => !Number.isNaN(value)),
  );
}

function series(facts: ExportedFacts, stretches: readonly StretchValues[]): readonly Metric[] {
  const { lanes } = facts;
  const help = kindWordsOf(facts).series;
  const quantile = (which: "p50" | "p99", label: string) =>
    stretches.flatMap(({ at, ...values }) => {
      const value = values[which];
      return value === undefined ? [] : [{ at, labels: { quantile: label }, value: toSeconds(value) }];
    });
  return [
    {
      name: "replication_lag_seconds",
      kind: "gauge",
      help: help.lag,
      values: perReplica(lanes.samples.map(({ at, lag }) => ({ at, values: lag.map((one) => one / 1_000_000) }))),
    },
    {
      name: "replication_queue_depth",
      kind: "gauge",
      help: help.queue,
      values: perReplica(lanes.samples.map(({ at, queueDepth }) => ({ at, values: queueDepth }))),
    },
    {
      name: "kept_writes",
      kind: "gauge",
      help: "Writes that other replicas keep for this one until it is heard again.",
      values: perReplica(lanes.samples.map(({ at, kept }) => ({ at, values: kept ?? [] }))),
    },
    {
      name: "search_recall_at_k",
      kind: "gauge",
      help: "Share of the true nearest that this replica finds, over the probe's questions.",
      values: perReplica(lanes.recalls.map(({ at, recall }) => ({ at, values: recall }))),
    },
    {
      name: "raft_term",
      kind: "gauge",
      help: "The term of a leader, from the instant at which it began to lead.",
      values: lanes.leaderships.map(({ from, term, replicaId: id }) => ({
        at: from,
        labels: { replica: nameOf(id) },
        value: term,
      })),
    },
    {
      name: "write_latency_seconds",
      kind: "summary",
      help: "Quantiles of the acknowledged writes that were asked for in one stretch of time.",
      values: [...quantile("p50", "0.5"), ...quantile("p99", "0.99")],
    },
    {
      name: "availability_ratio",
      kind: "gauge",
      help: "Share of the writes asked for in one stretch of time that were acknowledged.",
      values: stretches.map(({ at, availability }) => ({ at, labels: {}, value: availability })),
    },
  ];
}

/** A metric with one value, at the instant `at`. */
function single(at: Micros, kind: Metric["kind"], name: string, help: string, value: number): Metric {
  return { name, kind, help, values: [{ at, labels: {}, value }] };
}

function totals({ counters, doomedWrites, customers, replicas, virtualNow, config }: ExportedFacts): readonly Metric[] {
  if (counters === undefined) return [];
  const total = (name: string, help: string, value: number) => single(virtualNow, "counter", name, help, value);
  const stale = "Answers to reads and searches that lacked a write acknowledged before.";
  return [
    {
      name: "replication_lag_entries",
      kind: "gauge",
      help: kindWordsOf({ config }).series.entries,
      values: perReplica([{ at: virtualNow, values: replicas.map(({ lagEntries }) => lagEntries) }]),
    },
    total("leader_changes_total", "Leaders elected.", counters.leaderChanges),
    total("writes_acknowledged_total", "Writes that a client was told are done.", counters.writesAcknowledged),
    total(
      "acknowledged_writes_lost_total",
      "Acknowledged writes that are gone, or that the leader lacks.",
      lossCounts({ counters, doomedWrites }).total,
    ),
    ...(customers === undefined ? [] : [total("stale_reads_total", stale, customers.stale)]),
    total("reads_served_total", "Reads answered.", counters.readsServed),
    total("searches_empty_total", "Searches that found nothing or got no answer.", counters.searchesEmpty),
    total("messages_dropped_total", "Messages that did not arrive.", counters.messagesDropped),
  ];
}

/** The copies of a store of shards at this instant. */
function ofStore({ store, virtualNow }: ExportedFacts): readonly Metric[] {
  if (store === undefined) return [];
  const now = (name: string, kind: Metric["kind"], help: string, { length }: readonly unknown[]) =>
    single(virtualNow, kind, name, help, length);
  const strengths = store.shards.map(({ strength }) => strength);
  const short = strengths.filter(({ together, voters }) => together < voters);
  const stopped = strengths.filter(({ together, needed }) => together < needed);
  return [
    now("shards_underreplicated", "gauge", "Shards with a copy that is down, paused or cut off.", short),
    now("shards_unavailable", "gauge", "Shards with too few copies together to go on saving.", stopped),
    now("replicas_rebuilt_total", "counter", "New copies that have taken the place of lost ones.", store.rebuilt),
  ];
}

/** The series of the time axis and the totals of the run as metrics, without those that have no values. */
export function metricsOf(facts: ExportedFacts, stretches: readonly StretchValues[]): readonly Metric[] {
  return [...series(facts, stretches), ...totals(facts), ...ofStore(facts)].filter(({ values }) => values.length > 0);
}

/** Rows of a table with one value each: time in seconds, metric, replica, quantile, value. */
export function seriesRows(
  facts: ExportedFacts,
  stretches: readonly StretchValues[],
): readonly (readonly (string | number)[])[] {
  const rows = metricsOf(facts, stretches).flatMap(({ name, values }) =>
    values.map(({ at, labels, value }) => [toSeconds(at), name, labels.replica ?? "", labels.quantile ?? "", value]),
  );
  return [["time_seconds", "metric", "replica", "quantile", "value"], ...rows];
}
