// A bad delete and a point-in-time restore, by keyboard.
import { chooseView, goTo, openPaused, seekAndWait, waitForAutosave } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

test("the user's own cluster can be backed up", async ({ page }) => {
  await openPaused(page, "./");
  await chooseView(page, "Backups");
  const story = page.getByRole("region", { name: "What happens" });
  await expect(story.getByRole("button", { name: /^Start the example run/ })).toBeVisible();
  await story.getByRole("button", { name: /^Back up now/ }).click();
  await expect(story).toContainText("A backup is taken every 10 s. The newest 3 are kept.");
  await expect(story.getByRole("button", { name: "Delete all tents" })).toBeVisible();
});

test("a restore costs what it said, and survives undo, redo and a reload", async ({ still: page }) => {
  await page.keyboard.press("Control+k");
  await page.getByRole("dialog").getByRole("combobox").fill("A bad import (backups");
  await expect(page.getByRole("option").first()).toContainText("A bad import");
  await page.keyboard.press("Enter");
  const story = page.getByRole("region", { name: "What happens" });
  await expect(story.getByRole("button", { name: "Delete all tents" })).toBeVisible();
  await seekAndWait(page, 26);
  await story.getByRole("button", { name: "Delete all tents" }).press("Enter");
  await story.getByRole("button", { name: "Continue the run" }).press("Enter");
  await expect(story).toContainText("gone from every replica");
  await goTo(page, "39");
  await expect(page.getByRole("img", { name: /Backup at 30/ })).toBeVisible();
  const slider = page.getByRole("slider", { name: "Restore point" });
  await slider.focus();
  for (const key of ["Tab", "Space", "Shift+Tab", "End", "PageDown", "PageDown"]) await page.keyboard.press(key);
  await expect(page.getByRole("checkbox", { name: "Replay the log" })).toBeChecked();
  await expect(slider).toHaveAttribute("aria-valuetext", /Restores 1\d tents/);
  await expectAccessible(page, "choosing a restore point", { within: ".app-stage" });
  const cost = (await slider.getAttribute("aria-valuetext"))?.match(/\d+ good writes/)?.[0];
  for (const key of ["Tab", "Tab", "Enter"]) await page.keyboard.press(key);
  const result = `. ${cost} were discarded.`;
  await expect(story).toContainText(result);
  await expect(page.getByRole("button", { name: "Choose another restore point" })).toBeFocused();
  await page.keyboard.press("Control+z");
  await expect(story).toContainText("gone from every replica");
  await expect(page.getByText("Undone: the run is as it was before.").first()).toBeVisible();
  await page.keyboard.press("Control+Shift+z");
  await expect(story).toContainText(result);
  await goTo(page, "42");
  // The backup schedule, the delete and the restore.
  await waitForAutosave(page, 3);
  await page.reload();
  await expect(story).toContainText(result);
});
