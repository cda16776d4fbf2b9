/** Describes the faults that a replication mode meets, so that a view can tell whether two modes met the same. */
import { isReplica, type ReplicaId } from "../../../base/ids.ts";
import type { ClusterView } from "../../cluster/observer.ts";
import type { Command } from "../../protocol/commands.ts";
import { FAULTS, type FaultCommand, isFaultCommand } from "../../protocol/faults/faultTable.ts";
import type { ModeFault } from "../../protocol/writes/modeCounts.ts";

/** True for a command that only ends a fault, such as a restart or a return to normal speed. */
function isRepair(command: FaultCommand): boolean {
  const fields = new Map(Object.entries(command));
  return Object.values(FAULTS).some(
    ({ repair }) => repair !== undefined && Object.entries(repair).every(([name, value]) => fields.get(name) === value),
  );
}

/** Undefined for any command that is not a fault. `leader` led before the command; undefined without a leader. */
export function describeModeFault(
  command: Command,
  { replicas }: ClusterView,
  leader: ReplicaId | undefined,
): ModeFault | undefined {
  if (!isFaultCommand(command) || isRepair(command)) return undefined;
  const { kind } = command;
  if (leader === undefined) return { kind };
  if (kind === "partition") {
    const unlisted = replicas.map(({ id }) => id).filter((id) => !command.groups.flat().includes(id));
    const side = command.groups.find((group) => group.includes(leader)) ?? unlisted;
    return { kind, atLeader: side.filter(isReplica).length };
  }
  const targets = kind === "cut" ? [command.from, command.to] : "replicaId" in command ? [command.replicaId] : [];
  return { kind, atLeader: Number(targets.includes(leader)) };
}
