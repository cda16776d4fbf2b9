/** Names what holds up the followed item: a replica's fault, the read policy, or the last copies of a write. */

import { formatDuration } from "../../../base/formatTime.ts";
import { type Address, isReplica, type ReplicaId } from "../../../base/ids.ts";
import type { ItemRead, ItemVersion } from "../../../model/protocol/following/followedItem.ts";
import { displayName } from "../../names/shownNames.ts";
import { findApplyDelay, isConnected } from "../../store/clusterSelectors.ts";
import { isVotingMember } from "../../store/membership/membershipView.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { countRequiredAcks } from "../clusterHealth.ts";
import { isOrAre } from "../storyPhrases.ts";
import type { Story } from "../storyTypes.ts";
import {
  type CaptionContext,
  createCaption,
  describeHolders,
  findReplica,
  findWrite,
  includesVersion,
  listWrites,
  nameReplicas,
  narrateRead,
} from "./captionPhrases.ts";

export function describeFault(context: CaptionContext, id: ReplicaId, sources: readonly Address[]): string | undefined {
  const replica = findReplica(context, id);
  if (replica === undefined) return undefined;
  const [{ alive, conditions }, { disconnectedLinks }] = [replica, context.health.inputs];
  if (!alive) return "down";
  if (conditions.paused) return "paused";
  if (sources.length > 0 && sources.every((source) => !isConnected(disconnectedLinks, source, id)))
    return `cut off from ${nameReplicas(sources)}`;
  if (conditions.refusesWrites && sources.some(isReplica)) return "refusing writes";
  return conditions.slowFactor > 1 ? "slow" : undefined;
}

/** Why some of the `targetIds` get nothing, or nothing soon, from any of the `sources`. One sentence for each fault. */
export function describeFaults(
  context: CaptionContext,
  targetIds: readonly ReplicaId[],
  sources: readonly Address[],
): readonly string[] {
  const idsByFault = new Map<string, readonly ReplicaId[]>();
  for (const id of targetIds) {
    const fault = describeFault(context, id, sources);
    if (fault !== undefined) idsByFault.set(fault, [...(idsByFault.get(fault) ?? []), id]);
  }
  return [...idsByFault].map(([fault, ids]) => `${nameReplicas(ids)} ${isOrAre(ids)} ${fault}.`);
}

/** Undefined unless the replica runs and lags behind. */
export function describeLag(context: CaptionContext, id: Address | undefined): string | undefined {
  const replica = findReplica(context, id);
  const delay = replica?.alive ? findApplyDelay(replica) : undefined;
  return replica && delay && `${displayName(replica.replicaId)} lags ${formatDuration(delay)} behind.`;
}

/** What the policy of a read makes the replica `id` wait for before it answers; undefined if nothing. */
export function describePolicyWait({ clientId, isCoordinated, policy }: ItemRead, id: Address): string | undefined {
  const [name, clientName] = [displayName(id), displayName(clientId)];
  if (isCoordinated) return undefined;
  switch (policy.readPolicy) {
    case "session":
      return `The session policy makes ${name} wait until it has ${clientName}'s own writes.`;
    case "monotonic":
      return `The monotonic policy makes ${name} wait until it has all that ${clientName} has read.`;
    case "bounded":
      return `Bounded staleness makes ${name} wait until its data is at most ${formatDuration(policy.stalenessBound)} old.`;
    case "linearizable":
      return "A linearizable read waits until the leader has confirmed that it still leads.";
    case "leader":
      return "Under this read policy, only the leader answers.";
    case "quorum":
      return `A quorum read waits for ${policy.readQuorum} of the replicas.`;
    case "any":
      return undefined;
  }
}

/** Why the replica `id` has not answered a read: its fault, or else the read policy. */
export function explainSilence(
  context: CaptionContext,
  read: ItemRead,
  id: ReplicaId,
): readonly (string | undefined)[] {
  const faults = describeFaults(context, [id], [read.clientId]);
  return faults.length > 0 ? faults : [describePolicyWait(read, id)];
}

/** Why a read quorum has missed a write that stand-ins still hold. Empty if they hold none of it. */
function explainSloppyMiss({ item, health: { config } }: CaptionContext, { missed }: ItemRead): readonly string[] {
  const write = findWrite(item, missed?.version);
  if (write?.hintedOn === undefined || write.fate !== "spreading" || write.holders.length >= config.writeQuorum)
    return [];
  if (config.writeQuorum + config.readQuorum <= config.replicaCount) return [];
  return [describeHolders(item, write), "Sloppy quorums need not overlap, although W + R > N."];
}

/** For a read that has ended. Adds why the first replica did not answer, or that the answering replica lags. */
export function narrateReadWithReason(context: CaptionContext, read: ItemRead): Story {
  const { headline, reason } = narrateRead(read);
  const { asked: [firstId] = [], replicaId, missed, outcome } = read;
  const sloppyReasons = explainSloppyMiss(context, read);
  if (sloppyReasons.length > 0) return createCaption(headline, ...sloppyReasons);
  if (missed !== undefined) return createCaption(headline, reason, describeLag(context, replicaId));
  if (firstId === undefined || (outcome === "answered" && firstId === replicaId)) return { headline, reason };
  const silence = [`${displayName(firstId)} was asked first.`, ...explainSilence(context, read, firstId)];
  return createCaption(headline, ...silence, reason);
}

/** Names the copies that a leader waits for, if an acknowledgement needs them all. Undefined otherwise. */
export function describeAwaitedCopies(
  context: CaptionContext,
  id: ReplicaId,
  version: ItemVersion | undefined,
): string | undefined {
  const { health, item, replicas } = context;
  const [leader, write] = [findReplica(context, id), findWrite(item, version)];
  if (leader?.role !== "leader" || write?.outcome !== "pending") return undefined;
  // The holders of an older write leave out the replicas that have applied a newer one.
  if (write !== listWrites(item).at(-1) || !write.holders.includes(id)) return undefined;
  const isUnconfirmed = ({ replicaId }: ReplicaSummary): boolean =>
    !write.holders.includes(replicaId) ||
    item.messages.some(
      ({ from, to, role, obstacle, versions }) =>
        from === replicaId &&
        to === id &&
        role === "stored" &&
        obstacle === undefined &&
        includesVersion(versions, version),
    );
  const awaitedIds = replicas
    .filter(isVotingMember)
    .filter(isUnconfirmed)
    .map(({ replicaId }) => replicaId);
  if (awaitedIds.length === 0 || countRequiredAcks(health, leader) !== health.voterCount) return undefined;
  const subject = health.config.mode === "synchronous" ? "Sync" : "The acknowledgement";
  return `${subject} needs all ${health.voterCount} copies, so ${displayName(id)} still waits for ${nameReplicas(awaitedIds)}.`;
}
