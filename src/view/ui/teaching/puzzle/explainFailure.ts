/** Explains why a puzzle attempt failed, in terms of the goal metric that it missed. */

import { plural } from "../../../../base/formatText.ts";
import { formatDuration } from "../../../../base/formatTime.ts";
import { nameOf } from "../../../../base/ids.ts";
import { electsLeader } from "../../../../model/protocol/config/clusterTraits.ts";
import { onlyLeaderAnswers, replicasToAcknowledge } from "../../../../model/protocol/config/effectiveConfig.ts";
import { meetsRequirement, type Requirement } from "../../../../model/protocol/guarantees/requirement.ts";
import type { Puzzle } from "../../../../model/protocol/lessons/puzzle.ts";
import { keepsWritesOnFailover } from "../../../../model/protocol/replication/quorumSizes.ts";
import {
  assessClusterHealth,
  type ClusterHealth,
  canAcknowledgeWrites,
  countAvailableAcks,
  isReachableByClient,
} from "../../../narration/clusterHealth.ts";
import { selectStory } from "../../../narration/selectStory.ts";
import { selectShardedStory } from "../../../narration/shards/shardedStories.ts";
import { acknowledgesAtOnce, formatReplicaNames } from "../../../narration/storyPhrases.ts";
import type { ReplicaSummary } from "../../../store/runState.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import type { PuzzleAttempt } from "./attempts.ts";

/** The cluster at the end of an attempt, and the final value of the missed metric. */
interface FinalState {
  readonly health: ClusterHealth;
  readonly initialLeader: ReplicaSummary | undefined;
  readonly value: number;
}

function explainNoSplitBrain({ health: { leaders }, initialLeader }: FinalState): string {
  if (leaders.length > 1)
    return `${formatReplicaNames(leaders)} are acting as leaders, but have not overlapped for long enough.`;
  if (leaders.length === 0) return "There is no leader now.";
  const leaderNames = formatReplicaNames(leaders);
  if (initialLeader === undefined || leaders[0]?.replicaId === initialLeader.replicaId)
    return `${leaderNames} is still the only leader.`;
  const formerName = nameOf(initialLeader.replicaId);
  return initialLeader.alive
    ? `${leaderNames} took over, but ${formerName} stepped down, so there is only one leader.`
    : `${leaderNames} took over, but ${formerName} is down. A dead replica does not count as a leader.`;
}

function explainStillAvailable({ health }: FinalState): string {
  const saver = health.leaders.find(
    (leader) => canAcknowledgeWrites(health, leader) && isReachableByClient(health, leader),
  );
  if (saver === undefined) return "Writes stopped, but not for long enough.";
  return `${nameOf(saver.replicaId)} is leader and can store writes on ${plural(countAvailableAcks(health, saver), "replica")}, which is enough.`;
}

/** Explains why no acknowledged write was lost. Empty if there is no clear reason. */
function explainNoLoss({ health, initialLeader }: FinalState): string {
  const { config } = health;
  if (keepsWritesOnFailover(config))
    return `Each write waits for ${plural(replicasToAcknowledge(config), "replica")}, which is a majority.`;
  if (initialLeader === undefined) return "";
  const name = nameOf(initialLeader.replicaId);
  if (!initialLeader.alive) return `${name} is down, so it cannot acknowledge writes.`;
  return isReachableByClient(health, initialLeader)
    ? ""
    : `${name} is isolated from the clients, so it has no writes to acknowledge.`;
}

function explainTooFewLosses(finalState: FinalState): string {
  if (finalState.value > 0) return "Some acknowledged writes were lost, but not enough.";
  const [leader] = finalState.health.leaders;
  const holderText =
    leader === undefined
      ? "Nothing was lost."
      : `${nameOf(leader.replicaId)} is leader and has every acknowledged write.`;
  return `${holderText} ${explainNoLoss(finalState)}`.trim();
}

function explainTooManyLosses({ health: { leaders }, value }: FinalState): string | undefined {
  const [leader] = leaders;
  if (leader === undefined) return undefined;
  return `${nameOf(leader.replicaId)} is now leader and is missing ${plural(value, "acknowledged write")}. The leader’s log wins.`;
}

