// Write outages on the timeline, from real runs: in each kind of cluster, after seeking, and in lessons.

import { expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { seconds } from "../../../../../src/base/units.ts";
import { countFailures } from "../../../../../src/model/protocol/requests/requests.ts";
import { LANES, layoutAxisRows, layoutShardRows } from "../../../../../src/view/layout/timeline/timelineRows.ts";
import { describeWriteOutages } from "../../../../../src/view/narration/writes/writeOutcomeText.ts";
import { selectFailures } from "../../../../../src/view/store/requests/failedRequests.ts";
import { NO_OUTAGES } from "../../../../../src/view/store/requests/outageHistory.ts";
import {
  buildOutageBars,
  describeOutagesAt,
  listOutageLabels,
  selectVisibleOutages,
} from "../../../../../src/view/ui/drawing/timeAxis/outageBars.ts";
import { compileInputs } from "../../../../support/compileInputs.ts";
import { r2 } from "../../../../support/frames.ts";
import { createHeadlessPage } from "../../../../support/headlessPage.ts";
import { lessonNamed, lessonStops } from "../../../../support/lessonStops.ts";

const END = seconds(14);
const crash = (replica: string) => ({ at: "2s", do: "crash", replica });
const SYNCHRONOUS = { cluster: { leader: "r1", mode: "sync" }, actions: [crash("r2")] };

async function openRun(options: object) {
  const { session, store } = await createHeadlessPage();
  await session.open(compileInputs({ workload: { writesPerSecond: 20 }, ...options }), END);
  await expect.poll(() => store.getState().virtualNow).toBe(END);
  const bars = () => buildOutageBars(store.getState().outages, store.getState().clients.length);
  const labels = () => bars().overall.map((bar) => listOutageLabels(bar, END)[0]);
  return { session, store, bars, labels };
}

it.each([
  ["a healthy cluster", { cluster: { leader: "r1" } }, []],
  ["a synchronous cluster with a dead replica", SYNCHRONOUS, ["write outage, 12 s"]],
  [
    "a leaderless cluster without a quorum",
    { cluster: { mode: "leaderless" }, actions: [crash("r2"), crash("r3")] },
    ["write outage, 12 s"],
  ],
  [
    "a client on the minority side",
    { cluster: { leader: "r1" }, actions: [{ at: "2s", do: "partition", groups: [["r3", "c3"]] }] },
    ["write outage for c3, 11.9 s"],
  ],
])("labels the outages of %s", async (_, options, expected) => {
  expect((await openRun(options)).labels()).toEqual(expected);
});

it("does not call a rise in latency an outage, on the timeline or in a story", async () => {
  const actions = [
    { at: "2s", do: "distance", replica: "r3", extra: "90ms" },
    { at: "5s", do: "setMode", mode: "sync" },
  ];
  const { store, bars, labels } = await openRun({ cluster: { leader: "r1" }, actions });
  for (const label of labels()) expect(label).toMatch(/^slow writes/);
  const { from } = assertDefined(bars().overall[0], "a bar");
  expect(describeOutagesAt(bars(), from, END)).toEqual([expect.stringMatching(/^Slow writes/)]);
  const requests = assertDefined(store.getState().requests, "the requests");
  expect(describeWriteOutages(requests, from, END)).toBe("Clients saw no write outage.");
});

it("keeps later outages after seeking backwards, until the run branches", async () => {
  const { session, store, labels } = await openRun(SYNCHRONOUS);
  await session.seek(seconds(1));
  await expect.poll(() => store.getState().virtualNow).toBe(seconds(1));
  expect([labels(), countFailures(selectFailures(store.getState(), "writes"))]).toEqual([["write outage, 12 s"], 0]);
  await session.command({ kind: "isolate", replicaId: r2 });
  await expect.poll(labels).toEqual([]);
});

it("shows which shards have an outage, and only its own in an open shard", async () => {
  const { session, store, bars, labels } = await openRun({
    cluster: { replicas: 2 },
    shards: { count: 6, machines: 6, zones: 3 },
    actions: [{ at: "2s", do: "isolate", zone: "a" }],
  });
  expect(labels().at(-1)).toBe("write outage in shards A, B, C and F, 12 s overall");
  expect(describeOutagesAt(bars(), seconds(10), END).map((line) => line.slice(0, 7))).toEqual([
    "Shard A",
    "Shard B",
    "Shard C",
    "Shard F",
  ]);
  store.patchState({ shard: 3 });
  await session.showShard(3);
  await expect.poll(() => store.getState().allShards).toBeUndefined();
  expect(describeOutagesAt(bars(), seconds(10), END)).toEqual([]);
});

it("hides outages until a lesson's last question is answered", async () => {
  const state = (await openRun(SYNCHRONOUS)).store.getState();
  const scenario = lessonNamed("who-can-save");
  const last = assertDefined(scenario.lesson, "scenes").scenes.findLastIndex(({ ask }) => ask !== undefined);
  const { lessonProgress } = await (await lessonStops(scenario)).stopAt(last, "asking");
  expect(selectVisibleOutages({ ...state, scenario, lessonProgress })).toBe(NO_OUTAGES);
  expect(selectVisibleOutages({ ...state, scenario, lessonProgress: { ...lessonProgress, step: "answered" } })).toBe(
    state.outages,
  );
});

it("reserves a row for outages in every layout", () => {
  const layouts = (["inline", "compact", "low", "stacked", "full"] as const).flatMap((size) => [
    layoutAxisRows(size, size === "compact" ? [] : ["lag"]),
    layoutShardRows(size),
  ]);
  for (const { band, outages, lag, ruler, height } of [...layouts, layoutAxisRows("full", LANES, 1.4)]) {
    expect(outages.top).toBe(band.top + band.height);
    expect(outages.top + outages.height).toBeLessThanOrEqual((lag ?? ruler)?.top ?? height);
  }
});

it("lets the collapsed lag lane rise behind the outages, without moving them", () => {
  const { lag, outages, ruler } = layoutAxisRows("compact", ["lag"]);
  expect(outages).toEqual(layoutAxisRows("compact", []).outages);
  expect(lag).toEqual({ top: outages.top, height: (ruler?.top ?? 0) - outages.top });
});
