// Search: the same question to every replica, beside the truth.

import { ONE_TRY } from "../support/patience.ts";
import {
  answers,
  chooseVerb,
  clock,
  openApp,
  openPanel,
  openStill,
  replica,
  search,
  standAt,
  startOtherRun,
} from "./app.ts";
import { axeFindsNothing } from "./axe.ts";
import { expect, test } from "./page.ts";

/** Words on the stage that a counter covers. */
function underCounters(): readonly string[] {
  const counters = [...document.querySelectorAll(".counters > *")].map((one) => one.getBoundingClientRect());
  if (counters.length === 0) throw new Error("there are no counters");
  const isUnder = (words: Element) => {
    const { left, right, top, bottom, width } = words.getBoundingClientRect();
    return width > 0 && counters.some((c) => left < c.right && c.left < right && top < c.bottom && c.top < bottom);
  };
  const words = [...document.querySelectorAll(".stage text, .stage .stage-words")];
  if (words.length === 0) throw new Error("there are no words on the stage");
  return words.filter(isUnder).map(({ textContent }) => textContent ?? "");
}

test("shows on the first screen what a customer sees, and the truth once a server is cut off", {
  tag: "@long",
}, async ({ page }) => {
  await page.goto("./");
  await page.getByRole("button", { name: /^shop 2/ }).click();
  const shop = page.getByRole("region", { name: "Shop 2’s customer" });
  await expect(shop.getByRole("listitem")).toHaveCount(5);
  const words = page.getByRole("region", { name: "What happens" });
  await words.getByRole("button", { name: "Cut r2 off" }).click();
  await words.getByRole("button", { name: "Search for that" }).click();
  await expect(words.getByRole("heading", { name: /changes? can’t reach r2/ })).toBeVisible();
  await expect(page.getByText("wrong answer", { exact: true })).toBeVisible();
  await axeFindsNothing(page, "a window with a wrong answer");
  // With this counter there are as many as there can be.
  await expect(page.getByRole("button", { name: /^\d+ outdated$/ })).toBeVisible();
  expect(await page.evaluate(underCounters)).toEqual([]);
  await words.getByRole("button", { name: "Ask r1 instead" }).click();
  await expect(words.getByRole("heading", { name: "r1’s answer to this search is up to date." })).toBeVisible();
  // A notice above the window closes first.
  await expect(async () => {
    await page.keyboard.press("Escape");
    await expect(shop).toHaveCount(0, ONE_TRY);
  }).toPass();
});

test("leads from a customer's wrong answer back to the story, once the network is whole", { tag: "@long" }, async ({
  page,
}) => {
  await page.goto("./");
  await page.getByRole("button", { name: /^shop 2/ }).click();
  const words = page.getByRole("region", { name: "What happens" });
  const presses = ["Cut r2 off", "Search for that", "Ask r1 instead", "Heal the network", "Ask the shop’s own server"];
  for (const name of [...presses, "Back to the story"]) await words.getByRole("button", { name }).click();
  await expect(page.getByRole("region", { name: "Shop 2’s customer" })).toHaveCount(0);
  await expect(words.getByRole("heading", { name: "The network is whole, and nothing is lost." })).toBeVisible();
});

test("answers a question in words, one column per replica, and goes on from an item", { tag: "@long" }, async ({
  page,
}) => {
  await openStill(page);
  await page.keyboard.press("/");
  await expect(page.getByRole("textbox", { name: "Search products in words" })).toBeFocused();
  await page.keyboard.type("warm jacket for rain");
  const table = answers(page);
  await expect(table.getByRole("columnheader")).toHaveText(["the true top 5", "r1", "r2", "r3"]);
  const first = table.getByRole("row", { name: /^1 / });
  await expect(first).toContainText(/jacket/i);
  await expect(table.getByRole("row", { name: /^recall@5 5\/5 5\/5 5\/5$/ })).toBeVisible();

  const item = first.getByRole("button", { name: /search similar/ });
  const name = (await item.innerText()).split("\n")[0]?.replace(/:.*/, "").trim() ?? "";
  await item.click();
  await expect(page.getByText(`similar to ${name}`, { exact: true })).toBeVisible();
  await expect(table.getByRole("row", { name: new RegExp(`^1 ${name}`) })).toBeVisible();
  await page.getByRole("button", { name: "Ask something else" }).click();
  await expect(table).toHaveCount(0);
});

test("shows a dead replica's column as down, and what it missed after its restart", { tag: "@long" }, async ({
  page,
}) => {
  await openStill(page);
  const table = await search(page, "waterproof trail running shoe");
  await chooseVerb(page, replica(page, "r3"), /^Kill/);
  await expect(table.getByRole("columnheader", { name: "r3 down" })).toBeVisible();
  await expect(table.getByRole("cell", { name: "down" }).first()).toBeAttached();
  await standAt(page, 6);
  await chooseVerb(page, replica(page, "r3", "down"), "Restart");
  await expect(table.getByRole("columnheader", { name: "r3", exact: true })).toBeVisible();
  await standAt(page, 8);
  await expect(table.getByRole("row", { name: /^recall@5 5\/5 5\/5 5\/5$/ })).toBeVisible();
});

test("says beside the field why a question cannot be asked", { tag: "@long" }, async ({ page }) => {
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

test("colours: another run after one sentence, and tomato's neighbours look like tomato", { tag: "@long" }, async ({
  page,
}) => {
  await openStill(page);
  await startOtherRun(page, "Data set", "Colours");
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
