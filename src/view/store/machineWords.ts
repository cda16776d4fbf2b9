/** Commands and marks in words, for a store of shards: they name machines and shards in place of replicas. */
import type { Micros } from "../../base/units.ts";
import { shardName } from "../../model/protocol/shards.ts";
import { commandName, type WordContext } from "./commandWords.ts";
import type { PlacedCommand } from "./machineCommands.ts";
import type { LaneMark, RunFacts } from "./runFacts.ts";
import type { ShownShard } from "./shownShard.ts";
import { sentenceOf } from "./words.ts";

/** The sentence with the names of machines in place of those of replicas: `m2` for `r2`. */
function withMachineNames(sentence: string): string {
  return sentence.replace(/\br(?=\d+\b)/g, "m");
}

function inShard(shard: number | undefined, words: string): string {
  return shard === undefined ? words : `Shard ${shardName(shard)}: ${words}`;
}

/** The name of a person's command for the list of branches. In a store of shards it tells the machine or the shard. */
export function nameOfGiven(
  { store }: ShownShard,
  { command, shard }: PlacedCommand,
  at: Micros,
  context: WordContext,
): string {
  if (store === undefined || command.kind === "write") return commandName(command, at, context);
  const name = commandName(command, at, { ...context, leaderships: [] });
  return shard === undefined ? withMachineNames(name) : inShard(shard, name);
}

/** The description of a mark on the time axis. */
export function markWords({ event, words, ofStore }: LaneMark, context: WordContext): string {
  if (ofStore === undefined) return words ?? sentenceOf(event, context);
  const { shard, isAimed } = ofStore;
  const done = isAimed ? "The story struck a machine" : withMachineNames(sentenceOf(event, { leaderships: [] }));
  return inShard(shard, done);
}

/** The words for a turning point: what was done to machines then, or else those about the shard that is shown. */
export function turnInStore(
  at: Micros,
  words: string,
  { allShards, store }: Pick<RunFacts, "allShards" | "store">,
): string {
  const mark = allShards?.marks.find((one) => one.at === at);
  return mark === undefined ? inShard(store?.shown, words) : markWords(mark, { leaderships: [] });
}
