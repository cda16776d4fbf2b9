// Measures the time during which no write could be acknowledged, even if no client is writing.
import { describe, expect, it } from "vitest";
import { clientIds, replicaId } from "../../../../src/base/ids.ts";
import { type Micros, seconds, timeBetween, ZERO } from "../../../../src/base/units.ts";
import { datasetByName } from "../../../../src/data/datasets/dataset.ts";
import { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import { combineObservers } from "../../../../src/model/observers/combineObservers.ts";
import { monitorOf } from "../../../../src/model/observers/monitor.ts";
import { AvailabilityMeter } from "../../../../src/model/observers/requests/availability.ts";
import type { Command } from "../../../../src/model/protocol/commands.ts";
import type { ClusterConfig, ReplicationMode } from "../../../../src/model/protocol/config/config.ts";
import { DEFAULT_CLUSTER, defaultRun } from "../../../../src/model/protocol/config/defaults.ts";
import { DEFAULT_LEADERLESS } from "../../../../src/model/protocol/leaderless/leaderless.ts";
import { withMonitor } from "../../../support/withMonitor.ts";

const r1 = replicaId(1);
const r2 = replicaId(2);
const r3 = replicaId(3);

/** An idle cluster led by r1, with an availability meter. */
class MeteredCluster {
  readonly run: InlineRun;
  readonly #availability: AvailabilityMeter;

  constructor(mode: ReplicationMode, parts: Partial<ClusterConfig> = {}) {
    const config = defaultRun(5);
    const rates = { writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 };
    const cluster = { ...DEFAULT_CLUSTER, mode, initialLeader: r1, ...parts };
    this.run = withMonitor(
      new InlineRun({ ...config, cluster, workload: { ...config.workload, ...rates } }, datasetByName("products")),
    );
    this.run.runUntil(seconds(1));
    this.#availability = new AvailabilityMeter(this.run);
    this.run.state.observer = combineObservers([this.#availability.observer]);
  }

  order(command: Command): void {
    this.run.command(command);
  }

  canAcknowledge(): boolean {
    return this.#availability.canAcknowledge();
  }

  /** Lets `duration` pass, and tells in how much of it no write could be acknowledged. */
  unavailableIn(duration: Micros): Micros {
    const before = this.#availability.unavailable();
    this.run.runFor(duration);
    return timeBetween(before, this.#availability.unavailable());
  }
}

describe("availability", () => {
  it("is uninterrupted in a healthy cluster", () => {
    for (const mode of ["asynchronous", "quorum", "synchronous"] as const) {
      expect(new MeteredCluster(mode).unavailableIn(seconds(5))).toBe(ZERO);
    }
  });

  it("is lost from the leader's crash until exactly the next election", () => {
    const watched = new MeteredCluster("quorum");
    watched.order({ kind: "crash", replicaId: r1 });
    const gone = watched.unavailableIn(seconds(3));
    const next = monitorOf(watched.run.state).leaderships.at(-1);
    expect(next?.replicaId).not.toBe(r1);
    expect(gone).toBe(timeBetween(seconds(1), next?.from ?? ZERO));
    expect(watched.unavailableIn(seconds(3))).toBe(ZERO);
  });

  it("needs every replica in synchronous mode, unless it may degrade", () => {
    const strict = new MeteredCluster("synchronous");
    strict.order({ kind: "pause", replicaId: r3 });
    expect(strict.unavailableIn(seconds(2))).toBe(seconds(2));
    strict.order({ kind: "resume", replicaId: r3 });
    expect(strict.unavailableIn(seconds(2))).toBe(ZERO);

    const lenient = new MeteredCluster("synchronous", { synchronousDegrades: true });
    lenient.order({ kind: "crash", replicaId: r3 });
    const until = lenient.unavailableIn(seconds(2));
    expect(until).toBeGreaterThan(ZERO);
    expect(until).toBeLessThan(seconds(1));
  });

  it("excludes replicas that reject entries or are disconnected one way", () => {
    const watched = new MeteredCluster("quorum");
    watched.order({ kind: "refuseWrites", replicaId: r2 });
    expect(watched.canAcknowledge()).toBe(true);
    watched.order({ kind: "cut", from: r3, to: r1 });
    expect(watched.canAcknowledge()).toBe(false);
    watched.order({ kind: "setMode", mode: "asynchronous" });
    expect(watched.canAcknowledge()).toBe(true);
  });

  it("needs a client that reaches the leader and hears it", () => {
    const watched = new MeteredCluster("quorum");
    watched.order({ kind: "partition", groups: [clientIds(3), [r1, r2, r3]] });
    expect(watched.unavailableIn(seconds(1))).toBe(seconds(1));
    watched.order({ kind: "partition", groups: [clientIds(2), [r1, r2, r3, ...clientIds(3).slice(2)]] });
    expect(watched.unavailableIn(seconds(1))).toBe(ZERO);
  });

  it("needs W reachable replicas in leaderless mode, and R with read-before-write", () => {
    const usual = new MeteredCluster("leaderless");
    usual.order({ kind: "crash", replicaId: r1 });
    expect(usual.unavailableIn(seconds(2))).toBe(ZERO);
    usual.order({ kind: "refuseWrites", replicaId: r2 });
    expect(usual.unavailableIn(seconds(2))).toBe(seconds(2));

    const leaderless = { ...DEFAULT_LEADERLESS, askBeforeWriting: true };
    const asking = new MeteredCluster("leaderless", { writeQuorum: 1, readQuorum: 3, leaderless });
    asking.order({ kind: "refuseWrites", replicaId: r2 });
    expect(asking.canAcknowledge()).toBe(true);
    asking.order({ kind: "isolate", replicaId: r3 });
    expect(asking.canAcknowledge()).toBe(false);
  });

  it("changes nothing in the run", () => {
    const [watched, alone] = [new MeteredCluster("quorum"), new MeteredCluster("quorum")];
    alone.run.state.observer = undefined;
    for (const { run } of [watched, alone]) run.command({ kind: "crash", replicaId: r1 });
    watched.unavailableIn(seconds(3));
    alone.run.runUntil(seconds(4));
    expect(watched.run.hash()).toBe(alone.run.hash());
  });
});
