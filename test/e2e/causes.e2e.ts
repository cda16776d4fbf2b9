// "Explain the loss" after a stale replica was elected with the voting rule off.

import { chooseReplicaAction, clock, goTo, openPaused, openSettings, replica, runHash, verdict } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

test("the answer names the disabled rule, draws one victim, and opens a replay without the loss", async ({ page }) => {
  await openPaused(page);
  await chooseReplicaAction(page, replica(page, "r3"), "More", "Process", "Reject writes");
  await goTo(page, "60");
  await expect(clock(page)).toHaveText("1:00.000");
  await (await openSettings(page, "Safety rules")).getByText("vote only for up-to-date logs").click();
  await page.keyboard.press("Escape");
  await page
    .getByRole("button", { name: /Kill the leader/ })
    .first()
    .click();
  await goTo(page, "60.6");
  await expect(clock(page)).toHaveText("1:00.600");
  const hash = await runHash(page);

  await page.getByRole("button", { name: "Explain the loss" }).click();
  const answer = page.getByRole("region", { name: "Why", exact: true });
  const [count] = /\d+/.exec(await verdict(page).innerText()) ?? [];
  await expect(answer).toContainText(
    `${count} writes were lost because three things came together: r3 rejected writes and fell behind, Raft's safety rule “vote only for up-to-date logs” was switched off, and the leader r1 was killed.`,
  );
  const steps = page.getByRole("list", { name: "Steps" }).getByRole("button");
  await expect(steps.last()).toHaveAccessibleName(/The acknowledged write .* is lost/);
  expect(await runHash(page)).toBe(hash);
  await expectAccessible(page, "the causes of a loss", { inBothThemes: true });

  await answer.getByText("Details").click();
  await answer
    .getByRole("button", { name: /killed r1/ })
    .first()
    .click();
  await expect(steps.and(page.locator("[aria-current]"))).toHaveAccessibleName(/killed r1/);

  await answer.getByRole("button", { name: /^Open this replay.*With the rule on: nothing lost/ }).click();
  await expect(answer).toHaveCount(0);
  await expect(verdict(page)).not.toContainText("lost");
});
