// What-if values with real workers, changed by mouse, keyboard, touch and presenter keys.

import type { Locator, Page } from "@playwright/test";
import { replicaId } from "../../src/base/ids.ts";
import { seconds } from "../../src/base/units.ts";
import { defaultInputs } from "../../src/host/firstRun.ts";
import type { TimedCommand } from "../../src/model/protocol/commands.ts";
import { clusterButton, createPausedLink, skipAhead } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";
import { findLayoutProblems } from "./layoutProblems.ts";

const answer = (page: Page) => page.locator(".what-if-title");
const inSentence = (page: Page) => page.locator(".what-if .what-if-number");

/** Opens a lesson and advances to its first what-if question. */
async function openAtWhatIf(page: Page, name: string): Promise<void> {
  await page.goto(`./?lesson=${name}`);
  const onwards = page.getByRole("button", { name: /^(Next|Just watch)$/ });
  const way = page.getByRole("button", { name: /^Skip to the / });
  for (;;) {
    await expect(onwards.or(way)).toBeVisible();
    await skipAhead(page, "Enter");
    await expect(onwards).toBeVisible();
    if ((await page.locator(".lesson[data-step=answered]").count()) > 0) break;
    const before = await page.locator(".lesson-title").innerText();
    await onwards.click();
    await expect(page.locator(".lesson-narration")).not.toHaveText(before);
  }
  await expect(inSentence(page).first()).toBeVisible();
}

async function boxOf(number: Locator) {
  const box = await number.boundingBox();
  if (box === null) throw new Error("the number is not on the page");
  return { ...box, middle: [box.x + box.width / 2, box.y + box.height / 2] as const };
}

test("a value follows the mouse and keyboard without changing the lesson's run", async ({ page }) => {
  await openAtWhatIf(page, "far-copy");
  const copies = page.getByRole("slider", { name: "Write quorum" });
  await copies.press("ArrowRight");
  await expect(answer(page)).toHaveText("The client waits 184 ms (was 53 ms).");
  await expect(page.getByRole("img", { name: /Acknowledged after 184 ms/ })).toBeVisible();

  // The value beside r3 in the diagram is linked to the value in the sentence.
  const { middle, height } = await boxOf(page.locator(".message-diagram .what-if-number"));
  const place = await boxOf(inSentence(page).first());
  await page.mouse.move(...middle);
  await page.mouse.down();
  await page.mouse.move(middle[0] - 1.6 * height, middle[1], { steps: 4 });
  await expect(answer(page)).toHaveText("The client waits 104 ms (was 184 ms).");
  await expect(page.getByRole("img", { name: /Acknowledged after 104 ms/ })).toBeVisible();
  await page.mouse.up();
  expect(await boxOf(inSentence(page).first())).toEqual(place);
  await expect(page.getByRole("slider", { name: "One-way latency to r3" })).toHaveAttribute("aria-valuetext", "40 ms");
  await expectAccessible(page, "a number that was moved", { within: ".lesson" });

  await page.keyboard.press("Escape");
  await expect(page.getByRole("img", { name: /Acknowledged after 53 ms/ })).toBeVisible();
  await copies.press("Home");
  await expect(answer(page)).toHaveText("The client waits 28 ms (was 53 ms).");
  await page.keyboard.press("Enter");
  await expect(page.getByText("Try this:")).toBeVisible();
  await expect(page.locator("html")).not.toHaveAttribute("data-preview");
});

test("a lecturer changes values by keyboard, and the remote still advances the lesson", { tag: "@long" }, async ({
  page,
}) => {
  await openAtWhatIf(page, "far-copy");
  await page.keyboard.press("f");
  await expect(page.locator(".present .what-if")).toBeVisible();
  for (const key of ["n", ">"]) await page.keyboard.press(key);
  await expect(page.getByRole("heading", { level: 1, name: /184.ms \(was.53.ms\)/ })).toBeVisible();
  await inSentence(page).first().click();
  await page.keyboard.press("ArrowRight");
  await expect(page.locator(".present .what-if")).toHaveCount(0);
});

test("dialogs and menus act on the real run, and changing that run removes the what-if controls", {
  tag: "@long",
}, async ({ page }) => {
  await openAtWhatIf(page, "forty-orders");
  const root = page.locator("html");
  await page.keyboard.press("<");
  await expect(root).toHaveAttribute("data-preview");
  await page.keyboard.press("?");
  await expect(page.getByRole("dialog")).toContainText("Select the other number in the question");
  await expect(root).not.toHaveAttribute("data-preview");
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toHaveCount(0);

  for (const key of ["n", ">"]) await page.keyboard.press(key);
  await expect(answer(page)).toHaveText(/^Orders lost: 0 \(was.40\)/);
  await page.locator('.stage-replica[data-replica="3"]').press("Enter");
  await expect(root).not.toHaveAttribute("data-preview");
  await page.getByRole("menuitem", { name: /^Kill/ }).first().click();
  await expect(page.locator(".what-if")).toHaveCount(0);
});

