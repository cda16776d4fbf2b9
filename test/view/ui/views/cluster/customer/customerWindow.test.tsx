// Tests the customer window, with its notes, narration and counters.

import { act, screen, waitFor, within } from "@testing-library/react";
import { beforeEach, describe, expect, it } from "vitest";
import { logIndex, term } from "../../../../../../src/base/ids.ts";
import { seconds } from "../../../../../../src/base/units.ts";
import type { Item } from "../../../../../../src/model/protocol/item.ts";
import type { JudgedNeighbour, SearchComparison } from "../../../../../../src/model/protocol/searchComparison.ts";
import { EMPTY_QUERY } from "../../../../../../src/view/store/uiState.ts";
import {
  aClient,
  aConfig,
  aFrame,
  aReplica,
  c1,
  c2,
  c3,
  cutsBetween,
  healthyTrio,
  leading,
  r1,
  r2,
  r3,
} from "../../../../../support/frames.ts";
import { mockDesktopViewport } from "../../../../../support/mockViewport.ts";
import { renderApp } from "../../../../../support/renderApp.tsx";

beforeEach(mockDesktopViewport);

function found(id: string, priceCents: number, index = 1): JudgedNeighbour {
  const payload = { kind: "product", name: id, description: "", category: "Jackets", priceCents } as const;
  const version = { term: term(1), logIndex: logIndex(index) };
  const embedding = { values: new Float32Array([1, 0]), digestLow: 0, digestHigh: 0 };
  const item: Item = { id, payload, embedding, version };
  return { id, score: 1, version, item };
}

/** r2 lacks the Downpour jacket, and has an old price of another one. */
function twoOnTheirWay(): SearchComparison {
  const truth = [
    found("Hearth jacket", 19_900),
    found("Downpour jacket", 17_900, 7),
    found("Cloudburst jacket", 20_590, 8),
  ];
  const behind = { entries: 2, queued: 2 };
  const old = [found("Hearth jacket", 19_900), found("Cloudburst jacket", 22_900), found("Ember jacket", 13_990)];
  const answer = { alive: true, vectorCount: 240 };
  return {
    at: seconds(5),
    k: 3,
    truth,
    answers: [
      { ...answer, replicaId: r1, neighbours: truth },
      { ...answer, replicaId: r2, neighbours: old, behind },
      { ...answer, replicaId: r3, neighbours: truth },
    ],
    standing: [...truth, found("Ember jacket", 13_990)].map(({ id, version, item: { payload } }) => ({
      ...{ id, version, payload, deleted: false, lost: false },
    })),
  };
}

const usual = {
  ...{ text: "warm jacket", label: "warm jacket", itemId: undefined },
  ...{ vector: new Float32Array([1, 0]), problem: undefined, isUsual: true },
};

const words = () => within(screen.getByRole("region", { name: "What happens" }));
const shopWindow = () => within(screen.getByRole("region", { name: "Client c2’s customer" }));

async function opened() {
  const page = await renderApp({ frame: healthyTrio, shows: "plain", comparison: twoOnTheirWay() });
  await page.user.keyboard("/");
  await waitFor(() => expect(shopWindow().getAllByRole("listitem")).toHaveLength(4));
  return page;
}

