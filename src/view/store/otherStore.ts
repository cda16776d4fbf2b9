/**
 * Makes the inputs of a run that repeats another run in a store of shards, or the run of such a store in a single
 * cluster. No database can change between the two while it runs. `view/page/changeShards.ts` opens the run.
 */
import { isClient, replicaIds } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import { isAboutMembers, isForOneShard, type TimedCommand } from "../../model/protocol/commands.ts";
import { MAX_INTERFACE_REPLICAS } from "../../model/protocol/config.ts";
import type { RunInputs } from "../../model/protocol/session.ts";
import { DEFAULT_SHARDS, PAGE_HEALS_AFTER, type ShardsConfig, shardName } from "../../model/protocol/shards.ts";
import { withRemainingMembers } from "./machineCommands.ts";
import { amongFirst, networkAmong } from "./runChange.ts";

/** Kinds of commands for a single message or request, which does not exist in another run. */
const SINGLE: ReadonlySet<TimedCommand["command"]["kind"]> = new Set(["message", "retry"]);

const OF_STORES: ReadonlySet<TimedCommand["command"]["kind"]> = new Set([
  "addMachine",
  "removeMachine",
  "setNprobe",
  "setRouting",
  "setAskAgain",
]);

/** Kinds of orders that both take. Without other orders, only a restart can be called off. */
const OF_RESTARTS: ReadonlySet<TimedCommand["command"]["kind"]> = new Set(["restartAll", "cancelOrder"]);

/** The commands that the new run repeats: all up to `at`, and later ones of the script. */
function told({ commands }: RunInputs, at: Micros): readonly TimedCommand[] {
  return commands.filter((timed) => (timed.script === true || timed.at <= at) && !SINGLE.has(timed.command.kind));
}

/** The reason why a run's cluster cannot become a store of shards; undefined when it can. */
export function whyNotInShards({ config }: RunInputs): string | undefined {
  if (config.cluster.regions.length > 0) return "A store of shards has no regions yet.";
  return config.cluster.replicaCount > MAX_INTERFACE_REPLICAS
    ? `A store of shards has up to ${MAX_INTERFACE_REPLICAS} machines on the page: fewer than a shard would have copies.`
    : undefined;
}

/** The reason why a store of shards cannot repeat the commands of a run; undefined when it can. */
export function whyNotRepeated({ commands }: RunInputs): string | undefined {
  const kinds = new Set(commands.map(({ command }) => (command.kind === "aimed" ? command.verb : command).kind));
  if (kinds.has("distance")) return "Machines cannot be moved away.";
  if (kinds.has("reembed")) return "A store cannot change its embedding model yet.";
  if (commands.some(({ command }) => isAboutMembers(command) && !OF_RESTARTS.has(command.kind))) {
    return "A store takes no orders that add or remove servers.";
  }
  return kinds.has("setGameDay") ? "A store has no game day yet." : undefined;
}

/** The settings of the store of shards that is suggested for this number of copies. */
function shardsFor(replicaCount: number): ShardsConfig {
  return { ...DEFAULT_SHARDS, machines: Math.max(DEFAULT_SHARDS.machines, replicaCount), healAfter: PAGE_HEALS_AFTER };
}

/**
 * The run in a store of shards. Commands for r2 are now for the machine m2; those for one copy are for shard A. If the
 * store cannot repeat all of them it gets none, since the rest would tell another story.
 */
export function inShards(inputs: RunInputs, at: Micros): RunInputs {
  const shards = shardsFor(inputs.config.cluster.replicaCount);
  const machines = replicaIds(shards.machines);
  const repeated = whyNotRepeated(inputs) === undefined ? told(inputs, at) : [];
  const commands = repeated.map((timed): TimedCommand => {
    const { command } = timed;
    if (isForOneShard(command)) return { ...timed, shard: 0 };
    if (command.kind !== "partition" || command.groups.length < 2) return timed;
    return { ...timed, command: { ...command, groups: withRemainingMembers(command.groups, machines) } };
  });
  return { ...inputs, config: { ...inputs.config, shards }, commands };
}

/** The run with the other rule for distributing items. If similar items are together, a search asks one shard only. */
export function dealtOtherwise(inputs: RunInputs, at: Micros): RunInputs {
  const run = inStore(inputs, at, ({ nprobe: _, ...shards }) =>
    shards.by === "nearness" ? { ...shards, by: "hash" } : { ...shards, by: "nearness", nprobe: 1 },
  );
  return { ...run, commands: run.commands.filter(({ command }) => command.kind !== "setNprobe") };
}

/** The run in a store with other settings. */
function inStore(inputs: RunInputs, at: Micros, change: (shards: ShardsConfig) => ShardsConfig): RunInputs {
  const { config } = inputs;
  const shards = change(config.shards ?? shardsFor(config.cluster.replicaCount));
  return { ...inputs, config: { ...config, shards }, commands: told(inputs, at) };
}

/** The run in a store that replaces lost copies after `healAfter`; with undefined, never. */
export function healedAfter(inputs: RunInputs, at: Micros, healAfter: Micros | undefined): RunInputs {
  return inStore(inputs, at, ({ healAfter: _, ...shards }) =>
    healAfter === undefined ? shards : { ...shards, healAfter },
  );
}

/** The run in a store with `count` zones of neighbouring machines; with 0, without zones. */
export function inZones(inputs: RunInputs, at: Micros, count: number): RunInputs {
  return inStore(inputs, at, ({ zones: _, ...shards }) => {
    const all = replicaIds(shards.machines);
    const zones = Array.from({ length: count }, (_zone, zone) => ({
      name: shardName(zone).toLowerCase(),
      machines: all.filter((_id, slot) => Math.floor((slot * count) / all.length) === zone),
    }));
    return count === 0 ? shards : { ...shards, zones };
  });
}

/** The command for one cluster of `count` replicas; undefined for a machine that is missing there, or another shard. */
function inGroup({ command, shard }: TimedCommand, count: number): TimedCommand["command"] | undefined {
  if ((shard ?? 0) !== 0 || OF_STORES.has(command.kind)) return undefined;
  if (command.kind === "write" && command.to !== undefined && command.to > count) {
    const { to: _, ...write } = command;
    return write;
  }
  if (command.kind === "restartAll") {
    const { byZone: _, ...restart } = command;
    return restart;
  }
  const kept = amongFirst(command, count);
  return kept?.kind === "partition" && kept.groups.flat().every(isClient) ? undefined : kept;
}

/** The run of a store of shards, repeated in a single cluster that holds all items. */
export function inOneGroup(inputs: RunInputs, at: Micros): RunInputs {
  const { shards: _, ...config } = inputs.config;
  const network = networkAmong(config.network, config.cluster.replicaCount);
  const commands = told(inputs, at).flatMap((timed): readonly TimedCommand[] => {
    const command = inGroup(timed, config.cluster.replicaCount);
    const { shard: _one, original: _was, ...kept } = timed;
    return command === undefined ? [] : [{ ...kept, command }];
  });
  return { ...inputs, config: { ...config, network }, commands };
}
