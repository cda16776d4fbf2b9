/**
 * The applied state of a replica: its items by id, a digest of them, and the item that each entry since the snapshot
 * has replaced, so that applying and undoing take constant time. It always equals a store that is rebuilt from the log.
 */

import { assertDefined } from "../../base/assert.ts";
import {
  addHash,
  createHash,
  feedHash,
  feedInteger,
  feedText,
  feedUint32,
  type HashState,
  subtractHash,
} from "../../base/hash.ts";
import type { Item, ItemPayload, Stamp } from "../protocol/item.ts";
import { isWrite } from "../protocol/item.ts";
import type { Entry, Snapshot } from "../protocol/replication/log.ts";
import { updateMatrix } from "../vector/exactSearch.ts";
import { type InsertionLog, recordInsertion } from "../vector/hnswInsertionLog.ts";
import { versionOf } from "./log.ts";

/** The item that an applied entry replaced, if there was one. `id` is undefined for a no-op. */
interface UndoRecord {
  readonly id: string | undefined;
  readonly previous: Item | undefined;
}

/** The applied items. Plain data, which the replica's step changes in place. */
export interface ItemStore {
  readonly items: Map<string, Item>;
  /** Sum of the digests of all items. */
  readonly digest: HashState;
  /** One record for each entry applied since the snapshot, the newest last. */
  readonly undo: UndoRecord[];
  /** The insertions from which the approximate index is built; undefined if this replica searches exactly. */
  insertionLog?: InsertionLog | undefined;
}

const payloadDigests = new WeakMap<ItemPayload, HashState>();

/** The digest of a payload. Payloads are immutable and shared, so each thread hashes their texts only once. */
function payloadDigest(payload: ItemPayload): HashState {
  const cached = payloadDigests.get(payload);
  if (cached !== undefined) return cached;
  const hash = createHash();
  feedText(hash, payload.kind);
  feedText(hash, payload.name);
  switch (payload.kind) {
    case "product":
      feedText(hash, payload.description);
      feedText(hash, payload.category);
      feedUint32(hash, payload.priceCents);
      break;
    case "colour":
      feedText(hash, payload.hex);
      break;
    case "row":
      feedText(hash, payload.text);
      break;
  }
  payloadDigests.set(payload, hash);
  return hash;
}

/** Feeds the stamp of a write into `hash`. In a leaderless cluster the stamp identifies the write. */
export function feedStamp(hash: HashState, { at, coordinator, life, count }: Stamp): void {
  feedInteger(hash, at);
  feedUint32(hash, coordinator);
  feedInteger(hash, life);
  feedUint32(hash, count);
}

/** The digest of one item: its id, version and payload, and the bits of its embedding. */
function itemDigest(item: Item): HashState {
  const hash = createHash();
  feedText(hash, item.id);
  feedUint32(hash, item.version.term);
  feedUint32(hash, item.version.logIndex);
  if (item.version.stamp !== undefined) feedStamp(hash, item.version.stamp);
  feedHash(hash, payloadDigest(item.payload));
  feedUint32(hash, item.embedding.digestLow);
  feedUint32(hash, item.embedding.digestHigh);
  return hash;
}

export function createItemStore(snapshot: Snapshot): ItemStore {
  const items = new Map<string, Item>();
  const digest: HashState = { low: 0, high: 0 };
  for (const item of snapshot.items) {
    items.set(item.id, item);
    addHash(digest, itemDigest(item));
  }
  return { items, digest, undo: [] };
}

/** An independent store with the same items and undo records, but without a journal. */
export function copyItemStore({ items, digest, undo }: ItemStore): ItemStore {
  return { items: new Map(items), digest: { ...digest }, undo: undo.slice() };
}

/** Replaces the item `id` by `next`, or removes it if that is undefined. Returns the former item. */
export function replaceItem(store: ItemStore, id: string, next: Item | undefined): Item | undefined {
  const previous = store.items.get(id);
  if (previous !== undefined) subtractHash(store.digest, itemDigest(previous));
  if (next === undefined) {
    store.items.delete(id);
  } else {
    store.items.set(id, next);
    addHash(store.digest, itemDigest(next));
  }
  updateMatrix(store, id, next);
  if (store.insertionLog !== undefined) recordInsertion(store.insertionLog, next, store.items);
  return previous;
}

/** Number of recent items that are kept with their entries, so that the replicas of one thread share them. */
const RECENT = 256;
const recent: ({ readonly entry: Entry; readonly item: Item } | undefined)[] = new Array(RECENT).fill(undefined);

/** The item that `entry` writes; undefined for a delete or no-op. */
export function itemOf(entry: Entry): Item | undefined {
  const { operation, index } = entry;
  if (operation.kind !== "put") return undefined;
  const cached = recent[index % RECENT];
  if (cached?.entry === entry) return cached.item;
  const { id, embedding, payload } = operation;
  const item = { id, embedding, payload, version: versionOf(entry) };
  recent[index % RECENT] = { entry, item };
  return item;
}

export function applyEntry(store: ItemStore, entry: Entry): void {
  if (!isWrite(entry.operation)) {
    store.undo.push({ id: undefined, previous: undefined });
    return;
  }
  const { id } = entry.operation;
  store.undo.push({ id, previous: replaceItem(store, id, itemOf(entry)) });
}

/** Undoes the last applied entry. */
export function undoEntry(store: ItemStore): void {
  const record = assertDefined(store.undo.pop(), "an applied entry to undo");
  if (record.id !== undefined) replaceItem(store, record.id, record.previous);
}

/** All items in order of id, as they were before the last `newest` entries were applied. The store does not change. */
export function itemsBefore(store: ItemStore, newest: number): Item[] {
  const items = new Map(store.items);
  for (let index = store.undo.length - 1; index >= store.undo.length - newest; index -= 1) {
    const record = store.undo[index];
    if (record?.id === undefined) continue;
    if (record.previous === undefined) items.delete(record.id);
    else items.set(record.id, record.previous);
  }
  return [...items.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
}
