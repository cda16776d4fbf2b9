/** Stories about replicas that are down, paused or isolated while the leader carries on without them. */

import { capitalize } from "../../../base/formatText.ts";
import { nameOf } from "../../../base/ids.ts";
import { MAX_INTERFACE_REPLICAS } from "../../../model/protocol/config/config.ts";
import { replicasToAcknowledge } from "../../../model/protocol/config/effectiveConfig.ts";
import { meetsQuorum } from "../../../model/protocol/replication/quorumRules.ts";
import { isConnected } from "../../store/clusterSelectors.ts";
import { formatList } from "../../store/format.ts";
import { listReplicaIds } from "../../store/membership/membershipView.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import {
  type ClusterHealth,
  canAcknowledgeWrites,
  countAvailableAcks,
  countRequiredAcks,
  findReachableReplicas,
  findUnreachableReplicas,
  isReachableByClient,
  isResponsive,
} from "../clusterHealth.ts";
import { narrateStaleAnswer } from "../search/staleAnswerStory.ts";
import {
  createAcceptWritesButton,
  createExplainButton,
  createReplaceButton,
  createRestartButton,
} from "../storyButtons.ts";
import type { StoryContext } from "../storyContext.ts";
import { disablesReplica, findElectionWin, hasExecuted } from "../storyHistory.ts";
import {
  describeReplicaStates,
  describeWaitingClients,
  formatClientsByReplica,
  formatReplicaCount,
  formatReplicaNames,
  pickFittingHeadline,
  spellNumber,
} from "../storyPhrases.ts";
import type { Story, StorySuggestion } from "../storyTypes.ts";
import { describeWrites, WRITES_CONTINUE } from "../writes/writeAccessText.ts";
import { explainMissingQuorum, suggestRecovery } from "./leaderFaultStories.ts";
import { describeSeparation } from "./separationText.ts";
import { suggestFix } from "./suggestFix.ts";

interface UnavailableReplicas {
  readonly dead: readonly ReplicaSummary[];
  readonly cutOff: readonly ReplicaSummary[];
  readonly paused: readonly ReplicaSummary[];
  readonly refusing: readonly ReplicaSummary[];
  readonly damaged: readonly ReplicaSummary[];
}

/** Groups the replicas that are unavailable to `leader` by cause. The groups do not overlap. */
export function groupUnavailable(health: ClusterHealth, leader: ReplicaSummary): UnavailableReplicas {
  const near = findReachableReplicas(health, leader).filter((replica) => replica !== leader);
  const awake = near.filter(isResponsive);
  return {
    dead: health.dead,
    cutOff: findUnreachableReplicas(health, leader),
    paused: near.filter((replica) => !isResponsive(replica)),
    refusing: awake.filter(({ conditions }) => conditions.refusesWrites),
    damaged: awake.filter(({ quarantined, conditions }) => quarantined && !conditions.refusesWrites),
  };
}

/** Says which replicas are unavailable and why. Undefined if all are available. */
function describeUnavailable(health: ClusterHealth, away: UnavailableReplicas): string | undefined {
  const said = describeReplicaStates(
    [away.dead, "down"],
    [away.cutOff, describeSeparation(health, away.cutOff)],
    [away.paused, "paused"],
    [away.damaged, "corrupted"],
  );
  const { refusing } = away;
  if (refusing.length > 0)
    said.push(`${formatReplicaNames(refusing)} ${refusing.length === 1 ? "rejects" : "reject"} writes`);
  return said.length === 0 ? undefined : formatList(said);
}

/** Explains why writes still succeed, or which clients have to wait. */
function explainWriteAvailability({ health, facts }: StoryContext, leader: ReplicaSummary): string {
  const who = nameOf(leader.replicaId);
  const beyond = facts.clients.filter(({ clientId }) => !isConnected(facts.cuts, clientId, leader.replicaId));
  if (beyond.length > 0) {
    return `${formatClientsByReplica(beyond, facts.clients)} cannot reach ${who} and must wait.`;
  }
  const stranded = facts.clients.filter(({ strandedAt }) => strandedAt !== undefined);
  if (stranded.length > 0) return describeWaitingClients(stranded, facts.clients);
  const needed = countRequiredAcks(health, leader);
  return needed === 1
    ? `${who} acknowledges writes without waiting for a follower.`
    : `A write needs ${formatReplicaCount(needed)}, and ${spellNumber(countAvailableAcks(health, leader))} are available.`;
}

export function suggestForUnavailable(
  context: StoryContext,
  { dead, cutOff, paused, refusing }: UnavailableReplicas,
): StorySuggestion {
  const [first] = [...dead, ...cutOff, ...paused, ...refusing];
  if (first === undefined) return { note: "The leader is sending the data again to repair the corruption." };
  const about = first.replicaId;
  return refusing.includes(first)
    ? { about, question: `What is ${nameOf(about)} missing by now?`, step: createAcceptWritesButton(about) }
    : suggestRecovery(context, first, cutOff.includes(first));
}

