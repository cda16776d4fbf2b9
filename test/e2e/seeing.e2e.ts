// What replication does to search, as a person sees it: neighbours that are missing, the shop window, the map.

import type { Locator, Page } from "@playwright/test";
import {
  chooseVerb,
  cutNetwork,
  fillProduct,
  goLive,
  lanternUmbrella,
  openApp,
  openPanel,
  openStill,
  receipt,
  replica,
  search,
  standAt,
  wall,
} from "./app.ts";
import { axeFindsNothing } from "./axe.ts";
import { expect, test } from "./page.ts";

async function openShop(page: Page): Promise<Locator> {
  // On a phone the panel is closed at first.
  await openPanel(page, "Search");
  await page.getByRole("tab", { name: "Shop" }).click();
  return page.getByRole("tabpanel", { name: "Shop" });
}

/** Asynchronous, with the leader and its client on one side: what is written there no other replica has. */
async function cutTheLeaderOff(page: Page): Promise<void> {
  await page.getByRole("button", { name: /^Async/ }).click();
  await expect(page.getByRole("button", { name: /^Async/ })).toHaveAttribute("aria-pressed", "true");
  await cutNetwork(page, "Leader and its shops");
}

test("a write behind the wall: the others miss it, and the recall says so, then and looking back", {
  tag: "@long",
}, async ({ still: page }) => {
  await cutTheLeaderOff(page);
  await expect(wall(page)).toBeVisible();
  await standAt(page, 5.01);
  const panel = await openPanel(page, "Write");
  await fillProduct(panel, lanternUmbrella);
  await panel.getByRole("button", { name: "Write it" }).click();
  const written = receipt(page, "c1 puts Lighthouse umbrella");
  await expect(written).toBeVisible();
  await standAt(page, 5.1);
  await expect(written).toContainText("1 of 3 copies");
  const table = await search(page, "lantern for zeppelin spotters");
  // Until another leads, the write is missing: amber.
  const row = table.getByRole("row", { name: /^1 Lighthouse umbrella/ });
  await expect(row).toHaveAccessibleName(/ 1 .*missing.*missing/);
  const recall = table.getByRole("row", { name: /^recall@5/ });
  await expect(recall).toHaveAccessibleName("recall@5 5/5 4/5 4/5");
  const lines = page.getByRole("list", { name: "What differs" });
  await expect(lines.getByRole("listitem").nth(1)).toHaveText(/^r2: 1 missing/);
  // Then it is lost: red.
  await standAt(page, 7);
  await expect(row).toHaveAccessibleName(/ 1 .*lost.*lost/);
  await expect(lines.getByRole("listitem").nth(1)).toHaveText(/^r2: .*1 lost/);

  await page.getByRole("spinbutton", { name: /Neighbours to ask for/ }).fill("50");
  await expect(table.getByRole("row", { name: /^recall@50/ })).toBeVisible();
  await page.getByRole("checkbox", { name: "differences only" }).check();
  await expect(table.getByText(/rows? (is|are) not shown: the replicas that run agree on (it|them)\./)).toBeVisible();
  await expect(row).toBeVisible();
  await page.getByRole("button", { name: "Answers as wide as the page" }).click();
  const dialog = page.getByRole("dialog", { name: /^Every replica’s answer/ });
  await expect(dialog.getByRole("row", { name: /^1 Lighthouse umbrella/ })).toBeVisible();
  await axeFindsNothing(page, "wide answers", { within: "[role=dialog]" });
  await page.keyboard.press("Escape");

  // Before the write nobody missed it; back at the end the table is as it was.
  await page.getByRole("spinbutton", { name: /Neighbours to ask for/ }).fill("5");
  await expect(recall).toHaveAccessibleName("recall@5 5/5 4/5 4/5");
  const told = await lines.getByRole("listitem").allInnerTexts();
  await standAt(page, 5.005);
  await expect(table.getByRole("row", { name: /Lighthouse umbrella/ })).toHaveCount(0);
  await standAt(page, 7);
  await expect(lines.getByRole("listitem")).toHaveText(told);
});

test("a client asks for real under a quorum policy, and the page says who took part", { tag: "@long" }, async ({
  page,
}) => {
  await openApp(page);
  await goLive(page);
  const settings = await openPanel(page, "Settings");
  await settings.getByRole("combobox", { name: "Who may answer" }).selectOption("quorum");
  await search(page, "sharp kitchen knife");
  const customer = page.getByRole("region", { name: "What a customer gets" });
  await expect(customer.getByText(/all replicas are asked, the first R answers count/)).toBeVisible();
  await customer.getByRole("button", { name: "Let c1 ask for real" }).click();
  const answer = customer.getByRole("list", { name: "Answers to clients, newest first" }).getByRole("listitem").first();
  await expect(answer).toContainText(/r\d answered with 5 neighbours after \d+ ms/);
  await expect(answer).toContainText(/r\d asked everybody; the first 2 were r\d and r\d\./);
  await expect(answer).toContainText(/recall \d+ %/);
});

