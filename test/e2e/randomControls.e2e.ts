// Uses randomly chosen controls, as a user who tries everything would. The choices are seeded, but a playing run offers
// different controls on a faster machine, so a failure lists the controls that led to it.
// Set REPLICASCOPE_WALK_SEED to take another walk.
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { Page } from "@playwright/test";
import { assertDefined } from "../../src/base/assert.ts";
import { type RngState, randomIntBelow, rngStream, StreamKind } from "../../src/base/rng.ts";
import { SINGLE_ATTEMPT } from "../support/timeouts.ts";
import { chooseFromMainMenu, disableFullscreen, openPaused, resize } from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";
import { findOverlaps, listVisibleControls, type VisibleControl } from "./visibleControls.ts";

const SEED = Number(process.env.REPLICASCOPE_WALK_SEED ?? 1);
const STEPS = 300;
/** The walk returns to the cluster this often, so that it does not spend all its steps in one lesson or dialog. */
const STEPS_PER_ROUND = 30;
/** More than the layers that can be open at once. */
const MAX_ESCAPES = 20;
const TEXTS = ["2", "5", "0", "warm jacket"];
const ROOT = fileURLToPath(new URL("../..", import.meta.url));

function pick<T>(rng: RngState, choices: readonly T[]): T {
  return assertDefined(choices[randomIntBelow(rng, choices.length)], "a choice");
}

function isUsable({ point, isDisabled, leavesPage }: VisibleControl): boolean {
  return point !== undefined && !isDisabled && !leavesPage;
}

async function waitForFrame(page: Page): Promise<void> {
  await page.evaluate(() => new Promise(requestAnimationFrame));
}

function findProblems(controls: readonly VisibleControl[]): readonly string[] {
  return [...findOverlaps(controls), ...(controls.some(isUsable) ? [] : ["no usable control"])];
}

/** Fails on a problem that outlasts loading and transitions. */
async function waitForUsableControls(page: Page): Promise<readonly VisibleControl[]> {
  let controls: readonly VisibleControl[] = [];
  await waitForFrame(page);
  await expect
    .poll(async () => {
      controls = await listVisibleControls(page);
      return findProblems(controls);
    })
    .toEqual([]);
  return controls.filter(isUsable);
}

/** Clicks a control. In a list it then chooses a neighbouring option, and in a field it enters a text. */
async function operate(page: Page, rng: RngState, { point }: VisibleControl): Promise<void> {
  const { x, y } = assertDefined(point, "a point on the control");
  const [text, arrow] = [pick(rng, TEXTS), pick(rng, ["ArrowUp", "ArrowDown"])];
  const type = await page.evaluate(
    (at) => {
      const target = document.elementFromPoint(at.x, at.y);
      if (target instanceof HTMLSelectElement) target.focus();
      return target !== null && "type" in target ? String(target.type) : "";
    },
    { x, y },
  );
  if (type === "select-one") return await page.keyboard.press(arrow);
  await page.mouse.click(x, y);
  if (!["text", "number", "search", "textarea"].includes(type)) return;
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.insertText(text);
  await page.keyboard.press("Enter");
}

/** Returns false in a dead end, where Escape does not lead back to a cluster in free play. */
async function escapeToCluster(page: Page): Promise<boolean> {
  const cluster = page.locator(".app-stage > :is(.stage, .shards)");
  const layers = page.locator(
    "[role=dialog], [role=alertdialog], [role=menu], .app-side, .lesson, [data-presenter] .app, [data-projector] .app",
  );
  for (let presses = 0; presses < MAX_ESCAPES; presses += 1) {
    await page.keyboard.press("Escape");
    await waitForFrame(page);
    if ((await layers.filter({ visible: true }).count()) === 0 && (await cluster.isVisible())) return true;
  }
  return false;
}

/** Leaves the run paused. */
async function expectClockToRun(page: Page, limit?: typeof SINGLE_ATTEMPT): Promise<void> {
  const play = page.getByRole("button", { name: "Play", exact: true });
  const pause = page.getByRole("button", { name: "Pause", exact: true });
  const clock = page.getByRole("timer", { name: "Virtual time", includeHidden: true });
  const cancel = page.getByRole("region", { name: "Computing a run" }).getByRole("button", { name: "Cancel" });
  const before = await clock.textContent();
  await expect(async () => {
    // The walk may have asked for an hour of simulated time.
    if (await cancel.isVisible()) await cancel.click(SINGLE_ATTEMPT);
    if (await play.isVisible()) await play.click();
    expect(await clock.textContent()).not.toBe(before);
  }).toPass(limit);
  if (await pause.isVisible()) await pause.click();
}

