/** Lag and queue depth, derived from the disks and from the last status of each replica. */

import { type ReplicaId, slotOf } from "../../../base/ids.ts";
import { type Micros, maxTime, timeBetween, ZERO } from "../../../base/units.ts";
import type { ClusterView } from "../../cluster/observer.ts";
import type { Member } from "../../cluster/world.ts";
import { liveLeader } from "../../cluster/world.ts";
import { linkKey } from "../../network/network.ts";
import { allMembersOf } from "../../protocol/membership/membership.ts";
import type { LagSample } from "../../protocol/samples.ts";
import { entryAt, type Log, lastLogIndex, termAt } from "../../replica/log.ts";
import { type DivergenceState, measureDivergence } from "../leaderless/leaderlessDivergence.ts";

/** The live leader with the highest term. If there is none, it is `last`, the replica that led last, running or not. */
export function leadingMember(cluster: Pick<ClusterView, "members">, last: ReplicaId | undefined): Member | undefined {
  return liveLeader(cluster) ?? (last === undefined ? undefined : cluster.members[slotOf(last)]);
}

/** The last index at which two logs agree, searched from the end. Entries before a snapshot are assumed to agree. */
function agreedIndex(leader: Log, follower: Log): number {
  let index: number = Math.min(lastLogIndex(leader), lastLogIndex(follower));
  const compactedIndex = Math.max(leader.snapshot.lastIncludedIndex, follower.snapshot.lastIncludedIndex);
  while (index > compactedIndex && termAt(leader, index) !== termAt(follower, index)) index -= 1;
  return index;
}

/** The last index of a leader's log from before its term. */
function endBeforeTerm({ status, disk }: Member): number {
  let index: number = lastLogIndex(disk);
  while (index > disk.snapshot.lastIncludedIndex && termAt(disk, index) === status.currentTerm) index -= 1;
  return index;
}

/** True from a replica's restart until a leader tells it that entries after its snapshot are committed. */
function knowsNoCommit({ incarnation, status, disk }: Member): boolean {
  return incarnation > 1 && status.commitIndex <= disk.snapshot.lastIncludedIndex;
}

/**
 * The number of the leader's entries that `member` has not applied, and the age of the oldest at `at`. Entries on a
 * restarted replica's disk count as applied while it waits for the commit index, unless the leader cannot reach it.
 * Entries that a restarted leader appends count at once. A new replica's lag never exceeds its age.
 */
export function lagOf(
  { network, now, group }: Pick<ClusterView, "network" | "now" | "group">,
  leader: Member | undefined,
  member: Member,
  at = now,
): Pick<LagAndQueue, "lag" | "entries"> {
  // A replica that was removed is not meant to follow the log any more.
  const isRemoved = group?.committed !== undefined && !allMembersOf(group.committed.members).includes(member.id);
  if (leader === undefined || isRemoved) return { lag: ZERO, entries: 0 };
  const isFresh = knowsNoCommit(member);
  const isLeading = leader.id === member.id && member.status.role === "leader";
  const commonIndex = isFresh && isLeading ? endBeforeTerm(member) : agreedIndex(leader.disk, member.disk);
  const isReachable = isFresh && network.links.get(linkKey(leader.id, member.id))?.isDisconnected !== true;
  const applied = isReachable ? commonIndex : Math.min(member.status.lastApplied, commonIndex);
  const entries = lastLogIndex(leader.disk) - applied;
  if (entries <= 0) return { lag: ZERO, entries: 0 };
  const oldest = entryAt(leader.disk, applied + 1) ?? leader.disk.entries[0];
  return { lag: oldest === undefined ? ZERO : timeBetween(maxTime(oldest.appendedAt, member.addedAt), at), entries };
}

/** Number of the leader's entries that `member` has not confirmed, or lacks if a new leader has not heard from it. */
export function queueDepthOf(leader: Member | undefined, member: Member): number {
  if (leader === undefined || leader.id === member.id) return 0;
  const progress = leader.status.progress.find((follower) => follower.replicaId === member.id);
  if (progress === undefined) return 0;
  const matchIndex = progress.matchIndex > 0 ? progress.matchIndex : agreedIndex(leader.disk, member.disk);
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

/** Distance of `member` from the log of `leader`; without a leader, from the newest versions on any disk. */
export function measureLagAndQueue(
  divergence: DivergenceState | undefined,
  leader: Member | undefined,
  member: Member,
  cluster: Pick<ClusterView, "network" | "now" | "group">,
): LagAndQueue {
  if (divergence === undefined) return { ...lagOf(cluster, leader, member), queued: queueDepthOf(leader, member) };
  const { lag, entries } = measureDivergence(divergence, member, cluster.now);
  return { lag, entries, queued: entries };
}

/** For each replica, the number of hints, which are writes that other replicas keep for it. */
function countHintsByRecipient(members: ClusterView["members"]): readonly number[] {
  const hintCounts = members.map(() => 0);
  for (const { disk } of members) {
    for (const { to } of disk.leaderlessDisk?.hints ?? []) hintCounts[slotOf(to)] = (hintCounts[slotOf(to)] ?? 0) + 1;
  }
  return hintCounts;
}

/** A sample of a leaderless cluster: how far each replica is behind, and the hints that others keep for it. */
export function sampleLeaderlessLag(divergence: DivergenceState, { members }: ClusterView, at: Micros): LagSample {
  const lags = members.map((member) => measureDivergence(divergence, member, at));
  const [lag, queueDepth] = [lags.map((entry) => entry.lag), lags.map(({ entries }) => entries)];
  return { at, lag, queueDepth, hintCounts: countHintsByRecipient(members) };
}

/** A sample of the lag and queue depth of every replica at `at`, measured against the log of `leader`. */
export function sampleLag(cluster: ClusterView, leader: Member | undefined, at: Micros): LagSample {
  const { members } = cluster;
  return {
    at,
    lag: members.map((member) => lagOf(cluster, leader, member, at).lag),
    queueDepth: members.map((member) => queueDepthOf(leader, member)),
  };
}
