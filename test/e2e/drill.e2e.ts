// The failover drill in a real browser: workers, history, links, the keyboard and small screens.

import type { Locator, Page } from "@playwright/test";
import { runScenario } from "../../src/cli/headless.ts";
import { compileScenario } from "../../src/data/scenarios/scenario.ts";
import { describeColumn } from "../../src/drill/drillAssumptions.ts";
import { drillLinkFragment } from "../../src/drill/drillLink.ts";
import { planDrill } from "../../src/drill/drillPlan.ts";
import { describeCell } from "../../src/drill/drillText.ts";
import type { DrillCluster } from "../../src/drill/drillTypes.ts";
import { FAILURES } from "../../src/drill/failureTable.ts";
import { runDrill } from "../../src/drill/runDrill.ts";
import { runTrial } from "../../src/drill/runTrial.ts";
import { describeSearches } from "../../src/drill/searches/searchText.ts";
import { chooseFromMainMenu, goTo, leader, pause, runHash } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

const ASYNC: DrillCluster = { name: "Ours", setup: { cluster: { mode: "async" } } };

const table = (page: Page): Locator => page.getByRole("table", { name: "Failover drill" });
const result = (page: Page, failure: string): Locator => table(page).getByRole("button", { name: failure }).first();
const notes = (page: Page): Locator => page.locator(".drill-notes");
const detail = (page: Page): Locator => page.locator(".drill-detail");
const watch = (page: Page): Locator => detail(page).getByRole("button", { name: "Watch", exact: true });
const runCard = (page: Page): Locator => page.getByRole("region", { name: "Run from the failover drill" });

async function expectDetailBeside(page: Page, cell: Locator): Promise<void> {
  const [left, right] = [await cell.boundingBox(), await detail(page).boundingBox()];
  expect(right?.x).toBeGreaterThanOrEqual((left?.x ?? 0) + (left?.width ?? 0) - 1);
}

test("a newcomer tests a sharded cluster, watches a zone outage and copies the table, by keyboard", {
  tag: "@long",
}, async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto("./");
  const entry = page.getByRole("button", { name: "Test my cluster" });
  await expect(entry).toHaveText("Test my cluster");
  await entry.press("Enter");
  await page.getByRole("combobox", { name: "Database or mode" }).pressSequentially("OpenS");
  await page.getByRole("textbox", { name: "Shards", exact: true }).fill("3");
  await page.getByRole("textbox", { name: "Zones" }).fill("2");
  await page.getByRole("textbox", { name: "Nodes" }).fill("4");
  await page.keyboard.press("Enter");
  await expect(table(page)).toContainText("3 shards with 2 copies each");
  await expect(page.getByRole("heading", { level: 2 })).toBeFocused();
  const outage = result(page, "A zone goes down");
  await expect(outage).toContainText(/\d s/);
  await page.getByRole("button", { name: "Cancel" }).press("Enter");
  await page.getByText("How the simulation differs").press("Enter");
  await expect(notes(page).getByRole("list")).toHaveCount(2);
  await expectAccessible(page, "a provisional table");

  await outage.press("Enter");
  await expect(detail(page)).toContainText("follower_check.timeout");
  await page.keyboard.press("Tab");
  await expect(watch(page)).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(runCard(page)).toContainText("writes stop for up to");
  await expectAccessible(page, "the run's card", { within: ".drill-run" });
  await page.keyboard.press("Escape");
  await expect(watch(page)).toBeFocused();
  await page.getByRole("button", { name: "Copy as Markdown" }).press("Enter");
  await expect(page.getByText("Copied the Markdown.")).toBeAttached();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/\| A zone goes down \| .*\d s/);
});

