// The retry storm and its cure, by keyboard.
import type { Page } from "@playwright/test";
import { seekAndWait } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";
import { playUntil } from "./playUntil.ts";

async function openFromPalette(page: Page): Promise<void> {
  await page.keyboard.press("Control+k");
  await page.getByRole("dialog").getByRole("combobox").fill("Rush hour (retry");
  await expect(page.getByRole("option").first()).toContainText("Rush hour");
  await page.keyboard.press("Enter");
}

test("a queue timeout ends the overload that a restart does not", async ({ still: page }) => {
  await openFromPalette(page);
  const story = page.getByRole("region", { name: "What happens" });
  await expect(story.getByRole("button", { name: "Kill r3" })).toBeVisible();
  await seekAndWait(page, 5);
  await story.getByRole("button", { name: "Kill r3" }).press("Enter");
  const restart = story.getByRole("button", { name: "Restart r3" });
  await expect(restart).toBeFocused();
  await seekAndWait(page, 20);
  await expect(story).toContainText("searches are failing");
  await restart.press("Enter");
  await expect(story.getByRole("heading", { name: /r3 is back, but/ })).toBeFocused();
  await expectAccessible(page, "a retry storm", { within: ".app-stage" });
  for (const key of ["Tab", "Tab", "Tab", "Enter"]) await page.keyboard.press(key);
  await expect(story.getByRole("button", { pressed: true })).toHaveText("Drop searches that wait too long");
  await page.getByRole("button", { name: "Play from here" }).click();
  await expect(story).toContainText("r3 is back, and searches succeed.");
});

test("the rush hour opens during a presentation", async ({ still: page }) => {
  await page.keyboard.press("f");
  await expect(page.getByRole("region", { name: "Presentation" })).toBeVisible();
  await openFromPalette(page);
  await expect(page.locator("[data-projector] .diagram-story")).toBeVisible();
  await expect(page.getByRole("button", { name: "Kill r3" })).toBeVisible();
});

test("the lesson's sandbox keeps and narrates the diagram, which fits a phone and a projector", {
  tag: "@long",
}, async ({ page }) => {
  await page.goto("./?lesson=retry-storm");
  await playUntil(page, page.getByRole("heading", { name: /drops the backlog/ }));
  await page.getByRole("button", { name: "What if…" }).click();
  await page.getByRole("button", { name: /Kill r1/ }).click();
  // The run keeps playing, so expect the lasting state after the lesson's last change of remedy.
  await expect(page.locator(".lesson-narration")).toContainText("The load is above capacity.");
  await expect(page.getByRole("button", { name: "Restart r1" })).toBeVisible();
  const diagram = page.getByRole("region", { name: "Queues and load" });
  await expect(diagram.locator(".overload-remedy")).toHaveText(["backoff", "queue timeout", "retry budget"]);
  const measureOverflow = () => diagram.evaluate((box) => box.scrollHeight - box.clientHeight);
  await page.setViewportSize({ width: 390, height: 844 });
  await expect.poll(measureOverflow).toBe(0);
  await page.setViewportSize({ width: 1_280, height: 720 });
  await page.keyboard.press("f");
  await expect(page.getByRole("region", { name: "Presentation" })).toBeVisible();
  await expect.poll(measureOverflow).toBe(0);
});
