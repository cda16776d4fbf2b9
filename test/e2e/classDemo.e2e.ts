// The demo that a lecturer improvises in free play, performed with the mouse. The run stays paused, and the test moves
// the clock instead of waiting. It types only those times and the presenter's keys.
import type { Locator, Page } from "@playwright/test";
import {
  chooseFromMainMenu,
  chooseReplicaAction,
  clock,
  clusterButton,
  disableFullscreen,
  goTo,
  headline,
  openPaused,
  replica,
  replicas,
  verdict,
} from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

test.use({ viewport: { width: 1280, height: 720 } });

const button = (within: Page | Locator, name: string | RegExp) => within.getByRole("button", { name, exact: true });
const story = (page: Page) => page.getByRole("region", { name: "What happens" });

const modeResults = (page: Page) => verdict(page).locator("> span");

async function readSeconds(page: Page): Promise<number> {
  return (await clock(page).innerText()).split(":").reduce((sum, part) => 60 * sum + Number.parseFloat(part), 0);
}

async function skipTo(page: Page, seconds: number): Promise<void> {
  await goTo(page, seconds.toFixed(3));
  await expect.poll(() => readSeconds(page)).toBeCloseTo(seconds, 2);
}

async function skip(page: Page, seconds: number): Promise<void> {
  await skipTo(page, (await readSeconds(page)) + seconds);
}

async function chooseMode(page: Page, mode: string): Promise<void> {
  const choice = button(page.getByRole("group", { name: "Replication mode" }), new RegExp(`^${mode}`));
  await choice.click();
  await expect(choice).toHaveAttribute("aria-pressed", "true");
}

async function readNumber(locator: Locator, pattern: RegExp): Promise<number> {
  await expect(locator).toContainText(pattern, { useInnerText: true });
  return Number(pattern.exec(await locator.innerText())?.[1]);
}

/** The number in the label of a replica's card that matches `pattern`. A card keeps labels that it has hidden. */
async function readLabel(figure: Locator, pattern: RegExp): Promise<number> {
  const label = await figure.getByText(pattern).filter({ visible: true }).first().textContent();
  return Number(pattern.exec(label ?? "")?.[1]);
}

const LAG = /^lag ([\d.]+) s$/;
const QUEUE = /^queue (\d+)$/;

async function slowAndRestore(page: Page, backlog: RegExp): Promise<void> {
  const follower = replica(page, "r2");
  const readTerms = () =>
    replicas(page)
      .getByText(/^term \d+$/)
      .allTextContents();
  const terms = await readTerms();
  await chooseReplicaAction(page, follower, "Slow down");
  await skip(page, 3);
  const [lag, queue] = [await readLabel(follower, LAG), await readLabel(follower, backlog)];
  await skip(page, 2);
  await expect.poll(() => readLabel(follower, LAG)).toBeGreaterThan(lag);
  await expect.poll(() => readLabel(follower, backlog)).toBeGreaterThan(queue);
  await expect(headline(page)).toContainText("r2 is falling behind.");

  await chooseReplicaAction(page, follower, "Search here");
  await expect(headline(page)).toHaveText(/^Slow r2 lacks \d+ writes\.$/);
  await expect(story(page)).toContainText("results are stale");
  await button(page, /^Close/).click();

  await chooseReplicaAction(page, follower, "Restore normal speed");
  await skip(page, 4);
  await expect(headline(page)).toHaveText("r2 is at normal speed and has caught up.");
  await expect(follower.getByText(LAG).filter({ visible: true })).toHaveCount(0);
  expect(await readTerms()).toEqual(terms);
}

async function partitionInHalves(page: Page, lagging = 2): Promise<void> {
  await button(page, /^Partition/).click();
  const panel = page.getByRole("region", { name: "Partition the network" });
  await expect(panel).toContainText("dragging a line");
  await button(panel, "Halves").click();
  await button(panel, "Partition the network").click();
  await expect(panel).toHaveCount(0);
  await skip(page, 6);
  await expect(replicas(page).getByText(LAG).filter({ visible: true })).toHaveCount(lagging);
}

async function heal(page: Page): Promise<void> {
  await button(page, /^Heal/).last().click();
  await expect(button(page, /^Partition/)).toBeVisible();
  await skip(page, 4);
}

