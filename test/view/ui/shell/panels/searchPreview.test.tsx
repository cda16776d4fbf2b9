// Tests the search panel's preview, with its source line, tabs, notes and narration.

import { act, fireEvent, screen, waitFor, within } from "@testing-library/react";
import { beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { logIndex, term } from "../../../../../src/base/ids.ts";
import { seconds } from "../../../../../src/base/units.ts";
import { loadWordTable } from "../../../../../src/data/wordVectors/wordTable.ts";
import type { Item } from "../../../../../src/model/protocol/item.ts";
import type { JudgedNeighbour, SearchComparison } from "../../../../../src/model/protocol/search/searchComparison.ts";
import { createTextQuery } from "../../../../../src/view/controllers/search/searchQueries.ts";
import { EMPTY_QUERY } from "../../../../../src/view/store/search/searchState.ts";
import { compileInputs } from "../../../../support/compileInputs.ts";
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
} from "../../../../support/frames.ts";
import { mockDesktopViewport } from "../../../../support/mockViewport.ts";
import { renderApp } from "../../../../support/renderApp.tsx";
import { openPausedSession } from "../../../../support/runRoundTrip.ts";
import { getVerdict } from "../../../../support/toolbar.ts";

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
  const trueNearest = [
    found("Hearth jacket", 19_900),
    found("Downpour jacket", 17_900, 7),
    found("Cloudburst jacket", 20_590, 8),
  ];
  const lag = { entries: 2, queued: 2 };
  const old = [found("Hearth jacket", 19_900), found("Cloudburst jacket", 22_900), found("Ember jacket", 13_990)];
  const answer = { alive: true, vectorCount: 240 };
  return {
    at: seconds(5),
    k: 3,
    trueNearest,
    answers: [
      { ...answer, replicaId: r1, neighbours: trueNearest },
      { ...answer, replicaId: r2, neighbours: old, lag },
      { ...answer, replicaId: r3, neighbours: trueNearest },
    ],
    latestItems: [...trueNearest, found("Ember jacket", 13_990)].map(({ id, version, item: { payload } }) => ({
      ...{ id, version, payload, deleted: false, isLost: false },
    })),
  };
}

const usual = {
  ...{ text: "warm jacket", label: "warm jacket", itemId: undefined },
  ...{ vector: new Float32Array([1, 0]), problem: undefined, isExample: true },
};

const words = () => within(screen.getByRole("region", { name: "What happens" }));
const getPanel = () => within(screen.getByRole("region", { name: "Search panel" }));
const getSourceLine = () => getPanel().getByText(/^(Preview|Sent at .*):$/).parentElement;

async function opened() {
  const page = await renderApp({ frame: healthyTrio, shows: "plain", comparison: twoOnTheirWay() });
  await page.user.keyboard("/");
  await waitFor(() => expect(getPanel().getAllByRole("listitem")).toHaveLength(4));
  return page;
}

async function openRun(cluster: object, ...actions: readonly object[]) {
  await loadWordTable();
  const run = await openPausedSession(compileInputs({ cluster, workload: {}, actions }), seconds(2));
  onTestFinished(() => run.close());
  return run;
}

