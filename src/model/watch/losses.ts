/**
 * Acknowledged writes that a cluster has lost: those that are gone for good, and doomed ones. A doomed write is still
 * on some disk, but the leader's log will replace it: within seconds, or when the replica that has it is back.
 */
import { type LogIndex, logIndex, type ReplicaId, slotOf } from "../../base/ids.ts";
import type { Seen } from "../cluster/observer.ts";
import type { Member } from "../cluster/world.ts";
import type { Receipt } from "../protocol/receipt.ts";
import { lastLogIndex, termAt } from "../replica/log.ts";
import { holdersOf, isHeldBy, unsettledAt, unsettledWrites } from "./acknowledged.ts";
import type { AcknowledgedWrite } from "./acknowledgedWrite.ts";
import type { Acknowledged } from "./itemTruth.ts";
import { leadingMember } from "./metrics.ts";
import { itemsWritten, writesAbsentFrom } from "./peerTruth.ts";
import type { ReceiptRecord } from "./receipts.ts";

/** The parts of a run's {@link RunMonitor} that losses are computed from. */
export interface Followed {
  readonly truth: Acknowledged;
  readonly lastLeader: ReplicaId | undefined;
  /** Number of writes that are gone for good. */
  readonly lostWrites: number;
}

/** The acknowledged write at `index` that `member` holds and `leader` lacks; undefined if there is none. */
export function doomedAt(
  truth: Acknowledged,
  leader: Member | undefined,
  member: Member,
  index: LogIndex,
): AcknowledgedWrite | undefined {
  const own = termAt(member.disk, index);
  if (own === undefined || leader === undefined || !leader.alive || leader === member) return undefined;
  if (leader.status.role !== "leader" || leader.status.currentTerm <= own || termAt(leader.disk, index) === own)
    return undefined;
  if (index <= leader.disk.snapshot.lastIncludedIndex) return undefined;
  return unsettledAt(truth, index).find((write) => write.version.term === own);
}

/** The doomed writes of `member`, from the end of its log back to the last entry that agrees with the leader's log. */
function doomedIn(truth: Acknowledged, leader: Member | undefined, member: Member): readonly AcknowledgedWrite[] {
  if (leader === undefined || leader === member) return [];
  const found: AcknowledgedWrite[] = [];
  for (
    let index = lastLogIndex(member.disk);
    index > member.disk.snapshot.lastIncludedIndex;
    index = logIndex(index - 1)
  ) {
    if (termAt(leader.disk, index) === termAt(member.disk, index)) break;
    const write = doomedAt(truth, leader, member, index);
    if (write !== undefined) found.push(write);
  }
  return found;
}

/** For each replica, the acknowledged writes that it will undo because the leader's log lacks them. */
export function doomedByReplica(
  seen: Seen,
  { truth, lastLeader }: Followed,
): readonly (readonly AcknowledgedWrite[])[] {
  const leader = leadingMember(seen, lastLeader);
  return seen.members.map((member) => doomedIn(truth, leader, member));
}

/** The acknowledged writes that are lost or doomed. */
export interface Losses {
  /** Number of lost and doomed writes. */
  readonly count: number;
  /** The doomed writes, each once. */
  readonly doomed: ReadonlySet<AcknowledgedWrite>;
}

/** The lost and doomed writes of a cluster. */
export function lossesOf(seen: Seen, followed: Followed, byReplica = doomedByReplica(seen, followed)): Losses {
  const doomed = new Set(byReplica.flat().filter(({ lost }) => !lost));
  return { count: followed.lostWrites + doomed.size, doomed };
}

/** The outcome of the newest personal write of each item, by the id of the item. A doomed write counts as lost. */
export function outcomesOf(
  seen: Seen,
  followed: Followed & { readonly receipts: readonly ReceiptRecord[] },
): ReadonlyMap<string, Receipt["outcome"]> {
  const doomed = new Set([...lossesOf(seen, followed).doomed].map(({ requestId }) => requestId));
  return new Map(
    followed.receipts.map(({ write: { operation, requestId, outcome }, isLost }) => [
      operation.id,
      isLost || doomed.has(requestId) ? "lost" : outcome,
    ]),
  );
}

/** Slots (numbers from 0) of the replicas that have or had any of `writes`. */
export function holdersOfAll(truth: Acknowledged, writes: Iterable<AcknowledgedWrite>): ReadonlySet<number> {
  const slots = new Set<number>();
  for (const write of writes) for (const slot of holdersOf(truth, write)) slots.add(slot);
  return slots;
}

/** Number of acknowledged writes that are on no live replica, but not lost: they come back with their replicas. */
export function missingWrites(seen: Seen, followed: Followed, acknowledged: number): number {
  const { truth } = followed;
  const { count, doomed } = lossesOf(seen, followed);
  const live = seen.members.filter(({ id, alive }) => alive && truth.slots.includes(slotOf(id)));
  if (live.length === 0) return acknowledged - count;
  if (truth.peers !== undefined) {
    const { peers } = truth;
    return itemsWritten(peers).flatMap((id) => writesAbsentFrom(peers, live, id)).length;
  }
  const slots = live.map(({ id }) => slotOf(id));
  return unsettledWrites(truth).filter(
    (write) => !write.lost && !doomed.has(write) && !slots.some((slot) => isHeldBy(write, slot)),
  ).length;
}
