// Every mode on one seed, side by side, computed beside the open run: what each costs stands in a table.
import { readFile } from "node:fs/promises";
import type { Locator, Page } from "@playwright/test";
import {
  chooseVerb,
  clock,
  isLoadedAhead,
  leader,
  openStill,
  replica,
  runHash,
  standAt,
  standing,
  told,
  workersAre,
} from "./app.ts";
import { axeFindsNothing } from "./axe.ts";
import { expect, test } from "./page.ts";

test.use({ loadsAhead: true });

function dialogOf(page: Page): Locator {
  return page.getByRole("dialog", { name: "Compare" });
}

function tableOf(page: Page): Locator {
  return dialogOf(page).getByRole("table");
}

/** The numbers of one row: asynchronous, quorum, synchronous, leaderless. */
async function row(page: Page, measure: string): Promise<readonly number[]> {
  const cells = await tableOf(page)
    .getByRole("row", { name: new RegExp(`^${measure}`) })
    .getByRole("cell")
    .allInnerTexts();
  return cells.map((text) => Number.parseFloat(text.replace(/[^\d.]/g, "")));
}

test("a site goes dark in every mode: asynchronous loses writes, quorum none, synchronous is slowest", {
  tag: "@long",
}, async ({ page }) => {
  await openStill(page);
  await isLoadedAhead(page);
  const workers = page.workers().length;
  await page.getByRole("button", { name: "Compare the modes from here" }).click();
  const dialog = dialogOf(page);
  await expect(tableOf(page)).toBeVisible();
  // Its own thread beside those of the open run, which keep what they have.
  expect(page.workers().length).toBe(workers + 1);

  await expect(dialog.getByRole("combobox", { name: "And then" })).toHaveValue("darkSite");
  await expect(tableOf(page).getByRole("row", { name: /^Changes of leader [1-9]/ })).toBeVisible();
  // The conclusion is on the page without scrolling.
  await expect(tableOf(page).getByRole("row", { name: /^Changes of leader/ })).toBeInViewport({ ratio: 1 });
  const [lost = 0, ...kept] = await row(page, "Acknowledged writes lost");
  expect(lost).toBeGreaterThan(0);
  expect(kept).toEqual([0, 0, 0]);
  const [asynchronous = 0, quorum = 0, synchronous = 0] = await row(page, "Write latency, p50");
  expect(asynchronous).toBeLessThan(quorum);
  expect(quorum).toBeLessThan(synchronous);
  const [, slow = 0, slowest = 0] = await row(page, "Nobody could save");
  expect(slowest).toBeGreaterThan(slow);

  const download = page.waitForEvent("download");
  await dialog.getByRole("button", { name: "CSV" }).click();
  const csv = await readFile(await (await download).path(), "utf8");
  expect(csv.split("\n")[1]).toContain(`Asynchronous,`);
  expect(csv.split("\n")[1]).toContain(`,${lost},`);
});

test("a leader that was killed is compared from the beginning; the open run is as it was", { tag: "@long" }, async ({
  page,
}) => {
  await openStill(page);
  await standAt(page, 6);
  const first = await told(leader(page));
  await chooseVerb(page, leader(page), /^Kill/);
  await workersAre(page, 2);
  await expect(replica(page, first.name, /down/)).toBeVisible();
  await standAt(page, 7);
  await expect(leader(page)).toHaveCount(1);
  const { hash, instant } = await standing(page);

  await page.keyboard.press("m");
  const dialog = dialogOf(page);
  await dialog.getByRole("button", { name: "Modes from the beginning" }).click();
  await expect(tableOf(page).getByRole("caption")).toContainText("from 0.000 s");
  const [, quorum = 0, synchronous = 0] = await row(page, "Nobody could save");
  expect(quorum).toBeGreaterThan(0);
  // One dead replica of three: nobody acknowledges at all copies any more.
  expect(synchronous).toBeGreaterThan(30);
  await expect(dialog.getByText(/the leader (is done to whoever leads|met the same replica)/)).toBeVisible();

  // The picture at any instant: before its death the killed one leads in every run.
  await dialog.getByRole("slider", { name: "Playhead of the compared runs" }).press("End");
  await expect(dialog.getByRole("img", { name: new RegExp(`^Synchronous: .*${first.name} is down`) })).toBeVisible();
  await dialog.getByRole("slider", { name: "Playhead of the compared runs" }).press("Home");
  await dialog.getByRole("combobox", { name: "Speed" }).selectOption("5×");
  await dialog.getByRole("button", { name: "Play" }).click();
  await expect(
    dialog.getByRole("img", { name: new RegExp(`^Synchronous: .*${first.name} leads term ${first.term}`) }),
  ).toBeVisible();

  await page.keyboard.press("Escape");
  await expect(dialog).toHaveCount(0);
  expect(await runHash(page)).toBe(hash);
  await expect(clock(page)).toHaveText(instant);
});

test("a class sees the runs play, each with its count, and then a table that is read from afar", {
  tag: "@long",
}, async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await openStill(page);
  await page.keyboard.press("m");
  const dialog = dialogOf(page);
  await dialog.getByRole("combobox", { name: "And then" }).selectOption("the leader is cut off with a shop, then dies");
  await expect(tableOf(page).getByRole("row", { name: /^Changes of leader [1-9]/ })).toBeVisible();
  await dialog.getByRole("button", { name: "Show to a class" }).click();
  const asynchronous = dialog.getByRole("figure").first();
  await expect(asynchronous.getByRole("definition").last()).toHaveText(/^× [1-9]/);
  await expect(dialog.getByRole("button", { name: "Show the table" })).toBeInViewport({ ratio: 1 });
  await axeFindsNothing(page, "the stages for a class", { within: "[role=dialog]" });
  await page.keyboard.press("PageDown");
  const lost = tableOf(page).getByRole("row", { name: /^Acknowledged writes lost/ });
  await expect(lost).toBeInViewport({ ratio: 1 });
  expect(await lost.evaluate((row) => Number.parseFloat(getComputedStyle(row).fontSize))).toBeGreaterThanOrEqual(24);
  await axeFindsNothing(page, "the table for a class", { within: "[role=dialog]" });
});

test("axe finds nothing in the comparison", { tag: "@long" }, async ({ page }) => {
  await openStill(page);
  await page.keyboard.press("m");
  await dialogOf(page)
    .getByRole("combobox", { name: "And then" })
    .selectOption("the leader is cut off with a shop, then dies");
  await expect(tableOf(page).getByRole("row", { name: /^Changes of leader [1-9]/ })).toBeVisible();
  await expect(dialogOf(page).getByRole("img", { name: /^Quorum: r\d/ })).toBeVisible();
  await axeFindsNothing(page, "the comparison", { within: "[role=dialog]" });
});
