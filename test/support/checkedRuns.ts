/** Shorthand for running a fault schedule with the guarantee checkers attached. */
import { replicaId } from "../../src/base/ids.ts";
import type { Micros } from "../../src/base/units.ts";
import type { Command, SelectorCommand } from "../../src/model/protocol/commands.ts";
import type { ClusterConfig, Rules, RunConfig, WorkloadConfig } from "../../src/model/protocol/config/config.ts";
import {
  DEFAULT_CLUSTER,
  DEFAULT_NETWORK,
  DEFAULT_RULES,
  DEFAULT_WORKLOAD,
} from "../../src/model/protocol/config/defaults.ts";
import { HistoryCheckedRun } from "./historyCheckedRun.ts";

export interface ScheduledTestCommand {
  readonly at: Micros;
  readonly command: Command | SelectorCommand;
}

export interface CheckedRunOptions {
  readonly seed: number;
  readonly replicas: number;
  readonly rules?: Partial<Rules>;
  readonly cluster?: Partial<ClusterConfig>;
  readonly workload?: Partial<WorkloadConfig>;
}

/** A default cluster with majority quorums, the colours data set and no searches. */
export function checkedRunConfig({ seed, replicas, rules, cluster, workload }: CheckedRunOptions): RunConfig {
  const majority = Math.floor(replicas / 2) + 1;
  return {
    seed,
    cluster: {
      ...DEFAULT_CLUSTER,
      replicaCount: replicas,
      writeQuorum: majority,
      readQuorum: majority,
      ...cluster,
      rules: { ...DEFAULT_RULES, ...rules },
    },
    network: DEFAULT_NETWORK,
    workload: { ...DEFAULT_WORKLOAD, dataset: "colours", searchesPerSecond: 0, ...workload },
  };
}

/** Applies the commands at their times, and runs to `until`. */
export function runWithCheckers(
  parts: CheckedRunOptions,
  commands: readonly ScheduledTestCommand[],
  until: Micros,
): HistoryCheckedRun {
  const judged = new HistoryCheckedRun(checkedRunConfig(parts));
  for (const { at, command } of commands) {
    judged.run.runUntil(at);
    judged.command(command);
  }
  judged.run.runUntil(until);
  return judged;
}

/** Disconnects each pair of replicas in both directions. */
export function disconnectPairs(
  at: Micros,
  pairs: readonly (readonly [number, number])[],
): readonly ScheduledTestCommand[] {
  return pairs.flatMap(([a, b]) => {
    const [one, other] = [replicaId(a), replicaId(b)];
    const commands: readonly Command[] = [
      { kind: "cut", from: one, to: other },
      { kind: "cut", from: other, to: one },
    ];
    return commands.map((command) => ({ at, command }));
  });
}
