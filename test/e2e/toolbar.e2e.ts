// The toolbar names its buttons on a laptop, keeps them in place whatever the run does, and fits the narrowest phone.

import type { Locator, Page } from "@playwright/test";
import { seconds } from "../../src/base/units.ts";
import { compileInputs } from "../support/compileInputs.ts";
import {
  clusterButton,
  createPausedLink,
  openCounts,
  openLink,
  openPaused,
  openViewMenu,
  replicas,
  resize,
  seekAndWait,
  verdict,
} from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";
import { findLayoutProblems } from "./layoutProblems.ts";

const MODES = ["Async", "Quorum", "Sync", "Leaderless"];

/** Paused before a partition that lasts from 3 s to 7 s and loses writes. */
const ASYNC_PARTITION = createPausedLink(
  compileInputs({
    cluster: { replicas: 5, mode: "async", leader: "r1" },
    workload: { writesPerSecond: 40 },
    actions: [
      { at: "3s", do: "partition", groups: [["r1", "c1"]] },
      { at: "7s", do: "heal" },
    ],
  }),
  seconds(2),
);

function toolbarButton(page: Page, label: string): Locator {
  return page
    .getByRole("banner")
    .getByRole("button")
    .filter({ hasText: new RegExp(`^${label}`) })
    .first();
}

async function openRun(page: Page, link: string, width = 1440, height = 900): Promise<void> {
  await page.setViewportSize({ width, height });
  await openLink(page, link);
  await page.evaluate(() => document.fonts.ready.then(() => undefined));
}

/** Leaves out the verdict, whose width follows its text. */
function readButtonBoxes(page: Page): Promise<readonly string[]> {
  return page
    .locator(".app-bar button:not(.bar-verdict)")
    .evaluateAll((buttons) => buttons.map((button) => JSON.stringify(button.getBoundingClientRect())));
}

async function expectToolbarFits(page: Page): Promise<void> {
  // After a seek, the clock's tooltip covers the button above it.
  await page.mouse.move(0, 0);
  for (const control of await page.locator(":focus").all()) await control.blur();
  await expect.poll(() => findLayoutProblems(page, ".app-bar button")).toEqual([]);
  for (const button of await page.getByRole("banner").getByRole("button").all())
    await expect(button).toBeInViewport({ ratio: 0.99 });
}

for (const { width, height, tag } of [
  { width: 1366, height: 768, tag: ["@long"] },
  { width: 1280, height: 720, tag: ["@long"] },
  { width: 1024, height: 768, tag: [] },
]) {
  test(`the buttons are labelled, and no mode or verdict moves them at ${width}x${height}`, { tag }, async ({
    sharedPage: page,
  }) => {
    await openRun(page, ASYNC_PARTITION, width, height);
    for (const label of [...MODES, "5 replicas", "View", "Test my cluster", "Lessons", "Menu"])
      await expect(toolbarButton(page, label)).toBeInViewport({ ratio: 0.99 });
    for (const name of ["Kill the leader", "Partition the network", "Search"])
      await expect(page.getByRole("region", { name: "Time" }).getByRole("button", { name })).toBeInViewport({
        ratio: 1,
      });
    expect(await findLayoutProblems(page)).toEqual([]);

    const boxes = await readButtonBoxes(page);
    const expectUnmovedBy = async (text: RegExp): Promise<void> => {
      await expect(verdict(page)).toHaveText(text);
      await expectToolbarFits(page);
      expect(await readButtonBoxes(page), text.source).toEqual(boxes);
    };
    await seekAndWait(page, 6);
    await expectUnmovedBy(/at risk/);
    await seekAndWait(page, 9);
    await expectUnmovedBy(/^\d+ (writes )?lost/);
    for (const [index, mode] of ["Quorum", "Sync", "Leaderless", "Async"].entries()) {
      await toolbarButton(page, mode).click();
      await expect(toolbarButton(page, mode)).toHaveAttribute("aria-pressed", "true");
      await seekAndWait(page, 10 + index);
      // Only the leaderless replay meets the same partition as the asynchronous mode, which splits the verdict.
      await expectUnmovedBy(mode === "Leaderless" ? /^Async: .* Leaderless.*: / : /^\d+ (writes )?lost/);
    }
  });
}

test("two quick presses of Increase N give five replicas", async ({ page }) => {
  await openPaused(page, "./");
  await clusterButton(page).click();
  await page.getByRole("button", { name: "Increase N" }).dblclick();
  await expect(clusterButton(page)).toHaveText("5 replicas");
  await expect(replicas(page)).toHaveCount(5);
});

