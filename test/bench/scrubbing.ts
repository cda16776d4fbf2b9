/**
 * Measures seek latency in the cluster view and in each recorded diagram, and the frame rate while dragging the
 * playhead, in one ten-minute run (5 replicas, quorum, 10 writes/s, 5 searches/s). Uses real input events and the
 * page's clock.
 */

import type { Page } from "playwright-core";
import { withBrowser } from "./browser.ts";
import { type BenchmarkResult, calibrate, quantile } from "./measure.ts";
import { openAllSettings, openEmptySearch, toFullUiUrl, withPage } from "./pageHelpers.ts";
import { buildAndServeApp } from "./servers.ts";

/** Each round visits every view, so that background load affects them equally. */
const ROUNDS = 3;
const DIAGRAMS = ["History", "Load", "Backups"] as const;
/** Seeks per measurement, spread over the whole run. */
const CLICKS = 40;
const DRAG_MS = 5_000;
/** Each edit builds on the UI's copy of the configuration, which refreshes at most ten times a second. */
const SETTLE_MS = 400;

/** Simulates the ten minutes first, so that the checkpoints exist as they would after watching. */
async function setUp(page: Page, address: string): Promise<void> {
  await page.goto(toFullUiUrl(address));
  const settings = await openAllSettings(page);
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
  await openEmptySearch(page);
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
      const awaitPicture = () => {
        if (document.querySelector(".diagram[aria-busy=true]") !== null) requestAnimationFrame(awaitPicture);
        else notes.latencies.push(performance.now() - clickedAt);
      };
      requestAnimationFrame(awaitPicture);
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

/** Milliseconds from choosing a view until it shows the run. */
async function openView(page: Page, title: string): Promise<number> {
  await page.getByRole("button", { name: /^View: / }).click();
  const entry = page.getByRole("menuitemradio", { name: new RegExp(`^${title}`) });
  await page.getByRole("menu").waitFor();
  if (!(await entry.isVisible())) await page.getByRole("menuitem", { name: "More views" }).click();
  await entry.click();
  const opened = await page.waitForFunction((name) => {
    const diagram = document.querySelector(".diagram[aria-busy=false]");
    const isShown =
      name === "Cluster"
        ? document.querySelector(".diagram") === null
        : new RegExp(name, "i").test(diagram?.ariaLabel ?? "") &&
          !/Replaying the run|Loading/.test(diagram?.textContent ?? "");
    return isShown && performance.now() - Reflect.get(window, "notes").clickedAt;
  }, title);
  await page.waitForTimeout(SETTLE_MS);
  return Number(await opened.jsonValue());
}

/** Milliseconds from each click on the time axis until the clock and the view show that time. */
async function measureSeeks(page: Page): Promise<readonly number[]> {
  const placeAt = await placeOf(page);
  const before = (await notesOf(page)).latencies.length;
  for (let click = 0; click < CLICKS; click += 1) {
    // Golden-ratio steps cover the run evenly and never land near the previous click.
    const { x, y } = placeAt((0.05 + click * 0.618_034) % 0.98);
    await page.mouse.click(x, y);
    await page.waitForFunction((done) => Reflect.get(window, "notes").latencies.length > done, before + click);
    await page.waitForTimeout(60);
  }
  return (await notesOf(page)).latencies.slice(before);
}

interface Dragging {
  readonly framesPerSecond: number;
  readonly picturesPerSecond: number;
}

async function measureDragging(page: Page): Promise<Dragging> {
  const placeAt = await placeOf(page);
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
    framesPerSecond: intervals.length / seconds,
    picturesPerSecond: (after.pictures - before.pictures) / seconds,
  };
}

type Figure = readonly [what: string, value: number, unit: string, target?: string];

async function measureRound(page: Page): Promise<readonly Figure[]> {
  await openView(page, "Cluster");
  const cluster = await measureSeeks(page);
  const figures: Figure[] = [
    ["Cluster, seek, median", quantile(cluster, 0.5), "ms"],
    ["Cluster, seek, p95", quantile(cluster, 0.95), "ms", "<= 150"],
  ];
  for (const title of DIAGRAMS) {
    await openView(page, title);
    const seeks = await measureSeeks(page);
    figures.push(
      [`${title}, seek, median`, quantile(seeks, 0.5), "ms"],
      [`${title}, seek, p95`, quantile(seeks, 0.95), "ms"],
      [`${title}, seek, p95 over the cluster's`, quantile(seeks, 0.95) / quantile(cluster, 0.95), "times", "<= 2"],
    );
  }
  return figures;
}

async function measureRun(page: Page, address: string): Promise<readonly BenchmarkResult[]> {
  const results = new Map<string, BenchmarkResult>();
  const add = (figures: readonly Figure[]): void => {
    const score = calibrate();
    for (const [name, value, unit, target = ""] of figures) {
      const { runs = [], calibration = [] } = results.get(name) ?? {};
      const what = `ten-minute run, ${name}`;
      results.set(name, { what, unit, target, runs: [...runs, value], calibration: [...calibration, score] });
    }
  };
  await setUp(page, address);
  await listen(page);
  for (const title of DIAGRAMS) add([[`${title}, first opened at the end`, await openView(page, title), "ms"]]);
  for (let round = 0; round < ROUNDS; round += 1) add(await measureRound(page));
  await openView(page, "Cluster");
  for (let round = 0; round < ROUNDS; round += 1) {
    const { framesPerSecond, picturesPerSecond } = await measureDragging(page);
    add([
      ["frames while dragging", framesPerSecond, "per s", ">= 30"],
      ["other pictures while dragging", picturesPerSecond, "per s"],
    ]);
  }
  return [...results.values()];
}

export async function benchmarkSeeking(): Promise<readonly BenchmarkResult[]> {
  const app = await buildAndServeApp();
  try {
    return await withBrowser((browser) => withPage(browser, (page) => measureRun(page, app.address)));
  } finally {
    await app.close();
  }
}
