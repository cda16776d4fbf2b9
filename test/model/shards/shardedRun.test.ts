// A sharded cluster routes requests to independent shards on shared machines and merges their answers.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { clientId, isReplica, replicaId, slotOf } from "../../../src/base/ids.ts";
import { addTime, millis, seconds } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import type { RunObserver } from "../../../src/model/cluster/observer.ts";
import { attachMonitor, PAGE_MONITORING } from "../../../src/model/observers/monitor.ts";
import { DEFAULT_CLUSTER, DEFAULT_NETWORK } from "../../../src/model/protocol/config/defaults.ts";
import type { Neighbour } from "../../../src/model/protocol/item.ts";
import type { MergedAnswer } from "../../../src/model/protocol/shards/shards.ts";
import { shardByHash } from "../../../src/model/shards/itemSharding.ts";
import { ShardedRun } from "../../../src/model/shards/shardedRun.ts";
import { caseCount } from "../../support/cases.ts";
import {
  captureShardedFrame,
  createMonitoredShardedRun,
  randomMachineFaults,
  shardedTestConfig,
} from "../../support/shardedClusters.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const products = datasetByName("products");

describe("a cluster with one shard", () => {
  it.each(Array.from({ length: caseCount(20, 1) }, (_, at) => at + 1))(
    "has the hash of the unsharded cluster under random faults, seed %i",
    (seed) => {
      const busy = { cluster: { ...DEFAULT_CLUSTER, processingCost: millis(seed % 2) } };
      const workload = { writesPerSecond: 40, readsPerSecond: 10, searchesPerSecond: 10, maxOpen: 2 };
      const config = shardedTestConfig(seed, { count: 1, machines: 3, routing: "next" }, { ...busy, workload });
      const { shards: _, ...alone } = config;
      const [store, cluster] = [new ShardedRun(config, tinyDataset), new InlineRun(alone, tinyDataset)];
      for (const timed of randomMachineFaults(seed, 3, seconds(10))) {
        for (const run of [store, cluster]) {
          run.runUntil(timed.at);
          run.applyCommand(timed);
        }
      }
      for (const run of [store, cluster]) run.runUntil(seconds(12));
      expect(store.shards[0]?.hash()).toBe(cluster.hash());
      expect(store.totalEvents).toBe(cluster.event);
    },
  );
});

/** What the searches of a quiet run answer, in the order in which they were asked. */
function answersOf(cluster: InlineRun, until: number): readonly (readonly Neighbour[])[] {
  const answers = new Map<number, readonly Neighbour[]>();
  cluster.state.shared = {
    catalogue: cluster.state.workload.catalogue,
    scheduleArrival: ({ deliverAt }) => deliverAt,
    queueDelay: () => seconds(0),
    otherShardsDelay: () => seconds(0),
    onDiskWrite: () => undefined,
    client: (_, { input, effects }) => {
      for (const effect of effects) {
        if (effect.kind === "send" && input.kind === "ask" && effect.message.kind === "readRequest") {
          answers.set(effect.message.requestId, []);
        }
      }
      if (input.kind !== "message" || input.message.kind !== "clientReply") return;
      const { requestId, answer } = input.message;
      if (answer.kind === "answered" && answer.answer.kind === "neighbours")
        answers.set(requestId, answer.answer.neighbours);
    },
  };
  cluster.runUntil(seconds(until));
  return [...answers.values()];
}

