// On a laptop, Details keeps the fault buttons and the names of the toolbar's buttons, and charts lag and queues.

import { healPartitionButton, openPaused, partitionNetwork, resize, seekAndWait } from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";
import { findLayoutProblems } from "./layoutProblems.ts";

test("keeps the fault buttons and the nouns", async ({ still: page }) => {
  for (const [width, height] of [
    [1_366, 768],
    [1_280, 720],
  ] as const) {
    await resize(page, width, height);
    for (const name of ["Kill the leader", "Partition the network"])
      await expect(page.getByRole("region", { name: "Time" }).getByRole("button", { name })).toBeInViewport({
        ratio: 1,
      });
    for (const name of ["Test my cluster", "Search", "Lessons", "Commands"])
      await expect(page.getByRole("banner").getByRole("button", { name })).toContainText(name);
    await expect(page.getByRole("button", { name: "0 stale results" })).toHaveText("stale results");
    expect(await findLayoutProblems(page), `${width}x${height}`).toEqual([]);
  }
});

test("keeps its switch under the pointer", async ({ page }) => {
  await page.setViewportSize({ width: 1_280, height: 720 });
  await page.goto("./");
  const details = page.getByRole("switch", { name: "Details" });
  await details.locator(".bar-switch").hover();
  for (const checked of [true, false]) {
    await page.mouse.down();
    await page.mouse.up();
    await expect(details).toBeChecked({ checked });
  }
});

test("restores the toolbar's names when a late font replaces the wider fallback", async ({ page }) => {
  const details = page.getByRole("switch", { name: "Details" });
  await page.route(/\.woff2$/, async (route) => {
    await details.waitFor();
    await route.continue();
  });
  await page.setViewportSize({ width: 1_280, height: 720 });
  await page.goto("./?show=all", { waitUntil: "commit" });
  await details.waitFor();
  await page.evaluate(() => document.fonts.ready.then(() => undefined));
  await expect(page.getByRole("banner").getByRole("button", { name: "Lessons" })).toHaveText("Lessons");
});

test("labels the charts' axes with units, and a peak with its replica", async ({ page }) => {
  await page.addInitScript(() => {
    const { fillText } = CanvasRenderingContext2D.prototype;
    const texts = new Set<string>();
    CanvasRenderingContext2D.prototype.fillText = function (text, ...place) {
      document.documentElement.dataset.painted = [...texts.add(text)].join(";");
      fillText.call(this, text, ...place);
    };
  });
  await openPaused(page);
  await partitionNetwork(page, "Leader alone");
  await seekAndWait(page, 10);
  await healPartitionButton(page).click();
  await seekAndWait(page, 15);
  for (const text of [/;5 s(;|$)/, /;\d+ entries(;|$)/, /;r1: [\d.]+ s(;|$)/, /;r1: \d+ entries(;|$)/])
    await expect(page.locator("html")).toHaveAttribute("data-painted", text);
});
