// Every canvas repaints when the device pixel ratio or the theme changes, even while the run is paused.

import type { Page } from "@playwright/test";
import { openPaused } from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

/** The pixel ratio of each visible canvas. */
function resolutionsOf(page: Page): Promise<readonly number[]> {
  return page
    .locator("canvas:visible")
    .evaluateAll((all: HTMLCanvasElement[]) => all.map(({ width, clientWidth }) => Math.round(width / clientWidth)));
}

/** The checksums of the pixels of the visible canvases that are not empty. */
function checksumCanvases(page: Page): Promise<readonly number[]> {
  return page.locator("canvas:visible").evaluateAll((canvases: HTMLCanvasElement[]) =>
    canvases.flatMap((canvas) => {
      const image = canvas.getContext("2d")?.getImageData(0, 0, canvas.width, canvas.height);
      if (image === undefined) throw new Error("A canvas is not painted in two dimensions.");
      const pixels = new Uint32Array(image.data.buffer);
      let sum = 0;
      for (const pixel of pixels) sum = (Math.imul(sum, 31) + pixel) | 0;
      return pixels.some((pixel) => pixel !== 0) ? sum : [];
    }),
  );
}

/**
 * Changes the pixel ratio and then the theme, and waits for every canvas to repaint. Expects at least `least` canvases.
 */
async function expectAllRepaint(page: Page, least: number): Promise<void> {
  const browser = await page.context().newCDPSession(page);
  const resolutions = async () => new Set(await resolutionsOf(page));
  await expect.poll(() => page.locator("canvas:visible").count()).toBeGreaterThanOrEqual(least);
  for (const deviceScaleFactor of [2, 1]) {
    const screen = { width: 1440, height: 900, mobile: false, deviceScaleFactor };
    await browser.send("Emulation.setDeviceMetricsOverride", screen);
    // Unlike a real screen, an emulated one does not make Chromium evaluate media queries again. A change of the medium does.
    await page.emulateMedia({ media: deviceScaleFactor === 2 ? "screen" : null });
    await expect.poll(resolutions).toEqual(new Set([deviceScaleFactor]));
  }
  const light = new Set(await checksumCanvases(page));
  expect(light.size).toBeGreaterThan(0);
  await page.emulateMedia({ colorScheme: "dark" });
  await expect.poll(async () => (await checksumCanvases(page)).filter((picture) => light.has(picture)).length).toBe(0);
  await page.emulateMedia({ colorScheme: "light" });
  await expect(page.locator("html")).toHaveAttribute("data-theme", "light");
}

test("the stage, timeline and maps repaint for a new pixel ratio and theme", async ({ page }) => {
  await openPaused(page);
  await expectAllRepaint(page, 2);
  await page.keyboard.press("v");
  await expect(page.getByRole("img", { name: /^Map of r3: \d+ held/ })).toBeVisible();
  await expectAllRepaint(page, 5);
});

test("the stages of Compare repaint for a new pixel ratio and theme", { tag: "@long" }, async ({ page }) => {
  await openPaused(page);
  await page.keyboard.press("m");
  await expect(page.getByRole("region", { name: "Compare", exact: true }).getByRole("table")).toBeVisible();
  // One canvas for each replication mode.
  await expectAllRepaint(page, 4);
});