describe("the customer window", () => {
  it("opens on / with an example query, and closes on Escape", async () => {
    const { user, session, store } = await opened();
    const field = shopWindow().getByRole("textbox", { name: "Search products" });
    await waitFor(() => expect(field).toHaveFocus());
    expect(field).toHaveValue("warm jacket for rain");
    expect(session.searches).toHaveLength(1);
    await user.keyboard("{Escape}");
    expect(screen.queryByRole("region", { name: "Client c2’s customer" })).toBeNull();
    expect(store.getState().sheetOpen).toBe(false);
    expect(session.commands, "a look at a client is no part of the run").toEqual([]);
  });

  it("lets typing replace an example query that arrives after focus", async () => {
    const { user, store } = await opened();
    const example = store.getState().question;
    act(() => store.getState().ask(EMPTY_QUERY));
    act(() => store.getState().ask(example));
    await user.keyboard("tent");
    expect(shopWindow().getByRole("textbox")).toHaveValue("tent");
    await waitFor(() => expect(store.getState().question.text).toBe("tent"));
  });

  it("opens for the client that the story is about, and offers real-time speed", async () => {
    const groups = [
      [r1, c1],
      [r2, r3, c2, c3],
    ];
    const frame = { ...healthyTrio, groups, cuts: cutsBetween(groups), playing: true, playbackRate: 0.05 };
    const { user, session } = await renderApp({ frame, shows: "plain", comparison: twoOnTheirWay() });
    expect(words().getByText(/r1/, { selector: ".steps-sentence" })).toBeVisible();
    await user.keyboard("/");
    expect(await screen.findByRole("region", { name: "Client c1’s customer" })).toBeVisible();
    expect(await words().findByText("What happens to the next write?")).toBeVisible();
    await user.click(words().getByRole("button", { name: "Continue at real speed" }));
    await waitFor(async () => expect((await session.pull()).playbackRate).toBe(1));
  });

  it("annotates stale and missing products", async () => {
    await opened();
    expect(
      shopWindow()
        .getAllByRole("listitem")
        .map(({ textContent }) =>
          textContent
            ?.replace(/\. Search.*/, "")
            .replace(/\s+/g, " ")
            .trim(),
        ),
    ).toEqual([
      "Hearth jacket €199.00",
      "Downpour jacket not here yet",
      "Cloudburst jacket sees €229.00 now costs €205.90",
      "Ember jacket €139.90 instead of the Downpour jacket",
    ]);
    expect(words().getByRole("heading", { name: "2 writes are still on their way to r2." })).toBeVisible();
    expect(words().getByText("The customer sees stale results.")).toBeVisible();
  });

  it("says “nothing lost” only while the customer sees a right answer", async () => {
    const { user } = await opened();
    const counters = within(screen.getByRole("region", { name: "Acknowledged and lost writes" }));
    expect(counters.getByText("wrong result")).toBeVisible();
    expect(counters.queryByText("nothing lost")).toBeNull();
    await user.click(words().getByRole("button", { name: "Ask r1 instead" }));
    expect(words().getByRole("heading", { name: "r1’s results for this search are up to date." })).toBeVisible();
    expect(counters.queryByText("wrong result")).toBeNull();
    expect(counters.getByText("nothing lost")).toBeVisible();
  });

  it("reports when the alternative replica is down", async () => {
    const { user, store } = await opened();
    await user.click(words().getByRole("button", { name: "Ask r1 instead" }));
    const now = twoOnTheirWay();
    const answers = now.answers.map((answer) => (answer.replicaId === r1 ? { ...answer, alive: false } : answer));
    act(() => store.setState({ comparison: { ...now, answers } }));
    expect(words().getByRole("heading", { name: "r1 is down." })).toBeVisible();
    expect(words().getByRole("button", { name: "Ask r3 instead" })).toBeVisible();
  });

  it("offers one link to the full table when no replica is correct", async () => {
    const now = twoOnTheirWay();
    const neighbours = now.answers[1]?.neighbours ?? [];
    const comparison = { ...now, answers: now.answers.map((one) => ({ ...one, neighbours })) };
    const { user } = await renderApp({ frame: { ...healthyTrio, playing: true }, shows: "plain", comparison });
    await user.keyboard("/");
    const buttons = await words().findAllByRole("button", { name: /compare replicas’ results/i });
    expect(buttons.map(({ textContent }) => textContent)).toEqual(["Compare replicas’ results"]);
    for (const button of buttons) await user.click(button);
    expect(await screen.findByRole("dialog", { name: /^Results from every replica/ })).toBeVisible();
  });

  it("announces that the customer is waiting", async () => {
    const lastWrite = { term: term(1), logIndex: logIndex(99) };
    const frame = aFrame({
      config: aConfig(3, { readPolicy: "session" }),
      clients: [aClient(c1, r1), aClient(c2, r2, { lastWrite })],
    });
    const { store } = await renderApp({ frame, shows: "plain", comparison: twoOnTheirWay() });
    await act(async () => store.setState({ watched: { shop: c2 } }));
    await act(async () => store.getState().ask(usual));
    expect(await shopWindow().findByText("Waiting for r2…")).toBeVisible();
    expect(shopWindow().getByRole("status")).toHaveTextContent(/^Waiting for r2\.$/);
  });

  it("keeps typed text when the example query arrives late", async () => {
    const { user, store } = await opened();
    const field = shopWindow().getByRole("textbox");
    await user.clear(field);
    await user.type(field, "red");
    act(() => store.getState().ask(usual));
    expect(field).toHaveValue("red");
    await waitFor(() => expect(store.getState().question.text).toBe("red"));
  });

  it("searches for similar items when a product is clicked", async () => {
    const { user, session } = await opened();
    await user.click(shopWindow().getByRole("button", { name: /^Ember jacket/ }));
    expect(shopWindow().getByRole("textbox")).toHaveValue("similar to Ember jacket");
    await waitFor(() => expect(session.searches.at(-1)).toEqual(new Float32Array([1, 0])));
  });

  it("opens when a client is clicked, without focusing the field", async () => {
    const { user } = await renderApp({ frame: healthyTrio, shows: "plain", comparison: twoOnTheirWay() });
    await user.click(screen.getByRole("button", { name: /^client c3/ }));
    const shop = within(await screen.findByRole("region", { name: "Client c3’s customer" }));
    expect(shop.getByRole("textbox")).not.toHaveFocus();
    expect(screen.queryByRole("menu")).toBeNull();
  });

  it("opens the table of all replicas with U", async () => {
    const { user } = await opened();
    await user.keyboard("{Escape}u");
    const dialog = within(await screen.findByRole("dialog", { name: /^Results from every replica/ }));
    expect(await dialog.findByRole("table")).toBeVisible();
  });

  it("suggests another replica when the client gets no answer", async () => {
    const frame = aFrame({
      replicas: [aReplica(r1, { status: leading([r2, r3]) }), aReplica(r2, { alive: false }), aReplica(r3)],
      clients: [aClient(c1, r1), aClient(c2, r2)],
    });
    const { store } = await renderApp({ frame, shows: "plain", comparison: twoOnTheirWay() });
    await act(async () => store.setState({ watched: { shop: c2 } }));
    await act(async () => store.getState().ask({ ...store.getState().question, vector: new Float32Array([1, 0]) }));
    expect(await words().findByRole("heading", { name: "No replica is answering client c2." })).toBeVisible();
    expect(words().getByRole("button", { name: "Ask r1 instead" })).toBeVisible();
  });
});
