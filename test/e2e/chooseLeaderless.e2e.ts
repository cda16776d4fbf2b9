// Choosing a cluster without a leader, breaking it, and the way back.
import { chooseVerb, headline, leader, openPanel, openStill, replica, standAt } from "./app.ts";
import { axeFindsNothing } from "./axe.ts";
import { expect, test } from "./page.ts";

test("opens the same moment without a leader, loses and heals a replica, and comes back by undo", {
  tag: "@long",
}, async ({ page }) => {
  await openStill(page);
  await expect(leader(page)).toHaveCount(1);
  const modes = page.getByRole("group", { name: "Replication mode" });
  await modes.getByRole("button", { pressed: true }).focus();
  await page.keyboard.press("End");
  await page.keyboard.press("Enter");
  await expect(modes.getByRole("button", { name: "Leaderless" })).toHaveAttribute("aria-pressed", "true");
  await expect(headline(page)).toContainText("Nobody leads");
  await expect(leader(page)).toHaveCount(0);

  await chooseVerb(page, replica(page, "r3"), "Isolate");
  await expect(page.getByRole("button", { name: /^link r1 to r3, cut/ })).toBeVisible();
  await standAt(page, 7);
  await expect(headline(page)).toContainText(/r3 is cut off/);
  const settings = await openPanel(page, "Settings");
  await settings.getByRole("button", { name: "Which version stays …" }).click();
  const rules = page.getByRole("region", { name: "Which text stays" });
  await expect(rules.getByRole("heading", { name: /^Every product has one text|two texts/ })).toBeVisible();
  await axeFindsNothing(page, "rules");
  await page.keyboard.press("Escape");
  await expect(rules).toHaveCount(0);
  await page.keyboard.press("h");
  await expect(page.getByRole("button", { name: "link r1 to r3, healthy" })).toBeVisible();
  await standAt(page, 15);
  await expect(headline(page)).toContainText("Nobody leads");

  await page.keyboard.press("ControlOrMeta+z");
  await page.keyboard.press("ControlOrMeta+z");
  await page.keyboard.press("ControlOrMeta+z");
  await expect(modes.getByRole("button", { name: "Quorum" })).toHaveAttribute("aria-pressed", "true");
  await expect(leader(page)).toHaveCount(1);
});
