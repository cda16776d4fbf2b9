/** Decides what a change does to searches in one failure, apart from chance and from gains that are only apparent. */

import { deepEqual } from "../../base/equality.ts";
import { toSeconds } from "../../base/units.ts";
import { hasLeader } from "../../model/protocol/config/clusterTraits.ts";
import type { RunConfig } from "../../model/protocol/config/config.ts";
import { leaderlessConfigOf } from "../../model/protocol/config/effectiveConfig.ts";
import { areSearchesOnlyLate } from "../cellResult.ts";
import type { CellResult, Range } from "../drillTypes.ts";
import type { MisledClients } from "../searches/searchTypes.ts";
import {
  type CellPair,
  confirmGain,
  type Gains,
  measureGain,
  measureRecoveryGain,
  NOTABLE_WRITES,
  type SearchAspect,
  type WriteAspect,
} from "./differences.ts";
import { createEvidenceFilter } from "./evidenceRules.ts";
import { findDamage, rankDamage } from "./lastingDamage.ts";

/** One search more or less fails by chance, so a difference must be nearer to two. */
const NOTABLE_SEARCHES = 1.5;
/** The judge drops stretches below a second, so a figure can jump by that much and one more probe. */
const NOTABLE_SECONDS = 2;
/** Searches are sparser than writes, so their figures vary more. */
const NOTABLE_SHARE = 0.2;

/** The share of an outage that late answers make up for. */
const LATE_ANSWER_WORTH = 0.5;
const NOTABLE_UNANSWERED = 5;

type Duration = "outageSeconds" | "wrongSeconds" | "agreementSeconds";

function compareDurations({ before, after }: CellPair, figure: Duration, noiseSeconds: number): number {
  const from: Range = before?.searches[figure] ?? { min: 0, max: 0 };
  const to = after.searches[figure];
  if (!Number.isFinite(from.max + to.max)) return 0;
  const minDifference = Math.max(NOTABLE_SECONDS, noiseSeconds);
  return confirmGain([
    measureGain(from.max, to.max, minDifference, NOTABLE_SHARE),
    measureGain((from.min + from.max) / 2, (to.min + to.max) / 2, minDifference, NOTABLE_SHARE),
  ]);
}

/** For a leaderless cluster. 0 without a repair timer. */
function readRepairSeconds({ cluster }: RunConfig): number {
  const { antiEntropy, antiEntropyInterval } = leaderlessConfigOf(cluster);
  return antiEntropy ? toSeconds(antiEntropyInterval) : 0;
}

/** True if both clusters have the same means to repair a stale replica, or to outvote it. */
function haveSameRepair({ original, changed }: CellPair): boolean {
  const listMeans = (config: RunConfig): readonly unknown[] => {
    const { readQuorum, writeQuorum, replicaCount } = config.cluster;
    return [
      leaderlessConfigOf(config.cluster).hintedHandoff,
      readRepairSeconds(config) > 0,
      readQuorum > 1,
      readQuorum + writeQuorum > replicaCount,
    ];
  };
  return !hasLeader(original.cluster) && deepEqual(listMeans(original), listMeans(changed));
}

function measureDamageGain(pair: CellPair): number {
  const gain = measureGain(rankDamage(pair.before), rankDamage(pair.after), 1);
  const worseResult = gain > 0 ? pair.before : pair.after;
  const { missing = 0, deleted = 0, outdated = 0 } = worseResult?.searches.worst.searches.worstAnswer ?? {};
  return haveSameRepair(pair) && missing + deleted + outdated < NOTABLE_WRITES ? 0 : gain;
}

const MISLED_SHARE: Readonly<Record<MisledClients, number>> = { isolated: 0.5, any: 1 };

/** Roughly the share of clients whose answers are wrong for as long as the fault lasts. */
export function measureMisledShare(result: CellResult | undefined): number {
  const clients = result?.searches.wrongUntilRepair;
  return clients === undefined ? 0 : MISLED_SHARE[clients];
}

/** Answers that stay wrong even after the repair count as damage instead. */
function measureMisledGain({ before, after }: CellPair): number {
  const staysWrong = [before, after].some((result) => findDamage(result) === "staysWrong");
  return staysWrong ? 0 : measureMisledShare(before) - measureMisledShare(after);
}

/** An outage of the same length is worse if retries no longer rescue its searches. */
export function losesLateAnswers(before: CellResult | undefined, after: CellResult): boolean {
  return before !== undefined && areSearchesOnlyLate(before) && after.failedSearches.max >= NOTABLE_UNANSWERED;
}

export function compareSearches(pair: CellPair, writes: Gains<WriteAspect>): Gains<SearchAspect> {
  const { before, after, original, changed } = pair;
  const searchInterval = Math.max(
    ...[original, changed].map(({ workload }) => workload.clients / workload.searchesPerSecond),
  );
  // The wait for a repair timer is anything up to its interval.
  const timerSeconds = haveSameRepair(pair) ? Math.min(readRepairSeconds(original), readRepairSeconds(changed)) : 0;
  const filterByEvidence = createEvidenceFilter(pair, writes);
  // Wrong answers that wait for the repair last as long as the drill chooses.
  const waitsForRepair = [before, after].some((result) => result?.searches.wrongUntilRepair !== undefined);
  const wrongAnswers = waitsForRepair
    ? 0
    : filterByEvidence("wrongAnswers", compareDurations(pair, "wrongSeconds", timerSeconds));
  const agreement = filterByEvidence("agreement", compareDurations(pair, "agreementSeconds", timerSeconds));
  const recovery = measureRecoveryGain(before?.searches.recovery, after.searches.recovery);
  // The same holds for an outage.
  const recoversAlone = recovery === 0 && after.searches.recovery === "alone";
  const outage =
    compareDurations(pair, "outageSeconds", NOTABLE_SEARCHES * searchInterval) ||
    (losesLateAnswers(before, after) ? -LATE_ANSWER_WORTH : 0);
  return {
    damage: filterByEvidence("damage", measureDamageGain(pair)),
    searchRecovery: filterByEvidence("searchRecovery", recovery),
    searchOutage: recoversAlone ? filterByEvidence("searchOutage", outage) : 0,
    wrongUntilRepair: filterByEvidence("wrongUntilRepair", measureMisledGain(pair)),
    wrongAnswers,
    // A wrong replica also disagrees with the others, which must not count twice.
    agreement: Math.sign(agreement) === Math.sign(wrongAnswers) ? 0 : agreement,
  };
}
