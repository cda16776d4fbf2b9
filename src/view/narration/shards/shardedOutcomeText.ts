/** Says what came of the last command in the overview of all shards, as `../outcomeText.ts` does for one cluster. */

import type { TimedCommand } from "../../../model/protocol/commands.ts";
import { machineName, shardName } from "../../../model/protocol/shards/shards.ts";
import { formatList } from "../../store/format.ts";
import type { RunState } from "../../store/runState.ts";
import { spellQuantity } from "../storyPhrases.ts";

const MAX_NAMED_LEADERS = 3;

function describeRepair({ command, shard }: TimedCommand): string | undefined {
  // A command to one shard names a replica, not a machine.
  if (shard !== undefined) return undefined;
  if (command.kind === "heal") return "The partition has healed.";
  if (command.kind === "restart" || command.kind === "resume") return `${machineName(command.replicaId)} is back.`;
  if (command.kind !== "restartController" && command.kind !== "resumeController") return undefined;
  return command.member === undefined ? "The controller is back." : `Member #${command.member} is back.`;
}

export function describeShardedOutcome({ sharded, allShards, virtualNow }: RunState): string | undefined {
  const last = sharded?.commands.findLast(({ at }) => at <= virtualNow);
  if (last === undefined) return undefined;
  const takeovers = (allShards?.leaders ?? []).flatMap((leaderships, shard) => {
    const newest = leaderships.findLast(({ from }) => from > last.at && from <= virtualNow);
    return newest === undefined ? [] : `${shardName(shard)} by ${machineName(newest.machine)}`;
  });
  const takeoverText =
    takeovers.length > MAX_NAMED_LEADERS
      ? `Other machines took over ${spellQuantity(takeovers.length, "shard")}.`
      : `Shard ${formatList(takeovers).replace(" by ", " was taken over by ")}.`;
  return [describeRepair(last) ?? [], takeovers.length === 0 ? [] : takeoverText].flat().join(" ") || undefined;
}
