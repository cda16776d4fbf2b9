// The server goes away while the page is open: the network of the room, or a newer version in place of the scripts.

import type { Page } from "@playwright/test";
import { clock, isLoadedAhead, leader, openApp, openPanel, openStill, replica, standAt, workersAre } from "./app.ts";
import { expect, test } from "./page.ts";

test.use({ loadsAhead: true });

async function serverIsGone(page: Page): Promise<void> {
  await page.route("**/*", (route) => route.abort());
}

/** Lets no late part of the page arrive, until the returned function is called. */
async function loseParts(page: Page): Promise<() => Promise<void>> {
  const parts = /assets\/rest-.*\.js$/;
  // A worker's parts name its script as where they come from.
  await page.route(parts, (route) =>
    route.request().headers().referer?.endsWith(".js") === true ? route.continue() : route.abort(),
  );
  return () => page.unroute(parts);
}

async function isRunning(page: Page): Promise<void> {
  const now = await clock(page).innerText();
  await expect(clock(page)).not.toHaveText(now);
}

test("without a network everything opens that the page has, and killed replicas start again", { tag: "@long" }, async ({
  page,
  mishaps,
}) => {
  await openStill(page);
  await isLoadedAhead(page);
  await serverIsGone(page);

  const settings = await openPanel(page, "Settings");
  await expect(settings.getByRole("combobox", { name: "Replicas" })).toBeVisible();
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
  await standAt(page, 6);
  await expect(leader(page)).toHaveCount(1);
  await expect(page.getByRole("alert")).toHaveCount(0);

  await page.keyboard.press("v");
  await expect(page.getByRole("region", { name: "Map of what the replicas hold" })).toBeVisible();
  await page.keyboard.press("v");

  await page.getByRole("button", { name: "Compare the modes from here" }).click();
  await expect(page.getByRole("dialog", { name: "Compare" }).getByRole("table")).toBeVisible();
  await page.keyboard.press("Escape");
  // The browser tells of each script that it could not load.
  expect(mishaps.filter((mishap) => !mishap.includes("ERR_FAILED"))).toEqual([]);
  mishaps.length = 0;
});

test("a panel whose script is missing says so in its place, and comes as soon as it can be had", {
  tag: "@long",
}, async ({ page, mishaps }) => {
  const letThrough = await loseParts(page);
  await openApp(page);
  await page.getByRole("tab", { name: "Settings" }).click();
  const panel = page.getByRole("tabpanel", { name: "Settings" });
  await expect(panel.getByRole("alert")).toContainText("The panel of settings could not be loaded.");
  await isRunning(page);
  await letThrough();
  await expect(panel.getByRole("combobox", { name: "Replicas" })).toBeVisible();
  mishaps.length = 0;
});

test("a menu whose script is missing says so over the page, which is not loaded anew without a server", {
  tag: "@long",
}, async ({ page, mishaps }) => {
  await loseParts(page);
  await openApp(page);
  await page.getByRole("button", { name: "Menu", exact: true }).click();
  const dialog = page.getByRole("dialog", { name: "The menu is missing" });
  await expect(dialog.getByRole("alert")).toContainText("The menu could not be loaded.");
  await serverIsGone(page);
  await dialog.getByRole("button", { name: "Reload the page" }).click();
  await expect(dialog).toContainText("The server does not answer.");
  await page.unrouteAll();
  await expect(page.getByRole("menu")).toBeVisible();
  await expect(dialog).toHaveCount(0);
  await workersAre(page, 3);
  mishaps.length = 0;
});