describe("merged answers", () => {
  it("equal those of an unsharded cluster", () => {
    const workload = { writesPerSecond: 0, searchesPerSecond: 20 };
    for (const count of [5, 2, 12].slice(0, caseCount(3, 1))) {
      const config = shardedTestConfig(count, { count, machines: 5 }, { workload });
      const { shards: _, ...alone } = config;
      const store = new ShardedRun(config, products);
      const merged: MergedAnswer[] = [];
      store.sharded.onAnswer = (answer) => merged.push(answer);
      store.runUntil(seconds(10));
      store.hash();
      const one = answersOf(new InlineRun(alone, products), 10);
      const told = (neighbours: readonly Neighbour[]) => neighbours.map(({ id, score }) => ({ id, score }));
      const inOrder = merged.toSorted((a, b) => a.searchNumber - b.searchNumber);
      expect(inOrder.length).toBeGreaterThan(190);
      expect(inOrder.map(({ neighbours }) => told(neighbours))).toEqual(one.slice(0, inOrder.length).map(told));
    }
  });

  it("reflect stale and missing items on the replicas that answered", () => {
    const config = shardedTestConfig(
      1,
      { count: 2, machines: 4 },
      { workload: { writesPerSecond: 0, searchesPerSecond: 0 } },
    );
    const run = new ShardedRun(config, products);
    for (const { state } of run.clusters) attachMonitor(state, PAGE_MONITORING);
    run.runUntil(seconds(1));
    // r2 of A stands on m2, r2 of B on m3: neither hears its leader any more.
    run.command({ kind: "cut", from: replicaId(1), to: replicaId(2) });
    run.command({ kind: "cut", from: replicaId(2), to: replicaId(3) });
    const inA = assertDefined(
      products.items.find(({ id, drafts }) => shardByHash(id, 2) === 0 && drafts.length > 1),
      "an item of A",
    );
    const near = assertDefined(inA.drafts[1], "its second state");
    const fresh = assertDefined(
      Array.from({ length: 9 }, (_, at) => `fresh-${at}`).find((id) => shardByHash(id, 2) === 1),
      "an id in B",
    );
    for (const id of [inA.id, fresh]) {
      const draft = { kind: "put", id, values: near.embedding, payload: near.payload } as const;
      run.command({ kind: "write", client: clientId(1), draft });
    }
    run.runUntil(addTime(run.at, millis(70)));
    run.command({ kind: "search", client: clientId(2), values: near.embedding, k: 100 });
    run.runUntil(addTime(run.at, millis(40)));
    run.hash();
    const [answer] = run.sharded.state.answers;
    expect(answer?.outcome).toBe("whole");
    expect(answer?.neighbours.filter(({ fault }) => fault !== undefined)).toMatchObject([
      { id: inA.id, shard: 0, fault: "outdated" },
    ]);
    expect(answer?.missing).toEqual([{ id: fresh, shard: 1, why: "missing" }]);
    expect(answer?.recall).toBeCloseTo(0.98);
  });

  it("lack a shard of which nobody answers, and say so; without partial answers there is none then", () => {
    for (const partialAnswers of [true, false]) {
      const shards = { count: 3, machines: 6, partialAnswers };
      const run = new ShardedRun(
        shardedTestConfig(2, shards, { workload: { writesPerSecond: 0, searchesPerSecond: 5 } }),
        tinyDataset,
      );
      // Crash all three replicas of shard C.
      for (const machine of [3, 4, 5]) run.command({ kind: "crash", replicaId: replicaId(machine) });
      run.runUntil(seconds(6));
      run.hash();
      const { answers } = run.sharded.state;
      expect(answers.length).toBeGreaterThan(10);
      // Shard B has one replica left, which clients find after backing off from the others.
      expect(answers.at(-1)?.parts.map(({ outcome }) => outcome)).toEqual(["answered", "answered", "silent"]);
      for (const { outcome, parts, neighbours } of answers) {
        expect(outcome).toBe(partialAnswers ? "partial" : "none");
        expect(parts[2]?.outcome).toBe("silent");
        expect(neighbours.length > 0).toBe(partialAnswers);
        expect(neighbours.every(({ id }) => shardByHash(id, 3) !== 2)).toBe(true);
      }
    }
  });
});

describe("the layer above the shards", () => {
  it("has the same hash however often it is inspected, even with late acknowledgements", () => {
    const workload = { clientTimeout: millis(45), writesPerSecond: 7, searchesPerSecond: 0 };
    const config = shardedTestConfig(5, { count: 2, machines: 3 }, { workload });
    const [left, watched] = [new ShardedRun(config, tinyDataset), new ShardedRun(config, tinyDataset)];
    for (let at = 0; at < 3_000; at += 10) {
      watched.runUntil(millis(at));
      watched.hash();
    }
    for (const run of [left, watched]) run.runUntil(seconds(3));
    expect(watched.hash()).toBe(left.hash());
  });

  it("closes every request even if a client skips several at once", () => {
    const rates = { writesPerSecond: 10, readsPerSecond: 10, searchesPerSecond: 10 };
    const workload = { ...rates, clients: 1, maxOpen: 1 };
    const run = new ShardedRun(shardedTestConfig(6, { count: 3, machines: 3 }, { workload }), tinyDataset);
    run.runUntil(seconds(5));
    run.hash();
    expect(run.sharded.state.router.openRequests.length).toBeLessThan(2);
  });

  it("isolates only the named machine, and leaves a former partition as it is", () => {
    const run = new ShardedRun(shardedTestConfig(1), tinyDataset);
    const cutIn = () =>
      run.clusters.map(({ state }) => [...state.network.links.values()].some(({ isDisconnected }) => isDisconnected));
    run.command({ kind: "partition", groups: [[replicaId(1)]] });
    expect(cutIn()).toEqual([true, false, false, false, true, true]);
    run.command({ kind: "isolate", replicaId: replicaId(4) });
    expect(cutIn()).toEqual([true, true, true, true, true, true]);
  });

  it("lets the user delete an item of any shard", () => {
    const { sharded } = new ShardedRun(shardedTestConfig(1), tinyDataset);
    for (const { id } of tinyDataset.items.slice(0, tinyDataset.initialCount)) {
      const draft = { kind: "delete", id } as const;
      expect(sharded.problemOf({ kind: "write", client: clientId(1), draft })).toBeUndefined();
    }
  });
});

