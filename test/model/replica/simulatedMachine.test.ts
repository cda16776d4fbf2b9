// A busy, slow or paused machine delays work but never reorders it.
import { describe, expect, it } from "vitest";
import { replicaId, replicaIds } from "../../../src/base/ids.ts";
import { nextBetween, randomIntBelow, rngStream, StreamKind } from "../../../src/base/rng.ts";
import { micros, millis, seconds, toMillis } from "../../../src/base/units.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { runReplica } from "../../../src/model/cluster/replicaRuntime.ts";
import type { InFlightMessage } from "../../../src/model/cluster/world.ts";
import type { Command } from "../../../src/model/protocol/commands.ts";
import type { RunConfig } from "../../../src/model/protocol/config/config.ts";
import { caseCount } from "../../support/cases.ts";
import { checkedRunConfig } from "../../support/checkedRuns.ts";
import { aFollower, anEntry, append, received, sentOfKind } from "../../support/replicaBuilders.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const [r1, r3] = [replicaId(1), replicaId(3)];

/** A run that records every AppendEntries sent to a follower out of order. */
class OrderCheckingRun {
  readonly run: InlineRun;
  readonly wrong: string[] = [];
  readonly #last = new Map<string, Extract<InFlightMessage["message"], { kind: "appendEntries" }>>();

  constructor(config: RunConfig) {
    this.run = new InlineRun(config, tinyDataset);
    this.run.state.observer = {
      replica: () => {},
      client: () => {},
      onSend: (flight) => this.#sent(flight),
      onMessageLost: () => {},
      fact: () => {},
    };
  }

  #sent({ from, to, message, sentAt }: InFlightMessage): void {
    if (message.kind !== "appendEntries") return;
    const key = `r${from} to r${to} in term ${message.term}`;
    const before = this.#last.get(key);
    this.#last.set(key, message);
    if (before === undefined) return;
    if (message.leaderCommit < before.leaderCommit || message.round < before.round) {
      this.wrong.push(`${toMillis(sentAt)} ms, ${key}: ${before.leaderCommit}, then ${message.leaderCommit}`);
    }
  }
}

const workload = { writesPerSecond: 100 };

describe("queued work on a busy machine", () => {
  it("runs before work that arrives just as the machine becomes free", () => {
    const follower = aFollower({ id: r3, currentTerm: 1, cluster: { processingCost: millis(1) } });
    // Two milliseconds for each: the third arrives as the first is done, and the second still waits.
    const inputs = [0, 1, 2].map((place) => ({
      at: millis(place),
      source: r1,
      counter: place,
      input: received(r1, append(1, [place === 0 ? 0 : 1, place], [anEntry(1, place + 1)])),
    }));
    const { records } = runReplica(follower, { inputs, until: millis(20), limit: 100 });
    const replies = records.flatMap(({ effects }) => sentOfKind(effects, "appendReply"));
    expect(replies.map(({ success, matchIndex }) => [success, matchIndex])).toEqual([
      [true, 1],
      [true, 2],
      [true, 3],
    ]);
  });
});

describe("messages leave in the order in which they were made", () => {
  it("when a machine stops being slow", () => {
    const { run, wrong } = new OrderCheckingRun(
      checkedRunConfig({ seed: 1, replicas: 3, cluster: { initialLeader: r1 }, workload }),
    );
    for (let round = 0; round < 20; round += 1) {
      run.command({ kind: "slow", replicaId: r1, factor: 20 });
      run.runFor(millis(150));
      run.command({ kind: "slow", replicaId: r1, factor: 1 });
      run.runFor(millis(150));
    }
    expect(wrong).toEqual([]);
    expect(run.state.counters.writesAcknowledged).toBeGreaterThan(300);
  });

  it("whatever work costs, whoever is slow or paused, and however long a disk takes", () => {
    for (let seed = 1; seed <= caseCount(16, 3); seed += 1) {
      const cluster = { initialLeader: r1, processingCost: micros(seed % 3 === 0 ? 0 : 400) };
      const { run, wrong } = new OrderCheckingRun(checkedRunConfig({ seed, replicas: 3, cluster, workload }));
      const rng = rngStream(seed, StreamKind.faults, 3);
      while (run.state.now < seconds(2)) {
        for (const replicaId of replicaIds(3)) {
          const commands: readonly Command[] = [
            { kind: "slow", replicaId, factor: nextBetween(rng, 2, 20) },
            { kind: "slow", replicaId, factor: 1 },
            { kind: "pause", replicaId, lasts: millis(nextBetween(rng, 1, 100)) },
            { kind: "disk", replicaId, syncTime: millis(randomIntBelow(rng, 30)), lies: false },
          ];
          const command = commands[randomIntBelow(rng, commands.length)];
          if (command !== undefined) run.command(command);
        }
        run.runFor(millis(nextBetween(rng, 20, 200)));
      }
      expect({ seed, wrong }).toEqual({ seed, wrong: [] });
    }
  });
});
