/**
 * Resolves a command's symbolic target to a machine: the leader, a random machine or an earlier command's target. The
 * result depends only on the run's state, so a replay finds the same machine.
 */
import { slotOf } from "../../base/ids.ts";
import { randomIntBelow } from "../../base/rng.ts";
import { liveLeader } from "../cluster/world.ts";
import type { Command, SelectorCommand } from "../protocol/commands.ts";
import { type ClusterKind, kindOfCluster } from "../protocol/config/config.ts";
import type { UntargetedCommand } from "../protocol/faults/faultTable.ts";
import type { LeaderMachines } from "../protocol/shards/placement.ts";
import { machinesOfShard } from "../protocol/shards/placementTable.ts";
import type { MachineId } from "../protocol/shards/shards.ts";
import type { ShardedWorld } from "./state.ts";

type CommandPredicate = (command: Command) => boolean;

/**
 * Returns the command with its selector resolved to a machine, or unchanged if it has no selector or nothing matches.
 */
export function resolveMachineTarget(
  sharded: ShardedWorld,
  command: Command | SelectorCommand,
  isOpen: CommandPredicate,
): Command | SelectorCommand {
  if (command.kind !== "aimed") return command;
  const { aim, label, verb, was } = command;
  const { selectors, config } = sharded.state;
  const { targetByLabel } = selectors;
  const machine =
    aim === "same"
      ? targetByLabel.get(label)
      : aim === "random"
        ? pickRandomMachine(sharded, verb, isOpen)
        : LEADER_RESOLVERS[kindOfCluster(config.cluster)](sharded, was);
  if (machine === undefined) {
    targetByLabel.delete(label);
    return command;
  }
  targetByLabel.set(label, machine);
  return { ...verb, replicaId: machine };
}

/** A random machine among those on which `action` is possible now; undefined if there is none. */
function pickRandomMachine(
  { state }: ShardedWorld,
  action: UntargetedCommand,
  isOpen: CommandPredicate,
): MachineId | undefined {
  const validTargets = state.machines.filter(({ id }) => isOpen({ ...action, replicaId: id }));
  return validTargets.length === 0
    ? undefined
    : validTargets[randomIntBelow(state.selectors.rng, validTargets.length)]?.id;
}

/** For each shard, the machine on which its leader runs; undefined if the shard has no leader. */
export function leaderMachinesOf(sharded: ShardedWorld): LeaderMachines {
  return sharded.clusters.map((_, shard) => findLeaderMachine(sharded, shard));
}

export function findLeaderMachine({ clusters, state: { table } }: ShardedWorld, shard: number): MachineId | undefined {
  const cluster = clusters[shard];
  const leader = cluster && liveLeader(cluster);
  return leader && machinesOfShard(table, shard)[slotOf(leader.id)];
}

/** The machine for a command that is aimed at the leader. `was` is the machine that it hit when the user gave it. */
const LEADER_RESOLVERS: Readonly<
  Record<ClusterKind, (sharded: ShardedWorld, previousMachine: MachineId | undefined) => MachineId | undefined>
> = { led: machineWithMostLeaders, leaderless: (sharded, previousMachine) => previousMachine ?? lastWriter(sharded) };

/** The machine on which the most shards have their leader; of several, the machine with the lowest number. */
function machineWithMostLeaders(sharded: ShardedWorld): MachineId | undefined {
  const leaderMachines = leaderMachinesOf(sharded);
  const leaderCounts = sharded.state.machines.map(({ id }) => ({
    id,
    shards: leaderMachines.filter((leaderMachine) => leaderMachine === id).length,
  }));
  const [first] = leaderCounts.sort((a, b) => b.shards - a.shards || a.id - b.id);
  return first === undefined || first.shards === 0 ? undefined : first.id;
}

/** The machine that took the last acknowledged write, in a sharded cluster without leaders. */
function lastWriter({ clusters, state: { table } }: ShardedWorld): MachineId | undefined {
  const stamps = clusters.flatMap(({ items }, shard) => {
    const stamp = items.last?.stamp;
    return stamp === undefined
      ? []
      : [{ at: stamp.at, machine: machinesOfShard(table, shard)[slotOf(stamp.coordinator)] }];
  });
  return stamps.sort((a, b) => b.at - a.at)[0]?.machine;
}
