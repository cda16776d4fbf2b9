/** The machines of a sharded cluster. Their faults and partitions also apply to replicas that arrive later. */
import { type Address, MAX_REPLICAS, type ReplicaId, replicaId } from "../../base/ids.ts";
import { addTime, type Micros, NEVER, ZERO } from "../../base/units.ts";
import { recordFault } from "../cluster/activeFaults.ts";
import { listExitedServers } from "../cluster/emptiedServers.ts";
import { conditionsAfter, lyingDiskDelay, validateStatus } from "../cluster/faults.ts";
import { applyPartitionCommand } from "../cluster/partitionCommands.ts";
import { problem } from "../cluster/valueChecks.ts";
import type { ActiveFault, EmptiedServers } from "../cluster/world.ts";
import { isDisconnected, type Network, replaceDisconnections } from "../network/network.ts";
import type { Command, CommandProblem, FaultIds } from "../protocol/commands.ts";
import { FAULTS, type FaultKind, hasEffect } from "../protocol/faults/faultTable.ts";
import { type FaultConditions, HEALTHY } from "../protocol/replication/step.ts";
import type { PlacementTable } from "../protocol/shards/placementTable.ts";
import { type MachineId, machineName, sideToJoin, withMachine } from "../protocol/shards/shards.ts";
import type { ShardedConfig } from "./lazyFactory.ts";
import { clearWork, createProcessor, type Processor } from "./machineLoad.ts";

interface ShardedMachine {
  readonly id: MachineId;
  readonly processor: Processor;
  isUp: boolean;
  /** True while the machine is being drained. It is removed once its last replica has left. */
  isLeaving: boolean;
  /** The machine's faults, which apply to every replica on it. */
  conditions: FaultConditions;
  /** Time at which the machine's pause ends; {@link NEVER} if the user has to end it. */
  pausedUntil: Micros;
  /** How long a lying disk delays its writes; undefined for an honest disk. */
  lyingFor: Micros | undefined;
}

/** A machine that starts at time `at` and has no faults. */
export function createMachine(id: MachineId, at: Micros): ShardedMachine {
  const processor = createProcessor(at);
  return { id, processor, isUp: true, isLeaving: false, conditions: HEALTHY, pausedUntil: ZERO, lyingFor: undefined };
}

export interface MachinesState {
  config: ShardedConfig;
  readonly now: Micros;
  /** The machines, in the order of their numbers. */
  machines: readonly ShardedMachine[];
  /** The highest number of a machine so far. No number is given twice. */
  lastMachine: number;
  /** The partitions between machines and clients. This network has no links of its own. */
  readonly network: Network;
  /** The faults in force on the machines, in the order in which they began. */
  activeFaults: readonly ActiveFault[];
  emptied?: EmptiedServers;
  /** The machine of each replica. */
  readonly table: PlacementTable;
}

/** Adds a machine. During a partition it joins one side, unless the partition already lists it. */
export function admitMachine(state: MachinesState): void {
  const { network, machines } = state;
  const id = replicaId(state.lastMachine + 1);
  const machineIds = machines.map((machine) => machine.id);
  const isNamed = network.groups.some((group) => group.includes(id));
  const [neighbour = id] = isNamed ? [] : sideToJoin(network.groups, machineIds);
  const withNewMachine = (group: readonly Address[]) =>
    group.includes(neighbour) && !isNamed ? [...group, id] : group;
  const partitions = network.partitions.map((division) => ({
    ...division,
    groups: division.groups.map(withNewMachine),
  }));
  replaceDisconnections(network, { ...network, partitions });
  const running = machines.filter(({ isUp, isLeaving }) => isUp && !isLeaving).map((machine) => machine.id);
  state.config = { ...state.config, shards: withMachine(state.config.shards, id, running) };
  state.lastMachine = id;
  state.machines = [...machines, createMachine(id, state.now)];
}

