/** Predicts how a membership change or rolling restart would affect availability, and what could block it. */

import { capitalize } from "../../../base/formatText.ts";
import type { ReplicaId } from "../../../base/ids.ts";
import { electsLeader, hasController } from "../../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig } from "../../../model/protocol/config/config.ts";
import { replicasToAcknowledge } from "../../../model/protocol/config/effectiveConfig.ts";
import { mayHideWrite } from "../../../model/protocol/membership/membership.ts";
import {
  type QuorumRules,
  quorumRulesAmong,
  restartRulesAmong,
} from "../../../model/protocol/replication/quorumRules.ts";
import { countRequiredReplicas, countVotesToElect } from "../../../model/protocol/replication/quorumSizes.ts";
import { currentLeader, isConnected } from "../../store/clusterSelectors.ts";
import { filterVoters, listReplicaIds } from "../../store/membership/membershipView.ts";
import type { ReplicaSummary, RunState } from "../../store/runState.ts";
import { isResponsive } from "../clusterHealth.ts";
import { describeRequiredReplicas, describeTolerableFailures, spellNumber } from "../storyPhrases.ts";

/** `joining` is the number of new voters, which are assumed to be healthy. `leaving` lists the voters to remove. */
export interface VoterChange {
  readonly joining: number;
  readonly leaving: readonly ReplicaId[];
}

type Replicas = readonly ReplicaSummary[];
type BlockedLinks = RunState["cuts"];
type CostFacts = Pick<RunState, "replicas" | "cuts" | "group"> & Partial<Pick<RunState, "controller">>;

const QUEUED_TEXT = "Waits for an earlier request.";

const NO_CONTROLLER_TEXT = "Waits until a leader reaches the controller.";

function waitsForController({ controller, replicas }: CostFacts): boolean {
  if (controller === undefined) return false;
  const leader = currentLeader(replicas);
  return leader === undefined || !isResponsive(leader) || !controller.connected.includes(leader.replicaId);
}

function without(servers: Replicas, ids: readonly ReplicaId[]): Replicas {
  return servers.filter(({ replicaId }) => !ids.includes(replicaId));
}

/** Number of `servers` that are awake and connected to `hub`. */
function countReachable(hub: ReplicaSummary, servers: Replicas, cuts: BlockedLinks): number {
  return servers.filter((one) => isResponsive(one) && isConnected(cuts, hub.replicaId, one.replicaId)).length;
}

/** The most replicas that any one of them can reach, including itself. */
function countLargestGroup(servers: Replicas, cuts: BlockedLinks): number {
  return Math.max(0, ...servers.filter(isResponsive).map((hub) => countReachable(hub, servers, cuts)));
}

/** Without a leader: true if a change has to wait for the `silent` voters. */
function waitsForSilent(
  config: ClusterConfig,
  voters: Replicas,
  silent: Replicas,
  leaving: readonly ReplicaId[],
): boolean {
  const isLost = ({ alive, replicaId }: ReplicaSummary) => !alive && leaving.includes(replicaId);
  return mayHideWrite(voters, silent, replicasToAcknowledge(config, voters.length), isLost);
}

/**
 * In a leaderless cluster, returns what blocks the removal of `leaving`: a partition (`"cut"`), some unavailable
 * replicas, or nothing.
 */
export function findRemovalBlocker(
  config: ClusterConfig,
  voters: Replicas,
  cuts: BlockedLinks,
  leaving: readonly ReplicaId[],
): "cut" | Replicas | undefined {
  const staying = without(voters, leaving);
  const running = staying.filter(({ alive }) => alive);
  const isCutOff = (one: ReplicaSummary) => running.some((other) => !isConnected(cuts, one.replicaId, other.replicaId));
  if (running.some(isCutOff)) return "cut";
  if (!running.every(isResponsive)) return running.filter((one) => !isResponsive(one));
  if (running.length < replicasToAcknowledge(config, staying.length)) return staying.filter(({ alive }) => !alive);
  const silent = voters.filter((one) => !isResponsive(one) || isCutOff(one));
  if (!waitsForSilent(config, voters, silent, leaving)) return undefined;
  return silent.some(isResponsive) ? "cut" : silent;
}

