/** Decides what a change does to searches in one failure, apart from chance and from gains that are only apparent. */

import { deepEqual } from "../../../base/equality.ts";
import { toSeconds } from "../../../base/units.ts";
import { hasLeader } from "../../../model/protocol/config/clusterTraits.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import { leaderlessConfigOf, metadataOf } from "../../../model/protocol/config/effectiveConfig.ts";
import { areSearchesOnlyLate } from "../cellResult.ts";
import type { CellResult, Range } from "../drillTypes.ts";
import {
  confirmGain,
  type Gains,
  measureGain,
  measureRecoveryGain,
  NOTABLE_WRITES,
  type SearchAspect,
  type WriteAspect,
} from "./differences.ts";

export interface CellPair {
  /** Undefined if the failure does not apply to the original cluster. */
  readonly before: CellResult | undefined;
  readonly after: CellResult;
  readonly original: RunConfig;
  readonly changed: RunConfig;
}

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

/** 2 if answers stay wrong, 1 if the replicas merely never agree, and otherwise 0. */
export function gradeDamage(result: CellResult | undefined): number {
  if (result?.searches.wrongSeconds.max === Number.POSITIVE_INFINITY) return 2;
  return Number(result?.searches.agreementSeconds.max === Number.POSITIVE_INFINITY);
}

/** True if the only lasting damage is a warning that real replicas may differ. */
export function isOnlyRealDamage(result: CellResult | undefined): boolean {
  return gradeDamage(result) === 1 && result?.searches.onlyRealDiffer === true;
}

function compareDurations({ before, after }: CellPair, figure: Duration, noiseSeconds: number): number {
  const from: Range = before?.searches[figure] ?? { min: 0, max: 0 };
  const to = after.searches[figure];
  if (!Number.isFinite(from.max + to.max)) return 0;
  const least = Math.max(NOTABLE_SECONDS, noiseSeconds);
  return confirmGain([
    measureGain(from.max, to.max, least, NOTABLE_SHARE),
    measureGain((from.min + from.max) / 2, (to.min + to.max) / 2, least, NOTABLE_SHARE),
  ]);
}

/** For a leaderless cluster. 0 without a repair timer. */
function readRepairSeconds({ cluster }: RunConfig): number {
  const { antiEntropy, antiEntropyInterval } = leaderlessConfigOf(cluster);
  return antiEntropy ? toSeconds(antiEntropyInterval) : 0;
}

/** True if both clusters have the same means to repair a stale replica, or to outvote it. */
function repairAlike({ original, changed }: CellPair): boolean {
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
  const gain = measureGain(gradeDamage(pair.before), gradeDamage(pair.after), 1);
  const worse = gain > 0 ? pair.before : pair.after;
  const { missing = 0, deleted = 0, outdated = 0 } = worse?.searches.worst.searches.worstAnswer ?? {};
  return repairAlike(pair) && missing + deleted + outdated < NOTABLE_WRITES ? 0 : gain;
}

/** Other machines change which clients use the silent replica, but real clients would still wait for it. */
function onlyMovesClients({ before, after, original, changed }: CellPair, writes: Gains<WriteAspect>): boolean {
  const readLayout = ({ cluster, shards }: RunConfig): readonly unknown[] => [
    cluster.replicaCount,
    cluster.regions,
    shards?.machines,
    shards?.zones,
  ];
  return (
    writes.recovery === 0 &&
    original.cluster.replicaCount > 1 &&
    !deepEqual(readLayout(original), readLayout(changed)) &&
    [before, after].every(
      (result) => (result?.searches.worst.searches.causes.outage ?? "silentReplica") === "silentReplica",
    )
  );
}

/** An outage of the same length is worse if retries no longer rescue its searches. */
export function losesLateAnswers(before: CellResult | undefined, after: CellResult): boolean {
  return before !== undefined && areSearchesOnlyLate(before) && after.failedSearches.max >= NOTABLE_UNANSWERED;
}

function refusesMoreWrites({ before, after }: CellPair, { recovery, outage }: Gains<WriteAspect>): boolean {
  const accepted = measureGain(before?.failedWrites.max ?? 0, after.failedWrites.max, NOTABLE_WRITES);
  return Math.min(recovery, outage, accepted) < 0;
}

/** A quorum that leaves out failed replicas keeps them up to date only by chance, such as when a fault is very short. */
function raisesShrinkingQuorum({ original: { cluster: before }, changed: { cluster: after } }: CellPair): boolean {
  const countSpare = ({ replicaCount, writeQuorum }: RunConfig["cluster"]): number => replicaCount - writeQuorum;
  return metadataOf(after)?.excludeAfter !== undefined && countSpare(after) < countSpare(before);
}

export function compareSearches(pair: CellPair, writes: Gains<WriteAspect>): Gains<SearchAspect> {
  const { before, after, original, changed } = pair;
  const searchInterval = Math.max(
    ...[original, changed].map(({ workload }) => workload.clients / workload.searchesPerSecond),
  );
  // The wait for a repair timer is anything up to its interval.
  const timerSeconds = repairAlike(pair) ? Math.min(readRepairSeconds(original), readRepairSeconds(changed)) : 0;
  // A replica cannot fall behind writes that are refused, and no answer has to show a write that is lost.
  const mostAvailability = refusesMoreWrites(pair, writes) ? 0 : 1;
  const mostCorrectness = writes.loss < 0 || raisesShrinkingQuorum(pair) ? 0 : mostAvailability;
  const wrongAnswers = Math.min(mostCorrectness, compareDurations(pair, "wrongSeconds", timerSeconds));
  const agreement = Math.min(mostCorrectness, compareDurations(pair, "agreementSeconds", timerSeconds));
  const recovery = measureRecoveryGain(before?.searches.recovery, after.searches.recovery);
  // An outage that waits for the repair lasts as long as the drill chooses.
  const endsAlone = recovery === 0 && after.searches.recovery === "alone";
  const outage =
    compareDurations(pair, "outageSeconds", NOTABLE_SEARCHES * searchInterval) ||
    (losesLateAnswers(before, after) ? -LATE_ANSWER_WORTH : 0);
  const isMoved = onlyMovesClients(pair, writes);
  return {
    damage: Math.min(mostCorrectness, measureDamageGain(pair)),
    searchRecovery: isMoved ? 0 : Math.min(mostAvailability, recovery),
    searchOutage: isMoved || !endsAlone ? 0 : Math.min(mostAvailability, outage),
    wrongAnswers,
    // A wrong replica also disagrees with the others, which must not count twice.
    agreement: Math.sign(agreement) === Math.sign(wrongAnswers) ? 0 : agreement,
  };
}
