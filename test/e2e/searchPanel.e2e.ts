// Five replicas, a partition and a stale search fit on one screen, and only a sent search changes the run.
import type { Page } from "@playwright/test";
import { seconds } from "../../src/base/units.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { compileStaleJackets } from "../support/staleJackets.ts";
import {
  chooseReplicaAction,
  createPausedLink,
  dismiss,
  headline,
  isBlank,
  openPanel,
  replica,
  replicas,
  resize,
  runHash,
  seekAndWait,
} from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";
import { findLayoutProblems } from "./layoutProblems.ts";
import { openPartition, searchStaleReplica } from "./stalePartition.ts";
import { listVisibleControls } from "./visibleControls.ts";

const measureStageShare = (page: Page) =>
  page
    .locator(".app-stage > .stage")
    .evaluate((stage) => (stage.clientWidth * stage.clientHeight) / (innerWidth * innerHeight));

/** The first test leaves this search on the shared page. A test that changes it must come after those that need it. */
async function showStaleSearch(page: Page): Promise<void> {
  if (!isBlank(page)) return;
  await openPartition(page);
  await searchStaleReplica(page);
}

test("a stale search moves no replica, clips no name and leaves the stage its share", async ({ sharedPage: page }) => {
  await openPartition(page);
  const readPlaces = () =>
    replicas(page)
      .getByText(/^r\d$/)
      .evaluateAll((names) => names.map((name) => name.getBoundingClientRect().toJSON()));
  const places = await readPlaces();
  expect(places).toHaveLength(5);
  await searchStaleReplica(page);
  await expect(page.getByRole("tabpanel")).toContainText("Preview: client c2 would get this from r2.");
  await expect.poll(readPlaces).toEqual(places);
  expect(await measureStageShare(page)).toBeGreaterThanOrEqual(0.5);
  for (const name of await page.locator(".result-name").all()) {
    await expect(name).toBeInViewport({ ratio: 0.99 });
    expect(await name.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
  }
  await expectAccessible(page, "a stale search");
  await resize(page, 390, 844);
  expect(await measureStageShare(page)).toBeGreaterThanOrEqual(0.4);
  await resize(page, 1366, 768);
});

for (const count of [3, 5]) {
  test(`five results, a missing one and their marks fit at 1280x720 with ${count} replicas`, {
    tag: count === 5 ? [] : "@long",
  }, async ({ page }) => {
    await page.goto(`./#${createPausedLink(compileStaleJackets({ replicas: count, leader: "r1" }), seconds(3))}`);
    await dismiss(page, "Opened a shared run");
    await resize(page, 1280, 720);
    await chooseReplicaAction(page, replica(page, "r3"), "Search here");
    await expect(page.locator(".result")).toHaveCount(6);
    const measureOverflow = (panel: Element) => [
      panel.scrollWidth - panel.clientWidth,
      panel.scrollHeight - panel.clientHeight,
    ];
    await expect.poll(() => page.locator(".search-panel").evaluate(measureOverflow)).toEqual([0, 0]);
    await expect.poll(() => findLayoutProblems(page)).toEqual([]);
  });
}

test("a short window offers the search's next step below the panel", async ({ page }) => {
  await openPartition(page);
  await resize(page, 683, 384);
  await searchStaleReplica(page);
  await expect(page.locator(".result-name").first()).toBeInViewport({ ratio: 0.99 });
  await expect.poll(() => findLayoutProblems(page)).toEqual([]);
});

test("previews leave the run hash alone, and a sent search changes it", async ({ page, otherUserPage }) => {
  await openPartition(otherUserPage);
  await seekAndWait(otherUserPage, 10);
  await openPartition(page);
  await searchStaleReplica(page);
  await page.getByRole("tab", { name: /^r4/ }).click();
  await expect(page.getByRole("tabpanel")).toContainText("Preview: r4’s own data.");
  await seekAndWait(page, 10);
  expect(await runHash(page)).toBe(await runHash(otherUserPage));
  await page.getByRole("button", { name: "Send from c2" }).click();
  await expect(page.getByText("Sent at 10.000 s:")).toBeVisible();
  for (const one of [page, otherUserPage]) await seekAndWait(one, 11);
  await expect(page.getByRole("list", { name: "Results" })).toBeVisible();
  await expect(page.getByRole("tab")).toHaveCount(0);
  expect(await runHash(page)).not.toBe(await runHash(otherUserPage));
});

test("at most 37 controls are visible beside a stale search", async ({ sharedPage: page }) => {
  await showStaleSearch(page);
  const names = (await listVisibleControls(page)).filter(({ isFigure }) => !isFigure).map(({ name }) => name);
  expect(names).toEqual(expect.arrayContaining(["Menu", "Send from c2", "Play"]));
  expect(names.length, names.join("\n")).toBeLessThanOrEqual(37);
});

test("the headline keeps its size, and the field shows a long product name whole", async ({ sharedPage: page }) => {
  await showStaleSearch(page);
  await expect(headline(page)).toHaveCSS("font-size", "30px");
  await page.getByRole("tab", { name: /^r4/ }).click();
  // The partition is more important than correct results.
  await expect(page.locator(".steps-reason")).toHaveText("r4’s results are correct.");
  await expect(page.locator(".steps-reason")).toBeInViewport({ ratio: 0.99 });
  const field = page.getByRole("textbox", { name: "Search products" });
  await field.fill("Hedgehog sleeping bag");
  await page.getByRole("button", { name: /^Hedgehog 3-season/ }).click();
  await page.getByRole("button", { name: "Find similar" }).click();
  await expect(field).toHaveValue("similar to Hedgehog 3-season sleeping bag");
  expect(await field.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
});

test("a sharded preview shows what dead machines cost, and leaves the run unchanged", { tag: "@long" }, async ({
  page,
}) => {
  const actions = ["m1", "m2", "m3"].map((machine) => ({ at: "1s", do: "crash", machine }));
  await page.goto(`./#${createPausedLink(compileInputs({ shards: { count: 6, machines: 6 }, actions }), seconds(5))}`);
  await dismiss(page, "Opened a shared run");
  const hash = await runHash(page);
  const panel = await openPanel(page, "Search");
  await expect(headline(page)).toHaveText("Shard A would not answer.");
  await expect(panel.getByText("missing from A: no reply")).toHaveCount(2);
  await expectAccessible(page, "a sharded preview");
  await panel.getByRole("textbox").fill("tent");
  await expect(panel.getByRole("listitem").first()).toContainText(/tent/i);
  expect(await runHash(page)).toBe(hash);
});

test("a search sent from inside a shard goes to all shards", { tag: "@long" }, async ({ page }) => {
  await page.goto(`./#${createPausedLink(compileInputs({ shards: { count: 3, machines: 3 } }), seconds(2))}`);
  await dismiss(page, "Opened a shared run");
  await page.getByRole("button", { name: "Open shard B" }).click();
  const panel = await openPanel(page, "Search");
  await expect(panel.getByRole("tab")).toHaveCount(3);
  await panel.getByRole("textbox").fill("tent");
  await panel.getByRole("button", { name: /^Send from/ }).click();
  await expect(panel.getByRole("status")).toHaveText(
    /^Sent at 2\.000 s: c\d heard from 3 of 3 shards\. Result: correct\.$/,
  );
  await expect(panel.getByRole("listitem").first()).toContainText(/tent/i);
  await expect(page.getByRole("button", { name: "Open shard B" })).toBeVisible();
  await expectAccessible(page, "a sharded search", { within: ".search-panel" });
});

test("every page of the search and every section of the settings is accessible", { tag: "@long" }, async ({ page }) => {
  const audit = (state: string) => expectAccessible(page, state, { within: ".app-side" });
  const press = (name: string) => page.getByRole("button", { name }).click();
  await openPartition(page);
  await searchStaleReplica(page);
  await page.getByRole("list", { name: "Results" }).getByRole("button").first().click();
  await expect(page.getByRole("button", { name: "Find similar" })).toBeVisible();
  await audit("a product's page");
  await press("Back to the results");
  await press("Send from c2");
  await seekAndWait(page, 10);
  await audit("a sent search");
  await press("Ranks and options");
  await expect(page.getByRole("table", { name: /^Rank/ })).toBeVisible();
  await audit("the ranks");
  const toggles = (await openPanel(page, "Settings")).getByRole("heading", { level: 3 }).getByRole("button");
  await expect(toggles.first()).toBeVisible();
  await audit("folded settings");
  for (const toggle of await toggles.all()) await toggle.click();
  await audit("unfolded settings");
});

test("a phone enlarges the panel over the stage, until the panel closes", async ({ sharedPage: page }) => {
  if (isBlank(page)) await openPartition(page);
  await resize(page, 390, 844);
  const panel = await openPanel(page, "Settings");
  await panel.getByRole("button", { name: "Enlarge the panel" }).click();
  expect((await panel.boundingBox())?.height).toBeGreaterThan(700);
  await expect(replicas(page)).toHaveCount(0);
  await panel.getByRole("button", { name: "Close the panel" }).click();
  await openPanel(page, "Search");
  await expect(replicas(page)).toHaveCount(5);
});
