/** Probes a scripted run from its fault on, and continues the run until its searches can be judged. */

import { clientIds, nameOf } from "../../base/ids.ts";
import { addTime, type Micros, maxTime, micros, seconds, toSeconds } from "../../base/units.ts";
import { hasLeader } from "../../model/protocol/config/clusterTraits.ts";
import { leaderlessConfigOf } from "../../model/protocol/config/effectiveConfig.ts";
import type { Probe } from "../../model/protocol/search/searchRecords.ts";
import { SearchMeter } from "../../model/report/searchMeter.ts";
import { MAX_AWAITED_RECOVERY, PROBE_INTERVAL } from "../drillTiming.ts";
import type { FailureTrial, TrialSearches } from "../drillTypes.ts";
import type { ScriptedRun } from "../scriptedRun.ts";
import { findShortestStretch, judgeSearches } from "./judgeSearches.ts";
import { findSearchCauses } from "./searchCauses.ts";
import { findHiddenOutage, type HiddenOutage } from "./searchGaps.ts";
import { areSearchesFailing } from "./searchOutage.ts";
import type { SearchConditions, SearchVerdict } from "./searchTypes.ts";
import { doReplicasDiffer, listWrongAnswers } from "./wrongAnswers.ts";
import { findWrongUntilRepair } from "./wrongUntilRepair.ts";

function countAnswers({ shards }: Probe): readonly number[] {
  return shards.map(({ replicas }) => replicas.filter(({ state }) => state === "answered").length);
}

function countRestarts({ run }: ScriptedRun): number {
  let restarts = 0;
  for (const { state } of run.clusters)
    for (const { incarnation } of state.replicas) restarts += Math.max(0, incarnation - 1);
  return restarts;
}

export class SearchTrial {
  readonly #script: ScriptedRun;
  readonly #meter: SearchMeter;
  readonly #isThorough: boolean;
  #faultAt: Micros;
  #restartedAt: Micros;
  /** For each shard, the number of replicas that answered before the fault. */
  #baselineAnswers: readonly number[] = [];
  /** The number of searches until they had resumed. A later failure, such as a lost packet, is not due to the fault. */
  #countedSearches: number | undefined;
  /** Whether a repair was pending at the last check. If it has happened since, no probe may have seen it yet. */
  #wasRepairing = false;

  /** The run must have had no event yet, and must already have its other meters. */
  constructor(script: ScriptedRun, isThorough = false) {
    this.#script = script;
    this.#meter = new SearchMeter(script.run, PROBE_INTERVAL, isThorough);
    this.#isThorough = isThorough;
    this.#faultAt = script.now;
    this.#restartedAt = script.now;
  }

  /** Call this just before the fault. The probes then fall between the script's actions. */
  startProbing(): void {
    const script = this.#script;
    this.#faultAt = script.now;
    this.#baselineAnswers = countAnswers(this.#meter.peek());
    let restarts = countRestarts(script);
    script.repeat(addTime(script.now, micros(PROBE_INTERVAL / 2)), PROBE_INTERVAL, () => {
      this.#meter.probe();
      const previousRestarts = restarts;
      restarts = countRestarts(script);
      if (restarts > previousRestarts) this.#restartedAt = micros(script.now - PROBE_INTERVAL / 2);
    });
  }

