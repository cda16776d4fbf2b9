// Drives the layer with frames and answers of a real run, and records what it asks and paints.
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { clientIds, replicaId, replicaIds } from "../../../../../src/base/ids.ts";
import { seconds } from "../../../../../src/base/units.ts";
import { datasetByName } from "../../../../../src/data/datasets/dataset.ts";
import { getProductPositions } from "../../../../../src/data/projection/productPositions.ts";
import { InlineRun } from "../../../../../src/model/cluster/inlineRun.ts";
import { buildFrame } from "../../../../../src/model/observers/buildFrame.ts";
import { PointSampler } from "../../../../../src/model/observers/replication/itemMarks.ts";
import { defaultRun } from "../../../../../src/model/protocol/config/defaults.ts";
import type { ImportedDataset } from "../../../../../src/model/protocol/dataset.ts";
import type { Frame } from "../../../../../src/model/protocol/frame.ts";
import type { QueryPoints } from "../../../../../src/model/protocol/replication/itemPoints.ts";
import { CSS_PALETTE } from "../../../../../src/view/ui/drawing/figures/palette.ts";
import type { VectorView } from "../../../../../src/view/ui/drawing/figures/vectorFeature.ts";
import { FieldPainter } from "../../../../../src/view/ui/drawing/vectors/fieldPainter.ts";
import { shareLayout } from "../../../../../src/view/ui/drawing/vectors/itemLayouts.ts";
import { PointFeed } from "../../../../../src/view/ui/drawing/vectors/pointFeed.ts";
import { StageVectors } from "../../../../../src/view/ui/drawing/vectors/vectorLayer.ts";
import { tinyDataset } from "../../../../support/tinyDataset.ts";
import { withMonitor } from "../../../../support/withMonitor.ts";

const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];

const VIEW: VectorView = {
  size: { width: 190, height: 110 },
  palette: CSS_PALETTE,
  resolution: 1,
  reducesMotion: false,
  realNow: 0,
  hidesLosses: false,
};

beforeEach(
  () =>
    void vi.useFakeTimers({ toFake: ["setTimeout", "requestAnimationFrame", "cancelAnimationFrame", "performance"] }),
);
afterEach(() => void vi.useRealTimers());

function openRun(dataset = datasetByName("products")) {
  const config = defaultRun(7);
  const cluster = { ...config.cluster, mode: "asynchronous" as const, initialLeader: r1 };
  const run = withMonitor(
    new InlineRun({ ...config, cluster, workload: { ...config.workload, writesPerSecond: 20 } }, dataset),
  );
  run.runUntil(seconds(0.5));
  const sampler = new PointSampler();
  const query = vi.fn<QueryPoints>(async (question) => sampler.read(run.state, question));
  const lifetime = new AbortController();
  onTestFinished(() => lifetime.abort());
  const captureFrame = (change: Partial<Frame> = {}): Frame => {
    const extent = { end: run.state.now, branch: 0, lastSequence: 0 };
    const playback = { runId: 1, isPlaying: false, playbackRate: 1, actualRate: 0, runError: undefined, extent };
    return { ...buildFrame(run.state, playback), ...change };
  };
  return { run, query, captureFrame, signal: lifetime.signal };
}

function openLayer() {
  const { run, query, captureFrame, signal } = openRun();
  const layer = new StageVectors(query, signal);
  const fields = replicaIds(3).map((id) => ({ replicaId: id, canvas: document.createElement("canvas") }));
  const draw = (change: Partial<Frame> = {}, view: Partial<VectorView> = {}) =>
    layer.draw(captureFrame(change), fields, { ...VIEW, ...view });
  return { run, query, layer, fields, draw };
}

async function openSplitLayer() {
  const opened = openLayer();
  opened.run.command({
    kind: "partition",
    groups: [
      [r1, ...clientIds(3)],
      [r2, r3],
    ],
  });
  opened.run.runUntil(seconds(3));
  opened.draw();
  await vi.runAllTimersAsync();
  expect(opened.layer.describe(r1)).toBe("items at risk");
  return opened;
}

