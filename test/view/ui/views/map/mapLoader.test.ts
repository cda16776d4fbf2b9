// Tests loading and laying out the embedding map, including worker failure and cancellation.
import { expose } from "comlink";
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { seconds, ZERO } from "../../../../../src/base/units.ts";
import type { Frame } from "../../../../../src/model/protocol/frame.ts";
import { type Holdings, REPLICA_ITEM_STATES } from "../../../../../src/model/protocol/replication/replicaContents.ts";
import { createFrameApplier } from "../../../../../src/view/store/applyFrame.ts";
import { FrameCollector } from "../../../../../src/view/store/frameCollector.ts";
import { createViewStore } from "../../../../../src/view/store/viewStore.ts";
import type { OnProgress, ProjectionTask } from "../../../../../src/view/ui/drawing/vectors/workerTask.ts";
import type { AppServices } from "../../../../../src/view/ui/shared/hooks/appContext.ts";
import { MapLoader } from "../../../../../src/view/ui/views/map/mapLoader.ts";
import { createMapStore } from "../../../../../src/view/ui/views/map/mapStore.ts";
import { computePlaneSync } from "../../../../support/computePlaneSync.ts";
import { connectRun } from "../../../../support/connectRun.ts";
import { FakeSession } from "../../../../support/fakeSession.ts";
import { healthyTrio, r1 } from "../../../../support/frames.ts";
import { inlineServices } from "../../../../support/inlineServices.ts";
import {
  captureShardedFrame,
  createMonitoredShardedRun,
  shardedTestConfig,
} from "../../../../support/shardedClusters.ts";
import { tinyDataset } from "../../../../support/tinyDataset.ts";

const held = REPLICA_ITEM_STATES.indexOf("held");

const two: Holdings = {
  at: healthyTrio.virtualNow,
  cursor: { epoch: 3, revision: 4 },
  size: 2,
  updates: {
    positions: Uint32Array.of(0, 1),
    ids: ["a", "b"],
    payloads: ["a", "b"].map((name) => ({ kind: "row" as const, name, text: "" })),
    embeddings: Float32Array.of(1, 0, 0, 1),
    dimension: 2,
    areReembedded: [],
  },
  acknowledgedStates: Uint8Array.of(1, 1),
  replicas: [
    {
      replicaId: r1,
      alive: true,
      itemStates: Uint8Array.of(held, held),
    },
  ],
};

const never = new Promise<never>(() => undefined);

