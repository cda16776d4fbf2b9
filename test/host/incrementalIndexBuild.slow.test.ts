// Checks that no single call builds a large index, which could exceed the RPC timeout.
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { type ReplicaId, replicaId } from "../../src/base/ids.ts";
import { micros, seconds } from "../../src/base/units.ts";
import { systemClock, yieldToOtherTasks } from "../../src/host/realClock.ts";
import type { ReplicaQueries } from "../../src/host/replicaHost.ts";
import { HostedSession } from "../../src/host/session.ts";
import { isFarBehind } from "../../src/model/cluster/indexBuilding.ts";
import type { SearchIndexConfig } from "../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../src/model/protocol/config/defaults.ts";
import type { IndexProgress } from "../../src/model/protocol/search/indexReports.ts";
import type { RunInputs } from "../../src/model/protocol/session.ts";
import { advanceIndex } from "../../src/model/replica/searchIndex.ts";
import type { ReplicaState } from "../../src/model/replica/state.ts";
import { dropOtherGraphs } from "../../src/model/vector/hnswCache.ts";
import { caseCount, isLongSuite } from "../support/cases.ts";
import { clusteredData } from "../support/clusteredVectors.ts";
import { InlineHost } from "../support/inlineHost.ts";

/** Too many items for a search to index on demand. */
const ITEMS = caseCount(1_600, 700);
const data = clusteredData(9, 8, ITEMS + 50);
const index: SearchIndexConfig = { kind: "hnsw", m: 8, efConstruction: 64, ef: 16, replicas: "all" };
const base = defaultRun(21);
const inputs: RunInputs = {
  config: { ...base, cluster: { ...base.cluster, searchIndex: index } },
  commands: [],
};
const query = data.items[7]?.drafts[0]?.embedding ?? new Float32Array();

/** Drops cached graphs, as if each replica were in a new worker, and counts insertions outside `buildIndex` calls. */
class FreshHost extends InlineHost {
  /** The most insertions that one call made. */
  most = 0;
  /** The number of `examine` queries so far. */
  examined = 0;
  readonly #states: ReplicaState[] = [];

  override async load(state: ReplicaState): Promise<void> {
    this.#states.push(state);
    await super.load(state);
    dropOtherGraphs([]);
  }

  #done(): number {
    // Include an index that is not enabled yet.
    return this.#states.reduce((sum, state) => sum + advanceIndex(state, 0, index).done, 0);
  }

  async #counted<Result>(work: () => Promise<Result>): Promise<Result> {
    const before = this.#done();
    const result = work();
    // The replica runs synchronously, so its work is done before the promise is awaited.
    this.most = Math.max(this.most, this.#done() - before);
    return await result;
  }

  override run(...parts: Parameters<InlineHost["run"]>) {
    return this.#counted(() => super.run(...parts));
  }

  override query<Name extends keyof ReplicaQueries>(
    id: ReplicaId,
    name: Name,
    ...about: Parameters<ReplicaQueries[Name]>
  ) {
    if (name === "examine") this.examined += 1;
    const look = () => super.query(id, name, ...about);
    return name === "buildIndex" ? look() : this.#counted(look);
  }
}

const open: HostedSession[] = [];

async function opened(
  playing: boolean,
  of: RunInputs = inputs,
): Promise<{ readonly session: HostedSession; readonly host: FreshHost }> {
  const host = new FreshHost();
  const session = new HostedSession({ host, datasetByName: () => data });
  open.push(session);
  if (!playing) await session.pause();
  await session.open(of, micros(200_000));
  return { session, host };
}

afterEach(() => {
  for (const session of open.splice(0)) session.close();
});

