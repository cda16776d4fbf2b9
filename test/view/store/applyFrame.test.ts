// Applying frames to the store loses no data, preserves object identity, and resets for a new run.

import { describe, expect, it } from "vitest";
import { clientId, replicaId, term } from "../../../src/base/ids.ts";
import { millis, seconds } from "../../../src/base/units.ts";
import type { Frame } from "../../../src/model/protocol/frame.ts";
import { createFrameApplier } from "../../../src/view/store/applyFrame.ts";
import { FrameCollector } from "../../../src/view/store/frameCollector.ts";
import { MAX_RECENT_EVENTS } from "../../../src/view/store/runState.ts";
import { createViewStore } from "../../../src/view/store/viewStore.ts";
import { aFrame, healthyTrio, r1 } from "../../support/frames.ts";
import { captureShardedFrame, createMonitoredShardedRun, shardedTestConfig } from "../../support/shardedClusters.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";
import { acknowledged, done, lost, replicaEvent } from "./eventFixtures.ts";

function aFold() {
  const store = createViewStore();
  const collector = new FrameCollector();
  const apply = createFrameApplier(store);
  const fold = (...frames: readonly Frame[]) => {
    for (const frame of frames) collector.add(frame);
    const batch = collector.take();
    if (batch !== undefined) apply(batch);
    return store.getState();
  };
  return { store, fold };
}

/** Copies a frame as `postMessage` does. */
function cloned(frame: Frame): Frame {
  return structuredClone(frame);
}

