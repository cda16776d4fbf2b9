// Tests the side panels. Invalid input must show an error beside the field and leave the run unchanged.
import { act, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { logIndex, term } from "../../../../../src/base/ids.ts";
import { millis, seconds } from "../../../../../src/base/units.ts";
import type { Item } from "../../../../../src/model/protocol/item.ts";
import type { SearchComparison } from "../../../../../src/model/protocol/search/searchComparison.ts";
import { aConfig, aFrame, r1, r2, r3 } from "../../../../support/frames.ts";
import { renderApp } from "../../../../support/renderApp.tsx";
import { renderPanel } from "../../../../support/renderPanel.tsx";
import { openSettings } from "../../../../support/settings.ts";
import { acknowledged, done, lost, replicaEvent, rolledBack } from "../../../store/eventFixtures.ts";

const colourConfig = { ...aConfig(3), workload: { ...aConfig(3).workload, dataset: "colours" as const } };

function anItem(id: string, name: string): Item {
  const payload = {
    kind: "product" as const,
    name,
    description: "For wet paths",
    category: "Shoes",
    priceCents: 12_990,
  };
  const embedding = { values: new Float32Array([1, 0]), digestLow: 0, digestHigh: 0 };
  return { id, payload, embedding, version: { term: term(1), logIndex: logIndex(1) } };
}

const larch = anItem("p-001", "Larch trail shoe");

function aComparison(): SearchComparison {
  const neighbour = { id: larch.id, score: 1, version: larch.version, item: larch };
  const answer = { alive: true, neighbours: [neighbour], vectorCount: 240 };
  return {
    at: seconds(5),
    k: 5,
    trueNearest: [neighbour],
    answers: [
      { ...answer, replicaId: r1 },
      { ...answer, replicaId: r2, neighbours: [] },
      { ...answer, replicaId: r3, alive: false, neighbours: [] },
    ],
    latestItems: [{ id: larch.id, version: larch.version, deleted: false, isLost: false }],
  };
}

describe("the search panel", () => {
  it("queries every replica and marks missing results", async () => {
    const { user, session } = await renderApp({ comparison: aComparison() });
    await user.type(await screen.findByRole("textbox", { name: "Search products" }), "trail shoe{Enter}");
    await user.click(await screen.findByRole("button", { name: "Ranks and options" }));
    const table = within(await screen.findByRole("table", { name: /Rank of each item/ }));
    expect(session.searches[0]).toHaveLength(256);
    const row = table.getByRole("row", { name: /Larch trail shoe/ });
    expect(
      within(row)
        .getAllByRole("cell")
        .map(({ textContent }) => textContent),
    ).toEqual(["1", "1", " missing", "·down"]);
    expect(table.getByRole("row", { name: /recall@1/ })).toHaveTextContent("1/10/1–");
    expect(within(screen.getByRole("list", { name: "Results legend" })).getAllByRole("listitem")).toHaveLength(1);
    expect(screen.getByText(/lexical similarity/)).toBeVisible();
  });

  it("searches for items similar to a clicked result", async () => {
    const { user, session } = await renderApp({ comparison: aComparison() });
    await user.click(await screen.findByRole("button", { name: "sharp kitchen knife" }));
    await user.click(await screen.findByRole("button", { name: /Larch trail shoe/ }));
    await user.click(await screen.findByRole("button", { name: "Find similar" }));
    expect(await screen.findByDisplayValue("similar to Larch trail shoe")).toBeVisible();
    await waitFor(() => expect(session.searches.at(-1)).toEqual(larch.embedding.values));
  });

  it("searches for items similar to a row of the rank table", async () => {
    const { user, session } = await renderApp({ comparison: aComparison() });
    await user.keyboard("u");
    await user.click(await screen.findByRole("button", { name: /Larch trail shoe.*similarity/ }));
    await user.click(await screen.findByRole("button", { name: "Find similar" }));
    expect(await screen.findByDisplayValue("similar to Larch trail shoe")).toBeVisible();
    await waitFor(() => expect(session.searches.at(-1)).toEqual(larch.embedding.values));
  });

  it("shows an error for an invalid query", async () => {
    const { user, session } = await renderApp();
    const field = await screen.findByRole("textbox", { name: "Search products" });
    await user.type(field, "!!!{Enter}");
    expect(field).toBeInvalid();
    expect(field).toHaveAccessibleDescription(/./);
    expect(session.searches).toEqual([]);
  });

  it("suggests a name for a colour that does not exist", async () => {
    const { user } = await renderApp({ frame: aFrame({ config: colourConfig }) });
    const field = await screen.findByRole("textbox", { name: "Search for a colour" });
    await user.type(field, "tomatto{Enter}");
    expect(field).toHaveAccessibleDescription(/No CSS colour is called "tomatto"\. Did you mean tomato/);
  });
});

describe("the events panel", () => {
  async function renderEvents(): ReturnType<typeof renderPanel> {
    const app = await renderPanel();
    act(() => app.store.getState().openPanel("events"));
    return app;
  }

  it("hides routine events by default, and counts omitted events", async () => {
    const { user, emit } = await renderEvents();
    await emit({ events: [done({ kind: "crash", replicaId: r1 }), acknowledged(1, 42)], eventsOmitted: 12 });
    const list = within(await screen.findByRole("list", { name: "Events, newest first" }));
    expect(list.getAllByRole("listitem").map(({ textContent }) => textContent)).toEqual([
      "6.000 sYou killed r1, leader of term 1",
    ]);
    await user.click(screen.getByRole("switch", { name: "Include acknowledgements and responses" }));
    expect(list.getAllByRole("listitem")).toHaveLength(2);
    expect(screen.getByText("12 older events were omitted.")).toBeVisible();
  });

  it("marks the playhead and scrolls to it after a seek, without taking focus", async () => {
    const { emit } = await renderEvents();
    const title = screen.getByRole("button", { name: "Events: switch panel" });
    act(() => title.focus());
    const crashes = [6, 7, 8].map((at) => done({ kind: "crash", replicaId: r1 }, seconds(at)));
    await emit({ events: crashes, virtualNow: seconds(9), extent: { end: seconds(9), lastSequence: 0, branch: 0 } });
    const list = within(await screen.findByRole("list", { name: "Events, newest first" }));
    expect(list.queryByText(/You are here/)).toBeNull();
    const body = screen.getByRole("region", { name: "Events panel" }).querySelector(".panel-body");
    if (body === null) throw new Error("The panel has no body.");
    Object.defineProperty(body, "clientHeight", { value: 100 });
    body.scrollTop = 300;
    const lastSequence = crashes[0]?.sequence ?? 0;
    // Without layout, the marker is measured at the top of the panel, so nothing scrolls.
    await emit({
      events: [],
      virtualNow: seconds(6.5),
      isPlaying: false,
      extent: { end: seconds(9), lastSequence, branch: 0 },
    });
    const told = () => list.getAllByRole("listitem").map(({ textContent }) => textContent?.slice(0, 24));
    expect(told()).toEqual([
      expect.stringMatching(/^Upcoming: 8.000 s/),
      expect.stringMatching(/^Upcoming: 7.000 s/),
      "You are here, at 6.500 s",
      expect.stringMatching(/^6.000 s/),
    ]);
    expect(title).toHaveFocus();
    await emit({ virtualNow: seconds(9), extent: { end: seconds(9), lastSequence: 0, branch: 0 } });
    expect(list.queryByText(/You are here/)).toBeNull();
    expect(body.scrollTop).toBe(0);
  });

  it("groups simultaneous lost writes into a row that opens their list", async () => {
    const { user, emit, store } = await renderEvents();
    const losses = Array.from({ length: 172 }, (_, n) => lost(1, 31 + n, seconds(62), n === 0 ? "p-001" : "my-1"));
    await emit({ events: [...losses, rolledBack(r1, 31, 202, seconds(62))] });
    const list = within(await screen.findByRole("list", { name: "Events, newest first" }));
    expect(list.getAllByRole("listitem")).toHaveLength(2);
    expect(list.getByText("172 acknowledged writes lost when r1 rolled back")).toBeVisible();
    expect(list.getAllByText("1:02.000")).toHaveLength(2);
    act(() => list.getByRole("button", { name: "List all lost writes" }).focus());
    await user.keyboard("{Enter}");
    expect(store.getState().dialog).toEqual({ kind: "writes", list: "lost" });
  });

  it("groups a replica's failed elections into a row that expands by keyboard", async () => {
    const { user, emit } = await renderEvents();
    const stands = (inTerm: number) =>
      replicaEvent(r3, { kind: "electionStarted", term: term(inTerm), preVote: false }, millis(6_000 + 200 * inTerm));
    await emit({ events: Array.from({ length: 41 }, (_, n) => stands(4 + n)) });
    const list = within(await screen.findByRole("list", { name: "Events, newest first" }));
    const fold = list.getByRole("button", {
      name: "r3 has stood for election 41 times without winning, and is now in term 44",
    });
    expect(list.getAllByRole("listitem")).toHaveLength(1);
    act(() => fold.focus());
    await user.keyboard("{Enter}");
    const single = within(list.getByRole("list", { name: /^Failed elections/ })).getAllByRole("listitem");
    expect(single).toHaveLength(41);
    expect(single[0]).toHaveTextContent("14.800 s r3 asks for votes in term 44");
    await emit({ events: [stands(45)] });
    expect(fold).toHaveAccessibleName("r3 has stood for election 42 times without winning, and is now in term 45");
    expect(fold).toHaveFocus();
  });
});

describe("the settings panel", () => {
  async function opened(parts: Parameters<typeof renderApp>[0] = {}) {
    const app = await renderPanel(parts);
    await openSettings(app, "Network latency", "Link settings", "Elections", "Reads and searches");
    const network = within(await screen.findByRole("region", { name: "Network latency" }));
    return { ...app, network };
  }

  it("applies a latency as it is typed", async () => {
    const { user, session, network } = await opened();
    const latency = network.getByRole("textbox", { name: "Latency" });
    await user.clear(latency);
    await user.type(latency, "4");
    expect(session.commands).toMatchObject([
      { kind: "setNetwork", quality: { latency: { kind: "uniform", low: millis(4), high: millis(9) } } },
    ]);
  });

  it("refuses a latency below zero beside the field and leaves the run untouched", async () => {
    const { user, session, network } = await opened();
    const latency = network.getByRole("textbox", { name: "Latency" });
    await user.clear(latency);
    await user.type(latency, "-5");
    expect(latency).toHaveAccessibleDescription(/^Not applied\. -5 is too small\. Latency must be a number from 0/);
    expect(session.commands).toEqual([]);
  });

  it.each(["{Enter}", "{Tab}"])("applies an election timeout below the heartbeat only after %s", async (key) => {
    const { user, session } = await opened();
    const shortest = screen.getByRole("textbox", { name: "Shortest timeout" });
    await user.clear(shortest);
    await user.type(shortest, "20");
    expect(shortest).toHaveAccessibleDescription(/^Not applied\. .* press Enter/);
    expect(session.commands).toEqual([]);
    await user.keyboard(key);
    expect(session.commands).toMatchObject([{ kind: "setTimings", electionTimeout: { min: millis(20) } }]);
    expect(shortest).toBeValid();
  });

  it("shows why the cluster rejected a value", async () => {
    const problem = { field: "latency", message: "A latency must not be below 0.1 ms." };
    const { user, network } = await opened({ answer: () => ({ isAccepted: false, problem }) });
    const loss = network.getByRole("textbox", { name: "Packet loss" });
    await user.clear(loss);
    await user.type(loss, "3");
    expect(await network.findByText("A latency must not be below 0.1 ms.")).toBeVisible();
  });

  it("chooses a policy, says what it costs, and shows its bound", async () => {
    const { user, session, emit } = await opened();
    await user.selectOptions(screen.getByRole("combobox", { name: "Read policy" }), "bounded");
    expect(session.commands).toEqual([{ kind: "setPolicy", readPolicy: "bounded", stalenessBound: millis(500) }]);
    await emit({ config: aConfig(3, { readPolicy: "bounded" }) });
    expect(screen.getByText(/Data is never older than the staleness bound/)).toBeVisible();
    expect(screen.getByRole("textbox", { name: "Staleness bound" })).toHaveValue("500");
  });

  it("overrides one direction of a link, and resets it", async () => {
    const { user, session, emit } = await opened();
    const link = within(screen.getByRole("region", { name: "Link settings" }));
    await user.selectOptions(link.getByRole("combobox", { name: "To" }), "r3");
    const loss = link.getByRole("textbox", { name: "Packet loss" });
    await user.clear(loss);
    await user.type(loss, "5");
    expect(session.commands).toMatchObject([{ kind: "setLink", from: r1, to: r3, quality: { loss: 0.05 } }]);
    const { network } = aConfig(3);
    await emit({
      config: { ...aConfig(3), network: { ...network, overrides: [{ from: r1, to: r3, quality: network.quality }] } },
    });
    await user.click(link.getByRole("button", { name: "Reset link" }));
    expect(session.commands.at(-1)).toEqual({ kind: "setLink", from: r1, to: r3, quality: undefined });
  });

  it("warns when the election timeouts are too close for the latency", async () => {
    const { emit } = await opened();
    const { network } = aConfig(3);
    const slow = { ...network.quality, latency: { kind: "constant" as const, value: millis(30) } };
    await emit({ config: { ...aConfig(3), network: { ...network, quality: slow } } });
    expect(screen.getByText(/expect split votes in about 18% of elections/)).toBeVisible();
  });
});
