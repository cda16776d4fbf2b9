// Tests closing overlays one at a time with Escape, and turning off single-key shortcuts.
import { act, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import type { ViewState } from "../../../../../src/view/store/viewStore.ts";
import { closeTopmostLayer } from "../../../../../src/view/ui/shared/actions/dismissibleLayers.ts";
import { chooseFromMainMenu } from "../../../../support/menus.ts";
import { renderApp } from "../../../../support/renderApp.tsx";

function openIn({ overlays, view, panelMode, isTimelineOpen }: ViewState): readonly string[] {
  return [
    ...(isTimelineOpen ? ["foot"] : []),
    ...(panelMode !== "closed" ? ["panel"] : []),
    ...(view === "stage" ? [] : [view]),
    ...overlays.map(() => "overlay"),
  ];
}

it("closes only the last thing opened on Escape, even from a text field", async () => {
  const { user, store } = await renderApp({ shows: "plain" });
  act(() => store.patchState({ isTimelineOpen: true, view: "map" }));
  await user.keyboard("/");
  await waitFor(() => expect(screen.getByRole("textbox", { name: /^Search/ })).toHaveFocus());
  await user.click(screen.getByRole("button", { name: "Menu" }));
  await waitFor(() => expect(screen.getByRole("menu")).toBeVisible());
  expect(openIn(store.getState())).toEqual(["foot", "panel", "map", "overlay"]);
  await user.keyboard("{Escape}");
  await waitFor(() => expect(openIn(store.getState())).toEqual(["foot", "panel", "map"]));
  await user.click(screen.getByRole("textbox", { name: /^Search/ }));
  await user.keyboard("{Escape}");
  expect(openIn(store.getState())).toEqual(["foot", "map"]);
  await user.keyboard("{Escape}");
  expect(openIn(store.getState())).toEqual(["foot"]);
  await user.keyboard("{Escape}");
  expect(openIn(store.getState())).toEqual([]);
});

it("hides the next-step button on Escape once nothing else is open, and can restore it", async () => {
  const { user, store } = await renderApp({ shows: "plain" });
  act(() => store.getState().notify("Something."));
  await user.keyboard("{Escape}");
  expect(screen.queryByText("Something.")).toBeNull();
  expect(screen.getByRole("button", { name: /^Kill the leader K/ })).toBeVisible();
  await user.keyboard("{Escape}");
  expect(screen.queryByRole("button", { name: /^Kill the leader K/ })).toBeNull();
  expect(screen.getByRole("heading", { name: "Three replicas hold the same vectors." })).toBeVisible();
  await user.click(screen.getByRole("button", { name: "What next?" }));
  expect(screen.getByRole("button", { name: /^Kill the leader K/ })).toBeVisible();
});

it("closes overlays before leaving a presentation", async () => {
  const { services, store } = await renderApp({ shows: "plain" });
  act(() => store.getState().startPresenting());
  // A presentation closes the panel as it begins.
  act(() => store.patchState({ panelMode: "open" }));
  act(() => closeTopmostLayer(services));
  expect(store.getState()).toMatchObject({ panelMode: "closed", isPresenting: true });
  act(() => closeTopmostLayer(services));
  expect(store.getState().isPresenting).toBe(false);
});

it("presents the open view, and ends the presentation with F or Escape", async () => {
  const { user, store } = await renderApp({ shows: "plain" });
  act(() => store.getState().openView("logs"));
  for (const key of ["f", "{Escape}"]) {
    await user.keyboard("f");
    await waitFor(() => expect(document.documentElement).toHaveAttribute("data-projector"));
    expect(store.getState().view).toBe("logs");
    await user.keyboard(key);
    expect(store.getState()).toMatchObject({ isPresenting: false, view: "logs" });
  }
});

it("toggles single-key shortcuts from the help dialog and the menu", async () => {
  const { user, session } = await renderApp();
  await user.keyboard("?");
  await waitFor(() => expect(screen.getByRole("dialog", { name: "Keyboard shortcuts" })).toHaveFocus());
  await user.click(screen.getByRole("switch", { name: "Single-key shortcuts" }));
  await user.keyboard("{Escape}");
  await waitFor(() => expect(screen.queryByRole("dialog")).toBeNull());
  await user.keyboard("k");
  expect(session.commands).toEqual([]);
  await chooseFromMainMenu(user, "Glossary and help");
  const item = await screen.findByRole("menuitemcheckbox", { name: "Single-key shortcuts" });
  expect(item).not.toBeChecked();
  await user.keyboard("{ArrowDown}{Enter}");
  expect(item).toBeChecked();
  await user.keyboard("{Escape}{Escape}");
  await waitFor(() => expect(screen.queryByRole("menu")).toBeNull());
  await user.keyboard("k");
  await waitFor(() => expect(session.commands).toHaveLength(1));
});

it("restores focus when the focused panel closes", async () => {
  const { user } = await renderApp({ shows: "plain" });
  const menu = screen.getByRole("button", { name: "Menu" });
  act(() => menu.focus());
  await user.keyboard("/");
  await waitFor(() => expect(screen.getByRole("textbox", { name: /^Search/ })).toHaveFocus());
  await user.keyboard("{Escape}");
  expect(menu).toHaveFocus();
});
