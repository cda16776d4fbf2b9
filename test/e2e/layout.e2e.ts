// Sizes, themes and what axe says, in the states that people look at.

import type { Locator, Page } from "@playwright/test";
import { cases } from "../support/cases.ts";
import {
  answers,
  cutNetwork,
  headline,
  leader,
  openApp,
  openPanel,
  replica,
  replicas,
  resize,
  search,
  standAt,
  wall,
} from "./app.ts";
import { axeFindsNothing } from "./axe.ts";
import { expect, test } from "./page.ts";

async function pageStandsStill(page: Page): Promise<void> {
  const overflow = await page.evaluate(() => {
    scrollTo(50, 200);
    const { scrollWidth, clientWidth, scrollHeight, clientHeight } = document.documentElement;
    return { right: scrollWidth - clientWidth, down: scrollHeight - clientHeight, scrolled: scrollX + scrollY };
  });
  expect(overflow).toEqual({ right: 0, down: 0, scrolled: 0 });
}

/** The share of the window that the drawing of the cluster has for itself. */
const shareOfStage = (page: Page) => shareOf(page, page.getByRole("region", { name: "Stage" }));

/** The share of the stage with its words, counters and legend. */
const shareWithWords = (page: Page) => shareOf(page, page.getByRole("main"));

async function shareOf(page: Page, part: Locator): Promise<number> {
  const box = await part.boundingBox();
  const size = page.viewportSize();
  if (box === null || size === null) throw new Error("The stage has no box.");
  return (box.width * box.height) / (size.width * size.height);
}

test("1440x900: the stage and its words have 60 % of the page, also with search results open, and nothing covers a replica", async ({
  still: page,
}) => {
  expect(await shareWithWords(page)).toBeGreaterThanOrEqual(0.6);
  await search(page, "sharp kitchen knife");
  expect(await shareWithWords(page)).toBeGreaterThanOrEqual(0.6);
  expect(await shareOfStage(page)).toBeGreaterThanOrEqual(0.45);
  await pageStandsStill(page);
  for (const figure of await replicas(page).all()) await figure.click({ trial: true });
  // The next step stands beside the legend and not on it.
  const next = page.getByRole("region", { name: "What happens" }).getByRole("button").last();
  expect(overlap(await boxOf(next), await boxOf(page.getByRole("list", { name: "Legend" })))).toBe(false);
});

test("axe finds nothing on the stage and in every panel", async ({ still: page }) => {
  await search(page, "warm jacket for rain");
  await axeFindsNothing(page, "search results");
  for (const name of ["Write", "Events", "Settings"] as const) {
    await openPanel(page, name);
    await axeFindsNothing(page, name);
  }
});

test("axe finds nothing in menus and dialogs", { tag: "@long" }, async ({ still: page }) => {
  await leader(page).click();
  await expect(page.getByRole("menu")).toBeVisible();
  await axeFindsNothing(page, "menu of verbs");
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Menu" }).click();
  await expect(page.getByRole("menuitem", { name: "About" })).toBeVisible();
  await axeFindsNothing(page, "menu");
  await page.keyboard.press("Escape");
  await expect(page.getByRole("menu")).toHaveCount(0);
  await page.keyboard.press("?");
  await expect(page.getByRole("dialog")).toBeVisible();
  await axeFindsNothing(page, "keys");
  await page.keyboard.press("Escape");
  await page.keyboard.press("p");
  await expect(page.getByRole("dialog", { name: "Cut the network" })).toBeVisible();
  await axeFindsNothing(page, "dialog of the partition");
});

test("axe finds nothing while a partition dooms writes, and once they are lost", { tag: "@long" }, async ({
  still: page,
}) => {
  await page.getByRole("button", { name: /^Async/ }).click();
  await cutNetwork(page, "Leader and its shops");
  await standAt(page, 10);
  await expect(page.getByRole("button", { name: /acknowledged writes will be rolled back/ })).toBeVisible();
  await search(page, "warm jacket for rain");
  await axeFindsNothing(page, "partition with doomed writes");
  await wall(page).click();
  await standAt(page, 13);
  await expect(page.getByRole("status", { name: /acknowledged writes? lost$/ })).toBeVisible();
  await axeFindsNothing(page, "lost writes");
});

test.describe("1024x768", () => {
  test.use({ viewport: { width: 1024, height: 768 } });

  test("the panel is a sheet that opens and closes; nothing scrolls", { tag: "@long" }, async ({ page }) => {
    await page.goto("./");
    await pageStandsStill(page);
    await expect(page.getByRole("tablist", { name: "Panel" })).toBeHidden();
    await test.step("on the first screen the window of a shop stands beside the stage", async () => {
      await page.getByRole("banner").getByRole("button", { name: "Search" }).click();
      const shop = page.getByRole("region", { name: /’s customer$/ });
      await expect(shop.getByRole("listitem").first()).toBeVisible();
      await pageStandsStill(page);
      await nothingIsCovered(page, [shop, ...(await glyphs(page).all())]);
      await page.keyboard.press("Escape");
      await page.keyboard.press("i");
    });
    await page.getByRole("banner").getByRole("button", { name: "Search" }).click();
    await expect(page.getByRole("tablist", { name: "Panel" })).toBeVisible();
    await search(page, "tent for two");
    await axeFindsNothing(page, "sheet with results");
    await pageStandsStill(page);
    await page.getByRole("button", { name: "Close the panel" }).click();
    await expect(page.getByRole("tablist", { name: "Panel" })).toBeHidden();
    await page.keyboard.press("/");
    await expect(page.getByRole("textbox", { name: "Search products in words" })).toBeFocused();

    await test.step("the panel stands beside the stage, and a warning about W moves nothing", async () => {
      await search(page, "tent for two");
      await page.getByRole("heading", { name: "Replicascope" }).click();
      const panel = page.getByRole("tablist", { name: "Panel" });
      await nothingIsCovered(page, [headline(page), counters(page), panel, ...(await glyphs(page).all())]);
      const stage = page.getByRole("region", { name: "Stage" });
      const before = await boxOf(stage);
      await page.keyboard.press("c");
      await page.getByRole("button", { name: "Decrease W" }).click();
      await expect(page.getByText("W is below a majority: saved changes can be lost")).toBeInViewport();
      expect(await boxOf(stage)).toEqual(before);
    });
  });
});

