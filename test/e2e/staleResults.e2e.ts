// How stale replicas appear to the user: in the search table, the recommendations and the embedding map.

import type { Locator, Page } from "@playwright/test";
import {
  chooseReplicaAction,
  chooseView,
  fillProduct,
  healPartitionButton,
  openApp,
  openPanel,
  openPaused,
  openSettings,
  partitionNetwork,
  receipt,
  replica,
  SAMPLE_PRODUCT,
  search,
  seekAndWait,
  selectRealTime,
} from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

/** Opens the product page from the search's options. */
async function openShop(page: Page): Promise<Locator> {
  await page.keyboard.press("u");
  const panel = page.getByRole("region", { name: "Search panel" });
  await panel.getByRole("button", { name: "Product page and search counts" }).click();
  return panel;
}

/** Isolates the leader and its client in asynchronous mode, so that no other replica gets their writes. */
async function isolateAsyncLeader(page: Page): Promise<void> {
  await page.getByRole("button", { name: /^Async/ }).click();
  await expect(page.getByRole("button", { name: /^Async/ })).toHaveAttribute("aria-pressed", "true");
  await partitionNetwork(page, "Leader and its clients");
}

test("a write to an isolated leader lowers the other replicas' recall, including after seeking", {
  tag: "@long",
}, async ({ still: page }) => {
  await isolateAsyncLeader(page);
  await expect(healPartitionButton(page)).toBeVisible();
  await seekAndWait(page, 5.01);
  const panel = await openPanel(page, "Write");
  await fillProduct(panel, SAMPLE_PRODUCT);
  await panel.getByRole("button", { name: "Send write" }).click();
  const written = receipt(page, "€29.90");
  await expect(written).toBeVisible();
  await seekAndWait(page, 5.1);
  await expect(written).toContainText("1 of 3 replicas");
  const table = await search(page, "lantern for zeppelin spotters");
  // A failover would lose the write, so it is at risk: amber.
  const row = table.getByRole("row", { name: /^1 Lighthouse umbrella/ });
  await expect(row).toHaveAccessibleName(/ 1 .*at risk.*at risk/);
  const recall = table.getByRole("row", { name: /^recall@5/ });
  await expect(recall).toHaveAccessibleName("recall@5 5/5 4/5 4/5");
  const lines = page.getByRole("list", { name: "Differences" });
  await expect(lines.getByRole("listitem").nth(1)).toHaveText(/^r2: 1 missing/);
  // After the election it stays at risk, until the old leader rolls it back.
  await seekAndWait(page, 7);
  await expect(row).toHaveAccessibleName(/ 1 .*at risk.*at risk/);
  await expect(lines.getByRole("listitem").nth(1)).toHaveText(/^r2: .*1 missing write at risk/);

  await page.getByRole("spinbutton", { name: /Number of results/ }).fill("50");
  await expect(table.getByRole("row", { name: /^recall@50/ })).toBeVisible();
  await page.getByRole("checkbox", { name: "differences only" }).check();
  await expect(table.getByText(/rows? (is|are) not shown: the running replicas agree on (it|them)\./)).toBeVisible();
  await expect(row).toBeVisible();
  await expectAccessible(page, "the table of ranks", { within: ".app-side" });

  // Before the write nobody missed it; back at the end the table is as it was.
  await page.getByRole("spinbutton", { name: /Number of results/ }).fill("5");
  await expect(recall).toHaveAccessibleName("recall@5 5/5 4/5 4/5");
  const told = await lines.getByRole("listitem").allInnerTexts();
  await seekAndWait(page, 5.005);
  await expect(table.getByRole("row", { name: /Lighthouse umbrella/ })).toHaveCount(0);
  await seekAndWait(page, 7);
  await expect(lines.getByRole("listitem")).toHaveText(told);
});

test("a real client search under the quorum policy lists the replicas that took part", { tag: "@long" }, async ({
  page,
}) => {
  await openApp(page);
  await selectRealTime(page);
  const settings = await openSettings(page, "Reads and searches");
  await settings.getByRole("combobox", { name: "Read policy" }).selectOption("quorum");
  await search(page, "sharp kitchen knife");
  const customer = page.getByRole("region", { name: "Search panel" });
  await expect(customer.getByText(/all replicas are asked, and the most up-to-date of the first R/)).toBeVisible();
  await customer.getByRole("combobox", { name: "Searching client" }).selectOption("c1");
  await customer.getByRole("button", { name: "Send from c1" }).click();
  await expect(customer).toContainText(/r\d answered with 5 neighbours after \d+ ms/);
  await expect(customer).toContainText(/r\d asked all replicas; the first 2 to reply were r\d and r\d\./);
  await expect(customer).toContainText(/recall \d+%/);
});

