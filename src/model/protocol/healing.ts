/** Copies that a store of shards misses, and the new ones that it makes in their place by changes of members. */
import type { ReplicaId } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import type { Membership } from "./members.ts";
import type { MachineId } from "./shards.ts";

/** A voter whose machine is down, or that the leader of its shard does not hear. */
export interface MissingCopy {
  readonly shard: number;
  readonly copy: ReplicaId;
  readonly machine: MachineId;
  /** Instant at which the store gives the copy up, unless it is heard before. */
  readonly givenUpAt: Micros;
  /**
   * The reason why no new copy can be made: the shard has no majority that could agree to it, no machine can take it,
   * or the shard has given all its numbers. Undefined if one can be made.
   */
  readonly obstacle: "majority" | "room" | "numbers" | undefined;
  /** The machine that would take the new copy now; undefined if there is an obstacle. */
  readonly to: MachineId | undefined;
}

/** The replacement of the copy `lost` on the machine `from` by the new `copy` on the machine `to`. */
export interface Rebuild {
  readonly shard: number;
  readonly lost: ReplicaId;
  readonly from: MachineId;
  readonly copy: ReplicaId;
  readonly to: MachineId;
  readonly begunAt: Micros;
  /** The new copy gets the data; or it votes, and the lost one is being removed; or it is being removed itself. */
  readonly phase: "learns" | "votes" | "calledOff";
}

/** A report about a new copy. It is `rebuilt` once it votes. */
export interface RebuildNews extends Omit<Rebuild, "phase"> {
  readonly at: Micros;
  readonly what: "begun" | "rebuilt" | "calledOff";
  /** Size of the new copy's disk. */
  readonly bytes: number;
}

/** The distance of a shard from a stop. */
export interface Strength {
  readonly voters: number;
  /** Largest number of running voters that one of them reaches, itself included. */
  readonly together: number;
  /** Number of those that it takes to go on saving, whichever voter dies. */
  readonly needed: number;
}

/** The copy that leaves its shard at the end of a replacement. */
export function leaverOf({ phase, copy, lost }: Rebuild): ReplicaId {
  return phase === "calledOff" ? copy : lost;
}

/** True for a copy that its shard has once `rebuild`, the shard's present replacement, is over. */
export function isStaying(copy: ReplicaId, membership: Membership, rebuild: Rebuild | undefined): boolean {
  if (rebuild !== undefined && copy === leaverOf(rebuild)) return false;
  return membership === "voter" || copy === rebuild?.copy;
}
