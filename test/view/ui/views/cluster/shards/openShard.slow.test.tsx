// What the page shows and does in an opened shard, against a real session.

import { render, screen } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import { assertDefined } from "../../../../../../src/base/assert.ts";
import { CONTROLLER, replicaId } from "../../../../../../src/base/ids.ts";
import { seconds } from "../../../../../../src/base/units.ts";
import { presetNamed } from "../../../../../../src/data/databases/presets.ts";
import { loadBuiltInScenario } from "../../../../../../src/data/scenarios/loadBuiltIn.ts";
import { firstPageRun } from "../../../../../../src/model/protocol/config/defaults.ts";
import { startPreset } from "../../../../../../src/view/controllers/config/startPreset.ts";
import { setFailover } from "../../../../../../src/view/controllers/controller/failoverSettings.ts";
import { dispatchCommand } from "../../../../../../src/view/controllers/dispatchCommand.ts";
import { showViolation } from "../../../../../../src/view/controllers/guarantees/showViolation.ts";
import { builtInToLoadedScenario } from "../../../../../../src/view/controllers/lessons/builtInScenario.ts";
import { confirmNewRun, proposeNewRun } from "../../../../../../src/view/controllers/runLifecycle.ts";
import { seekTo } from "../../../../../../src/view/controllers/timeline/seek.ts";
import { displayName } from "../../../../../../src/view/names/shownNames.ts";
import { describeEvent } from "../../../../../../src/view/narration/events/eventText.ts";
import { selectShardedStory } from "../../../../../../src/view/narration/shards/shardedStories.ts";
import { getEventContext } from "../../../../../../src/view/store/clusterKind.ts";
import { SELECT_ACTIONS } from "../../../../../../src/view/ui/shared/actions/viewActions.ts";
import { AppContext } from "../../../../../../src/view/ui/shared/hooks/appContext.ts";
import { captureOpenRun, openRunContent } from "../../../../../../src/view/ui/shell/share/runContent.ts";
import MetricsDialog from "../../../../../../src/view/ui/shell/timeline/MetricsDialog.tsx";
import { buildControllerMenu } from "../../../../../../src/view/ui/views/cluster/stage/controllerMenu.ts";
import { compileInputs } from "../../../../../support/compileInputs.ts";
import { createHeadlessPage, type HeadlessPage, openShard } from "../../../../../support/headlessPage.ts";

const shards = { count: 4, machines: 6 };
const crash = (machine: string, at: string) => ({ at, do: "crash", machine });
/** Shards C and D have replicas on both machines. */
const STOPPED = { shards, actions: [crash("m4", "1s"), crash("m5", "2s")] };
/** The leader of shard B is isolated with a client. */
const LOSSY = {
  cluster: { mode: "async" },
  shards: { count: 3, machines: 3 },
  workload: { writesPerSecond: 30 },
  actions: [{ at: "2s", do: "partition", groups: [["m2", "c1"]], for: "2s" }],
};

async function waitForTime({ store }: HeadlessPage, at: number): Promise<void> {
  await vi.waitFor(() =>
    expect(store.getState()).toMatchObject({
      virtualNow: at,
      loadProgress: undefined,
      sharded: { selectedShard: expect.any(Number) },
    }),
  );
}

async function open(file: object, at: number): Promise<HeadlessPage> {
  const page = await createHeadlessPage();
  await page.session.open(compileInputs(file), seconds(at));
  await waitForTime(page, seconds(at));
  return page;
}

it.each([
  ["the shard that cannot write", STOPPED, 2, "Shard C cannot accept writes."],
  ["the shard that lost writes", LOSSY, 1, /^Shard B lost \d+ acknowledged writes\.$/],
  ["the first shard of a healthy cluster", { shards }, 0, "Shard A: m1 is the leader."],
])("opens %s for a view, and closes the view with the shard", async (_, file, shard, sentence) => {
  const { store } = await open(file, 6);
  // The product was chosen before the run had shards, and may belong to another shard.
  store.patchState({ chosenItem: "p-001" });
  store.getState().openView("logs");
  expect(store.getState().chosenItem).toBeUndefined();
  await vi.waitFor(() =>
    expect(store.getState()).toMatchObject({ shard, sharded: { selectedShard: shard }, allShards: undefined }),
  );
  expect(selectShardedStory(store.getState())?.headline).toMatch(sentence);
  await openShard({ store }, shard === 2 ? 0 : 2);
  expect(store.getState().view).toBe("logs");
  store.getState().showShard(undefined);
  expect(store.getState().view).toBe("stage");
});

