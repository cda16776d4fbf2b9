// Sends the same query to every replica and compares the results with the ground truth.

import { SINGLE_ATTEMPT } from "../support/timeouts.ts";
import {
  chooseReplicaAction,
  clock,
  openApp,
  openPanel,
  openPaused,
  openRanks,
  replica,
  search,
  seekAndWait,
  startOtherRun,
  verdict,
} from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

test("the search panel shows a customer's results, and flags them as wrong once the replica is isolated", {
  tag: "@long",
}, async ({ page }) => {
  await page.goto("./");
  await page.getByRole("button", { name: /^client c2/ }).click();
  await page.getByRole("menuitem", { name: "Preview its search" }).click();
  const shop = page.getByRole("region", { name: "Search panel" });
  await expect(shop.getByRole("listitem")).toHaveCount(5);
  const words = page.getByRole("region", { name: "What happens" });
  await words.getByRole("button", { name: "Isolate r2" }).click();
  await words.getByRole("button", { name: "Search for the new write" }).click();
  await expect(words.getByRole("heading", { name: /r2 is missing \d+ writes?/ })).toBeVisible();
  await expect(shop.getByRole("tab", { name: /^r2.*\d+ stale/ })).toBeVisible();
  await expectAccessible(page, "a preview with a wrong answer");
  await expect(verdict(page)).toHaveText(/\d+ stale results?/);
  await shop.getByRole("tab", { name: /^r1/ }).click();
  await expect(words.getByText("r1’s results are correct.")).toBeVisible();
  await expect(words.getByRole("heading")).toContainText("r2");
  // A notice closes first.
  await expect(async () => {
    await page.keyboard.press("Escape");
    await expect(shop).toHaveCount(0, SINGLE_ATTEMPT);
  }).toPass();
});

test("returns from the search panel to the main story after the partition heals", { tag: "@long" }, async ({
  page,
}) => {
  await page.goto("./");
  await page.getByRole("button", { name: /^client c2/ }).click();
  await page.getByRole("menuitem", { name: "Preview its search" }).click();
  const words = page.getByRole("region", { name: "What happens" });
  for (const name of ["Isolate r2", "Search for the new write"]) await words.getByRole("button", { name }).click();
  await page.getByRole("tab", { name: /^r1/ }).click();
  await words.getByRole("button", { name: "Heal the network" }).click();
  await page.getByRole("button", { name: /^View as .*c2/ }).click();
  await words.getByRole("button", { name: "Back to the tour" }).click();
  await expect(page.getByRole("region", { name: "Search panel" })).toHaveCount(0);
  await expect(words.getByRole("heading", { name: "The partition has healed. Nothing was lost." })).toBeVisible();
});

test("shows one column per replica for a text query, and searches for similar items", { tag: "@long" }, async ({
  page,
}) => {
  await openPaused(page);
  await page.keyboard.press("/");
  await expect(page.getByRole("textbox", { name: "Search products" })).toBeFocused();
  await page.keyboard.type("warm jacket for rain");
  const table = await openRanks(page);
  await expect(table.getByRole("columnheader")).toHaveText(["correct top 5 similarity", "r1", "r2", "r3"]);
  const first = table.getByRole("row", { name: /^1 / });
  await expect(first).toContainText(/jacket/i);
  await expect(table.getByRole("row", { name: /^recall@5 5\/5 5\/5 5\/5$/ })).toBeVisible();

  const item = first.getByRole("button", { name: /similarity/ });
  const name = (await item.innerText()).split("\n")[0]?.replace(/:.*/, "").trim() ?? "";
  await item.click();
  await page.getByRole("button", { name: "Find similar" }).click();
  await expect(page.getByRole("region", { name: "Search panel" }).getByRole("textbox")).toHaveValue(
    `similar to ${name}`,
  );
  await openRanks(page);
  await expect(table.getByRole("row", { name: new RegExp(`^1 ${name}`) })).toBeVisible();
  await page.getByRole("textbox", { name: "Search products" }).clear();
  await expect(table).toHaveCount(0);
});

test("shows a dead replica's column as down, and what it missed after its restart", { tag: "@long" }, async ({
  page,
}) => {
  await openPaused(page);
  const table = await search(page, "waterproof trail running shoe");
  await chooseReplicaAction(page, replica(page, "r3"), /^Kill/);
  await expect(table.getByRole("columnheader", { name: "r3 down" })).toBeVisible();
  await expect(table.getByRole("cell", { name: "down" }).first()).toBeAttached();
  await seekAndWait(page, 6);
  await chooseReplicaAction(page, replica(page, "r3", "down"), "Restart");
  await expect(table.getByRole("columnheader", { name: "r3", exact: true })).toBeVisible();
  await seekAndWait(page, 8);
  await expect(table.getByRole("row", { name: /^recall@5 5\/5 5\/5 5\/5$/ })).toBeVisible();
});

test("shows an invalid query's error beside the field", { tag: "@long" }, async ({ page }) => {
  await openApp(page);
  const panel = await openPanel(page, "Search");
  const field = panel.getByRole("textbox", { name: /^Search/ });
  await field.fill("?!");
  await field.press("Enter");
  await expect(field).toHaveAttribute("aria-invalid", "true");
  await expect(field).toHaveAccessibleDescription(/\w+/);
  const before = await clock(page).innerText();
  await expect(clock(page)).not.toHaveText(before);
});

test("after switching to the colour data set, tomato's neighbours are similar colours", { tag: "@long" }, async ({
  page,
}) => {
  await openPaused(page);
  await startOtherRun(page, "Dataset", "Colours");
  // The old run may still be shown, and its field would lose the word.
  const field = (await openPanel(page, "Search")).getByRole("textbox", { name: "Search for a colour" });
  await expect(field).toBeVisible();
  const table = await search(page, "tomato");
  const rows = table.getByRole("rowgroup").nth(1).getByRole("row");
  await expect(rows.first()).toHaveAccessibleName(/^1 tomato.* 1 1 1$/);
  const names = await rows.getByRole("button").allInnerTexts();
  expect(names.join(" ")).toMatch(/coral|salmon|orangered|indianred/);
  await expect(page.getByText("distance in OKLab")).toBeVisible();

  await field.fill("not a colour");
  await field.press("Enter");
  await expect(field).toHaveAttribute("aria-invalid", "true");
});
