// Tests focus management, key handling and screen reader announcements.

import { act, screen, waitFor, within } from "@testing-library/react";
import axe from "axe-core";
import { describe, expect, it } from "vitest";
import { term } from "../../../../src/base/ids.ts";
import { millis } from "../../../../src/base/units.ts";
import type { Receipt, UserSearch } from "../../../../src/model/protocol/requests/receipt.ts";
import { isKeyHandledByTarget } from "../../../../src/view/ui/shared/actions/keyboard.ts";
import { filterAnnounceableEvents } from "../../../../src/view/ui/shell/notices/LiveRegion.tsx";
import { describeFinishedRequests } from "../../../../src/view/ui/shell/notices/requestAnnouncements.ts";
import { c1, r1, r2, r3 } from "../../../support/frames.ts";
import { leaderlessTrouble } from "../../../support/leaderlessFrames.ts";
import { renderApp } from "../../../support/renderApp.tsx";
import { done, replicaEvent, worldEvent } from "../../store/eventFixtures.ts";

const menuButton = () => screen.getByRole("button", { name: "Menu" });

describe("a menu opened by keyboard", () => {
  it("focuses its first item, and restores focus when it closes", async () => {
    const { user } = await renderApp();
    expect(menuButton()).toHaveAttribute("aria-expanded", "false");
    act(() => menuButton().focus());
    await user.keyboard("{Enter}");
    await waitFor(() => expect(screen.getByRole("menuitem", { name: /^Commands/ })).toHaveFocus());
    await user.keyboard("{ArrowDown}");
    await waitFor(() => expect(screen.getByRole("menuitem", { name: /^Share/ })).toHaveFocus());
    await user.keyboard("{Escape}");
    await waitFor(() => expect(menuButton()).toHaveFocus());
    expect(menuButton()).toHaveAttribute("aria-expanded", "false");
  });

  it("blocks global shortcuts while it is still loading", async () => {
    const { user, session } = await renderApp();
    act(() => menuButton().focus());
    // Simulate the moment between the key press and the menu appearing.
    menuButton().setAttribute("aria-expanded", "true");
    await user.keyboard("k");
    expect(session.commands).toEqual([]);
    menuButton().setAttribute("aria-expanded", "false");
    await user.keyboard("k");
    await waitFor(() => expect(session.commands).toHaveLength(1));
  });

  it("unblocks shortcuts as soon as it starts to fade out", () => {
    const list = document.createElement("div");
    list.setAttribute("role", "dialog");
    const choice = list.appendChild(document.createElement("button"));
    expect(isKeyHandledByTarget(choice, "/", true)).toBe(true);
    list.setAttribute("data-closed", "");
    expect(isKeyHandledByTarget(choice, "/", true)).toBe(false);
  });

  it("sets aria-expanded on the replica that opened it", async () => {
    const { user } = await renderApp();
    const figure = screen.getByRole("button", { name: /^replica r3/ });
    expect(figure).toHaveAttribute("aria-expanded", "false");
    act(() => figure.focus());
    await user.keyboard("{Enter}");
    await waitFor(() => expect(screen.getByRole("menuitem", { name: "Kill" })).toHaveFocus());
    expect(figure).toHaveAttribute("aria-expanded", "true");
    await user.keyboard("{Escape}");
    await waitFor(() => expect(figure).toHaveAttribute("aria-expanded", "false"));
  });
});

describe("a view that replaces another", () => {
  it("returns focus to its opener or to the next-step button", async () => {
    const { user, store } = await renderApp({ shows: "plain", frame: leaderlessTrouble });
    act(() => menuButton().focus());
    act(() => store.getState().openView("map"));
    const tool = await screen.findByRole("button", { name: "Zoom in" });
    act(() => tool.focus());
    await user.keyboard("{Escape}");
    await waitFor(() => expect(menuButton()).toHaveFocus());
    act(() => document.querySelector<HTMLElement>(".steps-button")?.focus());
    act(() => store.getState().openView("rules"));
    await waitFor(() => expect(screen.getByRole("region", { name: "Conflict resolution" })).toHaveFocus());
    await user.keyboard("{Escape}");
    await waitFor(() => expect(document.querySelector(".steps-button")).toHaveFocus());
  });
});

describe("a toolbar", () => {
  it("is a single tab stop, navigated with the arrow keys", async () => {
    const { user } = await renderApp();
    await user.keyboard("d");
    const bar = await screen.findByRole("toolbar", { name: "Message diagram" });
    const stops = () =>
      within(bar)
        .getAllByRole("button")
        .filter(({ tabIndex }) => tabIndex === 0);
    await waitFor(() => expect(stops()).toHaveLength(1));
    act(() => stops()[0]?.focus());
    await user.keyboard("{Enter}{ArrowRight}");
    const zoom = within(bar).getByRole("button", { name: "Zoom out" });
    expect(zoom).toHaveFocus();
    expect(stops()).toEqual([zoom]);
  });
});

describe("the page header", () => {
  it("has no axe violations", async () => {
    await renderApp();
    const found = await axe.run(screen.getByRole("banner"), { rules: { "color-contrast": { enabled: false } } });
    expect(found.violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(" ")}`)).toEqual([]);
  });
});

describe("the screen reader announcer", () => {
  it("reports repeated failed elections once, until another key event", () => {
    const asks = (inTerm: number) => replicaEvent(r3, { kind: "electionStarted", term: term(inTerm), preVote: false });
    const told = new Set([r2]);
    expect(filterAnnounceableEvents([asks(2), asks(3)], told)).toHaveLength(1);
    expect(filterAnnounceableEvents([asks(4)], told)).toEqual([]);
    const healed = done({ kind: "heal" });
    expect(filterAnnounceableEvents([healed, asks(5)], told)).toHaveLength(2);
  });

  it("reports the outcome of each user write and search once", () => {
    const receipt: Receipt = {
      requestId: 7,
      clientId: c1,
      operation: { kind: "delete", id: "p-001" },
      startedAt: millis(100),
      outcome: "pending",
      redirects: 0,
      version: undefined,
      storedOn: [],
      rolledBack: [],
      latency: undefined,
    };
    const search: UserSearch = {
      requestId: 8,
      clientId: c1,
      k: 5,
      policy: "any",
      kind: "led",
      startedAt: millis(100),
      outcome: "pending",
      sentTo: [r1],
      coordinator: undefined,
      parts: [],
      quorumSize: 1,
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
    expect(describeFinishedRequests(before, before)).toEqual([]);
    expect(describeFinishedRequests(before, after)).toEqual([
      "c1 deletes p-001: acknowledged after 26 ms",
      "r1 answered with nothing",
    ]);
    expect(describeFinishedRequests(after, after)).toEqual([]);
    const answered = { ...search, outcome: "answered", answeredBy: r1, recall: 1 } as const;
    const [told] = describeFinishedRequests(before, { receipts: [receipt], searches: [answered] });
    expect(told).toMatch(/^r1 answered .*: Correct: recall 100% at the time of the search$/);
  });

  it("skips violations of properties that were not guaranteed", () => {
    const [unpromised, promised] = [false, true].map((promised) =>
      worldEvent({ kind: "verdictBroken", name: "StateMachineSafety", promised, message: "r1 applied another entry." }),
    );
    const turns = [unpromised, promised].filter((event) => event !== undefined);
    expect(filterAnnounceableEvents(turns, new Set())).toEqual([promised]);
  });
});
