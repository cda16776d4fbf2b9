/**
 * A mirror reconstructs a replica's applied items from its disk. Mirrors are not part of the run, its hash or its
 * checkpoints. Each is verified against the replica's own digest.
 */

import { assert, assertDefined } from "../../../base/assert.ts";
import type { HashState } from "../../../base/hash.ts";
import { nameOf } from "../../../base/ids.ts";
import type { ReplicaRecord } from "../../cluster/world.ts";
import type { Item, Version } from "../../protocol/item.ts";
import { isWrite } from "../../protocol/item.ts";
import type { Entry, Snapshot } from "../../protocol/replication/log.ts";
import type { ReplicaStatus } from "../../protocol/replication/step.ts";
import { applyEntry, createItemStore, type ItemStore, itemOf, undoEntry } from "../../replica/itemStore.ts";
import { versionOf } from "../../replica/log.ts";
import { LeaderlessMirror } from "../leaderless/leaderlessMirror.ts";
import { ChangeLog } from "./itemChangeLog.ts";
import type { ReplicaMirror } from "./mirrorInterface.ts";

/** Number of applied entries that can be undone. To go back further, a new mirror is made. */
const MAX_UNDO_ENTRIES = 512;

/** Digests of snapshots, which never change and are shared by copies of a run. */
const snapshotDigests = new WeakMap<Snapshot, HashState>();

function restoreSnapshot(snapshot: Snapshot): ItemStore {
  const digest = snapshotDigests.get(snapshot);
  if (digest === undefined) {
    const store = createItemStore(snapshot);
    snapshotDigests.set(snapshot, { ...store.digest });
    return store;
  }
  return { items: itemsIn(snapshot), digest: { ...digest }, undo: [] };
}

function itemsIn({ items }: Snapshot): Map<string, Item> {
  return new Map(items.map((item) => [item.id, item]));
}

/**
 * The store after `entries` were applied to `snapshot`. This mirror never undoes these entries, so the hash is computed
 * only once, from the items as the last entry leaves them.
 */
function settledStore(snapshot: Snapshot, entries: readonly Entry[]): ItemStore {
  const items = itemsIn(snapshot);
  for (const entry of entries) {
    const item = itemOf(entry);
    if (item !== undefined) items.set(item.id, item);
    else if (entry.operation.kind === "delete") items.delete(entry.operation.id);
  }
  return createItemStore({ ...snapshot, items: [...items.values()] });
}

/** One of a replica's stores: the last entry that it reflects, its digest, and the mirrors that follow it. */
interface MirroredStore {
  readonly lastIndex: (status: ReplicaStatus) => number;
  readonly digest: (status: ReplicaStatus) => HashState;
  readonly mirrors: WeakMap<ReplicaRecord, ReplicaMirror>;
}

const APPLIED: MirroredStore = {
  lastIndex: ({ lastApplied }) => lastApplied,
  digest: ({ digest }) => digest,
  mirrors: new WeakMap(),
};

const SEARCHABLE: MirroredStore = {
  lastIndex: ({ refresh, lastApplied }) => refresh?.searchableIndex ?? lastApplied,
  digest: ({ refresh, digest }) => refresh?.digest ?? digest,
  mirrors: new WeakMap(),
};

/** Mirrors one incarnation of a Raft replica, from one start to the next. */
class LogMirror implements ReplicaMirror {
  readonly #incarnation: number;
  readonly #source: MirroredStore;
  readonly #store: ItemStore;
  /** The newest applied entries, one for each undo record of the store. */
  readonly #applied: Entry[] = [];
  /** Number of applied entries between {@link #snapshot} and the first of {@link #applied}. */
  #settledCount = 0;
  /** Versions of applied deletes by item id, the newest last. */
  readonly #deletions = new Map<string, Version[]>();
  #snapshot: Snapshot;
  readonly changes = new ChangeLog();

