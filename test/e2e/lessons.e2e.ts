// Plays every lesson to its end by keyboard: stops, questions, answers and the conclusion.

import type { Locator, Page } from "@playwright/test";
import { lessonNames } from "../../src/data/lessons/catalog.ts";
import { SINGLE_ATTEMPT } from "../support/timeouts.ts";
import { openPaused, replica, resize, skipAhead, verdict } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";
import { findLayoutProblems } from "./layoutProblems.ts";

const lessonPanel = (page: Page) => page.getByRole("region", { name: "Lesson" });
const words = (page: Page) => lessonPanel(page).page().locator(".lesson-title");
const NEXT = { name: "Next", exact: true };

/** Skips to the next stop and returns what kind of stop it is. */
async function skipToNextStop(page: Page): Promise<"say" | "ask" | "end"> {
  const next = lessonPanel(page).getByRole("button", NEXT);
  const skip = lessonPanel(page).getByRole("button", { name: "Just watch" });
  const end = lessonPanel(page).getByText("The end", { exact: true });
  const way = lessonPanel(page).getByRole("button", { name: /^Skip to the / });
  // `expect` would snapshot the page after every failed attempt, taking CPU time from the run.
  await next.or(skip).or(end).or(way).waitFor();
  await skipAhead(page, "Enter");
  await next.or(skip).or(end).waitFor();
  if (await skip.isVisible()) return "ask";
  return (await end.isVisible()) ? "end" : "say";
}

/** The field to draw in. */
const field = (page: Page) => lessonPanel(page).getByRole("group", { name: /^Draw r3’s lag/ });

/** Answers by keyboard: a digit, a scale, or a curve. */
async function guess(page: Page): Promise<void> {
  if (await field(page).isVisible()) {
    await field(page).getByRole("slider").nth(1).press("ArrowUp");
    return await page.keyboard.press("Enter");
  }
  const scale = lessonPanel(page).getByRole("slider");
  if ((await scale.count()) === 0) return await page.keyboard.press("1");
  await page.keyboard.press("Enter");
  await expect(scale).toBeFocused();
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("Enter");
}

/** This lesson covers slider answers. Other tests cover picking a replica and drawing a curve. */
const QUICK_SUITE_LESSONS: readonly string[] = ["far-copy"];

for (const name of lessonNames) {
  const tag = QUICK_SUITE_LESSONS.includes(name) ? [] : ["@long"];
  test(`the lesson “${name}” can be completed by keyboard`, { tag }, async ({ page }) => {
    await page.goto(`./?lesson=${name}`);
    await expect(lessonPanel(page).getByRole("heading")).toBeFocused();
    let questions = 0;
    for (let state = await skipToNextStop(page); state !== "end"; state = await skipToNextStop(page)) {
      const before = await words(page).innerText();
      if (state === "ask") {
        questions += 1;
        if (questions === 1) await expectAccessible(page, `${name}: ${before}`);
        await guess(page);
        await expect(lessonPanel(page).getByRole("button", { name: "Just watch" })).toHaveCount(0);
        await expect(lessonPanel(page).getByRole("heading")).toBeFocused();
        expect(await skipToNextStop(page)).toBe("say");
        await expect(lessonPanel(page).getByRole("status").first()).toContainText(/^Your guess was (right|wrong)\./);
        await expect(
          lessonPanel(page)
            .getByText(/Your guess: |than you drew/)
            .first(),
        ).toBeVisible();
      }
      await page.keyboard.press("Enter");
      await expect(words(page)).not.toHaveText(before);
    }
    expect(questions).toBeGreaterThan(0);
    // The suggested experiment is a button, and the user can return to the lesson afterwards.
    const toTry = lessonPanel(page).getByText("Try this:").getByRole("button");
    const opensRules = (await toTry.innerText()).startsWith("Compare the rules");
    await toTry.press("Enter");
    // The conflict rule view takes the focus once it has loaded, and would swallow a key pressed at that moment.
    if (opensRules) await expect(page.getByRole("region", { name: "Conflict resolution" })).toBeFocused();
    const free = page.getByRole("region", { name: "What if" });
    await free.getByRole("button", { name: "Back to the lesson" }).press("Enter");
    await expect(lessonPanel(page).getByText("Try this:")).toBeVisible();
  });
}

test("the stage keeps its size from the first scene to the last", { tag: "@long" }, async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto("./?lesson=one-write");
  const sizes = new Set<string>();
  for (let state = await skipToNextStop(page); state !== "end"; state = await skipToNextStop(page)) {
    const box = await page.getByRole("region", { name: "Stage" }).boundingBox();
    sizes.add(`${box?.width}x${box?.height}`);
    if (state === "ask") await guess(page);
    else await page.keyboard.press("Enter");
  }
  expect([...sizes]).toHaveLength(1);
});

