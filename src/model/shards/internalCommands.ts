/** Executes the commands that a sharded cluster gives itself. They are not recorded, because a replay derives them again. */
import { present } from "../../base/assert.ts";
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
  return validateCommand(present(sharded.clusters[shard], "a shard"), command) === undefined;
}

/** The command must be possible. */
export function runInternalCommand(
  sharded: ShardedWorld,
  { command, shard: only, starts, ends }: InternalCommand,
  by: CommandSource,
): readonly ShardLifecycle[] {
  const endsCut = ends !== undefined && command.kind === "heal";
  const given = sharded.clusters.map(({ network }, shard) => {
    if (only !== undefined) return shard === only ? command : undefined;
    return endsCut && !hasDisconnection(network, ends) ? undefined : commandForShard(sharded, command, shard);
  });
  const moved = only === undefined ? applyToMachines(sharded, command, { starts, ends }, by) : [];
  // The machines keep track of their own overlapping faults, so a shard is only told the result.
  const origin = { by, starts, ends: endsCut || only !== undefined ? ends : undefined };
  const orders = sharded.clusters.flatMap((cluster, shard) => {
    const own = given[shard];
    return own === undefined ? [] : { shard, orders: executeCommand(cluster, own, origin) };
  });
  checkWaitingSoon(sharded.state);
  settleMachines(sharded);
  return [...moved, ...orders];
}
