/** Finds out whether a command for machines, or for the whole sharded cluster, would have an effect now. */
import { explainUnsupportedCommand } from "../cluster/unsupportedCommands.ts";
import { validateCommand } from "../cluster/validateCommand.ts";
import type { Command, CommandProblem } from "../protocol/commands.ts";
import { commandForShard } from "./commandTranslation.ts";
import { validateMachineCommand } from "./machines.ts";
import { validateRollingRestart } from "./rollingRestart.ts";
import type { ShardedWorld } from "./state.ts";

/** For each shard that `command` concerns, the reason why it cannot carry the command out now, if there is one. */
export function listShardProblems(sharded: ShardedWorld, command: Command): readonly (CommandProblem | undefined)[] {
  return sharded.clusters.flatMap((cluster, index) => {
    const shardCommand = commandForShard(sharded, command, index);
    return shardCommand === undefined ? [] : [validateCommand(cluster, shardCommand)];
  });
}

/** The reason why `command` would have no effect now; undefined if it would have one. */
export function findCommandProblem(sharded: ShardedWorld, command: Command): CommandProblem | undefined {
  const { state } = sharded;
  if (command.kind === "setNprobe" || command.kind === "setRouting" || command.kind === "setGameDay")
    return explainUnsupportedCommand(state.config, command);
  if (command.kind === "restartAll" || command.kind === "cancelOrder")
    return explainUnsupportedCommand(state.config, command) ?? validateRollingRestart(state, command);
  // Report the machine's problem first, because users deal with machines rather than their replicas.
  return (
    validateMachineCommand(state, command) ??
    listShardProblems(sharded, command).find((problem) => problem !== undefined)
  );
}
