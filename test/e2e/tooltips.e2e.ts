// Escape hides what appears on hover or focus, and only the next Escape closes the layer beneath (WCAG 1.4.13).
import type { Locator, Page } from "@playwright/test";
import { seconds } from "../../src/base/units.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { createPausedLink, disableFullscreen, openCounts, openLink, openPaused, replica } from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

async function expectEscapeToHide(page: Page, tooltip: Locator, layer: Locator): Promise<void> {
  await expect(tooltip).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(tooltip).toBeHidden();
  await expect(layer).toBeVisible();
}

async function expectEscapeToClose(page: Page, layer: Locator): Promise<void> {
  await page.keyboard.press("Escape");
  await expect(layer).toBeHidden();
}

test("Escape hides a hovered or focused tooltip before it closes the view", async ({ still: page }) => {
  await page.keyboard.press("d");
  await page.getByRole("button", { name: "To scale" }).click();
  const button = page.getByRole("button", { name: "Zoom in", exact: true });
  const tooltip = page.getByRole("tooltip", { name: "Zoom in" });
  await button.hover();
  await expectEscapeToHide(page, tooltip, button);
  await page.mouse.move(0, 0);
  await button.hover();
  await expect(tooltip).toBeVisible();
  // A press hides the tooltip too.
  await button.click();
  await expect(tooltip).toBeHidden();
  await page.mouse.move(0, 0);
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("Tab");
  await expectEscapeToHide(page, tooltip, button);
  await expect(button).toBeFocused();

  const marker = page.locator(".time-mark").first();
  await marker.hover();
  await expectEscapeToHide(page, page.locator(".time-mark-label"), button);
  await page.mouse.move(0, 0);
  await marker.focus();
  await expectEscapeToHide(page, page.locator(".time-mark-label"), button);
  await expectEscapeToClose(page, button);
});

test("a counter keeps its tooltip after a click, and a field gets its Escape", async ({ still: page }) => {
  const counts = await openCounts(page);
  await counts.getByRole("button", { name: /stale results?$/ }).click();
  await expectEscapeToHide(page, page.getByRole("tooltip"), counts);
  await expectEscapeToClose(page, counts);
  await page.getByRole("button", { name: "Step forward" }).hover();
  await expect(page.getByRole("tooltip")).toBeVisible();
  await page.keyboard.press("j");
  const field = page.getByRole("textbox", { name: "Jump to time" });
  await expect(field).toBeFocused();
  await expectEscapeToClose(page, field);
  await expect(page.getByRole("tooltip")).toBeHidden();
});

test("Escape hides the notes of a hovered replica whose box has no space for them", async ({ page }) => {
  const actions = [{ at: "1s", do: "slow", replica: "r2", factor: 6 }];
  await page.setViewportSize({ width: 390, height: 844 });
  await openLink(page, createPausedLink(compileInputs({ cluster: { replicas: 9 }, actions }), seconds(2)));
  await replica(page, "r2").hover();
  await expectEscapeToHide(page, replica(page, "r2").getByText("slow ×6"), replica(page, "r2"));
});

test("Escape hides a tooltip before it ends the presentation", async ({ page }) => {
  await disableFullscreen(page);
  await openPaused(page);
  await page.keyboard.press("f");
  const projector = page.locator("[data-projector]");
  await expect(projector).toBeVisible();
  await page.getByRole("button", { name: "Play", exact: true }).hover();
  await expect(page.getByRole("tooltip")).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("tooltip")).toBeHidden();
  await expect(projector).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(projector).toBeHidden();
});
