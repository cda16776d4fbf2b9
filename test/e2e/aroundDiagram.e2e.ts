// The page around the message diagram: the Write panel's button, small screens, Present and an embedded page.
import type { Locator, Page } from "@playwright/test";
import { toEmbedUrl } from "../../src/view/ui/shared/browser/embedUrl.ts";
import { chooseFromMainMenu, clock, disableFullscreen, headline, openPaused, receipt } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

const FIRST_STEP = /^c1 sends/;
const SECOND_STEP = /^r1 .*€149/;
const SMALL_SCREENS = [
  { width: 844, height: 390 },
  { width: 768, height: 1024 },
  { width: 360, height: 640 },
  { width: 390, height: 844 },
] as const;

const button = (page: Page, name: string): Locator => page.getByRole("button", { name, exact: true });
const diagram = (page: Page): Locator => page.getByRole("region", { name: "Message diagram", exact: true });
const stage = (page: Page): Locator => page.getByRole("group", { name: /^Cluster of/ });

async function followWrite(page: Page): Promise<void> {
  await openPaused(page, "./");
  await button(page, "Write").click();
  await button(page, "Write price").click();
  await expect(headline(page)).toHaveText(FIRST_STEP);
}

async function expectDiagramOnSmallScreens(page: Page): Promise<void> {
  for (const size of SMALL_SCREENS) {
    await page.setViewportSize(size);
    await expect(stage(page)).toHaveCount(0);
    for (const part of [diagram(page), headline(page), button(page, "Next step"), button(page, "Write")])
      await expect(part).toBeInViewport({ ratio: 0.99 });
  }
}

test("the Write panel opens the diagram, which takes the stage's place on a small screen", async ({ page }) => {
  await followWrite(page);
  await button(page, "Diagram").click();
  await expect(diagram(page)).toBeVisible();
  await expect(stage(page)).toBeVisible();
  await expectDiagramOnSmallScreens(page);
  await button(page, "Next step").click();
  await expect(headline(page)).toHaveText(SECOND_STEP);
  await expectAccessible(page, "the diagram on a phone", { inBothThemes: true });
  await button(page, "Diagram").click();
  await expect(diagram(page)).toHaveCount(0);
  await expect(receipt(page, "€149")).toContainText("waiting, on 1 of 3");
});

test("without the Write panel, the diagram has step buttons of its own", async ({ page }) => {
  await openPaused(page, "./?view=spacetime");
  await button(page, "Next step").click();
  await expect(headline(page)).toHaveText(/^c\d sends/);
  await expectDiagramOnSmallScreens(page);
});

test("a remote steps through the diagram, with and without a followed write", async ({ page }) => {
  await disableFullscreen(page);
  await followWrite(page);
  await button(page, "Diagram").click();
  await page.keyboard.press("f");
  await expect(page.locator("[data-projector]")).toBeVisible();
  await expect(stage(page)).toHaveCount(0);
  await page.keyboard.press("PageDown");
  await expect(headline(page)).toHaveText(SECOND_STEP);
  await button(page, "Close the panel").click();
  await expect(clock(page)).toHaveText("5.010 s");
  await page.keyboard.press("ArrowRight");
  await expect(clock(page)).toHaveText("5.013 s");
  await page.keyboard.press("PageUp");
  await expect(clock(page)).toHaveText("5.010 s");
});

test("an embedded link of a followed write steps through its diagram", async ({ page, otherUserPage: frame }) => {
  await followWrite(page);
  await chooseFromMainMenu(page, /^Share/);
  await frame.setViewportSize({ width: 800, height: 450 });
  await frame.goto(toEmbedUrl(await page.getByRole("dialog").getByLabel("Link", { exact: true }).inputValue()));
  const caption = frame.getByRole("region", { name: "What happens" }).getByRole("heading");
  await expect(diagram(frame)).toBeInViewport({ ratio: 0.99 });
  await expect(caption).toHaveText(FIRST_STEP);
  await button(frame, "Next step").click();
  await expect(caption).toHaveText(SECOND_STEP);
  await expectAccessible(frame, "the embedded diagram");
  await button(frame, "Diagram").click();
  await expect(stage(frame)).toBeVisible();
  await button(frame, "Back").click();
  await expect(caption).toHaveText(FIRST_STEP);
});

test("an embedded page opens the diagram that its address names", async ({ page }) => {
  await page.goto("./?embed=1&view=spacetime");
  await expect(diagram(page)).toBeVisible();
  await button(page, "Next step").click();
  await expect(button(page, "Play")).toBeVisible();
});

test("an embedded lesson shows the messages that its answer is about", async ({ page }) => {
  await page.setViewportSize({ width: 800, height: 450 });
  await page.goto("./?embed=1&lesson=far-copy");
  await button(page, "Next").click();
  await button(page, "Just watch").click();
  await expect(page.getByRole("img", { name: /Acknowledged after 53 ms/ })).toBeInViewport({ ratio: 0.99 });
});
