/**
 * Injects seeded random faults, weighted to make one kind of violation likely. Targets may depend on the run's state,
 * such as who leads, but are never hard-coded.
 */
import { assertDefined } from "../../src/base/assert.ts";
import { type Address, clientIds, type ReplicaId, replicaIds } from "../../src/base/ids.ts";
import { nextBetween, nextChance, type RngState, randomIntBelow, rngStream, StreamKind } from "../../src/base/rng.ts";
import { addTime, type Micros, maxTime, micros, millis, seconds } from "../../src/base/units.ts";
import type { InlineRun } from "../../src/model/cluster/inlineRun.ts";
import type { Command } from "../../src/model/protocol/commands.ts";
import { chooseLongestTimeout, drawFaultSpacing } from "./faultSpacing.ts";

/** The timing and relative frequency of faults. */
export interface FaultWeights {
  /** The range of most gaps between faults, in milliseconds. */
  readonly gap: readonly [number, number];
  /** Milliseconds that a bounced replica is down. */
  readonly down?: readonly [number, number];
  readonly weights: Partial<Record<FaultKind, number>>;
}

type FaultKind =
  /** A random replica crashes or restarts. */
  | "crash"
  | "restart"
  /** A replica crashes and restarts shortly afterwards. */
  | "bounce"
  | "crashLeader"
  /** A random two-way partition. */
  | "split"
  /** The leader, and perhaps one other, on one side. */
  | "splitLeader"
  /** Successive leaders crash soon after their election, and old leaders return with entries that the others lack. */
  | "succession"
  | "isolate"
  | "heal"
  /** A link fails in one direction. */
  | "cut"
  /** A replica can send but not receive. */
  | "deafen"
  | "deafenLeader"
  | "corrupt"
  /** Slow or lossy links. */
  | "network";

interface Plan {
  readonly run: InlineRun;
  readonly rng: RngState;
  readonly bias: FaultWeights;
  /** Scheduled restarts. */
  readonly due: { readonly at: Micros; readonly replicaId: ReplicaId }[];
}

function pick<T>(rng: RngState, choices: readonly T[]): T | undefined {
  return choices.length === 0 ? undefined : choices[randomIntBelow(rng, choices.length)];
}

function alive({ run }: Plan): readonly ReplicaId[] {
  return run.state.replicas.filter((member) => member.alive).map(({ id }) => id);
}

function leaderOf({ run }: Plan): ReplicaId | undefined {
  const leaders = [...run.replicas.values()].filter(({ role }) => role === "leader");
  return leaders.sort((a, b) => b.currentTerm - a.currentTerm)[0]?.id;
}

function membersOf({ run }: Plan): readonly Address[] {
  const { cluster, workload } = run.state.config;
  return [...replicaIds(cluster.replicaCount), ...clientIds(workload.clients)];
}

function split(plan: Plan, near: readonly Address[]): readonly Command[] {
  const others = membersOf(plan).filter((member) => !near.includes(member));
  return others.length === 0 ? [] : [{ kind: "partition", groups: [near, others] }];
}

function splitLeader(plan: Plan): readonly Command[] {
  const leader = leaderOf(plan);
  if (leader === undefined) return [];
  const others = alive(plan).filter((id) => id !== leader);
  const friend = nextChance(plan.rng, 0.6) ? pick(plan.rng, others) : undefined;
  const clients = clientIds(plan.run.state.config.workload.clients).filter(() => nextChance(plan.rng, 0.6));
  return split(plan, [leader, ...(friend === undefined ? [] : [friend]), ...clients]);
}

function rates(writesPerSecond: number): Command {
  return { kind: "setRates", rates: { writesPerSecond, readsPerSecond: 0, searchesPerSecond: 0 } };
}

function deafen({ run }: Plan, to: ReplicaId | undefined): readonly Command[] {
  const others = replicaIds(run.state.config.cluster.replicaCount).filter((id) => id !== to);
  return to === undefined ? [] : others.map((from): Command => ({ kind: "cut", from, to }));
}

function crash(plan: Plan, replicaId: ReplicaId | undefined, back: boolean): readonly Command[] {
  if (replicaId === undefined) return [];
  const [least, most] = plan.bias.down ?? [1, 60];
  if (back) plan.due.push({ at: addTime(plan.run.state.now, millis(nextBetween(plan.rng, least, most))), replicaId });
  return [{ kind: "crash", replicaId }];
}

function highestLeaderTerm({ run }: Plan): number {
  return Math.max(
    0,
    ...[...run.replicas.values()].map(({ role, currentTerm }) => (role === "leader" ? currentTerm : 0)),
  );
}

function runForRandomMs(plan: Plan, least: number, most: number): void {
  runTo(plan, addTime(plan.run.state.now, millis(nextBetween(plan.rng, least, most))));
}

/** Waits for a leader in a term after `before`, lets it lead briefly, then crashes it and drops its messages. */
function crashNextLeader(plan: Plan, before: number, least: number, most: number): ReplicaId | undefined {
  const { run } = plan;
  const end = addTime(run.state.now, seconds(3));
  while (run.state.now < end && highestLeaderTerm(plan) <= before) runForRandomMs(plan, 1, 4);
  if (highestLeaderTerm(plan) <= before) return undefined;
  runForRandomMs(plan, least, most);
  const replicaId = leaderOf(plan);
  if (replicaId === undefined) return undefined;
  run.command({ kind: "isolate", replicaId });
  run.command({ kind: "crash", replicaId });
  run.command({ kind: "heal" });
  return replicaId;
}

function startAgain({ run }: Plan, ids: readonly (ReplicaId | undefined)[]): void {
  for (const { id, alive: up } of run.state.replicas)
    if (!up && ids.includes(id)) run.command({ kind: "restart", replicaId: id });
}

