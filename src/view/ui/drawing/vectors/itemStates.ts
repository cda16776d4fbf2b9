/** Works on the states of all items, which are one byte each. */
import {
  ACKNOWLEDGED_ITEM_STATES,
  REPLICA_ITEM_STATES,
} from "../../../../model/protocol/replication/replicaContents.ts";

const LOST_CODE = REPLICA_ITEM_STATES.indexOf("lost");
const HELD_CODE = REPLICA_ITEM_STATES.indexOf("held");
const ACKNOWLEDGED_CODE = ACKNOWLEDGED_ITEM_STATES.indexOf("true");
const ACKNOWLEDGED_LOST_CODE = ACKNOWLEDGED_ITEM_STATES.indexOf("lost");

export function shardedItemStates(truth: Uint8Array): Uint8Array {
  return truth.map((code) =>
    code === ACKNOWLEDGED_CODE ? HELD_CODE : code === ACKNOWLEDGED_LOST_CODE ? LOST_CODE : 0,
  );
}

export function areSame(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((value, index) => value === b[index]);
}

export function tallyOf(itemStates: Uint8Array): Uint32Array {
  const tally = new Uint32Array(REPLICA_ITEM_STATES.length);
  for (const code of itemStates) tally[code] = (tally[code] ?? 0) + 1;
  return tally;
}

/** Counts the existing items whose embeddings are from the first model, and from the second. */
export function countByModel(truth: Uint8Array, reembedded: ReadonlySet<number>): readonly [number, number] {
  const existing = truth.reduce((count, state) => count + Number(state === ACKNOWLEDGED_CODE), 0);
  const second = [...reembedded].filter((position) => truth[position] === ACKNOWLEDGED_CODE).length;
  return [existing - second, second];
}