/** True if both machines are up and connected in both directions. */
export function canReach(state: Pick<MachinesState, "machines" | "network">, from: MachineId, to: MachineId): boolean {
  const isUp = [from, to].every((id) => machineOf(state, id)?.isUp === true);
  return isUp && !isDisconnected(state.network, from, to) && !isDisconnected(state.network, to, from);
}

export function machineOf({ machines }: Pick<MachinesState, "machines">, id: MachineId): ShardedMachine | undefined {
  return machines.find((machine) => machine.id === id);
}

export function isPaused({ conditions, pausedUntil }: ShardedMachine, now: Micros): boolean {
  return conditions.paused && pausedUntil > now;
}

export function hostsReplicas(table: PlacementTable, id: MachineId): boolean {
  return table.some((hosts) => hosts.includes(id));
}

/** True if a machine has capacity for another replica, counting the replicas that are moving to it. */
export function hasCapacity(
  state: MachinesState & { readonly moves: readonly { to: MachineId }[] },
  id: MachineId,
): boolean {
  const { room = Number.POSITIVE_INFINITY } = state.config.shards;
  return [...state.table.flat(), ...state.moves.map(({ to }) => to)].filter((machine) => machine === id).length < room;
}

function validateProcessCommand(state: MachinesState, id: ReplicaId, kind: FaultKind): CommandProblem | undefined {
  const machine = machineOf(state, id);
  const name = machineName(id);
  if (machine === undefined) return problem("replicaId", `There is no ${name} in this cluster.`);
  const status = machine.isUp ? (isPaused(machine, state.now) ? "paused" : "up") : "down";
  return validateStatus(name, status, FAULTS[kind].from);
}

/** The reason why a machine cannot be removed now; undefined if it can. */
function validateMachineRemoval(state: MachinesState, id: MachineId): CommandProblem | undefined {
  const machine = machineOf(state, id);
  const name = machineName(id);
  const { replicaCount } = state.config.cluster;
  if (machine === undefined) return problem("machine", `There is no ${name} in this cluster.`);
  if (machine.isLeaving) return problem("machine", `${name} is already being removed.`);
  if (!machine.isUp && hostsReplicas(state.table, id) && !listExitedServers(state).includes(id))
    return problem("machine", `${name} is down. Restart or wipe it first, so that its replicas can move.`);
  const remainingCount = state.machines.filter(({ isLeaving }) => !isLeaving).length - 1;
  if (remainingCount < replicaCount) {
    return problem("machine", `Too few machines would remain: each shard needs ${replicaCount}. Add a machine first.`);
  }
  const { count, room = count } = state.config.shards;
  if (remainingCount * room >= count * replicaCount) return undefined;
  return problem("machine", `The other machines have no capacity for the replicas on ${name}. Add a machine first.`);
}

/** Validates `command` against the machines' state, regardless of their replicas. */
export function validateMachineCommand(state: MachinesState, command: Command): CommandProblem | undefined {
  if (command.kind === "removeMachine") return validateMachineRemoval(state, command.machine);
  if (command.kind === "addMachine" && state.lastMachine >= MAX_REPLICAS) {
    return problem("machine", `A run can use at most ${MAX_REPLICAS} machines, including removed ones.`);
  }
  return "replicaId" in command ? validateProcessCommand(state, command.replicaId, command.kind) : undefined;
}

/** Applies a valid command to the machines and their partitions. */
export function recordOnMachines(state: MachinesState, command: Command, { starts, ends }: FaultIds): void {
  const { now } = state;
  applyPartitionCommand(state, command, { starts, ends });
  if (ends === undefined) recordFault(state, command, starts);
  if (!("replicaId" in command)) return;
  const machine = machineOf(state, command.replicaId);
  if (machine === undefined) return;
  machine.conditions = conditionsAfter(machine.conditions, command, state);
  if (hasEffect(command, "stop", "start")) {
    clearWork(machine.processor, now, machine.isUp);
    machine.isUp = hasEffect(command, "start");
  }
  if (command.kind === "pause") machine.pausedUntil = command.lasts === undefined ? NEVER : addTime(now, command.lasts);
  if (command.kind === "disk") machine.lyingFor = lyingDiskDelay(command);
}
