// A store of shards on the page: one table to see and to hear, its machines to break, and each shard on the usual stage.
import { act, screen, waitFor, within } from "@testing-library/react";
import { beforeEach, describe, expect, it } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { clientId, replicaId } from "../../../src/base/ids.ts";
import { millis, seconds } from "../../../src/base/units.ts";
import { DEFAULT_CLUSTER } from "../../../src/model/protocol/config.ts";
import { NO_HOLDINGS_KNOWN, TRUTHS } from "../../../src/model/protocol/holdings.ts";
import { shardName } from "../../../src/model/protocol/shards.ts";
import { Ledger } from "../../../src/model/watch/holdings.ts";
import { monitorOf } from "../../../src/model/watch/monitor.ts";
import { isLectureId } from "../../../src/view/store/presenting.ts";
import { noteEarly, takeEarly } from "../../../src/view/ui/early.ts";
import { performEarly } from "../../../src/view/ui/keyboard.ts";
import { MapModel } from "../../../src/view/ui/map/mapModel.ts";
import { MapScene } from "../../../src/view/ui/map/mapScene.ts";
import { createMapStore } from "../../../src/view/ui/map/mapStore.ts";
import { lectureOf } from "../../../src/view/ui/present/lecture.ts";
import { StoreLook } from "../../../src/view/ui/storeMap/storeLook.ts";
import { healthyTrio } from "../../support/frames.ts";
import { beOnDesk } from "../../support/phone.ts";
import { renderApp } from "../../support/renderApp.tsx";
import { pictureOfStore, storeConfig, watchedStore } from "../../support/stores.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";
import { done } from "../store/someEvents.ts";
import "../../../src/view/ui/present/Presentation.tsx";
import "../../../src/view/ui/dialogs/CutDialog.tsx";
import "../../../src/view/ui/shards/ShardCustomer.tsx";
import "../../../src/view/ui/shards/ShardGrid.tsx";
import "../../../src/view/ui/shards/ShardSearch.tsx";
import "../../../src/view/ui/shards/ShardShop.tsx";
import "../../../src/view/ui/shards/ShardWords.tsx";
import "../../../src/view/ui/storeMap/StoreMap.tsx";

beforeEach(beOnDesk);

/** A store of six shards after two seconds; `dead` was killed in its first. */
function storeWith(dead?: number) {
  const run = watchedStore(storeConfig(1), tinyDataset);
  run.runUntil(seconds(1));
  if (dead !== undefined) run.command({ kind: "crash", replicaId: replicaId(dead) });
  run.runUntil(seconds(2));
  return run;
}

const grid = () => screen.findByRole("table", { name: /^A row is a shard/ });

