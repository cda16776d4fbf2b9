// Layout proportions and accessibility audits in common states.

import type { Locator, Page } from "@playwright/test";
import { caseCount } from "../support/cases.ts";
import {
  answers,
  clusterButton,
  headline,
  healPartitionButton,
  leader,
  openApp,
  openPanel,
  openPaused,
  partitionNetwork,
  replica,
  replicas,
  resize,
  search,
  seekAndWait,
  verdict,
} from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

async function expectNoPageScroll(page: Page): Promise<void> {
  const overflow = await page.evaluate(() => {
    scrollTo(50, 200);
    const { scrollWidth, clientWidth, scrollHeight, clientHeight } = document.documentElement;
    return { right: scrollWidth - clientWidth, down: scrollHeight - clientHeight, scrolled: scrollX + scrollY };
  });
  expect(overflow).toEqual({ right: 0, down: 0, scrolled: 0 });
}

/** The fraction of the viewport that the cluster drawing occupies. */
const shareOfStage = (page: Page) => shareOf(page, page.getByRole("region", { name: "Stage" }));

/** The fraction that the stage occupies together with its story and legend, but without the side panel. */
async function shareOfMainArea(page: Page): Promise<number> {
  const panel = page.getByRole("region", { name: / panel$/ });
  return (await shareOf(page, page.getByRole("main"))) - ((await panel.isVisible()) ? await shareOf(page, panel) : 0);
}

async function shareOf(page: Page, part: Locator): Promise<number> {
  const box = await part.boundingBox();
  const size = page.viewportSize();
  if (box === null || size === null) throw new Error("The stage has no box.");
  return (box.width * box.height) / (size.width * size.height);
}

async function collapseTimeline(page: Page): Promise<void> {
  const toggle = page.getByRole("button", { name: "Timeline", exact: true });
  await toggle.click();
  await expect(toggle).toHaveAttribute("aria-expanded", "false");
}

test("at 1440x900 the stage area keeps 60% of the page with search results open, and no replica is covered", async ({
  still: page,
}) => {
  await search(page, "sharp kitchen knife");
  expect(await shareOfStage(page)).toBeGreaterThanOrEqual(0.45);
  await expectNoPageScroll(page);
  for (const figure of await replicas(page).all()) await figure.click({ trial: true });
  // The story button must not overlap the legend.
  const next = page.getByRole("region", { name: "What happens" }).getByRole("button").last();
  expect(overlap(await boxOf(next), await boxOf(page.getByRole("list", { name: "Legend" })))).toBe(false);
  await collapseTimeline(page);
  expect(await shareOfMainArea(page)).toBeGreaterThanOrEqual(0.6);
});

test("the stage and every panel pass the accessibility audit", async ({ still: page }) => {
  await search(page, "warm jacket for rain");
  await expectAccessible(page, "search results", { inBothThemes: true });
  const panel = { within: ".app-side", inBothThemes: true } as const;
  for (const name of ["Write", "Events", "Settings"] as const) {
    await openPanel(page, name);
    await expectAccessible(page, name, panel);
  }
  const folded = page.getByRole("heading", { level: 3 }).getByRole("button", { expanded: false });
  do await folded.first().click();
  while ((await folded.count()) > 0);
  await expectAccessible(page, "Settings, unfolded", panel);
});

test("menus and dialogs pass the accessibility audit", { tag: "@long" }, async ({ still: page }) => {
  await leader(page).click();
  await expect(page.getByRole("menu")).toBeVisible();
  await expectAccessible(page, "menu of verbs");
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Menu" }).click();
  await expect(page.getByRole("menuitem", { name: "Glossary and help" })).toBeVisible();
  await expectAccessible(page, "menu");
  await page.keyboard.press("Escape");
  await expect(page.getByRole("menu")).toHaveCount(0);
  await page.keyboard.press("?");
  await expect(page.getByRole("dialog")).toBeVisible();
  await expectAccessible(page, "keys");
});

test("the page passes the accessibility audit with doomed and with lost writes", { tag: "@long" }, async ({
  still: page,
}) => {
  await page.getByRole("button", { name: /^Async/ }).click();
  await partitionNetwork(page, "Leader and its clients");
  await seekAndWait(page, 10);
  await expect(page.getByRole("button", { name: /acknowledged writes will be rolled back/ })).toBeVisible();
  await search(page, "warm jacket for rain");
  await expectAccessible(page, "partition with doomed writes");
  await healPartitionButton(page).click();
  await seekAndWait(page, 13);
  await expect(page.getByRole("status", { name: /acknowledged writes? lost$/ })).toBeVisible();
  await expectAccessible(page, "lost writes");
});

test.describe("1024x768", () => {
  test.use({ viewport: { width: 1024, height: 768 } });

  test("the panel is a sheet that opens and closes; nothing scrolls", { tag: "@long" }, async ({ page }) => {
    await page.goto("./");
    await expectNoPageScroll(page);
    await expect(page.getByRole("region", { name: "Search panel" })).toBeHidden();
    await test.step("the search opens beside the stage on the first screen", async () => {
      await page.getByRole("group", { name: "Actions" }).getByRole("button", { name: "Search" }).click();
      const shop = page.getByRole("region", { name: "Search panel" });
      await expect(shop.getByRole("listitem").first()).toBeVisible();
      await expectNoPageScroll(page);
      await expectNoOverlap(page, [shop, ...(await glyphs(page).all())]);
      await page.keyboard.press("Escape");
      await page.keyboard.press("i");
    });
    await page.getByRole("group", { name: "Actions" }).getByRole("button", { name: "Search" }).click();
    await expect(page.getByRole("region", { name: "Search panel" })).toBeVisible();
    await search(page, "tent for two");
    await expectAccessible(page, "sheet with results");
    await expectNoPageScroll(page);
    await page.getByRole("button", { name: "Close the panel" }).click();
    await expect(page.getByRole("region", { name: "Search panel" })).toBeHidden();
    await page.keyboard.press("/");
    await expect(page.getByRole("textbox", { name: "Search products" })).toBeFocused();

    await test.step("the panel opens beside the stage, and a quorum warning does not shift the layout", async () => {
      await search(page, "tent for two");
      await page.locator(":focus").blur();
      const panel = page.getByRole("region", { name: "Search panel" });
      await expectNoOverlap(page, [headline(page), verdict(page), panel, ...(await glyphs(page).all())]);
      const stage = page.getByRole("region", { name: "Stage" });
      const before = await boxOf(stage);
      await page.keyboard.press("c");
      await page.getByRole("button", { name: "Decrease W" }).click();
      await expect(page.getByText("W is below a majority: acknowledged writes can be lost")).toBeInViewport();
      expect(await boxOf(stage)).toEqual(before);
    });
  });
});

