// What only screen readers hear: it speaks of what is there now, and falls silent with it.
import { act, render, screen, waitFor } from "@testing-library/react";
import type { ReactNode } from "react";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { type Micros, seconds } from "../../../src/base/units.ts";
import type { AskedSearch } from "../../../src/model/protocol/receipt.ts";
import type { SearchComparison } from "../../../src/model/protocol/searchComparison.ts";
import { FrameSource } from "../../../src/view/store/frameSource.ts";
import { NO_QUESTION, type TypedQuestion } from "../../../src/view/store/interfaceState.ts";
import { createViewStore, type ViewStore } from "../../../src/view/store/viewStore.ts";
import { AppContext } from "../../../src/view/ui/appContext.ts";
import { LiveRegion } from "../../../src/view/ui/notices/LiveRegion.tsx";
import { SpokenAnswers } from "../../../src/view/ui/panels/search/SpokenAnswers.tsx";
import "../../../src/view/ui/notices/tellTurns.ts";
import { FakeSession } from "../../support/fakeSession.ts";
import { c1, r1, r2 } from "../../support/frameBuilders.ts";
import { servicesHere } from "../../support/planHere.ts";
import { renderApp } from "../../support/renderApp.tsx";
import { done } from "../store/someEvents.ts";

function within(store: ViewStore, children: ReactNode) {
  const openComparison = () => {
    throw new Error("nothing is compared here");
  };
  const services = {
    session: new FakeSession({}),
    frames: new FrameSource(),
    store,
    openComparison,
    ...servicesHere,
  };
  return <AppContext value={services}>{children}</AppContext>;
}

const question = (label: string): TypedQuestion => ({
  ...NO_QUESTION,
  text: label,
  label,
  vector: Float32Array.of(1, 0),
});

function compared(at: Micros): SearchComparison {
  const answers = [{ replicaId: r1, alive: true, neighbours: [], vectorCount: 0 }];
  return { at, k: 5, truth: [], answers, standing: [] };
}

describe("the answers that are said aloud", () => {
  it("are those to the question that stands there, of the moment that they name", () => {
    const store = createViewStore();
    store.setState({ question: question("warm jacket") });
    const { rerender } = render(within(store, <SpokenAnswers comparison={compared(seconds(5))} />));
    const region = screen.getByRole("status");
    expect(region).toHaveTextContent("Answers to “warm jacket” at 5.000 s: r1 as the truth.");
    act(() => store.setState({ question: question("sharp knife") }));
    expect(region).toBeEmptyDOMElement();
    rerender(within(store, <SpokenAnswers comparison={compared(seconds(6))} />));
    expect(region).toHaveTextContent("Answers to “sharp knife” at 6.000 s: r1 as the truth.");
    act(() => store.setState(({ travelled }) => ({ travelled: { ...travelled, branch: travelled.branch + 1 } })));
    expect(region).toBeEmptyDOMElement();
  });
});

const answered: AskedSearch = {
  ...{
    requestId: 7,
    clientId: c1,
    k: 2,
    policy: "any",
    kind: "led",
    askedAt: seconds(5),
    outcome: "empty",
    sentTo: [r1],
  },
  ...{ coordinator: undefined, parts: [], wanted: 1, waitedFor: undefined, answeredBy: r1, appliedTo: undefined },
  ...{ latency: undefined, recall: undefined, neighbours: [], missing: [] },
};

describe("the live region", () => {
  beforeEach(() => vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] }));
  afterEach(() => vi.useRealTimers());

  /** A client's search has been answered, and that was said. */
  async function said() {
    const store = createViewStore();
    store.setState({ question: question("warm jacket") });
    const { container } = render(within(store, <LiveRegion />));
    store.setState({ searches: [answered] });
    act(() => vi.advanceTimersByTime(2_000));
    await waitFor(() => expect(container).toHaveTextContent("r1 answered with nothing."));
    return { store, container };
  }

  it.each([
    ["the search is closed", { question: NO_QUESTION }],
    ["another question takes its place", { question: question("sharp knife") }],
    ["another run is opened", { runId: 2 }],
  ])("falls silent at once when %s", async (_, change) => {
    const { store, container } = await said();
    act(() => store.setState(change));
    expect(container).toHaveTextContent(/^$/);
  });

  it("tells the headline and its question, and the events only to those who opened their list", async () => {
    const { store } = await renderApp({ shows: "plain" });
    const region = document.querySelector(".only-read[aria-live]");
    const turn = (replicaId: typeof r1) => {
      act(() => store.setState(({ feed }) => ({ feed: [...feed, done({ kind: "pause", replicaId })] })));
      act(() => vi.advanceTimersByTime(2_000));
    };
    turn(r1);
    const parts = [".steps-sentence", ".steps-reason", ".steps-question"];
    const shown = parts.flatMap((part) => document.querySelector(part)?.firstChild?.textContent ?? []);
    expect(shown).toHaveLength(3);
    expect(region?.textContent).toBe(shown.join(" "));
    act(() => store.getState().setPanel("events"));
    turn(r2);
    await waitFor(() => expect(region).toHaveTextContent(/paused r2/));
  });

  it("falls silent with the next pause when nothing more turns", async () => {
    const { container } = await said();
    act(() => vi.advanceTimersByTime(2_000));
    expect(container).toHaveTextContent(/^$/);
  });
});