test("the cluster menu covers no replica on a laptop", async ({ sharedPage: page }) => {
  await openRun(page, ASYNC_PARTITION, 1280, 720);
  await clusterButton(page).click();
  const menu = page.getByRole("dialog", { name: "Cluster" });
  await expect(menu.getByRole("button").last()).toBeInViewport();
  const right = await menu.evaluate((popup) => popup.getBoundingClientRect().right);
  const lefts = await replicas(page).evaluateAll((all) => all.map((one) => one.getBoundingClientRect().left));
  expect(lefts).toHaveLength(5);
  expect(Math.min(...lefts)).toBeGreaterThan(right);
  await clusterButton(page).click();
  await expect(menu).toHaveCount(0);
});

test("the toolbar's popups and the partition panel pass the accessibility audit", async ({ sharedPage: page }) => {
  const auditAndClose = async (part: Locator, state: string): Promise<void> => {
    await expect(part).toBeVisible();
    await expectAccessible(page, state);
    await page.keyboard.press("Escape");
    await expect(part).toBeHidden();
  };
  await openRun(page, ASYNC_PARTITION);
  await seekAndWait(page, 9);
  await toolbarButton(page, "Quorum").click();
  await expect(toolbarButton(page, "Quorum")).toHaveAttribute("aria-pressed", "true");
  await clusterButton(page).click();
  await page.getByRole("button", { name: "Decrease W" }).click();
  await auditAndClose(page.getByRole("dialog", { name: "Cluster" }).getByText("W is below a majority"), "cluster menu");
  await openViewMenu(page);
  await auditAndClose(page.getByRole("menu"), "View menu");
  await auditAndClose(await openCounts(page), "counts and guarantees");
  await page.keyboard.press("p");
  await auditAndClose(page.getByRole("region", { name: "Partition the network" }), "partition panel");
});

test("the toolbar fits 320 px with a split verdict", async ({ sharedPage: page }) => {
  await openRun(page, ASYNC_PARTITION);
  await seekAndWait(page, 9);
  await resize(page, 320, 640);
  await expectToolbarFits(page);
  for (const mode of ["Quorum", "Leaderless"]) {
    await clusterButton(page).click();
    await page
      .getByRole("dialog")
      .getByRole("button", { name: new RegExp(`^${mode}`) })
      .click();
    await expect(verdict(page)).toHaveText(mode === "Quorum" ? /^\d+ lost/ : /^Async: \d+ lost.* Leaderless: /);
    await expectToolbarFits(page);
  }
});

test("the toolbar fits 320 px inside a shard, and switches to another", async ({ sharedPage: page }) => {
  const inputs = compileInputs({ cluster: { mode: "leaderless" }, shards: { count: 3, machines: 3 } });
  await openRun(page, createPausedLink(inputs, seconds(2)), 320, 640);
  await expectToolbarFits(page);
  await page.getByRole("button", { name: /^Open shard A/ }).click();
  await expect(page.getByRole("banner").getByRole("button", { name: "Shard A" })).toBeVisible();
  await expect(verdict(page)).toBeVisible();
  await expectToolbarFits(page);
  await page.getByRole("banner").getByRole("button", { name: "Shard A" }).click();
  await page.getByRole("menuitemradio", { name: /^Shard B/ }).click();
  await expect(page.getByRole("banner").getByRole("button", { name: "Shard B" })).toBeVisible();
});

for (const [name, query] of [
  ["Lesson", "lesson=who-leads"],
  ["Puzzle", "scenario=one-cut"],
] as const) {
  test(`a ${name.toLowerCase()} shows no verdict`, { tag: "@long" }, async ({ page }) => {
    await page.goto(`./?${query}`);
    await expect(page.getByRole("region", { name, exact: true })).toBeVisible();
    await expect(toolbarButton(page, "Menu")).toBeVisible();
    await expect(verdict(page)).toHaveCount(0);
  });
}

test("the toolbar expands again when a late font replaces the wider fallback", async ({ page }) => {
  await page.route(/\.woff2$/, async (route) => {
    await clusterButton(page).waitFor();
    await route.continue();
  });
  await page.setViewportSize({ width: 1_024, height: 768 });
  await page.goto("./", { waitUntil: "commit" });
  await clusterButton(page).waitFor();
  await page.evaluate(() => document.fonts.ready.then(() => undefined));
  for (const label of ["Leaderless", "Lessons"]) await expect(toolbarButton(page, label)).toBeVisible();
});