test("during a story's preview, the cluster menu returns to the real run, also while presenting", {
  tag: "@long",
}, async ({ page }) => {
  const usual = defaultInputs();
  const config = { ...usual.config, cluster: { ...usual.config.cluster, initialLeader: replicaId(1) } };
  const commands: readonly TimedCommand[] = [{ at: seconds(1), command: { kind: "setMode", mode: "asynchronous" } }];
  await page.goto(`./#${createPausedLink({ ...usual, config, commands }, seconds(2))}`);
  for (const hasText of ["Isolate r1", "Heal the network"]) await page.locator(".steps-button", { hasText }).click();
  const root = page.locator("html");
  await expect(inSentence(page)).toBeVisible();
  await page.keyboard.press(">");
  await expect(root).toHaveAttribute("data-preview");
  await clusterButton(page).click();
  const menu = page.getByRole("dialog", { name: "Cluster" });
  await expect(menu).toBeVisible();
  await expect(page.getByRole("button", { name: /^Async/, pressed: true })).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(menu).toHaveCount(0);

  await page.keyboard.press("f");
  await expect(page.locator("[data-projector] .what-if")).toBeVisible();
  await page.keyboard.press(">");
  await expect(root).toHaveAttribute("data-preview");
  await expect(page.getByRole("button", { name: "Quorum", pressed: true })).toBeVisible();
  await clusterButton(page).click();
  await expect(root).not.toHaveAttribute("data-preview");
  await expect(page.getByRole("button", { name: /^Async/, pressed: true })).toBeVisible();
});

test("the what-if controls fit below a wrong guess in a short window", { tag: "@long" }, async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 625 });
  await openAtWhatIf(page, "forty-orders");
  await page.keyboard.press("b");
  await page.locator(".lesson-actions").getByRole("slider").press("End");
  await page.keyboard.press("Enter");
  await skipAhead(page, "Enter");
  await expect(page.getByText("Your guess: 40 orders")).toBeVisible();
  await expect(page.locator(".what-if-question")).toBeInViewport({ ratio: 1 });
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, reducedMotion: "reduce" });

  test("a value can be dragged by touch or stepped by tapping either end", { tag: "@long" }, async ({
    page,
    context,
  }) => {
    await openAtWhatIf(page, "one-write");
    const { x, middle, height } = await boxOf(inSentence(page));
    await page.touchscreen.tap(x + 10, middle[1]);
    await expect(answer(page)).toHaveText("The client waits 28 ms (was 78 ms).");
    const screen = await context.newCDPSession(page);
    const fingerAt = (by: number) => [{ x: middle[0] + by * height, y: middle[1] }];
    await screen.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: fingerAt(0) });
    for (const by of [0.5, 1, 1.6])
      await screen.send("Input.dispatchTouchEvent", { type: "touchMove", touchPoints: fingerAt(by) });
    await screen.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
    await expect(answer(page)).toHaveText("The client waits 184 ms (was 28 ms).");
    await expect(page.getByRole("img", { name: /Acknowledged after 184 ms/ })).toBeVisible();
  });
});

test("the maps of two replicas follow a what-if value", { tag: "@long" }, async ({ page }) => {
  await openAtWhatIf(page, "one-search-twice");
  const maps = page.locator(".app-stage");
  await expect(maps).toContainText("r2 finds 0 of the 5 best matches");
  await page.getByRole("slider", { name: "Candidates per search (ef)" }).press("End");
  await expect(answer(page)).toContainText("Differing answers: 0 (was 8).");
  await expect(maps).toContainText("r2 finds 5 of the 5 best matches");
  await page.getByRole("button", { name: "Back to the original run" }).click();
  await expect(maps).toContainText("r2 finds 0 of the 5 best matches");
});

const OTHERS = [
  "one-write",
  "cut-off-shop",
  "forty-orders",
  "write-meets-read",
  "other-continent",
  "seventh-machine",
  "nearest-shard",
];

for (const name of OTHERS) {
  test(`the view of “${name}” follows its what-if value and fits at every size`, { tag: "@long" }, async ({ page }) => {
    await openAtWhatIf(page, name);
    await page
      .locator(".what-if")
      .getByRole("slider")
      .first()
      .press(/^(cut|forty)/.test(name) ? "Home" : "End");
    await expect(page.locator("html")).toHaveAttribute("data-preview");
    await expect(answer(page)).toContainText("(was");
    for (const [width, height] of [
      [1920, 1080],
      [1280, 720],
      [390, 844],
    ] as const) {
      await page.setViewportSize({ width, height });
      await expect.poll(() => findLayoutProblems(page)).toEqual([]);
    }
  });
}
