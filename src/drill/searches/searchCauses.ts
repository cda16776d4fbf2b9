/** Finds out why the searches of a simulated run failed or were wrong, and what ended that. */
import { groupBy } from "../../base/groupBy.ts";
import { seconds } from "../../base/units.ts";
import { hasLeader } from "../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig } from "../../model/protocol/config/config.ts";
import { leaderlessConfigOf, metadataOf, onlyLeaderAnswers } from "../../model/protocol/config/effectiveConfig.ts";
import type { ReplicaProbe, SearchRecord } from "../../model/protocol/search/searchRecords.ts";
import type { SimulatedRecords } from "../../model/report/searchMeter.ts";
import { servesOthers } from "./memberSpans.ts";
import { explainGap, isReached } from "./searchGaps.ts";
import { listWorstFailures } from "./searchOutage.ts";
import type {
  SearchCauses,
  SearchConditions,
  SearchEnding,
  SearchOutageCause,
  SearchVerdict,
  WrongAnswerCause,
  WrongAnswerExample,
} from "./searchTypes.ts";
import { pickLargest } from "./wrongAnswers.ts";

export interface JudgedRun {
  readonly cluster: ClusterConfig;
  readonly records: SimulatedRecords;
  readonly conditions: SearchConditions;
  readonly verdict: SearchVerdict;
}

function explainFailure(
  { cluster, records, conditions }: JudgedRun,
  { client, startedAt, endedAt }: SearchRecord,
): SearchOutageCause {
  // The middle of the first attempt, as far as that falls within the fault.
  const end = Math.min(endedAt, startedAt + conditions.clientTimeout, Math.max(startedAt, conditions.repairAt));
  const midpoint = (startedAt + end) / 2;
  const shards = records.probes.find(({ at }) => at >= midpoint - records.probeInterval / 2)?.shards ?? [];
  const gapCause = explainGap(cluster, shards, client);
  if (gapCause !== undefined) return gapCause;
  const isStarting = (probe: ReplicaProbe): boolean => isReached(probe, client) && probe.state === "notAnswering";
  if (metadataOf(cluster)?.neededToStart && shards.some(({ replicas }) => replicas.some(isStarting)))
    return "startingReplica";
  if (shards.every(({ replicas }) => replicas.every((replica) => isReached(replica, client)))) return "slowAnswers";
  const isSticky = cluster.controller?.client === "sticky" && onlyLeaderAnswers(cluster.readPolicy);
  return isSticky ? "stuckConnection" : "silentReplica";
}

/** The commonest cause, unless searches did not resume: then what matters is the cause that remained. */
function explainOutage(run: JudgedRun): SearchOutageCause | undefined {
  const { records, conditions, verdict } = run;
  const failures = listWorstFailures(records.searches, conditions);
  const end = verdict.recovery === "never" ? Number.POSITIVE_INFINITY : conditions.repairAt - records.probeInterval;
  const lastFailure = verdict.recovery === "alone" ? undefined : failures.findLast(({ startedAt }) => startedAt < end);
  const causes = (lastFailure ? [lastFailure] : failures).map((search) => explainFailure(run, search));
  return pickLargest(groupBy(causes, String), ({ length }) => length)?.[0];
}

function explainWrongAnswer(
  { records, conditions, verdict }: JudgedRun,
  example: WrongAnswerExample,
): WrongAnswerCause {
  const { at, shard, replica, member, isOmitted } = example;
  if (isOmitted) return "omittedShard";
  const replicaEvents = records.events.filter(
    (event) => event.shard === shard && event.replica === replica && event.at <= at,
  );
  if (replicaEvents.some(({ kind }) => kind === "emptyDisk")) return "emptyDisk";
  // The worst answer often comes just after the repair, when the cause has gone.
  const wrongSince = verdict.spans.findLast((span) => span.member === member && span.from <= at)?.from ?? at;
  const firstProbe = records.probes
    .find((probe) => probe.at >= wrongSince)
    ?.shards[shard]?.replicas.find((candidate) => candidate.replica === replica);
  if (firstProbe !== undefined && !servesOthers(firstProbe, conditions)) return "cutOff";
  return firstProbe?.leadership ?? "missedWrites";
}

function explainLastingDamage({ cluster, verdict }: JudgedRun, wrongCause: WrongAnswerCause | undefined): SearchEnding {
  if (verdict.agreementSeconds !== null) return "allCopiesGone";
  const { antiEntropy, hintedHandoff } = leaderlessConfigOf(cluster);
  if (hasLeader(cluster) || antiEntropy) return "repairTooSlow";
  return hintedHandoff && wrongCause !== "emptyDisk" ? "hintsLost" : "repairOff";
}

function explainEnding(run: JudgedRun, wrongCause: WrongAnswerCause | undefined): SearchEnding | undefined {
  const { cluster, records, conditions, verdict } = run;
  const { wrongSeconds, agreementSeconds, spans } = verdict;
  if (wrongSeconds === null || agreementSeconds === null) return explainLastingDamage(run, wrongCause);
  if (wrongSeconds + agreementSeconds === 0) return undefined;
  if (wrongCause === "omittedShard" && agreementSeconds === 0) return "shardReturned";
  const end = Math.max(
    agreementSeconds > 0 ? conditions.repairAt + seconds(agreementSeconds) : 0,
    ...spans.map(({ state, to }) => (state === "wrong" ? (to ?? 0) : 0)),
  );
  if (hasLeader(cluster)) {
    const probesBeforeEnd =
      records.probes.findLast(({ at }) => at < end)?.shards.flatMap(({ replicas }) => replicas) ?? [];
    return probesBeforeEnd.some((probe) => probe.leadership === "formerLeader" && probe.state === "answered")
      ? "demotion"
      : "log";
  }
  // A new write to the last differing item can hide the difference for as long as the grace.
  const isNearEnd = (at: number): boolean => at >= end - records.probeInterval && at <= end + conditions.grace;
  const [repair] = records.events.flatMap(({ kind, at }) => (kind !== "emptyDisk" && isNearEnd(at) ? [kind] : []));
  return repair ?? "overwritten";
}

export function findSearchCauses(run: JudgedRun): SearchCauses {
  const { example } = run.verdict;
  const [outage, wrongCause] = [explainOutage(run), example && explainWrongAnswer(run, example)];
  const ending = explainEnding(run, wrongCause);
  return { ...(outage && { outage }), ...(wrongCause && { wrong: wrongCause }), ...(ending && { ending }) };
}
