// Counts the animation frames and worker messages of a paused page, and checks that each kind of input wakes it.

import type { Page } from "@playwright/test";
import {
  chooseReplicaAction,
  chooseView,
  clock,
  goTo,
  openPaused,
  pause,
  play,
  replica,
  resetToDefaultRun,
  workerOf,
} from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

interface Activity {
  frames: number;
  messages: number;
}

declare global {
  interface Window {
    /** Counts what the page does during `count` animation frames, which are not counted themselves. */
    countActivity(count: number): Promise<Activity>;
  }
}

/** The fixtures allow ten frames a second, so this is longer than two periods of the autosave and of every poll. */
const OBSERVED_FRAMES = 20;

function installCounters(): void {
  const activity: Activity = { frames: 0, messages: 0 };
  const counting = <Call extends (...given: never[]) => unknown>(call: Call, what: keyof Activity): Call =>
    new Proxy(call, {
      apply: (target, self, given) => {
        activity[what] += 1;
        return Reflect.apply(target, self, given);
      },
    });
  const requestUncounted = window.requestAnimationFrame.bind(window);
  window.requestAnimationFrame = counting(window.requestAnimationFrame, "frames");
  MessagePort.prototype.postMessage = counting(MessagePort.prototype.postMessage, "messages");
  Worker.prototype.postMessage = counting(Worker.prototype.postMessage, "messages");
  window.countActivity = async (count) => {
    const before = { ...activity };
    for (let frame = 0; frame < count; frame += 1) await new Promise(requestUncounted);
    return { frames: activity.frames - before.frames, messages: activity.messages - before.messages };
  };
}

function countActivity(page: Page, frames = OBSERVED_FRAMES): Promise<Activity> {
  return page.evaluate((count) => window.countActivity(count), frames);
}

async function expectIdle(page: Page): Promise<void> {
  await expect.poll(() => countActivity(page), { intervals: [0] }).toEqual({ frames: 0, messages: 0 });
}

/** The messages on the stage as an image. */
function readMessageCanvas(page: Page): Promise<string> {
  return page.locator(".stage-flights").evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());
}

test.beforeEach(async ({ page }) => {
  await page.addInitScript(installCounters);
});

test("a paused page requests no frames and sends no messages until it plays", async ({ page }) => {
  await openPaused(page);
  await expectIdle(page);
  await play(page);
  const playing = await countActivity(page, 5);
  expect(playing.frames).toBeGreaterThanOrEqual(4);
  expect(playing.messages).toBeGreaterThan(0);
  await pause(page);
  await expectIdle(page);
});

test("a step, a seek, a command and another run each wake the page", { tag: "@long" }, async ({ page }) => {
  await openPaused(page);
  await expectIdle(page);
  await goTo(page, "40.003");
  await expect(clock(page)).toHaveText("40.003 s");
  await expectIdle(page);
  await page.getByRole("button", { name: /^Step (one|forward)/ }).click();
  await expect(clock(page)).not.toHaveText("40.003 s");
  await expectIdle(page);
  await chooseReplicaAction(page, replica(page, "r2"), /^Kill/);
  await expect(replica(page, "r2")).toHaveAccessibleName(/down/);
  await expectIdle(page);
  await resetToDefaultRun(page);
  await expect(replica(page, "r2")).not.toHaveAccessibleName(/down/);
  await expectIdle(page);
});

test("a sleeping page follows the window, the theme and the pointer", { tag: "@long" }, async ({ page }) => {
  await openPaused(page);
  // A few messages are drawn as labels, so the canvas needs more of them.
  for (const name of ["r2", "r3", "r2", "r3"]) {
    await chooseReplicaAction(page, replica(page, name), "Time out now");
    await expect(page.getByRole("heading", { name: `${name} has timed out` })).toBeVisible();
  }
  await expectIdle(page);
  const large = await readMessageCanvas(page);
  await page.setViewportSize({ width: 1280, height: 720 });
  await expect.poll(() => readMessageCanvas(page)).not.toBe(large);
  await expectIdle(page);
  const light = await readMessageCanvas(page);
  await page.emulateMedia({ colorScheme: "dark" });
  await expect.poll(() => readMessageCanvas(page)).not.toBe(light);
  await expectIdle(page);
  await replica(page, "r2").hover();
  await expect(replica(page, "r2")).toHaveAttribute("data-open");
  await expectIdle(page);
  const box = await page.getByRole("slider", { name: "Playhead" }).boundingBox();
  if (box === null) throw new Error("The timeline is not on the page.");
  await page.mouse.move(box.x + box.width / 2, box.y + box.height - 5);
  await page.mouse.down();
  await expectIdle(page);
  const held = await clock(page).innerText();
  await page.mouse.move(box.x + box.width / 4, box.y + box.height - 5, { steps: 3 });
  await expect(clock(page)).not.toHaveText(held);
  await page.mouse.up();
  await expectIdle(page);
});

test("a sleeping page reports a failure of the simulation worker", { tag: "@long" }, async ({ page, mishaps }) => {
  await openPaused(page);
  const worker = await workerOf(page, "event loop");
  await expectIdle(page);
  await worker.evaluate(() => {
    setTimeout(() => {
      throw new Error("provoked in the worker");
    });
  });
  await expect(page.getByRole("alert")).toContainText("provoked in the worker");
  await expectIdle(page);
  expect(mishaps.every((mishap) => mishap.includes("provoked in the worker"))).toBe(true);
  mishaps.length = 0;
});

test("the message diagram and the map are idle once they are drawn", { tag: "@long" }, async ({ page }) => {
  await openPaused(page);
  await expectIdle(page);
  await chooseView(page, "Message diagram");
  await expect(page.getByRole("list", { name: "Steps" }).getByRole("button").last()).toBeVisible();
  await expectIdle(page);
  await chooseView(page, "Embedding map");
  await expect(page.getByRole("img", { name: /^Map of r3: [1-9]/ })).toBeVisible();
  await expectIdle(page);
});

test("Compare shows placeholders, draws its runs and is then idle", { tag: "@long" }, async ({ page }) => {
  await openPaused(page);
  await expectIdle(page);
  const placeholders = page.getByText("Computing this run…");
  const shown = page.waitForFunction(() => document.querySelectorAll(".compare-placeholder").length === 4);
  await chooseView(page, "Compare modes");
  await shown;
  await expect(page.locator(".compare-field:has([data-replica])")).toHaveCount(4);
  await expect(placeholders).toHaveCount(0);
  await expectIdle(page);
});

test("a lesson is idle at its question, also when it is presented", { tag: "@long" }, async ({ page }) => {
  await page.goto("./?lesson=far-copy");
  await expect(page.locator(".lesson[data-step]")).toBeVisible();
  await expectIdle(page);
  await page.keyboard.press("f");
  await expect(page.locator("html")).toHaveAttribute("data-presenter");
  await expectIdle(page);
});

test("an embedded page is idle while it is paused", { tag: "@long" }, async ({ page }) => {
  await page.goto("./?embed=1");
  await page.getByRole("button", { name: "Pause" }).click();
  await expect(page.getByRole("button", { name: "Play" })).toBeVisible();
  await expectIdle(page);
});
