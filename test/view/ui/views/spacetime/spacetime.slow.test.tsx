// Tests the message diagram and its "Why?" explanations, including those opened from search results.
import { act, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { logIndex, term } from "../../../../../src/base/ids.ts";
import { micros, millis, seconds } from "../../../../../src/base/units.ts";
import { datasetByName } from "../../../../../src/data/datasets/dataset.ts";
import { Timeline } from "../../../../../src/model/history/checkpointTimeline.ts";
import { explain } from "../../../../../src/model/history/explain.ts";
import { DEFAULT_CLUSTER, defaultRun } from "../../../../../src/model/protocol/config/defaults.ts";
import type { Chronicle } from "../../../../../src/model/protocol/events/chronicle.ts";
import type { SearchComparison } from "../../../../../src/model/protocol/search/searchComparison.ts";
import { r1, r2, r3 } from "../../../../support/frames.ts";
import { recordChronicle } from "../../../../support/recordChronicle.ts";
import { renderApp } from "../../../../support/renderApp.tsx";
import { lost } from "../../../store/eventFixtures.ts";
import "../../../../../src/view/ui/views/spacetime/Spacetime.tsx";

const config = { ...defaultRun(1), cluster: { ...DEFAULT_CLUSTER, initialLeader: r1 } };
const commands = [{ at: seconds(2), command: { kind: "crash", replicaId: r1 } }] as const;
const written = recordChronicle(new Timeline({ config, commands }, datasetByName("products")), {
  from: millis(1_900),
  to: millis(2_500),
  limit: 10_000,
});
const elected = assertDefined(
  written.events.find(({ facts }) => facts.some(({ fact }) => fact.kind === "becameLeader")),
  "an election",
);
const { explanation } = assertDefined(
  explain(written, { kind: "event", at: elected.at, event: elected.id }),
  "its reasons",
);

async function opened() {
  const app = await renderApp();
  const { runId, extent, counters } = await app.session.pull();
  const chronicle: Chronicle = { runId, branch: extent.branch, ...written };
  app.session.chronicleNow = chronicle;
  app.session.explanationNow = explanation;
  await app.emit({
    virtualNow: millis(2_450),
    extent: { ...extent, end: millis(2_450), lastSequence: 1_000 },
    counters: { ...counters, eventsProcessed: 1_000 },
    isPlaying: false,
  });
  return app;
}

const ELECTED = /r\d is elected leader in term \d+ with 2 votes/;

describe("the message diagram", () => {
  it("lists its steps, and none that is later than the playhead", async () => {
    const { user, emit } = await opened();
    await user.keyboard("d");
    const list = await screen.findByRole("list", { name: "Steps" });
    expect(list).toHaveTextContent(ELECTED);
    await emit({ virtualNow: micros(elected.at - 1) });
    await waitFor(() => expect(list).not.toHaveTextContent(ELECTED));
    expect(list).toHaveTextContent(/r\d sends “yes” to r\d/);
  });

  it("opens by key, moves between its rows by key and closes by button", async () => {
    const { user } = await opened();
    const button = screen.getByRole("button", { name: "View: Cluster" });
    await user.keyboard("d");
    const diagram = within(await screen.findByRole("region", { name: "Message diagram" }));
    expect(button).toHaveAccessibleName("View: Messages");
    const rows = within(await diagram.findByRole("list", { name: "Steps" })).getAllByRole("button");
    expect(rows.filter(({ tabIndex }) => tabIndex === 0)).toEqual(rows.slice(-1));
    act(() => rows.at(-1)?.focus());
    await user.keyboard("{Home}{ArrowDown}");
    expect(rows[1]).toHaveFocus();
    await user.click(diagram.getByRole("button", { name: "Close the diagram" }));
    expect(screen.queryByRole("region", { name: "Message diagram" })).toBeNull();
  });

  it("moves the playhead to a row and explains it", async () => {
    const { user, session } = await opened();
    await user.keyboard("d");
    const diagram = within(await screen.findByRole("region", { name: "Message diagram" }));
    await user.click(await diagram.findByRole("button", { name: ELECTED }));
    expect(session.sought.at(-1)).toEqual({ shard: 0, event: elected.id });
    await user.click(diagram.getByRole("button", { name: "Why?" }));
    expect(session.whyAsked).toEqual([{ kind: "event", at: elected.at, event: elected.id }]);
    const why = await diagram.findByRole("region", { name: "Why" });
    expect(why).toHaveTextContent(
      /became leader in term \d+, because r\d voted for it; r\d voted because r\d asked for votes/,
    );
    expect(within(why).getAllByRole("button", { name: /You killed r1/ })[0]).toBeVisible();
    expect(diagram.getByRole("button", { name: /^2\.000 s: You killed r1/ })).toHaveAttribute("data-cause");
    await user.click(within(why).getByRole("button", { name: "Close" }));
    expect(diagram.queryByRole("region", { name: "Why" })).toBeNull();
  });

  it("gives a selected heartbeat its own row, as a released link may ask", async () => {
    const { store } = await opened();
    const { id, at } = assertDefined(
      written.events.find(({ trigger }) => trigger.kind === "timer" && trigger.timer === "heartbeat"),
      "a round of heartbeats",
    );
    act(() => {
      store.getState().openView("both");
      store.getState().selectInSpacetime({ kind: "event", at, event: id });
    });
    expect(
      await screen.findByRole("button", { current: true, name: /r1 sends “heartbeat” to r2 and r3/ }),
    ).toBeVisible();
  });

  it("forgets an explanation and a selection when a branch undoes their event", async () => {
    const { store, emit } = await opened();
    const subject = { kind: "event", at: elected.at, event: elected.id } as const;
    act(() => {
      store.getState().askWhy(subject);
      store.getState().selectInSpacetime(subject);
    });
    await screen.findByRole("region", { name: "Why" });
    const { extent } = store.getState();
    const branchPoint = { at: seconds(2), sharedSequences: [0] };
    await emit({ virtualNow: seconds(2), extent: { ...extent, branch: extent.branch + 1, branchPoint } });
    expect(store.getState()).toMatchObject({ why: undefined, spacetimeSelection: undefined });
  });

  it("says when there is no explanation", async () => {
    const { session, store } = await opened();
    session.explanationNow = undefined;
    store.getState().askWhy({ kind: "message", at: micros(5), flight: 7 });
    const diagram = within(await screen.findByRole("region", { name: "Message diagram" }));
    expect(await diagram.findByText(/^No chain of events was found/)).toBeVisible();
  });

  it("explains why a search misses a neighbour", async () => {
    const version = { term: term(1), logIndex: logIndex(9) };
    const payload = {
      kind: "product",
      name: "Larch trail shoe",
      description: "",
      category: "Shoes",
      priceCents: 1,
    } as const;
    const embedding = { values: new Float32Array([1, 0]), digestLow: 0, digestHigh: 0 };
    const item = { id: "p-001", payload, embedding, version };
    const found = { id: item.id, score: 1, version, item };
    const answer = { alive: true, neighbours: [found], vectorCount: 1 };
    const comparison: SearchComparison = {
      at: seconds(5),
      k: 5,
      trueNearest: [found],
      answers: [
        { ...answer, replicaId: r1 },
        { ...answer, replicaId: r2 },
        { ...answer, replicaId: r3, neighbours: [] },
      ],
      latestItems: [{ id: item.id, version, deleted: false, isLost: false }],
    };
    const { user, session } = await renderApp({ comparison });
    session.explanationNow = explanation;
    await user.type(await screen.findByRole("textbox", { name: "Search products" }), "trail shoe{Enter}");
    await user.click(await screen.findByRole("button", { name: "Ranks and options" }));
    await user.click(await screen.findByRole("button", { name: "Why? The item is missing on r3" }));
    expect(await screen.findByRole("region", { name: "Why" })).toBeVisible();
    expect(session.whyAsked).toEqual([{ kind: "unapplied", at: seconds(5), replicaId: r3, version, id: "p-001" }]);
  });

  it("explains a lost write if its loss event is known", async () => {
    const payload = { kind: "colour", name: "Rust", hex: "#b7410e" } as const;
    const embedding = { values: new Float32Array([1, 0]), digestLow: 0, digestHigh: 0 };
    const found = (id: string, index: number) => {
      const version = { term: term(1), logIndex: logIndex(index) };
      return { id, score: 1, version, item: { id, payload, embedding, version } };
    };
    const [known, forgotten] = [found("p-001", 9), found("p-002", 10)];
    const trueNearest = [known, forgotten];
    const comparison: SearchComparison = {
      at: seconds(5),
      k: 5,
      trueNearest,
      answers: [{ replicaId: r1, alive: true, neighbours: [], vectorCount: 0 }],
      latestItems: trueNearest.map(({ id, version }) => ({ id, version, deleted: false, isLost: true })),
    };
    const { user, session, emit } = await renderApp({ comparison });
    session.explanationNow = explanation;
    const loss = lost(1, 9, seconds(4), "p-001");
    await emit({ events: [lost(1, 8, seconds(3), "p-001"), loss] });
    await user.type(await screen.findByRole("textbox", { name: "Search products" }), "rust{Enter}");
    await user.click(await screen.findByRole("button", { name: "Ranks and options" }));
    const [why, ...more] = await screen.findAllByRole("button", { name: "Why? The item is lost on r1" });
    expect(more).toEqual([]);
    await user.click(assertDefined(why, "the cell of the loss that is known"));
    expect(await screen.findByRole("region", { name: "Why" })).toBeVisible();
    expect(session.whyAsked).toEqual([{ kind: "outcome", at: seconds(4), sequence: loss.sequence }]);
  });

  it("offers no explanation when only the approximate index missed the item", async () => {
    const version = { term: term(1), logIndex: logIndex(9) };
    const payload = { kind: "colour", name: "Rust", hex: "#b7410e" } as const;
    const embedding = { values: new Float32Array([1, 0]), digestLow: 0, digestHigh: 0 };
    const found = { id: "c-1", score: 1, version, item: { id: "c-1", payload, embedding, version } };
    const comparison: SearchComparison = {
      at: seconds(5),
      k: 5,
      trueNearest: [found],
      answers: [
        { replicaId: r1, alive: true, neighbours: [found], vectorCount: 1 },
        { replicaId: r2, alive: true, neighbours: [], vectorCount: 1, unanswered: ["c-1"] },
      ],
      latestItems: [{ id: "c-1", version, deleted: false, isLost: false }],
    };
    const { user } = await renderApp({ comparison });
    await user.type(await screen.findByRole("textbox", { name: "Search products" }), "rust{Enter}");
    await user.click(await screen.findByRole("button", { name: "Ranks and options" }));
    const marks = await screen.findByRole("list", { name: "Results legend" });
    expect(marks).toHaveTextContent("missed by the search");
    expect(screen.queryByRole("button", { name: /^Why\?.* on r2/ })).not.toBeInTheDocument();
    expect(screen.queryByText(/replica catches up|Red problems/)).not.toBeInTheDocument();
  });
});