  constructor({ incarnation, disk: { snapshot, entries }, status }: ReplicaRecord, source: MirroredStore) {
    this.#source = source;
    this.#incarnation = incarnation;
    this.#snapshot = snapshot;
    const settledEntries = entries.slice(
      0,
      Math.max(0, source.lastIndex(status) - snapshot.lastIncludedIndex - MAX_UNDO_ENTRIES),
    );
    // Applying entries one by one is as fast if there are few entries and many items, whose digests are known.
    this.#settledCount = settledEntries.length > snapshot.items.length ? settledEntries.length : 0;
    this.#store = this.#settledCount === 0 ? restoreSnapshot(snapshot) : settledStore(snapshot, settledEntries);
    if (this.#settledCount > 0) for (const entry of settledEntries) this.#noteDeletion(entry);
  }

  get items(): ReadonlyMap<string, Item> {
    return this.#store.items;
  }

  /**
   * Version of the last delete of `id` that was applied in this life; undefined if the item is there again. A mirror
   * that was made later, as after a seek, knows only the deletes in the log; `deletedSince` knows those in a snapshot.
   */
  deletionOf(id: string): Version | undefined {
    return this.#store.items.has(id) ? undefined : this.#deletions.get(id)?.at(-1);
  }

  deletedIds(): Iterable<string> {
    return this.#deletions.keys();
  }

  syncWith(replica: ReplicaRecord): boolean {
    if (replica.incarnation !== this.#incarnation || !this.#adoptSnapshot(replica.disk.snapshot)) return false;
    const { entries, snapshot } = replica.disk;
    const target = this.#source.lastIndex(replica.status) - snapshot.lastIncludedIndex;
    while (this.#settledCount + this.#applied.length > target || this.#isReplaced(entries)) {
      if (this.#applied.length === 0) return false;
      this.#undo();
    }
    for (let index = this.#settledCount + this.#applied.length; index < target; index += 1) {
      const entry = entries[index];
      if (entry === undefined) return false;
      this.#apply(entry);
    }
    this.#settle();
    const { low, high } = this.#store.digest;
    const expected = this.#source.digest(replica.status);
    return low === expected.low && high === expected.high;
  }

  /** True if the newest applied entry is no longer in the log. Earlier entries may still be there. */
  #isReplaced(entries: readonly Entry[]): boolean {
    const { length } = this.#applied;
    return length > 0 && this.#applied[length - 1] !== entries[this.#settledCount + length - 1];
  }

  /** Removes the undo records of old entries. */
  #settle(): void {
    if (this.#applied.length <= 2 * MAX_UNDO_ENTRIES) return;
    this.#forget(this.#applied.length - MAX_UNDO_ENTRIES);
  }

  #forget(count: number): void {
    this.#applied.splice(0, count);
    this.#store.undo.splice(0, count);
    this.#settledCount += count;
  }

  /** Adopts the disk's new `snapshot`. Returns false if that does not continue this mirror. */
  #adoptSnapshot(snapshot: Snapshot): boolean {
    if (snapshot === this.#snapshot) return true;
    const compactedCount = snapshot.lastIncludedIndex - this.#snapshot.lastIncludedIndex;
    if (compactedCount <= 0 || compactedCount > this.#settledCount + this.#applied.length) return false;
    if (compactedCount > this.#settledCount) {
      if (this.#applied[compactedCount - this.#settledCount - 1]?.term !== snapshot.lastIncludedTerm) return false;
      this.#forget(compactedCount - this.#settledCount);
    }
    this.#settledCount -= compactedCount;
    this.#snapshot = snapshot;
    return true;
  }

  #apply(entry: Entry): void {
    this.#trackChange(entry, () => applyEntry(this.#store, entry));
    this.#applied.push(entry);
    this.#noteDeletion(entry);
  }

  #noteDeletion(entry: Entry): void {
    const { operation } = entry;
    if (operation.kind !== "delete") return;
    const deletions = this.#deletions.get(operation.id);
    if (deletions === undefined) this.#deletions.set(operation.id, [versionOf(entry)]);
    else deletions.push(versionOf(entry));
    // Earlier deletes are kept only to return to after an undo, and an undo goes back no further than `first`.
    const first = this.#applied[0]?.index ?? Number.POSITIVE_INFINITY;
    while (deletions !== undefined && deletions.length > 2 && (deletions[1]?.logIndex ?? first) < first)
      deletions.shift();
  }

  #undo(): void {
    const entry = assertDefined(this.#applied.pop(), "an entry to undo");
    this.#trackChange(entry, () => undoEntry(this.#store));
    if (entry.operation.kind === "delete") this.#deletions.get(entry.operation.id)?.pop();
  }

  /** Runs `change`, and notes the item of `entry` before and after it. */
  #trackChange({ operation }: Entry, change: () => void): void {
    const previous = isWrite(operation) ? this.#store.items.get(operation.id) : undefined;
    change();
    if (isWrite(operation)) this.changes.record(operation.id, previous, this.#store.items.get(operation.id));
  }
}

/** The mirror of a replica, which has its applied items; undefined if it is down. Its status must be up to date. */
export function mirrorOf(replica: ReplicaRecord): ReplicaMirror | undefined {
  const mirror = findMirror(replica);
  const isTrue = mirror !== undefined || !replica.alive;
  assert(isTrue, `what ${nameOf(replica.id)} says it has applied is not what its disk holds`);
  return mirror;
}

/** The mirror of `replica`, like {@link mirrorOf}, but undefined if that would throw: observers must not stop a run. */
export function findMirror(replica: ReplicaRecord): ReplicaMirror | undefined {
  return followStore(replica, APPLIED);
}

/** Like {@link findMirror}, but with the items that searches see, as of the replica's last refresh. */
export function findSearchableMirror(replica: ReplicaRecord): ReplicaMirror | undefined {
  return followStore(replica, replica.status.refresh === undefined ? APPLIED : SEARCHABLE);
}

function followStore(replica: ReplicaRecord, source: MirroredStore): ReplicaMirror | undefined {
  const { mirrors } = source;
  const cached = replica.alive ? mirrors.get(replica) : undefined;
  if (cached?.syncWith(replica)) return cached;
  mirrors.delete(replica);
  if (!replica.alive) return undefined;
  const mirror =
    replica.disk.leaderlessDisk === undefined ? new LogMirror(replica, source) : new LeaderlessMirror(replica);
  if (!mirror.syncWith(replica)) return undefined;
  mirrors.set(replica, mirror);
  return mirror;
}
