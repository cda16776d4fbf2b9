// The menus, the command palette and the lesson catalog, used with the keyboard alone and audited while they are open.

import type { Locator, Page } from "@playwright/test";
import { openPaused, replica } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

const menuItem = (page: Page, name: string | RegExp) => page.getByRole("menuitem", { name });

/** Presses the down arrow until `item` has the focus. Fails after one pass through the open menus. */
async function arrowDownTo(page: Page, item: Locator): Promise<void> {
  await expect(item).toBeVisible();
  const hasFocus = () => item.evaluate((element) => element === document.activeElement);
  for (let left = await page.getByRole("menuitem").count(); left > 0 && !(await hasFocus()); left -= 1) {
    const before = await page.locator(":focus").elementHandle();
    await page.keyboard.press("ArrowDown");
    await page.waitForFunction((previous) => document.activeElement !== previous, before);
  }
  await expect(item).toBeFocused();
}

test("the main menu opens a submenu and a dialog, and gets the focus back", async ({ still: page }) => {
  const menuButton = page.getByRole("button", { name: "Menu", exact: true });
  await menuButton.press("Enter");
  await arrowDownTo(page, menuItem(page, "Glossary and help"));
  await page.keyboard.press("ArrowRight");
  await expect(menuItem(page, "Keyboard shortcuts")).toBeFocused();
  await expectAccessible(page, "the main menu with a submenu", { within: "[role=menu]" });
  await arrowDownTo(page, menuItem(page, /^Glossary$/));
  await page.keyboard.press("Enter");
  await expect(page.getByRole("dialog", { name: "Glossary" })).toBeVisible();
  await expectAccessible(page, "the glossary", { within: "[role=dialog]" });
  await page.keyboard.press("Escape");
  await expect(menuButton).toBeFocused();
});

test("a replica's menu disconnects a link from a submenu, and returns the focus", async ({ still: page }) => {
  await replica(page, "r2").press("Enter");
  await arrowDownTo(page, menuItem(page, "More"));
  await page.keyboard.press("ArrowRight");
  await expect(menuItem(page, "Network")).toBeFocused();
  await page.keyboard.press("ArrowRight");
  await expect(menuItem(page, "Disconnect from r1")).toBeFocused();
  await expectAccessible(page, "a replica's menu with a submenu", { within: "[role=menu]" });
  await page.keyboard.press("Enter");
  await expect(page.getByRole("button", { name: /^link r1 to r2, disconnected/ })).toBeVisible();
  await expect(replica(page, "r2")).toBeFocused();
});

test("nested submenus at the window's right edge do not cover each other", { tag: "@long" }, async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await openPaused(page, "./");
  await replica(page, "r2").click();
  for (const name of ["More", "Process", "Pause"]) await menuItem(page, name).click();
  await expect(menuItem(page, "For 1 s")).toBeVisible();
  const lefts = await page
    .getByRole("menu")
    .evaluateAll((menus) => menus.map((menu) => menu.getBoundingClientRect().left));
  expect(lefts).toHaveLength(4);
  expect(lefts).toEqual(lefts.toSorted((one, other) => other - one));
});

test("the command palette explains an unavailable action and runs an available one", async ({ still: page }) => {
  const palette = page.getByRole("dialog", { name: "Commands" });
  const firstResult = palette.getByRole("option").first();
  await page.keyboard.press("ControlOrMeta+k");
  await expect(palette.getByRole("combobox")).toBeFocused();
  await expectAccessible(page, "the palette as it opens", { within: "[role=dialog]" });
  await page.keyboard.type("heal");
  await expect(palette.getByRole("option", { name: /^Heal the network Unavailable\. \w/ })).toBeDisabled();
  await expectAccessible(page, "the palette with results", { within: "[role=dialog]" });
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.type("kill r2");
  await expect(firstResult).toHaveAccessibleName(/^Kill r2/);
  await page.keyboard.press("Enter");
  await expect(palette).toHaveCount(0);
  await expect(replica(page, "r2", "down")).toBeVisible();
});

test("the catalog finds a lesson by topic and starts it", async ({ still: page }) => {
  const catalog = page.getByRole("dialog", { name: "Lessons" });
  await page.keyboard.press("l");
  await expect(catalog.getByRole("button", { name: "Start: Write quorums" })).toBeFocused();
  await expectAccessible(page, "the catalog", { within: "[role=dialog]" });
  await page.keyboard.type("split brain");
  await expect(catalog.getByRole("searchbox", { name: "Search by topic" })).toHaveValue("split brain");
  await page.keyboard.press("Enter");
  await expect(catalog.getByRole("button", { name: "Start: Partitions and split brain" })).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("region", { name: "Lesson", exact: true }).getByRole("heading")).toBeFocused();
  await expect(replica(page, "r5")).toBeVisible();
});

test("both searches explain a term that is not simulated, and lead to a lesson", async ({ still: page }) => {
  const startButton = page.getByRole("button", { name: /^Start lesson \d+: Leader election/ });
  await page.keyboard.press("l");
  await page.getByRole("searchbox", { name: "Search by topic" }).fill("Paxos");
  await expect(startButton).toBeVisible();
  await expectAccessible(page, "a definition in the catalog", { within: "[role=dialog]" });
  await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: /^Search actions/ }).fill("Paxos");
  await expectAccessible(page, "a definition in the palette", { within: "[role=dialog]" });
  await page.getByRole("option", { name: /^Paxos/ }).click();
  await startButton.press("Enter");
  await expect(page.getByRole("region", { name: "Lesson", exact: true }).getByRole("heading")).toBeFocused();
});
