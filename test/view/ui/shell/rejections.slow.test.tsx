// Checks that session errors are shown to the user instead of becoming unhandled rejections.
import { screen } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { logIndex, term } from "../../../../src/base/ids.ts";
import type { Item } from "../../../../src/model/protocol/item.ts";
import { aFrame, healthyTrio } from "../../../support/frames.ts";
import { chooseMenuItem } from "../../../support/menus.ts";
import { renderApp } from "../../../support/renderApp.tsx";

const larch: Item = {
  id: "p-001",
  payload: { kind: "product", name: "Larch trail shoe", description: "", category: "Shoes", priceCents: 12_990 },
  embedding: { values: new Float32Array([1, 0]), digestLow: 0, digestHigh: 0 },
  version: { term: term(1), logIndex: logIndex(1) },
};

const broke = () => Promise.reject(new Error("the loop broke"));
const said = "That did not work: the loop broke";

describe("a session error", () => {
  it("is shown when a command fails", async () => {
    const { user, session } = await renderApp();
    session.command = broke;
    await user.click(screen.getByRole("button", { name: /^Async/ }));
    expect(await screen.findByText(said)).toBeVisible();
  });

  it("is shown when a shortcut fails", async () => {
    const { user, session } = await renderApp();
    session.seekStep = broke;
    await user.keyboard(".");
    expect(await screen.findByText(said)).toBeVisible();
  });

  it("is shown when a restart fails, which adds no undo step", async () => {
    const { user, session, store } = await renderApp();
    session.open = broke;
    await user.keyboard("r");
    expect(await screen.findByText(said)).toBeVisible();
    expect(store.getState().undoRuns).toEqual([]);
  });

  it("is shown when a write fails, and the form keeps its input", async () => {
    const { user, session } = await renderApp({ frame: healthyTrio, items: [larch] });
    await user.click(screen.getByRole("button", { name: "View: Cluster" }));
    await chooseMenuItem(user, "Write");
    await user.click(await screen.findByRole("button", { name: "New product" }));
    await user.type(await screen.findByRole("textbox", { name: "Name" }), "Fern rain hat");
    session.command = broke;
    await user.selectOptions(screen.getByRole("combobox", { name: "Category" }), "Shoes");
    await user.type(screen.getByRole("textbox", { name: "Price (€)" }), "19,90");
    await user.click(screen.getByRole("button", { name: "Send write" }));
    expect(await screen.findByText(said)).toBeVisible();
    expect(screen.getByRole("textbox", { name: "Name" })).toHaveValue("Fern rain hat");
  });

  it("is shown beside the item list when that fails to load", async () => {
    const { user, session } = await renderApp({ frame: aFrame({ clients: healthyTrio.clients }) });
    session.answers.items = broke;
    await user.click(screen.getByRole("button", { name: "View: Cluster" }));
    await chooseMenuItem(user, "Write");
    const list = await screen.findByRole("combobox", { name: "Product" });
    expect(await screen.findByText("Could not list the items: the loop broke")).toBeVisible();
    expect(list).toHaveAccessibleDescription("Could not list the items: the loop broke");
  });
});
