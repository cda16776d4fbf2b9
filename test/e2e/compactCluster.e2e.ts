// The compact cluster by keyboard, and the space that the map leaves for it and for its own text.
import { chooseView, seekAndWait } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";
import { findLayoutProblems } from "./layoutProblems.ts";

test("a replica is isolated by keyboard, and every view shows the wall", async ({ still: page }) => {
  await chooseView(page, "Logs");
  const cluster = page.getByRole("group", { name: "Compact cluster" });
  const replica = cluster.getByRole("button", { name: /^r3,/ });
  await replica.press("Enter");
  await expect(page.getByRole("menuitem", { name: "Kill" })).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(replica).toBeFocused();
  await replica.press("Enter");
  await page.getByRole("menuitem", { name: "Isolate" }).press("Enter");
  await expect(cluster.getByRole("img", { name: "Partition" })).toBeVisible();
  await expect(replica).toBeFocused();
  await expectAccessible(page, "the logs", { within: ".diagram" });

  await seekAndWait(page, 9);
  await chooseView(page, "Embedding map");
  await expect(page.getByRole("list", { name: "Map legend" })).toBeVisible();
  await expect(cluster.getByRole("img", { name: "Partition" })).toBeVisible();
  const parts = ".compact-cluster, .map-large, .map-narration, .map-foot, .map-tools";
  await expect.poll(() => findLayoutProblems(page, parts)).toEqual([]);
  await cluster.getByRole("button", { name: /^r3’s map/ }).click();
  await expect(cluster.getByRole("button", { pressed: true })).toBeVisible();
  await expectAccessible(page, "the map", { within: ".map" });
  await replica.click();
  await page.getByRole("menuitem", { name: "Heal the network" }).click();
  await expect(cluster.getByRole("img", { name: "Partition" })).toBeHidden();
});
