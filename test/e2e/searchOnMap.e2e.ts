// The search on the map, in a link and after a reload.
import type { Locator, Page } from "@playwright/test";
import { seconds } from "../../src/base/units.ts";
import { type Box, overlapArea } from "../../src/view/layout/geometry.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { chooseFromMainMenu, chooseView, createPausedLink, dismiss, openPanel, readSavedRuns } from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

const QUERY = "hiking boot";
const RESULT = "Wide Valley hiking boot";
const PRODUCTS = { workload: { clients: 3, embedding: "meaning" } };
const SHARDED = { ...PRODUCTS, shards: { count: 3, machines: 4 } };

interface PaintedText extends Box {
  readonly text: string;
}

declare global {
  interface Window {
    mapTexts?: PaintedText[];
  }
}

/** Keeps the texts of the main map's latest picture. */
function recordMapTexts(): void {
  const { prototype } = CanvasRenderingContext2D;
  const { fillText, clearRect } = prototype;
  prototype.clearRect = function (...area) {
    if (this.canvas.closest(".map-surface")) window.mapTexts = [];
    clearRect.apply(this, area);
  };
  prototype.fillText = function (text, x, y) {
    fillText.call(this, text, x, y);
    if (!this.canvas.closest(".map-surface")) return;
    const {
      width,
      actualBoundingBoxLeft: left,
      actualBoundingBoxAscent: up,
      actualBoundingBoxDescent: down,
    } = this.measureText(text);
    window.mapTexts?.push({ text, x: x - left, y: y - up, width, height: up + down });
  };
}

async function expectClearLabels(page: Page): Promise<void> {
  await page.evaluate(() => new Promise(requestAnimationFrame));
  const read = (): Promise<PaintedText[]> => page.evaluate(() => window.mapTexts ?? []);
  await expect.poll(async () => (await read()).filter(({ text }) => text.startsWith(RESULT))).toHaveLength(1);
  const texts = await read();
  expect(texts.filter((one) => texts.some((other) => other !== one && overlapArea(one, other) > 0))).toEqual([]);
}

const field = (page: Page): Locator => page.locator("input[enterkeyhint=search]:visible");
const button = (page: Page, name: string): Locator => page.getByRole("button", { name, exact: true });

async function openAndSearch(page: Page, scenario: object, query = QUERY): Promise<Locator> {
  await page.addInitScript(recordMapTexts);
  await page.goto(`./#${createPausedLink(compileInputs(scenario), seconds(2))}`);
  await dismiss(page, "Opened a shared run");
  const panel = await openPanel(page, "Search");
  await field(page).fill(query);
  return panel;
}

async function reloadOnceSaved(page: Page, saved: RegExp): Promise<void> {
  await expect.poll(async () => (await readSavedRuns(page)).some(({ text }) => saved.test(text))).toBe(true);
  await page.reload();
}

for (const [name, scenario] of Object.entries({ "one replica group": PRODUCTS, shards: SHARDED })) {
  for (const viewport of [
    { width: 1280, height: 720 },
    { width: 390, height: 664 },
  ]) {
    // The test of the search field also checks the labels of one replica group in a wide window.
    const tag = scenario === SHARDED && viewport.width < 600 ? [] : "@long";
    test(`shows a result on the map of ${name}, ${viewport.width} pixels wide`, { tag }, async ({ page }) => {
      await page.setViewportSize(viewport);
      const panel = await openAndSearch(page, scenario);
      await panel.getByRole("button", { name: RESULT }).click();
      await button(page, "Show on the map").click();
      await expect(page.getByText(`Marked: ${RESULT}. Nearest:`)).toBeAttached();
      await expect(panel).toBeVisible({ visible: viewport.width > 600 });
      await expect(field(page)).toHaveValue(QUERY);
      const map = page.getByRole("application", { name: "Main map" });
      await expect(map).toBeInViewport({ ratio: 0.98 });
      await expectClearLabels(page);
      const labels = await page.evaluate(() => window.mapTexts ?? []);
      for (const { x, y } of labels.slice(-6)) {
        await map.hover({ position: { x, y } });
        await expectClearLabels(page);
      }
    });
  }
}

test("the map and the side-by-side view have a search field only while the panel has none", async ({ page }) => {
  const panel = await openAndSearch(page, PRODUCTS);
  await chooseView(page, "Embedding map");
  for (const view of [".map-surface", ".target-pair"]) {
    await expect(page.locator(view)).toBeVisible();
    await openPanel(page, "Search");
    await panel.getByRole("button", { name: RESULT }).hover();
    await expect(field(page)).toHaveValue(QUERY);
    if (view === ".map-surface") await expectClearLabels(page);
    await panel.getByRole("button", { name: RESULT }).click();
    await expect(button(page, "Show on the map")).toBeVisible();
    await field(page).fill("boot");
    await expect(panel).toBeHidden();
    await expect(field(page)).toBeFocused();
    await field(page).fill(QUERY);
    await button(page, "Compare replicas").click();
  }
});

test("a reload restores a query that is the only change to the first run", async ({ page }) => {
  await page.goto("./");
  const panel = await openPanel(page, "Search");
  await field(page).fill(QUERY);
  await panel.getByRole("tab", { name: /r3/ }).click();
  await reloadOnceSaved(page, /"text":"hiking boot".*"(replica|client)":3/);
  await expect(field(page)).toHaveValue(QUERY);
  await expect(panel.getByRole("tab", { name: /r3/, selected: true })).toBeVisible();
});

for (const [name, scenario, query, result] of [
  ["a colour", { workload: { dataset: "colours" } }, "#ff6347", /tomato|coral|red/i],
  ["a search across shards", SHARDED, QUERY, RESULT],
] as const) {
  test(`a link and a reload restore ${name}, and send nothing`, { tag: "@long" }, async ({ page, otherUserPage }) => {
    await openAndSearch(page, scenario, query);
    await reloadOnceSaved(page, new RegExp(`"text":"${query}"`));
    await expect(field(page)).toHaveValue(query);
    await chooseFromMainMenu(page, /^Share/);
    await otherUserPage.goto(await page.getByLabel("Link", { exact: true }).inputValue());
    await expect(otherUserPage.getByText("It matches the original exactly.")).toBeVisible();
    await expect(field(otherUserPage)).toHaveValue(query);
    await expect(otherUserPage.getByRole("button", { name: result }).first()).toBeVisible();
    expect((await readSavedRuns(page)).filter(({ actions }) => actions > 0)).toEqual([]);
  });
}
