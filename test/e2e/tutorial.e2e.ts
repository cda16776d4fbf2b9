// Performs docs/tutorial.md with the buttons that it names.
import { headline, openPaused, replica } from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

/** A write to three healthy replicas takes this many steps after the client has sent it. */
const WRITE_STEPS = 8;

test("the tutorial leads from one write to a stale search", { tag: ["@long"] }, async ({ page }) => {
  test.slow();
  const click = (name: string | RegExp): Promise<void> =>
    page.getByRole("main").getByRole("button", { name }).first().click();
  await openPaused(page, "./");
  await page.getByRole("button", { name: "Write", exact: true }).click();
  await expect(replica(page, "r1")).toHaveAccessibleName(/has €199/);
  await click("Write price");
  await expect(headline(page)).toContainText("c1 sends €149 to r1");
  for (let step = 0; step < WRITE_STEPS; step += 1) {
    const before = (await headline(page).textContent()) ?? "";
    await click("Next step");
    await expect(headline(page)).not.toHaveText(before);
  }
  await expect(page.getByText("✓ on all replicas")).toBeVisible();
  await click(/^Play$/);
  await click("Close the panel");
  for (const name of [
    /^Kill the leader/,
    /^Restart r1/,
    /^Switch to asynchronous/,
    /^Isolate r\d/,
    /^Heal the network/,
  ])
    await click(name);
  await expect(headline(page)).toContainText("lost");
  await click("Replay with a quorum of 2");
  await click(/^Search on r\d/);
  await expect(page.getByRole("tab", { selected: true })).toHaveText(/stale$/);
});
