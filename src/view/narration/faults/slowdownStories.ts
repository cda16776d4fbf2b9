/** Stories about slow replicas and slow links. */

import { capitalize } from "../../../base/formatText.ts";
import { type Address, CONTROLLER, nameOf } from "../../../base/ids.ts";
import type { UserCommand } from "../../../model/protocol/commands.ts";
import { hasController } from "../../../model/protocol/config/clusterTraits.ts";
import { rotatesAllRequests } from "../../../model/protocol/config/effectiveConfig.ts";
import { estimateSlowLoad } from "../../../model/protocol/faults/slowdown.ts";
import { roundTrip } from "../../../model/protocol/network/roundTrips.ts";
import { meetsQuorum } from "../../../model/protocol/replication/quorumRules.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { assessClusterHealth, type ClusterHealth, currentRulesOf, findStoringReplicas } from "../clusterHealth.ts";
import { canAllCoordinateWrites } from "../leaderless/leaderlessAvailability.ts";
import { findBackloggedWrite, hasBacklog, isSlow, narrateRestoredSpeed } from "../replication/backlogStories.ts";
import { createCommandButton, createSearchButton } from "../storyButtons.ts";
import type { StoryContext } from "../storyContext.ts";
import {
  formatClientsByReplica,
  formatReplicaCount,
  formatReplicaNames,
  isOrAre,
  pickFittingHeadline,
  spellNumber,
} from "../storyPhrases.ts";
import type { Story, StoryButton } from "../storyTypes.ts";
import { describeStalledClients } from "../writes/writeAccessText.ts";
import { narrateLag } from "./lagStory.ts";

type Link = readonly [Address, Address];

/** A link is slow if its round trip takes at least this many times as long as usual. */
const SLOW_LINK_FACTOR = 1.05;

/** Considers links within a region, and links between a client and its own replica. */
function findSlowLinks({ run: { network, cluster }, state, health }: StoryContext): readonly Link[] {
  const regionOf = (id: Address) =>
    cluster.regions.findIndex(({ replicas }) => replicas.some((replica) => replica === id));
  const ids = health.inputs.replicas.map(({ replicaId }) => replicaId);
  const pairs = ids.flatMap((id, index) => ids.slice(index + 1).map((otherId) => [id, otherId] as const));
  const links = [
    ...pairs.filter(([id, otherId]) => regionOf(id) === regionOf(otherId)),
    ...(hasController(cluster) && cluster.regions.length === 0 ? ids.map((id) => [id, CONTROLLER] as const) : []),
    ...state.clients.map(({ homeReplica, clientId }) => [homeReplica, clientId] as const),
  ];
  const networkWithoutOverrides = { ...network, overrides: [] };
  return links.filter(
    ([from, to]) => roundTrip(network, from, to) >= SLOW_LINK_FACTOR * roundTrip(networkWithoutOverrides, from, to),
  );
}

function narrateSlowLinks({ state }: StoryContext, links: readonly Link[]): Story {
  const [[from, to] = []] = links;
  const client = state.clients.find(({ clientId }) => clientId === to);
  const headline =
    links.length > 1 || from === undefined || to === undefined
      ? `${capitalize(spellNumber(links.length))} links are slow.`
      : `The link between ${nameOf(from)} and ${to === CONTROLLER ? "the " : ""}${client === undefined ? nameOf(to) : "its client"} is slow.`;
  return { headline, reason: "Messages take longer on a slow link." };
}

export function canWriteWithout(
  health: ClusterHealth,
  leader: ReplicaSummary | undefined,
  isExcluded: (replica: ReplicaSummary) => boolean,
): boolean {
  const { inputs, config } = health;
  const replicas = inputs.replicas.map((replica) =>
    isExcluded(replica) ? { ...replica, conditions: { ...replica.conditions, paused: true } } : replica,
  );
  const healthWithoutSlowdown = assessClusterHealth({ ...inputs, replicas }, config);
  if (leader === undefined) return canAllCoordinateWrites(healthWithoutSlowdown);
  const quorum = currentRulesOf(health, leader).writeQuorum(leader.replicaId, findStoringReplicas(health, leader));
  return meetsQuorum(quorum, findStoringReplicas(healthWithoutSlowdown, leader));
}

const MAX_NAMED_REPLICAS = 3;

/** Below this estimated load, a slow replica has time to spare. */
const COMFORTABLE_LOAD = 0.7;
/** A replica that keeps up can still have this many messages waiting after a burst. */
const MAX_ROUTINE_INBOX = 8;

function nameSubject(replicas: readonly ReplicaSummary[]): string {
  const { length } = replicas;
  const names = length > MAX_NAMED_REPLICAS ? capitalize(formatReplicaCount(length)) : formatReplicaNames(replicas);
  return `${names} ${isOrAre(replicas)}`;
}

function describeWritesWithout({ state }: StoryContext, slow: readonly ReplicaSummary[]): string {
  return describeStalledClients(state) ?? `Writes continue without ${slow.length === 1 ? "it" : "them"}.`;
}