test("the text around the shard map does not overlap in small windows", { tag: "@long" }, async ({ page }) => {
  await page.goto("./?lesson=nearest-shard");
  while ((await skipToNextStop(page)) === "say") {
    const before = await words(page).innerText();
    await page.keyboard.press("Enter");
    await expect(words(page)).not.toHaveText(before);
  }
  await guess(page);
  await expect(lessonPanel(page).getByRole("button", { name: "Just watch" })).toHaveCount(0);
  await skipToNextStop(page);
  await expect(page.getByText(/^One shard queried/)).toBeVisible();
  for (const [width, height] of [
    [900, 600],
    [1_024, 768],
    [1_280, 580],
    [1_280, 720],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect.poll(() => findLayoutProblems(page, ".map-result, .map-key, .map-foot")).toEqual([]);
  }
});

for (const [width, height] of [
  [1024, 768],
  [390, 844],
] as const) {
  test(`the search panel fits beside the stage while experimenting, ${width}x${height}`, { tag: "@long" }, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await page.goto("./?lesson=who-leads");
    await skipToNextStop(page);
    await lessonPanel(page).getByRole("button", { name: "What if…" }).press("Enter");
    const free = page.getByRole("region", { name: "What if" });
    await expect(free).toBeVisible();
    await page.keyboard.press("/");
    const shop = page.getByRole("region", { name: "Search panel" });
    await expect(shop.getByRole("listitem").first()).toBeInViewport({ ratio: 1 });
    await expect(page.getByRole("region", { name: "Stage" })).toBeInViewport({ ratio: 1 });
    await shop.getByRole("button", { name: "Close the panel" }).press("Enter");
    await expect(free).toBeVisible();
  });
}

test("a lesson links to the next lesson, and the catalog marks it as completed", { tag: "@long" }, async ({ page }) => {
  await page.goto("./?lesson=far-copy");
  for (let state = await skipToNextStop(page); state !== "end"; state = await skipToNextStop(page)) {
    if (state === "ask") await lessonPanel(page).getByRole("button", { name: "Just watch" }).press("Enter");
    else await lessonPanel(page).getByRole("button", NEXT).press("Enter");
  }
  await lessonPanel(page).getByRole("button", { name: "Next lesson" }).press("Enter");
  await expect(words(page)).toContainText("are in Ireland");
  await page.keyboard.press("l");
  const played = page.getByRole("listitem").filter({ hasText: "Write latency" });
  await expect(played.getByText("done")).toBeVisible();
});