test("a link gives the figures and runs that Node computes, and survives Back and a reload", async ({ page }) => {
  await page.goto(`./#${drillLinkFragment([{ ...ASYNC, search: { includesDiskLoss: false } }])}`);
  const { columns } = await runDrill(planDrill([ASYNC]), { run: async (task) => runTrial(task) });
  await expect(page.getByText("The drill is complete")).toBeAttached();
  for (const column of columns) {
    for (const text of describeColumn(column, columns).assumptions) await expect(notes(page)).toContainText(text);
    for (const cell of column.cells) {
      const { main, lost = "", brief } = describeCell(cell, column);
      const searches = "result" in cell ? describeSearches(cell.result).main : "";
      const row = table(page).getByRole("row", { name: FAILURES[cell.id].name.title });
      for (const text of [brief?.main ?? main, lost, searches, ...(brief?.notes ?? [])])
        await expect(row).toContainText(text);
    }
  }
  await expect(result(page, "Watch the lost write")).toBeVisible();
  const remedy = page.getByRole("region", { name: "The worst result, and what to change" });
  await expect(remedy.getByRole("heading", { name: "Set mode to quorum" })).toBeInViewport();
  await expectAccessible(page, "a complete table", { inBothThemes: true });

  const isolated = result(page, "The leader is isolated");
  await isolated.click();
  await expectDetailBeside(page, isolated);
  await expectAccessible(page, "a cell's details");
  await watch(page).click();
  await expect(runCard(page)).toBeVisible();
  const cell = columns[0]?.cells.find(({ id }) => id === "leader-isolated");
  const compiled = cell?.status === "complete" ? compileScenario(cell.result.worst.scenario) : undefined;
  if (compiled?.ok !== true) throw new Error("The cell has no valid scenario.");
  const { report } = runScenario(compiled.value);
  await pause(page);
  await goTo(page, `${compiled.value.until} us`);
  await expect.poll(() => runHash(page)).toBe(report.runHash);
  // Reading the hash expanded the timeline, which closes first.
  await page.goBack();
  await expect(page.getByRole("button", { name: "Timeline", exact: true })).toHaveAttribute("aria-expanded", "false");
  await page.goBack();
  await expect(watch(page)).toBeFocused();
  await page.reload();
  await expect(table(page).getByRole("columnheader")).toHaveText("Ours");
  await expect(isolated).toHaveAttribute("aria-expanded", "true");
  await watch(page).click();
  await expect(runCard(page)).toBeVisible();
  await page.reload();
  await expect(table(page).getByRole("columnheader")).toHaveText("Ours");
  await expect(page).toHaveURL(/view=drill/);
  await page.goBack();
  await expect(leader(page)).toBeVisible();
  await expect(table(page)).toBeHidden();
});

test("a phone shows where the controller runs, which client is assumed, and a quick restart", { tag: "@long" }, async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const clusters: readonly DrillCluster[] = [
    { name: "Shared", setup: { cluster: { replicas: 3, controller: { members: "shared" } } } },
    { name: "Separate", setup: { cluster: { controller: { client: "sticky" } } } },
    ASYNC,
  ];
  await page.goto(`./#${drillLinkFragment(clusters)}`);
  await expect(result(page, "The leader is isolated")).toBeInViewport();
  await notes(page).getByText("Assumptions and limits").click();
  for (const text of ["runs on the data machines", "assumed to run on separate machines", "stay with a silent leader"])
    await expect(notes(page).getByText(text)).toBeVisible();
  await result(page, "The leader freezes").click();
  await expect(detail(page)).toContainText("if its machine leads the controller");
  const spills = (cells: readonly Element[]) => cells.some((cell) => cell.scrollWidth > cell.clientWidth);
  expect(await table(page).locator("td").evaluateAll(spills)).toBe(false);
  await result(page, "The leader restarts at once").click();
  await watch(page).click();
  await expect(runCard(page)).toContainText("The leader restarts at once");
});

