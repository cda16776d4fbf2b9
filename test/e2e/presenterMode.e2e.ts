// Presents a lesson by keyboard with the lecturer's window open, and checks that both windows stay in sync.

import type { Locator, Page } from "@playwright/test";
import { clock, disableFullscreen, headline, openApp, replica, resize, skipAhead } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";
import { findLayoutProblems } from "./layoutProblems.ts";

const show = (page: Page) => page.getByRole("region", { name: "Presentation" });
const title = (page: Page) => show(page).getByRole("heading");
const black = (page: Page) => page.getByRole("button", { name: /^The screen is black/ });
const hands = (page: Page, answer: string) => page.getByRole("textbox", { name: `Hands for ${answer}` });
const sees = (own: Page) => own.getByRole("region", { name: "The class sees" });

/** Skips to the next stop and returns the label of its main button. */
async function next(page: Page): Promise<string> {
  const way = show(page).getByRole("button", { name: "Skip ahead" });
  const stop = show(page).getByRole("button", { name: /^(Next|Reveal|Next lesson|Back to the lesson)$/ });
  await expect(way.or(stop)).toBeVisible();
  await skipAhead(page, "PageDown");
  await expect(stop).toBeVisible();
  return await stop.innerText();
}

async function expectWindowsInSync(page: Page, own: Page): Promise<void> {
  await expect(sees(own).getByText(await title(page).innerText(), { exact: true })).toBeVisible();
}

/** Types the hand count for each answer in order, without focusing a field first. */
async function enterHandCounts(page: Page, first: Locator, numbers: readonly number[]): Promise<void> {
  for (const number of numbers) {
    await page.keyboard.type(String(number));
    await page.keyboard.press("Enter");
  }
  await expect(first).toHaveValue(String(numbers[0]));
}

