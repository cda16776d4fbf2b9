// The server becomes unavailable while the page is open, as after a network failure or a new deployment.

import type { Page } from "@playwright/test";
import {
  chooseView,
  clock,
  expectWorkerCount,
  leader,
  openApp,
  openPanel,
  openPaused,
  openSettings,
  replica,
  search,
  seekAndWait,
  startOtherRun,
  waitForPrefetch,
} from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

test.use({ loadsAhead: true });

async function blockAllRequests(page: Page): Promise<void> {
  await page.route("**/*", (route) => route.abort());
}

/** Blocks the page's lazy chunks until the returned function is called. */
async function blockLazyChunks(page: Page): Promise<() => Promise<void>> {
  const parts = /assets\/rest-.*\.js$/;
  // Let workers load their chunks, which have the worker's script as their referer.
  await page.route(parts, (route) =>
    route.request().headers().referer?.endsWith(".js") === true ? route.continue() : route.abort(),
  );
  return () => page.unroute(parts);
}

/** Blocks the workers' lazy chunks until the returned function is called. */
async function blockWorkerChunk(page: Page): Promise<() => Promise<void>> {
  const parts = /assets\/(rest|queries)-.*\.js$/;
  await page.route(parts, (route) =>
    route.request().headers().referer?.includes("/runWorker-") === true ? route.abort() : route.continue(),
  );
  return () => page.unroute(parts);
}

async function expectRunning(page: Page): Promise<void> {
  const now = await clock(page).innerText();
  await expect(clock(page)).not.toHaveText(now);
}

test("panels and menus open and killed replicas restart without a network", { tag: "@long" }, async ({
  page,
  mishaps,
}) => {
  await openPaused(page);
  await waitForPrefetch(page);
  await blockAllRequests(page);

  const settings = await openSettings(page, "Run");
  await expect(settings.getByRole("combobox", { name: "Dataset" })).toBeVisible();
  await page.getByRole("button", { name: "Menu", exact: true }).click();
  await expect(page.getByRole("menu")).toBeVisible();
  await page.keyboard.press("Escape");

  for (const name of ["r1", "r2"]) {
    await replica(page, name).click();
    await page.getByRole("menuitem", { name: "Kill", exact: false }).first().click();
    await expect(replica(page, name, "down")).toBeVisible();
    await replica(page, name, "down").click();
    await page.getByRole("menuitem", { name: "Restart" }).click();
    await expect(replica(page, name, /(follower|leader|candidate)/)).toBeVisible();
  }
  await seekAndWait(page, 6);
  await expect(leader(page)).toHaveCount(1);
  await expect(page.getByRole("alert")).toHaveCount(0);

  await page.keyboard.press("v");
  await expect(page.getByRole("region", { name: "Embedding map" })).toBeVisible();
  await page.keyboard.press("v");

  await chooseView(page, "Compare modes");
  await expect(page.getByRole("region", { name: "Compare", exact: true }).getByRole("table")).toBeVisible();
  await page.keyboard.press("Escape");
  // The browser logs an error for each script that fails to load.
  expect(mishaps.filter((mishap) => !mishap.includes("ERR_FAILED"))).toEqual([]);
  mishaps.length = 0;
});

test("a panel whose script fails to load shows an error, then appears once the script is available", {
  tag: "@long",
}, async ({ page, mishaps }) => {
  const letThrough = await blockLazyChunks(page);
  await openApp(page);
  await page.keyboard.press("/");
  const panel = page.getByRole("region", { name: "Search panel" });
  await expect(panel.getByRole("alert")).toContainText("The search could not be loaded.");
  await expectRunning(page);
  await letThrough();
  await expect(panel.getByRole("textbox", { name: "Search products" })).toBeVisible();
  mishaps.length = 0;
});

test("a menu whose script fails to load shows a dialog that does not reload while the server is down", {
  tag: "@long",
}, async ({ page, mishaps }) => {
  await blockLazyChunks(page);
  await openApp(page);
  await page.getByRole("button", { name: "Menu", exact: true }).click();
  const dialog = page.getByRole("dialog", { name: "The menu is unavailable" });
  await expect(dialog.getByRole("alert")).toContainText("The menu could not be loaded.");
  await blockAllRequests(page);
  await dialog.getByRole("button", { name: "Reload the page" }).click();
  await expect(dialog).toContainText("The server is not responding");
  await page.unrouteAll();
  await expect(page.getByRole("menu")).toBeVisible();
  await expect(dialog).toHaveCount(0);
  await expectWorkerCount(page, 3);
  mishaps.length = 0;
});

test("a search whose script fails to load shows an error, then its results once the script is available", {
  tag: "@long",
}, async ({ page, mishaps }) => {
  const letThrough = await blockWorkerChunk(page);
  await openApp(page);
  const panel = await openPanel(page, "Search");
  await panel.getByRole("button", { name: "warm jacket for rain" }).click();
  const problem = panel.getByText("The script for queries could not be loaded.");
  await expect(problem).toBeVisible();
  await expectRunning(page);
  await letThrough();
  await expect(panel.getByRole("list", { name: "Results" })).toBeVisible();
  await expect(problem).toHaveCount(0);
  mishaps.length = 0;
});

test("a dataset whose script fails to load leaves the run open, and can be chosen again", { tag: "@long" }, async ({
  page,
  mishaps,
}) => {
  const letThrough = await blockWorkerChunk(page);
  await openApp(page);
  await startOtherRun(page, "Dataset", "Colours");
  await expect(page.getByText('The dataset "colours" could not be loaded.').first()).toBeVisible();
  await expectRunning(page);
  await letThrough();
  await startOtherRun(page, "Dataset", "Colours");
  await expect((await openPanel(page, "Search")).getByRole("textbox", { name: "Search for a colour" })).toBeVisible();
  await expect(await search(page, "tomato")).toContainText("tomato");
  mishaps.length = 0;
});
