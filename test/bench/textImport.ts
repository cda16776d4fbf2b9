/** Measures the page's memory and frames while it loads the model and embeds a file, beside a playing run. */
import type { Browser, Page } from "playwright-core";
import { MODEL_SKIP_REASON } from "../support/realModel.ts";
import { watchProcess, withBrowser } from "./browser.ts";
import { type BenchmarkResult, calibrate, quantile } from "./measure.ts";
import { measureFrameIntervals, withPage } from "./pageHelpers.ts";
import { buildAndServeApp } from "./servers.ts";

const RUNS = 3;
const ROWS = 500;
const SAMPLE_INTERVAL_MS = 100;

/** One text in a hundred reaches the model's token limit, where it needs the most memory. */
const TEXTS = Array.from({ length: ROWS }, (_, row) =>
  `Can I change order ${row} after it has been paid? `.repeat(row % 100 === 50 ? 40 : 1),
);

async function measureImport(browser: Browser, page: Page, address: string) {
  await page.goto(address);
  await page.waitForFunction(() => performance.getEntriesByName("scripts loaded ahead").length > 0);
  await page.getByRole("button", { name: "Menu", exact: true }).click();
  await page.getByRole("menuitem", { name: "Data" }).click();
  await page.getByRole("menuitem", { name: "Import vectors or texts…" }).click();
  const { readMemory } = await watchProcess(browser);
  const before = readMemory();
  const buffer = Buffer.from(TEXTS.join("\n"));
  await page.getByLabel(/^Choose a file/).setInputFiles({ name: "texts.txt", mimeType: "text/plain", buffer });
  await page.getByRole("button", { name: "Meaning" }).click();
  await page.getByRole("button", { name: "Start the run" }).click();
  let peak = before;
  const intervals: number[] = [];
  const sampler = setInterval(() => {
    peak = Math.max(peak, readMemory());
  }, SAMPLE_INTERVAL_MS);
  try {
    while (await page.locator("progress").isVisible()) intervals.push(...(await measureFrameIntervals(page, 2_000)));
    await page.getByText(/^Matches meaning/).waitFor();
  } finally {
    clearInterval(sampler);
  }
  return {
    peak: peak - before,
    after: readMemory() - before,
    frame: quantile(intervals, 0.95),
    longest: Math.max(...intervals),
  };
}

export async function benchmarkTextImport(): Promise<readonly BenchmarkResult[]> {
  if (MODEL_SKIP_REASON !== undefined) {
    console.error(`Skipped texts-page. ${MODEL_SKIP_REASON}`);
    return [];
  }
  const server = await buildAndServeApp();
  const runs: Awaited<ReturnType<typeof measureImport>>[] = [];
  try {
    while (runs.length < RUNS)
      runs.push(
        await withBrowser((browser) => withPage(browser, (page) => measureImport(browser, page, server.address))),
      );
  } finally {
    await server.close();
  }
  const calibration = [calibrate()];
  const figures = [
    ["peak", `memory that embedding ${ROWS} texts adds to the page, at its peak`, "MB", "<= 350"],
    ["after", "  once the run has started", "MB", ""],
    ["frame", "  95th percentile of a frame", "ms", ""],
    ["longest", "  longest frame", "ms", ""],
  ] as const;
  return figures.map(([key, what, unit, target]) => ({
    what,
    unit,
    target,
    calibration,
    runs: runs.map((run) => run[key]),
  }));
}
