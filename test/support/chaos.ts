/**
 * Seeded fault schedules with crashes, partitions, bad links and leadership transfers. The schedule is independent of
 * the replication mode, and ends by healing everything so that the cluster can converge.
 */
import { assertDefined } from "../../src/base/assert.ts";
import { type Address, clientIds, type ReplicaId, replicaIds } from "../../src/base/ids.ts";
import {
  nextBetween,
  nextChance,
  nextFraction,
  type RngState,
  randomIntBelow,
  rngStream,
  StreamKind,
} from "../../src/base/rng.ts";
import { addTime, type Micros, millis, ZERO } from "../../src/base/units.ts";
import type { Command, TimedCommand } from "../../src/model/protocol/commands.ts";
import type { LinkQuality, ReplicationMode } from "../../src/model/protocol/config/config.ts";
import { DEFAULT_NETWORK } from "../../src/model/protocol/config/defaults.ts";
import { chooseLongestTimeout, drawFaultSpacing } from "./faultSpacing.ts";

export interface ChaosOptions {
  readonly replicaCount: number;
  readonly clients: number;
  /**
   * When the faults stop and recovery starts. A fuzzer gives a number of faults, which are spaced widely. A test that
   * needs an eventful run of a fixed length gives a time, and gets only short waits.
   */
  readonly until: Micros | { readonly faults: number };
  /** Also switches among these modes at random. */
  readonly modes?: readonly ReplicationMode[];
}

interface Plan {
  readonly rng: RngState;
  readonly replicas: readonly ReplicaId[];
  readonly members: readonly Address[];
  readonly dead: Set<ReplicaId>;
  readonly overridden: Map<string, readonly [Address, Address]>;
}

/** Picks one of `choices` uniformly at random. */
export function pick<T>(rng: RngState, choices: readonly T[]): T {
  return assertDefined(choices[randomIntBelow(rng, choices.length)], "a choice");
}

function crash(plan: Plan): Command | undefined {
  const up = plan.replicas.filter((id) => !plan.dead.has(id));
  if (up.length === 0) return undefined;
  const replicaId = pick(plan.rng, up);
  plan.dead.add(replicaId);
  return { kind: "crash", replicaId };
}

function restart(plan: Plan): Command | undefined {
  if (plan.dead.size === 0) return undefined;
  const replicaId = pick(plan.rng, [...plan.dead]);
  plan.dead.delete(replicaId);
  return { kind: "restart", replicaId };
}

function partition(plan: Plan): Command {
  const groups: Address[][] = [[], []];
  for (const member of plan.members) assertDefined(groups[randomIntBelow(plan.rng, 2)], "a group").push(member);
  return { kind: "partition", groups: groups.filter((group) => group.length > 0) };
}

function twoReplicas({ rng, replicas }: Plan): readonly [Address, Address] {
  const from = pick(rng, replicas);
  return [
    from,
    pick(
      rng,
      replicas.filter((id) => id !== from),
    ),
  ];
}

function badQuality(rng: RngState): LinkQuality {
  const low = millis(nextBetween(rng, 1, 20));
  return {
    latency: { kind: "uniform", low, high: addTime(low, millis(nextBetween(rng, 0, 40))) },
    loss: nextChance(rng, 0.6) ? nextFraction(rng) * 0.25 : 0,
    duplication: nextChance(rng, 0.5) ? nextFraction(rng) * 0.3 : 0,
    reordering: nextChance(rng, 0.5) ? nextFraction(rng) : 0,
  };
}

function setLink(plan: Plan): Command {
  const [from, to] = twoReplicas(plan);
  plan.overridden.set(`${from}-${to}`, [from, to]);
  return { kind: "setLink", from, to, quality: badQuality(plan.rng) };
}

function cut(plan: Plan): Command {
  const [from, to] = twoReplicas(plan);
  return { kind: "cut", from, to };
}

/** The thresholds are cumulative percentages. */
function pickFault(plan: Plan): Command | undefined {
  const choice = randomIntBelow(plan.rng, 100);
  if (choice < 18) return crash(plan);
  if (choice < 42) return restart(plan);
  if (choice < 58) return partition(plan);
  if (choice < 68) return cut(plan);
  if (choice < 78) return { kind: "setNetwork", quality: badQuality(plan.rng) };
  if (choice < 84) return setLink(plan);
  return { kind: "heal" };
}

/** Clears every fault and stops the workload, so that the logs can converge. */
function recovery(plan: Plan, at: Micros): readonly TimedCommand[] {
  const commands: Command[] = [
    { kind: "heal" },
    { kind: "setNetwork", quality: DEFAULT_NETWORK.quality },
    ...[...plan.overridden.values()].map(([from, to]): Command => ({ kind: "setLink", from, to, quality: undefined })),
    ...[...plan.dead].map((replicaId): Command => ({ kind: "restart", replicaId })),
    { kind: "setRates", rates: { writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 } },
  ];
  return commands.map((command) => ({ at, command }));
}

/** The fault schedule for `seed`, including the final recovery. */
export function chaosCommands(seed: number, options: ChaosOptions): readonly TimedCommand[] {
  const { replicaCount, clients, until, modes = [] } = options;
  const replicas = replicaIds(replicaCount);
  const plan: Plan = {
    rng: rngStream(seed, StreamKind.faults),
    replicas,
    members: [...replicas, ...clientIds(clients)],
    dead: new Set(),
    overridden: new Map(),
  };
  const switches = rngStream(seed, StreamKind.faults, 1);
  const handovers = rngStream(seed, StreamKind.faults, 2);
  const commands: TimedCommand[] = [];
  const isTimed = typeof until === "number";
  const drawWait = () =>
    isTimed ? millis(nextBetween(plan.rng, 20, 700)) : drawFaultSpacing(plan.rng, chooseLongestTimeout(seed));
  // The first fault may come before the first election.
  for (let at = ZERO, faults = 0; ; faults += 1) {
    at = addTime(at, drawWait());
    if (isTimed ? at >= until : faults === until.faults) return [...commands, ...recovery(plan, isTimed ? until : at)];
    const command = pickFault(plan);
    if (command !== undefined) commands.push({ at, command });
    if (nextChance(handovers, 0.2)) {
      commands.push({ at, command: { kind: "transfer", replicaId: pick(handovers, replicas) } });
    }
    if (modes.length > 0 && nextChance(switches, 0.5)) {
      commands.push({ at, command: { kind: "setMode", mode: pick(switches, modes) } });
    }
  }
}
