// Tests the UI of a sharded cluster: the grid, machine faults, searches, the map and the single-shard view.

import { act, screen, waitFor, within } from "@testing-library/react";
import { beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { assertDefined } from "../../../../../../src/base/assert.ts";
import { clientId, replicaId } from "../../../../../../src/base/ids.ts";
import { millis, seconds } from "../../../../../../src/base/units.ts";
import { ItemLedger } from "../../../../../../src/model/observers/replication/itemStates.ts";
import { DEFAULT_CLUSTER } from "../../../../../../src/model/protocol/config/defaults.ts";
import {
  ACKNOWLEDGED_ITEM_STATES,
  INITIAL_HOLDINGS_CURSOR,
} from "../../../../../../src/model/protocol/replication/replicaContents.ts";
import { shardName } from "../../../../../../src/model/protocol/shards/shards.ts";
import { isLectureId } from "../../../../../../src/view/store/lessons/lectureState.ts";
import { MapModel } from "../../../../../../src/view/ui/drawing/vectors/mapModel.ts";
import { replayEarlyInput } from "../../../../../../src/view/ui/shared/actions/keyboard.ts";
import { recordEarlyInput, takeEarlyInput } from "../../../../../../src/view/ui/shared/startup/earlyInput.ts";
import { buildLectureView } from "../../../../../../src/view/ui/teaching/presenter/lectureView.ts";
import { MapScene } from "../../../../../../src/view/ui/views/map/mapScene.ts";
import { createMapStore } from "../../../../../../src/view/ui/views/map/mapStore.ts";
import { ShardMapRenderer } from "../../../../../../src/view/ui/views/map/shardMap/shardMapRenderer.ts";
import { healthyTrio } from "../../../../../support/frames.ts";
import { chooseMenuItem } from "../../../../../support/menus.ts";
import { mockDesktopViewport } from "../../../../../support/mockViewport.ts";
import { findPartitionPanel } from "../../../../../support/partitionPanel.ts";
import { renderApp } from "../../../../../support/renderApp.tsx";
import {
  captureShardedFrame,
  createMonitoredShardedRun,
  shardedTestConfig,
} from "../../../../../support/shardedClusters.ts";
import { tinyDataset } from "../../../../../support/tinyDataset.ts";
import { openClusterMenu, openCounts } from "../../../../../support/toolbar.ts";
import { done } from "../../../../store/eventFixtures.ts";
import "../../../../../../src/view/ui/teaching/presenter/Presentation.tsx";
import "../../../../../../src/view/ui/shell/panels/PartitionPanel.tsx";
import "../../../../../../src/view/ui/views/cluster/shards/ShardGrid.tsx";
import "../../../../../../src/view/ui/shell/panels/search/ShardSearch.tsx";
import "../../../../../../src/view/ui/shell/panels/search/RecentShardSearches.tsx";
import "../../../../../../src/view/ui/views/cluster/shards/ShardNarration.tsx";
import "../../../../../../src/view/ui/views/map/shardMap/ShardMap.tsx";

beforeEach(mockDesktopViewport);

/** Six shards at 2 s. Machine `dead`, if given, crashed at 1 s. */
function shardedRunWith(dead?: number) {
  const run = createMonitoredShardedRun(shardedTestConfig(1), tinyDataset);
  run.runUntil(seconds(1));
  if (dead !== undefined) run.command({ kind: "crash", replicaId: replicaId(dead) });
  run.runUntil(seconds(2));
  return run;
}

const grid = () => screen.findByRole("table", { name: /^Rows are shards/ });

describe("a sharded cluster", () => {
  it("is shown as a table of shards and machines", async () => {
    await renderApp({ frame: captureShardedFrame(shardedRunWith(4)), shows: "plain" });
    const table = within(await grid());
    expect(table.getByRole("columnheader", { name: "m4 down" })).toBeVisible();
    const rows = table.getAllByRole("row").slice(1);
    expect(rows).toHaveLength(6);
    const [, , , d] = rows;
    if (d === undefined) throw new Error("There is no shard D.");
    const cells = within(d).getAllByRole("cell");
    expect(cells[3]).toHaveTextContent("down");
    expect(cells.slice(4, 6).map(({ textContent }) => textContent)).toContainEqual(
      expect.stringMatching(/leads, term \d/),
    );
    expect(screen.getByRole("heading", { name: "m4 is down. All shards are available." })).toBeVisible();
  });

  it("flags shards that cannot accept writes, even if they have a leader", async () => {
    const run = shardedRunWith(4);
    run.command({ kind: "crash", replicaId: replicaId(5) });
    run.runUntil(seconds(4));
    await renderApp({ frame: captureShardedFrame(run), shows: "plain" });
    const table = within(await grid());
    const stuck = table.getAllByRole("rowheader", { name: /cannot write/ }).map(({ textContent }) => textContent);
    expect(stuck).toEqual(["Ccannot write: 1 of 3 up", "Dcannot write: 1 of 3 up"]);
    expect(table.getAllByRole("cell", { name: /alone$/ })).toHaveLength(2);
    expect(table.getByRole("columnheader", { name: "m3" })).toBeVisible();
  });

  it("labels N as replicas per shard, not machines", async () => {
    const { emit, user } = await renderApp({ frame: captureShardedFrame(shardedRunWith()), shows: "plain" });
    await emit({
      config: { ...shardedTestConfig(1), cluster: { ...shardedTestConfig(1).cluster, mode: "asynchronous" } },
    });
    expect(screen.getByRole("button", { name: "Cluster: 6 shards × 3" })).toBeVisible();
    const numbers = (await openClusterMenu(user)).getByRole("group", { name: "N, replicas" });
    expect(numbers).toHaveTextContent(/3replicas per shard$/);
  });

  it("kills the machine with the most leaders on K, and supports arrow-key navigation", async () => {
    const { user, session } = await renderApp({ frame: captureShardedFrame(shardedRunWith()), shows: "plain" });
    await grid();
    await user.keyboard("k");
    await waitFor(() => expect(session.commands).toEqual([{ kind: "crash", replicaId: replicaId(1), silent: false }]));
    await user.keyboard("3");
    expect(screen.getByRole("button", { name: /^m3/ })).toHaveFocus();
    await user.keyboard("{ArrowRight}");
    expect(screen.getByRole("button", { name: /^m4/ })).toHaveFocus();
    await user.keyboard("{ArrowDown}{ArrowDown}");
    expect(screen.getByRole("button", { name: "Open shard B" })).toHaveFocus();
  });

  it("previews one and two machine failures without sending a command", async () => {
    const { user, session } = await renderApp({ frame: captureShardedFrame(shardedRunWith()), shows: "plain" });
    const table = within(await grid());
    await user.keyboard("x");
    expect(await screen.findByRole("heading", { name: "If m1 dies, all shards stay available." })).toBeVisible();
    const rows = table.getAllByRole("row");
    expect(rows).toHaveLength(8);
    expect(rows[1]).toHaveTextContent(/elects a leader$/);
    expect(rows.at(-1)).toHaveTextContent("A, FAnoneEE, F12 of 15 pairs");
    await user.click(table.getByRole("button", { name: /^m3/ }));
    expect(screen.getByRole("heading", { name: "If m3 dies, all shards stay available." })).toBeVisible();
    expect(session.commands).toEqual([]);
    await user.keyboard("{Escape}");
    expect(table.getAllByRole("row")).toHaveLength(7);
  });

  it("closes the preview once the machine really crashes", async () => {
    const run = shardedRunWith();
    const { user, store, emit } = await renderApp({ frame: captureShardedFrame(run), shows: "plain" });
    await grid();
    await user.keyboard("x");
    await screen.findByRole("heading", { name: "If m1 dies, all shards stay available." });
    run.command({ kind: "crash", replicaId: replicaId(1) });
    await emit(captureShardedFrame(run));
    expect(store.getState().previewedChange).toBeUndefined();
  });

  it("offers the leave preview only if the machine can leave", async () => {
    const run = createMonitoredShardedRun(shardedTestConfig(1, { machines: 3 }), tinyDataset);
    run.runUntil(seconds(1));
    const { user } = await renderApp({ frame: captureShardedFrame(run), shows: "plain" });
    await grid();
    await user.keyboard("3{Enter}");
    const menu = within(await screen.findByRole("menu", { name: "Actions for m3" }));
    expect(menu.getByRole("menuitem", { name: "Kill" })).toBeVisible();
    expect(menu.queryByRole("menuitem", { name: "What if it leaves?" })).toBeNull();
  });

  it("previews the moves for a new machine, and then shows their progress", async () => {
    const run = shardedRunWith();
    const { user, session, emit } = await renderApp({ frame: captureShardedFrame(run), shows: "plain" });
    const table = within(await grid());
    await user.click(screen.getByRole("button", { name: "What if one joins?" }));
    expect(await screen.findByRole("heading", { name: "If a machine joins, two replicas move." })).toBeVisible();
    expect(table.getByRole("columnheader", { name: "new if it joins" })).toBeVisible();
    expect(table.getByText("least loaded machine").parentElement).toHaveTextContent(/2$/);
    await user.click(screen.getByRole("button", { name: "Add a machine" }));
    await waitFor(() => expect(session.commands).toEqual([{ kind: "addMachine" }]));
    run.command({ kind: "addMachine" });
    await emit(captureShardedFrame(run));
    expect(await screen.findByRole("heading", { name: "Two replicas move to m7." })).toBeVisible();
    expect(table.getAllByText(/^\d+%$/)).toHaveLength(2);
  });

  it("jumps back to the last machine fault on B, and names the machine", async () => {
    const frame = captureShardedFrame(shardedRunWith(4));
    const { user, session, store, emit } = await renderApp({ frame, shows: "plain" });
    await grid();
    await emit(frame);
    // A shard's event feed uses the replica's number, not the machine's.
    await act(async () =>
      store.patchState({ eventFeed: [done({ kind: "crash", replicaId: replicaId(2) }, seconds(1))] }),
    );
    await user.keyboard("b");
    await waitFor(() => expect(session.sought).toEqual([seconds(1)]));
    expect(await screen.findByText("1.000 s: You killed m4.")).toBeVisible();
  });

  it("lets an open machine menu handle the arrow keys", async () => {
    const { user } = await renderApp({ frame: captureShardedFrame(shardedRunWith()), shows: "plain" });
    await grid();
    await user.keyboard("3{Enter}");
    const menu = await screen.findByRole("menu", { name: "Actions for m3" });
    await waitFor(() => expect(menu).toContainElement(within(menu).getByRole("menuitem", { name: "Kill" })));
    await waitFor(() => expect(within(menu).getByRole("menuitem", { name: "Kill" })).toHaveFocus());
    await user.keyboard("{ArrowRight}");
    expect(within(menu).getByRole("menuitem", { name: "Kill" })).toHaveFocus();
  });

  it("clears a search from an abandoned future or an undone step", async () => {
    const { emit, user, session, store } = await renderApp({
      frame: captureShardedFrame(shardedRunWith()),
      shows: "plain",
    });
    await grid();
    const search = (at: number) =>
      act(async () => store.getState().setSentSearch({ clientId: clientId(1), at: seconds(at), label: "boots" }));
    await search(3);
    await user.keyboard("k");
    await waitFor(() => expect(store.getState().undoRuns).toHaveLength(1));
    expect(store.getState().search.sent).toBeUndefined();
    await search(1);
    await user.keyboard("{Control>}z{/Control}");
    await waitFor(() => expect(session.opened).toHaveLength(1));
    await emit({ runId: store.getState().runId + 1 });
    await waitFor(() => expect(store.getState().search.sent).toBeUndefined());
  });

  it("shows writes as at risk, not lost, while some replica has them", async () => {
    const frame = captureShardedFrame(shardedRunWith());
    const { sharded } = frame;
    if (sharded === undefined) throw new Error("There is no store.");
    const shards = sharded.shards.map((shard, at) =>
      at === 3 ? { ...shard, doomedWrites: 2, pendingLosses: 2 } : shard,
    );
    const { emit, user } = await renderApp({ frame: { ...frame, sharded: { ...sharded, shards } }, shows: "plain" });
    await grid();
    await emit();
    await openCounts(user);
    expect(await screen.findByRole("button", { name: /^2 at risk only on some replicas/ })).toBeVisible();
  });

  it("opens one shard on the stage, where replica faults apply to machines", async () => {
    const run = shardedRunWith();
    const { user, session, emit } = await renderApp({ frame: captureShardedFrame(run), shows: "plain" });
    await grid();
    await user.click(screen.getByRole("button", { name: "Open shard D" }));
    await emit(captureShardedFrame(run, 3));
    expect(session.shardsShown).toEqual([3]);
    expect(await screen.findByRole("heading", { name: "Shard D: m4 is the leader." })).toBeVisible();
    expect(screen.getByRole("region", { name: "Stage" })).toBeVisible();
    await user.keyboard("k");
    await waitFor(() => expect(session.commands).toEqual([{ kind: "crash", replicaId: replicaId(4), silent: false }]));
    await user.keyboard("{Escape}");
    expect(await grid()).toBeVisible();
  });

  it("ignores a crashed machine's replicas in the partition panel", async () => {
    const { user } = await renderApp({ frame: captureShardedFrame(shardedRunWith(1)), shows: "plain" });
    await grid();
    await user.keyboard("p");
    const panel = within(await findPartitionPanel());
    expect(panel.getByRole("checkbox", { name: "m1" })).toBeChecked();
    await user.click(panel.getByRole("button", { name: "Show what will happen" }));
    expect(panel.getByText("m1 is down.")).toBeVisible();
    await user.click(panel.getByRole("checkbox", { name: "m2" }));
    expect(panel.getByText("On m2: no write quorum for any shard. m1 is down.")).toBeVisible();
    expect(panel.getByText("Neither side has a write quorum for A and F.")).toBeVisible();
  });

  it("partitions machines together with their clients", async () => {
    const { user, session } = await renderApp({ frame: captureShardedFrame(shardedRunWith()), shows: "plain" });
    await grid();
    await user.keyboard("p");
    const panel = within(await findPartitionPanel());
    expect(panel.getByRole("checkbox", { name: "m1" })).toBeChecked();
    await user.click(panel.getByRole("checkbox", { name: "m2" }));
    expect(
      [...document.querySelectorAll("[data-planned-wall] [data-machine]")].map((header) =>
        header.getAttribute("data-machine"),
      ),
    ).toEqual(["2"]);
    expect(panel.queryByText(/write quorum/)).toBeNull();
    await user.click(panel.getByRole("button", { name: "Show what will happen" }));
    expect(panel.getByText("On m1 and m2: a write quorum for A and F.")).toBeVisible();
    expect(panel.queryByText(/^Neither side|^The overview will/)).toBeNull();
    expect(panel.getByText("New machines will join the same side as m3, m4, m5 and m6.")).toBeVisible();
    await user.click(panel.getByRole("checkbox", { name: "m3" }));
    expect(panel.getByText("On m4, m5 and m6: a write quorum for C, D and E, but no client.")).toBeVisible();
    expect(panel.getByText("The overview will show m4, m5 and m6 as isolated.")).toBeVisible();
    await user.click(panel.getByRole("checkbox", { name: "m3" }));
    await user.click(panel.getByRole("button", { name: "Partition the network" }));
    await waitFor(() =>
      expect(session.commands).toEqual([
        {
          kind: "partition",
          groups: [
            [1, 2, 101, 102],
            [3, 4, 5, 6, 103],
          ],
        },
      ]),
    );
  });

  it("disables features that do not support shards, and says why", async () => {
    const { user } = await renderApp({ frame: captureShardedFrame(shardedRunWith()), shows: "plain" });
    await grid();
    await user.keyboard("m");
    expect(
      await screen.findByText("Compare cannot show a sharded cluster. Use the failover drill instead."),
    ).toBeVisible();
    await user.keyboard("u");
    expect(await screen.findByText(/^Each shard has its own replicas/)).toBeVisible();
    expect(screen.queryByRole("dialog")).toBeNull();
    await user.click(screen.getByRole("button", { name: "Menu" }));
    await chooseMenuItem(user, "Faults");
    expect(await screen.findByRole("menuitem", { name: /^Inject random faults/ })).not.toHaveAttribute(
      "aria-disabled",
      "true",
    );
    await chooseMenuItem(user, "Data");
    expect(await screen.findByRole("menuitem", { name: /^Compare replicas’ results/ })).toHaveAttribute(
      "aria-disabled",
      "true",
    );
    await user.keyboard("{Escape}{Escape}");
    await user.click(screen.getByRole("button", { name: "View: Cluster" }));
    await chooseMenuItem(user, "More views");
    for (const name of [/^Compare modes .*sharded cluster/, /^Backups .*sharded cluster/])
      expect(await screen.findByRole("menuitemradio", { name })).toHaveAttribute("aria-disabled", "true");
    expect(screen.getByRole("menuitemradio", { name: /^Embedding map/ })).not.toHaveAttribute("aria-disabled");
  });

  it("injects random faults by zone, and stops them from the overview", async () => {
    const zones = [
      { name: "a", machines: [replicaId(1), replicaId(2)] },
      { name: "b", machines: [replicaId(3), replicaId(4)] },
    ];
    const run = createMonitoredShardedRun(shardedTestConfig(1, { machines: 4, zones }), tinyDataset);
    const { user, session, emit } = await renderApp({ frame: captureShardedFrame(run), shows: "plain" });
    await grid();
    await user.keyboard("g");
    await user.selectOptions(await screen.findByLabelText("Target"), "One zone at a time");
    await user.click(screen.getByRole("button", { name: "Start" }));
    const plan = { fault: { kind: "crash" }, every: seconds(10), lasts: seconds(4), byZone: true } as const;
    expect(session.commands).toEqual([{ kind: "setGameDay", plan }]);
    run.command({ kind: "setGameDay", plan });
    await emit(captureShardedFrame(run));
    await user.click(await screen.findByRole("button", { name: /^Stop random faults, 0 so far: kill a zone/ }));
    expect(session.commands.at(-1)).toEqual({ kind: "setGameDay", plan: undefined });
  });

  it("offers a routing choice, and shows utilisation when work takes time", async () => {
    const cluster = { ...DEFAULT_CLUSTER, scanTime: millis(300) };
    const busy = createMonitoredShardedRun(
      shardedTestConfig(1, {}, { cluster, workload: { searchesPerSecond: 10 } }),
      tinyDataset,
    );
    busy.runUntil(seconds(6));
    const { user, session, emit } = await renderApp({ frame: captureShardedFrame(shardedRunWith()) });
    const head = within(await grid()).getByRole("button", { name: /^m1/ });
    expect(head).not.toHaveTextContent("busy");
    await emit(captureShardedFrame(busy));
    await waitFor(() => expect(head).toHaveTextContent(/(^|\s)[1-9]\d?% busy/));
    await user.keyboard("/");
    await user.click(await screen.findByRole("button", { name: "Options" }));
    const choice = await screen.findByRole("combobox", { name: "Route searches to" });
    expect(choice).toHaveValue("nearest");
    await user.selectOptions(choice, "a random replica");
    await waitFor(() => expect(session.commands).toEqual([{ kind: "setRouting", routing: "random" }]));
  });

  it("shows search totals under Options, and displays a selected recent search", async () => {
    const frame = captureShardedFrame(shardedRunWith(4));
    const { user, store } = await renderApp({ frame });
    await user.keyboard("/");
    await user.click(await screen.findByRole("button", { name: "Options" }));
    const { searchCounts, answers } = frame.sharded ?? {};
    const right = (await screen.findByText("correct", { selector: "dt" })).parentElement;
    expect(right).toHaveTextContent(`correct${searchCounts?.right}`);
    const [first] = answers ?? [];
    await user.click(screen.getAllByRole("button", { name: /^Client c\d, / }).at(-1) ?? document.body);
    expect(store.getState().search.sent).toMatchObject({ clientId: first?.client, at: first?.startedAt });
    expect((await grid()).textContent).toContain(`“Client c`);
  });

  it("opens the search panel on /, sends only with its button, and closes it on Escape", async () => {
    const run = shardedRunWith(4);
    run.command({ kind: "crash", replicaId: replicaId(5) });
    run.command({ kind: "crash", replicaId: replicaId(6) });
    run.runUntil(seconds(6));
    const { user, session, store } = await renderApp({ frame: captureShardedFrame(run), shows: "plain" });
    await grid();
    await user.keyboard("/");
    const panel = within(await screen.findByRole("region", { name: "Search panel" }));
    await waitFor(() => expect(store.getState().query.vector).toBeDefined());
    expect(await panel.findByText("Preview:")).toBeVisible();
    expect(session.commands).toEqual([]);
    expect(panel.getByRole("textbox", { name: "Search products" })).toHaveFocus();
    expect(store.getState().undoRuns).toEqual([]);
    await user.keyboard("boots{Enter}");
    await waitFor(() => expect(store.getState().query.text).toBe("boots"));
    expect(session.commands).toEqual([]);
    await user.click(panel.getByRole("button", { name: /^Send from/ }));
    await waitFor(() => expect(store.getState().undoRuns).toHaveLength(1));
    expect(session.commands).toMatchObject([{ kind: "search", text: "boots" }]);
    await user.keyboard("{Escape}");
    expect(screen.queryByRole("region", { name: "Search panel" })).toBeNull();
    expect(screen.getByRole("heading", { name: /./, level: 1 })).toBeVisible();
  });

  it("lists missing products, and names the shard that did not answer", async () => {
    const run = shardedRunWith(4);
    for (const dead of [5, 6]) run.command({ kind: "crash", replicaId: replicaId(dead) });
    run.runUntil(seconds(6));
    const frame = captureShardedFrame(run);
    const answer = frame.sharded?.answers.findLast(({ missing = [] }) => missing.some(({ why }) => why === "silent"));
    const { user, store } = await renderApp({ frame, shows: "plain" });
    await grid();
    await user.keyboard("/");
    const panel = within(await screen.findByRole("region", { name: "Search panel" }));
    if (answer === undefined) throw new Error("Nothing was missing in any answer.");
    const { client, startedAt } = answer;
    await user.keyboard("boots{Enter}");
    await waitFor(() => expect(store.getState().query.text).toBe("boots"));
    await act(async () => store.getState().setSentSearch({ clientId: client, at: startedAt, label: "boots", answer }));
    expect(panel.getByText(/heard from [1-5] of 6 shards/)).toBeVisible();
    expect(panel.getAllByText("missing from D: no reply")[0]?.closest(".result")).toHaveAttribute("data-absent");
  });

  it("never reports a search as correct if no shard answered", async () => {
    const frame = captureShardedFrame(shardedRunWith());
    const answer = assertDefined(frame.sharded?.answers.at(-1), "a search");
    const { user, store } = await renderApp({ frame: { ...frame, isPlaying: false }, shows: "plain" });
    await grid();
    await user.keyboard("/");
    const panel = within(await screen.findByRole("region", { name: "Search panel" }));
    const { client, startedAt: at } = answer;
    const show = (shown: typeof answer) =>
      act(async () =>
        store.getState().setSentSearch({ clientId: client, at, label: store.getState().query.label, answer: shown }),
      );
    await show({ ...answer, outcome: "whole", missing: [] });
    expect(panel.getByRole("status")).toHaveTextContent(/heard from 6 of 6 shards\. Result: correct\.$/);
    const parts = answer.parts.map((part) => ({ ...part, outcome: "silent" as const }));
    await show({ ...answer, outcome: "none", neighbours: [], missing: [], parts });
    expect(panel.getByRole("status")).toHaveTextContent(/heard from 0 of 6 shards, so the search failed\.$/);
  });

  it("says how many shards a search queries, and lists the machine shortcuts", async () => {
    const run = createMonitoredShardedRun(shardedTestConfig(1, { by: "nearness", nprobe: 1 }), tinyDataset);
    run.runUntil(seconds(1));
    const { user } = await renderApp({ frame: captureShardedFrame(run), shows: "plain" });
    await grid();
    expect(screen.getByText(/A search queries only the nearest shard\.$/, { selector: ".steps-reason" })).toBeVisible();
    await user.keyboard("?");
    const keys = within(await screen.findByRole("dialog", { name: "Keyboard shortcuts" }));
    expect(keys.getByText("Kill a machine")).toBeVisible();
    expect(keys.getByText("Preview a machine failure")).toBeVisible();
  });

  it("restores focus to a shard's button after returning from it", async () => {
    const run = shardedRunWith();
    const { user, emit } = await renderApp({ frame: captureShardedFrame(run), shows: "plain" });
    await grid();
    act(() => screen.getByRole("button", { name: "Open shard D" }).focus());
    await user.keyboard("{Enter}");
    await emit(captureShardedFrame(run, 3));
    await screen.findByRole("region", { name: "Stage" });
    await user.keyboard("{Escape}");
    await grid();
    await waitFor(() => expect(screen.getByRole("button", { name: "Open shard D" })).toHaveFocus());
  });

  it("has a map that marks the queried shards, and a map for each shard", async () => {
    const run = createMonitoredShardedRun(shardedTestConfig(1, { by: "nearness", nprobe: 1 }), tinyDataset);
    run.runUntil(seconds(2));
    const { user, session, store, emit } = await renderApp({ frame: captureShardedFrame(run), shows: "plain" });
    const states = run.shards.map(({ state }) => state);
    session.storeItemsNow = new ItemLedger(1).storeItems(seconds(2), states, INITIAL_HOLDINGS_CURSOR);
    await grid();
    await user.keyboard("v");
    const map = within(await screen.findByRole("region", { name: "Map of all shards" }));
    expect(map.getByRole("heading", { name: /^One shard queried, / })).toBeVisible();
    const shards = within(map.getByRole("region", { name: "Shard list" }));
    await waitFor(() =>
      expect(shards.getAllByRole("button", { name: /^[A-F] \d+ items? (not )?queried$/ })).toHaveLength(6),
    );
    expect(shards.getAllByRole("button", { name: /(?<!not )queried$/ })).toHaveLength(1);
    // Clients search several times a second, so their searches are not announced.
    await waitFor(() => expect(map.getByText(/Nearest: /)).toBeVisible());
    expect(map.queryByText(/Nearest: /, { selector: "[role=status]" })).toBeNull();
    await user.keyboard("3");
    await waitFor(() => expect(session.commands).toEqual([{ kind: "setNprobe", nprobe: 3 }]));
    await user.click(shards.getByRole("button", { name: /^D/ }));
    await emit(captureShardedFrame(run, 3));
    expect(await screen.findByRole("region", { name: "Embedding map" })).toBeVisible();
    await user.keyboard("{Escape}{Escape}");
    await waitFor(() => expect(store.getState().view).toBe("stage"));
  });

  it("marks lost items on the map", async () => {
    const run = createMonitoredShardedRun(shardedTestConfig(1), tinyDataset);
    const { services, session } = await renderApp({ frame: captureShardedFrame(run), shows: "plain" });
    const states = run.shards.map(({ state }) => state);
    const items = new ItemLedger(1).storeItems(seconds(0), states, INITIAL_HOLDINGS_CURSOR);
    items.acknowledgedStates[0] = ACKNOWLEDGED_ITEM_STATES.indexOf("lost");
    session.storeItemsNow = items;
    act(() => services.store.getState().openView("map"));
    const map = within(await screen.findByRole("region", { name: "Map of all shards" }));
    const signs = await map.findByRole("list", { name: "Map legend" });
    expect(signs).toHaveTextContent("lost");
    const home = shardName(items.shards[0] ?? 0);
    const shards = within(map.getByRole("region", { name: "Shard list" }));
    expect(shards.getByRole("button", { name: new RegExp(`^${home} \\d+ items?, 1 lost`) })).toBeVisible();
    expect(shards.getByRole("button", { name: `${items.updates.payloads[0]?.name} lost` })).toBeVisible();
    const model = new MapModel(false);
    model.update(items);
    const scene = new MapScene(services, createMapStore());
    expect(new ShardMapRenderer(scene).noteOf(model, 0)).toBe(`was lost from ${home}`);
    scene.close();
  });

  it("throttles searches on the map during playback, and shows the latest on pause", async () => {
    const run = createMonitoredShardedRun(
      shardedTestConfig(1, {}, { workload: { searchesPerSecond: 20 } }),
      tinyDataset,
    );
    run.runUntil(seconds(1));
    const show = vi.spyOn(ShardMapRenderer.prototype, "setState");
    onTestFinished(() => show.mockRestore());
    const playing = { ...captureShardedFrame(run), isPlaying: true };
    const { user, store, emit } = await renderApp({ frame: playing, shows: "plain" });
    await grid();
    await user.keyboard("v");
    await screen.findByRole("region", { name: "Map of all shards" });
    const readShown = () => show.mock.lastCall?.[0].search?.answer.searchNumber;
    const held = await waitFor(() => assertDefined(readShown(), "a search"));
    run.runUntil(seconds(2));
    await emit({ ...captureShardedFrame(run), isPlaying: true });
    expect(store.getState().sharded?.answers.at(-1)?.searchNumber).toBeGreaterThan(held);
    expect(readShown()).toBe(held);
    await emit({ ...captureShardedFrame(run), isPlaying: false });
    await waitFor(() => expect(readShown()).toBeGreaterThan(held));
  });

  it("opens the search panel in presenter mode", async () => {
    const { user } = await renderApp({ frame: captureShardedFrame(shardedRunWith()), shows: "plain" });
    await grid();
    await user.keyboard("f");
    await waitFor(() => expect(document.documentElement).toHaveAttribute("data-projector"));
    await user.keyboard("/");
    expect(await screen.findByRole("region", { name: "Search panel" })).toBeVisible();
  });

  it("is narrated in presenter mode", async () => {
    const { store } = await renderApp({ frame: captureShardedFrame(shardedRunWith()), shows: "plain" });
    await grid();
    const lecture = { isBlack: false, beganAt: 0, timedLesson: undefined, timetableStart: undefined, votes: {} };
    const id: string = "lecture-1";
    if (!isLectureId(id)) throw new Error("That names no lecture.");
    const told = buildLectureView({ ...store.getState(), lecture: { ...lecture, id } });
    expect(told?.title).toBe("The data is split into six shards on six machines.");
  });

  it("can be selected by digit before the mode list has loaded", async () => {
    const { user, session } = await renderApp({ frame: healthyTrio, shows: "plain" });
    await user.keyboard("c5");
    await waitFor(() => expect(session.opened).toMatchObject([{ inputs: { config: { shards: { count: 6 } } } }]));
  });

  it("can be selected by keys pressed before the app has loaded", async () => {
    recordEarlyInput("c");
    recordEarlyInput("5");
    const early = takeEarlyInput(() => true);
    const { services, session } = await renderApp({ frame: healthyTrio, shows: "plain" });
    await act(() => replayEarlyInput(services, early ?? ""));
    await waitFor(() => expect(session.opened).toMatchObject([{ inputs: { config: { shards: { count: 6 } } } }]));
  });

  it("stays open when selected again, and loses its shards when another mode is selected", async () => {
    const frame = { ...captureShardedFrame(shardedRunWith()), config: shardedTestConfig(1) };
    const { user, session, emit } = await renderApp({ frame, shows: "plain" });
    await user.keyboard("c");
    const list = within(await screen.findByRole("dialog", { name: "Cluster" }));
    const chosen = within(list.getByRole("list")).getByRole("button", { pressed: true });
    expect(chosen).toHaveAccessibleName(/^Sharded cluster/);
    await user.click(within(list.getByRole("group", { name: "In each shard" })).getByRole("button", { name: /^Sync/ }));
    await waitFor(() => expect(session.commands).toMatchObject([{ kind: "setMode", mode: "synchronous" }]));
    await emit({ config: { ...frame.config, cluster: { ...frame.config.cluster, mode: "synchronous" } } });
    await user.click(chosen);
    await waitFor(() => expect(screen.queryByRole("dialog")).toBeNull());
    expect(session.opened).toEqual([]);
    const open = session.open.bind(session);
    session.open = (...args) => {
      session.show({ sharded: undefined });
      return open(...args);
    };
    await user.keyboard("c");
    await user.click(await screen.findByRole("button", { name: /^Asynchronous Waits/ }));
    await waitFor(() => expect(session.commands.at(-1)).toMatchObject({ kind: "setMode", mode: "asynchronous" }));
    expect(session.opened.map(({ inputs }) => inputs.config.shards)).toEqual([undefined]);
  });

  it("can be selected from the mode list, with undo", async () => {
    const { user, session } = await renderApp({ frame: healthyTrio, shows: "plain" });
    await user.keyboard("c");
    await screen.findByRole("dialog", { name: "Cluster" });
    await user.keyboard("5");
    await waitFor(() =>
      expect(session.opened).toMatchObject([{ inputs: { config: { shards: { count: 6, machines: 6 } } } }]),
    );
    expect(await screen.findByRole("button", { name: "Undo" })).toBeVisible();
  });
});
