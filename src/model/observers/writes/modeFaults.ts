/** Describes the faults that a replication mode meets, so that a view can tell whether two modes met the same. */

import { isReplica, type ReplicaId } from "../../../base/ids.ts";
import type { ClusterView } from "../../cluster/observer.ts";
import type { Command } from "../../protocol/commands.ts";
import type { RunConfig } from "../../protocol/config/config.ts";
import { isFaultCommand, isRepair } from "../../protocol/faults/faultTable.ts";
import { estimateSlowLoad } from "../../protocol/faults/slowdown.ts";
import type { ModeFault } from "../../protocol/writes/modeCounts.ts";
import { hasOngoingFault } from "../requests/requestAccount.ts";

/** The fields that say where a command strikes. Two modes may meet the same fault on different replicas. */
const TARGET_FIELDS = ["replicaId", "member", "groups", "from", "to"];

/** Seconds of work per second. Above 1, a slow replica falls further and further behind. */
const LOAD_LEVELS = [0, 0.25, 0.5, 1, 2, 4, 8, 16];

function nameFault(command: Command, config: RunConfig, leader: ReplicaId | undefined): string {
  // The same overload takes another factor in each kind of cluster, so slowdowns match if they have a similar load.
  if (command.kind === "slow" && !isRepair(command)) {
    const load = estimateSlowLoad(config, command.factor, command.replicaId === leader);
    return `slow, load ${LOAD_LEVELS.findLast((level) => load >= level)}`;
  }
  return Object.entries(command)
    .flatMap(([field, value]) =>
      TARGET_FIELDS.includes(field) ? [] : field === "kind" ? value : JSON.stringify(value),
    )
    .join(" ");
}

/** Undefined for a command that is neither a fault nor a repair. `leader` is the replica that led last, if any. */
export function describeModeFault(
  command: Command,
  { replicas, config }: ClusterView,
  leader: ReplicaId | undefined,
): ModeFault | undefined {
  if (!isFaultCommand(command) && command.kind !== "setLink" && command.kind !== "setNetwork") return undefined;
  const name = nameFault(command, config, leader);
  if (leader === undefined) return { name };
  if (command.kind === "partition") {
    const unlisted = replicas.map(({ id }) => id).filter((id) => !command.groups.flat().includes(id));
    const side = command.groups.find((group) => group.includes(leader)) ?? unlisted;
    return { name, leaderSide: side.filter(isReplica).length };
  }
  const targets = "from" in command ? [command.from, command.to] : "replicaId" in command ? [command.replicaId] : [];
  return { name, leaderSide: Number(targets.includes(leader)) };
}

/** True if a fault is in effect, which a mode that begins now would inherit. */
export function hasInheritedFault(cluster: ClusterView): boolean {
  return hasOngoingFault(cluster) || cluster.activeFaults.some(({ fault }) => !isRepair(fault));
}
