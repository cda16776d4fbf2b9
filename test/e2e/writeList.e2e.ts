// From a counter to the writes that it counts, and on to each write's moment and explanation, with the keyboard alone.

import type { Page } from "@playwright/test";
import { seconds } from "../../src/base/units.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { clock, createPausedLink, openCounts, play, verdict } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

const ISOLATED_MACHINE = compileInputs({
  cluster: { preset: "redis-sentinel", controller: { failoverAfter: "3s" } },
  shards: { count: 3, machines: 3 },
  actions: [
    { at: "3s", do: "partition", groups: [["m1", "c1"]] },
    { at: "10s", do: "heal" },
  ],
});

async function openRun(page: Page): Promise<void> {
  await page.goto(`./#${createPausedLink(ISOLATED_MACHINE, seconds(25))}`);
  await expect(clock(page)).toHaveText("25.000 s");
}

/** Opens a list from its counter, and checks that it has as many writes as the counter says. */
async function openList(page: Page, name: RegExp) {
  const counter = page.getByRole("region", { name: "Counts" }).getByRole("button", { name });
  await verdict(page).press("Enter");
  await counter.press("Enter");
  const rows = page.getByRole("list", { name: "Writes, newest first" }).getByRole("listitem");
  await expect(rows.first()).toBeVisible();
  const count = await rows.count();
  await page.keyboard.press("Escape");
  await expect(verdict(page)).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(counter).toHaveAccessibleName(new RegExp(`^${count} `));
  await counter.press("Enter");
  await expect(rows).toHaveCount(count);
  return rows;
}

test("a lost write leads to its explanation, and to a moment at which it was only at risk", async ({ page }) => {
  await openRun(page);
  const lost = await openList(page, /^\d+ lost/);
  await expect(lost.last()).toContainText(/\(p-\d+\).*from c1 to shard A.*Lost\. The isolated leader acknowledged/);
  await expectAccessible(page, "the list of lost writes");
  await lost
    .last()
    .getByRole("button", { name: /^Why\?/ })
    .press("Enter");
  const answer = page.getByRole("region", { name: "Why", exact: true });
  await expect(answer).toContainText("With shards, causes are not tested.");
  await expect(answer.getByRole("button", { name: /lost/ }).first()).toBeVisible();

  const inShard = await openList(page, /^\d+ lost/);
  await expect(page.getByRole("dialog", { name: "Lost writes in shard A" })).toBeVisible();
  const moment = inShard.first().getByRole("button", { name: /^Acknowledged at/ });
  const time = (await moment.innerText()).replace("Acknowledged at ", "");
  await moment.press("Enter");
  await expect(clock(page)).toHaveText(time);
  await expect((await openList(page, /^\d+ at risk/)).first()).toContainText("At risk.");
});

test("an unsuccessful write has an outcome and a cause, and the run waits while the list is open", {
  tag: "@long",
}, async ({ page }) => {
  await openRun(page);
  const failed = await openList(page, /^\d+ unsuccessful writes/);
  await expect(failed.last()).toContainText(/Unknown\. [A-Z].*\./);
  await expectAccessible(page, "the list of unsuccessful writes");
  await page.keyboard.press("Escape");
  await play(page);
  await (await openCounts(page)).getByRole("button", { name: /^\d+ unsuccessful writes/ }).click();
  await expect(page.getByRole("button", { name: "Play", exact: true, includeHidden: true })).toBeAttached();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("button", { name: "Pause", exact: true })).toBeVisible();
});
