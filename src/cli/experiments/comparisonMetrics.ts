/** Measures each run of `experiment compare`, aggregates the metrics over seeds, and selects those that the conclusion weighs. */

import { toSeconds } from "../../base/units.ts";
import { type ComparedCase, type ComparisonFigures, computeShare } from "../../data/comparison/comparisonConcerns.ts";
import { type DataLossRisk, dataLossRisk } from "../../data/comparison/dataLossRisk.ts";
import type { ScenarioRun } from "../../data/scenarios/scenario.ts";
import { currentClusterConfig } from "../../model/cluster/membership.ts";
import {
  type Histogram,
  quantileOfHistograms,
  summarizeLatencies,
  toHistogram,
} from "../../model/observers/quantiles.ts";
import { comparedSettingsOf } from "../../model/protocol/comparison.ts";
import type { Report } from "../../model/protocol/report.ts";
import { countUnsuccessful } from "../../model/protocol/requests/requests.ts";
import { countStalledRequests } from "../../model/protocol/requests/stalledRequests.ts";
import { runScenario } from "../headless.ts";
import { warningsToTrial } from "./comparisonWarnings.ts";
import { collectMetric, maxOrZero, meanOrZero, type Trial } from "./experiment.ts";

/** A trial stores a risk as its index in this list. */
const RISKS: readonly DataLossRisk[] = [undefined, "leader", "disk"];

export function runComparisonTrial(scenario: ScenarioRun): Trial {
  const { report, latencies, state, actionWarnings } = runScenario(scenario);
  const { writes, reads, latencyMs, answers, machines } = report;
  const { acknowledged, lost, missing, unknown, failed, skipped } = writes;
  // A sharded cluster measures recall on client searches. An unsharded one uses fixed test queries.
  const recall = answers === undefined ? report.recallAtK : { mean: reads.recall, least: reads.leastRecall };
  const readLatencies = latencies.answersAtClient();
  const latencyQuantiles = summarizeLatencies(readLatencies);
  const optionalMetrics = {
    // These four are for consumers of `--part` files. The summary pools the latencies of all runs instead.
    clientWriteP50: latencyMs.client.write.p50,
    clientWriteP99: latencyMs.client.write.p99,
    clientReadP50: latencyQuantiles.p50,
    clientReadP99: latencyQuantiles.p99,
    recall: recall.mean,
    leastRecall: recall.least,
    read: answers?.read ?? null,
    busiest: machines === undefined ? null : Math.max(...Object.values(machines).map(({ busy }) => busy)),
    unavailableWorstShard: report.unavailableSecondsWorstShard ?? null,
    uncleanElections: report.controller?.uncleanElections ?? null,
    oneInSync: report.controller?.oneInSyncSeconds ?? null,
  };
  return {
    acknowledged,
    lost,
    missing,
    unknown,
    failed,
    skipped,
    answers: reads.served,
    searches: reads.searches,
    stale: reads.stale,
    unavailable: report.unavailableSeconds,
    ...Object.fromEntries(
      Object.entries(optionalMetrics).flatMap(([key, value]) => (value === null ? [] : [[key, value]])),
    ),
    clientWrites: toHistogram(latencies.writesFromIndex(0)),
    clientReads: toHistogram(readLatencies),
    clientSearches: toHistogram(latencies.searchesAtClient()),
    risk: RISKS.indexOf(dataLossRisk(comparedSettingsOf(currentClusterConfig(state)), currentClusterConfig(state))),
    ...measureShards(report),
    ...report.load,
    ...(report.backups && { discarded: report.backups.discardedWrites, recovered: report.backups.recoveredWrites }),
    ...measureClients(report),
    ...countStalledRequests(report.clients, latencyMs.client, toSeconds(scenario.until)),
    ...warningsToTrial(actionWarnings),
  };
}

/** The account of client requests. Reads include searches, except in the outages. */
function measureClients({ clients, writes: { lostAfterTimeout } }: Report): Trial {
  const { writes, reads, searches } = clients;
  return {
    writeRequests: writes.requests,
    writesUnsuccessful: countUnsuccessful(writes),
    writesLate: writes.succeededLate,
    lostAfterTimeout,
    readRequests: reads.requests + searches.requests,
    readsUnanswered: reads.failed + searches.failed,
    readsSkipped: reads.skipped + searches.skipped,
    writeOutage: clients.longestWriteOutageSeconds,
    readOutage: clients.longestReadOutageSeconds,
    searchOutage: clients.longestSearchOutageSeconds,
  };
}

