/** Sentences about lost acknowledged writes. A write may add, change or remove an item. */

import { formatCount as countWords, formatList } from "../../../base/formatText.ts";
import { nameOf, replicaId } from "../../../base/ids.ts";

interface LossSummary {
  readonly count: number;
  /** Id of the item that the last of the writes removed; undefined if it removed none. */
  readonly removed?: string | undefined;
  /** Slots of the replicas that have or had any of the writes; empty in a leaderless cluster. */
  readonly holders: ReadonlySet<number>;
  /** True if some writes are already lost; false if all of them are still waiting to be rolled back. */
  readonly isOver: boolean;
  readonly replicaCount: number;
}

/** Names of replicas as a list, like "r1, r2 and r3". */
function namesOf(slots: readonly number[]): string {
  return formatList(slots.map((slot) => nameOf(replicaId(slot + 1))));
}

/** A sentence like "5 acknowledged writes are gone: only r1 had them."; empty without losses. */
export function describeLostWrites({ count, removed, holders, isOver, replicaCount }: LossSummary): string {
  if (count === 0) return "";
  const singularSubject = removed === undefined ? "1 acknowledged write" : `The deletion of ${removed}`;
  const subject = count === 1 ? `${singularSubject} is` : `${countWords(count)} acknowledged writes are`;
  const lossText = `${subject} ${isOver ? "lost" : "about to be lost"}`;
  const pronoun = count === 1 ? "it" : "them";
  const slots = [...holders].sort((a, b) => a - b);
  if (slots.length === 0) return `${lossText}.`;
  if (slots.length === replicaCount) return `${lossText}: every replica had ${count === 1 ? "it" : "some of them"}.`;
  return `${lossText}: only ${namesOf(slots)} had ${pronoun}.`;
}