test("a stale replica still recommends a deleted product", { tag: "@long" }, async ({ still: page }) => {
  const shop = await openShop(page);
  const shelf = shop.getByRole("list", { name: "You might also like" });
  await expect(shop.getByText(/^Correct\. r1 recommends the correct items\.$/)).toBeVisible();
  await expect(shop.getByText("correct", { exact: true })).toBeVisible();
  const first = (await shelf.getByRole("button").first().locator(".wrap-anywhere").first().innerText()).trim();

  await chooseReplicaAction(page, replica(page, "r2"), "Isolate");
  const panel = await openPanel(page, "Write");
  const items = panel.getByRole("combobox", { name: "Product" });
  await items.focus();
  const option = await items.getByRole("option", { name: first }).first().getAttribute("value");
  await items.selectOption(option);
  await panel.getByRole("button", { name: "Delete" }).click();
  await expect(receipt(page, "it")).toBeVisible();
  await seekAndWait(page, 5.1);
  await expect(receipt(page, "it")).toContainText("acknowledged");

  await openShop(page);
  await shop.getByRole("combobox", { name: "Preview from" }).selectOption("r2 only");
  await expect(shelf.getByRole("listitem").filter({ hasText: first })).toContainText("deleted");
  await expect(shop.getByRole("status")).toContainText("Not correct.");
  await expect(shop.getByText(/still recommends/)).toBeVisible();
  await expectAccessible(page, "shop");

  await page.keyboard.press("k");
  await shop.getByRole("combobox", { name: "Preview from" }).selectOption("r1 only");
  await expect(shop.getByText("Empty. r1 is down, so there are no recommendations.")).toBeVisible();
  await expectAccessible(page, "a shop whose replica is down");
});

test("the embedding map shows which replicas are behind, by keyboard and as a list", { tag: "@long" }, async ({
  page,
}) => {
  await openPaused(page);
  await page.keyboard.press("v");
  const map = page.getByRole("region", { name: "Embedding map" });
  await expect(map.getByRole("button", { name: /^r1, leader, term 1/ })).toBeVisible();
  await expect(map.getByRole("img", { name: /^Map of r3: \d+ held/ })).toBeVisible();

  await isolateAsyncLeader(page);
  await expect(map.getByRole("img", { name: "Partition" })).toBeVisible();
  await seekAndWait(page, 9);
  await expect(map.getByRole("button", { name: /^r1’s map:.* \d+ stale/ })).toBeVisible();
  // The isolated leader still holds its writes, so none is lost yet.
  await expect(map.getByRole("img", { name: /^Map of r2: .*\d+ at risk$/ })).toBeVisible();

  const large = map.getByRole("application", { name: "Main map" });
  await large.focus();
  await page.keyboard.press("+");
  await page.keyboard.press("+");
  await expect(map.getByText(/^Zoomed in 2.* times$/)).toBeAttached();
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("region", { name: "Search panel" }).getByRole("textbox")).toHaveValue(/^similar to /);
  await page.keyboard.press("0");
  await expect(map.getByText(/^Zoomed in /)).toHaveCount(0);

  await map.getByRole("button", { name: "List the items" }).click();
  const list = map.getByRole("region", { name: "Items on the map" });
  const item = list.getByRole("listitem").first().getByRole("button");
  const name = (await item.locator(".map-item-name").innerText()).trim();
  await item.click();
  await expect(page.getByRole("region", { name: "Search panel" }).getByRole("textbox")).toHaveValue(
    `similar to ${name}`,
  );
  await expectAccessible(page, "map");

  await page.reload();
  await expect(map).toBeVisible();
});

test.describe("390x844", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test("the embedding map and product page fit on a phone", { tag: "@long" }, async ({ page }) => {
    await openApp(page);
    await chooseView(page, "Embedding map");
    const map = page.getByRole("region", { name: "Embedding map" });
    await expect(map.getByRole("img", { name: /^Map of r1: \d+ held/ })).toBeAttached();
    const shop = await openShop(page);
    await expect(shop.getByRole("list", { name: "You might also like" })).toBeAttached();
    const { scrollWidth, clientWidth } = await page.evaluate(() => {
      const { scrollWidth: wide, clientWidth: room } = document.documentElement;
      return { scrollWidth: wide, clientWidth: room };
    });
    expect(scrollWidth).toBe(clientWidth);
    await expectAccessible(page, "phone");
  });
});
