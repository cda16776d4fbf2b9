/**
 * The names of replicas on the screen. In an opened shard, a replica goes by the name of its machine, as it does in the
 * overview. Nearly every label and sentence names a replica, so the names are a setting of the page, like a locale,
 * instead of a parameter. The simulation never reads them.
 */

import { type Address, isReplica, nameOf, type ReplicaId, slotOf } from "../../base/ids.ts";
import { micros } from "../../base/units.ts";
import { machineName, nameReplicaAt, renameReplicas, type ShardNames } from "../../model/protocol/shards/shards.ts";

export const OWN_NAMES: ShardNames = { names: [], moves: [] };

/** Returns undefined for a replica that keeps its own name. */
type ReplicaNamer = (id: ReplicaId) => string | undefined;

let currentNames = OWN_NAMES;
/** Replaces the names at the playhead while one text is written. */
let override: ReplicaNamer | undefined;

/** The store calls this before it notifies its other subscribers. */
export function setShownNames(names: ShardNames): void {
  currentNames = names;
}

function nameReplica(id: ReplicaId): string | undefined {
  return override === undefined ? currentNames.names[slotOf(id)] : override(id);
}

/** The name of a member of the cluster or shard that is shown: `r1`, `m4`, `c2`. */
export function displayName(address: Address): string {
  return (isReplica(address) ? nameReplica(address) : undefined) ?? nameOf(address);
}

/** Renames the replicas in a message from the simulation. */
export function withShownNames(message: string): string {
  return renameReplicas(message, nameReplica);
}

function withNamer<Text>(namer: ReplicaNamer, describe: () => Text): Text {
  const previousOverride = override;
  override = namer;
  try {
    return describe();
  } finally {
    override = previousOverride;
  }
}

/** Calls `describe` for something whose replica ids are the ids of machines, such as a command to a sharded cluster. */
export function nameAsMachines<Text>(describe: () => Text): Text {
  return withNamer(machineName, describe);
}

/** Calls `describe` for something in a shard that is not open, whose replicas have these names. */
export function withListedNames<Text>(names: readonly (string | undefined)[], describe: () => Text): Text {
  return withNamer((id) => names[slotOf(id)], describe);
}

/** Calls `describe` for something that happened at `at`, when a replica may have been on another machine. */
export function withNamesAsOf<Text>(at: number | undefined, describe: () => Text): Text {
  if (at === undefined || currentNames.moves.length === 0 || override === machineName) return describe();
  return withNamer((id) => nameReplicaAt(currentNames, id, micros(Math.round(at))), describe);
}