it("names replicas after their machines, but only while the shard is shown", async () => {
  const page = await open(STOPPED, 6);
  const { store } = page;
  await openShard(page, 3);
  expect(selectShardedStory(store.getState())?.reason).toBe(
    "m4 and m5 are down. The shard needs 2 of its 3 replicas to work together.",
  );
  const state = store.getState();
  const told = state.eventFeed.map((event) => describeEvent(event, getEventContext(state)));
  expect([...told, ...state.verdicts.map(({ message }) => message)].join()).not.toMatch(/\br\d/);
  expect(displayName(replicaId(1))).toBe("m4");
  await SELECT_ACTIONS[4]?.perform(page);
  expect(store.getState().selection).toEqual({ kind: "replica", replicaId: 2 });
  state.openView("drill");
  expect(displayName(replicaId(1))).toBe("r1");
});

it("tells a rebuilt replica from the replica that the same machine had before", async () => {
  const actions = [
    { at: "1s", do: "crash", machine: "m2", for: "4s" },
    { at: "8s", do: "crash", machine: "m1" },
  ];
  const page = await open({ shards: { count: 1, machines: 4, healAfter: "1s" }, actions }, 14);
  await openShard(page, 0);
  expect(page.store.getState().shardNames.names).toEqual(["m1", "old m2", "m3", "m4", "m2"]);
  await seekTo(page, seconds(1));
  await waitForTime(page, seconds(1));
  expect(page.store.getState().shardNames.names).toEqual(["m1", "m2", "m3", "m4", "m2"]);
});

it("names the machine that a replica was on at the time of an event, also after a rewind", async () => {
  const actions = [
    { at: "2s", do: "crash", machine: "m2", for: "1s" },
    { at: "5s", do: "removeMachine", machine: "m2" },
  ];
  const page = await open({ shards, actions }, 20);
  await openShard(page, 0);
  const listRestarts = () => {
    const state = page.store.getState();
    const told = state.eventFeed.map((event) => describeEvent(event, getEventContext(state)));
    return told.filter((text) => /killed|restarted/.test(text)).map((text) => /m\d/.exec(text)?.[0]);
  };
  const later = displayName(replicaId(2));
  expect(later).not.toBe("m2");
  const named = listRestarts();
  expect(named.slice(0, 2)).toEqual(["m2", "m2"]);
  await seekTo(page, seconds(1));
  await waitForTime(page, seconds(1));
  expect([displayName(replicaId(2)), listRestarts()]).toEqual(["m2", named]);
});

it("keeps the events of two shards apart when a shard is opened during a preview", async () => {
  const page = await open(LOSSY, 3);
  const { session, store } = page;
  await openShard(page, 0);
  const { eventFeed } = store.getState();
  await session.preparePreview("same", (await session.inputs()).inputs, seconds(1));
  await session.showPreview("same");
  await vi.waitFor(() => expect(store.getState().preview).toBe("same"));
  await openShard(page, 2);
  expect(store.getState().eventFeed.filter((event) => eventFeed.includes(event))).toEqual([]);
  await openShard(page, 0);
  expect(store.getState().eventFeed).toEqual(eventFeed);
});

it("fills the table of values from the shard that it opens", async () => {
  const page = await open(LOSSY, 6);
  page.store.getState().openDialog({ kind: "values" });
  const dialog = (
    <AppContext value={page}>
      <MetricsDialog />
    </AppContext>
  );
  const readTable = async () => (await screen.findByRole("dialog", { name: "Timeline values of shard B" })).textContent;
  const first = render(dialog);
  const early = await readTable();
  first.unmount();
  await openShard(page, 1);
  render(dialog);
  expect(early).toBe(await readTable());
});

