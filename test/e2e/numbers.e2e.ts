// Numbers that are dragged, with real workers: by mouse, keys, finger and a lecturer's keys.
import type { Locator, Page } from "@playwright/test";
import { replicaId } from "../../src/base/ids.ts";
import { seconds } from "../../src/base/units.ts";
import { defaultInputs } from "../../src/host/firstRun.ts";
import type { TimedCommand } from "../../src/model/protocol/commands.ts";
import { skipAhead, stillLink } from "./app.ts";
import { axeFindsNothing } from "./axe.ts";
import { expect, test } from "./page.ts";
import { pageFaults } from "./pageFaults.ts";

const answer = (page: Page) => page.locator(".drag-title");
const inSentence = (page: Page) => page.locator(".drag .drag-number");

/** Opens a chapter, and goes on to its first numbers. */
async function openAtNumbers(page: Page, name: string): Promise<void> {
  await page.goto(`./?lesson=${name}`);
  const onwards = page.getByRole("button", { name: /^(Next|Just watch)$/ });
  const way = page.getByRole("button", { name: /^Skip to the / });
  for (;;) {
    await expect(onwards.or(way)).toBeVisible();
    await skipAhead(page, "Enter");
    await expect(onwards).toBeVisible();
    if ((await page.locator(".course[data-step=answered]").count()) > 0) break;
    const before = await page.locator(".course-title").innerText();
    await onwards.click();
    await expect(page.locator(".course-told")).not.toHaveText(before);
  }
  await expect(inSentence(page).first()).toBeVisible();
}

async function boxOf(number: Locator) {
  const box = await number.boundingBox();
  if (box === null) throw new Error("the number is not on the page");
  return { ...box, middle: [box.x + box.width / 2, box.y + box.height / 2] as const };
}

test("a number follows the mouse and the keys, and the lesson goes on as it was", async ({ page }) => {
  await openAtNumbers(page, "far-copy");
  const copies = page.getByRole("slider", { name: "Copies that “saved” waits for" });
  await copies.press("ArrowRight");
  await expect(answer(page)).toHaveText("The shop waits 184 ms (was 53 ms).");
  await expect(page.getByRole("img", { name: /“Saved” after 184 ms/ })).toBeVisible();

  // The number beside r3 in the picture is the one of the sentence.
  const { middle, height } = await boxOf(page.locator(".way-name .drag-number"));
  const place = await boxOf(inSentence(page).first());
  await page.mouse.move(...middle);
  await page.mouse.down();
  await page.mouse.move(middle[0] - 1.6 * height, middle[1], { steps: 4 });
  await expect(answer(page)).toHaveText("The shop waits 104 ms (was 184 ms).");
  await expect(page.getByRole("img", { name: /“Saved” after 104 ms/ })).toBeVisible();
  await page.mouse.up();
  expect(await boxOf(inSentence(page).first())).toEqual(place);
  await expect(page.getByRole("slider", { name: "Time of a message to r3" })).toHaveAttribute(
    "aria-valuetext",
    "40 ms",
  );
  await axeFindsNothing(page, "a number that was moved", { within: ".course" });

  await page.keyboard.press("Escape");
  await expect(page.getByRole("img", { name: /“Saved” after 53 ms/ })).toBeVisible();
  await copies.press("Home");
  await expect(answer(page)).toHaveText("The shop waits 28 ms (was 53 ms).");
  await page.keyboard.press("Enter");
  await expect(page.getByText("To try:")).toBeVisible();
  await expect(page.locator("html")).not.toHaveAttribute("data-preview");
});

test("a lecturer moves the numbers by keys, and a clicker still goes on", { tag: "@long" }, async ({ page }) => {
  await openAtNumbers(page, "far-copy");
  await page.keyboard.press("f");
  await expect(page.locator(".present .drag")).toBeVisible();
  for (const key of ["n", ">"]) await page.keyboard.press(key);
  await expect(page.getByRole("heading", { level: 1, name: /184.ms \(was.53.ms\)/ })).toBeVisible();
  await inSentence(page).first().click();
  await page.keyboard.press("ArrowRight");
  await expect(page.locator(".present .drag")).toHaveCount(0);
});

