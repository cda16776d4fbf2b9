/** The rules for one probe. They need only what clients know, so they hold for real servers too. */
import { assertDefined } from "../../base/assert.ts";
import {
  INITIAL_VERSION,
  type ItemRecord,
  type ShardProbe,
  type WriteRecord,
} from "../../model/protocol/search/searchRecords.ts";
import type { Flaw } from "./searchTypes.ts";

/** The newest write that every answer must reflect. Lost writes are never due, because they have their own figure. */
function findDueWrite({ writes }: ItemRecord, dueBy: number): WriteRecord | undefined {
  return writes.findLast(({ acknowledgedAt, isLost }) => acknowledgedAt !== null && acknowledgedAt <= dueBy && !isLost);
}

export function isExpected(item: ItemRecord, dueBy: number): boolean {
  const dueWrite = findDueWrite(item, dueBy);
  return dueWrite === undefined ? item.isInitial : !dueWrite.isDelete;
}

/**
 * How an answer at the time `at` contradicts the writes that were acknowledged by `dueBy`, if it does. Newer,
 * concurrent and unacknowledged writes are acceptable.
 */
export function judgeItem(item: ItemRecord, shownVersion: string | null, at: number, dueBy: number): Flaw | undefined {
  const dueWrite = findDueWrite(item, dueBy);
  const isAcceptable = ({ sentAt, acknowledgedAt }: WriteRecord): boolean =>
    sentAt <= at && (dueWrite === undefined || acknowledgedAt === null || acknowledgedAt >= dueWrite.sentAt);
  if (shownVersion === null) {
    const mayBeAbsent =
      (!dueWrite && !item.isInitial) || item.writes.some((write) => write.isDelete && isAcceptable(write));
    return mayBeAbsent ? undefined : "missing";
  }
  if (dueWrite === undefined) return undefined;
  const source = item.writes.findLast(({ version }) => version === shownVersion);
  const isSuperseded =
    shownVersion === INITIAL_VERSION || (source?.acknowledgedAt ?? dueWrite.sentAt) < dueWrite.sentAt;
  if (!isSuperseded) return undefined;
  return dueWrite.isDelete ? "deleted" : "outdated";
}

/** True if a write to the item was sent or acknowledged between `dueBy` and `at`, or was on its way throughout. */
export function isBeingWritten({ writes }: ItemRecord, at: number, dueBy: number): boolean {
  return writes.some(({ sentAt, acknowledgedAt }) => sentAt <= at && (acknowledgedAt ?? sentAt) > dueBy);
}

export function doAnswersDiffer(items: readonly ItemRecord[], probe: ShardProbe, at: number, dueBy: number): boolean {
  if (probe.items.length === 0) return false;
  const [firstReplica, ...otherReplicas] = probe.replicas.filter(({ state }) => state === "answered");
  return probe.items.some(
    (position, column) =>
      otherReplicas.some(({ versions }) => versions[column] !== firstReplica?.versions[column]) &&
      !isBeingWritten(assertDefined(items[position], "a probed item"), at, dueBy),
  );
}
