// Tests the views that show how replication affects search: the results table, the product page and the embedding map.

import { act, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { logIndex, type ReplicaId, term } from "../../../../../src/base/ids.ts";
import { millis, seconds } from "../../../../../src/base/units.ts";
import type { Frame } from "../../../../../src/model/protocol/frame.ts";
import type { Item } from "../../../../../src/model/protocol/item.ts";
import {
  type Holdings,
  REPLICA_ITEM_STATES,
  type ReplicaItemState,
} from "../../../../../src/model/protocol/replication/replicaContents.ts";
import type { ReplicaFrame } from "../../../../../src/model/protocol/replication/replicaFrame.ts";
import type { JudgedNeighbour, SearchComparison } from "../../../../../src/model/protocol/search/searchComparison.ts";
import { c1, cutsBetween, healthyTrio, r1, r2, r3 } from "../../../../support/frames.ts";
import { chooseView } from "../../../../support/menus.ts";
import { renderApp } from "../../../../support/renderApp.tsx";

function anItem(id: string, name: string, values: readonly number[]): Item {
  const payload = {
    kind: "product" as const,
    name,
    description: "For wet paths",
    category: "Shoes",
    priceCents: 9_990,
  };
  const embedding = { values: Float32Array.from(values), digestLow: 0, digestHigh: 0 };
  return { id, payload, embedding, version: { term: term(1), logIndex: logIndex(1) } };
}

const version = { term: term(1), logIndex: logIndex(1) };

const items = [
  anItem("p-1", "Larch trail shoe", [1, 0, 0]),
  anItem("p-2", "Fern road shoe", [0.9, 0.4, 0]),
  anItem("p-3", "Oak boot", [0.2, 0.9, 0.3]),
  anItem("p-4", "Tin cup", [0, 0.1, 1]),
];

function neighbours(...ids: readonly string[]): readonly JudgedNeighbour[] {
  return items
    .filter(({ id }) => ids.includes(id))
    .map((item) => ({ id: item.id, score: 1, version: item.version, item }));
}

function aComparison(): SearchComparison {
  const answer = { alive: true, vectorCount: 4 };
  return {
    at: seconds(5),
    k: 3,
    trueNearest: neighbours("p-1", "p-2", "p-3"),
    answers: [
      { ...answer, replicaId: r1, neighbours: neighbours("p-1", "p-2", "p-3") },
      { ...answer, replicaId: r2, neighbours: neighbours("p-1", "p-3", "p-4") },
      { ...answer, replicaId: r3, neighbours: neighbours("p-1", "p-2", "p-3") },
    ],
    latestItems: items.map(({ id, version }) => ({ id, version, deleted: id === "p-4", isLost: false })),
  };
}

function someHoldings(rows: Readonly<Record<number, readonly ReplicaItemState[]>>, down?: ReplicaId): Holdings {
  return {
    at: seconds(5),
    cursor: { epoch: 3, revision: 4 },
    size: items.length,
    updates: {
      positions: Uint32Array.from(items.keys()),
      ids: items.map(({ id }) => id),
      payloads: items.map(({ payload }) => payload),
      embeddings: Float32Array.from(items.flatMap(({ embedding }) => [...embedding.values])),
      dimension: 3,
      areReembedded: [],
    },
    acknowledgedStates: Uint8Array.from([1, 1, 1, 2]),
    replicas: [r1, r2, r3].map((replicaId) => {
      const own = rows[replicaId] ?? [];
      return {
        replicaId,
        alive: replicaId !== down,
        itemStates: Uint8Array.from(own, (holding) => REPLICA_ITEM_STATES.indexOf(holding)),
      };
    }),
  };
}

const split = someHoldings({
  1: ["held", "held", "held", "absent"],
  2: ["held", "missing", "outdated", "ghost"],
  3: ["held", "held", "held", "absent"],
});

async function searched() {
  const app = await renderApp({ comparison: aComparison(), items });
  await app.user.click(await screen.findByRole("button", { name: "sharp kitchen knife" }));
  await app.user.click(await screen.findByRole("button", { name: "Ranks and options" }));
  await screen.findByRole("table", { name: /Rank of each item/ });
  return app;
}

describe("search all replicas", () => {
  it("summarises each replica's differences, and can hide rows on which all agree", async () => {
    const { user } = await searched();
    const lines = within(screen.getByRole("list", { name: "Differences" })).getAllByRole("listitem");
    expect(lines.map(({ textContent }) => textContent)).toEqual([
      "r1: correct",
      "r2: 1 missing, 1 deleted",
      "r3: correct",
    ]);
    expect(screen.getByRole("row", { name: /Larch trail shoe/ })).toBeVisible();
    await user.click(screen.getByRole("checkbox", { name: "differences only" }));
    expect(screen.queryByRole("row", { name: /Larch trail shoe/ })).toBeNull();
    expect(screen.getByRole("row", { name: /Fern road shoe/ })).toBeVisible();
    expect(screen.getByText("2 rows are not shown: the running replicas agree on them.")).toBeVisible();
  });

  it("distinguishes a shift caused by a missing item from a change in rank", async () => {
    await searched();
    expect(
      within(screen.getByRole("list", { name: "Results legend" })).getByText(/shifted by a result above/),
    ).toBeVisible();
    expect(screen.queryByText(/moved in rank/)).toBeNull();
  });

  it("applies a valid k and rejects an invalid one", async () => {
    const { user, session, store } = await searched();
    const field = screen.getByRole("spinbutton", { name: /Number of results/ });
    const before = session.searches.length;
    await user.clear(field);
    expect(field).toHaveAttribute("aria-invalid", "true");
    await user.type(field, "50");
    expect(store.getState().searchK).toBe(50);
    await waitFor(() => expect(session.searches.length).toBeGreaterThan(before));
    await user.type(field, "0");
    expect(field).toHaveAttribute("aria-invalid", "true");
    expect(store.getState().searchK).toBe(50);
  });

  it("opens the table with U, and returns to the results", async () => {
    const { user } = await renderApp({ comparison: aComparison(), items, shows: "plain" });
    await user.keyboard("u");
    const panel = within(await screen.findByRole("region", { name: "Search panel" }));
    expect(await panel.findByRole("row", { name: /recall@3/ })).toBeVisible();
    await user.click(panel.getByRole("button", { name: "Back to the results" }));
    expect(panel.getByRole("list", { name: "Results" })).toBeVisible();
  });
});

describe("asking why", () => {
  it("closes any dialog that would cover the explanation", async () => {
    const { store } = await renderApp({ comparison: aComparison(), items });
    act(() => store.getState().openDialog({ kind: "partition" }));
    act(() => store.getState().askWhy({ kind: "unapplied", at: seconds(5), replicaId: r2, version, id: "p-2" }));
    expect(store.getState()).toMatchObject({ dialog: undefined, view: "both" });
    act(() => store.getState().openDialog({ kind: "partition" }));
    act(() => store.getState().askWhy(undefined));
    expect(store.getState().dialog).toEqual({ kind: "partition" });
  });
});

describe("searching as a client", () => {
  it("sends a search command and shows its result", async () => {
    const { user, session, emit } = await searched();
    const customer = within(await screen.findByRole("region", { name: "Search panel" }));
    expect(customer.getByText(/any replica may answer/, { selector: ".note" })).toBeVisible();
    await user.click(customer.getByRole("button", { name: "Send from c1" }));
    expect(session.commands.at(-1)).toMatchObject({ kind: "search", client: c1, k: 5 });
    await emit({
      searches: [
        {
          requestId: 9,
          clientId: c1,
          k: 5,
          policy: "quorum",
          kind: "led",
          startedAt: seconds(5),
          outcome: "answered",
          sentTo: [r1],
          coordinator: r1,
          parts: [r1, r3].map((replicaId) => ({ replicaId, lastLogVersion: version, applied: version })),
          quorumSize: 2,
          waitedFor: undefined,
          answeredBy: r3,
          appliedTo: version,
          latency: millis(31),
          recall: 0.8,
          neighbours: [{ id: "p-4", name: "Tin cup", score: 0.5, fault: "ghost" }],
          missing: [],
        },
      ],
    });
    expect(customer.getByText("Sent at 5.000 s:")).toBeVisible();
    expect(customer.getByText(/r3 answered with 1 neighbour after 31 ms/)).toBeVisible();
    expect(customer.getByText(/the first 2 to reply were r1 and r3/)).toBeVisible();
    expect(customer.getByRole("list", { name: "Results" })).toHaveTextContent(/Tin cup.*deleted/);
    await user.click(await screen.findByRole("button", { name: "Ranks and options" }));
    expect(customer.getByRole("list", { name: "Client searches, newest first" })).toHaveTextContent(
      /c1 at 5.000 s: .*r3 answered/,
    );
  });
});

describe("the product page", () => {
  it("shows recommendations under the read policy or from one stale replica", async () => {
    const { user } = await renderApp({ comparison: aComparison(), items });
    await user.keyboard("/");
    await user.click(await screen.findByRole("button", { name: /^Larch trail shoe/ }));
    const panel = screen.getByRole("region", { name: "Search panel" });
    expect(await within(panel).findByText(/recommends the correct items/)).toBeVisible();
    await user.selectOptions(within(panel).getByRole("combobox", { name: "Preview from" }), "r2 only");
    expect(within(panel).getByRole("status")).toHaveTextContent(/^Not correct\.$/);
    expect(within(panel).getByText(/r2 .*it still recommends Tin cup, which was deleted\./)).toBeVisible();
    const shelf = within(within(panel).getByRole("list", { name: "You might also like" }));
    expect(shelf.getAllByRole("listitem").map(({ textContent }) => textContent)).toEqual([
      expect.stringMatching(/Oak boot/),
      expect.stringMatching(/Tin cup.*deleted/),
      expect.stringMatching(/Fern road shoe.*not shown/),
    ]);
    await user.click(shelf.getByRole("button", { name: /Oak boot/ }));
    expect(await within(panel).findByRole("article", { name: "Oak boot" })).toBeVisible();
  });

  async function openedShop(change: Partial<Frame> = {}, frame = healthyTrio) {
    const app = await renderApp({ comparison: aComparison(), items, frame: { ...frame, ...change } });
    const asked = { items: 0 };
    const listed = app.session.answers.items;
    app.session.answers.items = () => {
      asked.items += 1;
      return listed();
    };
    act(() => app.store.getState().openResult(undefined));
    const panel = within(screen.getByRole("region", { name: "Search panel" }));
    await panel.findByRole("article");
    return { ...app, panel, asked };
  }

  it("keeps a clicked product selected even if it is deleted or unacknowledged", async () => {
    const { user, session, panel } = await openedShop();
    // The list comes from the ground truth, so it omits deleted items.
    session.itemsNow = items.slice(0, 3);
    await user.selectOptions(panel.getByRole("combobox", { name: "Preview from" }), "r2 only");
    await user.click(panel.getByRole("button", { name: /Tin cup/ }));
    expect(await panel.findByRole("article", { name: "Tin cup" })).toHaveTextContent("This item was deleted.");
    expect(session.searches.at(-1)).toEqual(Float32Array.from([0, 0.1, 1]));

    const comparison = aComparison();
    const fresh = anItem("my-1", "Lighthouse umbrella", [1, 1, 1]);
    session.comparison = {
      ...comparison,
      answers: comparison.answers.map((answer) => ({
        ...answer,
        neighbours: [{ id: fresh.id, score: 1, version, item: fresh }, ...answer.neighbours],
      })),
    };
    await user.selectOptions(panel.getByRole("combobox", { name: "Preview from" }), "r1 only");
    await user.click(panel.getByRole("combobox", { name: "Product" }));
    await user.selectOptions(panel.getByRole("combobox", { name: "Product" }), "Larch trail shoe");
    await user.click(await panel.findByRole("button", { name: /Lighthouse umbrella/ }));
    const article = await panel.findByRole("article", { name: "Lighthouse umbrella" });
    expect(article).toHaveTextContent("No write of this item has been acknowledged yet.");
  });

  it("reloads the product list when it is opened, but not on every poll", async () => {
    const { user, session, emit, panel, asked } = await openedShop();
    const before = asked.items;
    const searches = session.searches.length;
    await emit({ virtualNow: seconds(6) });
    await waitFor(() => expect(session.searches.length).toBeGreaterThan(searches));
    expect(asked.items).toBe(before);
    await user.click(panel.getByRole("combobox", { name: "Product" }));
    expect(asked.items).toBeGreaterThan(before);
  });

  it("does not call the answer wrong while the read policy makes the client wait", async () => {
    const config = {
      ...healthyTrio.config,
      cluster: { ...healthyTrio.config.cluster, readPolicy: "session" as const },
    };
    const lastWrite = { term: term(1), logIndex: logIndex(43) };
    const clients = healthyTrio.clients.map((client) => ({ ...client, lastWrite }));
    const { user, emit, panel } = await openedShop({ config, clients });
    // c2 reads from r2, which still has the deleted item and lacks c2's last write.
    await user.selectOptions(panel.getByRole("combobox", { name: "Preview from" }), "c2 (read policy)");
    expect(panel.getByRole("status")).toHaveTextContent(/^Must wait\.$/);
    expect(panel.getByText(/r2 has not applied c2’s own last write yet, so c2 waits/)).toBeVisible();
    expect(panel.queryByText("Tin cup", { selector: ".product-card .strong" })).toBeNull();
    // Once r2 has applied that write, it answers, and its answer is wrong.
    const applied = (replica: ReplicaFrame) => ({ ...replica, status: { ...replica.status, appliedTo: lastWrite } });
    await emit({ replicas: healthyTrio.replicas.map(applied) });
    expect(panel.getByRole("status")).toHaveTextContent(/^Not correct\.$/);
  });
});

describe("the map", () => {
  async function mapped(holdings = split) {
    const app = await renderApp({ comparison: aComparison(), items });
    app.session.holdingsNow = holdings;
    await chooseView(app.user, "Embedding map");
    await screen.findByRole("region", { name: "Embedding map" });
    await waitFor(() => expect(screen.queryByText(/Loading items/)).toBeNull());
    return app;
  }

  it("counts each replica's differences and shows partitions", async () => {
    const { emit } = await mapped();
    expect(screen.getByRole("img", { name: "Map of r2: 1 held, 1 stale, 1 missing, 1 deleted" })).toBeInTheDocument();
    expect(screen.getByRole("button", { name: "r2’s map: 3 stale" })).toBeVisible();
    expect(screen.getByRole("button", { name: "r1’s map: none stale" })).toBeVisible();
    expect(screen.queryByRole("img", { name: "Partition" })).toBeNull();
    await emit({ groups: [[r1], [r2, r3]], disconnectedLinks: cutsBetween([[r1], [r2, r3]]) });
    expect(screen.getByRole("img", { name: "Partition" })).toBeVisible();
    expect(screen.getByRole("list", { name: "Side 2 of the partition" })).toBeInTheDocument();
  });

  it("lists inconsistent items, and searches with a clicked one", async () => {
    const { user, store } = await mapped();
    const list = within(screen.getByRole("region", { name: "Items on the map" }));
    expect(list.getAllByRole("listitem").map(({ textContent }) => textContent)).toEqual([
      "Tin cupdeleted on r2",
      "Fern road shoemissing on r2",
      "Oak bootstale on r2",
    ]);
    await user.hover(list.getByRole("button", { name: /Oak boot/ }));
    expect(store.getState().pointedItem).toBe("p-3");
    await user.click(list.getByRole("button", { name: /Oak boot/ }));
    expect(store.getState()).toMatchObject({
      panel: "search",
      query: { itemId: "p-3", label: "similar to Oak boot" },
    });
  });

  it("enlarges one replica's map, and says when that replica is down", async () => {
    const { user, emit } = await mapped();
    const whose = within(screen.getByRole("group", { name: "Compact cluster" }));
    await user.click(whose.getByRole("button", { name: /^r1’s map/ }));
    expect(whose.getByRole("button", { name: /^r1’s map/ })).toHaveAttribute("aria-pressed", "true");
    expect(screen.getByText("No differences on r1.")).toBeVisible();
    await emit({
      replicas: healthyTrio.replicas.map((replica) =>
        replica.replicaId === r1 ? { ...replica, alive: false } : replica,
      ),
    });
    expect(screen.getByText("r1 is down, so it has nothing in memory.")).toBeVisible();
    expect(screen.getByText("r1 is not running.")).toBeVisible();
    // Removing r1 from the run clears the selection.
    await emit({ replicas: healthyTrio.replicas.filter(({ replicaId }) => replicaId !== r1) });
    expect(whose.queryAllByRole("button", { pressed: true })).toEqual([]);
    expect(screen.queryByText("r1 is not running.")).toBeNull();
  });

  it("selects a replica by digit, and names the nearest items to a typed query", async () => {
    const { user } = await mapped();
    const whose = within(screen.getByRole("group", { name: "Compact cluster" }));
    await user.keyboard("2");
    expect(whose.getByRole("button", { name: /^r2’s map/ })).toHaveAttribute("aria-pressed", "true");
    expect(screen.queryByRole("textbox", { name: "Text to place on the map" })).toBeNull();
    await user.click(screen.getByRole("button", { name: "Close the panel" }));
    const field = screen.getByRole("textbox", { name: "Text to place on the map" });
    await user.type(field, "shoe 1{Enter}");
    expect(whose.getByRole("button", { name: /^r2’s map/ })).toHaveAttribute("aria-pressed", "true");
    expect(await screen.findByText(/^Nearest: .*Fern road shoe/)).toBeInTheDocument();
    expect(screen.getByText(/Fern road shoe has not reached r2 yet\./)).toBeInTheDocument();
  });

  it("does not report consistency when every replica is down", async () => {
    const nobody = someHoldings({ 1: ["held"], 2: ["held"], 3: ["held"] });
    const { emit } = await mapped({
      ...nobody,
      replicas: nobody.replicas.map((replica) => ({ ...replica, alive: false })),
    });
    await emit({ replicas: healthyTrio.replicas.map((replica) => ({ ...replica, alive: false })) });
    expect(screen.getByText("No replica is running.")).toBeVisible();
    expect(screen.queryByText(/No differences/)).toBeNull();
  });

  it("opens the panel for a search, and restores focus when it closes", async () => {
    const { user, store } = await mapped();
    const list = within(screen.getByRole("region", { name: "Items on the map" }));
    act(() => store.getState().closePanel());
    await user.click(list.getByRole("button", { name: /Oak boot/ }));
    expect(store.getState()).toMatchObject({ panel: "search", panelMode: "open" });
    await user.click(screen.getByRole("button", { name: "Back to the cluster" }));
    await waitFor(() => expect(screen.getByRole("button", { name: "View: Cluster" })).toHaveFocus());
  });

  it("toggles with V, and shows an empty state without items", async () => {
    const { user } = await renderApp({ items: [] });
    await user.keyboard("v");
    expect(await screen.findByText(/Nothing is stored, so there is nothing to map/)).toBeVisible();
    await user.keyboard("v");
    expect(screen.queryByRole("region", { name: "Embedding map" })).toBeNull();
  });

  it("shows an error if loading fails", async () => {
    const app = await renderApp({ items });
    app.session.answers.holdings = () => Promise.reject(new Error("no answer"));
    await act(() => Promise.resolve(app.store.getState().openView("map")));
    expect(await screen.findByText("The map cannot be drawn: no answer")).toBeVisible();
  });
});