test("dialogs and menus are about the lesson's own run, and a change of it takes the numbers away", {
  tag: "@long",
}, async ({ page }) => {
  await openAtNumbers(page, "forty-orders");
  const root = page.locator("html");
  await page.keyboard.press("<");
  await expect(root).toHaveAttribute("data-preview");
  await page.keyboard.press("?");
  await expect(page.getByRole("dialog")).toContainText("Take the other number in the question");
  await expect(root).not.toHaveAttribute("data-preview");
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toHaveCount(0);

  for (const key of ["n", ">"]) await page.keyboard.press(key);
  await expect(answer(page)).toHaveText(/^Lost orders: 0 \(was.40\)/);
  await page.locator('.stage-replica[data-replica="3"]').press("Enter");
  await expect(root).not.toHaveAttribute("data-preview");
  await page.getByRole("menuitem", { name: /^Kill/ }).first().click();
  await expect(page.locator(".drag")).toHaveCount(0);
});

test("beside the number of a story, the buttons of a lecture and the list of kinds are about the open run", {
  tag: "@long",
}, async ({ page }) => {
  const usual = defaultInputs();
  const config = { ...usual.config, cluster: { ...usual.config.cluster, initialLeader: replicaId(1) } };
  const commands: readonly TimedCommand[] = [{ at: seconds(1), command: { kind: "setMode", mode: "asynchronous" } }];
  await page.goto(`./#${stillLink({ ...usual, config, commands }, seconds(2))}`);
  for (const hasText of ["Cut r1 off", "Heal the network"]) await page.locator(".steps-button", { hasText }).click();
  const root = page.locator("html");
  await expect(inSentence(page)).toBeVisible();
  await page.keyboard.press(">");
  await expect(root).toHaveAttribute("data-preview");
  await page.locator(".kind-open").click();
  await expect(page.getByRole("button", { name: /^Async/, pressed: true })).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.locator(".kind-list")).toHaveCount(0);

  await page.keyboard.press("f");
  await expect(page.locator(".present .drag")).toBeVisible();
  await page.keyboard.press(">");
  await expect(root).toHaveAttribute("data-preview");
  await expect(page.getByRole("group", { name: "What if" })).toContainText("“saved” after 1 of 3 copies");
});

test("a low window has room for the numbers under a wrong guess", { tag: "@long" }, async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 625 });
  await openAtNumbers(page, "forty-orders");
  await page.keyboard.press("b");
  await page.locator(".course-act").getByRole("slider").press("End");
  await page.keyboard.press("Enter");
  await skipAhead(page, "Enter");
  await expect(page.getByText("40 orders, your guess")).toBeVisible();
  await expect(page.locator(".drag-question")).toBeInViewport({ ratio: 1 });
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, reducedMotion: "reduce" });

  test("a finger drags a number, or taps one of its ends", { tag: "@long" }, async ({ page, context }) => {
    await openAtNumbers(page, "one-write");
    const { x, middle, height } = await boxOf(inSentence(page));
    await page.touchscreen.tap(x + 10, middle[1]);
    await expect(answer(page)).toHaveText("The shop waits 28 ms (was 78 ms).");
    const screen = await context.newCDPSession(page);
    const fingerAt = (by: number) => [{ x: middle[0] + by * height, y: middle[1] }];
    await screen.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: fingerAt(0) });
    for (const by of [0.5, 1, 1.6])
      await screen.send("Input.dispatchTouchEvent", { type: "touchMove", touchPoints: fingerAt(by) });
    await screen.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
    await expect(answer(page)).toHaveText("The shop waits 184 ms (was 28 ms).");
    await expect(page.getByRole("img", { name: /“Saved” after 184 ms/ })).toBeVisible();
  });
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
  test(`the picture of “${name}” follows its number, and has room in every window`, { tag: "@long" }, async ({
    page,
  }) => {
    await openAtNumbers(page, name);
    await page
      .locator(".drag")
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
      await expect.poll(() => pageFaults(page)).toEqual([]);
    }
  });
}
