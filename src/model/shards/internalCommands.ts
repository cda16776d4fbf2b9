/** Executes the commands that a sharded cluster gives itself. They are not recorded, because a replay derives them again. */
import { assertDefined } from "../../base/assert.ts";
import { executeCommand } from "../cluster/applyCommand.ts";
import { validateCommand } from "../cluster/validateCommand.ts";
import { hasDisconnection } from "../network/network.ts";
import type { CommandSource } from "../protocol/events/events.ts";
import { findCommandProblem } from "./commandProblems.ts";
import { commandForShard } from "./commandTranslation.ts";
import { applyToMachines, settleMachines } from "./rebalancing.ts";
import { checkWaitingSoon } from "./replicaMove.ts";
import type { InternalCommand, ShardedWorld, ShardLifecycle } from "./state.ts";

export function isPossible(sharded: ShardedWorld, { command, shard }: InternalCommand): boolean {
  if (shard === undefined) return findCommandProblem(sharded, command) === undefined;
  return validateCommand(assertDefined(sharded.clusters[shard], "a shard"), command) === undefined;
}

/** The command must be possible. */
export function runInternalCommand(
  sharded: ShardedWorld,
  { command, shard: targetShard, starts, ends }: InternalCommand,
  source: CommandSource,
): readonly ShardLifecycle[] {
  const endsPartition = ends !== undefined && command.kind === "heal";
  const shardCommands = sharded.clusters.map(({ network }, shard) => {
    if (targetShard !== undefined) return shard === targetShard ? command : undefined;
    return endsPartition && !hasDisconnection(network, ends) ? undefined : commandForShard(sharded, command, shard);
  });
  const machineRequests = targetShard === undefined ? applyToMachines(sharded, command, { starts, ends }, source) : [];
  // The machines keep track of their own overlapping faults, so a shard is only told the result.
  const origin = { by: source, starts, ends: endsPartition || targetShard !== undefined ? ends : undefined };
  const lifecycleRequests = sharded.clusters.flatMap((cluster, shard) => {
    const shardCommand = shardCommands[shard];
    return shardCommand === undefined ? [] : { shard, requests: executeCommand(cluster, shardCommand, origin) };
  });
  checkWaitingSoon(sharded.state);
  settleMachines(sharded);
  return [...machineRequests, ...lifecycleRequests];
}
