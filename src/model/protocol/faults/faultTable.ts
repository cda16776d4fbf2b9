/** The faults and their repairs, with one row of traits for each. An operator's commands to one replica count too. */

import type { Address, ReplicaId } from "../../../base/ids.ts";
import { type Micros, ZERO } from "../../../base/units.ts";
import type { Feature } from "../config/featureTable.ts";

export type ReplicaCommand =
  /**
   * Stops the replica's process. With `silent: false`, its machine refuses client connections. Otherwise the machine is
   * silent, as after a power failure.
   */
  | { readonly kind: "crash"; readonly replicaId: ReplicaId; readonly silent?: false }
  | { readonly kind: "restart"; readonly replicaId: ReplicaId }
  /** Restarts the replica with an empty disk. */
  | { readonly kind: "wipe"; readonly replicaId: ReplicaId }
  /** Stops all work of the replica until `resume`, or for the time `lasts`. */
  | { readonly kind: "pause"; readonly replicaId: ReplicaId; readonly lasts?: Micros }
  | { readonly kind: "resume"; readonly replicaId: ReplicaId }
  /** Makes the replica's work take `factor` times as long; 1 makes it healthy again. */
  | { readonly kind: "slow"; readonly replicaId: ReplicaId; readonly factor: number }
  /** Makes the replica apply other replicas' writes `delay` late, while it answers reads as usual; 0 ends that. */
  | { readonly kind: "lag"; readonly replicaId: ReplicaId; readonly delay: Micros }
  | { readonly kind: "refuseWrites"; readonly replicaId: ReplicaId }
  | { readonly kind: "acceptWrites"; readonly replicaId: ReplicaId }
  | { readonly kind: "clock"; readonly replicaId: ReplicaId; readonly offset: Micros; readonly drift: number }
  /** Makes syncs of the disk `syncTime` longer. A disk that `lies` reports their end that much too early instead. */
  | { readonly kind: "disk"; readonly replicaId: ReplicaId; readonly syncTime: Micros; readonly lies: boolean }
  /**
   * Moves the replica and its local clients away: messages to and from that location take `extra` longer. A value of 0
   * moves them back.
   */
  | { readonly kind: "distance"; readonly replicaId: ReplicaId; readonly extra: Micros }
  /** Damages the newest record with an embedding on the replica's disk. */
  | { readonly kind: "corrupt"; readonly replicaId: ReplicaId }
  /** Makes the replica a leader without an election, as an operator may do in an emergency. */
  | { readonly kind: "promote"; readonly replicaId: ReplicaId }
  /** Makes the leader hand over to the replica, which asks for votes at once (Raft thesis section 3.10). */
  | { readonly kind: "transfer"; readonly replicaId: ReplicaId }
  /** Fires the replica's election timer early. Unlike a transfer, it respects pre-vote. */
  | { readonly kind: "timeOut"; readonly replicaId: ReplicaId }
  /** Isolates the replica from all other replicas and all clients. */
  | { readonly kind: "isolate"; readonly replicaId: ReplicaId }
  /** Asks for the replica's removal. With `handOver`, a leader transfers leadership first. */
  | { readonly kind: "removeReplica"; readonly replicaId: ReplicaId; readonly handOver?: true }
  /**
   * Adds a new replica and then removes this replica. Healing uses `stepwise`: regardless of the settings, the new
   * replica starts as a learner and voters change one at a time, so that the change can be cancelled.
   */
  | {
      readonly kind: "replaceReplica";
      readonly replicaId: ReplicaId;
      readonly handOver?: true;
      readonly stepwise?: true;
    }
  /** Forces the replica to become the only member, like etcd's --force-new-cluster after a permanent loss of quorum. */
  | { readonly kind: "forceNewCluster"; readonly replicaId: ReplicaId };

/** `member` is the number of a member that has a machine of its own. Without it, a command applies to all members. */
export type ControllerCommand =
  | { readonly kind: "crashController"; readonly member?: number }
  | { readonly kind: "restartController"; readonly member?: number }
  | { readonly kind: "pauseController"; readonly member?: number }
  | { readonly kind: "resumeController"; readonly member?: number };

type NetworkCommand =
  /** Partitions the network. Replicas and clients that no group lists form one more group. */
  | { readonly kind: "partition"; readonly groups: readonly (readonly Address[])[] }
  /** Restores every link. */
  | { readonly kind: "heal" }
  /** Disconnects one direction of a link. */
  | { readonly kind: "cut"; readonly from: Address; readonly to: Address }
  | { readonly kind: "restore"; readonly from: Address; readonly to: Address };

export type FaultCommand = ReplicaCommand | ControllerCommand | NetworkCommand;
export type FaultKind = FaultCommand["kind"];
export type FaultOf<Kind extends FaultKind> = Extract<FaultCommand, { readonly kind: Kind }>;

/** `Omit` that applies to each member of a union separately. */
type DistributiveOmit<Union, Field extends string> = Union extends unknown ? Omit<Union, Field> : never;

export type UntargetedCommand = DistributiveOmit<ReplicaCommand, "replicaId">;

export type ProcessStatus = "up" | "down" | "paused";

