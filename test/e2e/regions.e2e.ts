// Replicas on three continents: placed in the settings, drawn as a map, and led from another region: from the beginning, or from now on.

import { chooseReplicaAction, openPaused, openSettings, replica, virtualNow } from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

test("places replicas in three regions and lets another one lead", { tag: "@long" }, async ({ page }) => {
  await openPaused(page);
  const settings = await openSettings(page, "Regions");
  await settings.getByRole("button", { name: "Set up regions…" }).click();
  const dialog = page.getByRole("dialog", { name: "Regions" });
  await dialog.getByRole("button", { name: /^Three regions Virginia 1/ }).click();
  await dialog.getByRole("button", { name: "Start", exact: true }).click();
  await expect(page.getByRole("img", { name: "Region Singapore: r3" })).toBeVisible();
  await expect(replica(page, "r1", "leader")).toBeVisible();
  await expect(page.getByText("W = 2: 70.5 ms")).toBeVisible();

  const before = await virtualNow(page);
  await chooseReplicaAction(page, replica(page, "r3", "follower"), "More", "Leadership", "Replay with this leader");
  await expect(replica(page, "r3", "leader")).toBeVisible();
  await expect(page.getByText("W = 2: 187 ms")).toBeVisible();
  expect(await virtualNow(page)).toBe(before);

  await page.getByRole("button", { name: "Undo" }).first().click();
  await expect(replica(page, "r1", "leader")).toBeVisible();

  await page.getByRole("button", { name: "Play", exact: true }).click();
  await settings.getByRole("button", { name: "Make leader: Singapore" }).click();
  await expect(replica(page, "r3", "leader")).toBeVisible();
  await expect(settings.getByText("Singapore: r3. r3 leads.")).toBeVisible();
});
