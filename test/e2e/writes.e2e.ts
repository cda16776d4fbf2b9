// Writes of one's own, and what each mode makes of them.

import type { Locator, Page } from "@playwright/test";
import {
  answers,
  chooseVerb,
  counter,
  fillProduct,
  headline,
  lanternUmbrella,
  openPanel,
  openStill,
  receipt,
  replica,
  search,
  standAt,
} from "./app.ts";
import { expect, test } from "./page.ts";

/** The receipt of what was just asked, once the run has gone on to `instant`. */
async function receiptAt(page: Page, asked: string, instant: number): Promise<Locator> {
  await expect(receipt(page, asked)).toBeVisible();
  await standAt(page, instant);
  return receipt(page, asked);
}

test("a product of one's own is acknowledged, copied to all, found, updated and deleted", { tag: "@long" }, async ({
  still: page,
}) => {
  const panel = await openPanel(page, "Write");
  await fillProduct(panel, lanternUmbrella);
  await panel.getByRole("button", { name: "Write it" }).click();
  const written = await receiptAt(page, "c1 puts Lighthouse umbrella", 5.5);
  await expect(written).toContainText(/acknowledged after \d+ ms/);
  await expect(written).toContainText("3 of 3 copies");
  await expect(written).toContainText(/entry \d+ of term 1/);
  await expect(panel.getByRole("textbox", { name: "Name" })).toHaveValue("");

  const table = await search(page, "lantern for zeppelin spotters");
  await expect(table.getByRole("row", { name: /^1 Lighthouse umbrella.* 1 1 1$/ })).toBeVisible();

  await openPanel(page, "Write");
  const items = panel.getByRole("combobox", { name: "Item" });
  await items.focus();
  await items.selectOption("Lighthouse umbrella (my-1)");
  await expect(panel.getByRole("textbox", { name: "Price, €" })).toHaveValue("29.90");
  await panel.getByRole("textbox", { name: "Name" }).fill("Lighthouse parasol");
  await panel.getByRole("button", { name: "Update it" }).click();
  await expect(await receiptAt(page, "c1 puts Lighthouse parasol", 6)).toContainText("3 of 3 copies");
  await expect(receipt(page, "c1 puts Lighthouse parasol")).toContainText("acknowledged");

  await panel.getByRole("button", { name: "Delete it" }).click();
  await expect(await receiptAt(page, "c1 deletes my-1", 6.5)).toContainText("acknowledged");
  await openPanel(page, "Search");
  await expect(answers(page)).toBeVisible();
  await expect(answers(page).getByRole("row", { name: /Lighthouse/ })).toHaveCount(0);
});

test("after the leader's death a write finds the new leader, and its receipt names who is missing", {
  tag: "@long",
}, async ({ still: page }) => {
  const before = await counter(page, "saved");
  await page.keyboard.press("k");
  await expect(replica(page, "r1", "down")).toBeVisible();
  await standAt(page, 12);
  // Each client learns of the new leader when its first write after the crash has found no answer.
  await expect.poll(() => counter(page, "saved")).toBeGreaterThan(before + 8);
  const panel = await openPanel(page, "Write");
  await fillProduct(panel, lanternUmbrella);
  await panel.getByRole("combobox", { name: "Client" }).selectOption({ label: "c2, beside r2" });
  await panel.getByRole("button", { name: "Write it" }).click();
  const written = await receiptAt(page, "c2 puts Lighthouse umbrella", 13);
  await expect(written).toContainText("acknowledged after");
  await expect(written).toContainText("2 of 3 copies, r1 pending");
});

test("in synchronous mode a dead replica leaves the outcome unknown after two seconds; a retry is offered, and the late answer counts", {
  tag: "@long",
}, async ({ page }) => {
  await openStill(page);
  await page.getByRole("button", { name: /^Sync/ }).click();
  await expect(headline(page)).toContainText("all three servers");
  await chooseVerb(page, replica(page, "r3"), /^Kill/);
  await expect(replica(page, "r3", "down")).toBeVisible();
  await standAt(page, 6);
  await expect(page.getByRole("main")).toContainText("A change needs three copies, and r1 gets only two");
  const panel = await openPanel(page, "Write");
  await fillProduct(panel, lanternUmbrella);
  await panel.getByRole("button", { name: "Write it" }).click();
  const written = await receiptAt(page, "c1 puts Lighthouse umbrella", 6.5);
  await expect(written).toContainText("pending");
  await expect(written).toContainText("2 of 3 copies, r3 pending");
  await standAt(page, 8.5);
  await expect(written).toContainText("outcome unknown, not failed");
  await expect(written.getByRole("button", { name: "Retry with the same request id" })).toBeVisible();

  await chooseVerb(page, replica(page, "r3", "down"), "Restart");
  await expect(replica(page, "r3", "follower")).toBeVisible();
  await standAt(page, 10);
  await expect(written).toContainText("3 of 3 copies");
  await expect(written).toContainText("acknowledged after");
});

test("changes mode, W and R while it runs, and warns in words", { tag: "@long" }, async ({ still: page }) => {
  const mode = page.getByRole("group", { name: "Replication mode" });
  for (const [name, words] of [
    [/^Async/, "before others have a copy"],
    [/^Sync/, "all three servers"],
    [/^Quorum/, "waits for two copies"],
  ] as const) {
    await mode.getByRole("button", { name }).click();
    await expect(mode.getByRole("button", { name })).toHaveAttribute("aria-pressed", "true");
    await expect(headline(page)).toContainText(words);
  }
  const bar = page.getByRole("banner");
  const warnings = bar.getByText(/W \+ R|majority/);
  await expect(warnings).toHaveCount(0);
  await bar.getByRole("button", { name: "Decrease W" }).click();
  await expect(warnings.first()).toBeVisible();
  await expect(bar.getByRole("button", { name: "Decrease W" })).toBeDisabled();
  await bar.getByRole("button", { name: "Increase W" }).click();
  await expect(warnings).toHaveCount(0);
});
