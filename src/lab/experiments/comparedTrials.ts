/** The measures of one run for `compare`, their summary over many seeds, and what the conclusion weighs of them. */
import { riskOf } from "../../data/conclusion.ts";
import type { ScenarioRun } from "../../data/scenarios/scenario.ts";
import type { Risk, RunOutcome, WeighedOutcome } from "../../data/weighing.ts";
import { clusterNow } from "../../model/cluster/group.ts";
import { settingsOf } from "../../model/protocol/comparison.ts";
import { quantileOf, quantilesOf, type Spread, spreadOf } from "../../model/watch/quantiles.ts";
import { runScenario } from "../headless.ts";
import { meanOf, measuredValues, mostOf, type Trial } from "./experiment.ts";

/** Risks of a combination of settings. A trial can have only numbers, so it has a risk's position in this list. */
const RISKS: readonly Risk[] = [undefined, "leader", "disk"];

/** Runs the scenario and measures it. Measures that the run does not have are left out. */
export function comparedTrial(scenario: ScenarioRun): Trial {
  const { report, latencies, state } = runScenario(scenario);
  const { writes, reads, latencyMs, answers, machines } = report;
  const { acknowledged, lost, missing, unknown, failed, skipped } = writes;
  // In a store of shards, recall is that of the clients' own searches; otherwise that of the same fixed questions.
  const recall = answers === undefined ? report.recallAtK : { mean: reads.recall, least: reads.leastRecall };
  const waits = latencies.answersAtClient();
  const waited = quantilesOf(waits);
  const perhaps = {
    // These four are for programs that read shares; the summary takes the quantiles of all runs together.
    clientWriteP50: latencyMs.client.write.p50,
    clientWriteP99: latencyMs.client.write.p99,
    clientReadP50: waited.p50,
    clientReadP99: waited.p99,
    recall: recall.mean,
    leastRecall: recall.least,
    read: answers?.read ?? null,
    busiest: machines === undefined ? null : Math.max(...Object.values(machines).map(({ busy }) => busy)),
    unavailableWorstShard: report.unavailableSecondsWorstShard ?? null,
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
    ...Object.fromEntries(Object.entries(perhaps).flatMap(([key, value]) => (value === null ? [] : [[key, value]]))),
    clientWrites: spreadOf(latencies.writesFrom(0)),
    clientReads: spreadOf(waits),
    clientSearches: spreadOf(latencies.searchesAtClient()),
    risk: RISKS.indexOf(riskOf(settingsOf(clusterNow(state)), clusterNow(state))),
  };
}

function spreadsOf(trials: readonly Trial[], name: string): readonly Spread[] {
  return trials.flatMap((trial) => {
    const value = trial[name];
    return typeof value === "object" ? [value] : [];
  });
}

/** The summary of many runs: counts and quantiles over all runs together, and means of recall and unavailable time. */
export function comparedSummary(trials: readonly Trial[]) {
  const sum = (name: string) => measuredValues(trials, name).reduce((total, value) => total + value, 0);
  const writes = spreadsOf(trials, "clientWrites");
  const reads = spreadsOf(trials, "clientReads");
  const searches = spreadsOf(trials, "clientSearches");
  const [recalls, leastRecalls] = [measuredValues(trials, "recall"), measuredValues(trials, "leastRecall")];
  const [read, busiest] = [measuredValues(trials, "read"), measuredValues(trials, "busiest")];
  const worstShard = measuredValues(trials, "unavailableWorstShard");
  return {
    seeds: trials.length,
    clientWriteLatencyP50Ms: quantileOf(writes, 0.5),
    clientWriteLatencyP99Ms: quantileOf(writes, 0.99),
    clientReadLatencyP50Ms: quantileOf(reads, 0.5),
    clientReadLatencyP99Ms: quantileOf(reads, 0.99),
    writesAcknowledged: sum("acknowledged"),
    acknowledgedWritesLost: sum("lost"),
    answers: sum("answers"),
    staleReads: sum("stale"),
    unavailableSeconds: meanOf(measuredValues(trials, "unavailable")),
    acknowledgedWritesMissing: sum("missing"),
    writesUnknown: sum("unknown"),
    writesFailed: sum("failed"),
    writesSkipped: sum("skipped"),
    searchRecallAtKMean: recalls.length === 0 ? null : meanOf(recalls),
    searchRecallAtKLeast:
      leastRecalls.length === 0 ? null : leastRecalls.reduce((least, value) => Math.min(least, value), 1),
    // The share of a store's items, from 0 to 1, in the shards that a search asked; only for stores of shards.
    ...(read.length === 0 ? {} : { searchShareReadMean: meanOf(read) }),
    seedsWithLosses: measuredValues(trials, "lost").filter((lost) => lost > 0).length,
    clientSearchLatencyP50Ms: quantileOf(searches, 0.5),
    clientSearchLatencyP99Ms: quantileOf(searches, 0.99),
    // The share of its time, from 0 to 1, that the busiest machine of a store was busy.
    ...(busiest.length === 0 ? {} : { busiestMachineShareMean: meanOf(busiest) }),
    ...(worstShard.length === 0 ? {} : { unavailableSecondsWorstShard: meanOf(worstShard) }),
  };
}

/** True if clients read single items too, so that the latency of searches is another one than that of all answers. */
function readsItems(trials: readonly Trial[]): boolean {
  return trials.some(({ answers, searches }) => answers !== searches);
}

function weighedIn(trials: readonly Trial[]): WeighedOutcome {
  const found = comparedSummary(trials);
  const { searchRecallAtKMean: recall, searchShareReadMean: read = null } = found;
  return {
    acknowledged: found.writesAcknowledged,
    lost: found.acknowledgedWritesLost,
    unavailableSeconds: found.unavailableSeconds,
    unavailableSecondsWorstShard: found.unavailableSecondsWorstShard ?? null,
    answers: found.answers,
    stale: found.staleReads,
    writeP50: found.clientWriteLatencyP50Ms,
    readP50: found.clientReadLatencyP50Ms,
    searchP50: readsItems(trials) ? found.clientSearchLatencyP50Ms : null,
    // The recall of a single cluster, where `read` is null, does not count here: it is measured with fixed questions
    // that no client asks. In a store of shards, it is measured with the clients' own searches.
    missed: recall === null || read === null ? null : 1 - recall,
    read,
  };
}

/** The outcome of a combination of settings, over all seeds and with each. */
export function outcomeOf(name: string, trials: readonly Trial[]): RunOutcome {
  const whole = weighedIn(trials);
  return {
    ...whole,
    name,
    mostMissed: whole.missed === null ? null : mostOf(measuredValues(trials, "leastRecall").map((least) => 1 - least)),
    risk: RISKS[mostOf(measuredValues(trials, "risk"))],
    seeds: trials.map((trial) => weighedIn([trial])),
  };
}
