// Every chapter of the course, played to its end by keyboard alone: it stops, asks, shows what its run answers, and says what to take home.

import type { Locator, Page } from "@playwright/test";
import { chapterNames } from "../../src/data/course/course.ts";
import { ONE_TRY } from "../support/patience.ts";
import { skipAhead } from "./app.ts";
import { axeFindsNothing } from "./axe.ts";
import { expect, test } from "./page.ts";
import { pageFaults } from "./pageFaults.ts";

const band = (page: Page) => page.getByRole("region", { name: "Lesson" });
const words = (page: Page) => band(page).page().locator(".course-title");
const NEXT = { name: "Next", exact: true };

/** Takes the run to its next stop at once, and says what is to be done there. */
async function stop(page: Page): Promise<"say" | "ask" | "end"> {
  const next = band(page).getByRole("button", NEXT);
  const skip = band(page).getByRole("button", { name: "Just watch" });
  const end = band(page).getByText("The end", { exact: true });
  const way = band(page).getByRole("button", { name: /^Skip to the / });
  // An expectation would describe the whole page anew after each look in vain, and take the processor from the run.
  await next.or(skip).or(end).or(way).waitFor();
  await skipAhead(page, "Enter");
  await next.or(skip).or(end).waitFor();
  if (await skip.isVisible()) return "ask";
  return (await end.isVisible()) ? "end" : "say";
}

/** The field to draw in. */
const field = (page: Page) => band(page).getByRole("group", { name: /^Draw the lag/ });

/** Answers by keyboard: a digit, a scale, or a curve. */
async function guess(page: Page): Promise<void> {
  if (await field(page).isVisible()) {
    await field(page).getByRole("slider").nth(1).press("ArrowUp");
    return await page.keyboard.press("Enter");
  }
  const scale = band(page).getByRole("slider");
  if ((await scale.count()) === 0) return await page.keyboard.press("1");
  await page.keyboard.press("Enter");
  await expect(scale).toBeFocused();
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("Enter");
}

/** This one is answered on a scale. Other tests answer with a replica and with a curve. */
const WITH_EVERY_COMMIT: readonly string[] = ["far-copy"];

for (const name of chapterNames) {
  const tag = WITH_EVERY_COMMIT.includes(name) ? [] : ["@long"];
  test(`the chapter “${name}” is played to its end by keyboard`, { tag }, async ({ page }) => {
    await page.goto(`./?lesson=${name}`);
    await expect(band(page).getByRole("heading")).toBeFocused();
    let questions = 0;
    for (let state = await stop(page); state !== "end"; state = await stop(page)) {
      const before = await words(page).innerText();
      if (state === "ask") {
        questions += 1;
        if (questions === 1) await axeFindsNothing(page, `${name}: ${before}`);
        await guess(page);
        await expect(band(page).getByRole("button", { name: "Just watch" })).toHaveCount(0);
        await expect(band(page).getByRole("heading")).toBeFocused();
        expect(await stop(page)).toBe("say");
        await expect(band(page).getByRole("status").first()).toContainText(/^Your guess was (right|wrong)\./);
        await expect(
          band(page)
            .getByText(/, your guess|than you drew/)
            .first(),
        ).toBeVisible();
      }
      await page.keyboard.press("Enter");
      await expect(words(page)).not.toHaveText(before);
    }
    expect(questions).toBeGreaterThan(0);
    // The sentence to try is a button that begins it, and the lesson is there again behind it.
    const toTry = band(page).getByText("To try:").getByRole("button");
    const opensRules = (await toTry.innerText()).startsWith("Compare the rules");
    await toTry.press("Enter");
    // The picture of the rules takes the focus when its script has come, and would get a key that is pressed just then.
    if (opensRules) await expect(page.getByRole("region", { name: "Which text stays" })).toBeFocused();
    const free = page.getByRole("region", { name: "What if" });
    await free.getByRole("button", { name: "Back to the lesson" }).press("Enter");
    await expect(band(page).getByText("To try:")).toBeVisible();
  });
}

