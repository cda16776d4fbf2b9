/** The rules for one probe. They need only what clients know, so they hold for real servers too. */
import { present } from "../../base/assert.ts";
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
  const due = findDueWrite(item, dueBy);
  return due === undefined ? item.isInitial : !due.deletes;
}

/**
 * How an answer at the time `at` contradicts the writes that were acknowledged by `dueBy`, if it does. Newer,
 * concurrent and unacknowledged writes are acceptable.
 */
export function judgeItem(item: ItemRecord, shown: string | null, at: number, dueBy: number): Flaw | undefined {
  const due = findDueWrite(item, dueBy);
  const isAcceptable = ({ sentAt, acknowledgedAt }: WriteRecord): boolean =>
    sentAt <= at && (due === undefined || acknowledgedAt === null || acknowledgedAt >= due.sentAt);
  if (shown === null) {
    const mayBeAbsent = (!due && !item.isInitial) || item.writes.some((write) => write.deletes && isAcceptable(write));
    return mayBeAbsent ? undefined : "missing";
  }
  if (due === undefined) return undefined;
  const source = item.writes.findLast(({ version }) => version === shown);
  const isSuperseded = shown === INITIAL_VERSION || (source?.acknowledgedAt ?? due.sentAt) < due.sentAt;
  if (!isSuperseded) return undefined;
  return due.deletes ? "deleted" : "outdated";
}

/** True if a write to the item was sent or acknowledged between `dueBy` and `at`, or was on its way throughout. */
export function isBeingWritten({ writes }: ItemRecord, at: number, dueBy: number): boolean {
  return writes.some(({ sentAt, acknowledgedAt }) => sentAt <= at && (acknowledgedAt ?? sentAt) > dueBy);
}

export function doAnswersDiffer(items: readonly ItemRecord[], probe: ShardProbe, at: number, dueBy: number): boolean {
  if (probe.items.length === 0) return false;
  const [first, ...others] = probe.replicas.filter(({ state }) => state === "answered");
  return probe.items.some(
    (position, column) =>
      others.some(({ versions }) => versions[column] !== first?.versions[column]) &&
      !isBeingWritten(present(items[position], "a probed item"), at, dueBy),
  );
}
