// Switching to leaderless replication, injecting a fault, and undoing the switch.
import { chooseReplicaAction, headline, leader, openPaused, openSettings, replica, seekAndWait } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

test("switches to leaderless at the same time, isolates and reconnects a replica, and returns with undo", {
  tag: "@long",
}, async ({ page }) => {
  await openPaused(page);
  await expect(leader(page)).toHaveCount(1);
  const modes = page.getByRole("group", { name: "Replication mode" });
  await modes.getByRole("button", { pressed: true }).focus();
  await page.keyboard.press("End");
  await page.keyboard.press("Enter");
  await expect(modes.getByRole("button", { name: "Leaderless" })).toHaveAttribute("aria-pressed", "true");
  await expect(headline(page)).toContainText("There is no leader");
  await expect(leader(page)).toHaveCount(0);

  await chooseReplicaAction(page, replica(page, "r3"), "Isolate");
  await expect(page.getByRole("button", { name: /^link r1 to r3, (blocked|disconnected)/ })).toBeVisible();
  await seekAndWait(page, 7);
  await expect(headline(page)).toContainText(/r3 is isolated/);
  const settings = await openSettings(page, "Leaderless replication");
  await settings.getByRole("button", { name: "Conflict resolution…" }).click();
  const rules = page.getByRole("region", { name: "Conflict resolution" });
  await expect(rules.getByRole("heading", { name: /^There are no conflicts|two texts/ })).toBeVisible();
  await expectAccessible(page, "rules");
  await page.keyboard.press("Escape");
  await expect(rules).toHaveCount(0);
  await page.keyboard.press("h");
  await expect(page.getByRole("button", { name: "link r1 to r3, healthy" })).toBeVisible();
  await seekAndWait(page, 15);
  await expect(headline(page)).toContainText("There is no leader");

  await page.keyboard.press("ControlOrMeta+z");
  await page.keyboard.press("ControlOrMeta+z");
  await page.keyboard.press("ControlOrMeta+z");
  await expect(modes.getByRole("button", { name: "Quorum" })).toHaveAttribute("aria-pressed", "true");
  await expect(leader(page)).toHaveCount(1);
});