test("the stage keeps its size from the first scene to the last, and nothing lies on it", { tag: "@long" }, async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto("./?lesson=one-write");
  const sizes = new Set<string>();
  for (let state = await stop(page); state !== "end"; state = await stop(page)) {
    const box = await page.getByRole("region", { name: "Stage" }).boundingBox();
    sizes.add(`${box?.width}x${box?.height}`);
    if (state === "ask") await guess(page);
    else await page.keyboard.press("Enter");
  }
  expect([...sizes]).toHaveLength(1);
});

test("the texts around the map of shards keep off each other in small windows", { tag: "@long" }, async ({ page }) => {
  await page.goto("./?lesson=nearest-shard");
  while ((await stop(page)) === "say") {
    const before = await words(page).innerText();
    await page.keyboard.press("Enter");
    await expect(words(page)).not.toHaveText(before);
  }
  await guess(page);
  await expect(band(page).getByRole("button", { name: "Just watch" })).toHaveCount(0);
  await stop(page);
  await expect(page.getByText(/^One shard asked/)).toBeVisible();
  for (const [width, height] of [
    [900, 600],
    [1_024, 768],
    [1_280, 580],
    [1_280, 720],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect.poll(() => pageFaults(page, ".map-result, .map-key, .map-foot")).toEqual([]);
  }
});

for (const [width, height] of [
  [1024, 768],
  [390, 844],
] as const) {
  test(`a customer's window has room beside the stage of a free run, ${width}x${height}`, { tag: "@long" }, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await page.goto("./?lesson=who-leads");
    await stop(page);
    await band(page).getByRole("button", { name: "What if …" }).press("Enter");
    const free = page.getByRole("region", { name: "What if" });
    await expect(free).toBeVisible();
    await page.keyboard.press("/");
    const shop = page.getByRole("region", { name: /’s customer$/ });
    await expect(shop.getByRole("listitem").first()).toBeInViewport({ ratio: 1 });
    await expect(page.getByRole("region", { name: "Stage" })).toBeInViewport({ ratio: 1 });
    await shop.getByRole("button", { name: "Close the window" }).press("Enter");
    await expect(free).toBeVisible();
  });
}

test("a chapter leads to the next one, and the gallery marks what was played", { tag: "@long" }, async ({ page }) => {
  await page.goto("./?lesson=far-copy");
  for (let state = await stop(page); state !== "end"; state = await stop(page)) {
    if (state === "ask") await band(page).getByRole("button", { name: "Just watch" }).press("Enter");
    else await band(page).getByRole("button", NEXT).press("Enter");
  }
  await band(page).getByRole("button", { name: "Next chapter" }).press("Enter");
  await expect(band(page).getByText("scene 1 of 3")).toBeAttached();
  await page.keyboard.press("l");
  const played = page.getByRole("listitem").filter({ hasText: "One copy is 80 ms away" });
  await expect(played.getByText("done")).toBeVisible();
});

