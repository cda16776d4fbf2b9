/**
 * Measures the frame rate of dragging a 10,000-point embedding map without a GPU, both paused and playing, and the time
 * to project 10,000 vectors of 384 dimensions.
 */
import type { Page } from "playwright-core";
import { computePlaneSync } from "../support/computePlaneSync.ts";
import { sampleVectorRow } from "../support/sampleVectorFiles.ts";
import { withBrowser } from "./browser.ts";
import { type BenchmarkResult, calibrate, quantile } from "./measure.ts";
import { importVectors, LEADER_SELECTOR, measureFrameIntervals, toFullUiUrl, withPage } from "./pageHelpers.ts";
import { buildAndServeApp } from "./servers.ts";

const RUNS = 3;
/** Replicas start with 90% of the rows, which gives about 10,000 points. */
const ROWS = 11_200;
const DRAG_MS = 4_000;

async function openMap(page: Page, address: string): Promise<void> {
  await page.goto(toFullUiUrl(address));
  await page.waitForSelector(LEADER_SELECTOR);
  await importVectors(page, ROWS);
  await page.keyboard.press("v");
  await page.getByRole("img", { name: /^Map of r3: [1-9]/ }).waitFor();
  await page.waitForTimeout(1_000);
}

/** Intervals between frames while the pointer drags the zoomed map round in a circle. */
async function measureDrag(page: Page): Promise<readonly number[]> {
  const surface = page.getByRole("application", { name: "Main map" });
  await surface.focus();
  await surface.press("+");
  const box = await surface.boundingBox();
  if (box === null) throw new Error("The map has no box.");
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  await page.mouse.move(x, y);
  await page.mouse.down();
  const counted = measureFrameIntervals(page, DRAG_MS);
  const until = performance.now() + DRAG_MS;
  for (let step = 0; performance.now() < until; step += 1) {
    await page.mouse.move(x + 120 * Math.cos(step / 9) - 120, y + 90 * Math.sin(step / 9));
  }
  const intervals = await counted;
  await page.mouse.up();
  await surface.press("0");
  return intervals;
}

const framesPerSecond = (intervals: readonly number[]) =>
  1_000 / (intervals.reduce((sum, interval) => sum + interval, 0) / intervals.length);

function measureProjectionMs(): number {
  const rows = new Float32Array(10_000 * 384);
  for (let row = 0; row < 10_000; row += 1) rows.set(sampleVectorRow(row, 384), row * 384);
  const start = performance.now();
  computePlaneSync(rows, 384);
  return performance.now() - start;
}

export async function benchmarkEmbeddingMap(): Promise<readonly BenchmarkResult[]> {
  const server = await buildAndServeApp();
  const calibration = [calibrate()];
  try {
    const drags: { readonly playing: readonly number[]; readonly standing: readonly number[] }[] = [];
    await withBrowser(async (browser) => {
      for (let run = 0; run < RUNS; run += 1) {
        const drag = await withPage(browser, async (page) => {
          await openMap(page, server.address);
          const playing = await measureDrag(page);
          await page.getByRole("button", { name: "Pause" }).click();
          return { playing, standing: await measureDrag(page) };
        });
        calibration.push(calibrate());
        drags.push(drag);
      }
    });
    const figure = (what: string, unit: string, runs: readonly number[], target = ""): BenchmarkResult => ({
      what,
      unit,
      runs,
      calibration,
      target,
    });
    return [
      figure(
        "map of 10,000 points, dragged, paused",
        "frames/s",
        drags.map(({ standing }) => framesPerSecond(standing)),
        ">= 50",
      ),
      figure(
        "  95th percentile of a frame",
        "ms",
        drags.map(({ standing }) => quantile(standing, 0.95)),
      ),
      figure(
        "map of 10,000 points, dragged, playing",
        "frames/s",
        drags.map(({ playing }) => framesPerSecond(playing)),
        ">= 50",
      ),
      figure(
        "  95th percentile of a frame",
        "ms",
        drags.map(({ playing }) => quantile(playing, 0.95)),
      ),
      figure("plane of 10,000 x 384, one thread", "ms", [measureProjectionMs()]),
    ];
  } finally {
    await server.close();
  }
}
