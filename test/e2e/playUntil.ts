// Steps through a lesson.
import type { Locator, Page } from "@playwright/test";
import { skipAhead } from "./appDriver.ts";
import { expect } from "./fixtures.ts";

/** Plays the open lesson, without guessing, until it stops with `goal` on screen. */
export async function playUntil(page: Page, goal: Locator): Promise<void> {
  const onwards = page.getByRole("button", { name: /^(Next|Just watch)$/ });
  for (;;) {
    // A second press would wait behind the first, and then go past the stop.
    let hasSkipped = false;
    await expect(async () => {
      if (!hasSkipped) hasSkipped = await skipAhead(page, "Enter");
      expect(await onwards.or(goal).count()).toBeGreaterThan(0);
    }).toPass();
    if (await goal.isVisible()) return;
    const before = await page.locator(".lesson-narration").textContent();
    await onwards.click();
    await expect(page.locator(".lesson-narration")).not.toHaveText(before ?? "");
  }
}
