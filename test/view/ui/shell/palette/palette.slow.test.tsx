// Tests the command palette and the glossary.
import { act, screen, waitFor, within } from "@testing-library/react";
import axe from "axe-core";
import { describe, expect, it } from "vitest";
import { DEFAULT_CONTROLLER } from "../../../../../src/model/protocol/controller/controller.ts";
import { buildSettingItems } from "../../../../../src/view/ui/shell/palette/settingItems.ts";
import { aConfig } from "../../../../support/frames.ts";
import { renderApp } from "../../../../support/renderApp.tsx";
import { renderPanel } from "../../../../support/renderPanel.tsx";

const CTRL_K = "{Control>}k{/Control}";

async function openPalette(query: string) {
  const app = await renderApp({ shows: "plain" });
  await app.user.keyboard(CTRL_K);
  await waitFor(() => expect(screen.getByRole("combobox", { name: /^Search actions/ })).toHaveFocus());
  await app.user.keyboard(query);
  return app;
}

describe("the command palette", () => {
  it("acts on a named replica, even if the user types before it has loaded", async () => {
    const { user, session, store } = await renderApp({ shows: "plain" });
    await user.keyboard(`${CTRL_K}isolate r2{Enter}`);
    await waitFor(() => expect(session.commands).toEqual([{ kind: "isolate", replicaId: 2 }]));
    expect(store.getState()).toMatchObject({ dialog: undefined, showsProtocolMarks: false });
  });

  it("opens from a text field, and returns the focus there", async () => {
    const { user } = await renderApp();
    const field = await screen.findByRole("textbox", { name: /^Search/ });
    await user.type(field, CTRL_K);
    await waitFor(() => expect(screen.getByRole("combobox", { name: /^Search actions/ })).toHaveFocus());
    await user.keyboard("x{Escape}");
    await waitFor(() => expect(field).toHaveFocus());
  });

  it("does not replace a dialog with unfinished work", async () => {
    const { user, store } = await renderApp();
    await user.keyboard(`p${CTRL_K}`);
    expect(store.getState().layout.sidePanel).toBe("partitionForm");
  });

  it("says why an action is unavailable, and stays open", async () => {
    const { session } = await openPalette("heal the network{Enter}");
    expect(screen.getByRole("option", { name: /^Heal the network.*There is no partition/ })).toHaveAttribute(
      "aria-disabled",
      "true",
    );
    expect(session.commands).toEqual([]);
  });

  it.each([
    ["packet loss", "0"],
    ["read policy", "any"],
  ])("focuses the field for %s", async (name, value) => {
    await openPalette(`${name}{Enter}`);
    await waitFor(() => expect(document.activeElement).toHaveValue(value));
  });

  it("starts a puzzle", async () => {
    const { store } = await openPalette("puzzle 1{Enter}");
    await waitFor(() => expect(store.getState().scenario?.name).toBe("two-leaders"));
  });

  it("shows a definition in the glossary, without axe violations", async () => {
    const { user } = await openPalette("split brain");
    const findViolations = async (name: string) =>
      (await axe.run(await screen.findByRole("dialog", { name }), { rules: { "color-contrast": { enabled: false } } }))
        .violations;
    expect(await findViolations("Commands")).toEqual([]);
    await user.click(within(screen.getByRole("group", { name: "Glossary" })).getByText("Split brain"));
    expect(await findViolations("Glossary")).toEqual([]);
    expect(screen.getAllByRole("term")[0]).toHaveTextContent("Split brain");
  });
});

describe("the palette's search", () => {
  it.each([
    ["quorum mode", { mode: "quorum" }],
    ["leaderless mode", { mode: "leaderless" }],
    ["a controller", { controller: DEFAULT_CONTROLLER }],
  ] as const)("offers exactly the settings that it can focus with %s", async (_, cluster) => {
    const { services, store, emit } = await renderPanel();
    await emit({ config: aConfig(3, cluster) });
    act(() => store.getState().openPanel("settings"));
    await screen.findByLabelText("Seed");
    const switcher = screen.getByRole("button", { name: "Settings: switch panel" });
    for (const { title, unavailableReason, perform } of buildSettingItems(store.getState())) {
      switcher.focus();
      await act(async () => perform(services));
      expect.soft(document.activeElement !== switcher, title).toBe(unavailableReason === undefined);
    }
  });

  it("leads to the switch for the sloppy quorum in a cluster with stand-ins", async () => {
    const { services, store, emit } = await renderPanel();
    await emit({ config: aConfig(3, { mode: "leaderless", standIns: 2 }) });
    const item = buildSettingItems(store.getState()).find(({ title }) => title === "Sloppy quorum");
    await act(async () => item?.perform(services));
    expect(await screen.findByRole("switch", { name: "Sloppy quorum" })).toHaveFocus();
  });
});
