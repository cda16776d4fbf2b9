/**
 * The names of replicas on the screen. In an opened shard, a replica goes by the name of its machine, as it does in the
 * overview. Nearly every label and sentence names a replica, so the names are a setting of the page, like a locale,
 * instead of a parameter. The simulation never reads them.
 */
import { type Address, isReplica, nameOf, type ReplicaId, slotOf } from "../../base/ids.ts";
import { machineName, renameReplicas } from "../../model/protocol/shards.ts";

/** Returns undefined for a replica that keeps its own name. */
type ReplicaNamer = (id: ReplicaId) => string | undefined;

let nameReplica: ReplicaNamer = () => undefined;

/** The store calls this before it notifies its other subscribers. `names` has one name for each replica. */
export function setShownNames(names: readonly string[]): void {
  nameReplica = (id) => names[slotOf(id)];
}

/** The name of a member of the cluster or shard that is shown: `r1`, `m4`, `c2`. */
export function shownName(address: Address): string {
  return (isReplica(address) ? nameReplica(address) : undefined) ?? nameOf(address);
}

/** Renames the replicas in a message from the simulation. */
export function withShownNames(message: string): string {
  return renameReplicas(message, nameReplica);
}

/** Calls `describe` for something whose replica ids are the ids of machines, such as a command to a sharded cluster. */
export function nameAsMachines<Text>(describe: () => Text): Text {
  const before = nameReplica;
  nameReplica = machineName;
  try {
    return describe();
  } finally {
    nameReplica = before;
  }
}