test("a lesson is presented by keyboard, and both windows stay in sync", async ({ page }) => {
  await page.goto("./?lesson=who-leads&present=1");
  await expect(title(page)).toBeVisible();
  await expect(page.getByRole("banner")).toBeHidden();
  const opening = page.waitForEvent("popup");
  await page.keyboard.press("l");
  let own = await opening;

  // The clicker may reach either window.
  for (let scene = 0; (await next(page)) === "Next"; scene += 1) {
    await expectWindowsInSync(page, own);
    const before = await title(page).innerText();
    await (scene % 2 === 0 ? page : own).keyboard.press("PageDown");
    await expect(title(page)).not.toHaveText(before);
  }

  const question = await title(page).innerText();
  await expectWindowsInSync(page, own);
  await expect(own.getByText("Correct answer: r3")).toBeVisible();
  await expect(show(page).getByRole("img", { name: "correct" })).toHaveCount(0);
  await expectAccessible(page, "a question in front of the class");
  await expectAccessible(own, "the lecturer’s window");

  // While the screen is blacked out, a key press only restores it.
  await page.keyboard.press("b");
  await expect(black(page)).toBeVisible();
  await own.keyboard.press("PageDown");
  await expect(black(page)).toHaveCount(0);
  await own.keyboard.press(".");
  await expect(black(page)).toBeVisible();
  await page.keyboard.press("PageUp");
  await expect(black(page)).toHaveCount(0);
  await expect(title(page)).toHaveText(question);
  expect(await next(page)).toBe("Reveal");

  // Shortcuts cannot change the run during a question.
  await page.keyboard.press("k");
  await expect(show(page).getByText("This key is disabled during a lesson. Press X to experiment.")).toBeVisible();
  await expect(title(page)).toHaveText(question);
  await expect(replica(page, "r1", "leader")).toBeVisible();

  await enterHandCounts(page, hands(page, "r1"), [4, 31, 19, 7]);
  await expect(hands(own, "r2")).toHaveValue("31");
  await own.keyboard.press("Tab");
  await own.getByRole("button", { name: "Vote again" }).press("Enter");
  await expect(show(page).getByRole("timer", { name: "Discussion time" })).toBeVisible();
  await enterHandCounts(own, hands(own, "r1"), [0, 12, 45, 4]);
  await expect(hands(page, "r3")).toHaveValue("45");

  // Reopen by URL, because the browser briefly treats a closed named window as still open.
  const address = own.url();
  await own.close();
  own = await page.context().newPage();
  await own.goto(address);
  await expect(hands(own, "r3")).toHaveValue("45");
  await own.keyboard.press("PageDown");
  expect(await next(page)).toBe("Next");
  for (const window of [page, own]) {
    await expect(window.getByRole("listitem").filter({ hasText: "r3" })).toHaveText(
      /first vote 19.*after discussion 45/,
    );
  }
  await expect(show(page).getByText("19 of 61 got it right at first, and 45 of 61 after discussion.")).toBeVisible();
  await expectAccessible(page, "the outcome in front of the class", { inBothThemes: true });
  await own.keyboard.press("PageDown");
  for (const shown of [show(page), sees(own)])
    await expect(shown.getByText(/^12 said “r2”\. With r1 down,/)).toBeVisible();

  // Replaying that answer returns to the outcome afterwards.
  const outcome = await title(page).innerText();
  await own.keyboard.press("r");
  await expect(title(page)).toHaveText(/^Back to the question/);
  await page.keyboard.press("PageDown");
  expect(await next(page)).toBe("Back to the lesson");
  await expect(title(page)).toHaveText(/^Now r2 wins, and \d acknowledged orders are lost/);
  await page.keyboard.press("PageDown");
  await expect(title(page)).toHaveText(outcome);

  await page.keyboard.press("PageDown");
  expect(await next(page)).toBe("Next");
  await expect(
    page.getByRole("img", { name: /^Messages over time\. r2 to r3: vote\?\. r3 to r2: no\./ }),
  ).toBeVisible();
  await expect(title(page)).toHaveText(/^r3 refused r2’s request/);
  await page.keyboard.press("PageDown");
  expect(await next(page)).toBe("Next lesson");
  await expectWindowsInSync(page, own);
  await page.keyboard.press("Escape");
  await expect(page.getByRole("banner")).toBeVisible();
  await expect(show(page)).toHaveCount(0);
  await expect(own.getByText("Nothing is being presented.")).toBeVisible();
});

test("the what-if buttons fit at every projector size", { tag: "@long" }, async ({ page }) => {
  await disableFullscreen(page);
  await page.goto("./?lesson=just-saved&present=1");
  await next(page);
  await page.keyboard.press("x");
  const tries = show(page).getByRole("group", { name: "What if" });
  await expect(tries.getByRole("button")).toHaveCount(5);
  for (const [width, height] of [
    [1920, 1080],
    [1280, 720],
    [1024, 768],
  ] as const) {
    await resize(page, width, height);
    expect(await findLayoutProblems(page, ".present button, .present-terms"), `${width}x${height}`).toEqual([]);
  }
  await page.keyboard.press("+");
  await expect(tries.getByText("Write quorum: 3 of 3")).toBeVisible();
  await expect(tries.getByRole("button", { name: "Increase the write quorum" })).toBeDisabled();
});

