// One search on two replicas: opened from the Search panel by keyboard, and on imported vectors.

import type { Page } from "@playwright/test";
import { seconds } from "../../src/base/units.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { sampleNumpyFile } from "../support/sampleVectorFiles.ts";
import { chooseFromMainMenu, chooseView, clock, createPausedLink, search } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

async function openWeakIndex(page: Page): Promise<void> {
  const cluster = { leader: "r1", searchIndex: { kind: "hnsw", m: 4, efConstruction: 16, ef: 5 } };
  const inputs = compileInputs({ seed: 8, cluster, workload: { writesPerSecond: 0 } });
  await page.goto(`./?show=all#${createPausedLink(inputs, seconds(2))}`);
  await expect(clock(page)).toHaveText("2.000 s");
}

const side = (page: Page, name: string) => page.getByRole("region", { name: `Search on ${name}` });

test("the Search panel leads to two searches side by side, which the keyboard operates", { tag: "@long" }, async ({
  page,
}) => {
  await openWeakIndex(page);
  await search(page, "wireless music");
  await page.getByRole("button", { name: "Compare r1 and r2 side by side" }).press("Enter");
  await expect(side(page, "r1")).toContainText("r1 finds 5 of the 5 best matches");
  await expect(side(page, "r2")).toContainText("r2 finds 0 of the 5 best matches");
  await expectAccessible(page, "two searches", { within: ".map" });

  await page.emulateMedia({ reducedMotion: "reduce" });
  const second = page.getByRole("combobox", { name: "Second replica" });
  await second.press("ArrowDown");
  await expect(side(page, "r3")).toContainText(/r3 finds \d of the 5 best matches/);
  await expect(second).toBeFocused();
  await page.getByRole("button", { name: "Close the panel" }).press("Enter");
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(page.locator(".target-sides")).toHaveAttribute("data-arrangement", "stacked");
  await expectAccessible(page, "two searches on a phone", { within: ".map" });
  await page.getByRole("button", { name: "Compare replicas", pressed: true }).press("Space");
  await expect(page.getByRole("application", { name: "Main map" })).toBeVisible();
});

test("two searches can be compared on imported vectors", { tag: "@long" }, async ({ page }) => {
  await openWeakIndex(page);
  await chooseFromMainMenu(page, "Data", "Import vectors or texts…");
  const dialog = page.getByRole("dialog", { name: "Import vectors or texts" });
  const file = {
    name: "vectors.npy",
    mimeType: "application/octet-stream",
    buffer: Buffer.from(sampleNumpyFile(300, 32)),
  };
  await dialog.getByLabel(/^Choose (a|another) file/).setInputFiles(file);
  await dialog.getByRole("button", { name: "Start the run" }).click();
  await expect(page.getByText("Started a run with vectors.npy.")).toBeVisible();
  await chooseView(page, "Embedding map");
  await page.getByRole("button", { name: "Compare replicas" }).click();
  for (const name of ["r1", "r2"])
    await expect(side(page, name)).toContainText(/finds \d of the 5 best matches.*Similarity/);
  await expect(page.locator(".target-header")).toContainText("similar to");
});
