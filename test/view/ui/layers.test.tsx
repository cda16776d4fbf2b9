// What lies over the page goes one thing at a time, with Escape and with a phone's Back; and single keys can be switched off.
import { act, screen, waitFor } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import { ZERO } from "../../../src/base/units.ts";
import type { ViewState } from "../../../src/view/store/viewStore.ts";
import { type BackWindow, listenToBack } from "../../../src/view/ui/backButton.ts";
import { closeTopmost } from "../../../src/view/ui/layers.ts";
import { sayLess } from "../../../src/view/ui/opened.ts";
import { r1 } from "../../support/frameBuilders.ts";
import { renderApp } from "../../support/renderApp.tsx";

/** What is open, the topmost last. */
function openIn({ overlays, picture, sheetOpen, footOpen }: ViewState): readonly string[] {
  return [
    ...(footOpen ? ["foot"] : []),
    ...(sheetOpen ? ["panel"] : []),
    ...(picture === "stage" ? [] : [picture]),
    ...overlays.map(() => "overlay"),
  ];
}

it("closes the topmost thing alone with Escape, out of a field too", async () => {
  const { user, store } = await renderApp();
  act(() => store.getState().showAll(false));
  act(() => store.setState({ footOpen: true, picture: "map" }));
  await user.keyboard("/");
  await waitFor(() => expect(screen.getByRole("textbox", { name: /^Search/ })).toHaveFocus());
  await user.click(screen.getByRole("button", { name: "Menu" }));
  await waitFor(() => expect(screen.getByRole("menu")).toBeVisible());
  expect(openIn(store.getState())).toEqual(["foot", "panel", "map", "overlay"]);
  await user.keyboard("{Escape}");
  await waitFor(() => expect(openIn(store.getState())).toEqual(["foot", "panel", "map"]));
  await user.click(screen.getByRole("textbox", { name: /^Search/ }));
  await user.keyboard("{Escape}");
  expect(openIn(store.getState())).toEqual(["foot", "panel"]);
  await user.keyboard("{Escape}");
  expect(openIn(store.getState())).toEqual(["foot"]);
  await user.keyboard("{Escape}");
  expect(openIn(store.getState())).toEqual([]);
});

it("ends the next step with Escape once nothing else is open, and brings it back when asked", async () => {
  const { user, store } = await renderApp({ shows: "plain" });
  act(() => store.getState().notify("Something."));
  await user.keyboard("{Escape}");
  expect(screen.queryByText("Something.")).toBeNull();
  expect(screen.getByRole("button", { name: /^Kill the leader K/ })).toBeVisible();
  await user.keyboard("{Escape}");
  expect(screen.queryByRole("button", { name: /^Kill the leader K/ })).toBeNull();
  expect(screen.getByRole("heading", { name: "Three servers keep the same data." })).toBeVisible();
  await user.click(screen.getByRole("button", { name: "What next?" }));
  expect(screen.getByRole("button", { name: /^Kill the leader K/ })).toBeVisible();
});

it("closes what lies over a presentation before that", async () => {
  const { services, store } = await renderApp({ shows: "plain" });
  act(() => store.setState({ presents: true }));
  // A presentation closes the panel as it begins.
  act(() => store.setState({ sheetOpen: true }));
  act(() => closeTopmost(services));
  expect(store.getState()).toMatchObject({ sheetOpen: false, presents: true });
  act(() => closeTopmost(services));
  expect(store.getState().presents).toBe(false);
});

/** A browser's history, which goes back a moment after it was asked to. */
function aWindow() {
  const entries: unknown[] = [{}];
  let listener: (() => void) | undefined;
  let isLeft = false;
  const go = (by: number) => {
    if (entries.length + by < 1) isLeft = true;
    else entries.splice(by);
    listener?.();
  };
  const target: BackWindow = {
    history: {
      get state() {
        return entries.at(-1);
      },
      pushState: (state) => void entries.push(state),
      go: (by = 0) => queueMicrotask(() => go(by)),
    },
    addEventListener: (_: string, heard: unknown) => {
      if (typeof heard === "function") listener = () => heard();
    },
    removeEventListener: () => undefined,
  };
  return { ...target, left: () => isLeft, back: () => go(-1) };
}

