/** Describes the progress of a replica that is moving to another machine. */

import { slotOf } from "../../../base/ids.ts";
import type { ShardedClusterFrame } from "../../../model/protocol/frame.ts";
import { type MachineId, machineName, type ReplicaMove } from "../../../model/protocol/shards/shards.ts";
import { isConnected } from "../../store/clusterSelectors.ts";
import { summarizeController } from "../../store/shards/shardedController.ts";

type ClusterTopology = Pick<ShardedClusterFrame, "machines" | "shards" | "disconnectedLinks">;

/** Returns the machine that the move is waiting for, if any. */
function findBlockingMachine(
  { machines, shards, disconnectedLinks }: ClusterTopology,
  { shard, replica, from, to, phase }: ReplicaMove,
): MachineId | undefined {
  const isUnavailable = (id: MachineId) =>
    machines.some((machine) => machine.id === id && (!machine.isUp || machine.isPaused));

  const unavailableMachine = [from, to].find(isUnavailable);
  if (unavailableMachine !== undefined) return unavailableMachine;
  if (!isConnected(disconnectedLinks, from, to)) return from;
  // The replica stops for its move only once the shard's other replicas are up and have caught up.
  const otherMachines = (shards[shard]?.replicas ?? []).flatMap(({ machine, membership }, slot) =>
    slot === slotOf(replica) || membership !== "voter" ? [] : (machine ?? []),
  );
  return phase === "ready"
    ? otherMachines.find((machine) => isUnavailable(machine) || !isConnected(disconnectedLinks, machine, from))
    : undefined;
}

/** The progress of a move in a few words, such as "40%" or "waiting for m3". */
export function describeMoveProgress(sharded: ClusterTopology, move: ReplicaMove): string {
  const { phase, fractionDone } = move;
  const machine = phase === "stopped" ? undefined : findBlockingMachine(sharded, move);
  if (machine !== undefined) return `waiting for ${machineName(machine)}`;
  const controller = summarizeController(sharded);
  const isUnanswered =
    controller?.fault !== undefined || controller?.disconnected.some((id) => id === move.from || id === move.to);
  if (phase === "ready" && isUnanswered) return "waiting for controller";
  switch (phase) {
    case "waits":
      return "waiting";
    case "copies":
      return `${Math.round(fractionDone * 100)}%`;
    case "handsOver":
      return "handing over";
    case "ready":
      return "ready";
    case "stopped":
      return "starting";
  }
}
