/** Predicts how a membership change or rolling restart would affect availability, and what could block it. */

import { capitalize } from "../../../base/formatText.ts";
import type { ReplicaId } from "../../../base/ids.ts";
import { electsLeader, hasController } from "../../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig } from "../../../model/protocol/config/config.ts";
import { replicasToAcknowledge } from "../../../model/protocol/config/effectiveConfig.ts";
import { quorumRulesAmong } from "../../../model/protocol/replication/quorumRules.ts";
import { countRequiredReplicas, countVotesToElect } from "../../../model/protocol/replication/quorumSizes.ts";
import { currentLeader, isConnected } from "../../store/clusterSelectors.ts";
import { filterVoters, listReplicaIds } from "../../store/membership/membershipView.ts";
import type { ReplicaSummary, RunState } from "../../store/runState.ts";
import { isResponsive } from "../clusterHealth.ts";
import { describeRequiredReplicas, describeTolerableFailures, spellNumber } from "../storyPhrases.ts";
import {
  type BlockedLinks,
  excludeReplicas,
  findRemovalBlocker,
  type Replicas,
  waitsForSilent,
} from "./removalBlocker.ts";

/**
 * `joiningCount` is the number of new voters, which are assumed to be healthy. `leavingIds` lists the voters to remove.
 */
export interface VoterChange {
  readonly joiningCount: number;
  readonly leavingIds: readonly ReplicaId[];
}

type CostFacts = Pick<RunState, "replicas" | "disconnectedLinks" | "membership"> &
  Partial<Pick<RunState, "controller">>;

const QUEUED_TEXT = "Waits for an earlier request.";

const NO_CONTROLLER_TEXT = "Waits until a leader reaches the controller.";

function waitsForController({ controller, replicas }: CostFacts): boolean {
  if (controller === undefined) return false;
  const leader = currentLeader(replicas);
  return leader === undefined || !isResponsive(leader) || !controller.connected.includes(leader.replicaId);
}

/** Number of `replicas` that are awake and connected to `origin`. */
function countReachable(origin: ReplicaSummary, replicas: Replicas, blockedLinks: BlockedLinks): number {
  return replicas.filter(
    (replica) => isResponsive(replica) && isConnected(blockedLinks, origin.replicaId, replica.replicaId),
  ).length;
}

/** The most replicas that any one of them can reach, including itself. */
function countLargestGroup(replicas: Replicas, blockedLinks: BlockedLinks): number {
  return Math.max(0, ...replicas.filter(isResponsive).map((origin) => countReachable(origin, replicas, blockedLinks)));
}

/** True if a leader can commit the first step of a change without a majority of the current voters. */
function canCommitUnderNewConfig(
  config: ClusterConfig,
  { replicas, disconnectedLinks }: CostFacts,
  change: VoterChange,
): boolean {
  const leader = currentLeader(replicas);
  if (leader === undefined || !isResponsive(leader)) return false;
  if (config.changeCounts === "committed" || config.membershipChange === "joint") return false;
  const voters = filterVoters(replicas);
  if (change.joiningCount > 0) {
    return (
      !config.rules.learnersFirst &&
      countReachable(leader, voters, disconnectedLinks) + 1 >= countVotesToElect(voters.length + 1)
    );
  }
  const stayingVoters = excludeReplicas(voters, change.leavingIds.slice(0, 1));
  return countReachable(leader, stayingVoters, disconnectedLinks) >= countVotesToElect(stayingVoters.length);
}

/** Says what the change must wait for, or returns undefined if enough replicas are available. */
function describeBlocker(config: ClusterConfig, facts: CostFacts, change: VoterChange): string | undefined {
  const { disconnectedLinks } = facts;
  const voters = filterVoters(facts.replicas);
  if (electsLeader(config)) {
    const canMakeProgress =
      countLargestGroup(voters, disconnectedLinks) >= countVotesToElect(voters.length) ||
      canCommitUnderNewConfig(config, facts, change);
    return canMakeProgress ? undefined : "Needs a majority first.";
  }
  const silentReplicas = voters.filter(
    (voter) =>
      !isResponsive(voter) ||
      countReachable(voter, voters, disconnectedLinks) < countLargestGroup(voters, disconnectedLinks),
  );
  const mustWait =
    change.joiningCount > 0
      ? waitsForSilent(config, voters, silentReplicas, change.leavingIds)
      : findRemovalBlocker(config, voters, disconnectedLinks, change.leavingIds) !== undefined;
  return mustWait ? "Waits until more replicas respond." : undefined;
}