test("no shortcut advances the run past an unanswered question", { tag: "@long" }, async ({ page }) => {
  await page.goto("./?lesson=who-leads");
  while ((await skipToNextStop(page)) === "say") await page.keyboard.press("Enter");
  const clock = page.getByRole("timer", { name: "Virtual time" });
  const held = await clock.innerText();
  const waits = "The lesson is waiting for your answer.";
  for (const [key, why] of [
    ["Space", waits],
    ["n", waits],
    [".", waits],
    ["m", "That would give away an answer."],
    ["k", "Press X to experiment."],
  ] as const) {
    await page.keyboard.press(key);
    await expect(page.getByText(why)).toBeVisible();
    await expect(page.getByRole("dialog")).toHaveCount(0);
    await expect(clock).toHaveText(held);
  }
  await page.getByRole("button", { name: /^replica r2/ }).click();
  // Enter continues now, as after any other answer.
  await expect(page.getByRole("button", { name: /^replica r2/ })).not.toBeFocused();
  await expect(lessonPanel(page).getByRole("button", { name: "Just watch" })).toHaveCount(0);
  expect(await skipToNextStop(page)).toBe("say");
  await expect(lessonPanel(page).getByText("Your guess: r2")).toBeVisible();
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test("a lesson is accessible without the toolbar", async ({ page }) => {
    await page.goto("./?lesson=one-write");
    await skipToNextStop(page);
    await expect(page.getByRole("heading", { level: 1 })).toHaveCount(1);
    await expectAccessible(page, "a lesson on a phone");
  });

  test("a lesson can be completed by touch", { tag: "@long" }, async ({ page }) => {
    await page.goto("./?lesson=six-seconds");
    const press = (name: string) => lessonPanel(page).getByRole("button", { name, exact: true }).tap();
    /** Skips ahead until `there` is visible, unless playback gets there first. */
    const arrive = (there: Locator) =>
      expect(async () => {
        if (await there.isVisible()) return;
        await lessonPanel(page)
          .getByRole("button", { name: /^Skip to the / })
          .tap(SINGLE_ATTEMPT);
        await expect(there).toBeVisible(SINGLE_ATTEMPT);
      }).toPass();
    await arrive(lessonPanel(page).getByRole("button", NEXT));
    await press("Next");
    await arrive(field(page));
    await expect(field(page)).toBeInViewport({ ratio: 1 });
    const box = await field(page).boundingBox();
    if (box === null) throw new Error("There is no field to draw in.");
    await page.touchscreen.tap(box.x + box.width / 2, box.y + box.height / 4);
    await expect(field(page).getByRole("slider").nth(4)).toHaveAttribute("aria-valuetext", "6.0 s");
    // The submit button is visible without scrolling.
    await expect(lessonPanel(page).getByRole("button", { name: "Submit my curve" })).toBeInViewport({ ratio: 1 });
    await press("Submit my curve");
    await arrive(lessonPanel(page).getByText(/than you drew/));
    const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    expect(wide).toBeLessThanOrEqual(0);
    while ((await skipToNextStop(page)) !== "end") {
      await expect(lessonPanel(page).getByRole("button", NEXT)).toBeInViewport({ ratio: 1 });
      await press("Next");
    }
    await lessonPanel(page).getByText("Try this:").getByRole("button").tap();
    await expect(page.getByRole("button", { name: "Back to the lesson" })).toBeInViewport({ ratio: 1 });
  });

  test("lists the results of a leaderless search, and indicates when there is more text to scroll to", {
    tag: "@long",
  }, async ({ page }) => {
    await page.goto("./?lesson=fast-clock");
    while ((await skipToNextStop(page)) === "say") await lessonPanel(page).getByRole("button", NEXT).tap();
    await lessonPanel(page).getByRole("button", { name: "€59, written last" }).tap();
    expect(await skipToNextStop(page)).toBe("say");
    await expect(
      lessonPanel(page).getByRole("row", { name: /^Red trail shoe.*89\.00.*lost: €59\.00/ }),
    ).toBeInViewport();
    const more = page.locator(".lesson-actions[data-more]");
    for (const size of [
      { width: 844, height: 390 },
      { width: 360, height: 640 },
    ]) {
      await page.setViewportSize(size);
      await expect(more).toHaveCount(1);
      await lessonPanel(page).evaluate((panel) => {
        for (const one of [panel, ...panel.children]) one.scrollTop = one.scrollHeight;
      });
      await expect(more).toHaveCount(0);
      await lessonPanel(page).evaluate((panel) => {
        for (const one of [panel, ...panel.children]) one.scrollTop = 0;
      });
    }
  });

  test("a first visit opens the first lesson with one tap", { tag: "@long" }, async ({ page }) => {
    await page.goto("./");
    await page.getByRole("button", { name: "take the first lesson" }).tap();
    await expect(lessonPanel(page).getByText("scene 1 of 3")).toBeAttached();
  });
});

test("every answer is visible and clickable beside the stage at each window size", {
  tag: "@long",
}, async ({ page }) => {
  await page.goto("./?lesson=who-can-save");
  while ((await skipToNextStop(page)) === "say") await page.keyboard.press("Enter");
  const answers = lessonPanel(page)
    .getByRole("group", { name: /^Which clients/ })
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
    const question = await lessonPanel(page)
      .getByRole("heading", { name: /^Which clients/ })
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

test("the revision sheet fits on one page", { tag: "@long" }, async ({ page }) => {
  await page.goto("./?lesson=one-write");
  await skipToNextStop(page);
  await page.keyboard.press("l");
  await expect(page.locator(".study-sheet")).toBeAttached();
  for (const format of ["A4", "Letter"])
    expect((await page.pdf({ format })).toString("latin1").match(/\/Type \/Page\b/g), format).toHaveLength(1);
});

test("a click on a lesson's title starts it on a phone", async ({ page }) => {
  await openPaused(page, "./");
  await resize(page, 390, 844);
  await page.keyboard.press("l");
  // The Start button's target lies over the title, which Playwright would take for an obstacle.
  await page.getByRole("heading", { name: "Write quorums", exact: true }).click({ force: true });
  await expect(page.getByRole("region", { name: "Lesson", exact: true })).toBeVisible();
});

test("the lesson on read repair shows the repaired price only after its question", async ({ page }) => {
  await page.goto("./?lesson=read-repair");
  while ((await skipToNextStop(page)) === "say") {
    const before = await words(page).innerText();
    await lessonPanel(page).getByRole("button", NEXT).click();
    await expect(words(page)).not.toHaveText(before);
  }
  await expect(replica(page, "r3")).toHaveAccessibleName(/has €289, stale/);
  await expect(page.getByRole("button", { name: "Menu", exact: true })).toBeVisible();
  await expect(verdict(page)).toHaveCount(0);
  await lessonPanel(page).getByRole("button", { name: "Just watch" }).click();
  await skipToNextStop(page);
  await expect(replica(page, "r3")).toHaveAccessibleName(/has €245.90/);
  await expect(lessonPanel(page)).toContainText("3 stale prices on r3");
});