/** Replaces `Worker` with a stub that exposes `answer` through Comlink. Returns the list of terminated workers. */
function stubWorkers(answer: (worker: EventTarget, task: ProjectionTask, onProgress: OnProgress) => unknown) {
  const ended: unknown[] = [];
  class StubWorker extends EventTarget {
    readonly #channel = new MessageChannel();
    constructor() {
      super();
      expose((task: ProjectionTask, onProgress: OnProgress) => answer(this, task, onProgress), this.#channel.port2);
      this.#channel.port1.onmessage = ({ data }) => this.dispatchEvent(new MessageEvent("message", { data }));
    }
    postMessage(message: unknown, transferred: Transferable[]) {
      this.#channel.port1.postMessage(message, transferred);
    }
    terminate() {
      this.#channel.port1.close();
      ended.push(this);
    }
  }
  vi.stubGlobal("Worker", StubWorker);
  return ended;
}

function failToLoad(worker: EventTarget) {
  worker.dispatchEvent(new Event("error"));
  return never;
}

afterEach(() => vi.unstubAllGlobals());

async function openFeed(holdings: Holdings = two, frame: Partial<Frame> = {}) {
  const session = new FakeSession();
  session.holdingsNow = holdings;
  const store = createViewStore();
  const services: AppServices = {
    ...connectRun(session, store),
    ...inlineServices,
    openComparison: () => {
      throw new Error("nobody compares");
    },
    readFileInWorker: () => {
      throw new Error("nobody reads");
    },
  };
  const collector = new FrameCollector();
  const emit = async (change: Parameters<typeof session.show>[0] = {}) => {
    session.show(change);
    collector.add(await session.pull());
    const batch = collector.take();
    if (batch !== undefined) createFrameApplier(store)(batch);
  };
  await emit(frame);
  const mapStore = createMapStore();
  const feed = new MapLoader(services, mapStore, () => undefined);
  return { feed, mapStore, emit, session };
}

describe("MapLoader", () => {
  it("reports a failed projection and retries on the next update", async () => {
    const ended = stubWorkers((_, { rows, dimension }) => computePlaneSync(rows, dimension));
    vi.spyOn(Worker.prototype, "postMessage").mockImplementationOnce(() => {
      throw new Error("out of memory");
    });
    const { feed, mapStore, emit } = await openFeed();
    await vi.waitFor(() =>
      expect(mapStore.getState().loadStatus).toEqual({ kind: "failed", problem: "out of memory" }),
    );
    expect(ended).toHaveLength(1);
    await emit({ virtualNow: healthyTrio.virtualNow });
    await emit({ runId: healthyTrio.runId + 1 });
    await vi.waitFor(() => expect(mapStore.getState().loadStatus).toEqual({ kind: "shown" }));
    expect(feed.model.isLaidOut).toBe(true);
    feed.close();
  });

  it("computes the projection on the main thread if the worker fails to load", async () => {
    const ended = stubWorkers(failToLoad);
    const { feed, mapStore } = await openFeed();
    await vi.waitFor(() => expect(mapStore.getState().loadStatus).toEqual({ kind: "shown" }));
    expect(feed.model.isLaidOut).toBe(true);
    expect(ended).toHaveLength(1);
    feed.close();
  });

  it("asks again at once after a seek", async () => {
    stubWorkers(failToLoad);
    const { feed, mapStore, emit, session } = await openFeed(two, { isPlaying: false });
    await vi.waitFor(() => expect(mapStore.getState().loadStatus).toEqual({ kind: "shown" }));
    const holdings = vi.spyOn(session.answers, "holdings");
    await emit({ virtualNow: ZERO });
    expect(holdings).toHaveBeenCalledOnce();
    feed.close();
  });

  it("terminates the worker when the map closes", async () => {
    const ended = stubWorkers(() => never);
    const { feed, mapStore } = await openFeed();
    await vi.waitFor(() => expect(mapStore.getState().loadStatus).toMatchObject({ kind: "layingOut" }));
    feed.close();
    await vi.waitFor(() => expect(ended).toHaveLength(1));
    expect(mapStore.getState().loadStatus).toMatchObject({ kind: "layingOut" });
  });
});

it("polls less often for a large sharded cluster", async () => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const run = createMonitoredShardedRun(shardedTestConfig(1, {}, { workload: { dataset: "colours" } }), tinyDataset);
  const { feed, emit, session } = await openFeed(two, captureShardedFrame(run));
  const { replicas: _, ...items } = two;
  const size = 50_000;
  session.storeItemsNow = { ...items, size, acknowledgedStates: new Uint8Array(size), shards: new Uint8Array(size) };
  const asksAfter = async (virtualNow: number, wait: number) => {
    await emit({ virtualNow: seconds(virtualNow) });
    await vi.advanceTimersByTimeAsync(wait);
    return session.holdingsAsked.length;
  };
  expect(await asksAfter(1, 300)).toBe(2);
  expect(await asksAfter(2, 1_000)).toBe(2);
  expect(await asksAfter(3, 1_500)).toBe(3);
  feed.close();
});

