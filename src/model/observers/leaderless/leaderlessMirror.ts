/** The mirror of a replica of a leaderless cluster, whose disk holds everything that it was ever sent. */
import type { ReplicaRecord } from "../../cluster/world.ts";
import { updateVisibleItems } from "../../leaderless/versionStore.ts";
import type { Item, Version } from "../../protocol/item.ts";
import type { StoredVersion } from "../../protocol/leaderless/leaderless.ts";
import type { LeaderlessDisk } from "../../protocol/replication/log.ts";
import { createItemStore, type ItemStore } from "../../replica/itemStore.ts";
import { ChangeLog } from "../replication/itemChangeLog.ts";
import type { ReplicaMirror } from "../replication/mirrorInterface.ts";

export class LeaderlessMirror implements ReplicaMirror {
  readonly #incarnation: number;
  readonly #store: ItemStore;
  /** Versions on the disk at the last update, by item id. */
  readonly #lastDiskVersions = new Map<string, readonly StoredVersion[]>();
  #rule: LeaderlessDisk["rule"] | undefined;
  readonly changes = new ChangeLog();

  constructor({ incarnation, disk: { snapshot } }: ReplicaRecord) {
    this.#incarnation = incarnation;
    this.#store = createItemStore(snapshot);
  }

  get items(): ReadonlyMap<string, Item> {
    return this.#store.items;
  }

  deletionOf(id: string): Version | undefined {
    const newest = this.#lastDiskVersions.get(id)?.at(-1);
    return this.#store.items.has(id) ? undefined : newest?.version;
  }

  deletedIds(): Iterable<string> {
    return this.#lastDiskVersions.keys();
  }

  syncWith({ incarnation, disk: { leaderlessDisk }, status }: ReplicaRecord): boolean {
    if (incarnation !== this.#incarnation || leaderlessDisk === undefined) return false;
    const isSameRule = leaderlessDisk.rule === this.#rule;
    this.#rule = leaderlessDisk.rule;
    for (const [id, storedVersions] of leaderlessDisk.versions) {
      if (isSameRule && this.#lastDiskVersions.get(id) === storedVersions) continue;
      const previousVersions = this.#lastDiskVersions.get(id) ?? [];
      this.#lastDiskVersions.set(id, storedVersions);
      this.#updateItem(id, previousVersions, storedVersions, leaderlessDisk.rule);
    }
    const { low, high } = this.#store.digest;
    return low === status.digest.low && high === status.digest.high;
  }

  #updateItem(
    id: string,
    previousVersions: readonly StoredVersion[],
    storedVersions: readonly StoredVersion[],
    rule: LeaderlessDisk["rule"],
  ): void {
    const item = this.#store.items.get(id);
    updateVisibleItems(this.#store, id, previousVersions, storedVersions, rule);
    this.changes.record(id, item, this.#store.items.get(id));
  }
}
