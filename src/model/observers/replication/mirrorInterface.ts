/** The interface of a mirror, which has the applied state of a replica, derived from its disk. */
import type { ReplicaRecord } from "../../cluster/world.ts";
import type { Item, Version } from "../../protocol/item.ts";
import type { ChangeLog } from "./itemChangeLog.ts";

/** The applied state of one incarnation of a replica. */
export interface ReplicaMirror {
  readonly items: ReadonlyMap<string, Item>;
  readonly changes: ChangeLog;
  /** Version of the last applied delete of `id`; undefined if the item is there again. */
  deletionOf(id: string): Version | undefined;
  /** Ids for which {@link deletionOf} may have a version. */
  deletedIds(): Iterable<string>;
  /** Updates the mirror to the current state of `replica`. Returns false if that takes a new mirror. */
  syncWith(replica: ReplicaRecord): boolean;
}