/** The story for a clean failover: the previous leader crashed, no replica has failed since, and nothing was lost. */
function narrateFailover(
  { health: { dead, majority }, facts, losses, past, config }: StoryContext,
  leader: ReplicaSummary,
): Story | undefined {
  const former = facts.lanes.leaderships.findLast(({ term }) => term < leader.term);
  const before = dead.find(
    (one) => one.role === "leader" && one.replicaId === former?.replicaId && one.term === former.term,
  );
  if (former === undefined || before === undefined || losses.total > 0) return undefined;
  const won = findElectionWin(past, leader.replicaId);
  if (past.done.some(({ command, event }) => disablesReplica(command) && event.sequence > (won?.sequence ?? 0)))
    return undefined;
  // The settings and the number of voters may have changed since it died.
  const { needed = majority } = former;
  const [are, have] = needed === replicasToAcknowledge(config) ? ["are", "have"] : ["were", "had"];
  return {
    sentence: `${nameOf(leader.replicaId)} is the new leader. Nothing was lost.`,
    explains: "strayRequests",
    readsLogs: true,
    ...(won === undefined ? {} : { more: createExplainButton(`Why ${nameOf(leader.replicaId)}?`, won) }),
    reason:
      needed >= majority || (facts.group !== undefined && needed > 1)
        ? `Writes ${are} acknowledged (confirmed to the client) only once ${formatReplicaCount(needed)} ${have} them.`
        : `That was luck: ${nameOf(before.replicaId)} acknowledged writes before ${needed === 1 ? "any follower" : "a majority"} had them.`,
  };
}

/** True if the UI can show one more replica and a majority is available to approve it. */
function canReplace({ facts, health }: StoryContext): boolean {
  const { alive, rules, total } = health;
  return (
    meetsQuorum(rules.membershipQuorum(), listReplicaIds(alive)) &&
    total < MAX_INTERFACE_REPLICAS &&
    (facts.group?.orders.length ?? 0) === 0
  );
}

/** Returns undefined if every replica is available to `leader`. */
export function narrateUnavailableReplicas(context: StoryContext, leader: ReplicaSummary): Story | undefined {
  const { health } = context;
  const away = groupUnavailable(health, leader);
  const words = describeUnavailable(health, away);
  if (words === undefined) return undefined;
  const absent = Object.values(away).reduce((sum: number, who: readonly ReplicaSummary[]) => sum + who.length, 0);
  const many = capitalize(`${spellNumber(absent)} of ${formatReplicaCount(health.total)} are unavailable`);
  if (!canAcknowledgeWrites(health, leader)) {
    return {
      explains: "writeOutage",
      sentence: pickFittingHeadline(
        `Writes have stopped: ${words}.`,
        "Writes have stopped: too few replicas are available.",
      ),
      reason: explainMissingQuorum(health, leader),
      ...suggestFix(health, (after) => after.leaders.some((one) => canAcknowledgeWrites(after, one))),
    };
  }
  const [first] = away.cutOff;
  const old = first === undefined ? undefined : narrateStaleAnswer(context, first);
  if (old !== undefined) return old;
  const chosen = narrateFailover(context, leader);
  const isReached = context.facts.clients.length === 0 || isReachableByClient(health, leader);
  const effect = describeWrites(context, leader);
  const goesOn = pickFittingHeadline(`${words}. ${effect}`, `${many}. ${effect}`, effect);
  const told: Story = chosen ?? {
    explains: isReached ? "someFailures" : "writeOutage",
    sentence: goesOn,
    reason: explainWriteAvailability(context, leader),
  };
  const [dead] = away.dead;
  // The guided tour suggests restarting the crashed leader until the user has tried that.
  const isGuided =
    chosen !== undefined && !hasExecuted(context.past, ({ kind }) => kind === "restart") && !context.facts.group;
  if (dead === undefined || absent > away.dead.length || !canReplace(context))
    return { ...told, ...suggestForUnavailable(context, away) };
  const { replicaId: about } = dead;
  const isLast = health.alive.length === countRequiredAcks(health, leader) && health.alive.length > 1;
  if (isGuided) {
    const note = isLast ? "One more failure would stop writes." : `${nameOf(about)} may never come back.`;
    return { ...told, ...suggestForUnavailable(context, away), note, otherStep: createReplaceButton(about) };
  }
  const lastWords = `${formatReplicaNames(health.alive)} remain. One more failure would stop writes.`;
  return {
    ...told,
    ...(isLast && effect === WRITES_CONTINUE && chosen === undefined
      ? { sentence: pickFittingHeadline(lastWords, goesOn) }
      : {}),
    more: createRestartButton(about),
    about,
    question: `What if ${nameOf(about)} never comes back?`,
    step: createReplaceButton(about),
  };
}