test.describe("390x844, a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test("stage, sheet and transport fit", async ({ page }) => {
    await openApp(page);
    await expectNoPageScroll(page);
    await expect(leader(page)).toBeInViewport();
    await expect(page.getByRole("button", { name: "Pause" })).toBeInViewport();
    await expectAccessible(page, "phone");
  });

  test("the footer kills the leader", { tag: "@long" }, async ({ page }) => {
    await openApp(page);
    await page.getByRole("combobox", { name: "Speed presets" }).selectOption("real");
    await page.getByRole("button", { name: "Kill leader" }).tap();
    await expect(page.getByRole("button", { name: /^replica r1, down/ })).toBeVisible();
    await expect(leader(page)).toHaveCount(1);
    await page.getByRole("button", { name: /^replica r1, down/ }).tap();
    await page.getByRole("menuitem", { name: "Restart" }).tap();
    await expect(page.getByRole("button", { name: /^replica r1, follower of/ })).toBeVisible();

    await page.keyboard.press("r");
    await expect(replica(page, "r1", "leader, term 1")).toBeVisible();
    await test.step("the mode picker and search work by touch", () => modeAndSearch(page));
  });
});

/** Changes the mode and searches by touch. Expects a newly started run. */
async function modeAndSearch(page: Page): Promise<void> {
  await clusterButton(page).tap();
  await expect(page.getByRole("dialog", { name: "Cluster", exact: true })).toBeVisible();
  await expectAccessible(page, "replication modes");
  await page.getByRole("button", { name: /^Synchronous/ }).tap();
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await expect(clusterButton(page)).toHaveText(/^Sync/);
  await expect(headline(page)).toContainText("all three replicas");
  await search(page, "coffee grinder");
  // The shrunken stage still shows the cluster.
  expect(await shareOfStage(page)).toBeGreaterThanOrEqual(0.3);
  await expect(answers(page).getByRole("row").nth(1)).toBeInViewport();
  // The query stays visible when the panel scrolls to the results.
  await expect(page.getByRole("textbox", { name: "Search products" })).toBeInViewport({ ratio: 1 });
  await expectAccessible(page, "phone with results");
  await expectNoPageScroll(page);
  await page.getByRole("group", { name: "Actions" }).getByRole("button", { name: "Partition the network" }).tap();
  await expectAccessible(page, "phone with the partition panel");
  await page
    .getByRole("region", { name: "Partition the network" })
    .getByRole("button", { name: "Partition the network" })
    .tap();
  await expect(healPartitionButton(page)).toBeInViewport();
}

interface Rectangle {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

async function boxOf(part: Locator): Promise<Rectangle> {
  const box = await part.boundingBox();
  if (box === null) throw new Error(`${part} has no box.`);
  return box;
}

function overlap(a: Rectangle, b: Rectangle): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

const glyphs = (page: Page) => page.locator(".stage-replica");

/** Checks that every replica is clickable and that no two of `parts` overlap. */
async function expectNoOverlap(page: Page, parts: readonly Locator[]): Promise<void> {
  for (const glyph of await glyphs(page).all()) {
    const { x, y, width, height } = await boxOf(glyph);
    const isReplica = ([left, top]: readonly [number, number]) =>
      document.elementFromPoint(left, top)?.closest(".stage-replica") !== null;
    expect(await page.evaluate(isReplica, [x + width / 2, y + height / 2] as const)).toBe(true);
  }
  const boxes = await Promise.all(parts.map(boxOf));
  for (const [at, box] of boxes.entries()) {
    for (const other of boxes.slice(at + 1)) expect(overlap(box, other), JSON.stringify([box, other])).toBe(false);
  }
}

/** Viewport width and height, then the minimum fraction for the stage area and for the drawing alone. */
const MIN_AREA_SHARES = (
  [
    [700, 500, 0.7, 0.35],
    [390, 844, 0.7, 0.45],
    [1_024, 768, 0.7, 0.5],
    [820, 1_180, 0.7, 0.5],
  ] as const
).slice(0, caseCount(4, 2));

test.describe("smaller windows", () => {
  test("the stage keeps its share of the window, and its parts do not overlap", { tag: "@long" }, async ({ page }) => {
    await openPaused(page, "./");
    for (const [width, height, withWords, share] of MIN_AREA_SHARES) {
      await test.step(`${width}x${height}`, async () => {
        await resize(page, width, height);
        expect(await shareOfMainArea(page)).toBeGreaterThanOrEqual(withWords);
        expect(await shareOfStage(page)).toBeGreaterThanOrEqual(share);
        await expectNoPageScroll(page);
        const time = page.getByRole("region", { name: "Time" });
        await expectNoOverlap(page, [headline(page), verdict(page), time, ...(await glyphs(page).all())]);
      });
    }
  });
});
