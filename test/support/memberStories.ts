/** Groups whose members change, with the facts of their runs, and two stories that need a rule to end well. */
import { present } from "../../src/base/assert.ts";
import { type Address, clientId, type ReplicaId, replicaId } from "../../src/base/ids.ts";
import { type Micros, micros, millis, seconds, ZERO } from "../../src/base/units.ts";
import { membersNow } from "../../src/model/cluster/group.ts";
import { InlineRun } from "../../src/model/cluster/inline.ts";
import { liveLeader } from "../../src/model/cluster/world.ts";
import type { Command } from "../../src/model/protocol/commands.ts";
import type { RunConfig } from "../../src/model/protocol/config.ts";
import type { DatasetContent } from "../../src/model/protocol/dataset.ts";
import type { ClusterEvent } from "../../src/model/protocol/events.ts";
import { monitorOf } from "../../src/model/watch/monitor.ts";
import { together } from "../../src/model/watch/observers.ts";
import { judgedConfig, type RunParts } from "./judgedRuns.ts";
import { monitored } from "./monitored.ts";
import { tinyDataset } from "./tinyDataset.ts";

export const [r1, r2, r3, r4, r5, r6] = [
  replicaId(1),
  replicaId(2),
  replicaId(3),
  replicaId(4),
  replicaId(5),
  replicaId(6),
];
export const [c1, c2, c3] = [clientId(1), clientId(2), clientId(3)];

type Fact = ClusterEvent["fact"];

/** The settings of the published figures: r1 leads, 40 writes a second, pre-vote and check-quorum. */
export function groupConfig({ seed = 1, replicas = 3, rules, cluster, workload }: Partial<RunParts> = {}): RunConfig {
  return judgedConfig({
    seed,
    replicas,
    rules: { preVote: true, checkQuorum: true, ...rules },
    cluster: { initialLeader: r1, ...cluster },
    workload: { writesPerSecond: 40, clientTimeout: millis(500), ...workload },
  });
}

/** A monitored run that keeps all its facts. */
export class GroupRun {
  readonly run: InlineRun;
  readonly events: ClusterEvent[] = [];

  constructor(config: RunConfig = groupConfig(), dataset: DatasetContent = tinyDataset) {
    this.run = monitored(new InlineRun(config, dataset), { verdicts: true, customers: false, view: false });
    this.run.state.observer = together([{ fact: (event) => this.events.push(event) }]);
  }

  /** Runs up to a second, and gives commands there. */
  at(second: number, ...commands: readonly Command[]): this {
    this.run.runUntil(seconds(second));
    for (const command of commands) this.run.command(command);
    return this;
  }

  facts<Kind extends Fact["kind"]>(kind: Kind): readonly (Extract<Fact, { kind: Kind }> & { readonly when: Micros })[] {
    const isOfKind = (fact: Fact): fact is Extract<Fact, { kind: Kind }> => fact.kind === kind;
    return this.events.flatMap(({ at, fact }) => (isOfKind(fact) ? [{ ...fact, when: at }] : []));
  }

  /** Number of writes that were acknowledged between two seconds. */
  saved(from: number, to: number): number {
    return this.facts("writeAcknowledged").filter(({ when }) => when >= seconds(from) && when < seconds(to)).length;
  }

  /** The longest time without an acknowledged write between two seconds. */
  longestPause(from: number, to: number): Micros {
    const within = this.facts("writeAcknowledged").filter(({ when }) => when > seconds(from) && when < seconds(to));
    const instants = [seconds(from), ...within.map(({ when }) => when), seconds(to)];
    return micros(Math.max(...instants.slice(1).map((at, before) => at - (instants[before] ?? ZERO))));
  }

  get voters(): readonly ReplicaId[] {
    return membersNow(this.run.state).voters;
  }

  get leader(): ReplicaId {
    return present(liveLeader(this.run.state), "a leader").id;
  }

  get lost(): number {
    return monitorOf(this.run.state).lostWrites;
  }

  /** The verdicts that have broken, promised or not. */
  get broken(): readonly string[] {
    const { state } = this.run;
    return monitorOf(state)
      .judged(state)
      .flatMap(({ name, count }) => (count > 0 ? [name] : []));
  }

  /** The promises that have broken, with their messages. */
  get brokenPromises(): readonly string[] {
    const { state } = this.run;
    return monitorOf(state)
      .judged(state)
      .flatMap(({ name, brokenPromise, message }) => (brokenPromise ? [`${name}: ${message}`] : []));
  }
}

export function sides(...groups: readonly (readonly Address[])[]): Command {
  return { kind: "partition", groups };
}

function tell(run: InlineRun, steps: readonly (readonly [number, Command])[], until: number): void {
  for (const [second, command] of steps) {
    run.runUntil(seconds(second));
    run.command(command);
  }
  run.runUntil(seconds(until));
}

/** Three become five, and a cut leaves the leader r1 with the two newcomers (Raft, figure 10). */
export function fiveInACut(run: InlineRun): void {
  const steps = [
    [2, { kind: "changeMembers", voters: [r1, r2, r3, r4, r5] }],
    [2.001, sides([r1, r4, r5, c1], [r2, r3, c2, c3])],
    [6, { kind: "heal" }],
  ] as const;
  tell(run, steps, 10);
}

/**
 * The story of 2015 with two removals, among four replicas. r1 writes the removal of r4 and is cut off. The next leader
 * removes r1 without r2, which votes but stores nothing. Then r1 and r2 are a majority of the three that r1 knows.
 */
export function twoRemovals(run: InlineRun): void {
  const steps = [
    [2, { kind: "refuseWrites", replicaId: r2 }],
    [2, sides([r1], [r2, r3, r4, c1, c2, c3])],
    [2, { kind: "removeReplica", replicaId: r4 }],
    [2.01, { kind: "cancelOrder" }],
    [2.02, { kind: "removeReplica", replicaId: r1 }],
    [5, { kind: "acceptWrites", replicaId: r2 }],
    [5, sides([r1, r2, c1], [r3, r4, c2, c3])],
    [8, { kind: "heal" }],
  ] as const;
  tell(run, steps, 11);
}
