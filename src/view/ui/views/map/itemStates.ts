/** Works on the states of all items, which are one byte each. */
import {
  ACKNOWLEDGED_ITEM_STATES,
  REPLICA_ITEM_STATES,
} from "../../../../model/protocol/replication/replicaContents.ts";

const OUTDATED = REPLICA_ITEM_STATES.indexOf("outdated");
const LOST = REPLICA_ITEM_STATES.indexOf("lost");
const GHOST = REPLICA_ITEM_STATES.indexOf("ghost");
const HELD = REPLICA_ITEM_STATES.indexOf("held");
const TRUE = ACKNOWLEDGED_ITEM_STATES.indexOf("true");
const TRULY_LOST = ACKNOWLEDGED_ITEM_STATES.indexOf("lost");
const DELETE_LOST = ACKNOWLEDGED_ITEM_STATES.indexOf("deleteLost");

/** Marks stale or undeleted items as lost if their newest write was lost, since replication will never correct them. */
export function markLostItems(standings: Uint8Array, truth: Uint8Array): void {
  for (const [position, standing] of standings.entries()) {
    const isLost =
      (standing === OUTDATED && truth[position] === TRULY_LOST) ||
      (standing === GHOST && truth[position] === DELETE_LOST);
    if (isLost) standings[position] = LOST;
  }
}

export function shardedItemStates(truth: Uint8Array): Uint8Array {
  return truth.map((one) => (one === TRUE ? HELD : one === TRULY_LOST ? LOST : 0));
}

export function areSame(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((value, at) => value === b[at]);
}

export function tallyOf(standings: Uint8Array): Uint32Array {
  const tally = new Uint32Array(REPLICA_ITEM_STATES.length);
  for (const standing of standings) tally[standing] = (tally[standing] ?? 0) + 1;
  return tally;
}

/** Counts the existing items whose embeddings are from the first model, and from the second. */
export function countByModel(truth: Uint8Array, reembedded: ReadonlySet<number>): readonly [number, number] {
  const existing = truth.reduce((count, state) => count + Number(state === TRUE), 0);
  const second = [...reembedded].filter((position) => truth[position] === TRUE).length;
  return [existing - second, second];
}
