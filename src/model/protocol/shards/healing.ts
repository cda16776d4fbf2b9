/** Types for healing: a sharded cluster's missing replicas, and their replacement through membership changes. */
import type { ReplicaId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { ControllerFacts } from "../controller/controller.ts";
import type { Membership } from "../membership/membership.ts";
import type { MachineId } from "./shards.ts";

/** A voter whose machine is down, or that the leader of its shard does not hear. */
export interface MissingReplica {
  readonly shard: number;
  readonly replica: ReplicaId;
  readonly machine: MachineId;
  /** When healing declares the replica lost, unless the replica responds first. */
  readonly givenUpAt: Micros;
  /**
   * What prevents a replacement, if anything: the shard has no majority, no machine has capacity ("room"), or the shard
   * has run out of replica ids ("numbers"). With a controller, no eligible replica may be running ("leader"), or none
   * of them may get an answer from the controller.
   */
  readonly obstacle: "majority" | "leader" | "controller" | "room" | "numbers" | undefined;
  /** The machine that would host the replacement; undefined if there is an obstacle. */
  readonly to: MachineId | undefined;
}

/** The replacement of `lostReplica` on the machine `from` by the new replica `replica` on the machine `to`. */
export interface Rebuild {
  readonly shard: number;
  readonly lostReplica: ReplicaId;
  readonly from: MachineId;
  readonly replica: ReplicaId;
  readonly to: MachineId;
  readonly begunAt: Micros;
  /**
   * "learns": the new replica is catching up. "votes": the lost replica is being removed. "calledOff": the new replica
   * is being removed.
   */
  readonly phase: "learns" | "votes" | "calledOff";
}

/** A progress event for a replacement replica. It counts as `rebuilt` once it is a voter. */
export interface RebuildEvent extends Omit<Rebuild, "phase"> {
  readonly at: Micros;
  readonly stage: "begun" | "rebuilt" | "calledOff";
  /** The size of the new replica's disk. */
  readonly bytes: number;
}

/** How many failures a shard is away from losing its quorum. */
export interface QuorumHealth {
  readonly voterCount: number;
  /** The running voters that the leader reaches or, if they are no majority, that the best-connected voter reaches. */
  readonly connectedVoters: number;
  /** How many connected voters are needed to keep accepting writes, whichever voter fails. */
  readonly requiredVoters: number;
  /** Set if writes cannot continue for lack of the controller or of an eligible replica, whatever the counts are. */
  readonly isBlocked?: true;
}

/** With a controller, healing needs only one replica that can lead. A learner can fill a gap in the in-sync set. */
export function findControllerObstacle(
  { eligible, connected, connectedAfterElection = connected }: ControllerFacts,
  running: readonly ReplicaId[],
): "leader" | "controller" | undefined {
  const runningEligible = running.filter((id) => eligible.includes(id));
  if (runningEligible.length === 0) return "leader";
  return runningEligible.some((id) => connectedAfterElection.includes(id)) ? undefined : "controller";
}

/** The replica that leaves its shard when a replacement ends. */
export function leavingReplicaOf({ phase, replica, lostReplica }: Rebuild): ReplicaId {
  return phase === "calledOff" ? replica : lostReplica;
}

/** True for a replica that remains in its shard after the current replacement, `rebuild`. */
export function remainsInShard(replica: ReplicaId, membership: Membership, rebuild: Rebuild | undefined): boolean {
  if (rebuild !== undefined && replica === leavingReplicaOf(rebuild)) return false;
  return membership === "voter" || replica === rebuild?.replica;
}
