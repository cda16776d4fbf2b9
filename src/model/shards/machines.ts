/** The machines of a store of shards, with their faults and cuts, which also affect copies that come later. */
import { type Address, MAX_REPLICAS, type ReplicaId, replicaId } from "../../base/ids.ts";
import { after, type Micros, NEVER, ZERO } from "../../base/units.ts";
import { cutOrHeal } from "../cluster/cuts.ts";
import { conditionsAfter, lyingTime } from "../cluster/faults.ts";
import { noteFault } from "../cluster/lasting.ts";
import { problem } from "../cluster/problems.ts";
import type { LastingFault } from "../cluster/world.ts";
import { isCutBetween, type Network, replaceCuts } from "../network/network.ts";
import type { Command, CommandProblem, FaultNumbers } from "../protocol/commands.ts";
import type { Table } from "../protocol/placement.ts";
import { type MachineId, machineName, sideToJoin, withMachine } from "../protocol/shards.ts";
import { type Conditions, HEALTHY } from "../protocol/step.ts";
import type { StoreConfig } from "./maker.ts";
import { clearWork, newProcessor, type Processor } from "./processors.ts";

interface StoreMachine {
  readonly id: MachineId;
  readonly processor: Processor;
  isUp: boolean;
  /** True if the machine is being removed. It is gone once its last copy has left. */
  isLeaving: boolean;
  /** Faults of the machine. Every copy on it has them. */
  conditions: Conditions;
  /** Instant at which the machine's pause ends; {@link NEVER} if a person has to end it. */
  pausedUntil: Micros;
  /** Time by which the machine's disk writes data later than it says; undefined if the disk tells the truth. */
  lyingFor: Micros | undefined;
}

/** A machine that starts at the instant `at` and has no faults. */
export function newMachine(id: MachineId, at: Micros): StoreMachine {
  const processor = newProcessor(at);
  return { id, processor, isUp: true, isLeaving: false, conditions: HEALTHY, pausedUntil: ZERO, lyingFor: undefined };
}

/** The part of a store's state that is about its machines. */
export interface MachinesState {
  config: StoreConfig;
  readonly now: Micros;
  /** The machines, in the order of their numbers. */
  machines: readonly StoreMachine[];
  /** The highest number of a machine so far. No number is given twice. */
  lastMachine: number;
  /** The cuts between machines and clients. This network has no links of its own. */
  readonly network: Network;
  /** The faults in force on the machines, in the order in which they began. */
  lasting: readonly LastingFault[];
  /** The machine of each copy. */
  readonly table: Table;
}

/** Adds a new machine to the store. In a partition it joins one of the sides, unless a side has named it already. */
export function takeIn(state: MachinesState): void {
  const { network, machines } = state;
  const id = replicaId(state.lastMachine + 1);
  const all = machines.map((machine) => machine.id);
  const isNamed = network.groups.some((group) => group.includes(id));
  const [beside = id] = isNamed ? [] : sideToJoin(network.groups, all);
  const joined = (group: readonly Address[]) => (group.includes(beside) && !isNamed ? [...group, id] : group);
  const divisions = network.divisions.map((division) => ({ ...division, groups: division.groups.map(joined) }));
  replaceCuts(network, { ...network, divisions });
  const running = machines.filter(({ isUp, isLeaving }) => isUp && !isLeaving).map((machine) => machine.id);
  state.config = { ...state.config, shards: withMachine(state.config.shards, id, running) };
  state.lastMachine = id;
  state.machines = [...machines, newMachine(id, state.now)];
}

/** True if both machines run and no cut separates them, so that a disk can be sent from one to the other. */
export function reaches(state: Pick<MachinesState, "machines" | "network">, from: MachineId, to: MachineId): boolean {
  const isUp = [from, to].every((id) => machineOf(state, id)?.isUp === true);
  return isUp && !isCutBetween(state.network, from, to) && !isCutBetween(state.network, to, from);
}

export function machineOf({ machines }: Pick<MachinesState, "machines">, id: MachineId): StoreMachine | undefined {
  return machines.find((machine) => machine.id === id);
}

