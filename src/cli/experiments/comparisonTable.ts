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
  read: (summary: Summary) => number | null | undefined,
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
  ["Writes acknowledged", formatCount, (all) => all.writesAcknowledged],
  ["Acknowledged writes lost", formatCount, (all) => all.acknowledgedWritesLost],
  ["Lost, acknowledged after timeout", formatCount, (all) => all.writesLostAfterTimeout, "unlessZero"],
  ["Lost, recovered by a restore", formatCount, (all) => all.writesRecovered, "unlessZero"],
  ["Writes discarded by restores", formatCount, (all) => all.writesDiscarded],
  ["Acknowledged writes missing", formatCount, (all) => all.acknowledgedWritesMissing, "unlessZero"],
  ["Writes requested", formatCount, (all) => all.writesRequested],
  ["Failed writes", formatCount, (all) => all.writesUnsuccessful],
  ["Failed, acknowledged after timeout", formatCount, (all) => all.writesAcknowledgedAfterTimeout, "unlessZero"],
  ["Writes still waiting", formatCount, (all) => all.writesStalled, "unlessZero"],
  ["Longest write outage", formatMetricSeconds, (all) => all.longestWriteOutageSeconds],
  [
    "Time without a write quorum",
    formatMetricSeconds,
    (all) => all.unavailableSecondsWorstShard ?? all.unavailableSeconds,
  ],
  ["Shards stopped (worst run)", formatCount, (all) => all.stoppedShardsMost],
  ["Reads and searches requested", formatCount, (all) => all.readsAndSearchesRequested],
  ["Reads and searches answered", formatCount, (all) => all.answers],
  ["Reads and searches unanswered", formatCount, (all) => all.readsAndSearchesUnanswered],
  ["Reads and searches skipped", formatCount, (all) => all.readsAndSearchesSkipped],
  ["Reads and searches still waiting", formatCount, (all) => all.readsAndSearchesStalled, "unlessZero"],
  [
    "Longest read or search outage",
    formatMetricSeconds,
    (all) => Math.max(all.longestReadOutageSeconds, all.longestSearchOutageSeconds),
  ],
  ["Attempts, with retries and hedges", formatCount, (all) => all.readAttempts],
  ["Dropped by the queue timeout", formatCount, (all) => all.readsDropped],
  ["Goodput in the last 10 s", (rate) => `${rate.toFixed(1)}/s`, (all) => all.goodput],
  ["Partial answers", formatCount, (all) => all.partialAnswers],
  ["Incomplete searches", formatMetricShare, computeIncompleteShare],
  ["Stale answers", formatCount, (all) => all.staleReads],
  ["Search recall", formatMetricShare, (all) => all.searchRecallAtKMean],
  ["Search recall (worst)", formatMetricShare, (all) => all.searchRecallAtKLeast],
  ["Write latency p50", formatLatencyMs, (all) => all.clientWriteLatencyP50Ms],
  ["Write latency p99", formatLatencyMs, (all) => all.clientWriteLatencyP99Ms],
  ["Read and search latency p50", formatLatencyMs, (all) => all.clientReadLatencyP50Ms],
  ["Read and search latency p99", formatLatencyMs, (all) => all.clientReadLatencyP99Ms],
  ["Unclean elections", formatCount, (all) => all.uncleanElections],
  ["Time with one in-sync replica", formatMetricSeconds, (all) => all.oneInSyncSeconds],
  ["Time under-replicated", formatMetricSeconds, (all) => all.underreplicatedSeconds],
  ["Exposure", formatMetricSeconds, (all) => all.oneDeathFromStopSeconds],
  ["Data searched per query", formatMetricShare, (all) => all.searchShareReadMean],
  ["Bytes copied", (bytes) => formatFileSize(Math.round(bytes)), (all) => all.bytesCopied],
  ["Busiest machine, mean load", formatMetricShare, (all) => all.busiestMachineShareMean],
  ["Busiest machine, peak load", formatMetricShare, (all) => all.busiestMachineSharePeak],
];

const METHOD_NOTE =
  "Counts are totals over all seeds, latencies cover all answered requests, and other figures are means per run. A failed write timed out, was refused or was skipped. An outage is a client's wait from a request to its next success.";
const SHARDS_NOTE =
  "Outages and the time without a write quorum are for the worst shard. Exposure is the time in which some shard was stopped or one failure away from stopping. A partial answer lacks the results of a shard; incomplete searches were partial, failed or skipped.";

export function buildComparisonTable(
  options: readonly ShortOption[],
  trials: readonly (readonly Trial[])[],
  conclusion: Conclusion,
): ResultTable {
  const summaries = trials.map(summariseComparison);
  const rows = MEASURES.flatMap(([label, format, read, visibility]) => {
    const values = summaries.map((summary) => read(summary) ?? undefined);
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
