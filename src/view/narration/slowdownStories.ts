/** Stories about slow replicas and slow links. */

import { capitalize } from "../../base/formatText.ts";
import { type Address, CONTROLLER, nameOf } from "../../base/ids.ts";
import { hasController } from "../../model/protocol/clusterTraits.ts";
import type { UserCommand } from "../../model/protocol/commands.ts";
import { meetsQuorum } from "../../model/protocol/quorumRules.ts";
import { roundTrip } from "../../model/protocol/roundTrips.ts";
import type { ReplicaSummary } from "../store/runState.ts";
import { assessClusterHealth, type ClusterHealth, currentRulesOf, findStoringReplicas } from "./clusterHealth.ts";
import { canAllCoordinateWrites } from "./leaderlessAvailability.ts";
import { createCommandButton } from "./storyButtons.ts";
import type { StoryContext } from "./storyContext.ts";
import {
  formatClientsByReplica,
  formatReplicaCount,
  formatReplicaNames,
  isOrAre,
  spellNumber,
} from "./storyPhrases.ts";
import type { Story } from "./storyTypes.ts";
import { describeStalledClients } from "./writeAccessText.ts";

type Link = readonly [Address, Address];

function isSlow({ alive, conditions }: ReplicaSummary): boolean {
  return alive && conditions.slowFactor > 1;
}

/** A link is slow if its round trip takes at least this many times as long as usual. */
const SLOW_LINK_FACTOR = 1.05;

/** Considers links within a region, and links between a client and its own replica. */
function findSlowLinks({ run: { network, cluster }, facts, health }: StoryContext): readonly Link[] {
  const regionOf = (id: Address) => cluster.regions.findIndex(({ replicas }) => replicas.some((one) => one === id));
  const ids = health.facts.replicas.map(({ replicaId }) => replicaId);
  const near = ids.flatMap((id, at) => ids.slice(at + 1).map((other) => [id, other] as const));
  const links = [
    ...near.filter(([id, other]) => regionOf(id) === regionOf(other)),
    ...(hasController(cluster) && cluster.regions.length === 0 ? ids.map((id) => [id, CONTROLLER] as const) : []),
    ...facts.clients.map(({ home, clientId }) => [home, clientId] as const),
  ];
  const usual = { ...network, overrides: [] };
  return links.filter(([from, to]) => roundTrip(network, from, to) >= SLOW_LINK_FACTOR * roundTrip(usual, from, to));
}

function narrateSlowLinks({ facts }: StoryContext, links: readonly Link[]): Story {
  const [[from, to] = []] = links;
  const shop = facts.clients.find(({ clientId }) => clientId === to);
  const sentence =
    links.length > 1 || from === undefined || to === undefined
      ? `${capitalize(spellNumber(links.length))} links are slow.`
      : `The link between ${nameOf(from)} and ${to === CONTROLLER ? "the " : ""}${shop === undefined ? nameOf(to) : "its client"} is slow.`;
  return { sentence, reason: "Messages take longer on a slow link." };
}

/** True if a write can reach its quorum without the replicas that satisfy `isLate`. */
export function canWriteWithout(
  health: ClusterHealth,
  leader: ReplicaSummary | undefined,
  isLate: (replica: ReplicaSummary) => boolean,
): boolean {
  const { facts, config } = health;
  const replicas = facts.replicas.map((replica) =>
    isLate(replica) ? { ...replica, conditions: { ...replica.conditions, paused: true } } : replica,
  );
  const quick = assessClusterHealth({ ...facts, replicas }, config);
  if (leader === undefined) return canAllCoordinateWrites(quick);
  const quorum = currentRulesOf(health, leader).writeQuorum(leader.replicaId, findStoringReplicas(health, leader));
  return meetsQuorum(quorum, findStoringReplicas(quick, leader));
}

const MAX_NAMED_REPLICAS = 3;

function narrateSlowReplicas(
  { health, facts }: StoryContext,
  slow: readonly ReplicaSummary[],
  leader?: ReplicaSummary,
): Story {
  const names =
    slow.length > MAX_NAMED_REPLICAS ? capitalize(formatReplicaCount(slow.length)) : formatReplicaNames(slow);
  const who = `${names} ${isOrAre(slow)} slow`;
  if (leader !== undefined && slow.includes(leader)) {
    return {
      sentence: `${nameOf(leader.replicaId)} is slow, and so are writes.`,
      reason: "It is the leader, so every write goes through it.",
    };
  }
  if (!canWriteWithout(health, leader, isSlow)) {
    return { sentence: `${who}, and so are writes.`, reason: "Writes must wait for a slow replica to respond." };
  }
  const shops = facts.clients.filter(({ home }) => slow.some(({ replicaId }) => replicaId === home));
  return {
    sentence: `${who}. ${describeStalledClients(facts) ?? `Writes continue without ${slow.length === 1 ? "it" : "them"}.`}`,
    reason:
      shops.length === 0
        ? hasController(health.config)
          ? "A write waits only for the in-sync set."
          : "The other replicas form a quorum."
        : `${formatClientsByReplica(shops, facts.clients)} may wait longer for an answer.`,
  };
}

const resetLink = (from: Address, to: Address): UserCommand => ({ kind: "setLink", from, to, quality: undefined });

/** Returns undefined if nothing is slow. Omit `leader` in a leaderless cluster. */
export function narrateSlowdown(context: StoryContext, leader?: ReplicaSummary): Story | undefined {
  const slow = context.health.alive.filter(isSlow);
  const links = findSlowLinks(context);
  const [first, ...others] = [
    ...slow.map(({ replicaId }): UserCommand => ({ kind: "slow", replicaId, factor: 1 })),
    ...links.flatMap(([from, to]) => [resetLink(from, to), resetLink(to, from)]),
  ];
  if (first === undefined) return undefined;
  const told =
    links.length === 0
      ? narrateSlowReplicas(context, slow, leader)
      : slow.length === 0
        ? narrateSlowLinks(context, links)
        : { sentence: "Some replicas and links are slow.", reason: "Messages take longer on a slow link." };
  return {
    ...told,
    question: "What if nothing were slow?",
    step: createCommandButton("Restore normal speed", first, ...others),
  };
}
