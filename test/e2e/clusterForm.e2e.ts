// Describes a sharded cluster with the keyboard alone.
import { clusterButton, openPaused, replicas } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

test("the form explains an impossible cluster, starts a possible one, and Undo takes it back", async ({ page }) => {
  const press = async (...keys: readonly string[]): Promise<void> => {
    for (const key of keys) await page.keyboard.press(key);
  };
  await openPaused(page);
  await press("ControlOrMeta+k");
  await page.keyboard.type("3 shards");
  await press("Enter");
  const form = page.getByRole("dialog", { name: "Describe your cluster" });
  await expect(form.getByRole("combobox", { name: "Database or mode" })).toBeFocused();
  await press("o", "Tab", "Tab", "3", "Tab", "3", "Backspace", "2", "Tab", "2", "Tab");
  const machines = form.getByRole("textbox", { name: "Nodes" });
  await expect(machines).toHaveValue("2");
  await press("1", "Tab", "Tab", "Tab", "Tab", "Tab", "Enter");
  await expect(form.getByRole("textbox", { name: "follower_check.timeout" })).toHaveValue("10s");
  await expect(machines).toHaveAccessibleDescription(/Enter at least 2 nodes/);
  await expectAccessible(page, "the cluster form with a problem");

  await press("Tab", "Enter");
  await expect(machines).toBeFocused();
  await press("ControlOrMeta+a", "4", "Enter");
  await expect(form).toHaveCount(0);
  await expect(clusterButton(page)).toContainText("3 shards × 2");
  await expect(page.getByRole("rowheader", { name: /^Open shard/ })).toHaveCount(3);
  await expect(page.getByRole("button", { name: "Undo", exact: true })).toBeVisible();
  await press("ControlOrMeta+z");
  await expect(replicas(page)).toHaveCount(3);
});