/**
 * Says how many replicas must answer after the change, and how many may fail. A blocked change makes no claim about
 * fault tolerance. `currentConfig` holds W and R for the current voters.
 */
export function describeMembershipImpact(currentConfig: ClusterConfig, facts: CostFacts, change: VoterChange): string {
  const { replicas, disconnectedLinks, membership } = facts;
  if (membership !== undefined && membership.requests.length > 0) return QUEUED_TEXT;
  const config = membership?.configured ?? currentConfig;
  const currentVoters = filterVoters(replicas);
  const stayingVoters = excludeReplicas(currentVoters, change.leavingIds);
  const [total, reachableCount] = [
    stayingVoters.length + change.joiningCount,
    countLargestGroup(stayingVoters, disconnectedLinks),
  ];
  const [availableCount, requiredCount] = [reachableCount + change.joiningCount, countRequiredReplicas(config, total)];
  if (waitsForController(facts)) return NO_CONTROLLER_TEXT;
  if (hasController(config))
    return availableCount < requiredCount
      ? "Too few replicas would be available for writes."
      : `In-sync set: up to ${replicasToAcknowledge(config, total)} of ${total}.`;
  const quorumText = describeRequiredReplicas(config, total);
  const blockerText = describeBlocker(config, facts, change);
  if (availableCount < requiredCount) {
    const verb = reachableCount === stayingVoters.filter(({ alive }) => alive).length ? "be up" : "respond";
    const shortfallText = `${quorumText} ${availableCount === 0 ? "None" : `Only ${spellNumber(availableCount)}`} would ${verb}.`;
    return blockerText === undefined ? shortfallText : `${blockerText} ${shortfallText}`;
  }
  const isSame =
    availableCount - requiredCount ===
    countLargestGroup(currentVoters, disconnectedLinks) - countRequiredReplicas(config, currentVoters.length);
  return (
    blockerText ??
    `${quorumText} ${capitalize(describeTolerableFailures(availableCount - requiredCount))}${isSame ? ", the same as now" : ""}.`
  );
}

/** Says whether writes would continue during a rolling restart. */
export function describeRestartImpact(config: ClusterConfig, facts: CostFacts): string {
  const { replicas, disconnectedLinks, membership } = facts;
  const requests = membership?.requests ?? [];
  if (requests.some(({ kind }) => kind === "restarts")) return "A rolling restart was already requested.";
  if (requests.length > 0) return QUEUED_TEXT;
  if (waitsForController(facts)) return NO_CONTROLLER_TEXT;
  const voters = filterVoters(replicas);
  const ids = listReplicaIds(voters);
  const rules = quorumRulesAmong(config, ids);
  const survivesWithout = (stoppedId: ReplicaId): boolean => {
    const running = listReplicaIds(excludeReplicas(voters, [stoppedId]).filter(isResponsive));
    return running.some((origin) =>
      rules.canFailOver(
        origin,
        running.filter((id) => isConnected(disconnectedLinks, origin, id)),
      ),
    );
  };
  // A controller may take longer to notice a stopped replica than the replica takes to restart.
  const toleratesOneFailure = !hasController(config) && ids.every(survivesWithout);
  const hasToWait = ids.some(
    (id) =>
      countLargestGroup(excludeReplicas(voters, [id]), disconnectedLinks) < ids.length - 1 && !survivesWithout(id),
  );
  if (hasToWait) return "The restart will wait until more replicas are reachable.";
  return `Each replica is down for a second. ${toleratesOneFailure ? "Writes can continue" : "Writes may stall"}.`;
}
