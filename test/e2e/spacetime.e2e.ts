// The message diagram: following a write, scrolling back, and asking why a vote happened.

import type { Locator, Page } from "@playwright/test";
import { assertDefined } from "../../src/base/assert.ts";
import { millis } from "../../src/base/units.ts";
import { linkFragment } from "../../src/data/link/link.ts";
import { createPausedRunContent } from "../../src/data/link/runContent.ts";
import type { RunInputs } from "../../src/model/protocol/session.ts";
import { chronicleOf } from "../support/controllerChronicles.ts";
import { compileStory, STORIES, STORY_ITEM, write } from "../support/diagramStories.ts";
import {
  chooseView,
  healPartitionButton,
  leader,
  openLink,
  openPanel,
  partitionNetwork,
  play,
  readReplicaLabel,
  replica,
  seekAndWait,
  virtualNow,
} from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

function diagram(page: Page): Locator {
  return page.getByRole("region", { name: "Message diagram" });
}

/** Locates the last matching row. */
function listed(page: Page, words: RegExp): Locator {
  return diagram(page).getByRole("list", { name: "Steps" }).getByRole("button", { name: words }).last();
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

function followInLink(inputs: RunInputs, ms: number, selected: object = {}): string {
  const paused = createPausedRunContent(inputs, millis(ms));
  return linkFragment({ ...paused, view: "both", panel: "write", selected: { followed: STORY_ITEM, ...selected } });
}

test("the figure of a write grows with Next step, and its rows and arrows can be clicked", async ({ page }) => {
  await openLink(page, followInLink(STORIES.quorumWrite, 2_001));
  const rows = diagram(page).getByRole("list", { name: "Steps" }).getByRole("button");
  await expect(rows).toHaveCount(2);
  for (const count of [3, 4, 5]) {
    await page.getByRole("button", { name: "Next step", exact: true }).first().click();
    await expect(rows).toHaveCount(count);
  }
  await expect(diagram(page).locator("text", { hasText: "in its log" })).toHaveCount(3);

  await diagram(page).locator(".spacetime-arrow").first().click();
  await expect(diagram(page).getByRole("region", { name: "Selection" })).toContainText("“write €149” from c1 to r1");
  await expect(page.getByRole("heading", { name: /c1 (to|→) r1/ })).toBeVisible();
  await page.keyboard.press("Escape");

  await listed(page, /r1 receives “write €149”/).click({ position: { x: 4, y: 4 } });
  await expect(rows).toHaveCount(3);
  expect(await virtualNow(page)).toBeCloseTo(2.013, 3);
  await diagram(page).getByRole("button", { name: "To scale" }).click();
  await expect(diagram(page).locator("text", { hasText: "2.000 s" })).toBeVisible();
});

test("a link to an event that is no step shows everything, and older steps are a click away", async ({ page }) => {
  const workload = { clients: 3, writesPerSecond: 10, readsPerSecond: 0, searchesPerSecond: 0 };
  const inputs = compileStory({ mode: "quorum" }, [write("2s")], { workload });
  const { id, at } = assertDefined(
    chronicleOf(inputs, millis(4_000), millis(3_900)).events.find(({ trigger }) => trigger.kind === "timer"),
    "a timer",
  );
  // The link is pasted into a page whose diagram is open already.
  await openLink(page, followInLink(STORIES.quorumWrite, 2_100));
  await expect(listed(page, /write €149/)).toBeAttached();
  await openLink(page, followInLink(inputs, 15_000, { spacetime: { kind: "event", at, event: id } }));
  await expect(diagram(page).getByRole("button", { name: "Everything" })).toHaveAttribute("aria-pressed", "true");
  await expect(diagram(page).locator("[aria-current]")).toBeInViewport();
  const readStart = async () =>
    Number(/[\d.]+/.exec((await listed(page, /The diagram begins/).textContent()) ?? "")?.[0]);
  const start = await readStart();
  await diagram(page).getByRole("button", { name: "Earlier steps" }).click();
  await expect.poll(readStart).toBeLessThan(start);
  await diagram(page).getByRole("button", { name: "Later steps" }).click();
  await diagram(page).getByRole("button", { name: "Back to the playhead" }).click();
  await expect.poll(readStart).toBeGreaterThan(10);
  expect(await diagram(page).getByRole("listitem").count()).toBeLessThanOrEqual(151);
});

test("scrolling back during playback stops the diagram, and keeps the visible rows in place", async ({ page }) => {
  const workload = { writesPerSecond: 10 };
  const paused = createPausedRunContent(compileStory({ mode: "quorum" }, [], { workload }), millis(5_000));
  await openLink(page, linkFragment({ ...paused, view: "both" }));
  await play(page);
  const rows = diagram(page).getByRole("listitem");
  await expect.poll(() => rows.count()).toBeLessThan(40);
  // A new step may return the figure to its end before the browser reports the scrolling.
  const readVisibleRow = (scroller: Element) =>
    new Promise<string | undefined>((resolve) => {
      const read = () => {
        const middle = scroller.getBoundingClientRect().top + scroller.clientHeight / 2;
        const row = [...scroller.querySelectorAll("li button")].find((row) => row.getBoundingClientRect().top > middle);
        const isAtEnd = scroller.scrollHeight - scroller.scrollTop < scroller.clientHeight + 200;
        resolve(isAtEnd ? undefined : (row?.textContent ?? undefined));
      };
      scroller.addEventListener("scroll", read, { once: true });
      scroller.scrollTop -= 300;
    });
  let caption: string | undefined;
  while (caption === undefined) caption = await diagram(page).locator(".spacetime-scroller").evaluate(readVisibleRow);
  await expect(diagram(page).getByRole("button", { name: "Back to the playhead" })).toBeAttached();
  await expect.poll(() => rows.count()).toBeGreaterThan(100);
  await expect(diagram(page).getByRole("button", { name: caption }).first()).toBeInViewport();
});

test("a vote can be selected, jumped to and traced back to the leader's crash", { tag: "@long" }, async ({
  still: page,
}) => {
  const killed = await election(page);
  await chooseView(page, "Message diagram");
  const vote = listed(page, /r\d votes for r\d in term/);
  const at = Number.parseFloat((await vote.textContent()) ?? "");
  await vote.press("Enter");
  await expect.poll(() => virtualNow(page)).toBeCloseTo(at, 2);
  await diagram(page).getByRole("button", { name: "Why?", exact: true }).click();
  const why = diagram(page).getByRole("region", { name: "Why" });
  await expect(why).toContainText(/voted for r\d in term \d+, because r\d asked for votes/);
  await expect(why).toContainText(new RegExp(`heard nothing from ${killed} for \\d+ ms`));
  await why
    .getByRole("button", { name: new RegExp(`You killed ${killed}`) })
    .first()
    .click();
  await expect(listed(page, new RegExp(`You killed ${killed}`))).toHaveAttribute("aria-current", "true");
  await page.keyboard.press("d");
  await expect(diagram(page)).toHaveCount(0);

  // Asking about an old event in the feed opens the diagram at that time.
  const events = await openPanel(page, "Events");
  await events.getByRole("button", { name: /^Why\? r\d is elected leader in term 1 / }).click();
  await expect(listed(page, /r\d is elected leader in term 1 /)).toBeInViewport();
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
