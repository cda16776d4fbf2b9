/** A harness for membership change tests, and two scenarios that are unsafe when a safety rule is off. */
import { assertDefined } from "../../src/base/assert.ts";
import { type Address, clientId, type ReplicaId, replicaId } from "../../src/base/ids.ts";
import { type Micros, micros, millis, seconds, ZERO } from "../../src/base/units.ts";
import { InlineRun } from "../../src/model/cluster/inlineRun.ts";
import { committedMembers } from "../../src/model/cluster/membership.ts";
import { liveLeader } from "../../src/model/cluster/world.ts";
import { combineObservers } from "../../src/model/observers/combineObservers.ts";
import { monitorOf } from "../../src/model/observers/monitor.ts";
import type { Command } from "../../src/model/protocol/commands.ts";
import type { RunConfig } from "../../src/model/protocol/config/config.ts";
import type { DatasetContent } from "../../src/model/protocol/dataset.ts";
import type { ClusterEvent } from "../../src/model/protocol/events/events.ts";
import { type CheckedRunOptions, checkedRunConfig } from "./checkedRuns.ts";
import { tinyDataset } from "./tinyDataset.ts";
import { withMonitor } from "./withMonitor.ts";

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

/** The settings behind the published measurements: r1 leads, 40 writes per second, pre-vote and check-quorum. */
export function membershipTestConfig({
  seed = 1,
  replicas = 3,
  rules,
  cluster,
  workload,
}: Partial<CheckedRunOptions> = {}): RunConfig {
  return checkedRunConfig({
    seed,
    replicas,
    rules: { preVote: true, checkQuorum: true, ...rules },
    cluster: { initialLeader: r1, ...cluster },
    workload: { writesPerSecond: 40, clientTimeout: millis(500), ...workload },
  });
}

/** A monitored run that records every event. */
export class MembershipRun {
  readonly run: InlineRun;
  readonly events: ClusterEvent[] = [];

  constructor(config: RunConfig = membershipTestConfig(), dataset: DatasetContent = tinyDataset) {
    this.run = withMonitor(new InlineRun(config, dataset), { verdicts: true, answerQuality: false, view: false });
    this.run.state.observer = combineObservers([{ fact: (event) => this.events.push(event) }]);
  }

  /** Runs until `second`, and then applies the commands. */
  at(second: number, ...commands: readonly Command[]): this {
    this.run.runUntil(seconds(second));
    for (const command of commands) this.run.command(command);
    return this;
  }

  facts<Kind extends Fact["kind"]>(kind: Kind): readonly (Extract<Fact, { kind: Kind }> & { readonly when: Micros })[] {
    const isOfKind = (fact: Fact): fact is Extract<Fact, { kind: Kind }> => fact.kind === kind;
    return this.events.flatMap(({ at, fact }) => (isOfKind(fact) ? [{ ...fact, when: at }] : []));
  }

  /** Counts the writes acknowledged in an interval, given in seconds. */
  saved(from: number, to: number): number {
    return this.facts("writeAcknowledged").filter(({ when }) => when >= seconds(from) && when < seconds(to)).length;
  }

  /** The longest gap between acknowledged writes in an interval, given in seconds. */
  longestPause(from: number, to: number): Micros {
    const within = this.facts("writeAcknowledged").filter(({ when }) => when > seconds(from) && when < seconds(to));
    const instants = [seconds(from), ...within.map(({ when }) => when), seconds(to)];
    return micros(Math.max(...instants.slice(1).map((at, before) => at - (instants[before] ?? ZERO))));
  }

  get voters(): readonly ReplicaId[] {
    return committedMembers(this.run.state).voters;
  }

  get leader(): ReplicaId {
    return assertDefined(liveLeader(this.run.state), "a leader").id;
  }

  get lost(): number {
    return monitorOf(this.run.state).lostWrites;
  }

  /** The names of all violated properties, guaranteed or not. */
  get broken(): readonly string[] {
    const { state } = this.run;
    return monitorOf(state)
      .listVerdicts(state)
      .flatMap(({ name, count }) => (count > 0 ? [name] : []));
  }

  /** The violated guarantees, with their messages. */
  get brokenPromises(): readonly string[] {
    const { state } = this.run;
    return monitorOf(state)
      .listVerdicts(state)
      .flatMap(({ name, brokenPromise, message }) => (brokenPromise ? [`${name}: ${message}`] : []));
  }
}

export function partitionInto(...groups: readonly (readonly Address[])[]): Command {
  return { kind: "partition", groups };
}

function runSteps(run: InlineRun, steps: readonly (readonly [number, Command])[], until: number): void {
  for (const [second, command] of steps) {
    run.runUntil(seconds(second));
    run.command(command);
  }
  run.runUntil(seconds(until));
}

/**
 * Grows from three voters to five while a partition leaves leader r1 with the two new replicas (Raft paper, figure 10).
 */
export function growToFiveDuringPartition(run: InlineRun): void {
  const steps = [
    [2, { kind: "changeMembers", voters: [r1, r2, r3, r4, r5] }],
    [2.001, partitionInto([r1, r4, r5, c1], [r2, r3, c2, c3])],
    [6, { kind: "heal" }],
  ] as const;
  runSteps(run, steps, 10);
}

/**
 * Reproduces the 2015 single-server membership bug with four replicas. r1 appends the removal of r4 while isolated. The
 * next leader removes r1 without r2, which votes but stores nothing. r1 and r2 are then a majority of the three members
 * that r1 knows.
 */
export function runOverlappingRemovals(run: InlineRun): void {
  const steps = [
    [2, { kind: "refuseWrites", replicaId: r2 }],
    [2, partitionInto([r1], [r2, r3, r4, c1, c2, c3])],
    [2, { kind: "removeReplica", replicaId: r4 }],
    [2.01, { kind: "cancelOrder" }],
    [2.02, { kind: "removeReplica", replicaId: r1 }],
    [5, { kind: "acceptWrites", replicaId: r2 }],
    [5, partitionInto([r1, r2, c1], [r3, r4, c2, c3])],
    [8, { kind: "heal" }],
  ] as const;
  runSteps(run, steps, 11);
}
