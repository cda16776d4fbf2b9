// Creates a lesson in the editor by keyboard, previews it, exports it as a file and as a link, and opens both.

import { readFile } from "node:fs/promises";
import type { Locator, Page } from "@playwright/test";
import { leader, openPaused } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

const editor = (page: Page) => page.getByRole("dialog", { name: "My lesson" });
const lessonPanel = (page: Page) => page.getByRole("region", { name: "Lesson", exact: true });
const title = (page: Page) => page.locator(".lesson-title");

const SAYS = "The leader hears from two followers.";
const BECAUSE = "it has the lowest number.";

/** Selects the option whose label starts with `words`. */
async function choose(list: Locator, words: string): Promise<void> {
  const option = list.locator("option", { hasText: new RegExp(`^${words}`) });
  await expect(option).toBeAttached();
  await list.selectOption((await option.getAttribute("value")) ?? "");
}

/** Goes to the question of the lesson, and answers it. Returns what the run answers. */
async function answerIt(page: Page): Promise<string> {
  await expect(title(page)).toHaveText("Which replica leads next?");
  const skip = lessonPanel(page).getByRole("button", { name: "Just watch" });
  await expect(skip).toBeVisible();
  await page.keyboard.press("0");
  await expect(skip).toHaveCount(0);
  await page.keyboard.press("Enter");
  await expect(title(page)).toHaveText(/^It is r\d\.$/);
  return await title(page).innerText();
}

test("a lesson can be created by keyboard, previewed, exported and reopened", { tag: "@long" }, async ({
  page,
  context,
}) => {
  await openPaused(page);
  await expect(leader(page)).toBeVisible();
  await page.keyboard.press("a");
  await expect(editor(page).getByRole("textbox", { name: "Sentence", exact: true })).toBeFocused();
  await page.keyboard.type(SAYS);
  await page.keyboard.press("Escape");

  // Commands issued after the scene become part of the lesson.
  await page.keyboard.press("k");
  await page.getByRole("button", { name: "Menu" }).press("Enter");
  for (const name of ["Run", "Edit my lesson…"]) await page.getByRole("menuitem", { name }).press("Enter");
  await expect(editor(page).getByRole("textbox", { name: "Sentence", exact: true })).toHaveValue(SAYS);
  await choose(editor(page).getByRole("combobox", { name: "Reveal the answer" }), "when a replica becomes leader");
  await choose(editor(page).getByRole("combobox", { name: /What to ask/ }), "The next leader: r");
  const answer = await editor(page)
    .getByText(/^Answer in this run: r\d/)
    .innerText();
  await editor(page).getByRole("textbox", { name: "Why students give that answer" }).fill(BECAUSE);
  await editor(page).getByRole("textbox", { name: "Title" }).fill("Who comes next?");
  await expectAccessible(page, "the editor with a question");

  await editor(page).getByRole("button", { name: "Try it" }).press("Enter");
  const told = await answerIt(page);
  expect(answer).toContain(told.replace("It is ", "").replace(".", ""));
  await expect(lessonPanel(page).getByText(BECAUSE)).toBeVisible();
  await lessonPanel(page).getByRole("button", { name: "Leave the lesson" }).press("Enter");
  await expect(editor(page).getByRole("textbox", { name: "Sentence", exact: true })).toHaveValue(SAYS);

  const saved = page.waitForEvent("download");
  await editor(page).getByRole("button", { name: "File" }).press("Enter");
  const file = await (await saved).path();
  expect((await saved).suggestedFilename()).toBe("who-comes-next.json");
  await editor(page).getByRole("button", { name: "Link" }).press("Enter");
  const link = await editor(page).getByRole("textbox", { name: "Link" }).inputValue();
  await page.keyboard.press("Escape");

  await page.keyboard.press("l");
  const catalog = page.getByRole("dialog", { name: "Lessons" });
  await expect(catalog.getByRole("button", { name: "Start: Who comes next?" })).toBeVisible();
  await expectAccessible(page, "the catalog with a lesson of one's own");
  await catalog.getByRole("button", { name: "Delete Who comes next?" }).press("Enter");
  await catalog.getByRole("button", { name: "Really delete Who comes next?" }).press("Enter");
  await expect(catalog.getByRole("button", { name: "Start: Who comes next?" })).toHaveCount(0);
  await page.keyboard.press("Escape");

  await page.keyboard.press("o");
  const text = await readFile(file);
  await page
    .getByLabel(/Open a file/)
    .setInputFiles({ name: "who-comes-next.json", mimeType: "application/json", buffer: text });
  expect(await answerIt(page)).toBe(told);

  const other = await context.newPage();
  await other.goto(link);
  expect(await answerIt(other)).toBe(told);
});

test("a lesson file on the same site opens by URL and wraps very long words", async ({ page }) => {
  const file = JSON.parse(await readFile("src/data/lessons/who-leads.json", "utf8"));
  const word = "Donaudampfschifffahrtsgesellschaft".repeat(5);
  file.lesson.question = word;
  file.scenes[0].say = word;
  await page.route("**/files/mine.json", (route) =>
    route.fulfill({ contentType: "application/json", body: JSON.stringify(file) }),
  );
  await page.goto("./?scenario=files/mine.json");
  await expect(lessonPanel(page).getByText(`scene 1 of ${file.scenes.length}`)).toBeAttached();
  await expect(title(page)).toHaveText(word);
  expect(await title(page).evaluate((words) => words.scrollWidth - words.clientWidth)).toBe(0);
  expect(await page.locator(".lesson").evaluate((card) => card.scrollWidth - card.clientWidth)).toBe(0);
});
