// Manual writes in each replication mode.

import type { Locator, Page } from "@playwright/test";
import {
  answers,
  chooseReplicaAction,
  clusterButton,
  counter,
  fillProduct,
  headline,
  openPanel,
  openPaused,
  openRanks,
  receipt,
  replica,
  SAMPLE_PRODUCT,
  search,
  seekAndWait,
} from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

/** Advances the run to `instant` and returns the receipt of the write just submitted. */
async function receiptAt(page: Page, value: string, instant: number, client?: string): Promise<Locator> {
  const row = receipt(page, value, client);
  await expect(row).toBeVisible();
  await seekAndWait(page, instant);
  return row;
}

test("a new product is acknowledged, replicated, found, updated and deleted", { tag: "@long" }, async ({
  still: page,
}) => {
  const panel = await openPanel(page, "Write");
  await fillProduct(panel, SAMPLE_PRODUCT);
  await panel.getByRole("button", { name: "Send write" }).click();
  const written = await receiptAt(page, "€29.90", 5.5);
  await expect(written).toContainText(/acknowledged after \d+ ms/);
  await expect(written).toContainText("3 of 3 replicas");
  await expect(written).toContainText(/entry \d+ of term 1/);
  await expect(panel.getByRole("combobox", { name: "Product" })).toHaveValue("my-1");

  const table = await search(page, "lantern for zeppelin spotters");
  await expect(table.getByRole("row", { name: /^1 Lighthouse umbrella.* 1 1 1$/ })).toBeVisible();

  await openPanel(page, "Write");
  await panel.getByRole("button", { name: "Rewrite text" }).click();
  await expect(panel.getByRole("textbox", { name: "Price (€)" })).toHaveValue("29.90");
  await panel.getByRole("textbox", { name: "Name" }).fill("Lighthouse parasol");
  await panel.getByRole("button", { name: "Send write" }).click();
  await expect(await receiptAt(page, "€29.90 v2", 6)).toContainText("3 of 3 replicas");
  await expect(receipt(page, "€29.90 v2")).toContainText("acknowledged");

  await panel.getByRole("button", { name: "Delete" }).click();
  await expect(await receiptAt(page, "it", 6.5)).toContainText("acknowledged");
  await openPanel(page, "Search");
  await openRanks(page);
  await expect(answers(page).getByRole("row", { name: /Lighthouse/ })).toHaveCount(0);
});

test("after a failover a write reaches the new leader, and its receipt names the pending replica", {
  tag: "@long",
}, async ({ still: page }) => {
  const before = await counter(page, "acknowledged");
  await page.keyboard.press("k");
  await expect(replica(page, "r1", "down")).toBeVisible();
  await seekAndWait(page, 12);
  // Each client learns of the new leader when its first write after the crash has found no answer.
  await expect.poll(() => counter(page, "acknowledged")).toBeGreaterThan(before + 8);
  const panel = await openPanel(page, "Write");
  await fillProduct(panel, SAMPLE_PRODUCT);
  await panel.getByRole("button", { name: "c2" }).click();
  await panel.getByRole("button", { name: "Send write" }).click();
  const written = await receiptAt(page, "€29.90", 13, "c2");
  await expect(written).toContainText("acknowledged after");
  await expect(written).toContainText("2 of 3 replicas, r1 pending");
});

test("in synchronous mode a dead replica leaves the outcome unknown after two seconds; a retry is offered, and the late answer counts", {
  tag: "@long",
}, async ({ page }) => {
  await openPaused(page);
  await page.getByRole("button", { name: /^Sync/ }).click();
  await expect(headline(page)).toContainText("all three replicas");
  await chooseReplicaAction(page, replica(page, "r3"), /^Kill/);
  await expect(replica(page, "r3", "down")).toBeVisible();
  await seekAndWait(page, 6);
  await expect(page.getByRole("main")).toContainText("A write needs three replicas, and r1 can only write to two");
  const panel = await openPanel(page, "Write");
  await fillProduct(panel, SAMPLE_PRODUCT);
  await panel.getByRole("button", { name: "Send write" }).click();
  const written = await receiptAt(page, "€29.90", 6.5);
  await expect(written).toContainText("pending");
  await expect(written).toContainText("2 of 3 replicas, r3 pending");
  await seekAndWait(page, 8.5);
  await expect(written).toContainText("outcome unknown to its client");
  await expect(written.getByRole("button", { name: "Retry with the same request id" })).toBeVisible();

  await chooseReplicaAction(page, replica(page, "r3", "down"), "Restart");
  await expect(replica(page, "r3", "follower")).toBeVisible();
  await seekAndWait(page, 10);
  await expect(written).toContainText("3 of 3 replicas");
  await expect(written).toContainText("acknowledged late after");
});

test("changes the mode, W and R during a run, and shows warnings", { tag: "@long" }, async ({ page }) => {
  await openPaused(page);
  const mode = page.getByRole("group", { name: "Replication mode" });
  for (const [name, words] of [
    [/^Async/, "acknowledges writes immediately"],
    [/^Sync/, "all three replicas"],
    [/^Quorum/, "needs two replicas"],
  ] as const) {
    await mode.getByRole("button", { name }).click();
    await expect(mode.getByRole("button", { name })).toHaveAttribute("aria-pressed", "true");
    await expect(headline(page)).toContainText(words);
  }
  await clusterButton(page).click();
  const menu = page.getByRole("dialog", { name: "Cluster" });
  await expect(menu).toBeVisible();
  const warnings = menu.getByRole("status").getByText(/W \+ R|majority/);
  await expect(warnings).toHaveCount(0);
  await menu.getByRole("button", { name: "Decrease W" }).click();
  await expect(warnings.first()).toBeVisible();
  await expect(menu.getByRole("button", { name: "Decrease W" })).toBeDisabled();
  await menu.getByRole("button", { name: "Increase W" }).click();
  await expect(warnings).toHaveCount(0);
});
