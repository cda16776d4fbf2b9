/** Runs many seeds under random faults, checking safety and convergence. A failure prints the seed and its commands. */
import { nameOf } from "../../src/base/ids.ts";
import { addTime, type Micros, millis, seconds, toSeconds } from "../../src/base/units.ts";
import type { CheckedVerdict } from "../../src/model/checkers/checker.ts";
import { monitorOf } from "../../src/model/observers/monitor.ts";
import type { TimedCommand } from "../../src/model/protocol/commands.ts";
import type {
  ClusterConfig,
  ReplicationMode,
  Rules,
  RunConfig,
  WorkloadConfig,
} from "../../src/model/protocol/config/config.ts";
import {
  DEFAULT_CLUSTER,
  DEFAULT_NETWORK,
  DEFAULT_RULES,
  DEFAULT_WORKLOAD,
} from "../../src/model/protocol/config/defaults.ts";
import { lastLogIndex, lastLogVersion } from "../../src/model/replica/log.ts";
import { chaosCommands } from "./chaos.ts";
import { replicasWithLog } from "./raftReplicas.ts";
import { SafetyCheckedRun } from "./safetyCheckedRun.ts";

export interface SweepOptions {
  readonly cluster: Partial<ClusterConfig>;
  /** Rules that differ from the default. */
  readonly rules?: Partial<Rules>;
  readonly workload?: Partial<WorkloadConfig>;
  /** How many faults are injected. */
  readonly faults?: number;
  /** The deadline for convergence, measured from recovery. */
  readonly within?: Micros;
  /** Switch between these modes while running. */
  readonly modes?: readonly ReplicationMode[];
  /** Verdicts that must hold after every event. */
  readonly promised: readonly CheckedVerdict[];
  /** Whether no acknowledged write may ever be lost. */
  readonly keepsWrites: boolean;
}

export interface SeedOutcome {
  readonly seed: number;
  readonly watched: SafetyCheckedRun;
  readonly commands: readonly TimedCommand[];
  /** The time from recovery to convergence, or undefined if the deadline was missed. */
  readonly convergedAfter: Micros | undefined;
  readonly problems: readonly string[];
}

/** Properties that do not depend on the write quorum. */
export const HOLDS_IN_EVERY_MODE: readonly CheckedVerdict[] = ["ElectionSafety", "LeaderAppendOnly", "LogMatching"];

export const RAFT_SAFETY_PROPERTIES: readonly CheckedVerdict[] = [
  "ElectionSafety",
  "LeaderAppendOnly",
  "LogMatching",
  "LeaderCompleteness",
  "StateMachineSafety",
];

/** By default, seeds alternate between three and five replicas. */
function configOf(seed: number, { cluster, rules, workload }: SweepOptions): RunConfig {
  const replicaCount = cluster.replicaCount ?? (seed % 2 === 0 ? 3 : 5);
  const majority = Math.floor(replicaCount / 2) + 1;
  return {
    seed,
    cluster: {
      ...DEFAULT_CLUSTER,
      writeQuorum: majority,
      readQuorum: majority,
      ...cluster,
      rules: { ...DEFAULT_RULES, ...rules },
      replicaCount,
    },
    network: DEFAULT_NETWORK,
    workload: { ...DEFAULT_WORKLOAD, dataset: "colours", writesPerSecond: 20, searchesPerSecond: 0, ...workload },
  };
}

/** Whether there is one leader, and all replicas have the same fully applied log and the same items. */
export function haveConverged({ run }: SafetyCheckedRun): boolean {
  const all = replicasWithLog(run);
  const [first, ...others] = all;
  if (first === undefined || all.length < run.state.replicas.length) return false;
  if (all.filter((replica) => replica.role === "leader").length !== 1) return false;
  const end = lastLogVersion(first.log);
  return [first, ...others].every(({ log, commitIndex, lastApplied, store, currentTerm }) => {
    const own = lastLogVersion(log);
    const { low, high } = store.digest;
    return (
      own.term === end.term &&
      own.logIndex === end.logIndex &&
      commitIndex === own.logIndex &&
      lastApplied === own.logIndex &&
      currentTerm === first.currentTerm &&
      low === first.store.digest.low &&
      high === first.store.digest.high
    );
  });
}