it("closes the topmost thing with Back, and leaves the page when nothing is open", async () => {
  const { services, store } = await renderApp();
  act(() => store.getState().showAll(false));
  const browser = aWindow();
  listenToBack(services, browser);
  act(() => store.getState().setPanel("write"));
  act(() => store.getState().openDialog({ kind: "keys" }));
  await screen.findByRole("dialog", { name: "Keys" });
  act(() => browser.back());
  await waitFor(() => expect(screen.queryByRole("dialog")).toBeNull());
  expect(store.getState().sheetOpen).toBe(true);
  act(() => browser.back());
  expect(store.getState().sheetOpen).toBe(false);
  // Something that was closed otherwise leaves no entry behind that Back would have to take away.
  act(() => store.getState().setPanel("write"));
  act(() => store.setState({ sheetOpen: false }));
  await waitFor(() => expect(browser.history.state).toEqual({}));
  expect(browser.left()).toBe(false);
  act(() => browser.back());
  expect(browser.left()).toBe(true);
});

it("has an entry for each open thing before Back, since browsers skip those that come after it", async () => {
  const { services, store } = await renderApp({ shows: "plain" });
  const browser = aWindow();
  listenToBack(services, browser);
  act(() => store.setState({ footOpen: true, sheetOpen: true }));
  // Neither takes a press of Back.
  act(() => store.getState().select({ kind: "replica", replicaId: r1 }));
  act(() => store.getState().notify("Something."));
  const added = vi.spyOn(browser.history, "pushState");
  act(() => browser.back());
  expect(openIn(store.getState())).toEqual(["foot"]);
  act(() => browser.back());
  expect(openIn(store.getState())).toEqual([]);
  expect(added).not.toHaveBeenCalled();
  expect(browser.left()).toBe(false);
});

it("returns with Back from an instant that is shown again", async () => {
  const { services, store } = await renderApp({ shows: "plain" });
  const browser = aWindow();
  listenToBack(services, browser);
  const lookBack = { verdict: "AcknowledgedWritesKept", at: ZERO, message: "", from: ZERO, wasPlaying: false } as const;
  act(() => store.setState({ lookBack }));
  act(() => browser.back());
  await waitFor(() => expect(store.getState().lookBack).toBeUndefined());
  expect(browser.left()).toBe(false);
});

it("has a switch for single keys in the sheet of keys and in the menu", async () => {
  const { user, session } = await renderApp();
  await user.keyboard("?");
  await waitFor(() => expect(screen.getByRole("dialog", { name: "Keys" })).toHaveFocus());
  await user.click(screen.getByRole("switch", { name: "Single keys" }));
  await user.keyboard("{Escape}");
  await waitFor(() => expect(screen.queryByRole("dialog")).toBeNull());
  await user.keyboard("k");
  expect(session.commands).toEqual([]);
  await user.click(screen.getByRole("button", { name: "Menu" }));
  const item = await screen.findByRole("menuitemcheckbox", { name: "Single keys" });
  expect(item).not.toBeChecked();
  await user.click(item);
  await user.keyboard("{Escape}");
  await waitFor(() => expect(screen.queryByRole("menu")).toBeNull());
  await user.keyboard("k");
  await waitFor(() => expect(session.commands).toHaveLength(1));
});

it("gives the focus back when the panel closes around it", async () => {
  const { user, store } = await renderApp();
  act(() => store.getState().showAll(false));
  const menu = screen.getByRole("button", { name: "Menu" });
  act(() => menu.focus());
  await user.keyboard("/");
  await waitFor(() => expect(screen.getByRole("textbox", { name: /^Search/ })).toHaveFocus());
  await user.keyboard("{Escape}");
  expect(menu).toHaveFocus();
});

it("says once to a browser with runs of before that it shows less, and how to see everything", async () => {
  const { user, store } = await renderApp();
  act(() => store.getState().showAll(false));
  localStorage.clear();
  const run = { id: "a", kind: "auto", name: "Seed 47", savedAt: 0, seed: 47, at: ZERO, actions: 0 } as const;
  const shelf = { list: async () => [run] };
  await act(() => sayLess(store, shelf));
  const told = "The page shows less now. I shows everything.";
  const isTold = () => screen.queryAllByText((_, element) => element?.textContent === told).length > 0;
  expect(isTold()).toBe(true);
  await user.click(screen.getByRole("button", { name: "I" }));
  expect(store.getState().showsAll).toBe(true);
  expect(isTold()).toBe(false);
  act(() => store.setState({ saysLess: false, showsAll: false }));
  await act(() => sayLess(store, shelf));
  expect(isTold()).toBe(false);
});