describe("a client of several shards", () => {
  it("shares a budget of ten hedged reads, refilled by one per twenty shard requests", () => {
    // Every answer takes longer than a client waits before it asks again.
    const quality = { ...DEFAULT_NETWORK.quality, latency: { kind: "constant", value: millis(100) } } as const;
    const workload = { clients: 1, writesPerSecond: 0, searchesPerSecond: 2 };
    const config = shardedTestConfig(1, { count: 6 }, { workload, network: { ...DEFAULT_NETWORK, quality } });
    const run = new ShardedRun(config, tinyDataset);
    let [parts, secondly] = [0, 0];
    run.sharded.onAnswer = (answer) => {
      parts += answer.parts.length;
      // A read can be hedged more than once, and each hedge is charged to the budget.
      for (const { queriedReplicas } of answer.parts) secondly += queriedReplicas.length - 1;
    };
    run.runUntil(seconds(30));
    run.hash();
    expect(parts).toBeGreaterThan(300);
    expect(secondly).toBeGreaterThanOrEqual(10 + Math.floor(parts / 20) - 1);
    expect(secondly).toBeLessThanOrEqual(10 + Math.ceil(parts / 20));
  });
});

describe("a setting that the shards refuse", () => {
  it("does not change the cluster's configuration", () => {
    const run = new ShardedRun(shardedTestConfig(1), tinyDataset);
    const { config } = run.sharded.state;
    run.command({ kind: "setQuorum", writeQuorum: 9, readQuorum: 2 });
    expect(run.sharded.state.config).toEqual(config);
    run.command({ kind: "setQuorum", writeQuorum: 3, readQuorum: 2 });
    expect(run.sharded.state.config.cluster.writeQuorum).toBe(3);
  });
});

describe("a machine with replicas of several shards", () => {
  const busy = shardedTestConfig(
    3,
    { count: 6, machines: 3 },
    { cluster: { ...DEFAULT_CLUSTER, scanTime: millis(120) }, workload: { searchesPerSecond: 20 } },
  );

  it("fires timers on time but sends their messages after its current work", () => {
    const run = new ShardedRun(busy, tinyDataset);
    const held: number[] = [];
    for (const cluster of run.clusters) {
      const watched: RunObserver = {
        replica: () => undefined,
        client: () => undefined,
        fact: () => undefined,
        onMessageLost: () => undefined,
        onSend: ({ sentAt, leavesAt = sentAt }) => held.push(leavesAt - sentAt),
      };
      cluster.state.observer = watched;
    }
    run.runUntil(seconds(3));
    const longest = run.clusters.map(({ state }) => state.config.cluster.scanTime ?? 0);
    expect(held.filter((time) => time > 0).length).toBeGreaterThan(20);
    expect(Math.max(...held)).toBeLessThanOrEqual(Math.max(...longest));
  });

  it("is shown with the run's configuration rather than a shard's", () => {
    const run = createMonitoredShardedRun(busy, tinyDataset);
    expect(captureShardedFrame(run, 1).config.cluster).toEqual(busy.cluster);
  });

  it("drops its queued messages even if it restarts immediately", () => {
    const run = new ShardedRun(busy, tinyDataset);
    const waiting = () =>
      run.clusters.flatMap(({ state }, shard) =>
        state.queue
          .unordered()
          .filter((queued) => queued.kind === "message" && queued.arrivedAt !== undefined)
          .filter(({ to }) => isReplica(to) && run.sharded.state.table[shard]?.[slotOf(to)] === 2),
      ).length;
    run.runUntil(seconds(2));
    expect(waiting()).toBeGreaterThan(0);
    run.command({ kind: "wipe", replicaId: replicaId(2) });
    expect(waiting()).toBe(0);
  });

  it("has one processor: a search that takes a while waits for the others there", () => {
    const cluster = { ...DEFAULT_CLUSTER, processingCost: millis(5) };
    const workload = { writesPerSecond: 0, searchesPerSecond: 1, askAgainAfter: seconds(0) };
    const slowest = (machines: number) => {
      const run = new ShardedRun(shardedTestConfig(3, { count: 6, machines }, { cluster, workload }), tinyDataset);
      const waits: number[] = [];
      run.sharded.onAnswer = ({ startedAt, endedAt }) => waits.push(endedAt - startedAt);
      run.runUntil(seconds(20));
      run.hash();
      return waits.reduce((sum, wait) => sum + wait, 0) / waits.length;
    };
    // Six parts on three machines: two for each. On eighteen machines nothing waits for anything but heartbeats.
    expect(slowest(3)).toBeGreaterThan(slowest(18) + millis(4));
  });

  it("is stepped through event by event, in the same order and to the same hash", () => {
    const config = shardedTestConfig(
      4,
      { count: 3, machines: 3 },
      { cluster: { ...DEFAULT_CLUSTER, processingCost: millis(1) } },
    );
    const [straight, stepped] = [new ShardedRun(config, tinyDataset), new ShardedRun(config, tinyDataset)];
    straight.runUntil(seconds(2));
    let last = -1;
    while (stepped.dueAt < seconds(2)) {
      const before = stepped.totalEvents;
      expect(stepped.step()).toBe(true);
      expect(stepped.totalEvents).toBe(before + 1);
      expect(stepped.at).toBeGreaterThanOrEqual(last);
      last = stepped.at;
    }
    stepped.runUntil(seconds(2));
    expect(stepped.hash()).toBe(straight.hash());
  });
});
