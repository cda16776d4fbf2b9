/**
 * Measures seek latency, and the frame rate while dragging the playhead, in a ten-minute run (5 replicas, quorum, 10
 * writes/s, 5 searches/s). Uses real input events and the page's clock.
 */
import type { Browser, Page } from "playwright-core";
import { type BenchmarkResult, calibrate, quantile } from "./measure.ts";
import { toFullUiUrl, withPage } from "./pageHelpers.ts";

const RUNS = 3;
/** Seeks per measurement, spread over the whole run. */
const CLICKS = 40;
const DRAG_MS = 5_000;
/** Each edit builds on the UI's copy of the configuration, which refreshes at most ten times a second. */
const SETTLE_MS = 400;

/** Simulates the ten minutes first, so that the checkpoints exist as they would after watching. */
async function setUp(page: Page, address: string): Promise<void> {
  await page.goto(toFullUiUrl(address));
  await page.getByRole("tab", { name: "Settings" }).click();
  const settings = page.getByRole("tabpanel", { name: "Settings" });
  await settings.getByRole("button", { name: "Describe your cluster…" }).click();
  await page.getByRole("textbox", { name: "Replicas" }).fill("5");
  await page.keyboard.press("Enter");
  await page.getByRole("dialog").getByRole("button", { name: "From the beginning" }).click();
  await page.getByRole("group", { name: "Cluster of 5 replicas" }).waitFor();
  for (const [name, value] of [
    ["Writes", "10"],
    ["Searches", "5"],
  ] as const) {
    await settings.getByRole("textbox", { name }).first().fill(value);
    await page.waitForTimeout(SETTLE_MS);
  }
  await page.getByRole("tab", { name: "Search" }).click();
  await page.getByRole("button", { name: "Jump to a time" }).click();
  const field = page.getByRole("textbox", { name: "Jump to time" });
  await field.fill("10 min");
  await field.press("Enter");
  await page.waitForFunction(() => document.querySelector("[role=timer]")?.textContent === "10:00.000", undefined, {
    timeout: 120_000,
  });
  const playhead = page.getByRole("slider", { name: "Playhead" });
  await playhead.focus();
  for (let presses = 0; presses < 12; presses += 1) await playhead.press("-");
  await page.waitForTimeout(1_000);
}

/** Records the times of clicks and frames inside the page. */
async function listen(page: Page): Promise<void> {
  await page.evaluate(() => {
    const notes = {
      clicks: 0,
      clickedAt: 0,
      latencies: Array.of<number>(),
      pictures: 0,
      intervals: Array.of<number>(),
    };
    Reflect.set(window, "notes", notes);
    addEventListener(
      "pointerup",
      ({ timeStamp }) => {
        notes.clickedAt = timeStamp;
      },
      true,
    );
    const clock = document.querySelector("[role=timer]");
    if (clock === null) throw new Error("there is no clock");
    new MutationObserver(() => {
      notes.pictures += 1;
      const clickedAt = notes.clickedAt;
      notes.clickedAt = 0;
      if (clickedAt === 0) return;
      requestAnimationFrame(() => notes.latencies.push(performance.now() - clickedAt));
    }).observe(clock, { childList: true, characterData: true, subtree: true });
    let last = performance.now();
    const onFrame = (now: number) => {
      notes.intervals.push(now - last);
      last = now;
      requestAnimationFrame(onFrame);
    };
    requestAnimationFrame(onFrame);
  });
}

interface Notes {
  readonly latencies: readonly number[];
  readonly pictures: number;
  readonly intervals: readonly number[];
}

async function notesOf(page: Page): Promise<Notes> {
  return await page.evaluate(() => Reflect.get(window, "notes"));
}

/** Maps a fraction of the run to screen coordinates. The last 7% of the axis lies beyond the run's end. */
async function placeOf(page: Page): Promise<(share: number) => { readonly x: number; readonly y: number }> {
  const box = await page.getByRole("slider", { name: "Playhead" }).boundingBox();
  if (box === null) throw new Error("the axis is not on the page");
  return (share) => ({ x: box.x + box.width * 0.93 * share, y: box.y + box.height / 2 });
}

interface Scrubbing {
  readonly p50: number;
  readonly p95: number;
  readonly framesPerSecond: number;
  readonly picturesPerSecond: number;
}

async function measured(page: Page): Promise<Scrubbing> {
  const placeAt = await placeOf(page);
  await listen(page);
  for (let click = 0; click < CLICKS; click += 1) {
    // Golden-ratio steps cover the run evenly and never land near the previous click.
    const { x, y } = placeAt((0.05 + click * 0.618_034) % 0.98);
    await page.mouse.click(x, y);
    await page.waitForFunction((done) => Reflect.get(window, "notes").latencies.length > done, click);
    await page.waitForTimeout(60);
  }
  const { latencies } = await notesOf(page);
  const from = placeAt(0.98);
  await page.mouse.click(from.x, from.y);
  await page.waitForTimeout(500);
  await page.mouse.down();
  const before = await notesOf(page);
  const began = performance.now();
  for (let passed = 0; passed < DRAG_MS; passed = performance.now() - began) {
    const { x, y } = placeAt(0.5 + 0.48 * Math.cos((Math.PI * passed) / DRAG_MS));
    await page.mouse.move(x, y);
    await page.waitForTimeout(8);
  }
  const after = await notesOf(page);
  await page.mouse.up();
  const seconds = (performance.now() - began) / 1_000;
  const intervals = after.intervals.slice(before.intervals.length);
  return {
    p50: quantile(latencies, 0.5),
    p95: quantile(latencies, 0.95),
    framesPerSecond: intervals.length / seconds,
    picturesPerSecond: (after.pictures - before.pictures) / seconds,
  };
}

/** Seek latency and the frame rate while dragging. */
export async function benchmarkScrubbing(browser: Browser, address: string): Promise<readonly BenchmarkResult[]> {
  const runs: Scrubbing[] = [];
  const calibration: number[] = [];
  for (let run = 0; run < RUNS; run += 1) {
    calibration.push(calibrate());
    runs.push(
      await withPage(browser, async (page) => {
        await setUp(page, address);
        return await measured(page);
      }),
    );
  }
  const figure = (what: string, unit: string, target: string, of: (run: Scrubbing) => number): BenchmarkResult => ({
    what: `ten-minute run, ${what}`,
    unit,
    target,
    calibration,
    runs: runs.map(of),
  });
  return [
    figure("seek, click to picture, median", "ms", "", ({ p50 }) => p50),
    figure("seek, click to picture, p95", "ms", "<= 150", ({ p95 }) => p95),
    figure("frames while dragging", "per s", ">= 30", ({ framesPerSecond }) => framesPerSecond),
    figure("other pictures while dragging", "per s", "", ({ picturesPerSecond }) => picturesPerSecond),
  ];
}