/** A run of loaded vectors, large enough to be arranged. */
const thirty: Holdings = {
  ...two,
  size: 30,
  updates: {
    positions: Uint32Array.from({ length: 30 }, (_, at) => at),
    ids: Array.from({ length: 30 }, (_, at) => `row-${at}`),
    payloads: Array.from({ length: 30 }, (_, at) => ({ kind: "row" as const, name: `Row ${at}`, text: "" })),
    embeddings: Float32Array.from({ length: 60 }, (_, at) => Math.sin(at)),
    dimension: 2,
    areReembedded: [],
  },
  acknowledgedStates: new Uint8Array(30).fill(1),
  replicas: two.replicas.map((replica) => ({ ...replica, itemStates: new Uint8Array(30).fill(held) })),
};

describe("neighbour-preserving layouts", () => {
  /** The PCA worker responds immediately. The layout worker responds when the test settles its call. */
  function twoWorkers() {
    const asked: {
      onProgress: OnProgress;
      resolve: (result: unknown) => void;
      reject: (error: Error) => void;
    }[] = [];
    const ended = stubWorkers(
      (_, { rows, dimension }, onProgress) =>
        new Promise((resolve, reject) => {
          if (asked.length === 0) resolve(computePlaneSync(rows, dimension));
          // A failed assertion cannot print Comlink's proxy, so the list holds a plain function.
          asked.push({ onProgress: (share) => onProgress(share), resolve, reject });
        }),
    );
    return { asked, ended, layout: () => assertDefined(asked[1], "the layout worker") };
  }

  it("replace the PCA layout when ready, and report their accuracy", async () => {
    const { asked, layout } = twoWorkers();
    const { feed, mapStore } = await openFeed(thirty);
    await vi.waitFor(() => expect(asked).toHaveLength(2));
    expect(feed.model.isLaidOut).toBe(true);
    expect(feed.model.isArranged).toBe(false);
    await layout().onProgress(0.5);
    expect(mapStore.getState().arrangement).toEqual({ kind: "working", progress: 0.5 });
    const places = Float64Array.from({ length: 60 }, (_, at) => at);
    layout().resolve({ coordinates: places, keptFraction: 0.8 });
    await vi.waitFor(() => expect(mapStore.getState().arrangement).toEqual({ kind: "arranged", keptFraction: 0.8 }));
    expect(feed.model.isArranged).toBe(true);
    expect(feed.model.coordinates.subarray(0, 60)).toEqual(places);
    await layout().onProgress(0.9);
    expect(mapStore.getState().arrangement).toEqual({ kind: "arranged", keptFraction: 0.8 });
    feed.close();
  });

  it("report an error that the worker throws", async () => {
    const { asked, ended, layout } = twoWorkers();
    const { feed, mapStore } = await openFeed(thirty);
    await vi.waitFor(() => expect(asked).toHaveLength(2));
    layout().reject(new RangeError("too many items"));
    await vi.waitFor(() =>
      expect(mapStore.getState().arrangement).toEqual({ kind: "failed", problem: "too many items" }),
    );
    expect(ended).toHaveLength(2);
    feed.close();
  });

  it("are discarded when another run opens", async () => {
    const { asked } = twoWorkers();
    const { feed, mapStore, emit, session } = await openFeed(thirty);
    await vi.waitFor(() => expect(asked).toHaveLength(2));
    session.holdingsNow = { ...two, cursor: { epoch: 4, revision: 1 } };
    await emit({ runId: healthyTrio.runId + 1 });
    await vi.waitFor(() => expect(asked).toHaveLength(3));
    expect(mapStore.getState().arrangement).toEqual({ kind: "none" });
    feed.close();
  });

  it("can be cancelled, leaving the PCA layout", async () => {
    const { asked, ended } = twoWorkers();
    const { feed, mapStore } = await openFeed(thirty);
    await vi.waitFor(() => expect(asked).toHaveLength(2));
    feed.cancelArranging();
    await vi.waitFor(() => expect(mapStore.getState().arrangement).toEqual({ kind: "cancelled" }));
    expect(ended).toHaveLength(2);
    expect(feed.model.isArranged).toBe(false);
    feed.close();
  });
});
