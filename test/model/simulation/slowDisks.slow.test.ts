// A crash loses unsynced disk writes. Replicas confirm only what is durable, so every guarantee still holds.

import { describe, expect, it } from "vitest";
import { type ReplicaId, replicaIds } from "../../../src/base/ids.ts";
import { nextBetween, randomIntBelow, rngStream, StreamKind } from "../../../src/base/rng.ts";
import { millis, seconds } from "../../../src/base/units.ts";
import { replicaRecordOf } from "../../../src/model/cluster/applyEffects.ts";
import { loseUnsynced } from "../../../src/model/cluster/disk.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import type { InFlightMessage } from "../../../src/model/cluster/world.ts";
import { monitorOf } from "../../../src/model/observers/monitor.ts";
import { replicasToAcknowledge } from "../../../src/model/protocol/config/effectiveConfig.ts";
import type { ClusterEvent } from "../../../src/model/protocol/events/events.ts";
import type { Disk } from "../../../src/model/protocol/replication/log.ts";
import { lastLogIndex, termAt } from "../../../src/model/replica/log.ts";
import { caseCount } from "../../support/cases.ts";
import { type CheckedRunOptions, checkedRunConfig } from "../../support/checkedRuns.ts";
import { RAFT_SAFETY_PROPERTIES, sweep } from "../../support/sweep.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";
import { type FaultWeights, injectWeightedFaults } from "../../support/weightedFaults.ts";
import { withMonitor } from "../../support/withMonitor.ts";

/** Checks each confirmation against what would survive a crash at that moment. */
class DurabilityChecker {
  readonly broken: string[] = [];
  readonly counts = { copies: 0, votes: 0, snapshots: 0, writes: 0, leaders: 0, crashes: 0 };
  readonly #run: InlineRun;
  readonly #ends = new Map<ReplicaId, number>();