describe("a store of shards", () => {
  it("is a table of shards and machines, with the last search", async () => {
    await renderApp({ frame: pictureOfStore(storeWith(4)), shows: "plain" });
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
    expect(screen.getByRole("heading", { name: "m4 is down. All shards go on." })).toBeVisible();
  });

  it("says of each shard and copy that cannot save so, although it has a leader", async () => {
    const run = storeWith(4);
    run.command({ kind: "crash", replicaId: replicaId(5) });
    run.runUntil(seconds(4));
    await renderApp({ frame: pictureOfStore(run), shows: "plain" });
    const table = within(await grid());
    const stuck = table.getAllByRole("rowheader", { name: /cannot save/ }).map(({ textContent }) => textContent);
    expect(stuck).toEqual(["Ccannot save: 1 of 3", "Dcannot save: 1 of 3"]);
    expect(table.getAllByRole("cell", { name: /alone$/ })).toHaveLength(2);
    expect(table.getByRole("columnheader", { name: "m3" })).toBeVisible();
  });

  it("says that N counts the copies of a shard, not the machines", async () => {
    const { emit } = await renderApp({ frame: pictureOfStore(storeWith()), shows: "plain" });
    await emit({ config: { ...storeConfig(1), cluster: { ...storeConfig(1).cluster, mode: "asynchronous" } } });
    const numbers = within(screen.getByRole("banner")).getByRole("button", { name: /copies of each shard/ });
    expect(numbers).toHaveTextContent(/^N 3 copies of each shard/);
    expect(numbers).not.toHaveTextContent(/servers/);
  });

  it("loses the machine that leads most by K, and goes from name to name by arrow keys", async () => {
    const { user, session } = await renderApp({ frame: pictureOfStore(storeWith()), shows: "plain" });
    await grid();
    await user.keyboard("k");
    await waitFor(() => expect(session.commands).toEqual([{ kind: "crash", replicaId: replicaId(1) }]));
    await user.keyboard("3");
    expect(screen.getByRole("button", { name: /^m3/ })).toHaveFocus();
    await user.keyboard("{ArrowRight}");
    expect(screen.getByRole("button", { name: /^m4/ })).toHaveFocus();
    await user.keyboard("{ArrowDown}{ArrowDown}");
    expect(screen.getByRole("button", { name: "Shard B. Look inside" })).toHaveFocus();
  });

  it("shows what would stop if a machine died, and a second one, before either does", async () => {
    const { user, session } = await renderApp({ frame: pictureOfStore(storeWith()), shows: "plain" });
    const table = within(await grid());
    await user.keyboard("x");
    expect(await screen.findByRole("heading", { name: "If m1 dies, all shards go on." })).toBeVisible();
    const rows = table.getAllByRole("row");
    expect(rows).toHaveLength(8);
    expect(rows[1]).toHaveTextContent(/elects, then goes on$/);
    expect(rows.at(-1)).toHaveTextContent("A, FAnoneEE, F12 of 15 pairs");
    await user.click(table.getByRole("button", { name: /^m3/ }));
    expect(screen.getByRole("heading", { name: "If m3 dies, all shards go on." })).toBeVisible();
    expect(session.commands).toEqual([]);
    await user.keyboard("{Escape}");
    expect(table.getAllByRole("row")).toHaveLength(7);
  });

  it("supposes a death no longer once the machine has died", async () => {
    const run = storeWith();
    const { user, store, emit } = await renderApp({ frame: pictureOfStore(run), shows: "plain" });
    await grid();
    await user.keyboard("x");
    await screen.findByRole("heading", { name: "If m1 dies, all shards go on." });
    run.command({ kind: "crash", replicaId: replicaId(1) });
    await emit(pictureOfStore(run));
    expect(store.getState().supposed).toBeUndefined();
  });

  it("asks what happens if a machine leaves only where one can", async () => {
    const run = watchedStore(storeConfig(1, { machines: 3 }), tinyDataset);
    run.runUntil(seconds(1));
    const { user } = await renderApp({ frame: pictureOfStore(run), shows: "plain" });
    await grid();
    await user.keyboard("3{Enter}");
    const menu = within(await screen.findByRole("menu", { name: "Actions for m3" }));
    expect(menu.getByRole("menuitem", { name: "Kill" })).toBeVisible();
    expect(menu.queryByRole("menuitem", { name: "What if it leaves?" })).toBeNull();
  });

  it("shows which copies would move if a machine joined, and how they do", async () => {
    const run = storeWith();
    const { user, session, emit } = await renderApp({ frame: pictureOfStore(run), shows: "plain" });
    const table = within(await grid());
    await user.click(screen.getByRole("button", { name: "What if one joins?" }));
    expect(await screen.findByRole("heading", { name: "If a machine joins, two copies move." })).toBeVisible();
    expect(table.getByRole("columnheader", { name: "new if it joins" })).toBeVisible();
    expect(table.getByText("to the emptiest machine").parentElement).toHaveTextContent(/2$/);
    await user.click(screen.getByRole("button", { name: "Add a machine" }));
    await waitFor(() => expect(session.commands).toEqual([{ kind: "addMachine" }]));
    run.command({ kind: "addMachine" });
    await emit(pictureOfStore(run));
    expect(await screen.findByRole("heading", { name: "Two copies move to m7." })).toBeVisible();
    expect(table.getAllByText(/^\d+ %$/)).toHaveLength(2);
  });

  it("goes back to what was done to a machine by B, and names the machine", async () => {
    const frame = pictureOfStore(storeWith(4));
    const { user, session, store, emit } = await renderApp({ frame, shows: "plain" });
    await grid();
    await emit(frame);
    // In the feed of a shard that is the number of its copy.
    await act(async () => store.setState({ feed: [done({ kind: "crash", replicaId: replicaId(2) }, seconds(1))] }));
    await user.keyboard("b");
    await waitFor(() => expect(session.sought).toEqual([seconds(1)]));
    expect(await screen.findByText("1.000 s: You killed m4.")).toBeVisible();
  });

  it("leaves the arrow keys in a machine's menu to that menu", async () => {
    const { user } = await renderApp({ frame: pictureOfStore(storeWith()), shows: "plain" });
    await grid();
    await user.keyboard("3{Enter}");
    const menu = await screen.findByRole("menu", { name: "Actions for m3" });
    await waitFor(() => expect(menu).toContainElement(within(menu).getByRole("menuitem", { name: "Kill" })));
    await waitFor(() => expect(within(menu).getByRole("menuitem", { name: "Kill" })).toHaveFocus());
    await user.keyboard("{ArrowRight}");
    expect(within(menu).getByRole("menuitem", { name: "Kill" })).toHaveFocus();
  });

  it("forgets a search of the future that is left, and one that is undone", async () => {
    const { user, session, store } = await renderApp({ frame: pictureOfStore(storeWith()), shows: "plain" });
    await grid();
    const search = (at: number) =>
      act(async () => store.setState({ storeSearch: { client: clientId(1), at: seconds(at), label: "boots" } }));
    await search(3);
    await user.keyboard("k");
    await waitFor(() => expect(store.getState().undoRuns).toHaveLength(1));
    expect(store.getState().storeSearch).toBeUndefined();
    await search(1);
    await user.keyboard("{Control>}z{/Control}");
    await waitFor(() => expect(session.opened).toHaveLength(1));
    await waitFor(() => expect(store.getState().storeSearch).toBeUndefined());
  });

  it("calls changes lost only once no copy has them", async () => {
    const frame = pictureOfStore(storeWith());
    const { store } = frame;
    if (store === undefined) throw new Error("There is no store.");
    const shards = store.shards.map((shard, at) => (at === 3 ? { ...shard, doomedWrites: 2 } : shard));
    const { emit } = await renderApp({ frame: { ...frame, store: { ...store, shards } }, shows: "plain" });
    await grid();
    await emit();
    expect(await screen.findByRole("button", { name: /^2 may get lost only on some copies/ })).toBeVisible();
  });

  it("opens a shard on the stage, where what is done to a copy is done to its machine", async () => {
    const run = storeWith();
    const { user, session, emit } = await renderApp({ frame: pictureOfStore(run), shows: "plain" });
    await grid();
    await user.click(screen.getByRole("button", { name: "Shard D. Look inside" }));
    expect(session.shardsShown).toEqual([3]);
    await emit(pictureOfStore(run, 3));
    expect(await screen.findByRole("heading", { name: "Shard D: r1 leads." })).toBeVisible();
    expect(screen.getByRole("region", { name: "Stage" })).toBeVisible();
    await user.keyboard("k");
    await waitFor(() => expect(session.commands).toEqual([{ kind: "crash", replicaId: replicaId(4) }]));
    await user.keyboard("{Escape}");
    expect(await grid()).toBeVisible();
  });

  it("does not count the copies of a dead machine for a side of a cut", async () => {
    const { user } = await renderApp({ frame: pictureOfStore(storeWith(1)), shows: "plain" });
    await grid();
    await user.keyboard("p");
    const dialog = within(await screen.findByRole("dialog", { name: "Cut the network" }));
    await user.click(await dialog.findByRole("checkbox", { name: "m1" }));
    expect(dialog.getByText("m1 is down.")).toBeVisible();
    await user.click(dialog.getByRole("checkbox", { name: "m2" }));
    expect(dialog.getByText("On m2: no shard has most of its copies. m1 is down.")).toBeVisible();
    expect(dialog.getByText("On neither side: most copies of A and F.")).toBeVisible();
  });

  it("cuts machines off from the others, with the shops beside them", async () => {
    const { user, session } = await renderApp({ frame: pictureOfStore(storeWith()), shows: "plain" });
    await grid();
    await user.keyboard("p");
    const dialog = within(await screen.findByRole("dialog", { name: "Cut the network" }));
    await user.click(await dialog.findByRole("checkbox", { name: "m1" }));
    await user.click(dialog.getByRole("checkbox", { name: "m2" }));
    expect(dialog.getByText("On m1 and m2: most copies of A and F.")).toBeVisible();
    expect(dialog.queryByText(/^On neither side|^The picture then/)).toBeNull();
    expect(dialog.getByText("A machine that joins later is on the side of m3, m4, m5 and m6.")).toBeVisible();
    await user.click(dialog.getByRole("checkbox", { name: "m3" }));
    expect(dialog.getByText("On m4, m5 and m6: most copies of C, D and E, but no shop.")).toBeVisible();
    expect(dialog.getByText("The picture then marks m4, m5 and m6 as cut off.")).toBeVisible();
    await user.click(dialog.getByRole("checkbox", { name: "m3" }));
    await user.click(dialog.getByRole("button", { name: "Cut the network" }));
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

  it("says what it lacks, and opens nothing that knows no shards", async () => {
    const { user } = await renderApp({ frame: pictureOfStore(storeWith()), shows: "plain" });
    await grid();
    await user.keyboard("m");
    expect(await screen.findByText(/^A store of shards does not have this yet/)).toBeVisible();
    await user.keyboard("u");
    expect(await screen.findByText(/^Each shard has its own servers/)).toBeVisible();
    expect(screen.queryByRole("dialog")).toBeNull();
    await user.click(screen.getByRole("button", { name: "Menu" }));
    for (const name of [/space-time diagram/, /^Every server’s answer/, /^Compare the modes/, /^Game day/])
      expect(await screen.findByText(name)).toHaveAttribute("aria-disabled", "true");
    expect(screen.getByText(/map of the embeddings/)).not.toHaveAttribute("aria-disabled");
  });

  it("has a choice of the copy that is asked, and says how busy machines are where work takes time", async () => {
    const cluster = { ...DEFAULT_CLUSTER, scanTime: millis(300) };
    const busy = watchedStore(storeConfig(1, {}, { cluster, workload: { searchesPerSecond: 10 } }), tinyDataset);
    busy.runUntil(seconds(6));
    const { user, session, emit } = await renderApp({ frame: pictureOfStore(storeWith()) });
    const head = within(await grid()).getByRole("button", { name: /^m1/ });
    expect(head).not.toHaveTextContent("busy");
    await emit(pictureOfStore(busy));
    await waitFor(() => expect(head).toHaveTextContent(/(^|\s)[1-9]\d? % busy/));
    await user.click(await screen.findByRole("tab", { name: "Search" }));
    const choice = await screen.findByRole("combobox", { name: "A search asks, of each shard" });
    expect(choice).toHaveValue("nearest");
    await user.selectOptions(choice, "any copy");
    await waitFor(() => expect(session.commands).toEqual([{ kind: "setRouting", routing: "random" }]));
  });

  it("has a shop that speaks of all its customers, and shows any of their last searches", async () => {
    const frame = pictureOfStore(storeWith(4));
    const { user, store } = await renderApp({ frame });
    await user.click(await screen.findByRole("tab", { name: "Shop" }));
    const { served, answers } = frame.store ?? {};
    const right = (await screen.findByText("served right")).parentElement;
    expect(right).toHaveTextContent(`served right${served?.right}`);
    const [first] = answers ?? [];
    await user.click(screen.getAllByRole("button", { name: /^Shop \d, / }).at(-1) ?? document.body);
    expect(store.getState().storeSearch).toMatchObject({ client: first?.client, at: first?.askedAt });
    expect((await grid()).textContent).toContain(`“Shop `);
  });

  it("opens the window of a customer with /, who asks every shard, and closes it with Escape", async () => {
    const run = storeWith(4);
    run.command({ kind: "crash", replicaId: replicaId(5) });
    run.command({ kind: "crash", replicaId: replicaId(6) });
    run.runUntil(seconds(6));
    const { user, session, store } = await renderApp({ frame: pictureOfStore(run), shows: "plain" });
    await grid();
    await user.keyboard("/");
    const customer = within(await screen.findByRole("region", { name: "What a customer sees" }));
    await waitFor(() => expect(session.commands).toMatchObject([{ kind: "search" }]));
    expect(customer.getByRole("textbox", { name: "Search products in words" })).toHaveFocus();
    expect(store.getState().undoRuns, "the page has asked this by itself").toEqual([]);
    await user.keyboard("boots{Enter}");
    await waitFor(() => expect(store.getState().undoRuns).toHaveLength(1));
    expect(session.commands.at(-1)).toMatchObject({ kind: "search", text: "boots" });
    await user.keyboard("{Escape}");
    expect(screen.queryByRole("region", { name: "What a customer sees" })).toBeNull();
    expect(screen.getByRole("heading", { name: /./, level: 1 })).toBeVisible();
  });

  it("strikes out what the customer does not see, and says which shard was silent", async () => {
    const run = storeWith(4);
    for (const dead of [5, 6]) run.command({ kind: "crash", replicaId: replicaId(dead) });
    run.runUntil(seconds(6));
    const frame = pictureOfStore(run);
    const answer = frame.store?.answers.findLast(({ missing = [] }) => missing.some(({ why }) => why === "silent"));
    const { user, store } = await renderApp({ frame, shows: "plain" });
    await grid();
    await user.keyboard("/");
    const customer = within(await screen.findByRole("region", { name: "What a customer sees" }));
    if (answer === undefined) throw new Error("Nothing was missing in any answer.");
    const { client, askedAt } = answer;
    await act(async () => store.setState({ storeSearch: { client, at: askedAt, label: "boots", answer } }));
    expect(customer.getByText(/D silent/)).toBeVisible();
    const missing = customer.getAllByText("missing: its shard was silent (D)");
    expect(missing[0]?.closest("li")?.querySelector("del")).not.toBeNull();
  });

  it("never calls a search right that no shard answered", async () => {
    const frame = pictureOfStore(storeWith());
    const answer = present(frame.store?.answers.at(-1), "a search");
    const { user, store } = await renderApp({ frame: { ...frame, playing: false }, shows: "plain" });
    await grid();
    await user.keyboard("/");
    const customer = within(await screen.findByRole("region", { name: "What a customer sees" }));
    const { client, askedAt: at } = answer;
    const show = (shown: typeof answer) =>
      act(async () =>
        store.setState({ storeSearch: { client, at, label: store.getState().question.label, answer: shown } }),
      );
    await show({ ...answer, outcome: "whole", missing: [] });
    expect(customer.getByRole("status")).toHaveTextContent(/All products are right\.$/);
    const parts = answer.parts.map((part) => ({ ...part, outcome: "silent" as const }));
    await show({ ...answer, outcome: "none", neighbours: [], missing: [], parts });
    expect(customer.getByRole("status")).toHaveTextContent(/No answer: [^.]* silent\.$/);
  });

  it("says whose search a customer's window shows, and announces only that of the person", async () => {
    const frame = { ...pictureOfStore(storeWith()), playing: false };
    const { user, session, store } = await renderApp({ frame, shows: "plain" });
    await grid();
    await user.keyboard("/");
    const customer = within(await screen.findByRole("region", { name: "What a customer sees" }));
    expect(customer.getByText(/^A customer of shop \d asked another question:$/)).toBeVisible();
    expect(customer.getByText(/^Asked at /)).toBeVisible();
    expect(customer.getByRole("status")).toBeEmptyDOMElement();
    // It is held until it can be read.
    await waitFor(() => expect(store.getState().heldAnswer).toBeDefined());
    expect(session.commands).toEqual([]);
  });

  it("says how many shards a search asks, and what the keys do here", async () => {
    const run = watchedStore(storeConfig(1, { by: "nearness", nprobe: 1 }), tinyDataset);
    run.runUntil(seconds(1));
    const { user } = await renderApp({ frame: pictureOfStore(run), shows: "plain" });
    await grid();
    expect(screen.getByText(/A search asks the nearest shard alone\.$/, { selector: ".steps-reason" })).toBeVisible();
    await user.keyboard("?");
    const keys = within(await screen.findByRole("dialog", { name: "Keys" }));
    expect(keys.getByText("Kill a machine")).toBeVisible();
    expect(keys.getByText("What stops if a machine dies")).toBeVisible();
  });

  it("gives the focus back to the shard that was opened", async () => {
    const run = storeWith();
    const { user, emit } = await renderApp({ frame: pictureOfStore(run), shows: "plain" });
    await grid();
    act(() => screen.getByRole("button", { name: "Shard D. Look inside" }).focus());
    await user.keyboard("{Enter}");
    await emit(pictureOfStore(run, 3));
    await screen.findByRole("region", { name: "Stage" });
    await user.keyboard("{Escape}");
    await grid();
    await waitFor(() => expect(screen.getByRole("button", { name: "Shard D. Look inside" })).toHaveFocus());
  });

  it("has a map of all shards, which says how many a search asks, and one of each", async () => {
    const run = watchedStore(storeConfig(1, { by: "nearness", nprobe: 1 }), tinyDataset);
    run.runUntil(seconds(2));
    const { user, session, store, emit } = await renderApp({ frame: pictureOfStore(run), shows: "plain" });
    const truths = run.shards.map(({ state }) => monitorOf(state).truth);
    session.storeItemsNow = new Ledger(1).storeItems(seconds(2), truths, NO_HOLDINGS_KNOWN);
    await grid();
    await user.keyboard("v");
    const map = within(await screen.findByRole("region", { name: "Map of all shards" }));
    expect(map.getByRole("heading", { name: /^One shard asked, / })).toBeVisible();
    const shards = within(map.getByRole("region", { name: "Shards of the map" }));
    await waitFor(() =>
      expect(shards.getAllByRole("button", { name: /^[A-F] \d+ items? (not )?asked$/ })).toHaveLength(6),
    );
    expect(shards.getAllByRole("button", { name: /(?<!not )asked$/ })).toHaveLength(1);
    // The shops search several times per second, so their searches are not announced.
    await waitFor(() => expect(map.getByText(/Nearest: /)).toBeVisible());
    expect(map.queryByText(/Nearest: /, { selector: "[role=status]" })).toBeNull();
    await user.keyboard("3");
    await waitFor(() => expect(session.commands).toEqual([{ kind: "setNprobe", nprobe: 3 }]));
    await user.click(shards.getByRole("button", { name: /^D/ }));
    await emit(pictureOfStore(run, 3));
    expect(await screen.findByRole("region", { name: "Map of what the replicas hold" })).toBeVisible();
    await user.keyboard("{Escape}{Escape}");
    await waitFor(() => expect(store.getState().picture).toBe("stage"));
  });

  it("names what is lost on its map", async () => {
    const run = watchedStore(storeConfig(1), tinyDataset);
    const { services, session } = await renderApp({ frame: pictureOfStore(run), shows: "plain" });
    const truths = run.shards.map(({ state }) => monitorOf(state).truth);
    const items = new Ledger(1).storeItems(seconds(0), truths, NO_HOLDINGS_KNOWN);
    items.truth[0] = TRUTHS.indexOf("lost");
    session.storeItemsNow = items;
    act(() => services.store.getState().showPicture("map"));
    const map = within(await screen.findByRole("region", { name: "Map of all shards" }));
    const signs = await map.findByRole("list", { name: "Signs of the map" });
    expect(signs).toHaveTextContent("lost");
    const home = shardName(items.shards[0] ?? 0);
    const shards = within(map.getByRole("region", { name: "Shards of the map" }));
    expect(shards.getByRole("button", { name: new RegExp(`^${home} \\d+ items?, 1 lost`) })).toBeVisible();
    expect(shards.getByRole("button", { name: `${items.news.payloads[0]?.name} lost` })).toBeVisible();
    const model = new MapModel(false);
    model.take(items);
    const scene = new MapScene(services, createMapStore());
    expect(new StoreLook(scene).noteOf(model, 0)).toBe(`is lost in ${home}`);
    scene.close();
  });

  it("holds a search on the map until it can be read, and shows the last one once the run stands", async () => {
    const run = watchedStore(storeConfig(1, {}, { workload: { searchesPerSecond: 20 } }), tinyDataset);
    run.runUntil(seconds(1));
    const playing = { ...pictureOfStore(run), playing: true };
    const { user, store, emit } = await renderApp({ frame: playing, shows: "plain" });
    await grid();
    await user.keyboard("v");
    await screen.findByRole("region", { name: "Map of all shards" });
    const held = await waitFor(() => present(store.getState().heldAnswer, "a search"));
    run.runUntil(seconds(2));
    await emit({ ...pictureOfStore(run), playing: true });
    expect(store.getState().store?.answers.at(-1)?.number).toBeGreaterThan(held.number);
    expect(store.getState().heldAnswer).toBe(held);
    await emit({ ...pictureOfStore(run), playing: false });
    await waitFor(() => expect(store.getState().heldAnswer?.number).toBeGreaterThan(held.number));
  });

  it("opens the window of a customer in front of a class too", async () => {
    const { user } = await renderApp({ frame: pictureOfStore(storeWith()), shows: "plain" });
    await grid();
    await user.keyboard("f");
    await waitFor(() => expect(document.documentElement).toHaveAttribute("data-presenter"));
    await user.keyboard("/");
    expect(await screen.findByRole("region", { name: "What a customer sees" })).toBeVisible();
  });

  it("is told in front of a class too", async () => {
    const { store } = await renderApp({ frame: pictureOfStore(storeWith()), shows: "plain" });
    await grid();
    const presenting = { isBlack: false, began: 0, chapter: undefined, course: undefined, votes: {} };
    const lecture: string = "lecture-1";
    if (!isLectureId(lecture)) throw new Error("That names no lecture.");
    const told = lectureOf({ ...store.getState(), presenting: { ...presenting, lecture } });
    expect(told?.title).toBe("Six shards on six machines make one store.");
  });

  it("is chosen by a number that is pressed before the list of kinds is there", async () => {
    const { user, session } = await renderApp({ frame: healthyTrio, shows: "plain" });
    await user.keyboard("c5");
    await waitFor(() => expect(session.opened).toMatchObject([{ inputs: { config: { shards: { count: 6 } } } }]));
  });

  it("is chosen by keys that were pressed before the page was there", async () => {
    noteEarly("c");
    noteEarly("5");
    const early = takeEarly(() => true);
    const { services, session } = await renderApp({ frame: healthyTrio, shows: "plain" });
    await act(() => performEarly(services, early ?? ""));
    await waitFor(() => expect(session.opened).toMatchObject([{ inputs: { config: { shards: { count: 6 } } } }]));
  });

  it("is one of the kinds: chosen again it stays, and another kind leads to one group of servers", async () => {
    const frame = { ...pictureOfStore(storeWith()), config: storeConfig(1) };
    const { user, session } = await renderApp({ frame, shows: "plain" });
    await user.keyboard("c");
    const list = within(await screen.findByRole("dialog", { name: "Kind of store" }));
    const chosen = within(list.getByRole("list")).getByRole("button", { pressed: true });
    expect(chosen).toHaveAccessibleName(/^Many shards/);
    await user.click(within(list.getByRole("group", { name: "In each shard" })).getByRole("button", { name: /^Sync/ }));
    await waitFor(() => expect(session.commands).toMatchObject([{ kind: "setMode", mode: "synchronous" }]));
    await user.click(chosen);
    await waitFor(() => expect(screen.queryByRole("dialog")).toBeNull());
    expect(session.opened).toEqual([]);
    await user.keyboard("c");
    await user.click(await screen.findByRole("button", { name: /^Asynchronous Saved/ }));
    await waitFor(() => expect(session.commands.at(-1)).toMatchObject({ kind: "setMode", mode: "asynchronous" }));
    expect(session.opened.map(({ inputs }) => inputs.config.shards)).toEqual([undefined]);
  });

  it("is chosen from the list of kinds, as another branch of the same story", async () => {
    const { user, session } = await renderApp({ frame: healthyTrio, shows: "plain" });
    await user.keyboard("c");
    await screen.findByRole("dialog", { name: "Kind of store" });
    await user.keyboard("5");
    await waitFor(() =>
      expect(session.opened).toMatchObject([{ inputs: { config: { shards: { count: 6, machines: 6 } } } }]),
    );
    expect(await screen.findByRole("button", { name: "Undo" })).toBeVisible();
  });
});