function explainLowGoodput({ health: { config }, value }: FinalState): string {
  if (onlyLeaderAnswers(config.readPolicy))
    return "Too few searches were answered in time. The leader gets every search, and the followers get none.";
  if (value > 0 && config.queueTimeout)
    return "Some searches were answered in time during the last ten seconds, but not enough.";
  const cause = config.queueTimeout
    ? "The queue timeout must leave enough time to answer."
    : "Replicas still process every queued search, even if its client has given up.";
  return `${value > 0 ? "Too few searches were" : "No search was"} answered in time during the last ten seconds. ${cause}`;
}

/** Explanations for a leader-based cluster, by metric and by whether it was too low or too high. */
const CAUSES: ReadonlyMap<string, (finalState: FinalState) => string | undefined> = new Map([
  ["twoLeadersSeconds low", explainNoSplitBrain],
  ["unavailableSeconds low", explainStillAvailable],
  ["load.goodput low", explainLowGoodput],
  ["writes.lost low", explainTooFewLosses],
  ["writes.lost high", explainTooManyLosses],
  ["reads.unanswered high", () => "Some searches timed out before any replica answered."],
]);

function explainSearch(replicaName: string, { searches }: ViewState): string | undefined {
  const search = searches.at(-1);
  if (search === undefined) return undefined;
  if (search.answeredBy === undefined) return "The search got no response.";
  const answererName = nameOf(search.answeredBy);
  if (answererName !== replicaName) return `${answererName} answered the search instead of ${replicaName}.`;
  return search.missing.length > 0
    ? undefined
    : `${answererName} answered the search before the write was acknowledged.`;
}

/** Returns undefined if there is no more specific explanation than the run's story. */
function explainRequirement(
  requirement: Requirement,
  value: number,
  { from }: Puzzle,
  state: ViewState,
): string | undefined {
  const { sharded, verdicts, config, replicas, lanes } = state;
  if ("verdict" in requirement) return verdicts.find(({ name }) => name === requirement.verdict)?.message || undefined;
  const [, replicaName] = /(r\d+)\.ownWritesFound$/.exec(requirement.figure) ?? [];
  if (replicaName !== undefined) return explainSearch(replicaName, state);
  if (config === undefined || !electsLeader(config.cluster)) return undefined;
  const { cluster } = config;
  const miss = `${requirement.figure} ${value < (requirement.least ?? value) ? "low" : "high"}`;
  if (sharded === undefined) {
    const lastLeadership = lanes.leaderships.findLast((leadership) => leadership.from < from);
    const initialLeader = replicas.find(({ replicaId }) => replicaId === lastLeadership?.replicaId);
    return CAUSES.get(miss)?.({ health: assessClusterHealth(state, cluster), initialLeader, value });
  }
  if (miss === "writes.lost high") {
    const asyncNote = acknowledgesAtOnce(cluster) ? " Its leaders do not wait for followers." : "";
    return `The cluster lost acknowledged writes.${asyncNote}`;
  }
  const waitsForAll = miss === "writes.acknowledged low" && cluster.mode === "synchronous";
  const lacksReplica =
    !cluster.synchronousDegrades && sharded.shards.some((shard) => shard.replicas.some(({ alive }) => !alive));
  return waitsForAll && lacksReplica ? "Writes now wait for every replica, even those that are down." : undefined;
}

/** Returns a broken puzzle rule, or else a specific cause, or else the run's story. */
export function explainPuzzleFailure(
  puzzle: Puzzle,
  { moves, outcome, failure }: PuzzleAttempt,
  state: ViewState,
): string {
  if (outcome === undefined) return `Your attempt could not be checked: ${failure}`;
  if (moves.length === 0 && state.scenario?.inputs.commands.length === 0)
    return "Nothing changes until you make a move.";
  if (outcome.ruleViolation === undefined && outcome.extraTimeNeeded !== undefined)
    return `Right, but too slow. The cluster recovers, but needs about ${formatDuration(outcome.extraTimeNeeded)} more to reach the goal.`;
  const causes = puzzle.goal.map((requirement, index) => {
    const value = outcome.readings.at(-1)?.values[index];
    return meetsRequirement(requirement, value)
      ? undefined
      : explainRequirement(requirement, value ?? 0, puzzle, state);
  });
  const { headline, reason } = selectShardedStory(state) ?? selectStory(state);
  return (
    outcome.ruleViolation ?? causes.find(Boolean) ?? outcome.readings.at(-1)?.uncheckedReason ?? `${headline} ${reason}`
  );
}