it("shows a violation of another shard at its moment", async () => {
  const page = await open(LOSSY, 6);
  const verdict = assertDefined(
    page.store.getState().verdicts.find(({ name }) => name === "AcknowledgedWritesKept"),
    "a verdict",
  );
  expect(verdict.shard).toBe(1);
  await showViolation(page, verdict);
  await waitForTime(page, assertDefined(verdict.at, "a time"));
});

it("cuts the events of every shard at a branch, whichever shard is shown", async () => {
  const page = await open(LOSSY, 6);
  const listTimes = () => page.store.getState().eventFeed.map(({ at }) => at);
  await openShard(page, 1);
  const shared = listTimes().filter((at) => at < seconds(1));
  await openShard(page, 2);
  await seekTo(page, seconds(1));
  await dispatchCommand(page, { kind: "heal" });
  await openShard(page, 1);
  expect(listTimes().filter((at) => at !== seconds(1))).toEqual(shared);
});

it("reopens a link at the same event, with its shard", async () => {
  const page = await open(LOSSY, 3.1);
  await openShard(page, 1);
  for (let step = 0; step < 3; step += 1) await page.session.step();
  const { runHash } = await page.session.pull();
  await vi.waitFor(() => expect(page.frames.latest?.runHash).toBe(runHash));
  const other = await createHeadlessPage();
  expect(await openRunContent(other, await captureOpenRun(page), true)).toEqual({ isOpen: true, history: "same" });
  expect(other.store.getState().shard).toBe(1);
});

it("keeps a partition when the controller is isolated from an opened shard", async () => {
  const actions = [{ at: "1s", do: "partition", groups: [["m5", "m6"]] }];
  const page = await open({ cluster: { controller: {} }, shards, actions }, 2);
  await openShard(page, 1);
  const state = page.store.getState();
  const entries = buildControllerMenu(assertDefined(state.controller, "a controller"), state, []).flat();
  await entries.find(({ id }) => id === "isolate")?.perform?.(page);
  await vi.waitFor(() => expect(page.store.getState().sharded?.groups).toEqual([[CONTROLLER], [5, 6]]));
});

const CHANGED = {
  shards: { ...shards, zones: 3 },
  actions: [
    { at: "1s", do: "setRates", writesPerSecond: 7 },
    { at: "1s", do: "setNetwork", latency: { constant: "30ms" } },
    { at: "1s", do: "addMachine" },
  ],
};

it.each<[string, (page: HeadlessPage) => Promise<void>]>([
  ["another failover", (page) => setFailover(page, "controller")],
  ["a preset", (page) => startPreset(page, presetNamed("etcd"))],
  ...[{ seed: 9 }, { dataset: "colours" as const }].map((patch): [string, (page: HeadlessPage) => Promise<void>] => [
    JSON.stringify(patch),
    async (page) => {
      await proposeNewRun(page, patch);
      const { dialog } = page.store.getState();
      if (dialog?.kind !== "newRun") throw new Error("no run was offered");
      await confirmNewRun(page, dialog.change);
      const { seed, workload } = (await page.session.inputs()).inputs.config;
      expect({ seed, dataset: workload.dataset }).toMatchObject(patch);
    },
  ]),
])("starts a run with %s from the whole cluster's current settings", async (_, start) => {
  const page = await open(CHANGED, 2);
  await openShard(page, 1);
  const { config: first } = (await page.session.inputs()).inputs;
  await start(page);
  const { config, commands } = (await page.session.inputs()).inputs;
  expect([commands, config.workload.writesPerSecond, config.shards?.zones]).toEqual([[], 7, first.shards?.zones]);
  expect(config.network.quality).not.toEqual(first.network.quality);
});

it("starts a preset without the shards and the workload of a scenario", async () => {
  const page = await open({ shards, workload: { writesPerSecond: 0 } }, 3);
  const scenario = loadBuiltInScenario("split-brain");
  if (scenario?.ok !== true) throw new Error("the scenario is missing");
  page.store.patchState({ scenario: builtInToLoadedScenario(scenario.value) });
  await startPreset(page, presetNamed("patroni"));
  const { config } = (await page.session.inputs()).inputs;
  expect([config.shards, config.workload]).toEqual([undefined, { ...firstPageRun(1).workload, askAgainAfter: 0 }]);
});
