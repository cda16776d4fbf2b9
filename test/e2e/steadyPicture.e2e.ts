// The picture keeps its places during faults, and its words agree with what has happened so far.
import type { Page } from "@playwright/test";
import {
  chooseReplicaAction,
  headline,
  openCounts,
  openLink,
  openPaused,
  PAUSED_LINK,
  partitionNetwork,
  replica,
  resize,
  seekAndWait,
  verdict,
} from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

function measurePlaces(page: Page): Promise<readonly string[]> {
  const parts = page.locator(".stage, .stage-replica, .stage-vectors, .stage-log");
  return parts.evaluateAll((elements) => elements.map((element) => JSON.stringify(element.getBoundingClientRect())));
}

for (const address of ["./", "./?show=all"]) {
  test(`replicas, labels and logs keep their places during faults at ${address}`, {
    tag: address === "./" ? [] : "@long",
  }, async ({ page }) => {
    await openPaused(page, address);
    await resize(page, 1280, 720);
    const before = await measurePlaces(page);
    await page.keyboard.press("k");
    await expect(replica(page, "r1", "down")).toBeVisible();
    await seekAndWait(page, 8);
    await expect(headline(page)).toContainText("is the new leader");
    await expect.poll(() => measurePlaces(page)).toEqual(before);
    await chooseReplicaAction(page, replica(page, "r1"), /^Restart/);
    await partitionNetwork(page, "Halves");
    await seekAndWait(page, 20);
    await expect.poll(() => measurePlaces(page)).toEqual(before);
  });
}

test("the clock's tooltip stays on the screen when it reappears under the pointer", async ({ sharedPage: page }) => {
  await openLink(page, PAUSED_LINK);
  await seekAndWait(page, 6);
  await page.getByRole("button", { name: "Jump to a time" }).hover();
  await expect(page.getByRole("tooltip", { name: /^Jump to a time/ })).toBeInViewport({ ratio: 1 });
});

test("writes are at risk until the rollback, and the what-if then asks about a majority", async ({
  sharedPage: page,
}) => {
  await openLink(page, PAUSED_LINK);
  await page.getByRole("button", { name: /^Async/ }).click();
  await partitionNetwork(page, "Leader and its clients");
  await seekAndWait(page, 9);
  await expect(verdict(page)).toHaveText(/^\d+ writes at risk/);
  await expect(await openCounts(page)).toContainText(/\d+ at risk only on r1/);
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await expect(replica(page, "r1")).toContainText(/\d+ at risk/);
  await page.keyboard.press("h");
  await seekAndWait(page, 11);
  await expect(verdict(page)).toHaveText(/^\d+ writes lost/);
  const quorum = page.getByRole("slider", { name: "Write quorum" });
  await expect(quorum).toHaveAttribute("aria-valuetext", "2");
  await page.getByRole("button", { name: "Show the answer" }).click();
  await expect(page.getByRole("heading", { name: /^Writes lost: 0.\(was.\d+\)/ })).toBeVisible();
  await page.getByRole("button", { name: "Back to the original run" }).click();
  await expect(headline(page)).toContainText("were lost");
  await expect(quorum).toHaveAttribute("aria-valuetext", "2");
});