test("nothing on the page goes past an open question", { tag: "@long" }, async ({ page }) => {
  await page.goto("./?lesson=who-leads");
  while ((await stop(page)) === "say") await page.keyboard.press("Enter");
  const clock = page.getByRole("timer", { name: "Virtual time" });
  const held = await clock.innerText();
  const waits = "The run waits for your answer.";
  for (const [key, why] of [
    ["Space", waits],
    ["n", waits],
    [".", waits],
    ["m", "That would answer a question of this lesson."],
    ["k", "X: what if."],
  ] as const) {
    await page.keyboard.press(key);
    await expect(page.getByText(why)).toBeVisible();
    await expect(page.getByRole("dialog")).toHaveCount(0);
    await expect(clock).toHaveText(held);
  }
  await page.getByRole("button", { name: /^server r2/ }).click();
  // Enter goes on now, as after any other answer.
  await expect(page.getByRole("button", { name: /^server r2/ })).not.toBeFocused();
  await expect(band(page).getByRole("button", { name: "Just watch" })).toHaveCount(0);
  expect(await stop(page)).toBe("say");
  await expect(band(page).getByText("r2, your guess")).toBeVisible();
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test("a chapter is played to its end by touch", { tag: "@long" }, async ({ page }) => {
    await page.goto("./?lesson=six-seconds");
    const press = (name: string) => band(page).getByRole("button", { name, exact: true }).tap();
    /** Goes to where `there` is seen; a quick page is there by itself. */
    const arrive = (there: Locator) =>
      expect(async () => {
        if (await there.isVisible()) return;
        await band(page)
          .getByRole("button", { name: /^Skip to the / })
          .tap(ONE_TRY);
        await expect(there).toBeVisible(ONE_TRY);
      }).toPass();
    await arrive(band(page).getByRole("button", NEXT));
    await press("Next");
    await arrive(field(page));
    await expect(field(page)).toBeInViewport({ ratio: 1 });
    const box = await field(page).boundingBox();
    if (box === null) throw new Error("There is no field to draw in.");
    await page.touchscreen.tap(box.x + box.width / 2, box.y + box.height / 4);
    await expect(field(page).getByRole("slider").nth(4)).toHaveAttribute("aria-valuetext", "6.0 s");
    // The way to answer is seen without scrolling.
    await expect(band(page).getByRole("button", { name: "That is my curve" })).toBeInViewport({ ratio: 1 });
    await press("That is my curve");
    await arrive(band(page).getByText(/than you drew/));
    const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    expect(wide).toBeLessThanOrEqual(0);
    while ((await stop(page)) !== "end") {
      await expect(band(page).getByRole("button", NEXT)).toBeInViewport({ ratio: 1 });
      await press("Next");
    }
    await band(page).getByText("To try:").getByRole("button").tap();
    await expect(page.getByRole("button", { name: "Back to the lesson" })).toBeInViewport({ ratio: 1 });
  });

  test("a search without a leader is listed, and a sign says when text is out of sight", { tag: "@long" }, async ({
    page,
  }) => {
    await page.goto("./?lesson=fast-clock");
    while ((await stop(page)) === "say") await band(page).getByRole("button", NEXT).tap();
    await band(page).getByRole("button", { name: "59 €, saved last" }).tap();
    expect(await stop(page)).toBe("say");
    await expect(band(page).getByRole("row", { name: /^Red trail shoe.*89\.00.*lost: 59\.00/ })).toBeInViewport();
    const more = page.locator(".course-act[data-more]");
    for (const size of [
      { width: 844, height: 390 },
      { width: 360, height: 640 },
    ]) {
      await page.setViewportSize(size);
      await expect(more).toHaveCount(1);
      await band(page).evaluate((panel) => {
        for (const one of [panel, ...panel.children]) one.scrollTop = one.scrollHeight;
      });
      await expect(more).toHaveCount(0);
      await band(page).evaluate((panel) => {
        for (const one of [panel, ...panel.children]) one.scrollTop = 0;
      });
    }
  });

  test("a first visit offers the first chapter in one press", { tag: "@long" }, async ({ page }) => {
    await page.goto("./");
    await page.getByRole("button", { name: "take the first lesson" }).tap();
    await expect(band(page).getByText("scene 1 of 3")).toBeAttached();
  });
});

test("every answer of a question is in sight in each window and pressed there, and the stage is there too", {
  tag: "@long",
}, async ({ page }) => {
  await page.goto("./?lesson=who-can-save");
  while ((await stop(page)) === "say") await page.keyboard.press("Enter");
  const answers = band(page)
    .getByRole("group", { name: /^Which shops/ })
    .getByRole("button");
  await expect(answers).toHaveCount(4);
  for (const [width, height] of [
    [1366, 768],
    [360, 640],
    [844, 390],
    [640, 400],
    [640, 280],
    [546, 307],
    [320, 256],
  ] as const) {
    await page.setViewportSize({ width, height });
    for (const answer of await answers.all()) {
      await expect(answer, `${width}x${height}`).toBeInViewport({ ratio: 1 });
      await answer.click({ trial: true });
    }
    const question = await band(page)
      .getByRole("heading", { name: /^Which shops/ })
      .boundingBox();
    const [end, top] = [
      (question?.y ?? 0) + (question?.height ?? height),
      (await answers.first().boundingBox())?.y ?? 0,
    ];
    expect(end, `${width}x${height}: the answers cover no part of the question`).toBeLessThanOrEqual(top);
    const stage = page.getByRole("region", { name: "Stage" });
    expect((await stage.boundingBox())?.height, `${width}x${height}`).toBeGreaterThan(200);
    const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    expect(wide).toBeLessThanOrEqual(0);
  }
});