/** True if a leader can commit the first step of a change without a majority of the current voters. */
function canCommitUnderNewConfig(config: ClusterConfig, { replicas, cuts }: CostFacts, change: VoterChange): boolean {
  const leader = currentLeader(replicas);
  if (leader === undefined || !isResponsive(leader)) return false;
  if (config.changeCounts === "committed" || config.membershipChange === "joint") return false;
  const voters = filterVoters(replicas);
  if (change.joining > 0) {
    return (
      !config.rules.learnersFirst && countReachable(leader, voters, cuts) + 1 >= countVotesToElect(voters.length + 1)
    );
  }
  const staying = without(voters, change.leaving.slice(0, 1));
  return countReachable(leader, staying, cuts) >= countVotesToElect(staying.length);
}

/** Says what the change must wait for, or returns undefined if enough replicas are available. */
function describeBlocker(config: ClusterConfig, facts: CostFacts, change: VoterChange): string | undefined {
  const { cuts } = facts;
  const voters = filterVoters(facts.replicas);
  if (electsLeader(config)) {
    const goesOn =
      countLargestGroup(voters, cuts) >= countVotesToElect(voters.length) ||
      canCommitUnderNewConfig(config, facts, change);
    return goesOn ? undefined : "Needs a majority first.";
  }
  const silent = voters.filter(
    (one) => !isResponsive(one) || countReachable(one, voters, cuts) < countLargestGroup(voters, cuts),
  );
  const waits =
    change.joining > 0
      ? waitsForSilent(config, voters, silent, change.leaving)
      : findRemovalBlocker(config, voters, cuts, change.leaving) !== undefined;
  return waits ? "Waits until more replicas respond." : undefined;
}

/**
 * Says how many replicas must answer after the change, and how many may fail. A blocked change makes no claim about
 * fault tolerance. `now` holds W and R for the current voters.
 */
export function describeMembershipImpact(now: ClusterConfig, facts: CostFacts, change: VoterChange): string {
  const { replicas, cuts, group } = facts;
  if (group !== undefined && group.orders.length > 0) return QUEUED_TEXT;
  const config = group?.asSet ?? now;
  const before = filterVoters(replicas);
  const staying = without(before, change.leaving);
  const [total, heard] = [staying.length + change.joining, countLargestGroup(staying, cuts)];
  const [up, needed] = [heard + change.joining, countRequiredReplicas(config, total)];
  if (waitsForController(facts)) return NO_CONTROLLER_TEXT;
  if (hasController(config))
    return up < needed
      ? "Too few replicas would be available for writes."
      : `In-sync set: up to ${replicasToAcknowledge(config, total)} of ${total}.`;
  const share = describeRequiredReplicas(config, total);
  const lack = describeBlocker(config, facts, change);
  if (up < needed) {
    const verb = heard === staying.filter(({ alive }) => alive).length ? "be up" : "respond";
    const few = `${share} ${up === 0 ? "None" : `Only ${spellNumber(up)}`} would ${verb}.`;
    return lack === undefined ? few : `${lack} ${few}`;
  }
  const isSame = up - needed === countLargestGroup(before, cuts) - countRequiredReplicas(config, before.length);
  return lack ?? `${share} ${capitalize(describeTolerableFailures(up - needed))}${isSame ? ", the same as now" : ""}.`;
}

/** Says whether writes would continue during a rolling restart. */
export function describeRestartImpact(config: ClusterConfig, facts: CostFacts): string {
  const { replicas, cuts, group } = facts;
  const orders = group?.orders ?? [];
  if (orders.some(({ kind }) => kind === "restarts")) return "A rolling restart was already requested.";
  if (orders.length > 0) return QUEUED_TEXT;
  if (config.rollingRestart === "safe" && waitsForController(facts)) return NO_CONTROLLER_TEXT;
  const voters = filterVoters(replicas);
  const survivesWithout = (rules: QuorumRules, stopped: ReplicaId): boolean => {
    const running = listReplicaIds(without(voters, [stopped]).filter(isResponsive));
    return running.some((hub) =>
      rules.canFailOver(
        hub,
        running.filter((id) => isConnected(cuts, hub, id)),
      ),
    );
  };
  const ids = listReplicaIds(voters);
  // A controller may take longer to notice a stopped replica than the replica takes to restart.
  const hasSpare = !hasController(config) && ids.every((id) => survivesWithout(quorumRulesAmong(config, ids), id));
  const hasToWait = ids.some(
    (id) =>
      countLargestGroup(without(voters, [id]), cuts) < ids.length - 1 &&
      !survivesWithout(restartRulesAmong(config, ids), id),
  );
  if (config.rollingRestart === "safe" && hasToWait) return "The restart will wait until more replicas are reachable.";
  return `Each replica is down for a second. ${hasSpare ? "Writes can continue" : "Writes may stall"}.`;
}
