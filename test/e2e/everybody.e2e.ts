// The page for people who have it translated, who use the keyboard or a screen reader, or who type faster than it loads.
import type { Page } from "@playwright/test";
import { translateTexts } from "../support/translator.ts";
import { openStill, replica, standAt } from "./app.ts";
import { expect, test } from "./page.ts";

/** Translates the page, and each new text a moment after it has come. */
async function translateFromNowOn(page: Page): Promise<void> {
  await page.evaluate(`{ const translate = ${translateTexts}; setInterval(() => translate(document.body), 100); }`);
}

test("a translated page goes on saying what happens, and the focus stays at its story", async ({ page }) => {
  await openStill(page, "./");
  await translateFromNowOn(page);
  const [sentence, step] = [page.locator(".steps-sentence"), page.locator(".steps-button")];
  await expect(step).toHaveText("«Kill the leader»«K»");
  await step.press("Enter");
  await expect(replica(page, "r1", "down")).toContainText("«r1 is down»");
  await page.getByRole("button", { name: /Pause/ }).dispatchEvent("click");
  await expect(page.getByRole("region", { name: "What happens" }).locator(":focus")).toHaveCount(1);
  await standAt(page, 7);
  await expect(sentence).toHaveText(/^«r[23] took over/);
  await expect(step).toHaveText(/^«Start r1 again»/);
  await expect(page.locator(".only-read[aria-live]")).toHaveText(/r[23] took over.*\?/);
  await page.keyboard.press("c");
  await page.getByRole("button", { name: /^«Asynchronous»/ }).click();
  await expect(page.locator(".kind-button")).toHaveText("«Asynchronous»");
});

test("words for a search field that is not there yet are no keys", async ({ page }) => {
  let allow = () => {};
  const isAllowed = new Promise<void>((resolve) => {
    allow = resolve;
  });
  await openStill(page, "./");
  await page.route("**/assets/*.js", (route) => isAllowed.then(() => route.continue()));
  // K would kill the leader, and S open a dialog.
  await page.keyboard.type("/ski sockz");
  await page.keyboard.press("Backspace");
  const field = page.getByRole("textbox", { name: "Search products in words" });
  await expect(field).toHaveCount(0);
  allow();
  await expect(field).toBeFocused();
  await page.keyboard.type("s");
  await expect(field).toHaveValue("ski socks");
  await expect(replica(page, "r1", "leader")).toBeVisible();
});

test("a lesson takes the focus, keeps it after an answer, and says whether the guess was right", async ({ page }) => {
  await page.goto("./?lesson=who-can-save");
  const lesson = page.getByRole("region", { name: "Lesson" });
  await expect(lesson.getByRole("heading")).toBeFocused();
  const answers = lesson.getByRole("group", { name: /^Which shops/ });
  const onwards = lesson.getByRole("button", { name: /^(Next|Skip to the .*)$/ });
  while (!(await answers.isVisible())) {
    await expect(onwards.or(answers).first()).toBeVisible();
    await page.keyboard.press("Enter");
  }
  await answers.getByRole("button").first().press("Enter");
  await expect(lesson.getByRole("heading")).toBeFocused();
  await expect(lesson.getByRole("status").first()).toContainText(/^Your guess was (right|wrong)\./);
});
