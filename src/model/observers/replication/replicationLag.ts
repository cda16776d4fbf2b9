/** Lag and queue depth, derived from the disks and from the last status of each replica. */

import { type ReplicaId, slotOf } from "../../../base/ids.ts";
import { type Micros, maxTime, timeBetween, ZERO } from "../../../base/units.ts";
import type { ClusterView } from "../../cluster/observer.ts";
import type { ReplicaRecord } from "../../cluster/world.ts";
import { liveLeader } from "../../cluster/world.ts";
import { linkKey } from "../../network/network.ts";
import { isStandIn } from "../../protocol/leaderless/standIns.ts";
import { allMembersOf } from "../../protocol/membership/membership.ts";
import type { LagSample } from "../../protocol/samples.ts";
import { entryAt, type Log, lastLogIndex, termAt } from "../../replica/log.ts";
import { type DivergenceState, measureDivergence } from "../leaderless/leaderlessDivergence.ts";

/** The live leader with the highest term. If there is none, it is `last`, the replica that led last, running or not. */
export function leadingMember(
  cluster: Pick<ClusterView, "replicas">,
  last: ReplicaId | undefined,
): ReplicaRecord | undefined {
  return liveLeader(cluster) ?? (last === undefined ? undefined : cluster.replicas[slotOf(last)]);
}

/** The last index at which two logs agree, searched from the end. Entries before a snapshot are assumed to agree. */
function agreedIndex(leader: Log, follower: Log): number {
  let index: number = Math.min(lastLogIndex(leader), lastLogIndex(follower));
  const compactedIndex = Math.max(leader.snapshot.lastIncludedIndex, follower.snapshot.lastIncludedIndex);
  while (index > compactedIndex && termAt(leader, index) !== termAt(follower, index)) index -= 1;
  return index;
}

/** The last index of a leader's log from before its term. */
function endBeforeTerm({ status, disk }: ReplicaRecord): number {
  let index: number = lastLogIndex(disk);
  while (index > disk.snapshot.lastIncludedIndex && termAt(disk, index) === status.currentTerm) index -= 1;
  return index;
}

/** True from a replica's restart until a leader tells it that entries after its snapshot are committed. */
function knowsNoCommit({ incarnation, status, disk }: ReplicaRecord): boolean {
  return incarnation > 1 && status.commitIndex <= disk.snapshot.lastIncludedIndex;
}

/**
 * The number of the leader's entries that `replica` has not applied, and the age of the oldest at `at`. Entries on a
 * restarted replica's disk count as applied while it waits for the commit index, unless the leader cannot reach it.
 * Entries that a restarted leader appends count at once. A new replica's lag never exceeds its age.
 */
export function lagOf(
  { network, now, group }: Pick<ClusterView, "network" | "now" | "group">,
  leader: ReplicaRecord | undefined,
  replica: ReplicaRecord,
  at = now,
): Pick<LagAndQueue, "lag" | "entries"> {
  // A replica that was removed is not meant to follow the log any more.
  const isRemoved = group?.committed !== undefined && !allMembersOf(group.committed.members).includes(replica.id);
  if (leader === undefined || isRemoved) return { lag: ZERO, entries: 0 };
  const isFresh = knowsNoCommit(replica);
  const isLeading = leader.id === replica.id && replica.status.role === "leader";
  const commonIndex = isFresh && isLeading ? endBeforeTerm(replica) : agreedIndex(leader.disk, replica.disk);
  const isReachable = isFresh && network.links.get(linkKey(leader.id, replica.id))?.isDisconnected !== true;
  const applied = isReachable ? commonIndex : Math.min(replica.status.lastApplied, commonIndex);
  const entries = lastLogIndex(leader.disk) - applied;
  if (entries <= 0) return { lag: ZERO, entries: 0 };
  const oldest = entryAt(leader.disk, applied + 1) ?? leader.disk.entries[0];
  return { lag: oldest === undefined ? ZERO : timeBetween(maxTime(oldest.appendedAt, replica.addedAt), at), entries };
}

/** Number of the leader's entries that `replica` has not confirmed, or lacks if a new leader has not heard from it. */
export function queueDepthOf(leader: ReplicaRecord | undefined, replica: ReplicaRecord): number {
  if (leader === undefined || leader.id === replica.id) return 0;
  const progress = leader.status.progress.find((follower) => follower.replicaId === replica.id);
  if (progress === undefined) return 0;
  const matchIndex = progress.matchIndex > 0 ? progress.matchIndex : agreedIndex(leader.disk, replica.disk);
  return Math.max(0, lastLogIndex(leader.disk) - matchIndex);
}

export interface LagAndQueue {
  /** Age of the oldest entry or version that the replica lacks. */
  readonly lag: Micros;
  /** Number of entries that the replica has not applied, or of items without their newest version. */
  readonly entries: number;
  /** Number of entries, or of such items, that the replica has not confirmed. */
  readonly queued: number;
}

/** Distance of `replica` from the log of `leader`; without a leader, from the newest versions on any disk. */
export function measureLagAndQueue(
  divergence: DivergenceState | undefined,
  leader: ReplicaRecord | undefined,
  replica: ReplicaRecord,
  cluster: Pick<ClusterView, "network" | "now" | "group">,
): LagAndQueue {
  if (divergence === undefined) return { ...lagOf(cluster, leader, replica), queued: queueDepthOf(leader, replica) };
  const { lag, entries } = measureDivergence(divergence, replica, cluster.now);
  return { lag, entries, queued: entries };
}

/** For each replica, the number of hints, which are writes that other replicas keep for it. */
function countHintsByRecipient(replicas: ClusterView["replicas"]): readonly number[] {
  const hintCounts = replicas.map(() => 0);
  for (const { disk } of replicas) {
    for (const { to } of disk.leaderlessDisk?.hints ?? []) hintCounts[slotOf(to)] = (hintCounts[slotOf(to)] ?? 0) + 1;
  }
  return hintCounts;
}

/** A sample of a leaderless cluster: how far each replica is behind, and the hints that others keep for it. */
export function sampleLeaderlessLag(
  divergence: DivergenceState,
  { replicas, config }: ClusterView,
  at: Micros,
): LagSample {
  const lags = replicas
    .filter(({ id }) => !isStandIn(config.cluster, id))
    .map((replica) => measureDivergence(divergence, replica, at));
  const [lag, queueDepth] = [lags.map((entry) => entry.lag), lags.map(({ entries }) => entries)];
  return { at, lag, queueDepth, hintCounts: countHintsByRecipient(replicas).slice(0, lags.length) };
}

/** A sample of the lag and queue depth of every replica at `at`, measured against the log of `leader`. */
export function sampleLag(cluster: ClusterView, leader: ReplicaRecord | undefined, at: Micros): LagSample {
  const { replicas } = cluster;
  return {
    at,
    lag: replicas.map((replica) => lagOf(cluster, leader, replica, at).lag),
    queueDepth: replicas.map((replica) => queueDepthOf(leader, replica)),
  };
}
