// Brings each view into the state in which the manual shows it.

import { expect, type Page } from "@playwright/test";
import {
  chooseFromMainMenu,
  chooseReplicaAction,
  chooseView,
  dismiss,
  openPaused,
  partitionNetwork,
  replica,
  seekAndWait,
} from "../e2e/appDriver.ts";

async function seekDiagram(page: Page, instant: number): Promise<void> {
  await seekAndWait(page, instant);
  await expect(page.locator(".app-stage [aria-busy=true]")).toHaveCount(0);
}

async function showPartitionIn(page: Page, title: string): Promise<void> {
  await openPaused(page, "./");
  await partitionNetwork(page, "Leader and its clients");
  await chooseView(page, title);
  await expect(page.getByRole("group", { name: "Compact cluster" })).toBeVisible();
  await seekDiagram(page, 7);
}

async function startExample(page: Page, title: string): Promise<void> {
  await openPaused(page, "./");
  await chooseFromMainMenu(page, "Run", `Example run: ${title}`);
  await dismiss(page, "It is an example run");
}

async function chooseMode(page: Page, digit: string): Promise<void> {
  await openPaused(page, "./");
  await page.keyboard.press("c");
  await page.keyboard.press(digit);
  await dismiss(page, "is kept as");
}

export const showLogs = (page: Page): Promise<void> => showPartitionIn(page, "Logs");

export async function showHistory(page: Page): Promise<void> {
  await showPartitionIn(page, "History");
  const diagram = page.getByRole("region", { name: "History of a product" });
  await diagram.getByRole("button", { name: "Write, read or choose a product" }).click();
  const panel = page.getByRole("region", { name: "Write panel" });
  await panel.getByLabel("Product").selectOption("p-082");
  const steps = [
    ["c2", "Write price"],
    ["c3", "Read"],
    ["c1", "Read"],
  ] as const;
  for (const [index, [client, name]] of steps.entries()) {
    await panel.getByRole("button", { name: client }).click();
    await panel.getByRole("button", { name, exact: true }).click();
    await seekDiagram(page, 7.2 + index * 0.2);
  }
  await panel.getByRole("button", { name: "Close the panel" }).click();
  await expect(diagram.getByRole("slider", { name: /c1 reads €/ })).toBeVisible();
}

export async function showSpacetime(page: Page): Promise<void> {
  await openPaused(page, "./");
  await page.keyboard.press("k");
  await expect(replica(page, "r1", "down")).toBeVisible();
  await chooseView(page, "Message diagram");
  await seekDiagram(page, 5.18);
  await expect(
    page.getByRole("region", { name: "Message diagram", exact: true }).getByText("no-op").first(),
  ).toBeAttached();
}

export async function showMap(page: Page): Promise<void> {
  await showPartitionIn(page, "Embedding map");
  await seekDiagram(page, 15);
  await expect(page.getByText(/nearest/).first()).toBeVisible();
}

export async function showLoad(page: Page): Promise<void> {
  await startExample(page, "Rush hour");
  await seekDiagram(page, 10);
  await page.getByRole("button", { name: "Kill r3" }).click();
  await expect(page.getByRole("button", { name: "Restart r3" })).toBeVisible();
  await seekDiagram(page, 25);
  await expect(page.getByRole("heading", { name: /searches are failing/ })).toBeVisible();
}

export async function showBackups(page: Page): Promise<void> {
  await startExample(page, "A bad import");
  await seekDiagram(page, 32);
  await page.getByRole("button", { name: "Delete all tents" }).click();
  await expect(page.getByRole("slider", { name: "Restore point" })).toBeVisible();
  await seekDiagram(page, 45);
}

export async function showShardGrid(page: Page): Promise<void> {
  await chooseMode(page, "5");
  const grid = page.getByRole("table", { name: /^Rows are shards/ });
  await chooseReplicaAction(page, grid.getByRole("button", { name: /^m4/ }), /^Kill/);
  await expect(grid.getByRole("columnheader", { name: /^m4 down/ })).toBeVisible();
  await seekAndWait(page, 8);
}

export async function showRing(page: Page): Promise<void> {
  await chooseMode(page, "5");
  await page.keyboard.press("c");
  await page.getByRole("button", { name: "Consistent hashing" }).click();
  await page.keyboard.press("Escape");
  await dismiss(page, "is kept as");
  await chooseView(page, "Hash ring");
  await expect(page.getByRole("table", { name: "Shards on each machine" })).toBeVisible();
}

export async function showConflicts(page: Page): Promise<void> {
  await chooseMode(page, "4");
  await chooseView(page, "Conflict resolution");
  await page.getByRole("button", { name: "Create a write conflict" }).click();
  await dismiss(page, "The same shoe");
  await seekAndWait(page, 15);
  await chooseView(page, "Conflict resolution");
  await expect(
    page
      .getByRole("region", { name: "Conflict resolution" })
      .getByText(/Last write wins/i)
      .first(),
  ).toBeVisible();
}

export async function showTwoSearches(page: Page): Promise<void> {
  await page.goto("./?lesson=one-search-twice");
  await page.getByRole("button", { name: "1 to 9" }).click();
  await expect(page.getByText("r2 finds 0 of the 5 best matches")).toBeVisible();
}
