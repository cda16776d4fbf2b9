// Checks that screen reader announcements describe the current state, and are cleared when it changes.

import { act, render, screen, waitFor } from "@testing-library/react";
import type { ReactNode } from "react";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { type Micros, seconds } from "../../../../../src/base/units.ts";
import type { UserSearch } from "../../../../../src/model/protocol/requests/receipt.ts";
import type { SearchComparison } from "../../../../../src/model/protocol/search/searchComparison.ts";
import { EMPTY_QUERY, type SearchQuery } from "../../../../../src/view/store/search/searchState.ts";
import { createViewStore, type ViewStore } from "../../../../../src/view/store/viewStore.ts";
import { AppContext } from "../../../../../src/view/ui/shared/hooks/appContext.ts";
import { LiveRegion } from "../../../../../src/view/ui/shell/notices/LiveRegion.tsx";
import { ResultsAnnouncer } from "../../../../../src/view/ui/shell/panels/search/ResultsAnnouncer.tsx";
import "../../../../../src/view/ui/shell/notices/eventAnnouncements.ts";
import { connectRun } from "../../../../support/connectRun.ts";
import { FakeSession } from "../../../../support/fakeSession.ts";
import { c1, r1, r2 } from "../../../../support/frameBuilders.ts";
import { inlineServices } from "../../../../support/inlineServices.ts";
import { renderApp } from "../../../../support/renderApp.tsx";
import { done } from "../../../store/eventFixtures.ts";

function within(store: ViewStore, children: ReactNode) {
  const services = { ...connectRun(new FakeSession({}), store), ...inlineServices };
  return <AppContext value={services}>{children}</AppContext>;
}

const query = (label: string): SearchQuery => ({
  ...EMPTY_QUERY,
  text: label,
  label,
  vector: Float32Array.of(1, 0),
});

function compared(at: Micros): SearchComparison {
  const answers = [{ replicaId: r1, alive: true, neighbours: [], vectorCount: 0 }];
  return { at, k: 5, trueNearest: [], answers, latestItems: [] };
}

describe("announced search results", () => {
  it("belong to the current query and state their time", () => {
    const store = createViewStore();
    store.patchState({ query: query("warm jacket") });
    const answer = () => store.patchState((state) => ({ answeredQuery: state.query }));
    answer();
    const { rerender } = render(within(store, <ResultsAnnouncer comparison={compared(seconds(5))} />));
    const region = screen.getByRole("status");
    expect(region).toHaveTextContent("Results for “warm jacket” at 5.000 s: r1 correct.");
    act(() => store.patchState({ query: query("sharp knife") }));
    expect(region).toBeEmptyDOMElement();
    act(() => {
      answer();
      rerender(within(store, <ResultsAnnouncer comparison={compared(seconds(6))} />));
    });
    expect(region).toHaveTextContent("Results for “sharp knife” at 6.000 s: r1 correct.");
    act(() => store.patchState(({ extent }) => ({ extent: { ...extent, branch: extent.branch + 1 } })));
    expect(region).toBeEmptyDOMElement();
  });
});

const answered: UserSearch = {
  ...{
    requestId: 7,
    clientId: c1,
    k: 2,
    policy: "any",
    kind: "led",
    startedAt: seconds(5),
    outcome: "empty",
    sentTo: [r1],
  },
  ...{ coordinator: undefined, parts: [], quorumSize: 1, waitedFor: undefined, answeredBy: r1, appliedTo: undefined },
  ...{ latency: undefined, recall: undefined, neighbours: [], missing: [] },
};

describe("the live region", () => {
  beforeEach(() => vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] }));
  afterEach(() => vi.useRealTimers());

  /** Renders the live region, and waits for it to announce a search result. */
  async function said() {
    const store = createViewStore();
    store.patchState({ query: query("warm jacket") });
    const { container } = render(within(store, <LiveRegion />));
    store.patchState({ searches: [answered] });
    act(() => vi.advanceTimersByTime(2_000));
    await waitFor(() => expect(container).toHaveTextContent("r1 answered with nothing."));
    return { store, container };
  }

  it.each([
    ["the search is closed", { query: EMPTY_QUERY }],
    ["another query takes its place", { query: query("sharp knife") }],
    ["another run is opened", { runId: 2 }],
  ])("clears immediately when %s", async (_, change) => {
    const { store, container } = await said();
    act(() => store.patchState(change));
    expect(container).toHaveTextContent(/^$/);
  });

  it("announces the narration, and individual events only while the Events tab is open", async () => {
    const { store } = await renderApp({ shows: "plain" });
    const region = document.querySelector(".sr-only[aria-live]");
    const turn = (replicaId: typeof r1) => {
      act(() =>
        store.patchState(({ eventFeed }) => ({ eventFeed: [...eventFeed, done({ kind: "pause", replicaId })] })),
      );
      act(() => vi.advanceTimersByTime(2_000));
    };
    turn(r1);
    const parts = [".steps-sentence", ".steps-reason", ".steps-question"];
    const shown = parts.flatMap((part) => document.querySelector(part)?.firstChild?.textContent ?? []);
    expect(shown).toHaveLength(3);
    expect(region?.textContent).toBe(shown.join(" "));
    act(() => store.getState().openPanel("events"));
    turn(r2);
    await waitFor(() => expect(region).toHaveTextContent(/paused r2/));
  });

  it("clears on the next tick if nothing new happens", async () => {
    const { container } = await said();
    act(() => vi.advanceTimersByTime(2_000));
    expect(container).toHaveTextContent(/^$/);
  });
});
