// The HNSW index: enabling it, lowering its recall, viewing its search path and undoing the change.

import type { Page } from "@playwright/test";
import { openApp, openPaused, openSettings, search, seekAndWait } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

function section(page: Page) {
  return page.getByRole("region", { name: "Search index" });
}

/** recall@10 of every replica, as the table has it. */
async function recalls(page: Page): Promise<readonly number[]> {
  const rows = section(page).getByRole("table").getByRole("row");
  const cells = await rows.locator("td:nth-of-type(1)").allInnerTexts();
  return cells.map(Number);
}

async function leastRecall(page: Page): Promise<number> {
  const all = await recalls(page);
  return all.length === 3 ? Math.min(...all) : Number.NaN;
}

async function setNumber(page: Page, label: string, value: number): Promise<void> {
  await section(page).getByRole("textbox", { name: label, exact: true }).fill(String(value));
}

test("a lower ef reduces recall and makes replicas disagree, and exact search restores it", {
  tag: "@long",
}, async ({ page }) => {
  // Replicas apply new index settings only while the run plays.
  await openApp(page);
  await openSettings(page, "Search index");
  await section(page).getByRole("button", { name: "HNSW" }).click();
  await expect.poll(() => leastRecall(page)).toBeGreaterThan(0.99);

  await setNumber(page, "M", 4);
  await setNumber(page, "efConstruction", 16);
  await setNumber(page, "ef", 512);
  await expect.poll(() => leastRecall(page)).toBe(1);
  await setNumber(page, "ef", 10);
  await expect.poll(() => leastRecall(page)).toBeLessThan(1);
  await expect(section(page).getByText(/hold the same items but return different results for \d+ of 32/)).toBeVisible();

  await search(page, "waterproof shoe");
  const way = page.getByRole("region", { name: "Search path" });
  await expect(
    way.getByRole("img", { name: /^Visited \d+ of \d+ nodes, starting from p-\d+ in layer \d/ }),
  ).toBeVisible();
  await way.getByText("Step by step").click();
  await expect(way.getByRole("listitem").first()).toContainText(/^Layer \d: p-\d+ /);

  await expectAccessible(page, "the way of a search on the map", { within: ".app-side" });
  await openSettings(page, "Search index");
  await expect(section(page).getByRole("table")).toBeVisible();
  await expectAccessible(page, "the settings of the index", { within: ".app-side" });
  await section(page).getByRole("button", { name: "Exact" }).click();
  await expect(section(page).getByText("Exact search scans every item.")).toBeVisible();
  await expect(section(page).getByRole("table")).toHaveCount(0);
});

test("the index can be enabled on a single replica, and undo reverts the change", { tag: "@long" }, async ({
  page,
}) => {
  await openPaused(page);
  await openSettings(page, "Search index");
  await section(page).getByRole("button", { name: "HNSW" }).click();
  for (const name of ["r1", "r3"]) {
    await section(page).getByRole("button", { name, pressed: true }).click();
    await expect(section(page).getByRole("button", { name, pressed: false })).toBeVisible();
  }
  await seekAndWait(page, 5.1);
  const nodes = section(page).getByRole("table").locator("td:nth-of-type(2)");
  await expect(nodes).toHaveText(["exact", /^\d+( \/ \d+)+/, "exact"]);

  await page.keyboard.press("ControlOrMeta+z");
  await expect(section(page).getByRole("button", { name: "r3", pressed: true })).toBeVisible();
});
