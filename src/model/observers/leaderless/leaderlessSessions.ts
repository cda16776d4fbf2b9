/**
 * Session guarantees for a leaderless cluster. Unlike `sessionGuarantees.ts`, this module compares writes by real time
 * instead of by version.
 */

import { type ClientId, nameOf } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import { describeVersion } from "../../checkers/describeVersion.ts";
import { type SessionViolation, sessionKey } from "../../checkers/sessionGuarantees.ts";
import type { VerdictName } from "../../protocol/guarantees/verdict.ts";
import { compareVersions, type Version } from "../../protocol/item.ts";
import type { RequestId } from "../../protocol/replication/log.ts";
import { quoteIfAmbiguous } from "../../protocol/shards/shards.ts";
import { compareToTruth, type GroundTruth, type ItemTruth } from "../groundTruth.ts";
import { explainsAbsence, followsEndOf, newestOpenDelete, openDeleteSince } from "./leaderlessTruth.ts";

/** A write that an answer has to show. Any other write of the item that had not ended when this one began will do. */
export interface RequiredWrite {
  readonly version: Version;
  /** Start of the write: everything that had ended before is outdated. */
  readonly outdatedAt?: Micros | undefined;
}

/** A read that broke a guarantee. */
export interface LeaderlessViolation extends Omit<SessionViolation, "name" | "missed"> {
  readonly name: VerdictName;
  /** Start of the write that the read missed. */
  readonly writtenAt: Micros | undefined;
  /** Start of a delete of the item that no write has followed; undefined if there is none. */
  readonly deletedAt: Micros | undefined;
}

/** The version that an answer shows, which may be a tombstone, and whether the item exists. */
export interface AnsweredVersion {
  readonly version: Version;
  readonly isThere: boolean;
}

export interface LeaderlessQuestion {
  readonly at: Micros;
  readonly client: ClientId;
  readonly requestId: RequestId;
  readonly id: string;
}

interface OpenRead extends Pick<LeaderlessQuestion, "at" | "id"> {
  readonly acknowledged: RequiredWrite | undefined;
  readonly own: RequiredWrite | undefined;
  readonly seen: Version | undefined;
  /** The newest delete of the item that no write had followed when the read began. */
  readonly openDelete: Version | undefined;
}

/** Own writes, versions read and open reads of all clients, as plain data. */
export interface LeaderlessSessions {
  readonly own: Map<string, RequiredWrite>;
  readonly seen: Map<string, Version>;
  readonly open: Map<RequestId, OpenRead>;
}

export function createLeaderlessSessions(): LeaderlessSessions {
  return { own: new Map(), seen: new Map(), open: new Map() };
}

/** The write that a read of an item has to show; undefined if no write of the item was acknowledged in this run. */
export function neededWrite(standing: ItemTruth | undefined): RequiredWrite | undefined {
  if (standing?.write === undefined) return undefined;
  const { version, outdatedAt } = standing;
  return { version, outdatedAt };
}

/** Keeps the write that began last, since acknowledgements can arrive in any order. Without start times, stamps decide. */
export function keepLatestWrite(writes: Map<string, RequiredWrite>, key: string, write: RequiredWrite): void {
  const kept = writes.get(key) ?? write;
  const order =
    write.outdatedAt === undefined || kept.outdatedAt === undefined
      ? compareVersions(write.version, kept.version)
      : write.outdatedAt - kept.outdatedAt;
  if (order >= 0) writes.set(key, write);
}

/** Remembers a client's own acknowledged write of the item `id`, which its later reads have to show. */
export function recordSessionWrite(
  { own }: LeaderlessSessions,
  client: ClientId,
  id: string,
  needed: RequiredWrite,
): void {
  keepLatestWrite(own, sessionKey(client, id), needed);
}

/** Remembers that a client has begun to read an item. `known` tells which writes of it were acknowledged by then. */
export function recordSessionRead(
  { own, seen, open }: LeaderlessSessions,
  known: Pick<OpenRead, "acknowledged" | "openDelete">,
  { at, client, requestId, id }: LeaderlessQuestion,
): void {
  const key = sessionKey(client, id);
  open.set(requestId, { at, id, ...known, own: own.get(key), seen: seen.get(key) });
}

/** The guarantees that an answer to a read has broken. The answer shows the newest version that R replicas have. */
export function checkSessionAnswer(
  { seen, open }: LeaderlessSessions,
  state: GroundTruth,
  client: ClientId,
  requestId: RequestId,
  { version: shown, isThere }: AnsweredVersion,
): readonly (LeaderlessViolation & SessionViolation)[] {
  const asked = open.get(requestId);
  open.delete(requestId);
  if (asked === undefined) return [];
  const { at: askedAt, id, acknowledged, own, seen: before } = asked;
  const deletedAt = state.peers && openDeleteSince(state.peers, id);
  // An answer without a version is right if a delete was forgotten, even if a write has followed during the read.
  const isDeleted = (version: Version): boolean =>
    !isThere &&
    shown.stamp === undefined &&
    (explainsAbsence(asked.openDelete, version) ||
      explainsAbsence(state.peers && newestOpenDelete(state.peers, id), version));
  const key = sessionKey(client, id);
  const newest = seen.get(key);
  if (newest === undefined || !isBefore(state, id, shown, newest)) seen.set(key, shown);
  const breaks: (LeaderlessViolation & SessionViolation)[] = [];
  const judge = (
    name: SessionViolation["name"],
    { version: missed, outdatedAt: writtenAt }: RequiredWrite,
    what: string,
  ) => {
    if (isDeleted(missed)) return;
    const message = `${nameOf(client)} read ${quoteIfAmbiguous(id)} as of ${describeVersion(shown)}, ${what} ${describeVersion(missed)}.`;
    breaks.push({ name, askedAt, missed, message, writtenAt, deletedAt });
  };
  const lacks = (needed: RequiredWrite | undefined): needed is RequiredWrite => {
    return needed !== undefined && compareToTruth(state, id, shown, needed) < 0;
  };
  if (lacks(acknowledged)) judge("FreshReads", acknowledged, "although the cluster had acknowledged");
  if (lacks(own)) judge("ReadYourWrites", own, "although it had itself made");
  if (before !== undefined && isBefore(state, id, shown, before)) {
    judge("MonotonicReads", { version: before }, "although it had already read the item as of");
  }
  return breaks;
}

/** True if `shown` goes back in time: it has an earlier stamp than `seen`, and did not begin after `seen` had ended. */
function isBefore({ peers }: GroundTruth, id: string, shown: Version, seen: Version): boolean {
  if (compareVersions(shown, seen) >= 0) return false;
  return peers === undefined || !followsEndOf(peers, id, shown, seen);
}