export function isPaused({ conditions, pausedUntil }: StoreMachine, now: Micros): boolean {
  return conditions.paused && pausedUntil > now;
}

/** True if a machine has a copy according to `table`. */
export function hasCopies(table: Table, id: MachineId): boolean {
  return table.some((copies) => copies.includes(id));
}

/** True if a machine may take one more copy, besides those that it has and those that are moving there. */
export function hasRoom(
  state: MachinesState & { readonly moves: readonly { to: MachineId }[] },
  id: MachineId,
): boolean {
  const { room = Number.POSITIVE_INFINITY } = state.config.shards;
  return [...state.table.flat(), ...state.moves.map(({ to }) => to)].filter((machine) => machine === id).length < room;
}

function lifeProblem(state: MachinesState, id: ReplicaId, kind: Command["kind"]): CommandProblem | undefined {
  const machine = machineOf(state, id);
  const name = machineName(id);
  if (machine === undefined) return problem("replicaId", `There is no ${name} in this store.`);
  const paused = isPaused(machine, state.now);
  if (kind === "restart" && machine.isUp) return problem("replicaId", `${name} is running already.`);
  if ((kind === "crash" || kind === "pause" || kind === "resume") && !machine.isUp) {
    return problem("replicaId", `${name} is down already.`);
  }
  if (kind === "pause" && paused) return problem("replicaId", `${name} is paused already.`);
  return kind === "resume" && !paused ? problem("replicaId", `${name} is not paused.`) : undefined;
}

/** The reason why a machine cannot be removed now; undefined if it can. */
function leavingProblem(state: MachinesState, id: MachineId): CommandProblem | undefined {
  const machine = machineOf(state, id);
  const name = machineName(id);
  const { replicaCount } = state.config.cluster;
  if (machine === undefined) return problem("machine", `There is no ${name} in this store.`);
  if (machine.isLeaving) return problem("machine", `${name} is leaving already.`);
  if (!machine.isUp && hasCopies(state.table, id))
    return problem("machine", `${name} is down: restart or wipe it first, for its copies have to move.`);
  const others = state.machines.filter(({ isLeaving }) => !isLeaving).length - 1;
  if (others < replicaCount) {
    return problem("machine", `Each shard has ${replicaCount} copies, and no machine has two of them: none can leave.`);
  }
  const { count, room = count } = state.config.shards;
  if (others * room >= count * replicaCount) return undefined;
  return problem("machine", `The other machines have no room for the copies of ${name}. Add a machine first.`);
}

/** The reason why `command` is impossible for the machines, whatever copies they have; undefined if it is possible. */
export function machineProblem(state: MachinesState, command: Command): CommandProblem | undefined {
  if (command.kind === "removeMachine") return leavingProblem(state, command.machine);
  if (command.kind === "addMachine" && state.lastMachine >= MAX_REPLICAS) {
    return problem("machine", `A store can have had ${MAX_REPLICAS} machines, and this one has.`);
  }
  return "replicaId" in command ? lifeProblem(state, command.replicaId, command.kind) : undefined;
}

/** Records the effect of a command on the machines and on the cuts between them. The command must be possible. */
export function recordOnMachines(state: MachinesState, command: Command, { starts, ends }: FaultNumbers): void {
  const { now } = state;
  cutOrHeal(state, command, { starts, ends });
  const machine = "replicaId" in command ? machineOf(state, command.replicaId) : undefined;
  if (machine === undefined || !("replicaId" in command)) return;
  if (ends === undefined) noteFault(state, command, starts);
  machine.conditions = conditionsAfter(machine.conditions, command, state);
  switch (command.kind) {
    case "crash":
    case "wipe":
    case "restart":
      clearWork(machine.processor, now, machine.isUp);
      machine.isUp = command.kind !== "crash";
      break;
    case "pause":
      machine.pausedUntil = command.lasts === undefined ? NEVER : after(now, command.lasts);
      break;
    case "disk":
      machine.lyingFor = lyingTime(command);
      break;
    default:
  }
}
