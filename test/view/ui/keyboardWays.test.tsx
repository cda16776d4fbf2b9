// What people without a pointer, or without a picture, rely on: where the focus goes, which key is whose, what is said aloud.

import { act, screen, waitFor, within } from "@testing-library/react";
import axe from "axe-core";
import { describe, expect, it } from "vitest";
import { term } from "../../../src/base/ids.ts";
import { millis } from "../../../src/base/units.ts";
import type { AskedSearch, Receipt } from "../../../src/model/protocol/receipt.ts";
import { isTaken } from "../../../src/view/ui/keyboard.ts";
import { newsOf } from "../../../src/view/ui/notices/LiveRegion.tsx";
import { requestNews } from "../../../src/view/ui/notices/ownNews.ts";
import { c1, r1, r2, r3 } from "../../support/frames.ts";
import { renderApp } from "../../support/renderApp.tsx";
import { done, replicaEvent, worldEvent } from "../store/someEvents.ts";

const menuButton = () => screen.getByRole("button", { name: "Menu" });

describe("a menu opened by key", () => {
  it("begins at its first item, says that it is open, and gives the focus back", async () => {
    const { user } = await renderApp();
    expect(menuButton()).toHaveAttribute("aria-expanded", "false");
    act(() => menuButton().focus());
    await user.keyboard("{Enter}");
    await waitFor(() => expect(screen.getByRole("menuitem", { name: /^Kill the leader/ })).toHaveFocus());
    await user.keyboard("{ArrowDown}");
    await waitFor(() => expect(screen.getByRole("menuitem", { name: /^Cut the network/ })).toHaveFocus());
    await user.keyboard("{Escape}");
    await waitFor(() => expect(menuButton()).toHaveFocus());
    expect(menuButton()).toHaveAttribute("aria-expanded", "false");
  });

  it("has the keys already while it is being loaded", async () => {
    const { user, session } = await renderApp();
    act(() => menuButton().focus());
    // As it stands between the press and the menu.
    menuButton().setAttribute("aria-expanded", "true");
    await user.keyboard("k");
    expect(session.commands).toEqual([]);
    menuButton().setAttribute("aria-expanded", "false");
    await user.keyboard("k");
    await waitFor(() => expect(session.commands).toHaveLength(1));
  });

  it("gives the keys back as soon as it closes, though it is still fading away", () => {
    const list = document.createElement("div");
    list.setAttribute("role", "dialog");
    const choice = list.appendChild(document.createElement("button"));
    expect(isTaken(choice, "/", true)).toBe(true);
    list.setAttribute("data-closed", "");
    expect(isTaken(choice, "/", true)).toBe(false);
  });

  it("of a replica says on its figure that it is open", async () => {
    const { user } = await renderApp();
    const figure = screen.getByRole("button", { name: /^server r3/ });
    expect(figure).toHaveAttribute("aria-expanded", "false");
    act(() => figure.focus());
    await user.keyboard("{Enter}");
    await waitFor(() => expect(screen.getByRole("menuitem", { name: "Kill" })).toHaveFocus());
    expect(figure).toHaveAttribute("aria-expanded", "true");
    await user.keyboard("{Escape}");
    await waitFor(() => expect(figure).toHaveAttribute("aria-expanded", "false"));
  });
});

describe("a part that takes the place of another", () => {
  it("gives the focus back when it is closed: to what opened it, or to the next step", async () => {
    const { user, store } = await renderApp({ shows: "plain" });
    act(() => menuButton().focus());
    act(() => store.getState().showPicture("map"));
    const tool = await screen.findByRole("button", { name: "Zoom in" });
    act(() => tool.focus());
    await user.keyboard("{Escape}");
    await waitFor(() => expect(menuButton()).toHaveFocus());
    act(() => document.querySelector<HTMLElement>(".steps-button")?.focus());
    act(() => store.getState().showPicture("rules"));
    await waitFor(() => expect(screen.getByRole("region", { name: "Which text stays" })).toHaveFocus());
    await user.keyboard("{Escape}");
    await waitFor(() => expect(document.querySelector(".steps-button")).toHaveFocus());
  });
});