interface FaultTraits<Target, Repair> {
  /** With shards, "machine" hits every replica on a machine, and "replica" hits the replica of one shard. */
  readonly target: Target;
  /** How it changes which replicas take part. A stalled replica is running and connected, but stores no writes. */
  readonly effect: "stop" | "start" | "disconnect" | "reconnect" | "stall" | "none";
  /** The command that ends the fault after `for`, without its target. Undefined if there is nothing to undo. */
  readonly repair: Repair | undefined;
  /** Other commands that end the fault on the same target. */
  readonly alsoEndedBy?: readonly FaultKind[];
  /** The command is refused unless its target's process has one of these statuses. */
  readonly from?: readonly ProcessStatus[];
  /** Absent if every cluster that has the target supports the command. */
  readonly feature?: Feature;
}

interface ControllerFaultTraits extends FaultTraits<"controller", ControllerCommand> {
  readonly from: readonly ProcessStatus[];
  /** Undefined if the status stays as it is. */
  readonly to: ProcessStatus | undefined;
}

export const FAULTS: Readonly<
  Record<ReplicaCommand["kind"], FaultTraits<"machine" | "replica", UntargetedCommand | FaultOf<"heal">>> &
    Record<ControllerCommand["kind"], ControllerFaultTraits> &
    Record<NetworkCommand["kind"], FaultTraits<"network", DistributiveOmit<FaultOf<"heal" | "restore">, "from" | "to">>>
> = {
  crash: {
    target: "machine",
    effect: "stop",
    repair: { kind: "restart" },
    alsoEndedBy: ["wipe"],
    from: ["up", "paused"],
  },
  restart: { target: "machine", effect: "start", repair: undefined, from: ["down"] },
  wipe: { target: "machine", effect: "start", repair: undefined },
  pause: {
    target: "machine",
    effect: "stall",
    repair: { kind: "resume" },
    alsoEndedBy: ["crash", "wipe"],
    from: ["up"],
  },
  resume: { target: "machine", effect: "none", repair: undefined, from: ["paused"] },
  slow: { target: "machine", effect: "none", repair: { kind: "slow", factor: 1 } },
  lag: { target: "replica", effect: "none", repair: { kind: "lag", delay: ZERO } },
  refuseWrites: { target: "replica", effect: "stall", repair: { kind: "acceptWrites" } },
  acceptWrites: { target: "replica", effect: "none", repair: undefined },
  clock: { target: "machine", effect: "none", repair: { kind: "clock", offset: ZERO, drift: 0 } },
  disk: { target: "machine", effect: "none", repair: { kind: "disk", syncTime: ZERO, lies: false } },
  distance: { target: "machine", effect: "none", repair: { kind: "distance", extra: ZERO }, feature: "distance" },
  corrupt: { target: "replica", effect: "none", repair: undefined },
  promote: { target: "replica", effect: "none", repair: undefined, feature: "leaderChange" },
  transfer: { target: "replica", effect: "none", repair: undefined, feature: "leaderChange" },
  timeOut: { target: "replica", effect: "none", repair: undefined, from: ["up"], feature: "timeOut" },
  isolate: { target: "machine", effect: "disconnect", repair: { kind: "heal" } },
  removeReplica: { target: "machine", effect: "none", repair: undefined, feature: "manualMembership" },
  replaceReplica: { target: "machine", effect: "none", repair: undefined, feature: "manualMembership" },
  forceNewCluster: { target: "machine", effect: "none", repair: undefined, feature: "forceNewCluster" },
  crashController: {
    target: "controller",
    effect: "none",
    repair: { kind: "restartController" },
    from: ["up", "paused"],
    to: "down",
  },
  restartController: { target: "controller", effect: "none", repair: undefined, from: ["down"], to: "up" },
  pauseController: {
    target: "controller",
    effect: "none",
    repair: { kind: "resumeController" },
    alsoEndedBy: ["crashController"],
    from: ["up"],
    to: "paused",
  },
  resumeController: { target: "controller", effect: "none", repair: undefined, from: ["paused"], to: "up" },
  partition: { target: "network", effect: "disconnect", repair: { kind: "heal" } },
  heal: { target: "network", effect: "reconnect", repair: undefined },
  cut: { target: "network", effect: "disconnect", repair: { kind: "restore" } },
  restore: { target: "network", effect: "reconnect", repair: undefined },
};

export function isFaultKind(kind: string): kind is FaultKind {
  return Object.hasOwn(FAULTS, kind);
}

/** Undefined for any other command or scenario action. */
export function findFault(kind: string): (typeof FAULTS)[FaultKind] | undefined {
  return isFaultKind(kind) ? FAULTS[kind] : undefined;
}

export function isFaultCommand(command: { readonly kind: string }): command is FaultCommand {
  return isFaultKind(command.kind);
}

export function isControllerCommand(command: { readonly kind: string }): command is ControllerCommand {
  return findFault(command.kind)?.target === "controller";
}

export function hasEffect(
  { kind }: { readonly kind: string },
  ...effects: (typeof FAULTS)[FaultKind]["effect"][]
): boolean {
  return isFaultKind(kind) && effects.includes(FAULTS[kind].effect);
}

/** True for a command that ends a fault, such as a heal or a return to normal speed. */
export function isRepair(command: { readonly kind: string }): boolean {
  const fields = new Map<string, unknown>(Object.entries(command));
  if (command.kind === "setLink") return fields.get("quality") === undefined;
  return Object.values(FAULTS).some(
    ({ repair }) => repair && Object.entries(repair).every(([name, value]) => fields.get(name) === value),
  );
}
