/** Describes commands and timeline marks in a sharded cluster, naming machines and shards instead of replicas. */

import type { Micros } from "../../../base/units.ts";
import { shardName } from "../../../model/protocol/shards/shards.ts";
import { nameAsMachines, withShownNames } from "../../names/shownNames.ts";
import { selectHasController } from "../../store/clusterKind.ts";
import type { LaneMark, RunState } from "../../store/runState.ts";
import type { RoutedCommand } from "../../store/shards/machineCommands.ts";
import type { ShardSelection } from "../../store/shards/shardSelection.ts";
import { formatBranchName, type NarrationContext } from "../events/commandText.ts";
import { describeEvent } from "../events/eventText.ts";

function withShardName(shard: number | undefined, text: string): string {
  return shard === undefined ? text : `Shard ${shardName(shard)}: ${text}`;
}

/** Names a command for the branch list. In a sharded cluster the name includes the machine or shard. */
export function formatRoutedCommandName(
  { sharded }: ShardSelection,
  { command, shard }: RoutedCommand,
  at: Micros,
  context: NarrationContext,
): string {
  if (sharded === undefined || command.kind === "write") return formatBranchName(command, at, context);
  const describe = (): string => formatBranchName(command, at, { ...context, leaderships: [], isSharded: true });
  return shard === undefined ? nameAsMachines(describe) : withShardName(shard, describe());
}

export function describeTimelineMark({ event, description, clusterWide }: LaneMark, context: NarrationContext): string {
  if (clusterWide === undefined)
    return description === undefined ? describeEvent(event, context) : withShownNames(description);
  const { shard, isAimed } = clusterWide;
  const describe = (): string =>
    isAimed ? "The script targeted a machine" : describeEvent(event, { ...context, leaderships: [], isSharded: true });
  return shard === undefined ? nameAsMachines(describe) : withShardName(shard, describe());
}

/** Describes the cluster-wide mark at time `at`. If there is none, prefixes `text` with the visible shard. */
export function describeShardedKeyEvent(
  at: Micros,
  text: string,
  state: Pick<RunState, "allShards" | "sharded" | "config">,
): string {
  const { allShards, sharded } = state;
  const mark = allShards?.marks.find((candidate) => candidate.at === at);
  return mark === undefined
    ? withShardName(sharded?.selectedShard, text)
    : describeTimelineMark(mark, { leaderships: [], hasController: selectHasController(state) });
}
