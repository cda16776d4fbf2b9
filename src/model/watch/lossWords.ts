/** Sentences about lost acknowledged writes. A write may add, change or remove an item. */
import { nameOf, replicaId } from "../../base/ids.ts";
import { count as countWords, list } from "../../base/wording.ts";

/** The losses that a sentence is about. */
interface LossesInWords {
  readonly count: number;
  /** Id of the item that the last of the writes removed; undefined if it removed none. */
  readonly removed?: string | undefined;
  /** Slots of the replicas that have or had any of the writes; empty in a cluster without a leader. */
  readonly holders: ReadonlySet<number>;
  /** True if some of the writes are gone for good; false if all of them are only about to go. */
  readonly isOver: boolean;
  /** Number of replicas in the cluster. */
  readonly replicas: number;
}

/** Names of replicas as a list, like "r1, r2 and r3". */
function namesOf(slots: readonly number[]): string {
  return list(slots.map((slot) => nameOf(replicaId(slot + 1))));
}

/** A sentence like "5 acknowledged writes are gone: only r1 had them."; empty without losses. */
export function lossWords({ count, removed, holders, isOver, replicas }: LossesInWords): string {
  if (count === 0) return "";
  const one = removed === undefined ? "1 acknowledged write" : `The removal of ${removed}`;
  const things = count === 1 ? `${one} is` : `${countWords(count)} acknowledged writes are`;
  const gone = `${things} ${isOver ? "gone" : "about to go"}`;
  const them = count === 1 ? "it" : "them";
  const slots = [...holders].sort((a, b) => a - b);
  if (slots.length === 0) return `${gone}.`;
  if (slots.length === replicas) return `${gone}: every replica had ${count === 1 ? "it" : "some of them"}.`;
  return `${gone}: only ${namesOf(slots)} had ${them}.`;
}
