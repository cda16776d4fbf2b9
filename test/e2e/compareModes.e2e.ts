// The comparison dialog runs every replication mode on the same seed in the background and tabulates the results.
import { readFile } from "node:fs/promises";
import type { Locator, Page } from "@playwright/test";
import {
  causeSiteOutage,
  chooseReplicaAction,
  chooseView,
  clock,
  expectWorkerCount,
  leader,
  openPaused,
  readReplicaLabel,
  readSettledState,
  replica,
  runHash,
  seekAndWait,
  waitForPrefetch,
} from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

test.use({ loadsAhead: true });

function compareView(page: Page): Locator {
  return page.getByRole("region", { name: "Compare", exact: true });
}

function tableOf(page: Page): Locator {
  return compareView(page).getByRole("table");
}

/** The numbers of one row: asynchronous, quorum, synchronous, leaderless. */
async function row(page: Page, measure: string): Promise<readonly number[]> {
  const cells = await tableOf(page)
    .getByRole("row", { name: new RegExp(`^${measure}`) })
    .getByRole("cell")
    .allInnerTexts();
  return cells.map((text) => Number.parseFloat(text.replace(/[^\d.]/g, "")));
}

test("in a site outage, asynchronous loses writes, quorum loses none and synchronous is slowest", {
  tag: "@long",
}, async ({ page }) => {
  await openPaused(page);
  await waitForPrefetch(page);
  await causeSiteOutage(page);
  await expectWorkerCount(page, 3);
  const workers = page.workers().length;
  await chooseView(page, "Compare modes");
  const dialog = compareView(page);
  await expect(tableOf(page)).toBeVisible();
  // The comparison adds one worker and leaves the open run's workers alone.
  expect(page.workers().length).toBe(workers + 1);

  await expect(tableOf(page).getByRole("row", { name: /^Acknowledged writes lost [1-9]/ })).toBeVisible();
  // The conclusion is on the page without scrolling.
  await expect(dialog.getByRole("list", { name: "Results by concern" })).toBeInViewport({ ratio: 1 });
  const [lost = 0, ...kept] = await row(page, "Acknowledged writes lost");
  expect(lost).toBeGreaterThan(0);
  expect(kept).toEqual([0, 0, 0]);
  const [asynchronous = 0, quorum = 0, synchronous = 0] = await row(page, "Write latency, p50");
  expect(asynchronous).toBeLessThan(quorum);
  expect(quorum).toBeLessThan(synchronous);
  const [, slow = 0, slowest = 0] = await row(page, "Longest write outage");
  expect(slowest).toBeGreaterThan(slow);

  const download = page.waitForEvent("download");
  await dialog.getByRole("button", { name: "CSV" }).click();
  const csv = await readFile(await (await download).path(), "utf8");
  expect(csv.split("\n")[1]).toContain(`Asynchronous,`);
  expect(csv.split("\n")[1]).toContain(`,${lost},`);
});

test("compares a leader crash from the start without changing the open run", { tag: "@long" }, async ({ page }) => {
  await openPaused(page);
  await seekAndWait(page, 6);
  const first = await readReplicaLabel(leader(page));
  await chooseReplicaAction(page, leader(page), /^Kill/);
  await expectWorkerCount(page, 2);
  await expect(replica(page, first.name, /down/)).toBeVisible();
  await seekAndWait(page, 7);
  await expect(leader(page)).toHaveCount(1);
  const { hash, instant } = await readSettledState(page);

  await page.keyboard.press("m");
  const dialog = compareView(page);
  await expect(dialog.getByText("Each cluster repeats your run, with a crash at 6.000 s.")).toBeVisible();
  await dialog.getByRole("button", { name: "Modes from the start" }).click();
  await expect(tableOf(page).getByRole("caption")).toContainText("from 0.000 s");
  const [, quorum = 0, synchronous = 0] = await row(page, "Longest write outage");
  expect(quorum).toBeGreaterThan(0);
  // With one of three replicas down, synchronous writes cannot be acknowledged.
  expect(synchronous).toBeGreaterThan(30);
  await expect(dialog.getByText(/the leader hit (whichever replica leads|the same replica)/)).toBeVisible();

  // The playhead can show any time. Before the crash, the killed replica leads in every run.
  await dialog.getByRole("slider", { name: "Playhead of the compared runs" }).press("End");
  await expect(dialog.getByRole("img", { name: new RegExp(`^Synchronous: .*${first.name} is down`) })).toBeVisible();
  await dialog.getByRole("slider", { name: "Playhead of the compared runs" }).press("Home");
  await dialog.getByRole("combobox", { name: "Speed" }).selectOption("5×");
  await dialog.getByRole("button", { name: "Play" }).click();
  await expect(
    dialog.getByRole("img", { name: new RegExp(`^Synchronous: .*${first.name} is leader in term ${first.term}`) }),
  ).toBeVisible();

  await page.keyboard.press("Escape");
  await expect(dialog).toHaveCount(0);
  expect(await runHash(page)).toBe(hash);
  await expect(clock(page)).toHaveText(instant);
});

test("class mode plays the runs with their counters, then shows a large table", {
  tag: "@long",
}, async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await openPaused(page);
  await causeSiteOutage(page);
  await page.keyboard.press("m");
  const dialog = compareView(page);
  await expect(tableOf(page).getByRole("row", { name: /^Acknowledged writes lost [1-9]/ })).toBeVisible();
  await dialog.getByRole("button", { name: "Present" }).click();
  const asynchronous = dialog.getByRole("figure").first();
  await expect(asynchronous.getByRole("definition").last()).toHaveText(/^× [1-9]/);
  await expect(dialog.getByRole("button", { name: "Show the table" })).toBeInViewport({ ratio: 1 });
  await expectAccessible(page, "the stages for a class", { within: ".compare-page" });
  await page.keyboard.press("PageDown");
  const lost = tableOf(page).getByRole("row", { name: /^Acknowledged writes lost/ });
  await expect(lost).toBeInViewport({ ratio: 1 });
  expect(await lost.evaluate((row) => Number.parseFloat(getComputedStyle(row).fontSize))).toBeGreaterThanOrEqual(24);
  await expectAccessible(page, "the table for a class", { within: ".compare-page" });
});

test("no replica is cut off when a presenter compares the modes", { tag: "@long" }, async ({ page }) => {
  await openPaused(page);
  await page.keyboard.press("f");
  await expect(page.locator("html")).toHaveAttribute("data-projector");
  await page.keyboard.press("m");
  const dialog = page.getByRole("dialog", { name: "Compare" });
  await dialog.getByRole("button", { name: "Pause" }).click();
  await dialog.getByRole("slider").press("Home");
  for (const name of ["r1", "r2", "r3"]) {
    await expect(page.locator(".compare-field").first().getByText(name, { exact: true }).first()).toBeInViewport({
      ratio: 0.99,
    });
  }
});

test("the comparison dialog passes the accessibility audit", { tag: "@long" }, async ({ page }) => {
  await openPaused(page);
  await causeSiteOutage(page);
  await page.keyboard.press("m");
  await expect(tableOf(page).getByRole("row", { name: /^Acknowledged writes lost [1-9]/ })).toBeVisible();
  await expect(compareView(page).getByRole("img", { name: /^Quorum: r\d/ })).toBeVisible();
  await expectAccessible(page, "the comparison", { within: ".compare-page" });
});
