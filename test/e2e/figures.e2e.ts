// The textbook figures in the app: opened by their address or from the catalogue, and changed like any other run.
import type { Locator, Page } from "@playwright/test";
import { figureNames } from "../../src/data/figures/figures.ts";
import { readBuiltInFile } from "../support/builtInScenarios.ts";
import { chooseFromMainMenu, clock, headline, seekAndWait, viewSwitcher } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

const FIRST_STEP = /^c1 sends €158\.90 to r1/;

const button = (page: Page, name: string): Locator => page.getByRole("button", { name, exact: true });
const diagram = (page: Page): Locator => page.getByRole("region", { name: "Message diagram", exact: true });

async function startFigure(page: Page, title: string): Promise<void> {
  await page.keyboard.press("l");
  await page.getByRole("tab", { name: /^Figures/ }).click();
  await page.getByRole("button", { name: `Start: ${title}` }).click();
}

test("a figure's address opens it at its first step, where the user can change the mode and start again", async ({
  page,
}) => {
  await page.goto("./?scenario=figure-followers");
  await expect(headline(page)).toHaveText(FIRST_STEP);
  await expect(diagram(page)).toBeVisible();
  await button(page, "Synchronous and asynchronous followers").click();
  await expect(page.getByRole("complementary", { name: "Scenario" })).toContainText("Compare with DDIA, chapter 5");
  await expectAccessible(page, "a figure with its description");
  await button(page, "Asynchronous").click();
  await button(page, "Next step").click();
  await expect(headline(page)).toHaveText(/acknowledges it at once/);
  await chooseFromMainMenu(page, /^Run/, /^Restart/);
  await expect(headline(page)).toHaveText(FIRST_STEP);
  await expect(button(page, "Quorum")).toHaveAttribute("aria-pressed", "true");
});

test("each figure from the catalogue brings its own view, and Undo brings back the earlier view", async ({
  visit: page,
}) => {
  await startFigure(page, "Read repair");
  await expect(headline(page)).toHaveText(FIRST_STEP);
  await expect(diagram(page)).toBeVisible();
  await startFigure(page, "Raft’s Figure 7");
  await expect(button(page, "Who can win?")).toBeVisible();
  await expect(viewSwitcher(page)).toContainText("Logs");
  await expect(button(page, "Write price")).toHaveCount(0);
  await expect(clock(page)).toHaveText("0.000 s");
  await button(page, "Undo").click();
  await expect(diagram(page)).toBeVisible();
});

test("a user who chooses a candidate in Figure 7 replaces the script's election", async ({ page }) => {
  await page.goto("./?scenario=figure-raft-7");
  await button(page, "Time out r5").click();
  await expect(page.getByText("r5 has timed out, and asks for votes.").first()).toBeVisible();
  await seekAndWait(page, 0.5);
  await expect(page.getByText("r5 was elected leader of term 8.").first()).toBeVisible();
});

test("Start again replays a figure's own elections", async ({ page }) => {
  await page.goto("./?scenario=figure-raft-8e");
  await expect(button(page, "Who can win?")).toBeVisible();
  await seekAndWait(page, 0.19);
  await button(page, "Start again").click();
  await expect(clock(page)).toHaveText("0.000 s");
  await seekAndWait(page, 0.6);
  await expect(page.getByText("r5 did not win the election for term 5.").first()).toBeVisible();
});

test("the column heads of a scrolled diagram show the present, and a phone returns to it from Settings", async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto("./?scenario=figure-read-repair");
  const heads = diagram(page).locator(".spacetime-heads");
  await expect(heads).toContainText("down");
  for (let step = 0; step < 9; step++) await button(page, "Next step").click();
  await expect(headline(page)).toHaveText(/^r3 answers r2/);
  await expect(heads).not.toContainText("down");
  await chooseFromMainMenu(page, /^Cluster/, /^Settings/);
  await expect(diagram(page)).toHaveCount(0);
  await button(page, "Close the panel").click();
  await expect(diagram(page)).toBeVisible();
  await expect(headline(page)).toHaveText(/^r3 answers r2/);
});

test("Escape closes an answer to Why? before the diagram that it was asked in", async ({ page }) => {
  await page.goto("./?scenario=figure-read-your-writes");
  await expect(headline(page)).toHaveText(FIRST_STEP);
  await seekAndWait(page, 1.06);
  await page.getByRole("button", { name: /^Why\? c1 read/ }).click();
  const answer = page.getByText(/^c1's read was stale because/);
  await expect(answer.first()).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(answer).toHaveCount(0);
  await expect(diagram(page)).toBeVisible();
});

test("the answer to Why? about a read shows that read, although the diagram is wider than its frame", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto("./?scenario=figure-linearizability&present=1");
  await expect(headline(page)).toHaveText(FIRST_STEP);
  await seekAndWait(page, 2);
  await page.getByRole("button", { name: /1 anomaly/ }).click();
  await page.getByRole("button", { name: /^Why\?/ }).click();
  await expect(page.getByText(/^c3's read violated/)).toBeVisible();
  await expect(
    diagram(page)
      .locator(".spacetime-body > svg")
      .getByText(/linearizable/),
  ).toBeInViewport({ ratio: 0.99 });
});

test("a sharded scenario opens the shard of the item that it follows, also on a phone", async ({ page }) => {
  const view = { at: "1s", paused: true, picture: "spacetime", item: "p-043" };
  const file = {
    ...readBuiltInFile("figure-followers"),
    view,
    cluster: {},
    network: {},
    shards: { count: 4, machines: 4 },
  };
  await page.route("**/sharded.json", (route) => route.fulfill({ json: file }));
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("./?scenario=sharded.json");
  await expect(headline(page)).toHaveText(/^c1 sends €158\.90 to m\d/);
  await expect(diagram(page)).toContainText("write €158.90");
});

test("an embedded figure steps through its diagram", async ({ page }) => {
  await page.setViewportSize({ width: 800, height: 450 });
  await page.goto("./?scenario=figure-read-your-writes&embed=1");
  const caption = page.getByRole("region", { name: "What happens" }).getByRole("heading");
  await expect(caption).toHaveText(FIRST_STEP);
  await expect(diagram(page)).toBeInViewport({ ratio: 0.99 });
  await button(page, "Next step").click();
  await expect(caption).toHaveText(/^r1 stores/);
});

for (const name of figureNames) {
  test(`${name} opens paused on a phone`, { tag: "@long" }, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto(`./?scenario=${name}`);
    await expect(page.getByText(name.includes("raft") ? /There is no leader/ : FIRST_STEP).first()).toBeVisible();
    await expect(button(page, "Next step")).toBeInViewport({ ratio: 0.99 });
    await expect(button(page, "Play").first()).toBeVisible();
  });
}
