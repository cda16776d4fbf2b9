// The app works with browser translation, phones, screen readers and large fonts, and for users who type before it has
// loaded.
import type { Page } from "@playwright/test";
import { defaultInputs, FIRST_RUN_START_TIME } from "../../src/host/firstRun.ts";
import { translateTexts } from "../support/translator.ts";
import { clock, createPausedLink, dismiss, goTo, openPaused, replica, resize, skipAhead } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";
import { findLayoutProblems } from "./layoutProblems.ts";

/** Translates the page, and each new text a moment after it has come. */
async function translateFromNowOn(page: Page): Promise<void> {
  await page.evaluate(`{ const translate = ${translateTexts}; setInterval(() => translate(document.body), 100); }`);
}

test("the audit rejects an accessible name that lacks the visible label", async ({ page }) => {
  await page.setContent('<main><button aria-label="Crash">Kill the leader</button></main>');
  await expect(expectAccessible(page, "a button", { within: "main" })).rejects.toThrow("label-content-name-mismatch");
});

test("a translated page keeps updating its story and keeps the focus there", { tag: "@long" }, async ({ page }) => {
  await openPaused(page, "./");
  await translateFromNowOn(page);
  const [sentence, step] = [page.locator(".steps-sentence"), page.locator(".steps-button")];
  await expect(step).toHaveText("«Kill the leader»«K»");
  await step.press("Enter");
  await expect(replica(page, "r1", "down")).toContainText("«r1 is down»");
  await page.getByRole("button", { name: /Pause/ }).dispatchEvent("click");
  await expect(page.getByRole("region", { name: "What happens" }).locator(":focus")).toHaveCount(1);
  await goTo(page, "7.000");
  await expect(clock(page)).toHaveText("«7.000 s»");
  await expect(sentence).toHaveText(/^«r[23] is the new leader/);
  await expect(step).toHaveText(/^«Restart r1»/);
  await expect(page.locator(".sr-only[aria-live]")).toHaveText(/r[23] is the new leader.*\?/);
  await page.keyboard.press("c");
  await expect(page.getByRole("dialog").getByRole("button", { name: /^«Sharded cluster»/ })).toBeFocused();
  await page.keyboard.press("1");
  await expect(page.locator(".bar-settings [aria-pressed=true]")).toHaveText(/^«Async/);
});

test("text typed before the search field loads does not trigger shortcuts", async ({ page }) => {
  let allow = () => {};
  const isAllowed = new Promise<void>((resolve) => {
    allow = resolve;
  });
  await openPaused(page, "./");
  await page.route("**/assets/*.js", (route) => isAllowed.then(() => route.continue()));
  // K would kill the leader, and S open a dialog.
  await page.keyboard.type("/ski sockz");
  await page.keyboard.press("Backspace");
  const field = page.getByRole("textbox", { name: "Search products" });
  await expect(field).toHaveCount(0);
  allow();
  await expect(field).toBeFocused();
  await page.keyboard.type("s");
  await expect(field).toHaveValue("ski socks");
  await expect(replica(page, "r1", "leader")).toBeVisible();
});

test("a lesson takes the focus, keeps it after an answer, and says whether the guess was right", {
  tag: "@long",
}, async ({ page }) => {
  await page.goto("./?lesson=who-leads");
  const lesson = page.getByRole("region", { name: "Lesson" });
  await expect(lesson.getByRole("heading")).toBeFocused();
  const answers = lesson.getByRole("group", { name: /Who becomes the next leader/ });
  const onwards = lesson.getByRole("button", { name: /^(Next|Skip to the .*)$/ });
  while (!(await answers.isVisible())) {
    await expect(onwards.or(answers).first()).toBeVisible();
    await page.keyboard.press("Enter");
  }
  await answers.getByRole("button").first().press("Enter");
  await expect(lesson.getByRole("heading")).toBeFocused();
  // The run would go to the answer in slow motion.
  await expect(lesson.getByRole("button", { name: "Just watch" })).toHaveCount(0);
  await skipAhead(page, "Enter");
  await expect(lesson.getByRole("status").first()).toContainText(/^Your guess was (right|wrong)\./);
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test("submenus expand, a link can be shared, and Back closes one thing at a time", { tag: "@long" }, async ({
    page,
  }) => {
    await page.addInitScript(() => {
      navigator.canShare = () => true;
      navigator.share = async (data) => sessionStorage.setItem("sent", data?.url ?? "");
    });
    await page.goto(`./#${createPausedLink(defaultInputs(), FIRST_RUN_START_TIME)}`);
    await dismiss(page, "Opened a shared run");
    const link = page.url();
    await replica(page, "r2").tap();
    await expect(page.getByRole("menuitem")).toHaveCount(8);
    await page.getByRole("menuitem", { name: "More" }).tap();
    await expect(page.getByRole("menuitem")).toHaveCount(16);
    const network = page.getByRole("menuitem", { name: "Network" });
    await network.tap();
    await expect(network).toHaveAttribute("aria-expanded", "true");
    await expect(page.getByRole("menuitem", { name: /^Increase latency/ })).toBeInViewport();
    await page.goBack();
    await expect(page.getByRole("menu")).toHaveCount(0);
    await page.getByRole("button", { name: "Search" }).tap();
    const shop = page.getByRole("region", { name: "Search panel" });
    await expect(shop).toBeVisible();
    await page.getByRole("button", { name: "Menu" }).tap();
    await page.getByRole("menuitem", { name: /^Share/ }).tap();
    await page.getByRole("button", { name: "Send…" }).tap();
    expect(await page.evaluate(() => sessionStorage.getItem("sent"))).toMatch(/#run=/);
    await page.goBack();
    await expect(page.getByRole("dialog")).toHaveCount(0);
    expect(page.url()).toBe(link);
    // The previous history entry still has the link, which no longer matches the run.
    await page.getByRole("button", { name: "Kill leader" }).tap();
    await expect(page).not.toHaveURL(/#/);
    await expect(shop).toBeVisible();
    await page.goBack();
    await expect(shop).toHaveCount(0);
    await expect(page).not.toHaveURL(/#/);
    await expect(replica(page, "r1", "down")).toBeVisible();
  });

  test("Back leaves a lesson together with its map", { tag: "@long" }, async ({ page }) => {
    await page.goto("./?lesson=what-is-an-embedding");
    await expect(page.locator(".app-stage > .map")).toBeVisible();
    await page.goBack();
    await expect(page.getByRole("region", { name: "Lesson" })).toHaveCount(0);
    await expect(page.getByRole("region", { name: "Stage" })).toBeVisible();
  });
});

test("the page follows the browser's font size without clipping", { tag: "@long" }, async ({ page }) => {
  await openPaused(page, "./");
  const browser = await page.context().newCDPSession(page);
  for (const standard of [20, 24]) {
    await browser.send("Page.setFontSizes", { fontSizes: { standard } });
    await expect(page.locator("body")).toHaveCSS("font-size", `${(15 * standard) / 16}px`);
    for (const [width, height] of [
      [360, 640],
      [844, 390],
      [1_280, 720],
    ] as const) {
      await resize(page, width, height);
      expect.soft(await findLayoutProblems(page), `${width}x${height} with ${standard} px`).toEqual([]);
    }
  }
});