  /** Call this once the writes have been judged, because it may stop them and let more time pass. */
  conclude(
    { repairAt, faultLength, isolatedClients }: Pick<FailureTrial, "repairAt" | "faultLength" | "isolatedClients">,
    grace: Micros,
  ): Omit<TrialSearches, "scenario"> {
    const { cluster, workload } = this.#script.config;
    const conditions: SearchConditions = {
      ...(repairAt === undefined ? { repairAt: maxTime(this.#faultAt, this.#restartedAt) } : { repairAt, faultLength }),
      grace,
      clientTimeout: workload.clientTimeout,
      searchInterval: seconds(workload.clients / workload.searchesPerSecond),
      clients: clientIds(workload.clients).map(nameOf),
      isolatedClients,
    };
    this.#awaitOutcome(conditions);
    const allRecords = this.#meter.read();
    const records = { ...allRecords, searches: allRecords.searches.slice(0, this.#countedSearches) };
    const verdict = judgeSearches(records, conditions);
    const run = { cluster, records, conditions, verdict };
    const causes = findSearchCauses(run);
    const wrongUntilRepair = findWrongUntilRepair(run);
    const hiddenOutage = findHiddenOutage(cluster, allRecords, conditions) ?? this.#findUnprobedRestart(verdict);
    return {
      ...verdict,
      causes,
      ...(hiddenOutage &&
        hiddenOutage.seconds > verdict.outageSeconds &&
        verdict.recovery === "alone" && {
          outageSeconds: hiddenOutage.seconds,
          isOutageProbed: true,
          causes: { ...causes, outage: hiddenOutage.cause },
        }),
      ...(wrongUntilRepair && { wrongUntilRepair }),
      faultAt: this.#faultAt,
      repairAt: conditions.repairAt,
      endsAt: this.#script.now,
    };
  }

  /**
   * The times at which lasting damage may have arisen that later writes then overwrote: the last crash, which can take
   * hints with it, and the repair. A leader's log needs no such check, because it repairs whatever a write could.
   */
  listMaskedTimes({ spans, repairAt, graceSeconds, wrongSeconds }: TrialSearches): readonly Micros[] {
    const { cluster } = this.#script.config;
    const { antiEntropy, antiEntropyInterval, hintedHandoff } = leaderlessConfigOf(cluster);
    const grace = seconds(graceSeconds);
    if (hasLeader(cluster) || wrongSeconds === null || (antiEntropy && antiEntropyInterval <= grace)) return [];
    const crashes = spans.flatMap(({ state, from }) => (hintedHandoff && state === "down" ? from : []));
    const items = this.#meter.read().items.flat();
    const wasOverwritten = (at: Micros): boolean =>
      items.some(
        ({ writes }) =>
          writes.some(({ sentAt }) => at - grace <= sentAt && sentAt <= at) && writes.some(({ sentAt }) => sentAt > at),
      );
    return [...crashes.sort((a, b) => a - b).slice(-1), repairAt].filter(wasOverwritten);
  }

  /** The restart of an only copy is an outage even if it fits between two probes. */
  #findUnprobedRestart({ spans }: SearchVerdict): HiddenOutage | undefined {
    const { cluster } = this.#script.config;
    if (cluster.replicaCount > 1 || countRestarts(this.#script) === 0 || spans.some(({ state }) => state === "down"))
      return undefined;
    return { seconds: toSeconds(PROBE_INTERVAL), cause: "tooFewReplicas" };
  }

  #awaitOutcome(conditions: SearchConditions): void {
    const script = this.#script;
    // By then the last write is due, and any damage has lasted long enough to count.
    const settledAt = script.now + conditions.grace + findShortestStretch(conditions.grace) + PROBE_INTERVAL;
    const mustWait = (): boolean => this.#mayChange(conditions, settledAt) || this.#isThorough;
    if (!mustWait()) return;
    // Further writes would overwrite the small collection, and so hide that nothing repairs it.
    script.stopWritesAt(script.now);
    script.waitWhile(mustWait, micros(Math.max(conditions.repairAt + MAX_AWAITED_RECOVERY, settledAt) - script.now));
  }

  #mayChange(conditions: SearchConditions, settledAt: number): boolean {
    const { grace, repairAt } = conditions;
    const records = this.#meter.read();
    if (!areSearchesFailing(records.searches, conditions)) this.#countedSearches ??= records.searches.length;
    const lastProbe = records.probes.at(-1);
    if (lastProbe === undefined || lastProbe.at < repairAt + grace || this.#countedSearches === undefined) return true;
    if (countAnswers(lastProbe).some((count, shard) => count < (this.#baselineAnswers[shard] ?? 0))) return true;
    const isSettled = lastProbe.at >= settledAt;
    // If tombstones expire while requests are in flight, even the last delete can be undone on all replicas alike.
    if (!isSettled && leaderlessConfigOf(this.#script.config.cluster).tombstoneGrace < conditions.clientTimeout)
      return true;
    if (doReplicasDiffer(records, lastProbe, grace)) {
      const wasRepairing = this.#wasRepairing;
      this.#wasRepairing = this.#meter.mayRepairItself();
      return !isSettled || wasRepairing || this.#wasRepairing;
    }
    // If all replicas give the same wrong answer, none can repair another.
    return !isSettled && listWrongAnswers(records, lastProbe, grace).length > 0;
  }
}
