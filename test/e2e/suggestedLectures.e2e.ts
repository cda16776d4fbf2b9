// Follows the suggested lectures with Next lesson, as a lecturer and as a student.
import type { Page } from "@playwright/test";
import { lessonNames } from "../../src/data/lessons/catalog.ts";
import { suggestedLectures } from "../../src/data/lessons/suggestedLectures.ts";
import { disableFullscreen, openApp } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";
import { playUntil } from "./playUntil.ts";

async function openLecturerWindow(page: Page): Promise<Page> {
  const opening = page.waitForEvent("popup");
  await page.getByRole("button", { name: "Open the lecturer’s window" }).click();
  return await opening;
}

/** Checks the lesson's place in the timetable, and presents the lesson up to its takeaway. */
async function presentLesson(page: Page, own: Page, name: string): Promise<void> {
  const current = own.getByRole("list", { name: "Lessons" }).locator("[aria-current]");
  await expect(current).toContainText(`Lesson ${lessonNames.indexOf(name) + 1}until`);
  await expect(async () => {
    // The label is checked in the same task as the click, so that it cannot have become Next lesson.
    await page.getByRole("region", { name: "Presentation" }).evaluate((panel) => {
      const button = panel.querySelector<HTMLElement>(".present-steps > button.large");
      if (button?.textContent !== "Next lesson") button?.click();
    });
    expect(await own.getByText("The end", { exact: true }).count()).toBeGreaterThan(0);
  }).toPass({ intervals: [200] });
}

const nextLesson = (page: Page) => page.getByRole("button", { name: "Next lesson" });

/** Returns the lecturer's window. */
async function presentFromCatalog(page: Page): Promise<Page> {
  await disableFullscreen(page);
  await openApp(page);
  await page.keyboard.press("l");
  await page.getByRole("button", { name: /^Suggested lectures/ }).click();
  await expectAccessible(page, "the suggested lectures");
  await page.getByRole("button", { name: "Present the lecture: Introduction to replication" }).click();
  return await openLecturerWindow(page);
}

test("a lecture is presented from the catalog, with its timetable", async ({ page }) => {
  const own = await presentFromCatalog(page);
  await expect(own.getByText("of 45:00")).toBeVisible();
});

test("a lecture keeps its timetable after a reload", { tag: "@long" }, async ({ page }) => {
  const own = await presentFromCatalog(page);
  await presentLesson(page, own, "one-write");
  await page.reload();
  await nextLesson(page).click();
  await presentLesson(page, own, "six-seconds");
  await expect(own.getByText("of 45:00")).toBeVisible();
});

test("a student follows a lecture from its link, also after a reload", { tag: "@long" }, async ({ page }) => {
  await page.goto("./?lecture=introduction");
  await playUntil(page, nextLesson(page));
  await page.reload();
  await playUntil(page, nextLesson(page));
  await nextLesson(page).click();
  await expect(page.getByRole("heading", { name: /^Four orders arrive every second/ })).toBeVisible();
});

test("a lecture continues when WebAssembly has no address space left", { tag: "@long" }, async ({ page }) => {
  await disableFullscreen(page);
  // The workers share the page's address space, and sharded lessons can use it up.
  await page.addInitScript(() => {
    const memories: WebAssembly.Memory[] = [];
    Object.assign(window, { memories });
    try {
      while (memories.length < 100_000) memories.push(new WebAssembly.Memory({ initial: 0 }));
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
    }
  });
  await page.goto("./?lecture=introduction&present=1");
  await expect(page.evaluate(() => new WebAssembly.Memory({ initial: 0 }))).rejects.toThrow("RangeError");
  const own = await openLecturerWindow(page);
  await presentLesson(page, own, "one-write");
  await nextLesson(page).click();
  await presentLesson(page, own, "six-seconds");
});

for (const { name, lessons } of suggestedLectures) {
  test(`the lecture “${name}” can be presented to its end`, { tag: "@long" }, async ({ page }) => {
    await disableFullscreen(page);
    await page.goto(`./?lecture=${name}&present=1`);
    const own = await openLecturerWindow(page);
    for (const lesson of lessons) {
      await presentLesson(page, own, lesson);
      if (lesson !== lessons.at(-1)) await nextLesson(page).click();
    }
    await expect(own.getByText("This was the last lesson.")).toBeVisible();
    await expect(nextLesson(page)).toHaveCount(0);
  });
}
