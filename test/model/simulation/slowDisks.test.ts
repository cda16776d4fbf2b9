// Disks that take their time, and lose what they were writing when their replica crashes. Nothing is promised before it
// is on a disk, so that whatever a majority has acknowledged survives and every promised verdict holds.

import { describe, expect, it } from "vitest";
import { type ReplicaId, replicaIds } from "../../../src/base/ids.ts";
import { nextBelow, nextBetween, rngStream, Stream } from "../../../src/base/rng.ts";
import { millis, seconds } from "../../../src/base/units.ts";
import { memberOf } from "../../../src/model/cluster/absorb.ts";
import { loseUnsynced } from "../../../src/model/cluster/disk.ts";
import { InlineRun } from "../../../src/model/cluster/inline.ts";
import type { Flight } from "../../../src/model/cluster/world.ts";
import type { ClusterEvent } from "../../../src/model/protocol/events.ts";
import { requiredCopies } from "../../../src/model/protocol/inForce.ts";
import type { Disk } from "../../../src/model/protocol/log.ts";
import { lastLogIndex, termAt } from "../../../src/model/replica/log.ts";
import { monitorOf } from "../../../src/model/watch/monitor.ts";
import { cases } from "../../support/cases.ts";
import { judgedConfig, type RunParts } from "../../support/judgedRuns.ts";
import { monitored } from "../../support/monitored.ts";
import { type Bias, trouble } from "../../support/randomTrouble.ts";
import { ALL_FIVE, sweep } from "../../support/sweep.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

/** Compares what replicas promise with what a crash at that very instant would leave of their disks. */
class Promises {
  readonly broken: string[] = [];
  readonly counts = { copies: 0, votes: 0, snapshots: 0, writes: 0, leaders: 0, crashes: 0 };
  readonly #run: InlineRun;
  readonly #ends = new Map<ReplicaId, number>();

  constructor(config: ReturnType<typeof judgedConfig>) {
    this.#run = monitored(new InlineRun(config, tinyDataset, "event", () => this.#noteCrashes()));
    this.#run.state.observer = {
      replica: () => {},
      client: () => {},
      sent: (flight) => this.#sent(flight),
      lost: () => {},
      fact: (event) => this.#fact(event),
    };
  }

  get run(): InlineRun {
    return this.#run;
  }

  #leftOf(id: ReplicaId): Disk {
    const disk = { ...memberOf(this.#run.state, id).disk };
    loseUnsynced(disk, this.#run.state.now);
    return disk;
  }

  #check(what: keyof Promises["counts"], isKept: boolean, words: string): void {
    this.counts[what] += 1;
    if (!isKept) this.broken.push(`${this.#run.state.now} us: ${words}`);
  }

  /** Whether the log that is left of `id`'s disk agrees with its log of now at `index`. */
  #hasStored(id: ReplicaId, index: number): boolean {
    const left = this.#leftOf(id);
    if (index <= left.snapshot.lastIncludedIndex) return true;
    const { disk } = memberOf(this.#run.state, id);
    const there = termAt(left, index);
    return there !== undefined && (there === termAt(disk, index) || index < disk.snapshot.lastIncludedIndex);
  }

  #sent({ from, to, message }: Flight): void {
    const sender = replicaIds(this.#run.state.members.length).find((id) => id === from);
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
      const copies = this.#run.state.members.filter(({ id }) => this.#hasStored(id, logIndex)).length;
      const isKept = copies >= requiredCopies(this.#run.state.config.cluster);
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
    for (const { id, alive, disk } of this.#run.state.members) {
      const end = lastLogIndex(disk);
      if (!alive && end < (this.#ends.get(id) ?? 0)) this.counts.crashes += 1;
      this.#ends.set(id, end);
    }
  }
}

interface Hunt {
  readonly seeds: number;
  readonly parts: Omit<RunParts, "seed" | "replicas">;
  readonly bias: Bias;
  /** Milliseconds of the slowest disk. */
  readonly slowest: number;
}

/** Runs of three and five replicas, each with a disk of its own speed, under crashes. Returns what was met in sum. */
function hunt({ seeds, parts, bias, slowest }: Hunt): Promises["counts"] {
  const met = { copies: 0, votes: 0, snapshots: 0, writes: 0, leaders: 0, crashes: 0 };
  for (let seed = 1; seed <= seeds; seed += 1) {
    const replicas = seed % 2 === 0 ? 3 : 5;
    const promises = new Promises(judgedConfig({ ...parts, seed, replicas }));
    const { run, broken, counts } = promises;
    const rng = rngStream(seed, Stream.faults, 9);
    for (const replicaId of replicaIds(replicas)) {
      const syncTime = millis(nextBelow(rng, 3) === 0 ? 0 : nextBetween(rng, 1, slowest));
      run.command({ kind: "disk", replicaId, syncTime, lies: false });
    }
    trouble(run, bias, seconds(5), () => false);
    const unkept = monitorOf(run.state)
      .judged(run.state)
      .filter(({ brokenPromise }) => brokenPromise);
    expect({ seed, broken: broken.slice(0, 3), unkept }).toEqual({ seed, broken: [], unkept: [] });
    expect(monitorOf(run.state).lostWrites, `seed ${seed}`).toBe(0);
    for (const name of ["copies", "votes", "snapshots", "writes", "leaders", "crashes"] as const) {
      met[name] += counts[name];
    }
  }
  return met;
}

describe("slow disks under trouble", () => {
  it.each([3, 40])("a sync of %d ms everywhere breaks no promise, and everybody agrees after recovery", (sync) => {
    const cluster = { mode: "quorum", diskSync: millis(sync) } as const;
    const seeds = cases(25, 2);
    const options = { promised: ALL_FIVE, keepsWrites: true, cluster };
    const acknowledged = sweep(6_000, seeds, options, ({ watched }) => watched.run.state.counters.writesAcknowledged);
    expect(acknowledged.reduce((sum, count) => sum + count, 0)).toBeGreaterThan(seeds * 20);
  });

  it("nothing is promised that a crash at that instant would take back", () => {
    const seeds = cases(24, 2);
    const parts = {
      cluster: { readPolicy: "linearizable" },
      workload: { writesPerSecond: 60, readsPerSecond: 20 },
    } as const;
    const weights = { bounce: 6, crashLeader: 3, restart: 3, split: 1, heal: 2 };
    const met = hunt({ seeds, parts, slowest: 120, bias: { gap: [5, 300], down: [0, 30], weights } });
    expect(met.crashes).toBeGreaterThan(seeds * 1.25);
    expect(met.writes).toBeGreaterThan(seeds * 20);
  });

  it("nor in elections that follow one another within a sync", () => {
    const seeds = cases(16, 2);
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
