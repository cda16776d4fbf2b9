// Puzzles in the built app: played by keyboard, mouse and touch, then saved, shared and presented.
import type { Page } from "@playwright/test";
import { isLongSuite } from "../support/cases.ts";
import { chooseReplicaAction, replica, skipAhead, verdict, waitForAutosave } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

const panel = (page: Page) => page.getByRole("region", { name: "Puzzle" });
const button = (page: Page, name: string) => panel(page).getByRole("button", { name });
const heading = (page: Page) => panel(page).getByRole("heading");
const moves = (page: Page) => panel(page).getByRole("list", { name: "Moves" });

/** Plays the run to its end and expects this outcome. */
async function runsTo(page: Page, outcome: string): Promise<void> {
  await button(page, "Let it run").click();
  await expect(heading(page)).toHaveText(outcome);
}

test("a puzzle is failed, retried and solved by keyboard, and the list remembers it", async ({ page }) => {
  await page.goto("./?scenario=two-leaders&solved=1");
  await expect(heading(page)).toBeFocused();
  await expect(panel(page)).toContainText("Your friend needed one move.");
  await expect(page.getByRole("button", { name: "Menu", exact: true })).toBeVisible();
  await expect(verdict(page)).toHaveCount(0);
  await page.keyboard.press("k");
  await expect(panel(page).getByRole("status").last()).toContainText("You have no moves left. The run is paused.");
  await page.keyboard.press("Enter");
  await expect(button(page, "Let it run")).toHaveCount(0);
  await skipAhead(page, "Enter");
  await expect(panel(page).getByRole("status").first()).toContainText(/Not yet.*took over.*Time with two leaders: 0 s/);
  await page.keyboard.press("Enter");
  await expect(moves(page)).toContainText("Your move");
  await page.keyboard.press("1");
  await page.keyboard.press("Enter");
  await page.getByRole("menuitem", { name: "Isolate" }).press("Enter");
  await expect(moves(page)).toContainText("Isolated r1");
  await button(page, "Let it run").press("Enter");
  await expect(button(page, "Let it run")).toHaveCount(0);
  // Playing to the end takes eight seconds, so only the long suite does that.
  await heading(page).focus();
  if (!isLongSuite) await skipAhead(page, "Enter");
  await expect(heading(page)).toHaveText("Solved in one move.");
  await expect(page.getByLabel("Link for a friend")).toHaveValue(/\?scenario=two-leaders&solved=1$/);
  await expectAccessible(page, "a solved puzzle");
  await page.keyboard.press("l");
  await expect(page.getByRole("listitem").filter({ hasText: "Create two leaders" })).toContainText(
    "Solved in one move",
  );
  await expect(page.getByRole("button", { name: "Start: Stop writes with one partition" })).toBeFocused();
});

test("a partition drawn with the mouse survives a reload and can be presented", { tag: "@long" }, async ({ page }) => {
  await page.goto("./?scenario=one-cut");
  const boxes = await Promise.all(["r1", "r2", "r3", "r4"].map((name) => replica(page, name).boundingBox()));
  const [a, b, c, d] = boxes.map((box) => ({
    x: (box?.x ?? 0) + (box?.width ?? 0) / 2,
    y: (box?.y ?? 0) + (box?.height ?? 0) / 2,
  }));
  if (!(a && b && c && d)) throw new Error("A replica is missing.");
  // The line runs through the middles of two opposite links, and a little beyond them.
  const along = (way: number) => {
    const at = (key: "x" | "y") => ((a[key] + d[key]) * (1 - way) + (b[key] + c[key]) * way) / 2;
    return [at("x"), at("y")] as const;
  };
  await page.mouse.move(...along(-0.25));
  await page.mouse.down();
  await page.mouse.move(...along(1.25), { steps: 6 });
  await page.mouse.up();
  await expect(button(page, "Undo this move")).toBeVisible();
  await waitForAutosave(page, 1);
  await page.reload();
  await expect(button(page, "Undo this move")).toBeVisible();
  await page.keyboard.press("f");
  await expect(button(page, "End the presentation")).toBeVisible();
  await expectAccessible(page, "a presented puzzle");
  await page.keyboard.press("PageDown");
  await expect(heading(page)).toHaveText("Solved in one move.");
  await page.keyboard.press("PageDown");
  await expect(heading(page)).toHaveText("Lose ten acknowledged writes");
  await expect(button(page, "End the presentation")).toBeVisible();
  await expect(replica(page, "r5")).toBeInViewport();

  // The dialog offers no presets, and a client follows its replica.
  await page.keyboard.press("c");
  await page.getByRole("button", { name: /^Asynchronous/, pressed: false }).click();
  await button(page, "Partition…").click();
  const dialog = page.getByRole("dialog", { name: "Partition the network" });
  await expect(dialog.getByRole("button", { name: "Halves" })).toHaveCount(0);
  await expect(dialog.getByRole("button", { name: "Partition the network" })).toBeDisabled();
  await dialog.getByRole("row", { name: /^r1/ }).getByRole("radio").nth(1).check();
  await dialog.getByRole("button", { name: "Partition the network" }).click();
  await runsTo(page, "Solved in two moves.");
});

test("settings solve an unsharded and a sharded puzzle", { tag: "@long" }, async ({ page }) => {
  await page.goto("./?scenario=find-the-shoe");
  await button(page, "Settings").click();
  await expect(page.getByLabel("Read policy")).toBeInViewport();
  await page.getByLabel("Read policy").selectOption("session");
  await expect(button(page, "Undo this move")).toBeVisible();
  await runsTo(page, "Solved in one move.");
  await button(page, "Next puzzle").click();
  await expect(heading(page)).toContainText("Survive a zone outage");
  await page.keyboard.press("c");
  await page.getByRole("button", { name: /^Synchronous Waits/ }).click();
  await expect(moves(page)).toContainText("synchronous");
  await runsTo(page, "Not yet.");
  await expect(panel(page)).toContainText("Writes now wait for every replica, even those that are down.");
  await button(page, "Try again").click();
  await expect(moves(page)).toContainText("click a machine or zone");
  await page.keyboard.press("c");
  await page.getByRole("button", { name: /^Quorum Waits/ }).click();
  await expect(moves(page)).toContainText("quorum");
  await runsTo(page, "Solved in one move.");
});

test("a puzzle from a file is played, and a friend gets it unsolved", { tag: "@long" }, async ({
  page,
  otherUserPage,
}) => {
  const file = {
    format: "replicascope-scenario",
    version: 1,
    cluster: { leader: "r1" },
    view: { at: "1s" },
    until: "2s",
  };
  const json = { ...file, goal: [{ leaderChanges: { min: 2 } }], moves: 2 };
  await page.route("**/files/mine.json", (route) => route.fulfill({ json }));
  await page.goto("./?scenario=files/mine.json");
  await chooseReplicaAction(page, replica(page, "r1"), "Kill");
  await runsTo(page, "Solved in one move.");
  await otherUserPage.goto(await page.getByLabel("Link for a friend").inputValue());
  await expect(panel(otherUserPage)).toContainText("Your friend needed one move.");
  await runsTo(otherUserPage, "Not yet.");
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test("a puzzle is solved by touch, with reduced motion", { tag: "@long" }, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: "reduce", colorScheme: "dark" });
    await page.goto("./?scenario=save-the-order");
    await button(page, "Hint").tap();
    await expectAccessible(page, "a puzzle on a phone");
    await replica(page, "r4").tap();
    await page.getByRole("menuitem", { name: "Kill" }).tap();
    await button(page, "Let it run").tap();
    await expect(heading(page)).toHaveText("Solved in one move.");
  });
});
