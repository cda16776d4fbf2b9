/** The cost of a change of members, which is said before a person makes it, and what such a change waits for. */
import { majorityOf, type ReplicaId } from "../../base/ids.ts";
import { withCapital } from "../../base/wording.ts";
import { type ClusterConfig, kindOfCluster } from "../../model/protocol/config.ts";
import { requiredCopies } from "../../model/protocol/inForce.ts";
import { mayHideWrite } from "../../model/protocol/members.ts";
import { currentLeader, isConnected } from "../store/clusterShape.ts";
import { votersAmong } from "../store/roster.ts";
import type { ReplicaSummary, RunFacts } from "../store/runFacts.ts";
import { isAwake } from "./situation.ts";
import { answerShare, mayDie, mustAnswer, numberWord } from "./wording.ts";

/** A change of the voters: so many new ones, which run, and these that leave. */
export interface Regrouping {
  readonly joining: number;
  readonly leaving: readonly ReplicaId[];
}

type Servers = readonly ReplicaSummary[];
type Cuts = RunFacts["cuts"];
type CostFacts = Pick<RunFacts, "replicas" | "cuts" | "group">;

const AFTER_EARLIER = "This waits for an earlier order.";

function without(servers: Servers, ids: readonly ReplicaId[]): Servers {
  return servers.filter(({ replicaId }) => !ids.includes(replicaId));
}

/** Number of `servers` that are awake and connected to `hub`. */
function heardBy(hub: ReplicaSummary, servers: Servers, cuts: Cuts): number {
  return servers.filter((one) => isAwake(one) && isConnected(cuts, hub.replicaId, one.replicaId)).length;
}

/** The largest number of `servers` that one of them hears, itself included. */
function answering(servers: Servers, cuts: Cuts): number {
  return Math.max(0, ...servers.filter(isAwake).map((hub) => heardBy(hub, servers, cuts)));
}

/** Without a leader: true if a change has to wait for the `silent` voters. */
function waitsForSilent(
  config: ClusterConfig,
  voters: Servers,
  silent: Servers,
  leaving: readonly ReplicaId[],
): boolean {
  const isLost = ({ alive, replicaId }: ReplicaSummary) => !alive && leaving.includes(replicaId);
  return mayHideWrite(voters, silent, requiredCopies(config, voters.length), isLost);
}

/** Without a leader: what keeps the removal of `leaving` from `voters` waiting; undefined if it can go on. */
export function removalWaitsFor(
  config: ClusterConfig,
  voters: Servers,
  cuts: Cuts,
  leaving: readonly ReplicaId[],
): "cut" | Servers | undefined {
  const staying = without(voters, leaving);
  const running = staying.filter(({ alive }) => alive);
  const isCutOff = (one: ReplicaSummary) => running.some((other) => !isConnected(cuts, one.replicaId, other.replicaId));
  if (running.some(isCutOff)) return "cut";
  if (!running.every(isAwake)) return running.filter((one) => !isAwake(one));
  if (running.length < requiredCopies(config, staying.length)) return staying.filter(({ alive }) => !alive);
  const silent = voters.filter((one) => !isAwake(one) || isCutOff(one));
  if (!waitsForSilent(config, voters, silent, leaving)) return undefined;
  return silent.some(isAwake) ? "cut" : silent;
}

/** True if a leader can commit the first step of a change without a majority of the present voters. */
function countsForItself(config: ClusterConfig, { replicas, cuts }: CostFacts, change: Regrouping): boolean {
  const leader = currentLeader(replicas);
  if (leader === undefined || !isAwake(leader)) return false;
  if (config.changeCounts === "committed" || config.membershipChange === "joint") return false;
  const voters = votersAmong(replicas);
  if (change.joining > 0) {
    return !config.rules.learnersFirst && heardBy(leader, voters, cuts) + 1 >= majorityOf(voters.length + 1);
  }
  const staying = without(voters, change.leaving.slice(0, 1));
  return heardBy(leader, staying, cuts) >= majorityOf(staying.length);
}

/** A sentence about the servers that a change needs first; undefined if enough of them answer. */
function lackOf(config: ClusterConfig, facts: CostFacts, change: Regrouping): string | undefined {
  const { cuts } = facts;
  const voters = votersAmong(facts.replicas);
  if (kindOfCluster(config) === "led") {
    const goesOn = answering(voters, cuts) >= majorityOf(voters.length) || countsForItself(config, facts, change);
    return goesOn ? undefined : "This needs a majority first.";
  }
  const silent = voters.filter((one) => !isAwake(one) || heardBy(one, voters, cuts) < answering(voters, cuts));
  const waits =
    change.joining > 0
      ? waitsForSilent(config, voters, silent, change.leaving)
      : removalWaitsFor(config, voters, cuts, change.leaving) !== undefined;
  return waits ? "This waits until more servers answer." : undefined;
}

/**
 * Sentences about the group after a change: how many must answer, and how many may die. A change that has to wait
 * promises nothing. `now` has the W and R of the present voters.
 */
export function costOf(now: ClusterConfig, facts: CostFacts, change: Regrouping): string {
  const { replicas, cuts, group } = facts;
  if (group !== undefined && group.orders.length > 0) return AFTER_EARLIER;
  const config = group?.asSet ?? now;
  const before = votersAmong(replicas);
  const staying = without(before, change.leaving);
  const [total, heard] = [staying.length + change.joining, answering(staying, cuts)];
  const [up, needed] = [heard + change.joining, mustAnswer(config, total)];
  const share = answerShare(total, needed);
  const lack = lackOf(config, facts, change);
  if (up < needed) {
    const verb = heard === staying.filter(({ alive }) => alive).length ? "be up" : "answer";
    const few = `${share} ${up === 0 ? "None" : `Only ${numberWord(up)}`} would ${verb}.`;
    return lack === undefined ? few : `${lack} ${few}`;
  }
  const isSame = up - needed === answering(before, cuts) - mustAnswer(config, before.length);
  return lack ?? `${share} ${withCapital(mayDie(up - needed))}.${isSame ? " That is the same as now." : ""}`;
}

/** Sentences about a restart of all servers, each for a second: whether saving goes on. */
export function restartCost(config: ClusterConfig, { replicas, cuts, group }: CostFacts): string {
  const orders = group?.orders ?? [];
  if (orders.some(({ kind }) => kind === "restarts")) return "A restart of all is ordered already.";
  if (orders.length > 0) return AFTER_EARLIER;
  const voters = votersAmong(replicas);
  const needed = mustAnswer(config, voters.length);
  const hasSpare = voters.every(({ replicaId }) => answering(without(voters, [replicaId]), cuts) >= needed);
  return `Each is down for a second. ${hasSpare ? "The others are enough to save" : "Saving may stop meanwhile"}.`;
}