describe("the search preview", () => {
  it("opens on / with an example query, and closes on Escape", async () => {
    const { user, session, store } = await opened();
    const field = getPanel().getByRole("textbox", { name: "Search products" });
    await waitFor(() => expect(field).toHaveFocus());
    expect(field).toHaveValue("warm jacket for rain");
    expect(session.searches).toHaveLength(1);
    await user.keyboard("{Escape}");
    expect(screen.queryByRole("region", { name: "Search panel" })).toBeNull();
    expect(store.getState().panelMode).toBe("closed");
    expect(session.commands, "a look at a client is no part of the run").toEqual([]);
  });

  it("lets typing replace an example query that arrives after focus", async () => {
    const { user, store } = await opened();
    const example = store.getState().query;
    act(() => store.getState().chooseQuery(EMPTY_QUERY));
    act(() => store.getState().chooseQuery(example));
    await user.keyboard("tent");
    expect(getPanel().getByRole("textbox")).toHaveValue("tent");
    await waitFor(() => expect(store.getState().query.text).toBe("tent"));
  });

  it("opens for the client that the story is about, and offers real-time speed", async () => {
    const groups = [
      [r1, c1],
      [r2, r3, c2, c3],
    ];
    const frame = {
      ...healthyTrio,
      groups,
      disconnectedLinks: cutsBetween(groups),
      isPlaying: true,
      playbackRate: 0.05,
    };
    const { user, session } = await renderApp({ frame, shows: "plain", comparison: twoOnTheirWay() });
    expect(words().getByText(/r1/, { selector: ".steps-sentence" })).toBeVisible();
    await user.keyboard("/");
    await waitFor(() => expect(getSourceLine()).toHaveTextContent("client c1 would get this from r1."));
    expect(await words().findByText("What happens to the next write?")).toBeVisible();
    await user.click(words().getByRole("button", { name: "Continue at real speed" }));
    await waitFor(async () => expect((await session.pull()).playbackRate).toBe(1));
  });

  it("annotates stale and missing products", async () => {
    await opened();
    expect(
      getPanel()
        .getAllByRole("listitem")
        .map(({ textContent }) => textContent?.replace(/\s+/g, " ").trim()),
    ).toEqual([
      "Hearth jacket €199.00 similarity 1.00",
      "Downpour jacket similarity would be 1.00 missing here",
      "Cloudburst jacket similarity 1.00 sees €229.00 now €205.90",
      "Ember jacket €139.90 similarity 1.00 shown instead",
    ]);
    expect(words().getByRole("heading", { name: "r2 awaits 2 writes." })).toBeVisible();
    expect(words().getByText("The client sees stale results.")).toBeVisible();
  });

  it("says whether it shows a client's answer or a replica's own data", async () => {
    const { user, session } = await opened();
    expect(getSourceLine()).toHaveTextContent("Preview: client c2 would get this from r2.");
    await user.click(getPanel().getByRole("tab", { name: /^r1/ }));
    expect(getSourceLine()).toHaveTextContent("Preview: r1’s own data.");
    expect(words().getByRole("heading", { name: "r1’s results are correct." })).toBeVisible();
    await user.click(getPanel().getByRole("button", { name: "View as client c2" }));
    expect(getSourceLine()).toHaveTextContent("Preview: client c2 would get this from r2.");
    expect(session.commands).toEqual([]);
  });

  it("selects no tab for an answer that a leaderless coordinator merges", async () => {
    const run = await openRun({ mode: "leaderless", readQuorum: 2 });
    const { user } = await renderApp({ frame: await run.pull(), shows: "plain", comparison: twoOnTheirWay() });
    await user.keyboard("/");
    expect(await screen.findAllByRole("tab", { name: /^r\d/, selected: false })).toHaveLength(3);
    expect(getSourceLine()).toHaveTextContent("Preview: client c1 would get this from r1, which merges 2 answers.");
  });

  it("turns the verdict amber while it shows wrong results, unless a lesson hides the marks", async () => {
    const { store } = await opened();
    expect(getVerdict()).toHaveTextContent("stale data on r2");
    expect(getVerdict()).toHaveAttribute("data-state", "failed");
    act(() => store.patchState({ search: { page: "results", lesson: { hidesMarks: true } } }));
    expect(getVerdict()).toHaveAttribute("data-state", "intact");
  });

  it("shows a sent search with its time and without tabs", async () => {
    const run = await openRun({ leader: "r1" }, { at: "1s", do: "search", client: "c2", text: "warm jacket" });
    const { searches } = await run.pull();
    const { user, session, emit } = await opened();
    await emit({ virtualNow: seconds(1) });
    await user.click(getPanel().getByRole("button", { name: "Send from c2" }));
    await waitFor(() => expect(session.commands).toMatchObject([{ kind: "search", client: c2 }]));
    await emit({ virtualNow: seconds(2), searches });
    expect(getSourceLine()).toHaveTextContent(/^Sent at 1\.000 s: .*r2/);
    expect(getPanel().getByRole("list", { name: "Results" })).toBeVisible();
    expect(getPanel().queryByRole("tab")).toBeNull();
    await user.click(getPanel().getByRole("button", { name: "Back to the preview" }));
    expect(getPanel().getAllByRole("tab")).toHaveLength(3);
  });

  it("calls a write at risk before its rollback, and a sent search keeps that word afterwards", async () => {
    const run = await openRun(
      { mode: "async", leader: "r1" },
      {
        at: "2s",
        do: "partition",
        groups: [
          ["r1", "c1"],
          ["r2", "r3", "c2", "c3"],
        ],
      },
      { at: "2010ms", do: "write", client: "c1", id: "order", text: "teal kayak" },
      { at: "5s", do: "search", client: "c2", text: "teal kayak" },
      { at: "7s", do: "heal" },
    );
    await run.seek(seconds(6));
    const frame = await run.pull();
    const vector = assertDefined(createTextQuery(frame.config.workload, "teal kayak").vector, "a query");
    const comparison = await run.query("search", vector, 5);
    const { store, emit } = await renderApp({ frame, shows: "plain", comparison });
    const search = { page: "results" as const, clientId: c2, sent: { clientId: c2, label: "", at: seconds(5) } };
    act(() => store.patchState({ panel: "search", panelMode: "open", query: usual }));
    expect(await screen.findByRole("tab", { name: "r2 lacks 1 at risk" })).toBeVisible();
    const item = assertDefined(comparison.trueNearest[0], "the order").item;
    act(() => store.patchState({ search: { page: "options" } }));
    expect(await getPanel().findByRole("list", { name: "Differences" })).toHaveTextContent(
      "r2: 1 missing write at risk",
    );
    expect(getPanel().queryByText(/lost|permanent/)).toBeNull();
    act(() => store.getState().openResult(item));
    expect(
      await getPanel().findByText("The latest write of this item was acknowledged, but is at risk."),
    ).toBeVisible();
    expect(getPanel().queryByText(/lost/)).toBeNull();
    act(() => store.patchState({ search }));
    await waitFor(() => expect(getPanel().getByText("at risk")).toBeVisible());
    await run.seek(seconds(9));
    await emit(await run.pull());
    expect(store.getState().pendingLosses).toBe(0);
    expect(getPanel().getByText("at risk")).toBeVisible();
    for (const panelMode of ["closed", "open"] as const) act(() => store.patchState({ panelMode }));
    expect(await getPanel().findByText("at risk")).toBeVisible();
  });

  it("sends text that was typed just before the click", async () => {
    const { session } = await opened();
    fireEvent.change(getPanel().getByRole("textbox"), { target: { value: "tent" } });
    fireEvent.click(getPanel().getByRole("button", { name: "Send from c2" }));
    await waitFor(() => expect(session.commands).toMatchObject([{ kind: "search", text: "tent" }]));
  });

  it("shows the colour of the write that a wrong result waits for, as a protocol mark", async () => {
    const { store } = await opened();
    act(() => store.patchState({ showsProtocolMarks: true }));
    const colours = getPanel()
      .getAllByRole("listitem")
      .map((row) => within(row).queryByTitle("The write that this replica lacks")?.style.background);
    const termColour = expect.stringMatching(/^var\(--term-\d+\)$/);
    expect(colours).toEqual([undefined, termColour, termColour, undefined]);
  });

  it("gives each tab a verdict, except while a lesson hides the marks", async () => {
    const { store } = await opened();
    for (const name of ["r1 correct", "r2 2 stale", "r3 correct"])
      expect(getPanel().getByRole("tab", { name })).toBeVisible();
    act(() => store.patchState({ search: { page: "results" as const, clientId: c2, lesson: { hidesMarks: true } } }));
    for (const name of ["r1", "r2", "r3"]) expect(getPanel().getByRole("tab", { name })).toBeVisible();
    expect(getPanel().queryByText(/Downpour|sees/)).toBeNull();
  });

  it("reports when the chosen replica is down", async () => {
    const { user, store } = await opened();
    await user.click(getPanel().getByRole("tab", { name: /^r1/ }));
    const now = twoOnTheirWay();
    const answers = now.answers.map((answer) => (answer.replicaId === r1 ? { ...answer, alive: false } : answer));
    act(() => store.patchState({ comparison: { ...now, answers } }));
    expect(words().getByRole("heading", { name: "r1 is down." })).toBeVisible();
    expect(getPanel().getByRole("tab", { name: "r1 down", selected: true })).toBeVisible();
    expect(getPanel().getByRole("tab", { name: "r3 correct" })).toBeVisible();
  });

  it("offers one link to the full table when no replica is correct", async () => {
    const now = twoOnTheirWay();
    const neighbours = now.answers[1]?.neighbours ?? [];
    const comparison = { ...now, answers: now.answers.map((one) => ({ ...one, neighbours })) };
    const { user } = await renderApp({ frame: { ...healthyTrio, isPlaying: true }, shows: "plain", comparison });
    await user.keyboard("/");
    await user.click(await screen.findByRole("button", { name: "Ranks and options" }));
    expect(await getPanel().findByRole("table")).toBeVisible();
  });

  it("announces that the client is waiting", async () => {
    const lastWrite = { term: term(1), logIndex: logIndex(99) };
    const frame = aFrame({
      config: aConfig(3, { readPolicy: "session" }),
      clients: [aClient(c1, r1), aClient(c2, r2, { lastWrite })],
    });
    const { store } = await renderApp({ frame, shows: "plain", comparison: twoOnTheirWay() });
    await act(async () =>
      store.patchState({ panel: "search", panelMode: "open", search: { page: "results" as const, clientId: c2 } }),
    );
    await act(async () => store.getState().chooseQuery(usual));
    const line = await getPanel().findByText("client c2 would wait for r2.");
    expect(line).toBeVisible();
    expect(line.parentElement).toHaveAttribute("aria-live", "polite");
    expect(getPanel().queryByRole("list", { name: "Results" })).toBeNull();
  });

  it("keeps typed text when the example query arrives late", async () => {
    const { user, store } = await opened();
    const field = getPanel().getByRole("textbox");
    await user.clear(field);
    await user.type(field, "red");
    act(() => store.getState().chooseQuery(usual));
    expect(field).toHaveValue("red");
    await waitFor(() => expect(store.getState().query.text).toBe("red"));
  });

  it("searches for similar items from a product's page", async () => {
    const { user, session } = await opened();
    await user.click(getPanel().getByRole("button", { name: /^Ember jacket/ }));
    await user.click(await getPanel().findByRole("button", { name: "Find similar" }));
    expect(getPanel().getByRole("textbox")).toHaveValue("similar to Ember jacket");
    await waitFor(() => expect(session.searches.at(-1)).toEqual(new Float32Array([1, 0])));
  });

  it("opens when a client is clicked, without focusing the field", async () => {
    const { user } = await renderApp({ frame: healthyTrio, shows: "plain", comparison: twoOnTheirWay() });
    await user.click(screen.getByRole("button", { name: /^client c3/ }));
    await user.click(await screen.findByRole("menuitem", { name: "Preview its search" }));
    await waitFor(() => expect(getSourceLine()).toHaveTextContent("client c3 would get this from r3."));
    expect(getPanel().getByRole("textbox")).not.toHaveFocus();
    expect(screen.queryByRole("menu")).toBeNull();
  });

  it("opens the table of all replicas with U", async () => {
    const { user } = await opened();
    await user.keyboard("{Escape}u");
    expect(await getPanel().findByRole("table")).toBeVisible();
  });

  it("shows which replica is correct when the client gets no answer", async () => {
    const frame = aFrame({
      replicas: [aReplica(r1, { status: leading([r2, r3]) }), aReplica(r2, { alive: false }), aReplica(r3)],
      clients: [aClient(c1, r1), aClient(c2, r2)],
    });
    const { store } = await renderApp({ frame, shows: "plain", comparison: twoOnTheirWay() });
    await act(async () =>
      store.patchState({ panel: "search", panelMode: "open", search: { page: "results" as const, clientId: c2 } }),
    );
    await act(async () =>
      store.getState().chooseQuery({ ...store.getState().query, vector: new Float32Array([1, 0]) }),
    );
    expect(await words().findByRole("heading", { name: "No answer for client c2." })).toBeVisible();
    expect(getPanel().getByRole("tab", { name: "r1 correct" })).toBeVisible();
  });
});