describe("the stage's vectors", () => {
  it("are requested once for a paused run, and not for heartbeats during playback", async () => {
    const { query, draw, layer } = openLayer();
    for (const change of [{}, {}, { isPlaying: true }, { isPlaying: true, runHash: "after a heartbeat" }]) {
      draw(change);
      await vi.runAllTimersAsync();
    }
    expect(query).toHaveBeenCalledTimes(2);
    expect(layer.listLegendEntries().map(({ name }) => name)).toEqual(["vector"]);
  });

  it("catch up with a change that came during the pause after an answer", async () => {
    const { run, query, draw, layer } = openLayer();
    draw();
    await vi.advanceTimersByTimeAsync(1);
    run.command({ kind: "partition", groups: [[r1, r2, ...clientIds(3)], [r3]] });
    run.runUntil(seconds(2));
    draw();
    expect(query).toHaveBeenCalledOnce();
    await vi.runAllTimersAsync();
    expect(layer.describe(r3)).toMatch(/^\d+ stale items, \d+ missing items?$/);
  });

  it.each([
    ["another run", { runId: 2 }, {}],
    ["a preview", { preview: "quorum" }, {}],
    ["a seek", { virtualNow: seconds(0.2), runHash: "earlier" }, {}],
    ["a lesson's question", {}, { hidesLosses: true }],
  ])("lose their marks at once with %s", async (_, change, view) => {
    const { query, draw, layer } = await openSplitLayer();
    query.mockReturnValue(new Promise(() => undefined));
    draw(change, view);
    expect(layer.describe(r1)).toBe("");
    expect(layer.listLegendEntries()).toEqual([]);
  });

  it("ask again after a failed query only when the run changes", async () => {
    const { run, query, draw, layer } = openLayer();
    query.mockRejectedValueOnce(new Error("The script could not be loaded."));
    draw();
    await vi.runAllTimersAsync();
    expect(query).toHaveBeenCalledOnce();
    run.step();
    draw();
    await vi.runAllTimersAsync();
    expect(layer.listLegendEntries()).toHaveLength(1);
  });

  it.each([false, true])("pulse after a write, unless motion is reduced (%s)", async (reducesMotion) => {
    const startPulses = vi.spyOn(FieldPainter.prototype, "startPulses");
    onTestFinished(() => startPulses.mockRestore());
    const { run, draw } = openLayer();
    for (const at of [0.5, 0.8]) {
      run.runUntil(seconds(at));
      draw({}, { reducesMotion });
      // This would never end if the pulses kept requesting frames.
      await vi.runAllTimersAsync();
    }
    const pulsingFields = startPulses.mock.calls.filter(([, positions]) => positions.length > 0);
    expect(pulsingFields).toHaveLength(reducesMotion ? 0 : 3);
  });
});

describe("the places of the stage's items", () => {
  it("are the map's precomputed places for products", async () => {
    const { query, captureFrame, signal } = openRun();
    const feed = new PointFeed(query, () => undefined, signal);
    const frame = captureFrame();
    feed.follow(frame, false);
    await vi.runAllTimersAsync();
    const { positionOf } = getProductPositions(frame.config.workload.embedding ?? "letters");
    expect([...feed.model.coordinates.subarray(0, 2)]).toEqual(positionOf(feed.model.nameAt(0)));
  });

  it("are those that the map has computed for imported vectors", async () => {
    const { query, captureFrame, signal } = openRun(tinyDataset);
    const dataset: ImportedDataset = { file: "rows.npy", bytes: 1, digest: "rows", rows: 1, dimension: 1 };
    const ids = tinyDataset.items.map(({ id }) => id);
    shareLayout(dataset, { ids, coordinates: Float64Array.from({ length: 2 * ids.length }, (_, index) => index) });
    const feed = new PointFeed(query, () => undefined, signal);
    const { config } = captureFrame();
    feed.follow(captureFrame({ config: { ...config, workload: { ...config.workload, dataset } } }), false);
    await vi.runAllTimersAsync();
    const position = assertDefined(feed.model.indexById.get(ids[1] ?? ""), "the second item");
    expect([...feed.model.coordinates.subarray(2 * position, 2 * position + 2)]).toEqual([2, 3]);
  });
});