test.describe("390x844, a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test("stage, sheet and transport fit", async ({ page }) => {
    await openApp(page);
    await pageStandsStill(page);
    await expect(leader(page)).toBeInViewport();
    await expect(page.getByRole("button", { name: "Pause" })).toBeInViewport();
    await axeFindsNothing(page, "phone");
  });

  test("the Break menu kills the leader", { tag: "@long" }, async ({ page }) => {
    await openApp(page);
    await page.getByRole("button", { name: /^1\/20 speed/ }).tap();
    await page.getByRole("button", { name: "Break" }).tap();
    await page.getByRole("menuitem", { name: "Kill the leader" }).tap();
    await expect(page.getByRole("button", { name: /^server r1, down/ })).toBeVisible();
    await expect(leader(page)).toHaveCount(1);
    await page.getByRole("button", { name: /^server r1, down/ }).tap();
    await page.getByRole("menuitem", { name: "Restart" }).tap();
    await expect(page.getByRole("button", { name: /^server r1, follower of/ })).toBeVisible();

    await page.keyboard.press("r");
    await expect(replica(page, "r1", "leader, term 1")).toBeVisible();
    await test.step("mode, search and the taller panel work with a thumb", () => modeAndSearch(page));
  });
});

/** By thumb, on a phone whose run has just begun. */
async function modeAndSearch(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Quorum" }).tap();
  await expect(page.getByRole("dialog", { name: "Kind of store" })).toBeVisible();
  await axeFindsNothing(page, "kinds of store");
  await page.getByRole("button", { name: /^Synchronous/ }).tap();
  // The choice in the list has the name of the button above it, until the list is gone.
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await expect(page.getByRole("button", { name: "Synchronous", exact: true })).toBeVisible();
  await expect(headline(page)).toContainText("all three servers");
  await search(page, "coffee grinder");
  // A panel with an answer is tall; the stage, which gives way, still shows the cluster.
  await expect(page.getByRole("button", { name: "Taller panel" })).toHaveAttribute("aria-pressed", "true");
  expect(await shareOfStage(page)).toBeGreaterThanOrEqual(0.3);
  await expect(answers(page).getByRole("row").nth(1)).toBeInViewport();
  // The panel scrolls to the answers, and the words that found them stay above.
  await expect(page.getByRole("textbox", { name: "Search products in words" })).toBeInViewport({ ratio: 1 });
  await axeFindsNothing(page, "phone with results");
  await pageStandsStill(page);
  await page.getByRole("button", { name: "Break" }).tap();
  await page.getByRole("menuitem", { name: /^Cut the network/ }).tap();
  await axeFindsNothing(page, "phone with the dialog");
  await page.getByRole("dialog").getByRole("button", { name: "Cut the network" }).tap();
  await expect(wall(page)).toBeInViewport();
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

const counters = (page: Page) => page.getByRole("region", { name: "Saved and lost so far" });
const glyphs = (page: Page) => page.locator(".stage-replica");

/** Every replica can be pressed, and no two of the parts of the page lie on one another. */
async function nothingIsCovered(page: Page, parts: readonly Locator[]): Promise<void> {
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

/** Width and height of a window, and the least shares of the stage with its words and of the drawing alone. */
const SHARES = (
  [
    [700, 500, 0.7, 0.35],
    [390, 844, 0.7, 0.45],
    [1_024, 768, 0.7, 0.5],
    [820, 1_180, 0.7, 0.5],
  ] as const
).slice(0, cases(4, 2));

test.describe("smaller windows", () => {
  test("the stage has its share, and its parts do not lie on one another", { tag: "@long" }, async ({
    still: page,
  }) => {
    for (const [width, height, withWords, share] of SHARES) {
      await test.step(`${width}x${height}`, async () => {
        await resize(page, width, height);
        expect(await shareWithWords(page)).toBeGreaterThanOrEqual(withWords);
        expect(await shareOfStage(page)).toBeGreaterThanOrEqual(share);
        await pageStandsStill(page);
        const time = page.getByRole("region", { name: "Time" });
        // A small window has no counters: its bar says whether something is lost.
        const counted = (await counters(page).isVisible()) ? [counters(page)] : [];
        await nothingIsCovered(page, [headline(page), ...counted, time, ...(await glyphs(page).all())]);
      });
    }
  });
});