function explainWritesWithout({ config }: StoryContext, leader?: ReplicaSummary): string {
  if (leader !== undefined && config.mode === "asynchronous") return "The leader does not wait for followers.";
  return hasController(config) ? "A write waits only for the in-sync set." : "The other replicas form a quorum.";
}

/** The story when writes do not wait for the slow replicas, and some of those have a backlog. */
function narrateBacklog(context: StoryContext, restore: StoryButton, leader?: ReplicaSummary): Story | undefined {
  const { health, run } = context;
  const backloggedReplicas = health.liveReplicas.filter((replica) => isSlow(replica) && hasBacklog(context, replica));
  const [first] = backloggedReplicas;
  if (first === undefined || (leader && isSlow(leader)) || !canWriteWithout(health, leader, isSlow)) return undefined;
  const isBacklogGrowing =
    run.workload.writesPerSecond > 0 &&
    backloggedReplicas.every(
      ({ conditions, inboxDepth }) => inboxDepth > 0 && estimateSlowLoad(run, conditions.slowFactor) > 1,
    );
  const backlogText = `${nameSubject(backloggedReplicas)} ${isBacklogGrowing ? "falling behind" : "slow and behind"}.`;
  const cause = isBacklogGrowing
    ? `Messages arrive faster than ${backloggedReplicas.length === 1 ? "it" : "they"} can process them. `
    : "";
  const replicaName = nameOf(first.replicaId);
  const write = findBackloggedWrite(context, first);
  return {
    subjectId: first.replicaId,
    backlogText,
    headline: pickFittingHeadline(`${backlogText} ${describeWritesWithout(context, backloggedReplicas)}`, backlogText),
    reason: `${cause}${explainWritesWithout(context, leader)}`,
    ...(write !== undefined && {
      secondaryButton: restore,
      question: `What does a search on ${replicaName} return?`,
      button: createSearchButton(`Search on ${replicaName}`, first.replicaId, write),
    }),
  };
}

/** Undefined if no client sends its requests to a slow replica. */
function describeWaitingClients({ health, state }: StoryContext, slow: readonly ReplicaSummary[]): string | undefined {
  if (rotatesAllRequests(health.config))
    return "Clients rotate over the replicas, so they may wait longer for some answers.";
  const waitingClients = state.clients.filter(({ homeReplica }) =>
    slow.some(({ replicaId }) => replicaId === homeReplica),
  );
  if (waitingClients.length === 0) return undefined;
  return `${formatClientsByReplica(waitingClients, state.clients)} may wait longer for an answer.`;
}

function narrateSlowReplicas(context: StoryContext, slow: readonly ReplicaSummary[], leader?: ReplicaSummary): Story {
  const { health, state, run } = context;
  const subject = `${nameSubject(slow)} slow`;
  if (leader !== undefined && slow.includes(leader)) {
    return {
      headline: `${nameOf(leader.replicaId)} is slow, and so are writes.`,
      reason: "It is the leader, so every write goes through it.",
    };
  }
  if (!canWriteWithout(health, leader, isSlow)) {
    return { headline: `${subject}, and so are writes.`, reason: "Writes must wait for a slow replica to respond." };
  }
  const keepsUp =
    describeStalledClients(state) === undefined &&
    // The estimate leaves out the clients' searches.
    slow.every(
      ({ conditions, inboxDepth }) =>
        inboxDepth <= MAX_ROUTINE_INBOX && estimateSlowLoad(run, conditions.slowFactor) < COMFORTABLE_LOAD,
    );
  return {
    headline: keepsUp
      ? `${subject}, but fast enough to keep up.`
      : `${subject}. ${describeWritesWithout(context, slow)}`,
    reason: describeWaitingClients(context, slow) ?? explainWritesWithout(context, leader),
  };
}

const resetLink = (from: Address, to: Address): UserCommand => ({ kind: "setLink", from, to, quality: undefined });

/** Ends the slowness of every replica and link. Undefined if nothing is slow. */
export function offerNormalSpeed(context: StoryContext): StoryButton | undefined {
  const [first, ...otherCommands] = [
    ...findSlowLinks(context).flatMap(([from, to]) => [resetLink(from, to), resetLink(to, from)]),
    ...context.health.liveReplicas
      .filter(isSlow)
      .map(({ replicaId }): UserCommand => ({ kind: "slow", replicaId, factor: 1 })),
  ];
  return first && createCommandButton("Restore normal speed", first, ...otherCommands);
}

/** Returns undefined if nothing lags, is slow, or was slow until recently. Omit `leader` in a leaderless cluster. */
export function narrateSlowdown(context: StoryContext, leader?: ReplicaSummary): Story | undefined {
  const button = offerNormalSpeed(context);
  if (button === undefined) return narrateLag(context, leader) ?? narrateRestoredSpeed(context);
  const slow = context.health.liveReplicas.filter(isSlow);
  const links = findSlowLinks(context);
  const baseStory =
    narrateBacklog(context, button, leader) ??
    (links.length === 0
      ? narrateSlowReplicas(context, slow, leader)
      : slow.length === 0
        ? narrateSlowLinks(context, links)
        : { headline: "Some replicas and links are slow.", reason: "Messages take longer on a slow link." });
  return { question: "What if nothing were slow?", button, ...baseStory };
}
