/** Counts of acknowledged writes, divided by the way in which they were acknowledged. */
import type { ReplicationMode } from "../../protocol/config/config.ts";
import type { AcknowledgedWrite } from "./acknowledgedWrite.ts";

/** Every write is in the group of its mode. A write that was acknowledged after its timeout is also in `late`. */
export type WriteGroup = ReplicationMode | "late";
export type ByWriteGroup<Value> = Readonly<Record<WriteGroup, Value>>;
export type GroupedWrite = Pick<AcknowledgedWrite, "mode" | "isLate">;

export interface WriteTally extends ByWriteGroup<number> {
  readonly count: number;
}

export function mapWriteGroups<Value>(create: (group: WriteGroup) => Value): ByWriteGroup<Value> {
  return {
    asynchronous: create("asynchronous"),
    quorum: create("quorum"),
    synchronous: create("synchronous"),
    leaderless: create("leaderless"),
    late: create("late"),
  };
}

export function tallyGroups(countIn: (group: WriteGroup) => number): WriteTally {
  const groups = mapWriteGroups(countIn);
  return { count: groups.asynchronous + groups.quorum + groups.synchronous + groups.leaderless, ...groups };
}

export const NO_WRITES: WriteTally = tallyGroups(() => 0);

export function addTallies(a: WriteTally, b: WriteTally): WriteTally {
  return b.count === 0 ? a : tallyGroups((group) => a[group] + b[group]);
}

export function tallyWrites(writes: readonly GroupedWrite[], initialTally: WriteTally = NO_WRITES): WriteTally {
  if (writes.length === 0) return initialTally;
  return tallyGroups(
    (group) =>
      initialTally[group] + writes.filter(({ mode, isLate }) => (group === "late" ? isLate : mode === group)).length,
  );
}
