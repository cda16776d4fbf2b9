// Presents a run without a lesson, which is the ordinary screen, enlarged.
import type { Locator, Page } from "@playwright/test";
import { seconds } from "../../src/base/units.ts";
import { compileInputs } from "../support/compileInputs.ts";
import {
  clock,
  createPausedLink,
  disableFullscreen,
  dismiss,
  headline,
  leader,
  resize,
  seekAndWait,
  virtualNow,
} from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";
import { findLayoutProblems } from "./layoutProblems.ts";

const MIN_FONT_SIZE_PX = 24;

const action = (page: Page, name: string): Locator => page.locator(".foot-actions").getByRole("button", { name });

async function presentNineReplicas(page: Page, mode = "quorum"): Promise<void> {
  await disableFullscreen(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  const inputs = compileInputs({ cluster: { replicas: 9, leader: "r1", mode } });
  await page.goto(`./?present=1#${createPausedLink(inputs, seconds(4))}`);
  await expect(page.locator("[data-projector]")).toBeVisible();
  await dismiss(page, "Opened a shared run");
}

function listSmallText(minSize: number): readonly string[] {
  return [...document.querySelectorAll(".app *")].flatMap((element) => {
    const hasText = [...element.childNodes].some((node) => node instanceof Text && node.data.trim() !== "");
    if (!hasText || !element.checkVisibility({ visibilityProperty: true }) || element.closest(".sr-only")) return [];
    let scale = 1;
    for (let one: Element | null = element; one !== null; one = one.parentElement) {
      const style = getComputedStyle(one);
      scale *= (Number.parseFloat(style.scale) || 1) * new DOMMatrix(style.transform).a;
    }
    if (element instanceof SVGGraphicsElement) scale = element.getScreenCTM()?.a ?? 1;
    const size = Math.round(Number.parseFloat(getComputedStyle(element).fontSize) * scale);
    return size > 0 && size < minSize ? [`${element.textContent}: ${size}px`] : [];
  });
}

async function expectLegible(page: Page): Promise<void> {
  await page.mouse.move(0, 0);
  await resize(page, 1920, 1080);
  await expect.poll(() => page.evaluate(listSmallText, MIN_FONT_SIZE_PX)).toEqual([]);
  await resize(page, 1280, 720);
  await expect.poll(() => findLayoutProblems(page)).toEqual([]);
  await expect.poll(() => findLayoutProblems(page, ".stage, .foot-axis")).toEqual([]);
  await expect(page.locator(".stage-client:visible")).toHaveCount(3);
}

test("nine replicas are legible and nothing overlaps, also beside Search and a followed write", async ({ page }) => {
  await presentNineReplicas(page);
  await expectLegible(page);
  await action(page, "Search").click();
  await expect(headline(page)).toContainText("results are correct");
  await expectLegible(page);
  await action(page, "Write").click();
  await page.getByRole("button", { name: "Write price" }).click();
  await expect(headline(page)).toHaveText(/^c\d sends €/);
  await page.keyboard.press("PageDown");
  await expect(page.locator(".message-label")).toHaveCount(8);
  await expectLegible(page);
  await expectAccessible(page, "the enlarged screen");
});

test("a kill takes the headline from a search, and undo and the timeline work", { tag: "@long" }, async ({ page }) => {
  await presentNineReplicas(page);
  await page.keyboard.press("/");
  const field = page.getByRole("textbox", { name: "Search products" });
  await field.clear();
  await field.pressSequentially("bird box");
  await expect(headline(page)).toContainText("results are correct");
  await action(page, "Kill").click();
  await expect(headline(page)).toHaveText(/^r1 is down.*election/);
  await page.keyboard.press("ControlOrMeta+z");
  await expect(leader(page)).toBeVisible();
  await expect(headline(page)).toContainText("results are correct");
  await expect(field).toHaveValue("bird box");
  await page.locator(".foot-axis").click();
  await expect.poll(() => virtualNow(page)).toBeLessThan(4);
});

test("failing writes outrank correct results, also after the presentation", { tag: "@long" }, async ({ page }) => {
  await presentNineReplicas(page, "sync");
  await page.getByRole("button", { name: /^replica r9/ }).click();
  await page.getByRole("menuitem", { name: /^Kill/ }).click();
  await seekAndWait(page, 7);
  const outage = await headline(page).innerText();
  expect(outage).toMatch(/write/i);
  await action(page, "Search").click();
  await page.getByRole("tab", { name: /^r1/ }).click();
  await page.getByRole("button", { name: "End the presentation" }).click();
  await expect(page.locator(".steps-reason")).toHaveText("r1’s results are correct.");
  await expect(headline(page)).toHaveText(outage);
});

test("the lecturer's window shows the headline and moves the run", async ({ page }) => {
  await presentNineReplicas(page);
  const opening = page.waitForEvent("popup");
  await page.getByRole("button", { name: "Open the lecturer’s window" }).click();
  const own = await opening;
  await action(page, "Kill").click();
  await expect(own.getByRole("region", { name: "The class sees" })).toContainText("r1 is down");
  await own.keyboard.press("PageDown");
  await expect(clock(page)).not.toHaveText(/^4\.000/);
});
