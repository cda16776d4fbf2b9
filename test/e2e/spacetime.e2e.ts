// The space-time diagram: viewing an election, selecting a vote and asking why it happened.

import type { Locator, Page } from "@playwright/test";
import {
  chooseView,
  healPartitionButton,
  leader,
  openPanel,
  partitionNetwork,
  readReplicaLabel,
  replica,
  seekAndWait,
  virtualNow,
} from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

function diagram(page: Page): Locator {
  return page.getByRole("region", { name: "Space-time diagram" });
}

/** Locates the last matching event in the diagram's list. */
function listed(page: Page, words: RegExp): Locator {
  return diagram(page).getByRole("list", { name: "Visible events" }).getByRole("button", { name: words }).last();
}

/** Kills the leader, advances past the election, and returns the killed replica's name. */
async function election(page: Page): Promise<string> {
  const old = await readReplicaLabel(leader(page));
  await page.keyboard.press("k");
  await expect(replica(page, old.name, "down")).toBeVisible();
  await seekAndWait(page, 5.5);
  expect((await readReplicaLabel(leader(page))).term).toBeGreaterThan(old.term);
  return old.name;
}

test("a vote can be selected, jumped to and traced back to the leader's crash", { tag: "@long" }, async ({
  still: page,
}) => {
  const killed = await election(page);
  await chooseView(page, "Space-time diagram");
  for (let zoom = 0; zoom < 4; zoom += 1) await diagram(page).getByRole("button", { name: "Zoom out" }).click();
  const vote = listed(page, /r\d votes for r\d in term/);
  const at = Number.parseFloat(await vote.innerText());
  await vote.click();
  await diagram(page).getByRole("button", { name: "Jump to event" }).click();
  await expect.poll(() => virtualNow(page)).toBeCloseTo(at, 2);
  await diagram(page).getByRole("button", { name: "Why?", exact: true }).click();
  const why = diagram(page).getByRole("region", { name: "Why" });
  await expect(why).toContainText(/voted for r\d in term \d+, because r\d asked for votes/);
  await expect(why).toContainText(new RegExp(`heard nothing from ${killed} for \\d+ ms`));
  await why
    .getByRole("button", { name: new RegExp(`You killed ${killed}`) })
    .first()
    .click();
  await expect(listed(page, new RegExp(`You killed ${killed}`))).toHaveAttribute("aria-pressed", "true");
  await page.keyboard.press("d");
  await expect(diagram(page)).toHaveCount(0);

  // Asking about an old event in the feed opens the diagram at that time.
  const events = await openPanel(page, "Events");
  await events.getByRole("button", { name: /^Why\? r\d is elected leader in term 1 / }).click();
  await expect(listed(page, /r\d is elected leader in term 1 /)).toBeVisible();
  await diagram(page).getByRole("button", { name: "Close the diagram" }).click();
});

test("asking why the leader changed points to the partition", { tag: "@long" }, async ({ still: page }) => {
  const old = await readReplicaLabel(leader(page));
  await partitionNetwork(page, "Leader and its clients");
  await expect(healPartitionButton(page)).toBeVisible();
  await seekAndWait(page, 6);
  await expect.poll(async () => (await readReplicaLabel(leader(page))).term).toBeGreaterThan(old.term);
  const events = await openPanel(page, "Events");
  await events
    .getByRole("button", { name: /^Why\? r\d is elected leader in term/ })
    .first()
    .click();
  const why = diagram(page).getByRole("region", { name: "Why" });
  await expect(why).toContainText(new RegExp(`messages? from ${old.name} to r\\d (was|were) lost: the link is down`));
  await expect(why).toContainText(/You partitioned/i);
  await why.getByRole("button", { name: "Close" }).click();
  await expect(why).toHaveCount(0);
});