test("a reloaded or reopened presentation resumes at its question with both rounds of votes", {
  tag: "@long",
}, async ({ page }) => {
  await page.goto("./?lesson=far-copy&present=1");
  await expect(title(page)).toBeVisible();
  while ((await next(page)) === "Next") await page.keyboard.press("PageDown");
  const question = await title(page).innerText();
  // A numeric question is answered in ranges.
  await enterHandCounts(page, hands(page, "under 100 ms"), [9, 41, 3]);
  await page.keyboard.press("v");
  await enterHandCounts(page, hands(page, "under 100 ms"), [30, 20, 3]);
  const opening = page.waitForEvent("popup");
  await page.keyboard.press("l");
  const own = await opening;
  await expect(hands(own, "under 100 ms")).toHaveValue("30");
  // The lecturer's window does not run a simulation.
  expect(own.workers()).toHaveLength(0);

  const goesOn = async (shown: Page) => {
    await expect(title(shown)).toHaveText(question);
    await expect(hands(shown, "under 100 ms")).toHaveValue("30");
    await expect(shown.getByRole("listitem").filter({ hasText: "under 100 ms" })).toHaveText(/first vote 9/);
    await expectWindowsInSync(shown, own);
  };
  await page.reload();
  await goesOn(page);

  await page.close();
  await expect(own.getByText("Nothing is being presented.")).toBeVisible();
  const again = page.context().waitForEvent("page");
  await own.getByRole("link", { name: "Open the presentation" }).click();
  const reopened = await again;
  await goesOn(reopened);
  await own.keyboard.press("PageDown");
  expect(await next(reopened)).toBe("Next");
  await expect(show(reopened).getByText("9 of 53 got it right at first, and 30 of 53 after discussion.")).toBeVisible();
});

test("the message diagram stays open during a presentation and after it", { tag: "@long" }, async ({ page }) => {
  await openApp(page);
  await page.keyboard.press("d");
  const diagram = page.getByRole("region", { name: "Message diagram" });
  await expect(diagram).toBeVisible();
  await page.keyboard.press("f");
  await expect(page.locator("[data-projector]")).toBeVisible();
  await expect(diagram).toBeInViewport({ ratio: 0.9 });
  await page.keyboard.press("Escape");
  await expect(show(page)).toHaveCount(0);
  await expect(diagram).toBeVisible();
});

test("without a lesson each press goes to the next key event, and Escape restores the page", {
  tag: "@long",
}, async ({ page }) => {
  await openApp(page);
  await page.keyboard.press("f");
  await expect(page.locator("[data-projector]")).toBeVisible();
  await page.keyboard.press("k");
  await expect(headline(page)).toContainText(/r\d is down/);
  await page.keyboard.press("PageDown");
  await expect(page.locator(".steps").getByText(/is a candidate|checking whether it could win/)).toBeVisible();
  const election = await clock(page).innerText();
  await page.keyboard.press("ArrowRight");
  await expect(clock(page)).not.toHaveText(election);
  const elected = await clock(page).innerText();
  await page.keyboard.press("PageUp");
  await expect(clock(page)).toHaveText(election);
  await page.keyboard.press("ArrowLeft");
  await expect(clock(page)).not.toHaveText(election);
  // Presses that come faster than the run is computed all count.
  for (const key of ["ArrowDown", "PageDown"]) await page.keyboard.press(key);
  await expect(clock(page)).toHaveText(elected);

  // Presentation remotes send F5 to start a slide show.
  const isPrevented = () =>
    page.evaluate(() => !window.dispatchEvent(new KeyboardEvent("keydown", { key: "F5", cancelable: true })));
  expect(await isPrevented()).toBe(true);
  await page.keyboard.press("Escape");
  await expect(show(page)).toHaveCount(0);
  expect(await isPrevented()).toBe(false);
});

test("a small window shows the question, its answers and the logs together", {
  tag: "@long",
}, async ({ page }) => {
  await disableFullscreen(page);
  await page.goto("./?lesson=one-write&present=1");
  while ((await next(page)) === "Next") await page.keyboard.press("PageDown");
  for (const [width, height] of [
    [844, 390],
    [640, 400],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect(page.locator(".stage-strip"), `${width}x${height}`).toHaveCount(3);
    // A box that begins between two pixels has a ratio of 0.99999994.
    for (const seen of [
      title(page),
      hands(page, "one"),
      hands(page, "three"),
      replica(page, "r1"),
      replica(page, "r3"),
    ])
      await expect(seen, `${width}x${height}`).toBeInViewport({ ratio: 0.9999 });
  }
  await page.setViewportSize({ width: 320, height: 256 });
  await expect(title(page)).toBeInViewport({ ratio: 1 });
  await expect(hands(page, "one")).toBeInViewport({ ratio: 1 });
  expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
});
