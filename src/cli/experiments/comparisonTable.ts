/** The table of `experiment compare`: one row for each measure, and one column for each combination of options. */
import { formatCount } from "../../base/formatText.ts";
import { computeShare } from "../../data/comparison/comparisonConcerns.ts";
import { type Conclusion, formatFindings } from "../../data/comparison/comparisonSummary.ts";
import { formatFileSize } from "../../data/formats/fileSize.ts";
import { formatLatencyMs, formatMetricSeconds, formatMetricShare } from "../../data/formats/metricText.ts";
import { summariseComparison } from "./comparisonMetrics.ts";
import type { ResultTable, Trial } from "./experiment.ts";
import type { ShortOption } from "./shortLabels.ts";

type Summary = ReturnType<typeof summariseComparison>;
type Measure = readonly [
  label: string,
  format: (value: number) => string,
  read: (totals: Summary) => number | null | undefined,
  visibility?: "unlessZero",
];

/** The share of a sharded cluster's searches that were partial, failed or skipped; null without such searches. */
function computeIncompleteShare({
  completeAnswers = 0,
  partialAnswers = 0,
  searchesUnanswered = 0,
}: Summary): number | null {
  return computeShare(partialAnswers + searchesUnanswered, completeAnswers + partialAnswers + searchesUnanswered);
}

/** In the order of the concerns. A measure that no case has, such as exposure without shards, gets no row. */
const MEASURES: readonly Measure[] = [
  ["Writes acknowledged", formatCount, (totals) => totals.writesAcknowledged],
  ["Acknowledged writes lost", formatCount, (totals) => totals.acknowledgedWritesLost],
  ["Lost, acknowledged after timeout", formatCount, (totals) => totals.writesLostAfterTimeout, "unlessZero"],
  ["Lost, recovered by a restore", formatCount, (totals) => totals.writesRecovered, "unlessZero"],
  ["Writes discarded by restores", formatCount, (totals) => totals.writesDiscarded],
  ["Acknowledged writes missing", formatCount, (totals) => totals.acknowledgedWritesMissing, "unlessZero"],
  ["Writes requested", formatCount, (totals) => totals.writesRequested],
  ["Unsuccessful writes", formatCount, (totals) => totals.writesUnsuccessful],
  ["Of those, acknowledged late", formatCount, (totals) => totals.writesAcknowledgedAfterTimeout, "unlessZero"],
  ["Writes still waiting", formatCount, (totals) => totals.writesStalled, "unlessZero"],
  ["Longest write outage", formatMetricSeconds, (totals) => totals.longestWriteOutageSeconds],
  [
    "Time without a write quorum",
    formatMetricSeconds,
    (totals) => totals.unavailableSecondsWorstShard ?? totals.unavailableSeconds,
  ],
  ["Shards stopped (worst run)", formatCount, (totals) => totals.stoppedShardsMost],
  ["Reads and searches requested", formatCount, (totals) => totals.readsAndSearchesRequested],
  ["Reads and searches answered", formatCount, (totals) => totals.answers],
  ["Reads and searches unanswered", formatCount, (totals) => totals.readsAndSearchesUnanswered],
  ["Reads and searches skipped", formatCount, (totals) => totals.readsAndSearchesSkipped],
  ["Reads and searches still waiting", formatCount, (totals) => totals.readsAndSearchesStalled, "unlessZero"],
  [
    "Longest read or search outage",
    formatMetricSeconds,
    (totals) => Math.max(totals.longestReadOutageSeconds, totals.longestSearchOutageSeconds),
  ],
  ["Attempts, with retries and hedges", formatCount, (totals) => totals.readAttempts],
  ["Dropped by the queue timeout", formatCount, (totals) => totals.readsDropped],
  ["Goodput in the last 10 s", (rate) => `${rate.toFixed(1)}/s`, (totals) => totals.goodput],
  ["Partial answers", formatCount, (totals) => totals.partialAnswers],
  ["Incomplete searches", formatMetricShare, computeIncompleteShare],
  ["Stale answers", formatCount, (totals) => totals.staleReads],
  ["Search recall", formatMetricShare, (totals) => totals.searchRecallAtKMean],
  ["Search recall (worst)", formatMetricShare, (totals) => totals.searchRecallAtKLeast],
  ["Write latency p50", formatLatencyMs, (totals) => totals.clientWriteLatencyP50Ms],
  ["Write latency p99", formatLatencyMs, (totals) => totals.clientWriteLatencyP99Ms],
  ["Read and search latency p50", formatLatencyMs, (totals) => totals.clientReadLatencyP50Ms],
  ["Read and search latency p99", formatLatencyMs, (totals) => totals.clientReadLatencyP99Ms],
  ["Unclean elections", formatCount, (totals) => totals.uncleanElections],
  ["Time with one in-sync replica", formatMetricSeconds, (totals) => totals.oneInSyncSeconds],
  ["Time under-replicated", formatMetricSeconds, (totals) => totals.underreplicatedSeconds],
  ["Exposure", formatMetricSeconds, (totals) => totals.oneDeathFromStopSeconds],
  ["Data searched per query", formatMetricShare, (totals) => totals.searchShareReadMean],
  ["Bytes copied", (bytes) => formatFileSize(Math.round(bytes)), (totals) => totals.bytesCopied],
  ["Busiest machine, mean load", formatMetricShare, (totals) => totals.busiestMachineShareMean],
  ["Busiest machine, peak load", formatMetricShare, (totals) => totals.busiestMachineSharePeak],
];

const METHOD_NOTE =
  "Counts are totals over all seeds, latencies cover all answered requests, and other figures are means per run. An unsuccessful write timed out, was refused or was skipped. An outage is a client's wait from a request to its next success.";
const SHARDS_NOTE =
  "Outages and the time without a write quorum are for the worst shard. Exposure is the time in which some shard was stopped or one failure away from stopping. A partial answer lacks the results of a shard; incomplete searches were partial, failed or skipped.";

export function buildComparisonTable(
  options: readonly ShortOption[],
  trials: readonly (readonly Trial[])[],
  conclusion: Conclusion,
): ResultTable {
  const summaries = trials.map(summariseComparison);
  const rows = MEASURES.flatMap(([label, format, getValue, visibility]) => {
    const values = summaries.map((totals) => getValue(totals) ?? undefined);
    return values.every((value) => value === undefined || (value === 0 && visibility === "unlessZero"))
      ? []
      : [[label, ...values.map((value) => (value === undefined ? "-" : format(value)))]];
  });
  const header =
    options.length === 0
      ? [["Measure", ...trials.map(() => "Result")]]
      : options.map(({ name, values }) => [name, ...values]);
  const isSharded = summaries.some(({ bytesCopied }) => bytesCopied !== undefined);
  const notes = [
    ...options.flatMap((option) => option.notes),
    isSharded ? `${METHOD_NOTE} ${SHARDS_NOTE}` : METHOD_NOTE,
  ];
  return { header, rows, notes, conclusion: conclusion.verdict, findings: formatFindings(conclusion) };
}