test("the class sees what a slow follower and a partition cost in each mode", { tag: "@long" }, async ({
  page,
  otherUserPage,
}) => {
  await disableFullscreen(page);
  await openPaused(page, "./");
  await clusterButton(page).click();
  for (const count of [4, 5]) {
    await button(page, "Increase N").click();
    await expect(replicas(page)).toHaveCount(count);
  }

  await chooseMode(page, "Async");
  await slowAndRestore(page, QUEUE);
  await partitionInHalves(page);
  await expect(headline(page)).toHaveText("r1 lacks a majority but still acknowledges writes.");
  await expect(verdict(page)).toHaveText(/^[1-9]\d* writes at risk/);
  await expect(verdict(page)).toHaveAttribute("data-state", "atRisk");
  expect(await readLabel(replica(page, "r1"), QUEUE)).toBeGreaterThan(0);
  await heal(page);
  const lost = await readNumber(headline(page), /^(\d+) acknowledged writes were lost\.$/);
  await expect(verdict(page)).toHaveText(new RegExp(`^${lost} writes lost`));
  await expect(verdict(page)).toHaveAttribute("data-state", "named");

  await chooseMode(page, "Quorum");
  const switchedAt = await readSeconds(page);
  // The new mode has met no fault yet, so there is nothing to compare.
  await expect(verdict(page)).toHaveText(new RegExp(`^${lost} writes lost`));
  await slowAndRestore(page, QUEUE);
  await partitionInHalves(page);
  await expect(headline(page)).toHaveText(/^r\d lacks a majority and cannot acknowledge writes\.$/);
  await heal(page);
  const failed = await readNumber(
    headline(page),
    /^Quorum mode lost nothing, with (\d+) writes (?:unknown|unsuccessful)\.$/,
  );
  await expect(story(page)).toContainText(`Asynchronous mode lost ${lost} writes`);
  await expect(modeResults(page).first()).toContainText(`Async: ${lost} lost`);
  const asynchronous = ((await modeResults(page).first().textContent()) ?? "").trim();
  const quorum = new RegExp(`^Quorum: 0 lost, ${failed} (unknown|unsuccessful)$`);
  await expect(modeResults(page)).toHaveText([asynchronous, quorum]);
  const end = await readSeconds(page);
  await skipTo(page, switchedAt + 1);
  await expect(verdict(page)).toHaveText(new RegExp(`^${lost} writes lost`));
  await skipTo(page, end);

  await chooseMode(page, "Leaderless");
  await expect(headline(page)).toHaveText("There is no leader. Any replica accepts writes.");
  // The replay has met the faults of both earlier modes.
  await expect(verdict(page)).toHaveText(/^[1-9]\d* (writes )?(unknown|unsuccessful)/);
  await expect(story(page)).toContainText("In a replay of all the earlier faults, leaderless mode lost nothing, with");
  await slowAndRestore(page, /^lacks (\d+)$/);
  // The minority stores the writes that time out there, so each side lacks something.
  await partitionInHalves(page, 5);
  await expect(headline(page)).toHaveText("r1 and r5 are isolated. r1's client cannot write.");
  await heal(page);
  const last = await readNumber(
    headline(page),
    /^Leaderless mode lost nothing, with (\d+) writes (?:unknown|unsuccessful)\.$/,
  );
  const leaderless = `Leaderless: 0 lost, ${last} unknown`;
  await expect(modeResults(page)).toHaveText([asynchronous, leaderless]);
  await expectAccessible(page, "the results of three modes");

  await page.keyboard.press("f");
  await expect(page.locator("[data-projector]")).toBeAttached();
  const presented = modeResults(page);
  await expect(presented).toHaveText([asynchronous, leaderless]);
  for (const one of await presented.all()) await expect(one).toBeInViewport({ ratio: 0.99 });
  await page.keyboard.press("Escape");

  await chooseFromMainMenu(page, /^Share/);
  await otherUserPage.goto(await page.getByRole("dialog").getByLabel("Link", { exact: true }).inputValue());
  await expect(modeResults(otherUserPage)).toHaveText([asynchronous, leaderless]);
  await otherUserPage.setViewportSize({ width: 390, height: 844 });
  await expect(verdict(otherUserPage)).toBeInViewport({ ratio: 0.99 });
  await verdict(otherUserPage).click();
  await expect(otherUserPage.getByRole("dialog")).toContainText(`in time, and lost none. Unsuccessful: `);
});