async function exportRun(page: Page): Promise<{ readonly path: string; readonly hash: string }> {
  await chooseFromMainMenu(page, /^Commands/);
  await page.getByRole("dialog").getByRole("combobox").fill("Share");
  await page.getByRole("option", { name: /^Share/ }).click();
  await page.getByText("Terminal commands and run hash").click();
  const text = await page
    .getByRole("dialog")
    .filter({ hasText: /Run hash [0-9a-f]{16}/ })
    .innerText();
  const downloading = page.waitForEvent("download");
  await page.getByRole("button", { name: "File (JSON)" }).click();
  const path = await (await downloading).path();
  await page.keyboard.press("Escape");
  return { path, hash: assertDefined(/Run hash ([0-9a-f]{16})/.exec(text)?.[1], "a run hash") };
}

function expectCommandLineHash(path: string, runHash: string): void {
  const sim = ["--import", "tsx", "src/cli/sim.ts", path];
  // The exit code is not checked, because the walk may have switched off a safety rule.
  const { stdout, stderr } = spawnSync(process.execPath, sim, { cwd: ROOT, encoding: "utf8" });
  expect(JSON.parse(stdout || "{}"), stderr).toMatchObject({ runHash });
}

for (const viewport of [
  { width: 1366, height: 768 },
  { width: 390, height: 844 },
]) {
  test(`${STEPS} random controls break nothing at ${viewport.width}x${viewport.height}`, { tag: "@long" }, async ({
    page,
    context,
    baseURL,
    mishaps,
  }) => {
    const rng = rngStream(SEED, StreamKind.faults, viewport.width);
    const used: string[] = [];
    await context.route(
      ({ origin }) => `${origin}/` !== baseURL,
      (route) => route.abort(),
    );
    page.on("popup", (popup) => void popup.close());
    // A listener keeps the system's file dialog from opening.
    page.on("filechooser", () => undefined);
    await disableFullscreen(page);
    await openPaused(page, "./");
    await resize(page, viewport.width, viewport.height);
    try {
      while (used.length < STEPS) {
        let controls = await waitForUsableControls(page);
        for (let step = 0; step < STEPS_PER_ROUND; step += 1) {
          // Preferring untried controls takes the walk into panels and menus.
          const untried = controls.filter(({ name, isFigure }) => !isFigure && !used.includes(name));
          const control = pick(rng, [...controls, ...untried, ...untried, ...untried]);
          used.push(control.name);
          await operate(page, rng, control);
          controls = await waitForUsableControls(page);
          expect(mishaps).toEqual([]);
        }
        expect(await escapeToCluster(page), "Escape leads back to the cluster").toBe(true);
        await expectClockToRun(page);
        const { path, hash } = await exportRun(page);
        expectCommandLineHash(path, hash);
      }
    } finally {
      const path = test.info().outputPath("controls.txt");
      writeFileSync(path, used.join("\n"));
      await test.info().attach("controls used", { path });
    }
  });
}

test.describe("the walk notices", () => {
  test("overlapping controls, unless one is in a popup or scrolled away", async ({ page }) => {
    await page.setContent(`
      <div style="height: 20px; overflow: auto"><button style="margin-top: 20px">Scrolled</button></div>
      <button>One</button><button style="margin-left: -20px">Two</button>
      <div role="menu" style="margin-top: -10px"><button>Item</button></div>`);
    expect(findProblems(await listVisibleControls(page))).toEqual(["“One” overlaps “Two”"]);
  });

  test("a page whose controls are all disabled, covered or links to elsewhere", async ({ page }) => {
    await page.setContent(`
      <button disabled>Disabled</button> <a href="manual/">Manual</a>
      <p style="position: relative"><button>Covered</button><span style="position: absolute; inset: 0"></span></p>`);
    expect(findProblems(await listVisibleControls(page))).toEqual(["no usable control"]);
  });

  test("a dialog that Escape does not close", async ({ page }) => {
    await page.setContent(`<div class="app-stage"><p class="stage">Cluster</p></div><p role="dialog">Stuck</p>`);
    expect(await escapeToCluster(page)).toBe(false);
    await page.getByRole("dialog").evaluate((dialog) => addEventListener("keydown", () => dialog.remove()));
    expect(await escapeToCluster(page)).toBe(true);
  });

  test("a clock that Play does not start", async ({ page }) => {
    await page.setContent(`<p role="timer" aria-label="Virtual time">5.000 s</p><button>Play</button>`);
    await expect(expectClockToRun(page, SINGLE_ATTEMPT)).rejects.toThrow();
  });

  test("a page error", async ({ page, mishaps }) => {
    await page.setContent(`<button onclick="throw new Error('Broken')">Break</button>`);
    const rng = rngStream(SEED, StreamKind.faults, 0);
    await operate(page, rng, pick(rng, await waitForUsableControls(page)));
    await expect.poll(() => mishaps.splice(0)).toEqual(["exception: Broken"]);
  });

  test("an export of a different run", { tag: "@long" }, async ({ page }) => {
    await openPaused(page, "./");
    const { path, hash } = await exportRun(page);
    expectCommandLineHash(path, hash);
    writeFileSync(path, JSON.stringify({ ...JSON.parse(readFileSync(path, "utf8")), seed: 12_345 }));
    expect(() => expectCommandLineHash(path, hash)).toThrow(hash);
  });
});