describe("replicas without an index", () => {
  const questions: readonly (readonly [string, (session: HostedSession) => Promise<unknown>])[] = [
    ["a search", (session) => session.query("search", query, 5)],
    ["the report", (session) => session.query("indexReport")],
    ["the way of a search", (session) => session.query("searchPath", replicaId(2), query, 5)],
    ["the run going on", (session) => session.runTo(seconds(1.2))],
  ];
  for (const [name, ask] of questions.slice(0, caseCount(4, 1))) {
    it(`build it in slices before ${name}`, async () => {
      const { session, host } = await opened(false);
      await ask(session);
      expect(isFarBehind({ done: 0, total: host.most })).toBe(false);
    });
  }

  it("build it in slices before a single step", async () => {
    const { session, host } = await opened(false);
    for (let steps = 0; steps < 200; steps += 1) await session.step();
    expect(isFarBehind({ done: 0, total: host.most })).toBe(false);
  });

  it("build it before the command that enables it", async () => {
    const plain = { ...inputs.config, cluster: base.cluster };
    const workload = { ...plain.workload, searchesPerSecond: 2_000 };
    const on = { at: seconds(0.5), command: { kind: "setSearchIndex", index } } as const;
    const { session, host } = await opened(false, { ...inputs, config: { ...plain, workload }, commands: [on] });
    await session.runTo(seconds(0.8));
    expect((await session.pull()).config.cluster.searchIndex).toEqual(index);
    expect(isFarBehind({ done: 0, total: host.most })).toBe(false);
  });

  it("finish building while paused and report progress", async () => {
    const { session } = await opened(false);
    const seen: IndexProgress[] = [];
    for (
      let { indexProgress } = await session.pull();
      indexProgress !== undefined;
      { indexProgress } = await session.pull()
    ) {
      seen.push(indexProgress);
      await new Promise((resolve) => setTimeout(resolve, 2));
    }
    expect(seen.length).toBeGreaterThan(1);
    expect(seen.every(({ done, total }) => total > 0 && done <= total)).toBe(true);
    expect((await session.query("searchPath", replicaId(1), query, 5))?.layers[0]).toBe(ITEMS);
  });

  it("stop building on a switch to exact search, and still replay identically", async () => {
    for (const playing of isLongSuite ? [false, true] : [false]) {
      const { session, host } = await opened(playing);
      // The build may finish quickly, so use the first frame that shows progress.
      let { indexProgress } = await session.pull();
      for (let pulls = 0; indexProgress === undefined && pulls < 100; pulls += 1)
        ({ indexProgress } = await session.pull());
      expect(indexProgress).toBeDefined();
      expect(await session.command({ kind: "setSearchIndex", index: undefined })).toMatchObject({ isAccepted: true });
      await session.pause();
      const frame = await session.pull();
      expect(frame.indexProgress).toBeUndefined();
      expect(frame.config.cluster.searchIndex).toBeUndefined();
      // The replicas have not received the change yet.
      await session.query("search", query, 5);
      const report = await session.query("indexReport");
      expect(report.replicas.map(({ index, recall }) => [index, recall])).toEqual(
        report.replicas.map(() => [undefined, 1]),
      );
      expect(isFarBehind({ done: 0, total: host.most }), `asked where it stands, playing ${playing}`).toBe(false);
      await session.runTo(seconds(1.2));
      expect(await session.query("searchPath", replicaId(2), query, 5)).toBeUndefined();
      expect(isFarBehind({ done: 0, total: host.most })).toBe(false);
      const { inputs: kept, at } = await session.inputs();
      const [hash, again] = [await session.query("hashNow"), await opened(false, kept)];
      await again.session.open(kept, at);
      expect(await again.session.query("hashNow")).toEqual(hash);
    }
  });

  it("cancel an upcoming command's build on a switch to exact search", async () => {
    const plain = { ...inputs.config, cluster: base.cluster };
    const on = { at: seconds(0.5), command: { kind: "setSearchIndex", index } } as const;
    const { session } = await opened(true, { ...inputs, config: plain, commands: [on] });
    let frame = await session.pull();
    while (frame.indexProgress === undefined) {
      await new Promise((resolve) => setTimeout(resolve, 5));
      frame = await session.pull();
    }
    expect(await session.command({ kind: "setSearchIndex", index: undefined })).toMatchObject({ isAccepted: true });
    await session.pause();
    await session.runTo(seconds(0.8));
    const after = await session.pull();
    expect([after.indexProgress, after.config.cluster.searchIndex]).toEqual([undefined, undefined]);
  });

  it("are re-evaluated only when their data or index settings change", async () => {
    const { session, host } = await opened(false);
    const first = await session.query("indexReport");
    expect(await session.query("indexReport")).toEqual(first);
    expect(host.examined).toBe(3);
    await session.command({ kind: "setSearchIndex", index: { ...index, ef: 1_650 } });
    await session.runTo(seconds(0.5));
    const { replicas } = await session.query("indexReport");
    expect(host.examined).toBe(6);
    expect(replicas.map(({ recall }) => recall)).toEqual([1, 1, 1]);
  });

  it("keep serving frames while a query waits", async () => {
    const { session } = await opened(false);
    // Every slice of the build runs out of time at once, however fast the machine is.
    let now = systemClock.now();
    const clock = vi.spyOn(systemClock, "now").mockImplementation(() => {
      now += 100;
      return now;
    });
    onTestFinished(() => clock.mockRestore());
    let isAnswered = false;
    const answer = session.query("search", query, 5).then(() => {
      isAnswered = true;
    });
    let pulled = 0;
    while (!isAnswered) {
      await session.pull();
      pulled += 1;
      await yieldToOtherTasks(systemClock);
    }
    await answer;
    expect(pulled).toBeGreaterThan(2);
  });
});