describe("applying frames", () => {
  it("keeps every event, sample and write that arrives between two updates", () => {
    const { fold } = aFold();
    const sample = (ms: number) => ({ at: millis(ms), lag: [0, 0, 0], queueDepth: [0, 0, 0] });
    const write = (ms: number) => ({ at: millis(ms), latency: millis(26), outcome: "acknowledged" as const });
    const frames = [5_010, 5_020, 5_030].map((ms) =>
      aFrame({ events: [acknowledged(1, ms)], lanes: [sample(ms)], writes: [write(ms)], eventsOmitted: 1 }),
    );
    const state = fold(...frames);
    expect(state.eventFeed).toHaveLength(3);
    expect(state.droppedEventCount).toBe(3);
    expect(state.lanes.samples.map(({ at }) => at)).toEqual([millis(5_010), millis(5_020), millis(5_030)]);
    expect(state.lanes.writes).toHaveLength(3);
  });

  it("keeps the identity of unchanged values", () => {
    const { fold } = aFold();
    const before = fold(healthyTrio);
    const after = fold(cloned(healthyTrio));
    expect(after.replicas).toBe(before.replicas);
    expect(after.config).toBe(before.config);
    expect(after.counters).toBe(before.counters);
    expect(after.receipts).toBe(before.receipts);
    expect(after.eventFeed).toBe(before.eventFeed);
  });

  it("changes only the replica that changed", () => {
    const { fold } = aFold();
    const before = fold(healthyTrio);
    const [first, ...others] = cloned(healthyTrio).replicas;
    const after = fold({
      ...healthyTrio,
      replicas: [...(first === undefined ? [] : [{ ...first, queueDepth: 9 }]), ...others],
    });
    expect(after.replicas[0]).toMatchObject({ queueDepth: 9 });
    expect(after.replicas[1]).toBe(before.replicas[1]);
  });

  it("marks a client as waiting on a crashed replica only if it has writes to send", () => {
    const strandedWith = (writesPerSecond: number) => {
      const config = { ...healthyTrio.config, workload: { ...healthyTrio.config.workload, writesPerSecond } };
      const replicas = healthyTrio.replicas.map((one) => ({ ...one, alive: one.replicaId !== r1 }));
      return aFold().fold({ ...healthyTrio, config, replicas }).clients[0]?.strandedOn;
    };
    expect([strandedWith(10), strandedWith(0)]).toEqual([r1, undefined]);
  });

  it("bounds the feed and counts what it omitted", () => {
    const { fold } = aFold();
    const events = Array.from({ length: MAX_RECENT_EVENTS + 20 }, (_, at) => acknowledged(1, at));
    const state = fold(aFrame({ events }));
    expect(state.eventFeed).toHaveLength(MAX_RECENT_EVENTS);
    expect(state.eventFeed.at(-1)).toBe(events.at(-1));
    expect(state.droppedEventCount).toBe(20);
  });

  it("increments lanesVersion only when the lanes change", () => {
    const { fold } = aFold();
    const { lanesVersion } = fold(healthyTrio);
    expect(fold(cloned(healthyTrio)).lanesVersion).toBe(lanesVersion);
    const crash = done({ kind: "crash", replicaId: r1 });
    const state = fold({ ...healthyTrio, events: [crash] });
    expect(state.lanesVersion).toBe(lanesVersion + 1);
    expect(state.lanes.marks).toEqual([{ at: crash.at, kind: "crash", event: crash }]);
  });

  it("resets for a new run and drops buffered data from the previous run", () => {
    const { store, fold } = aFold();
    const led = replicaEvent(replicaId(2), { kind: "becameLeader", term: term(2), votes: [] });
    fold(aFrame({ events: [led] }));
    store.getState().select({ kind: "replica", replicaId: r1 });
    const state = fold(aFrame({ events: [acknowledged(1, 1)] }), aFrame({ runId: 2, virtualNow: seconds(5) }));
    expect(state.runId).toBe(2);
    expect(state.eventFeed).toEqual([]);
    expect(state.lanes.marks).toEqual([]);
    expect(state.selection).toBeUndefined();
  });

  it("forgets whose search is shown only when switching from an unsharded to a sharded run", () => {
    const { store, fold } = aFold();
    const shards = captureShardedFrame(createMonitoredShardedRun(shardedTestConfig(1), tinyDataset));
    fold(healthyTrio);
    store.patchState({ search: { page: "results" as const, clientId: clientId(1) } });
    expect(fold({ ...healthyTrio, runId: 2 }).search.clientId).toBeDefined();
    expect(fold({ ...shards, runId: 3 }).search.clientId).toBeUndefined();
    store.patchState({ search: { page: "results" as const, clientId: clientId(1) } });
    expect(fold({ ...shards, runId: 4 }).search.clientId).toBeDefined();
  });

  it("keeps the search query across runs unless the data set changes", () => {
    const { store, fold } = aFold();
    fold(healthyTrio);
    store
      .getState()
      .chooseQuery({ text: "shoe", label: "shoe", itemId: undefined, vector: new Float32Array(2), problem: undefined });
    expect(fold({ ...healthyTrio, runId: 2 }).query.text).toBe("shoe");
    const { config } = healthyTrio;
    const colours = { ...config, workload: { ...config.workload, dataset: "colours" as const } };
    expect(fold({ ...healthyTrio, runId: 3, config: colours }).query.text).toBe("");
  });

  it("keeps the events and leaders after the playhead when rewinding", () => {
    const { fold } = aFold();
    const led = { replicaId: r1, term: term(2), from: millis(200), to: undefined };
    const events = [acknowledged(1, 1, seconds(6)), acknowledged(1, 2, seconds(8))];
    const extent = { end: seconds(9), lastSequence: events[1]?.sequence ?? 0, branch: 0 };
    fold(aFrame({ virtualNow: seconds(9), events, leaderships: [led], extent }));
    const back = { ...extent, lastSequence: events[0]?.sequence ?? 0 };
    const state = fold(aFrame({ virtualNow: seconds(7), leaderships: [], extent: back }));
    expect(state.eventFeed).toEqual(events);
    expect(state.extent).toEqual(back);
    expect(state.lanes.leaderships).toEqual([led]);
  });

  it("drops applied and buffered history after a branch point, and nothing before it", () => {
    const { fold } = aFold();
    const sample = (ms: number) => ({ at: millis(ms), lag: [0], queueDepth: [0] });
    const [first, second, third] = [acknowledged(1, 1, seconds(6)), done({ kind: "heal" }, seconds(8)), lost(1, 3)];
    const travelled = (lastSequence: number, branch: number) => ({ end: seconds(9), lastSequence, branch });
    const shown = { virtualNow: seconds(9), lanes: [sample(6_000), sample(8_000)] };
    fold(aFrame({ ...shown, events: [first, second], extent: travelled(second.sequence, 0) }));
    const crash = { ...done({ kind: "crash", replicaId: r1 }, seconds(7)), sequence: second.sequence };
    const state = fold(
      aFrame({ virtualNow: seconds(9), events: [third], extent: travelled(third.sequence, 0) }),
      aFrame({
        virtualNow: seconds(7),
        events: [crash],
        extent: { ...travelled(crash.sequence, 1), branchPoint: { at: seconds(7), sharedSequences: [first.sequence] } },
        lanes: [sample(7_100)],
      }),
    );
    expect(state.eventFeed).toEqual([first, crash]);
    expect(state.lanes.samples.map(({ at }) => at)).toEqual([millis(6_000), millis(7_100)]);
    expect(state.lanes.marks.map(({ kind }) => kind)).toEqual(["crash"]);
  });
});
