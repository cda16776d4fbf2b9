// The vectors in the replicas' boxes, read from their canvases.

import type { Locator } from "@playwright/test";
import { causeSiteOutage, chooseView, openPaused, replica, seekAndWait } from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

/** Which of the grey of dots and the red of lost items the canvas in `box` has, in the light theme. */
function readColours(box: Locator): Promise<readonly string[]> {
  return box.locator("canvas").evaluate((canvas: HTMLCanvasElement) => {
    const pixels = canvas.getContext("2d")?.getImageData(0, 0, canvas.width, canvas.height).data ?? [];
    const colours = new Set<string>();
    for (let index = 0; index < pixels.length; index += 4) {
      const [red = 0, green = 0, blue = 0, alpha = 0] = pixels.slice(index, index + 4);
      if (alpha > 200 && red > 150 && green < 60) colours.add("red");
      if (alpha > 200 && red < 150 && blue > red) colours.add("grey");
    }
    return [...colours].sort();
  });
}

test("the boxes show their vectors, and lost items only after the loss", async ({ page }) => {
  await openPaused(page);
  const r2 = replica(page, "r2");
  await expect.poll(() => readColours(r2)).toEqual(["grey"]);
  await page.getByRole("button", { name: /^Async/ }).click();
  await causeSiteOutage(page);
  await expect.poll(() => readColours(r2)).toEqual(["grey", "red"]);
  await expect(r2).toHaveAccessibleName(/lost items/);
  await seekAndWait(page, 4);
  await expect.poll(() => readColours(r2)).toEqual(["grey"]);
});

test("each of Compare's clusters shows its vectors", { tag: "@long" }, async ({ page }) => {
  await openPaused(page);
  await chooseView(page, "Compare modes");
  const clusters = page.locator(".compare-field:has([data-replica])");
  await expect(clusters).toHaveCount(4);
  for (const cluster of await clusters.all())
    await expect.poll(() => readColours(cluster.locator("[data-replica]").last())).toContain("grey");
});
