// The built-in scenarios in the app: chosen from the gallery or by the page's address, computed without freezing the page.

import type { Page } from "@playwright/test";
import { seconds } from "../../src/base/units.ts";
import { builtIn } from "../../src/data/scenarios/lessons.ts";
import { clock, dismiss, events, leader, replica, replicas, standAt, stillLink, virtualNow, wall } from "./app.ts";
import { expect, test } from "./page.ts";

test("the gallery offers every lesson, and each opens as a run of its own that can be undone", {
  tag: "@long",
}, async ({ still: page }) => {
  await page.keyboard.press("l");
  const gallery = page.getByRole("dialog", { name: "Lessons" });
  await expect(gallery.getByRole("listitem")).toHaveCount(53);
  await gallery.getByRole("button", { name: "Open: Two data centres, three and two" }).click();
  await expect(replicas(page)).toHaveCount(5);
  await expect(page.getByRole("img", { name: "Region east: r1, r2, r3" })).toBeVisible();
  await expect(page.getByRole("img", { name: "Region west: r4, r5" })).toBeVisible();
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(replicas(page)).toHaveCount(3);
});

test("a partition by region is one press", { tag: "@long" }, async ({ page }) => {
  await page.goto("./?scenario=three-plus-two");
  await expect(replicas(page)).toHaveCount(5);
  await page.keyboard.press("p");
  const dialog = page.getByRole("dialog", { name: "Cut the network" });
  await dialog.getByRole("button", { name: "By region" }).click();
  await dialog.getByRole("button", { name: "Cut the network" }).click();
  await expect(
    page.getByRole("button", { name: /^Heal network cut(, .*)?: r1, r2, r3, c1, c2 and c3 from r4, r5/ }),
  ).toBeVisible();
});

test("a week is computed with progress while the page lives, and can be cancelled", { tag: "@long" }, async ({
  visit: page,
}) => {
  const before = await virtualNow(page);
  await page.keyboard.press("l");
  await page.getByRole("button", { name: "Open: The replica that was a week behind" }).click();
  const card = page.getByRole("region", { name: "Computing a run" });
  await expect(card).toContainText(/of 167:59 h/);
  await page.getByRole("tab", { name: "Settings" }).click();
  await expect(page.getByRole("tabpanel", { name: "Settings" })).toBeVisible();
  await card.getByRole("button", { name: "Cancel" }).click();
  await expect(card).toHaveCount(0);
  await expect.poll(() => virtualNow(page)).toBeGreaterThan(before);
  await expect(clock(page)).toHaveText(/^\d+\.\d{3} s$/);
});

test("a week later the leader is about to be restarted", { tag: "@long" }, async ({ page }) => {
  await page.goto("./?scenario=week-old-leader");
  await expect(page.getByRole("region", { name: "Computing a run" })).toHaveCount(0);
  await expect(clock(page)).toHaveText(/^16[78]:\d\d:\d\d/);
  await expect(replicas(page)).toHaveCount(3);
});

test("what an address asks for is computed at once, from its own beginning; given up, the usual run opens", {
  tag: "@long",
}, async ({ page }) => {
  await page.goto("./?scenario=week-old-leader");
  const card = page.getByRole("region", { name: "Computing a run" });
  await expect(card).toContainText(/of 167:59 h/);
  // Not the usual run, which would be on its way from its fifth second.
  await expect(page.getByRole("heading", { name: "This run is being computed." })).toBeVisible();
  await expect(clock(page)).toBeHidden();
  await card.getByRole("button", { name: "Cancel" }).click();
  await expect(card).toHaveCount(0);
  await expect.poll(() => virtualNow(page)).toBeGreaterThan(5);
  await expect(leader(page)).toBeVisible();
});

test("an address that names no scenario says so, and opens the usual run", { tag: "@long" }, async ({ page }) => {
  await page.goto("./?scenario=two-pm");
  await expect(page.getByText("There is no scenario “two-pm”.", { exact: false })).toBeVisible();
  await expect(replicas(page)).toHaveCount(3);
});

/** Opens the lesson and stands still before anything has happened in it. */
async function openTwoAm(page: Page): Promise<void> {
  const found = builtIn("two-am");
  if (!found.ok) throw new Error(found.problem);
  await page.goto(`./?show=all#${stillLink(found.value.inputs, seconds(7), "two-am")}`);
  await dismiss(page, "The shared run, at 7.000 s.");
}

test("the story of a lesson goes on after a person has chosen another mode", { tag: "@long" }, async ({ page }) => {
  await openTwoAm(page);
  await page.getByRole("button", { name: "Quorum", exact: true }).click();
  await expect(page.getByText("The story goes on.")).toBeVisible();
  await standAt(page, 9);
  await expect(wall(page)).toBeVisible();
  await standAt(page, 10.5);
  await expect(replica(page, "r1", "down")).toBeVisible();
  await expect(await events(page)).toContainText([/You chose quorum/]);
});

test("a person goes on without the story, and undo brings it back", { tag: "@long" }, async ({ page }) => {
  await openTwoAm(page);
  await page.getByRole("button", { name: "Quorum", exact: true }).click();
  await page.getByRole("button", { name: "Go on without the story" }).click();
  await expect(page.getByText("The story has ended here.", { exact: false })).toBeVisible();
  await standAt(page, 10.5);
  await expect(replica(page, "r1", /leader, term/)).toBeVisible();
  await page.getByRole("button", { name: "Menu" }).click();
  await expect(page.getByRole("menuitem", { name: "Go on without the story" })).toBeDisabled();
  await page.keyboard.press("Escape");
  await page.keyboard.press("ControlOrMeta+z");
  await expect(page.getByText("Undone: the run is as it was before.")).toBeVisible();
  await standAt(page, 9);
  await expect(wall(page)).toBeVisible();
});
