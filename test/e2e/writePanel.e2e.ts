// The Write panel's product through searches, links, reloads and shards.
import type { Locator, Page } from "@playwright/test";
import {
  chooseFromMainMenu,
  chooseReplicaAction,
  dismiss,
  openPaused,
  receipt,
  replica,
  runHash,
  seekAndWait,
  waitForAutosave,
} from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

const button = (page: Page, name: string): Locator => page.getByRole("button", { name, exact: true });
const product = (page: Page): Locator => page.getByRole("combobox", { name: "Product" });
const traffic = (page: Page): Locator => page.getByRole("switch", { name: "Other traffic" });

async function press(page: Page, ...names: readonly string[]): Promise<void> {
  for (const name of names) await button(page, name).click();
}

test("turning a phone leaves the Write panel its room, and so does loading a page that remembers both", async ({
  page,
}) => {
  await page.setViewportSize({ width: 780, height: 390 });
  await page.goto("./");
  await press(page, "Timeline", "Write");
  const remembered = await page.evaluate(() => Object.entries(localStorage));
  await page.setViewportSize({ width: 390, height: 780 });
  for (const name of ["Write price", "Next step"]) await expect(button(page, name)).toBeInViewport({ ratio: 1 });
  await page.evaluate((entries) => Object.assign(localStorage, Object.fromEntries(entries)), remembered);
  await page.reload();
  await expect(page.locator(".app")).toHaveAttribute("data-panel");
  await expect(page.locator(".app")).toHaveAttribute("data-timeline", "false");
  await expect(page.locator("#side")).toBeInViewport({ ratio: 0.9 });
});

test("a followed write survives a link and a reload, and following leaves the run alone", async ({
  page,
  otherUserPage,
}) => {
  await openPaused(page, "./");
  const hash = await runHash(page);
  await press(page, "Write");
  await expect(page.getByLabel("Price (€)")).toHaveValue("149");
  expect(await runHash(page)).toBe(hash);
  await press(page, "Timeline");
  await traffic(page).click();
  await expect(traffic(page)).not.toBeChecked();
  await press(page, "Write price");
  await expect(receipt(page, "€149")).toContainText("waiting, on 0 of 3");
  await seekAndWait(page, 5.5);
  await chooseReplicaAction(page, page.locator(".stage-client", { hasText: "c3" }), "Read");
  await expect(page.getByText("c3 reads", { exact: true })).toBeVisible();
  await seekAndWait(page, 6);
  await expectAccessible(page, "the Write panel");
  await waitForAutosave(page, 3);
  await chooseFromMainMenu(page, /^Share/);
  await otherUserPage.goto(await page.getByRole("dialog").getByLabel("Link", { exact: true }).inputValue());
  await dismiss(otherUserPage, "It matches the original exactly.");
  await page.reload();
  for (const opened of [otherUserPage, page]) {
    await expect(receipt(opened, "€149")).toContainText("on all replicas");
    await expect(receipt(opened, "€149", "c3")).toContainText("from r3");
    await expect(button(opened, "c3")).toHaveAttribute("aria-pressed", "true");
  }
  await traffic(page).click();
  await expect(traffic(page)).toBeChecked();
  await button(page, "Read").press("ControlOrMeta+z");
  await expect(traffic(page)).not.toBeChecked();
  await expect(receipt(page, "€149")).toBeVisible();
});

test("a rewritten product ranks differently on a replica with the old vector", async ({ page }) => {
  await openPaused(page, "./");
  await chooseReplicaAction(page, replica(page, "r3"), "Isolate");
  await press(page, "Write", "Rewrite text");
  await expectAccessible(page, "the form for a new text");
  await press(page, "Send write");
  await expect(receipt(page, "€199 v2")).toBeVisible();
  await seekAndWait(page, 5.2);
  await press(page, "Search products");
  await expect(page.getByText(/^rank \d\d on r1 and r2; rank 1 on r3$/)).toBeVisible();
  const results = page.getByRole("list", { name: "Results" });
  await page.getByRole("tab", { name: /^r3/ }).click();
  await expect(results.getByRole("listitem").first()).toContainText("Hearth insulated rain jacket followed");
  await expectAccessible(page, "the followed result");
  await page.getByRole("tab", { name: /^r1/ }).click();
  await expect(results).not.toContainText("followed");
});

test("Write opens a shard, and follows new products into their own shards", async ({ page }) => {
  await openPaused(page, "./");
  await page.keyboard.press("c");
  await page.keyboard.press("5");
  await dismiss(page, "6 shards");
  await press(page, "Write");
  await expect(product(page)).toHaveValue(/^p-/);
  await expect(traffic(page)).toBeChecked();
  for (const id of ["my-1", "my-2"]) {
    await press(page, "New product");
    await page.getByRole("textbox", { name: "Name" }).fill("Rubber duck");
    await press(page, "Send write");
    await expect(product(page)).toHaveValue(id);
    await expect(page.locator(".stage-client", { hasText: "waits for €10" })).toBeVisible();
  }
  await press(page, "Write price");
  await expect(receipt(page, "€7")).toBeVisible();
  await page.keyboard.press("ControlOrMeta+z");
  await expect(receipt(page, "€7")).toBeHidden();
  await expect(receipt(page, "€10")).toBeVisible();
});

test("on a phone, the headline keeps its reason and the buttons stay in place", async ({ page }) => {
  await openPaused(page, "./");
  await page.setViewportSize({ width: 390, height: 844 });
  await press(page, "Write", "Write price");
  await expect(receipt(page, "€149")).toBeInViewport();
  const measure = () => Promise.all(["Read", "Next step"].map((name) => button(page, name).boundingBox()));
  const places = await measure();
  await press(page, "Next step");
  await expect(receipt(page, "€149")).toContainText("waiting, on 1 of 3");
  await expect(page.locator(".steps-reason")).toBeInViewport({ ratio: 1 });
  expect(await measure()).toEqual(places);
  await expectAccessible(page, "the Write panel on a phone");
  await chooseFromMainMenu(page, "Timeline");
  await expect(button(page, "Next step")).toBeHidden();
  await chooseFromMainMenu(page, "Timeline");
  await expect(receipt(page, "€149")).toBeVisible();
});
