// The page says "product" in the built-in shop, and "item" for any other dataset.
import { screen } from "@testing-library/react";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { unloadAllBut } from "../../../../src/data/datasets/loadedDatasets.ts";
import type { DatasetName } from "../../../../src/model/protocol/dataset.ts";
import { ACTIONS } from "../../../../src/view/ui/shared/actions/actions.ts";
import { getActionName } from "../../../../src/view/ui/shared/actions/performAction.ts";
import { aConfig, healthyTrio } from "../../../support/frames.ts";
import { loadFaq } from "../../../support/loadFaq.ts";
import { chooseFromMainMenu, chooseMenuItem } from "../../../support/menus.ts";
import { mockDesktopViewport } from "../../../support/mockViewport.ts";
import { renderApp } from "../../../support/renderApp.tsx";

beforeEach(mockDesktopViewport);
afterEach(() => {
  vi.restoreAllMocks();
  unloadAllBut([]);
});

function renderWith(dataset: DatasetName) {
  const config = aConfig(3);
  const frame = { ...healthyTrio, config: { ...config, workload: { ...config.workload, dataset } } };
  return renderApp({ frame, shows: "plain" });
}

describe.each([
  { name: "the shop", load: async (): Promise<DatasetName> => "products", plural: "products", one: "a product" },
  { name: "a FAQ", load: loadFaq, plural: "items", one: "an item" },
])("$name", ({ load, plural, one }) => {
  it(`offers to search ${plural} in the menu, on the button and in the field`, async () => {
    const { user } = await renderWith(await load());
    expect(screen.getByRole("button", { name: `Search ${plural}` })).toBeVisible();
    await chooseFromMainMenu(user, "Data", `Search ${plural}`);
    expect(await screen.findByRole("textbox", { name: `Search ${plural}` })).toBeVisible();
  });

  it(`offers and shows the history of ${one}`, async () => {
    const { user } = await renderWith(await load());
    await user.click(screen.getByRole("button", { name: "View: Cluster" }));
    await chooseMenuItem(user, "More views");
    (await screen.findByRole("menuitemradio", { name: new RegExp(`^History of ${one}`) })).focus();
    await user.keyboard("{Enter}");
    expect(await screen.findByRole("region", { name: `History of ${one}` })).toBeVisible();
  });
});

it("names and describes no action with “product” in a run of a FAQ", async () => {
  const { store } = await renderWith(await loadFaq());
  const texts = ACTIONS.flatMap((action) => [getActionName(action, store.getState()), action.help?.description ?? ""]);
  expect(texts.filter((text) => /product/i.test(text))).toEqual([]);
});

it("keeps each action's name in the shop", async () => {
  const { store } = await renderWith("products");
  for (const action of ACTIONS.filter(({ nameWithNoun }) => nameWithNoun !== undefined))
    expect(getActionName(action, store.getState())).toBe(action.name);
});
