// The guarantees dialog: it names what went wrong, jumps to that event and returns to the unchanged run.

import {
  clock,
  openCounts,
  openPanel,
  openPaused,
  pause,
  readSettledState,
  replica,
  runHash,
  seekAndWait,
  verdict,
} from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

/** Opens a scenario and seeks past the point where its writes are lost. */
async function openAfterLostWrites(page: import("@playwright/test").Page): Promise<void> {
  await page.goto("./?scenario=two-am&show=all");
  await pause(page);
  // Until r1 has followed the new leader, most of the writes are still in its log.
  await seekAndWait(page, 15.5);
  await expect(verdict(page)).toHaveText(/^40 writes lost/);
}

test("a loss that the mode allows is counted and shown, and returning restores the run hash", {
  tag: "@long",
}, async ({ page }) => {
  await openAfterLostWrites(page);
  const { instant, hash } = await readSettledState(page);
  await expect(page.getByRole("banner").getByRole("status")).toHaveAccessibleName(
    "Guarantees: not guaranteed by asynchronous replication: 40 acknowledged writes lost",
  );
  await (await openCounts(page)).getByRole("button", { name: /^40 lost .*List the writes/ }).click();
  await page.getByRole("dialog", { name: "Lost writes" }).getByRole("button", { name: "Show the guarantees" }).click();
  const dialog = page.getByRole("dialog", { name: "Counts and guarantees" });
  await expect(dialog.getByText(/40 acknowledged writes are lost: only r1 had them/)).toBeVisible();
  await dialog.getByRole("button", { name: "Show me: Acknowledged writes lost" }).click();
  await expect(dialog).toHaveCount(0);
  const back = page.getByRole("button", { name: /^Return to the run at/ });
  await expect(back).toBeFocused();
  await expect(page.getByRole("heading", { name: /^Paused at 8\.\d{3} s, just after the violation/ })).toBeVisible();
  await expect(page.getByRole("button", { name: "Play" })).toBeVisible();
  await expect(replica(page, "r1", /old leader, term 1/)).toBeVisible();
  const events = await openPanel(page, "Events");
  await expect(events.getByText(/^You are here, at 8\.\d{3} s$/)).toBeInViewport();
  await expect(
    events
      .getByRole("listitem")
      .filter({ hasText: / \(p-\d+\) is lost: entry \d+ of term 1$/ })
      .first(),
  ).toBeVisible();
  await back.click();
  await expect(clock(page)).toHaveText(instant);
  // The clock updates on every frame, and the hash slightly later.
  await expect.poll(() => runHash(page)).toBe(hash);
  await expect(back).toHaveCount(0);
});

test("the dialog says whether each property is guaranteed, and compares the modes in a table", {
  tag: "@long",
}, async ({ page }) => {
  await openPaused(page);
  await verdict(page).click();
  const dialog = page.getByRole("dialog", { name: "Counts and guarantees" });
  await expect(dialog.getByRole("listitem")).toHaveCount(13);
  await expect(dialog.getByText("Guaranteed, and has held so far").first()).toBeVisible();
  await expect(dialog.getByText("Not guaranteed: the read policy any").first()).toBeVisible();
  await dialog.getByRole("button", { name: "Guarantees by setting" }).click();
  const byMode = dialog.getByRole("table", { name: "By replication mode" });
  const kept = byMode.getByRole("row", { name: /No acknowledged write is lost/ });
  await expect(kept.getByRole("cell")).toHaveText([
    "not guaranteed",
    "not guaranteed",
    "guaranteed",
    "guaranteed",
    "not guaranteed",
  ]);
});
