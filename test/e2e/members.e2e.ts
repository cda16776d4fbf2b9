// Members come and go.
import { chooseVerb, counter, leader, replica, replicas, standAt, workersAre } from "./app.ts";
import { expect, test } from "./page.ts";

test("replaces a dead server, after which another one may die", { tag: "@long" }, async ({ still: page }) => {
  const story = page.locator(".steps-sentence");
  await chooseVerb(page, replica(page, "r3"), /^Kill/);
  await expect(story).toHaveText("r1 and r2 save. If one more dies, nobody does.");

  await replica(page, "r3", "down").focus();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("menuitem").first()).toHaveText("Replace r3 Of three, two must answer. One may die.");
  await expect(page.getByRole("menuitem").first()).toBeFocused();
  await page.keyboard.press("Enter");
  await workersAre(page, 3);
  await standAt(page, 5.06);
  await expect(replica(page, "r4", /.*no vote yet/)).toBeVisible();
  await expect(story).toHaveText("r4 gets its copy. It has no vote yet.");

  await standAt(page, 6);
  await expect(story).toHaveText("Three again: one may die.");
  await expect(page.getByRole("group", { name: "Cluster of 3 servers" })).toBeVisible();
  await expect(replica(page, "r3", /down.*removed/)).toBeVisible();
  await expect(leader(page)).toHaveAccessibleName(/3 of 3 voters answer and 2 must/);
  await expect(replicas(page)).toHaveCount(4);

  await chooseVerb(page, replica(page, "r2"), /^Kill/);
  const saved = await counter(page, "saved");
  await standAt(page, 9);
  await expect(story).toHaveText("r1 and r4 save. If one more dies, nobody does.");
  await expect.poll(() => counter(page, "saved")).toBeGreaterThan(saved);
});
