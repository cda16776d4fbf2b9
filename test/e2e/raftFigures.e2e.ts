// Acts out figures of a Raft lecture by hand, from the first screen.
import type { Locator, Page } from "@playwright/test";
import { clock, pause, replica, replicas, runHash, seekAndWait } from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

const MAX_STEPS = 40;

test.use({ viewport: { width: 1280, height: 720 } });

async function startLecture(page: Page) {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./");
  await expect(clock(page)).toBeVisible();
  // The steps depend on the instant at which the lecture begins.
  await pause(page);
  await seekAndWait(page, 5.05);
  const button = (name: string | RegExp) => page.getByRole("button", { name, exact: true }).first();
  const story = page.getByRole("region", { name: "What happens" });
  const click = async (...targets: (string | RegExp | Locator)[]) => {
    for (const target of targets)
      await (typeof target === "string" || target instanceof RegExp ? button(target) : target).click();
  };
  const change = async (...targets: Parameters<typeof click>) => {
    const hash = await runHash(page);
    await click(...targets);
    await expect.poll(() => runHash(page)).not.toBe(hash);
  };
  const order = async (name: string, ...entries: readonly string[]) => {
    for (const entry of entries) await change(replica(page, name), page.getByRole("menuitem", { name: entry }));
  };
  const stepUntil = async (text: RegExp) => {
    for (let step = 0; step < MAX_STEPS && !text.test(await story.innerText()); step += 1) await change("Step forward");
    await expect(story).toContainText(text);
  };
  await click("Write", page.getByRole("switch", { name: "Other traffic" }));
  return { click, change, order, stepUntil, story };
}

test("a replica refuses to vote for a shorter log", { tag: "@long" }, async ({ page }) => {
  const { click, order, stepUntil, story } = await startLecture(page);
  await click(/^link r1 to r3/, page.getByRole("menuitem", { name: "Disconnect r1 → r3" }), "Write price");
  await expect(story).toContainText(/c1 sends/);
  await stepUntil(/r2 stores entr/);
  await order("r3", "Time out now");
  await expect(story).toContainText("r3 has timed out, and asks for votes.");
  await stepUntil(/r2 refuses, because its log ends at \d+ and r3's at \d+\./);
  await click("Step back");
  await expect(story).not.toContainText("r2 refuses");
  await click("Show everything", "Next step");
  await expect(story).toContainText("r2 refuses");
});

test("figure 8: a committed entry of an older term is overwritten", { tag: "@long" }, async ({ page }) => {
  const { click, change, order, stepUntil, story } = await startLecture(page);
  await click(/^Cluster:/, "Increase N");
  await expect(replicas(page)).toHaveCount(4);
  await click("Increase N");
  await expect(replicas(page)).toHaveCount(5);
  await click("Settings", page.getByText("Safety rules"));
  for (const name of [/commit only current-term/i, /one entry per message/i]) {
    const control = page.getByRole("switch", { name });
    const checked = await control.isChecked();
    await click(control);
    await expect(control).toBeChecked({ checked: !checked });
  }
  await expect(replica(page, "r1", "leader")).toBeVisible();
  await click("Write", "Write price");
  await expect(story).toContainText(/c1 sends/);
  await change(page.getByRole("group", { name: "Actions" }).getByText("Partition"), "Halves", "Partition the network");
  await stepUntil(/r5 stores entry/);
  await order("r1", "Kill");
  await order("r2", "Time out now");
  await stepUntil(/r2 wins/);
  await order("r2", "Kill", "Drop its messages");
  await change(/^Heal/);
  await order("r1", "Restart", "Time out now", "Time out now");
  await stepUntil(/the rule against that is off/);
  await order("r1", "Kill", "Drop its messages");
  await order("r2", "Restart", "Time out now", "Time out now");
  await stepUntil(/r2 became leader in term 4 without entry 2, which r1 had committed/);
  await stepUntil(/r\d replaces its entr/);
});