test("a phone opens the drill from the menu, and shows three pasted clusters without scrolling sideways", {
  tag: "@long",
}, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("./");
  await chooseFromMainMenu(page, "Test my cluster");
  await page.getByRole("button", { name: "Run the drill" }).click();
  const findOverflow = () =>
    page
      .locator(".drill *")
      .evaluateAll((parts) =>
        parts.filter((part) => part.getBoundingClientRect().right > innerWidth).map((part) => part.className),
      );
  await expect(result(page, "Rolling restart")).toBeVisible();
  expect(await findOverflow()).toEqual([]);

  const clusters = ["A", "B", "W".repeat(40)].map((name) => ({ ...ASYNC, name }));
  await page.goto(`./#${drillLinkFragment(clusters)}`);
  await expect(table(page).getByRole("button", { name: "The leader is isolated" })).toHaveCount(3);
  expect(await findOverflow()).toEqual([]);
  await expect(page.getByText("The drill is complete")).toBeAttached();
  await result(page, "The leader is isolated").click();
  await expect(page.getByText(/changes that were tried$/)).toBeVisible();
  expect(await findOverflow()).toEqual([]);
  await expectAccessible(page, "three clusters on a phone");
});

for (const colorScheme of ["light", "dark"] as const)
  test(`the keyboard takes a suggestion into a column, in the ${colorScheme} theme`, { tag: "@long" }, async ({
    page,
  }) => {
    await page.setViewportSize({ width: 1366, height: 768 });
    await page.emulateMedia({ colorScheme });
    await page.goto(`./#${drillLinkFragment([ASYNC])}`);
    const isolated = table(page).getByRole("button", { name: "The leader is isolated" });
    await isolated.press("Enter");
    await expect(page.getByText(/changes that were tried$/)).toBeVisible();
    await expectDetailBeside(page, isolated);
    await expectAccessible(page, "the details beside the table");
    const button = (name: string): Locator => detail(page).getByRole("button", { name }).first();
    for (const control of [
      button("Watch"),
      button("Close the details"),
      page.getByText(/^Why searches/),
      button("Add as a column"),
    ]) {
      await page.keyboard.press("Tab");
      await expect(control).toBeFocused();
    }
    await page.keyboard.press("Enter");
    await expect(isolated.nth(1)).toBeFocused();
    await expect(page.getByText("The drill is complete")).toBeAttached();
    await expect(isolated).toContainText([/\d lost/, /^(?!.*lost).*Writes: /]);
    await expectAccessible(page, "the details beside two clusters");
  });

for (const shards of [undefined, { count: 2, machines: 3 }])
  test(`Watch stops at a wrong answer ${shards ? "in a shard" : "of a replica"}`, { tag: "@long" }, async ({
    page,
  }) => {
    const cluster = { preset: "weaviate", replicas: 3, leaderless: { antiEntropy: false } } as const;
    await page.goto(`./#${drillLinkFragment([{ name: "Ours", setup: { cluster, ...(shards && { shards }) } }])}`);
    const cell = result(page, "A machine and its disk die");
    await expect(cell).toContainText("Stay wrong");
    await cell.click();
    await expect(detail(page)).toContainText("asyncEnabled");
    await expectAccessible(page, "the details of wrong searches");
    await watch(page).click();
    const story = page.getByRole("region", { name: "What happens" });
    await expect(story).toContainText(/[rm]\d gives a wrong answer\.It silently leaves out “/);
    const [, member = "", item = ""] = /([rm]\d) gives.*“(.*)”/s.exec(await story.innerText()) ?? [];
    await expect(page.getByRole("tab", { name: member, selected: true })).toBeVisible();
    const first = page.getByRole("list", { name: "Results" }).getByRole("listitem").first();
    await expect(first).toContainText(`${item} similarity would be 1.00 missing here`);
    await expectAccessible(page, "a wrong answer");
    await page.getByRole("tab", { name: "correct" }).first().click();
    await expect(first).not.toContainText("missing here");
    await expect(first).toContainText(item);
    await expect(runCard(page)).toContainText("In this run");
    await page.getByRole("button", { name: "Back to the table" }).click();
    await expect(watch(page)).toBeFocused();
  });
