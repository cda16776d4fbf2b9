// The space-time diagram: an election is watched on it, a vote is chosen, and "why?" says what led to it.

import type { Locator, Page } from "@playwright/test";
import { cutNetwork, leader, openPanel, replica, standAt, told, virtualNow, wall } from "./app.ts";
import { expect, test } from "./page.ts";

/** The diagram. */
function diagram(page: Page): Locator {
  return page.getByRole("region", { name: "Space-time diagram" });
}

/** The event of the diagram's list that says this. */
function listed(page: Page, words: RegExp): Locator {
  return diagram(page).getByRole("list", { name: "Events in the window" }).getByRole("button", { name: words }).last();
}

/** Kills the leader and goes on until another leads; tells who was killed. */
async function election(page: Page): Promise<string> {
  const old = await told(leader(page));
  await page.keyboard.press("k");
  await expect(replica(page, old.name, "down")).toBeVisible();
  await standAt(page, 5.5);
  expect((await told(leader(page))).term).toBeGreaterThan(old.term);
  return old.name;
}

test("during an election a vote is chosen, gone to, and explained down to who was killed", { tag: "@long" }, async ({
  still: page,
}) => {
  const killed = await election(page);
  await page.getByRole("button", { name: "Space-time diagram" }).click();
  for (let zoom = 0; zoom < 4; zoom += 1) await diagram(page).getByRole("button", { name: "Zoom out" }).click();
  const vote = listed(page, /r\d votes for r\d in term/);
  const at = Number.parseFloat(await vote.innerText());
  await vote.click();
  await diagram(page).getByRole("button", { name: "Go there" }).click();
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

  // Asked elsewhere of what happened long before, the diagram opens there.
  const events = await openPanel(page, "Events");
  await events.getByRole("button", { name: /^Why\? r\d leads term 1 / }).click();
  await expect(listed(page, /r\d leads term 1 /)).toBeVisible();
  await diagram(page).getByRole("button", { name: "Close the diagram" }).click();
});

test("the feed is asked why another leads: the wall", { tag: "@long" }, async ({ still: page }) => {
  const old = await told(leader(page));
  await cutNetwork(page, "Leader and its shops");
  await expect(wall(page)).toBeVisible();
  await standAt(page, 6);
  await expect.poll(async () => (await told(leader(page))).term).toBeGreaterThan(old.term);
  const events = await openPanel(page, "Events");
  await events
    .getByRole("button", { name: /^Why\? r\d leads term/ })
    .first()
    .click();
  const why = diagram(page).getByRole("region", { name: "Why" });
  await expect(why).toContainText(new RegExp(`messages? from ${old.name} to r\\d (was|were) lost: the link is cut`));
  await expect(why).toContainText(/You cut/i);
  await why.getByRole("button", { name: "Close" }).click();
  await expect(why).toHaveCount(0);
});