/** A randomised version of the history in figure 8 of the Raft paper. */
function succession(plan: Plan): void {
  const { run, rng } = plan;
  const { clients, writesPerSecond } = run.state.config.workload;
  const first = leaderOf(plan);
  const friend = pick(
    rng,
    alive(plan).filter((id) => id !== first),
  );
  if (first === undefined || friend === undefined) return;
  const term = highestLeaderTerm(plan);
  for (const command of [...split(plan, [first, friend, ...clientIds(clients)]), rates(1_000)]) run.command(command);
  runForRandomMs(plan, 80, 200);
  run.command(rates(writesPerSecond));
  runForRandomMs(plan, 20, 150);
  for (const replicaId of [first, friend]) run.command({ kind: "crash", replicaId });
  const second = crashNextLeader(plan, term, 0, 25);
  startAgain(plan, [first, friend]);
  crashNextLeader(plan, term + 1, 100, 260);
  startAgain(plan, [second]);
  runForRandomMs(plan, 500, 2_000);
  startAgain(
    plan,
    run.state.replicas.map(({ id }) => id),
  );
}

function badNetwork({ rng }: Plan): readonly Command[] {
  const low = nextBetween(rng, 1, 20);
  const latency = { kind: "uniform", low: millis(low), high: millis(low + nextBetween(rng, 0, 60)) } as const;
  const loss = randomIntBelow(rng, 20) / 100;
  return [
    { kind: "setNetwork", quality: { latency, loss, duplication: 0, reordering: randomIntBelow(rng, 100) / 100 } },
  ];
}

function commandsOf(plan: Plan, trouble: FaultKind): readonly Command[] {
  const { rng, run } = plan;
  const dead = run.state.replicas.filter((member) => !member.alive).map(({ id }) => id);
  switch (trouble) {
    case "crash":
      return crash(plan, pick(rng, alive(plan)), false);
    case "bounce":
      return crash(plan, pick(rng, alive(plan)), true);
    case "crashLeader":
      return crash(plan, leaderOf(plan), nextChance(rng, 0.5));
    case "restart": {
      const replicaId = pick(rng, dead);
      return replicaId === undefined ? [] : [{ kind: "restart", replicaId }];
    }
    case "split":
      return split(
        plan,
        membersOf(plan).filter(() => nextChance(rng, 0.5)),
      ).filter((command) => command.kind !== "partition" || command.groups.every((group) => group.length > 0));
    case "splitLeader":
      return splitLeader(plan);
    case "succession":
      succession(plan);
      return [];
    case "isolate":
      return [
        { kind: "isolate", replicaId: assertDefined(pick(rng, replicaIds(run.state.replicas.length)), "a replica") },
      ];
    case "heal":
      return [{ kind: "heal" }];
    case "cut": {
      const from = pick(rng, alive(plan));
      const others = alive(plan).filter((id) => id !== from);
      const to = pick(rng, others);
      return from === undefined || to === undefined ? [] : [{ kind: "cut", from, to }];
    }
    case "deafen":
      return deafen(plan, pick(rng, alive(plan)));
    case "deafenLeader":
      return deafen(plan, leaderOf(plan));
    case "corrupt": {
      const replicaId = pick(rng, alive(plan));
      return replicaId === undefined ? [] : [{ kind: "corrupt", replicaId }];
    }
    case "network":
      return badNetwork(plan);
  }
}

const FAULT_KINDS: readonly FaultKind[] = [
  ...(["crash", "restart", "bounce", "crashLeader", "split", "splitLeader", "succession", "isolate", "heal"] as const),
  ...(["cut", "deafen", "deafenLeader", "corrupt", "network"] as const),
];

function pickFaultKind({ rng, bias }: Plan): FaultKind {
  const sum = FAULT_KINDS.reduce((total, trouble) => total + (bias.weights[trouble] ?? 0), 0);
  let left = randomIntBelow(rng, sum);
  for (const trouble of FAULT_KINDS) {
    left -= bias.weights[trouble] ?? 0;
    if (left < 0) return trouble;
  }
  return "heal";
}

/** Runs until `at`, applying scheduled restarts on the way. */
function runTo({ run, due }: Plan, at: Micros): void {
  due.sort((a, b) => a.at - b.at);
  for (let next = due[0]; next !== undefined && next.at <= at; next = due[0]) {
    due.shift();
    run.runUntil(next.at);
    if (run.state.replicas[next.replicaId - 1]?.alive === false) {
      run.command({ kind: "restart", replicaId: next.replicaId });
    }
  }
  run.runUntil(at);
}

/**
 * Injects faults until time `until`, or until `enough` returns true. One gap in ten comes from the wide range of all
 * fuzzers instead of `bias.gap`, and postpones the end, so that it costs no faults.
 */
export function injectWeightedFaults(run: InlineRun, bias: FaultWeights, until: Micros, enough: () => boolean): void {
  const { seed, workload } = run.state.config;
  const plan: Plan = { run, bias, rng: rngStream(seed, StreamKind.faults, 7), due: [] };
  const spacing = rngStream(seed, StreamKind.faults, 8);
  const longestTimeout = maxTime(chooseLongestTimeout(seed), workload.clientTimeout);
  let end = until;
  while (run.state.now < end && !enough()) {
    const usualGap = millis(nextBetween(plan.rng, bias.gap[0], bias.gap[1]));
    const gap = nextChance(spacing, 0.1) ? drawFaultSpacing(spacing, longestTimeout) : usualGap;
    end = micros(end + gap - usualGap);
    runTo(plan, addTime(run.state.now, gap));
    for (const command of commandsOf(plan, pickFaultKind(plan))) run.command(command);
  }
}