function measureShards({ exposure, answers, machines = {}, healing, moves }: Report): Trial {
  if (exposure === undefined || answers === undefined) return {};
  return {
    underreplicated: exposure.underreplicatedSeconds,
    oneDeathFromStop: exposure.oneDeathFromStopSeconds,
    stoppedShards: exposure.stoppedShards,
    bytesCopied: (healing?.bytes ?? 0) + (moves?.bytes ?? 0),
    completeAnswers: answers.whole,
    partialAnswers: answers.partial,
    searchesUnanswered: answers.none + answers.skipped,
    peakBusy: maxOrZero(Object.values(machines).map(({ peakBusy }) => peakBusy)),
  };
}

function collectDistributions(trials: readonly Trial[], name: string): readonly Histogram[] {
  return trials.flatMap((trial) => {
    const value = trial[name];
    return typeof value === "object" ? [value] : [];
  });
}

function sumMetric(trials: readonly Trial[], name: string): number {
  return collectMetric(trials, name).reduce((total, value) => total + value, 0);
}

function summariseClients(trials: readonly Trial[]) {
  return {
    writesRequested: sumMetric(trials, "writeRequests"),
    writesUnsuccessful: sumMetric(trials, "writesUnsuccessful"),
    writesAcknowledgedAfterTimeout: sumMetric(trials, "writesLate"),
    writesLostAfterTimeout: sumMetric(trials, "lostAfterTimeout"),
    readsAndSearchesRequested: sumMetric(trials, "readRequests"),
    readsAndSearchesUnanswered: sumMetric(trials, "readsUnanswered"),
    readsAndSearchesSkipped: sumMetric(trials, "readsSkipped"),
    longestWriteOutageSeconds: meanOrZero(collectMetric(trials, "writeOutage")),
    longestReadOutageSeconds: meanOrZero(collectMetric(trials, "readOutage")),
    longestSearchOutageSeconds: meanOrZero(collectMetric(trials, "searchOutage")),
    writesRecovered: sumMetric(trials, "recovered"),
    writesStalled: sumMetric(trials, "stalledWrites"),
    readsAndSearchesStalled: sumMetric(trials, "stalledReads"),
  };
}

export const CLIENT_FIELDS: readonly string[] = Object.keys(summariseClients([]));

/** The summary of many runs: counts and quantiles over all runs together, and means of recall and unavailable time. */
export function summariseComparison(trials: readonly Trial[]) {
  const sumOf = (name: string) => sumMetric(trials, name);
  const writes = collectDistributions(trials, "clientWrites");
  const reads = collectDistributions(trials, "clientReads");
  const searches = collectDistributions(trials, "clientSearches");
  const [recalls, leastRecalls] = [collectMetric(trials, "recall"), collectMetric(trials, "leastRecall")];
  const [searchedShares, busiest] = [collectMetric(trials, "read"), collectMetric(trials, "busiest")];
  const worstShardSeconds = collectMetric(trials, "unavailableWorstShard");
  return {
    seeds: trials.length,
    clientWriteLatencyP50Ms: quantileOfHistograms(writes, 0.5),
    clientWriteLatencyP99Ms: quantileOfHistograms(writes, 0.99),
    clientReadLatencyP50Ms: quantileOfHistograms(reads, 0.5),
    clientReadLatencyP99Ms: quantileOfHistograms(reads, 0.99),
    writesAcknowledged: sumOf("acknowledged"),
    acknowledgedWritesLost: sumOf("lost"),
    answers: sumOf("answers"),
    staleReads: sumOf("stale"),
    unavailableSeconds: meanOrZero(collectMetric(trials, "unavailable")),
    acknowledgedWritesMissing: sumOf("missing"),
    writesUnknown: sumOf("unknown"),
    writesFailed: sumOf("failed"),
    writesSkipped: sumOf("skipped"),
    searchRecallAtKMean: recalls.length === 0 ? null : meanOrZero(recalls),
    searchRecallAtKLeast:
      leastRecalls.length === 0 ? null : leastRecalls.reduce((lowest, value) => Math.min(lowest, value), 1),
    // The fraction of all items that were in the shards a search queried.
    ...(searchedShares.length === 0 ? {} : { searchShareReadMean: meanOrZero(searchedShares) }),
    seedsWithLosses: collectMetric(trials, "lost").filter((lostCount) => lostCount > 0).length,
    clientSearchLatencyP50Ms: quantileOfHistograms(searches, 0.5),
    clientSearchLatencyP99Ms: quantileOfHistograms(searches, 0.99),
    // Utilisation of the busiest machine, from 0 to 1.
    ...(busiest.length === 0 ? {} : { busiestMachineShareMean: meanOrZero(busiest) }),
    ...(worstShardSeconds.length === 0 ? {} : { unavailableSecondsWorstShard: meanOrZero(worstShardSeconds) }),
    ...(collectMetric(trials, "bytesCopied").length === 0
      ? {}
      : {
          underreplicatedSeconds: meanOrZero(collectMetric(trials, "underreplicated")),
          oneDeathFromStopSeconds: meanOrZero(collectMetric(trials, "oneDeathFromStop")),
          stoppedShardsMost: maxOrZero(collectMetric(trials, "stoppedShards")),
          bytesCopied: meanOrZero(collectMetric(trials, "bytesCopied")),
          completeAnswers: sumOf("completeAnswers"),
          partialAnswers: sumOf("partialAnswers"),
          searchesUnanswered: sumOf("searchesUnanswered"),
          busiestMachineSharePeak: meanOrZero(collectMetric(trials, "peakBusy")),
        }),
    ...(collectMetric(trials, "goodput").length === 0
      ? {}
      : {
          readRequests: sumOf("requests"),
          readAttempts: sumOf("attempts"),
          readsDropped: sumOf("dropped"),
          goodput: meanOrZero(collectMetric(trials, "goodput")),
        }),
    ...(collectMetric(trials, "discarded").length === 0 ? {} : { writesDiscarded: sumOf("discarded") }),
    ...(collectMetric(trials, "oneInSync").length === 0
      ? {}
      : {
          uncleanElections: sumOf("uncleanElections"),
          oneInSyncSeconds: meanOrZero(collectMetric(trials, "oneInSync")),
        }),
    ...summariseClients(trials),
  };
}

