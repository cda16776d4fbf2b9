// Tests approximate indexes in a session: determinism, building in advance and recall reports.
import { beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { replicaId } from "../../src/base/ids.ts";
import { micros, seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { installFastestKernel } from "../../src/host/kernel.ts";
import { PortHost } from "../../src/host/portHost.ts";
import type { ReplicaHost } from "../../src/host/replicaHost.ts";
import { HostedSession } from "../../src/host/session.ts";
import { InlineRun } from "../../src/model/cluster/inlineRun.ts";
import { Timeline } from "../../src/model/history/checkpointTimeline.ts";
import { replay } from "../../src/model/history/replay.ts";
import type { TimedCommand } from "../../src/model/protocol/commands.ts";
import type { SearchIndexConfig } from "../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../src/model/protocol/config/defaults.ts";
import type { DatasetContent } from "../../src/model/protocol/dataset.ts";
import type { Frame, IndexBuildProgress } from "../../src/model/protocol/frame.ts";
import type { RunInputs } from "../../src/model/protocol/session.ts";
import { advanceIndex, indexProgress } from "../../src/model/replica/searchIndex.ts";
import { ShardedRun } from "../../src/model/shards/shardedRun.ts";
import { installKernels, scalarKernel } from "../../src/model/vector/dotProductKernel.ts";
import { dropOtherGraphs, graphsInMemory } from "../../src/model/vector/hnswCache.ts";
import { caseCount } from "../support/cases.ts";
import { clusteredItems } from "../support/clusteredVectors.ts";
import { InlineHost } from "../support/inlineHost.ts";
import { shardedTestConfig } from "../support/shardedClusters.ts";
import { tinyDataset } from "../support/tinyDataset.ts";
import { withMonitor } from "../support/withMonitor.ts";
import { ChannelProvider } from "./channelProvider.ts";
import { computeReferenceHashes, type ReferenceRun } from "./referenceRuns.ts";

const NARROW: SearchIndexConfig = { kind: "hnsw", m: 4, efConstruction: 16, ef: 5, replicas: "all" };
const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];

function at(second: number, command: TimedCommand["command"]): TimedCommand {
  return { at: micros(second * 1_000_000), command };
}

/** Enables and reconfigures the index amid crashes, restarts, a wipe and rollbacks. */
const commands: readonly TimedCommand[] = [
  at(1, { kind: "setSearchIndex", index: NARROW }),
  at(2, { kind: "setMode", mode: "asynchronous" }),
  at(2.5, { kind: "crash", replicaId: r1 }),
  at(3.5, { kind: "restart", replicaId: r1 }),
  at(4, { kind: "partition", groups: [[r2], [r1, r3]] }),
  at(5, { kind: "heal" }),
  at(6, { kind: "wipe", replicaId: r3 }),
  at(7, { kind: "setSearchIndex", index: { ...NARROW, m: 8, ef: 6, replicas: [r1, r2] } }),
  at(8.5, { kind: "setSearchIndex", index: undefined }),
  at(9, { kind: "setSearchIndex", index: { ...NARROW, ef: 1 } }),
];

const config = {
  ...defaultRun(47),
  workload: { ...defaultRun(47).workload, writesPerSecond: 20, searchesPerSecond: 20 },
};
const inputs: RunInputs = { config, commands };
const END = seconds(11);

function runTo(run: InlineRun): string {
  for (const { at: instant, command } of commands) {
    run.runUntil(instant);
    run.command(command);
  }
  run.runUntil(END);
  return run.hash();
}

let plainly: string | undefined;

/** The run hash with the scalar kernel. */
function plainHash(): string {
  installKernels(scalarKernel);
  plainly ??= runTo(withMonitor(new InlineRun(config, datasetByName("products"))));
  installFastestKernel();
  return plainly;
}

// Use the fast kernel, because building graphs dominates these tests.
beforeEach(installFastestKernel);

describe("a run with approximate indexes", () => {
  it("has a different hash from exact search, because results are hashed", () => {
    const exact = withMonitor(new InlineRun(config, datasetByName("products")));
    for (const { at: instant, command } of commands) {
      exact.runUntil(instant);
      if (command.kind !== "setSearchIndex") exact.command(command);
    }
    exact.runUntil(END);
    expect(exact.hash()).not.toBe(plainHash());
  });

  it("has the same hash regardless of batching, kernel or graph eviction", () => {
    const plain = plainHash();
    const forgetful = withMonitor(
      new InlineRun(config, datasetByName("products"), "event", ({ state }) => {
        if (state.counters.eventsProcessed % caseCount(40, 1_000) !== 0) return;
        dropOtherGraphs([]);
      }),
    );
    expect(runTo(forgetful)).toBe(plain);
    expect(runTo(withMonitor(new InlineRun(config, datasetByName("products"), "window")))).toBe(plain);
    expect(runTo(withMonitor(new InlineRun(config, datasetByName("products"))))).toBe(plain);
  });

  it("has the same hash on every host and after seeking", async () => {
    const history: ReferenceRun = { name: "with indexes", inputs, comparedAt: [seconds(3), seconds(6), END] };
    const hashes = computeReferenceHashes(history, "event");
    for (const host of [new InlineHost(), new PortHost(new ChannelProvider())]) {
      const session = new HostedSession({ host, datasetByName });
      await session.open(inputs, seconds(1));
      await session.pause();
      for (const { at: instant, runHash } of hashes) {
        await session.seek(seconds(8));
        await session.seek(seconds(2));
        await session.runTo(instant);
        expect(await session.query("hashNow")).toMatchObject({ runHash });
      }
      session.close();
    }
  });

  it("continues identically from any checkpoint", () => {
    const timeline = new Timeline(inputs, datasetByName("products"), 400);
    const way = timeline.replayTo(END);
    way.advance(() => {
      timeline.checkpointIfDue(way.run);
      return false;
    });
    expect(timeline.size.checkpoints).toBeGreaterThan(4);
    for (const second of [10, 4, 8, 2, 9]) {
      const { run } = timeline.replayTo(seconds(second));
      const again = timeline.replayTo(END, run);
      again.advance();
      expect(again.run.hash()).toBe(way.run.hash());
    }
  });
});

describe("the index report", () => {
  async function opened(index: SearchIndexConfig | undefined) {
    const session = new HostedSession({ host: new InlineHost(), datasetByName });
    await session.open(
      { ...inputs, config: { ...config, workload: { ...config.workload, writesPerSecond: 0 } }, commands: [] },
      seconds(2),
    );
    await session.pause();
    if (index !== undefined) await session.command({ kind: "setSearchIndex", index });
    await session.runTo(seconds(3));
    return session;
  }

  it("shows full recall and no index for exact search", async () => {
    const session = await opened(undefined);
    const { replicas, converged, queries } = await session.query("indexReport");
    expect(replicas.map(({ recall, index }) => [recall, index])).toEqual(Array(3).fill([1, undefined]));
    expect(converged).toEqual({ replicas: [r1, r2, r3], differingQueries: [] });
    expect(queries).toBe(32);
    session.close();
  });

  it("shows a new index at once while the run is paused", async () => {
    const session = await opened(undefined);
    await session.command({ kind: "setSearchIndex", index: NARROW });
    const { replicas } = await session.query("indexReport");
    expect(replicas.map(({ index }) => index?.liveNodes)).toEqual([240, 240, 240]);
    await session.play();
    await session.command({ kind: "setSearchIndex", index: { ...NARROW, m: 8 } });
    expect((await session.pull()).isPlaying).toBe(true);
    session.close();
  });

  it("keeps the run hash when it delivers an index, and does not move a run that a lesson holds", async () => {
    const session = await opened(undefined);
    await session.command({ kind: "setSearchIndex", index: NARROW });
    const { inputs, at } = await session.inputs();
    expect(at).toBe(seconds(3) + 1);
    const replayed = replay(inputs, datasetByName(inputs.config.workload.dataset), at);
    expect((await session.pull()).runHash).toBe(replayed.hash());
    await session.holdAt(seconds(9));
    await session.command({ kind: "setSearchIndex", index: undefined });
    expect((await session.inputs()).at).toBe(at);
    session.close();
  });

  it("does not keep a report from before a replica had the new setting", async () => {
    const session = await opened(undefined);
    await session.command({ kind: "pause", replicaId: r2, lasts: seconds(0.05) });
    await session.command({ kind: "setSearchIndex", index: NARROW });
    const readSizes = async () => (await session.query("indexReport")).replicas.map(({ index }) => index?.liveNodes);
    expect(await readSizes()).toEqual([240, undefined, 240]);
    await session.runTo(seconds(3.1));
    expect(await readSizes()).toEqual([240, 240, 240]);
    session.close();
  });

  it("shows recall falling with ef, and disagreement between converged replicas", async () => {
    const session = await opened({ ...NARROW, ef: 240 });
    const mean = async (ef: number) => {
      await session.command({ kind: "setSearchIndex", index: { ...NARROW, ef } });
      await session.runTo(micros((await session.pull()).virtualNow + 1_000_000));
      const { replicas, converged } = await session.query("indexReport");
      expect(replicas.every(({ index }) => index?.liveNodes === 240 && index.layers[0] === 240)).toBe(true);
      const recall = replicas.reduce((sum, replica) => sum + (replica.recall ?? 0), 0) / 3;
      return { recall, differing: converged?.differingQueries ?? [] };
    };
    const [broad, middle, narrow] = [await mean(240), await mean(40), await mean(10)];
    expect(broad).toEqual({ recall: 1, differing: [] });
    expect(middle.recall).toBeLessThan(1);
    expect(narrow.recall).toBeLessThan(middle.recall);
    // Repeating a reported query reproduces the disagreement.
    const [question] = narrow.differing;
    expect(question?.payload.kind).toBe("product");
    const { answers } = await session.query("search", question?.vector ?? new Float32Array(), 10);
    expect(new Set(answers.map(({ neighbours }) => neighbours.map(({ id }) => id).join(" "))).size).toBeGreaterThan(1);
    session.close();
  });

  it("is the same on every host, including after seeking back", async () => {
    const query = datasetByName("products").items[7]?.drafts[0]?.embedding ?? new Float32Array();
    const told = async (host: ReplicaHost) => {
      const session = new HostedSession({ host, datasetByName });
      await session.open({ ...inputs, commands: commands.slice(0, 4) }, seconds(1));
      await session.runTo(seconds(5));
      const live = [await session.query("indexReport"), await session.query("searchPath", r2, query, 7)];
      await session.seek(seconds(3));
      const held = [
        await session.query("indexReport"),
        await session.query("searchPath", r1, query, 7),
        await session.query("searchPath", r3, query, 7),
      ];
      session.close();
      return { live, held };
    };
    const inline = await told(new InlineHost());
    expect(await told(new PortHost(new ChannelProvider()))).toEqual(inline);
    // r1 is down at virtual 3 s.
    expect(inline.held[1]).toBeUndefined();
    expect(inline.held[2]).toMatchObject({ replicaId: r3 });
  });

  it("traces a search from the entry point to its results", async () => {
    const session = await opened({ ...NARROW, replicas: [r2] });
    const query = datasetByName("products").items[7]?.drafts[0]?.embedding;
    if (query === undefined) throw new Error("there is a seventh product");
    expect(await session.query("searchPath", r1, query, 5)).toBeUndefined();
    const path = await session.query("searchPath", r2, query, 5);
    if (path === undefined) throw new Error("r2 has an index");
    expect(path.layers[0]).toBe(240);
    const layers = path.steps.map(({ layer }) => layer);
    expect(layers).toEqual(layers.toSorted((a, b) => b - a));
    expect(layers[0]).toBe(path.layers.length - 1);
    const upper = path.steps.filter(({ layer }) => layer > 0).map(({ score }) => score);
    expect(upper).toEqual(upper.toSorted((a, b) => a - b));
    expect(path.scoredCount).toBeGreaterThanOrEqual(path.foundIds.length);
    expect(path.scoredCount).toBeLessThan(240);
    const { answers } = await session.query("search", query, 5);
    expect(answers[1]?.neighbours.map(({ id }) => id)).toEqual(path.foundIds);
    session.close();
  });
});

describe("a large index", () => {
  /** Too many items for a search to index on demand. */
  const large: DatasetContent = {
    ...datasetByName("products"),
    dimension: 12,
    initialCount: 1_500,
    items: clusteredItems(3, 12, 1_600).map(({ id, payload, embedding }) => ({
      id,
      drafts: [{ text: id, payload, embedding: embedding.values }],
    })),
  };
  const index: SearchIndexConfig = { kind: "hnsw", m: 16, efConstruction: caseCount(200, 48), ef: 32, replicas: "all" };

  async function opened(): Promise<HostedSession> {
    const session = new HostedSession({ host: new InlineHost(), datasetByName: () => large });
    await session.open({ ...inputs, commands: [] }, seconds(0.5));
    return session;
  }

  /** Pulls frames until `found` matches, and returns the progress values seen. */
  async function pullUntil(
    session: HostedSession,
    found: (frame: Frame) => boolean,
  ): Promise<readonly IndexBuildProgress[]> {
    const seen: IndexBuildProgress[] = [];
    for (;;) {
      const frame = await session.pull();
      if (frame.indexProgress !== undefined) seen.push(frame.indexProgress);
      if (found(frame)) return seen;
      await new Promise((resolve) => setTimeout(resolve, 0));
    }
  }

  function expectGrowing(seen: readonly IndexBuildProgress[], least: number, canCancel: boolean): void {
    expect(seen.length).toBeGreaterThan(1);
    expect(seen.every((progress) => progress.canCancel === canCancel)).toBe(true);
    const done = seen.map((progress) => progress.done);
    expect(done).toEqual(done.toSorted((a, b) => a - b));
    expect(new Set(done).size).toBeGreaterThan(1);
    expect(seen.at(-1)?.total).toBeGreaterThanOrEqual(least);
  }

  it("is built before its command applies, and cancelling changes nothing", async () => {
    const session = await opened();
    await session.pause();
    const before = await session.query("hashNow");
    const givenUp = session.command({ kind: "setSearchIndex", index });
    await pullUntil(session, ({ indexProgress: indexing }) => (indexing?.done ?? 0) > 0);
    await session.cancelOpening();
    expect(await givenUp).toMatchObject({ isAccepted: false, problem: { field: "index" } });
    const frame = await session.pull();
    expect(frame.indexProgress).toBeUndefined();
    expect(frame.config.cluster).not.toHaveProperty("searchIndex");
    expect(await session.query("hashNow")).toEqual(before);

    await session.play();
    const taken = session.command({ kind: "setSearchIndex", index });
    const { virtualNow } = await session.pull();
    const seen = await pullUntil(session, ({ config: { cluster } }) => cluster.searchIndex !== undefined);
    expect(await taken).toMatchObject({ isAccepted: true });
    const { at: instant } = (await session.inputs()).inputs.commands[0] ?? { at: undefined };
    expect(instant).toBeGreaterThanOrEqual(virtualNow);
    expectGrowing(seen, 4_400, true);
    await pullUntil(session, (later) => later.virtualNow > virtualNow + 100_000);
    session.close();
  });

  it("is rebuilt after a restart without changing the history", async () => {
    const all = [
      at(1, { kind: "setSearchIndex", index }),
      at(2, { kind: "crash", replicaId: r2 }),
      at(2.1, { kind: "restart", replicaId: r2 }),
    ];
    const session = await opened();
    const opening = session.open({ ...inputs, commands: all }, seconds(1.5));
    const waiting = await pullUntil(
      session,
      ({ loadProgress: under, indexProgress: indexing }) => under !== undefined && indexing !== undefined,
    );
    expect(waiting[0]?.canCancel).toBe(true);
    await opening;
    const seen = await pullUntil(session, ({ virtualNow }) => virtualNow > seconds(2.3));
    expectGrowing(
      seen.filter(({ total }) => total < 2_000),
      1_500,
      false,
    );
    await session.runTo(seconds(3));
    const run = withMonitor(new InlineRun(config, large));
    for (const { at: instant, command } of all) {
      run.runUntil(instant);
      run.command(command);
    }
    run.runUntil(seconds(3));
    expect(await session.query("hashNow")).toMatchObject({ runHash: run.hash() });

    // Seeking reuses the index.
    for (const second of [1.2, 2.6, 1.8]) {
      const seeking = { isOver: false };
      const sought = session.seek(seconds(second)).then(() => Object.assign(seeking, { isOver: true }));
      expect(await pullUntil(session, () => seeking.isOver)).toEqual([]);
      await sought;
    }
    session.close();
  });
});

describe("a thread with replicas of several shards", () => {
  it("keeps every graph when one replica is reloaded", async () => {
    dropOtherGraphs([]);
    const cluster = { ...defaultRun(1).cluster, searchIndex: NARROW };
    const run = new ShardedRun(shardedTestConfig(1, { count: 2 }, { cluster }), tinyDataset);
    const copies = run.shards.map(({ replicas }) => assertDefined(replicas.get(r1), "a copy"));
    const hosts = copies.map(() => new PortHost(new ChannelProvider()));
    onTestFinished(() => {
      for (const host of hosts) host.close();
    });
    for (const round of [1, 2]) {
      for (const [at, copy] of copies.entries()) {
        await hosts[at]?.load(copy);
        if (round === 1) await hosts[at]?.query(r1, "buildIndex", { budget: 1_000, upcomingIndex: undefined });
      }
      expect(graphsInMemory().count).toBe(2);
    }
  });

  it("keeps separate graphs for replicas with the same ID in different shards", () => {
    dropOtherGraphs([]);
    const cluster = { ...defaultRun(1).cluster, searchIndex: NARROW };
    const run = new ShardedRun(shardedTestConfig(1, { count: 12 }, { cluster }), datasetByName("products"));
    const copies = run.shards.map(({ replicas }) => assertDefined(replicas.get(r1), "a copy"));
    for (const copy of copies) advanceIndex(copy, Number.POSITIVE_INFINITY);
    for (const copy of copies) {
      const { done, total } = indexProgress(copy);
      expect(total).toBeGreaterThan(0);
      expect(done).toBe(total);
    }
  });
});