test("the shop window, answered by a stale replica, still recommends what was deleted", { tag: "@long" }, async ({
  still: page,
}) => {
  const shop = await openShop(page);
  const shelf = shop.getByRole("list", { name: "You might also like" });
  await expect(shop.getByText(/^Right\. r1 recommends what it should\.$/)).toBeVisible();
  await expect(shop.getByText("served right")).toBeVisible();
  const first = (await shelf.getByRole("button").first().locator(".breaks").first().innerText()).trim();

  await chooseVerb(page, replica(page, "r2"), "Isolate");
  const panel = await openPanel(page, "Write");
  const items = panel.getByRole("combobox", { name: "Item" });
  await items.focus();
  const option = await items.getByRole("option", { name: first }).first().getAttribute("value");
  await items.selectOption(option);
  await panel.getByRole("button", { name: "Delete it" }).click();
  await expect(receipt(page, "c1 deletes")).toBeVisible();
  await standAt(page, 5.1);
  await expect(receipt(page, "c1 deletes")).toContainText("acknowledged");

  await openShop(page);
  await shop.getByRole("combobox", { name: "From" }).selectOption("r2 alone");
  await expect(shelf.getByRole("listitem").filter({ hasText: first })).toContainText("deleted");
  await expect(shop.getByRole("status")).toContainText("Wrong.");
  await expect(shop.getByText(/still recommends/)).toBeVisible();
  await axeFindsNothing(page, "shop");

  await page.keyboard.press("k");
  await shop.getByRole("combobox", { name: "From" }).selectOption("r1 alone");
  await expect(shop.getByText("Empty. r1 is down: the shelf stays empty.")).toBeVisible();
  await axeFindsNothing(page, "a shop whose replica is down");
});

test("the map: who is behind, by keyboard and by list", { tag: "@long" }, async ({ page }) => {
  await openStill(page);
  await page.keyboard.press("v");
  const map = page.getByRole("region", { name: "Map of what the replicas hold" });
  await expect(map.getByRole("button", { name: /^r1 leads term 1/ })).toBeVisible();
  await expect(map.getByRole("img", { name: /^Map of r3: \d+ held/ })).toBeVisible();

  await cutTheLeaderOff(page);
  await expect(map.getByText("cut off from each other")).toBeVisible();
  await standAt(page, 9);
  await expect(map.getByRole("button", { name: /^r1 .*(lacks|differs in|lost) \d+/ })).toBeVisible();
  await expect(map.getByRole("button", { name: /^r2 .*(lacks|differs in|lost) \d+/ })).toBeVisible();

  const large = map.getByRole("application", { name: "Large map" });
  await large.focus();
  await page.keyboard.press("+");
  await page.keyboard.press("+");
  await expect(map.getByText(/^Zoomed in 2.* times$/)).toBeAttached();
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("tabpanel", { name: "Search" }).getByText(/^similar to /)).toBeVisible();
  await page.keyboard.press("0");
  await expect(map.getByText(/^Zoomed in /)).toHaveCount(0);

  await map.getByRole("button", { name: "Items as a list" }).click();
  const list = map.getByRole("region", { name: "Items of the map" });
  const item = list.getByRole("listitem").first().getByRole("button");
  const name = (await item.locator(".map-item-name").innerText()).trim();
  await item.click();
  await expect(page.getByText(`similar to ${name}`, { exact: true })).toBeVisible();
  await axeFindsNothing(page, "map");

  await page.reload();
  await expect(map).toBeVisible();
});

test.describe("390x844", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test("map and shop have room on a phone", { tag: "@long" }, async ({ page }) => {
    await openApp(page);
    await page.getByRole("button", { name: "Menu" }).click();
    await page.getByRole("menuitem", { name: "Show or hide the map of the embeddings" }).click();
    const map = page.getByRole("region", { name: "Map of what the replicas hold" });
    await expect(map.getByRole("img", { name: /^Map of r1: \d+ held/ })).toBeAttached();
    const shop = await openShop(page);
    await expect(shop.getByRole("list", { name: "You might also like" })).toBeAttached();
    const { scrollWidth, clientWidth } = await page.evaluate(() => {
      const { scrollWidth: wide, clientWidth: room } = document.documentElement;
      return { scrollWidth: wide, clientWidth: room };
    });
    expect(scrollWidth).toBe(clientWidth);
    await axeFindsNothing(page, "phone");
  });
});