  constructor(config: ReturnType<typeof checkedRunConfig>) {
    this.#run = withMonitor(new InlineRun(config, tinyDataset, "event", () => this.#noteCrashes()));
    this.#run.state.observer = {
      replica: () => {},
      client: () => {},
      onSend: (flight) => this.#sent(flight),
      onMessageLost: () => {},
      fact: (event) => this.#fact(event),
    };
  }

  get run(): InlineRun {
    return this.#run;
  }

  #leftOf(id: ReplicaId): Disk {
    const disk = { ...replicaRecordOf(this.#run.state, id).disk };
    loseUnsynced(disk, this.#run.state.now);
    return disk;
  }

  #check(what: keyof DurabilityChecker["counts"], isKept: boolean, words: string): void {
    this.counts[what] += 1;
    if (!isKept) this.broken.push(`${this.#run.state.now} us: ${words}`);
  }

  /** Whether the entry at `index` would survive a crash of replica `id`. */
  #hasStored(id: ReplicaId, index: number): boolean {
    const left = this.#leftOf(id);
    if (index <= left.snapshot.lastIncludedIndex) return true;
    const { disk } = replicaRecordOf(this.#run.state, id);
    const there = termAt(left, index);
    return there !== undefined && (there === termAt(disk, index) || index < disk.snapshot.lastIncludedIndex);
  }

  #sent({ from, to, message }: InFlightMessage): void {
    const sender = replicaIds(this.#run.state.replicas.length).find((id) => id === from);
    if (sender === undefined) return;
    if (message.kind === "appendReply" && message.success) {
      this.#check("copies", this.#hasStored(sender, message.matchIndex), `r${from} has no entry ${message.matchIndex}`);
    } else if (message.kind === "snapshotReply" && message.installed) {
      const { lastIncludedIndex: index } = message;
      this.#check("snapshots", this.#hasStored(sender, index), `r${from} has no snapshot to ${index}`);
    } else if (message.kind === "voteReply" && message.granted && !message.preVote) {
      const { currentTerm, votedFor } = this.#leftOf(sender);
      const isStored = currentTerm > message.term || (currentTerm === message.term && votedFor === to);
      this.#check("votes", isStored, `r${from} forgets its vote for r${to}`);
    } else if (message.kind === "clientReply" && message.answer.kind === "acknowledged") {
      const { logIndex } = message.answer.version;
      const copies = this.#run.state.replicas.filter(({ id }) => this.#hasStored(id, logIndex)).length;
      const isKept = copies >= replicasToAcknowledge(this.#run.state.config.cluster);
      this.#check("writes", isKept, `entry ${logIndex} is acknowledged at ${copies} copies`);
    }
  }

  #fact(event: ClusterEvent): void {
    if (event.source !== "replica" || event.fact.kind !== "becameLeader") return;
    const { currentTerm, votedFor } = this.#leftOf(event.replicaId);
    const isStored = currentTerm === event.fact.term && votedFor === event.replicaId;
    this.#check("leaders", isStored, `r${event.replicaId} forgets its vote for itself`);
  }

  /** Counts the crashes in which a disk lost the end of its log. */
  #noteCrashes(): void {
    for (const { id, alive, disk } of this.#run.state.replicas) {
      const end = lastLogIndex(disk);
      if (!alive && end < (this.#ends.get(id) ?? 0)) this.counts.crashes += 1;
      this.#ends.set(id, end);
    }
  }
}

interface Hunt {
  readonly seeds: number;
  readonly parts: Omit<CheckedRunOptions, "seed" | "replicas">;
  readonly bias: FaultWeights;
  /** The longest sync time, in milliseconds. */
  readonly slowest: number;
}

/** Runs three and five replicas with random disk speeds under crashes. Returns the summed counters. */
function hunt({ seeds, parts, bias, slowest }: Hunt): DurabilityChecker["counts"] {
  const met = { copies: 0, votes: 0, snapshots: 0, writes: 0, leaders: 0, crashes: 0 };
  for (let seed = 1; seed <= seeds; seed += 1) {
    const replicas = seed % 2 === 0 ? 3 : 5;
    const promises = new DurabilityChecker(checkedRunConfig({ ...parts, seed, replicas }));
    const { run, broken, counts } = promises;
    const rng = rngStream(seed, StreamKind.faults, 9);
    for (const replicaId of replicaIds(replicas)) {
      const syncTime = millis(randomIntBelow(rng, 3) === 0 ? 0 : nextBetween(rng, 1, slowest));
      run.command({ kind: "disk", replicaId, syncTime, lies: false });
    }
    injectWeightedFaults(run, bias, seconds(5), () => false);
    const unkept = monitorOf(run.state)
      .listVerdicts(run.state)
      .filter(({ brokenPromise }) => brokenPromise);
    expect({ seed, broken: broken.slice(0, 3), unkept }).toEqual({ seed, broken: [], unkept: [] });
    expect(monitorOf(run.state).lostWrites, `seed ${seed}`).toBe(0);
    for (const name of ["copies", "votes", "snapshots", "writes", "leaders", "crashes"] as const) {
      met[name] += counts[name];
    }
  }
  return met;
}

describe("slow disks under random faults", () => {
  it.each([3, 40])("a sync time of %d ms keeps every guarantee, and replicas converge", (sync) => {
    const cluster = { mode: "quorum", diskSync: millis(sync) } as const;
    const seeds = caseCount(25, 2);
    const options = { promised: RAFT_SAFETY_PROPERTIES, keepsWrites: true, cluster };
    const acknowledged = sweep(6_000, seeds, options, ({ watched }) => watched.run.state.counters.writesAcknowledged);
    expect(acknowledged.reduce((sum, count) => sum + count, 0)).toBeGreaterThan(seeds * 20);
  });

  it("replicas confirm nothing that a crash would lose", () => {
    const seeds = caseCount(24, 2);
    const parts = {
      cluster: { readPolicy: "linearizable" },
      workload: { writesPerSecond: 60, readsPerSecond: 20 },
    } as const;
    const weights = { bounce: 6, crashLeader: 3, restart: 3, split: 1, heal: 2 };
    const met = hunt({ seeds, parts, slowest: 120, bias: { gap: [5, 300], down: [0, 30], weights } });
    expect(met.crashes).toBeGreaterThan(seeds * 1.25);
    expect(met.writes).toBeGreaterThan(seeds * 20);
  });

  it("confirmations stay durable when elections are faster than a sync", () => {
    const seeds = caseCount(16, 2);
    const parts = {
      cluster: { electionTimeout: { min: millis(60), max: millis(70) }, heartbeatInterval: millis(20) },
      workload: { writesPerSecond: 40 },
    };
    const weights = { bounce: 6, crashLeader: 2, restart: 3 };
    const met = hunt({ seeds, parts, slowest: 40, bias: { gap: [1, 40], down: [0, 3], weights } });
    expect(met.votes).toBeGreaterThan(seeds * 12);
    expect(met.leaders).toBeGreaterThan(seeds * 6);
  });
});