describe("a toolbar", () => {
  it("is one stop of the Tab key, and arrow keys reach all of it", async () => {
    const { user } = await renderApp();
    await user.keyboard("d");
    const bar = await screen.findByRole("toolbar", { name: "Space-time diagram" });
    const stops = () =>
      within(bar)
        .getAllByRole("button")
        .filter(({ tabIndex }) => tabIndex === 0);
    await waitFor(() => expect(stops()).toHaveLength(1));
    act(() => stops()[0]?.focus());
    await user.keyboard("{ArrowRight}{ArrowRight}");
    const zoom = within(bar).getByRole("button", { name: "Zoom out" });
    expect(zoom).toHaveFocus();
    expect(stops()).toEqual([zoom]);
  });
});

describe("the bar", () => {
  it("has no fault that a checker finds", async () => {
    await renderApp();
    const found = await axe.run(screen.getByRole("banner"), { rules: { "color-contrast": { enabled: false } } });
    expect(found.violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(" ")}`)).toEqual([]);
  });
});

describe("what is said aloud", () => {
  it("tells an election that is held in vain once, until something else turns the story", () => {
    const asks = (inTerm: number) => replicaEvent(r3, { kind: "electionStarted", term: term(inTerm), preVote: false });
    const told = new Set([r2]);
    expect(newsOf([asks(2), asks(3)], told)).toHaveLength(1);
    expect(newsOf([asks(4)], told)).toEqual([]);
    const healed = done({ kind: "heal" });
    expect(newsOf([healed, asks(5)], told)).toHaveLength(2);
  });

  it("tells what became of one's own write and search, once each", () => {
    const receipt: Receipt = {
      requestId: 7,
      clientId: c1,
      operation: { kind: "delete", id: "p-001" },
      askedAt: millis(100),
      outcome: "pending",
      redirects: 0,
      version: undefined,
      copies: [],
      rolledBack: [],
      latency: undefined,
    };
    const search: AskedSearch = {
      requestId: 8,
      clientId: c1,
      k: 5,
      policy: "any",
      kind: "led",
      askedAt: millis(100),
      outcome: "pending",
      sentTo: [r1],
      coordinator: undefined,
      parts: [],
      wanted: 1,
      waitedFor: undefined,
      answeredBy: undefined,
      appliedTo: undefined,
      latency: undefined,
      recall: undefined,
      neighbours: [],
      missing: [],
    };
    const before = { receipts: [receipt], searches: [search] };
    const after = {
      receipts: [{ ...receipt, outcome: "acknowledged", latency: millis(26) } as const],
      searches: [{ ...search, outcome: "empty", answeredBy: r1 } as const],
    };
    expect(requestNews(before, before)).toEqual([]);
    expect(requestNews(before, after)).toEqual([
      "c1 deletes p-001: acknowledged after 26 ms",
      "r1 answered with nothing",
    ]);
    expect(requestNews(after, after)).toEqual([]);
    const answered = { ...search, outcome: "answered", answeredBy: r1, recall: 1 } as const;
    const [told] = requestNews(before, { receipts: [receipt], searches: [answered] });
    expect(told).toMatch(/^r1 answered .*: Right: recall 100 % .*asked$/);
  });

  it("leaves out what nobody promised, which is told by what it cost", () => {
    const [unpromised, promised] = [false, true].map((promised) =>
      worldEvent({ kind: "verdictBroken", name: "StateMachineSafety", promised, message: "r1 applied another entry." }),
    );
    const turns = [unpromised, promised].filter((event) => event !== undefined);
    expect(newsOf(turns, new Set())).toEqual([promised]);
  });
});