/** True if clients also read single items, in which case search latency differs from overall read latency. */
function hasPointReads(trials: readonly Trial[]): boolean {
  return trials.some(({ answers, searches }) => answers !== searches);
}

function toFigures(trials: readonly Trial[]): ComparisonFigures {
  const summary = summariseComparison(trials);
  const {
    searchRecallAtKMean: recall,
    searchShareReadMean: searchedShare = null,
    completeAnswers = 0,
    partialAnswers = 0,
  } = summary;
  const missedShare = recall === null ? null : 1 - recall;
  return {
    lost: summary.acknowledgedWritesLost - summary.writesRecovered,
    discarded: summary.writesDiscarded ?? 0,
    missing: summary.acknowledgedWritesMissing,
    failedWrites: computeShare(summary.writesUnsuccessful + summary.writesStalled, summary.writesRequested),
    failedReads: computeShare(
      summary.readsAndSearchesUnanswered + summary.readsAndSearchesSkipped + summary.readsAndSearchesStalled,
      summary.readsAndSearchesRequested,
    ),
    writeOutage: summary.longestWriteOutageSeconds,
    readOutage: Math.max(summary.longestReadOutageSeconds, summary.longestSearchOutageSeconds),
    stale: computeShare(summary.staleReads, summary.answers),
    writeP50: summary.clientWriteLatencyP50Ms,
    writeP99: summary.clientWriteLatencyP99Ms,
    readP50: summary.clientReadLatencyP50Ms,
    readP99: summary.clientReadLatencyP99Ms,
    searchP50: hasPointReads(trials) ? summary.clientSearchLatencyP50Ms : null,
    ...(searchedShare === null ? { missedByReplicas: missedShare } : { missed: missedShare, searched: searchedShare }),
    partial: computeShare(partialAnswers, completeAnswers + partialAnswers),
    underreplicated: summary.underreplicatedSeconds ?? null,
    exposure: summary.oneDeathFromStopSeconds ?? null,
    bytesCopied: summary.bytesCopied ?? null,
  };
}

/** Returns a combination's figures, both overall and per seed. */
export function buildComparedCase(name: string, trials: readonly Trial[]): ComparedCase {
  const overall = toFigures(trials);
  return {
    ...overall,
    name,
    acknowledged: sumMetric(trials, "acknowledged"),
    answerCount: sumMetric(trials, "answers"),
    lostAfterTimeout: sumMetric(trials, "lostAfterTimeout"),
    recovered: sumMetric(trials, "recovered"),
    stalled: sumMetric(trials, "stalledWrites") + sumMetric(trials, "stalledReads"),
    mostMissed:
      overall.missed === undefined ? null : maxOrZero(collectMetric(trials, "leastRecall").map((recall) => 1 - recall)),
    risk: RISKS[maxOrZero(collectMetric(trials, "risk"))],
    figuresBySeed: trials.map((trial) => toFigures([trial])),
  };
}