/** Compares the logs entry by entry, where they overlap. */
function differingLogs({ run }: SafetyCheckedRun): readonly string[] {
  const [first, ...others] = replicasWithLog(run);
  if (first === undefined) return ["nobody is running"];
  return others.flatMap((other) => {
    const known = new Map(first.log.entries.map((entry) => [entry.index, entry]));
    const wrong = other.log.entries.find(({ index, term }) => (known.get(index)?.term ?? term) !== term);
    const shorter = lastLogIndex(first.log) !== lastLogIndex(other.log);
    return wrong === undefined && !shorter ? [] : [`the logs of ${nameOf(first.id)} and ${nameOf(other.id)} differ`];
  });
}

function converge(watched: SafetyCheckedRun, within: Micros): Micros | undefined {
  const { run } = watched;
  const from = run.state.now;
  const end = addTime(from, within);
  while (run.state.now < end) {
    run.runFor(millis(200));
    if (haveConverged(watched)) return millis((run.state.now - from) / 1_000);
  }
  return undefined;
}

function findProblems(
  watched: SafetyCheckedRun,
  convergedAfter: Micros | undefined,
  options: SweepOptions,
): readonly string[] {
  const problems: string[] = [];
  for (const [name, violation] of watched.safety.violations) {
    if (name === "StoreEqualsLog" || options.promised.includes(name))
      problems.push(`${name} at ${toSeconds(violation.at)} s: ${violation.description}`);
  }
  const lost = monitorOf(watched.run.state).lostWrites;
  if (options.keepsWrites && lost > 0) problems.push(`${lost} acknowledged writes lost`);
  if (options.promised.includes("QuorumReads") && watched.missedRead !== undefined) {
    problems.push(watched.missedRead.description);
  }
  if (convergedAfter === undefined) problems.push("the replicas do not agree after recovery");
  else problems.push(...differingLogs(watched));
  return [...problems, ...watched.wrongStores()];
}

export function runSeed(seed: number, options: SweepOptions): SeedOutcome {
  const config = configOf(seed, options);
  const commands = chaosCommands(seed, {
    replicaCount: config.cluster.replicaCount,
    clients: config.workload.clients,
    until: { faults: options.faults ?? 16 },
    modes: options.modes ?? [],
  });
  const watched = new SafetyCheckedRun(config);
  for (const { at, command } of commands) {
    watched.run.runUntil(at);
    watched.command(command);
  }
  const convergedAfter = converge(watched, options.within ?? seconds(10));
  return { seed, watched, commands, convergedAfter, problems: findProblems(watched, convergedAfter, options) };
}

function describeFailure({ seed, commands, problems }: SeedOutcome): string {
  const lines = commands.map(({ at, command }) => `  ${toSeconds(at)} s ${JSON.stringify(command)}`);
  return [`seed ${seed}:`, ...problems, "operations:", ...lines].join("\n");
}

/** Runs `count` seeds starting at `first`, and maps each outcome with `gather`. Throws at the end if any failed. */
export function sweep<T>(
  first: number,
  count: number,
  options: SweepOptions,
  gather: (outcome: SeedOutcome) => T,
): readonly T[] {
  const failures: SeedOutcome[] = [];
  const gathered: T[] = [];
  for (let seed = first; seed < first + count; seed += 1) {
    const outcome = runSeed(seed, options);
    if (outcome.problems.length > 0) failures.push(outcome);
    gathered.push(gather(outcome));
  }
  if (failures.length === 0) return gathered;
  const shown = failures.slice(0, 3).map(describeFailure).join("\n\n");
  throw new Error(`${failures.length} of ${count} seeds failed: ${failures.map(({ seed }) => seed)}\n${shown}`);
}
