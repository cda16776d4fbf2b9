// Replicas on three continents: placed in the settings, drawn as a map, and led from another region: from the beginning, or from now on.

import { chooseVerb, openPanel, openStill, replica, virtualNow } from "./app.ts";
import { expect, test } from "./page.ts";

test("places replicas in three regions and lets another one lead", { tag: "@long" }, async ({ page }) => {
  await openStill(page);
  const settings = await openPanel(page, "Settings");
  await settings.getByRole("button", { name: "Place the replicas …" }).click();
  const dialog = page.getByRole("dialog", { name: "Regions" });
  await dialog.getByRole("button", { name: /^Three regions Virginia 1/ }).click();
  await dialog.getByRole("button", { name: "Start", exact: true }).click();
  await expect(page.getByRole("img", { name: "Region Singapore: r3" })).toBeVisible();
  await expect(replica(page, "r1", "leader")).toBeVisible();
  await expect(page.getByText("W 2 waits 70.5 ms")).toBeVisible();

  const before = await virtualNow(page);
  await chooseVerb(page, replica(page, "r3", "follower"), "The same run, led from Singapore");
  await expect(replica(page, "r3", "leader")).toBeVisible();
  await expect(page.getByText("W 2 waits 187 ms")).toBeVisible();
  expect(await virtualNow(page)).toBe(before);

  await page.getByRole("button", { name: "Undo" }).first().click();
  await expect(replica(page, "r1", "leader")).toBeVisible();

  await page.getByRole("button", { name: "Play", exact: true }).click();
  await settings.getByRole("button", { name: "Lead from Singapore" }).click();
  await expect(replica(page, "r3", "leader")).toBeVisible();
  await expect(settings.getByText("Singapore: r3. r3 leads.")).toBeVisible();
});
