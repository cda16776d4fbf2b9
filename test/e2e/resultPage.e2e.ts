// A result's page explains its rank on one screen, and leads to the map and the Write panel.
import { seconds } from "../../src/base/units.ts";
import table from "../../src/data/wordVectors/table.json" with { type: "json" };
import { setWordTable } from "../../src/data/wordVectors/wordTable.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { JACKET, STALE_VECTOR } from "../support/staleVector.ts";
import { createPausedLink, dismiss, headline, openPanel, resize } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

test("a stale vector, the current one and both buttons fit at 1280x720", async ({ page }) => {
  setWordTable(table);
  await page.goto(`./#${createPausedLink(compileInputs(STALE_VECTOR), seconds(4))}`);
  await dismiss(page, "Opened a shared run");
  await resize(page, 1280, 720);
  const panel = await openPanel(page, "Search");
  const button = (name: string) => panel.getByRole("button", { name });
  await expect(button(JACKET.name)).toContainText("0.81");
  await panel.getByRole("textbox").fill("insulated jacket");
  await expect(button(JACKET.name)).not.toContainText("0.81");
  await button(JACKET.name).click();
  await expect(panel.getByRole("list", { name: "Vectors" })).toContainText("“insulated jacket”");
  await panel.getByRole("tab", { name: /^r3/ }).click();
  await expect(headline(page)).toHaveText("r3 uses an old vector.");
  const bars = panel.getByRole("img", { name: /^32 bars/ });
  await expect(bars).toHaveCount(4);
  for (const part of [...(await bars.all()), button("Show on the map"), button("Write to it")])
    await expect(part).toBeInViewport({ ratio: 0.99 });
  const heights = await bars.evaluateAll((rows) => rows.map((row) => row.getBoundingClientRect().height));
  expect(Math.max(...heights) - Math.min(...heights)).toBeLessThan(0.5);
  await expectAccessible(page, "a result's page");

  await button("Write to it").click();
  const writePanel = page.getByRole("region", { name: "Write panel" });
  await expect(writePanel.getByRole("combobox", { name: "Product" })).toHaveValue(JACKET.id);
  await openPanel(page, "Search");
  await expect(panel.getByRole("textbox")).toHaveValue("insulated jacket");
  await button(JACKET.name).click();
  await button("Show on the map").click();
  await expect(page.getByRole("region", { name: "Embedding map" })).toBeVisible();
});
