/** Compares the loading cost of several builds, up to the end of preloading. */
import { resolve } from "node:path";
import type { Browser } from "playwright-core";
import { measureDownloadKb } from "../support/downloadSizes.ts";
import { withBrowser } from "./browser.ts";
import { type BenchmarkResult, calibrate } from "./measure.ts";
import { SLOW_STEP_TIMEOUT_MS, withPage } from "./pageHelpers.ts";
import { serveBuild } from "./servers.ts";

const ROUNDS = 3;

/** Returns the CPU seconds used by the browser's running processes. */
async function processorTime(browser: Browser): Promise<number> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

/** One visit in a fresh browser, with the files that page and workers ask for. */
function visit(folder: string, address: string) {
  return withBrowser(async (browser) => {
    const cost = await withPage(browser, async (page) => {
      const files = new Set<string>();
      page.on("request", (request) => files.add(request.url()));
      page.setDefaultTimeout(SLOW_STEP_TIMEOUT_MS);
      const before = await processorTime(browser);
      await page.goto(address);
      await page.getByRole("timer", { name: "Virtual time" }).waitFor();
      const toControls = (await processorTime(browser)) - before;
      await page.waitForFunction(() => performance.getEntriesByName("scripts loaded ahead").length > 0);
      return { toControls, toAll: (await processorTime(browser)) - before, files: files.size };
    });
    return { ...cost, firstLoad: measureDownloadKb(folder, "firstDownload"), calibration: calibrate() };
  });
}

/** Alternates between the builds in `folders`. */
export async function benchmarkLoading(folders: readonly string[]): Promise<readonly BenchmarkResult[]> {
  const pages = folders.map((folder) => ({ folder, visits: [] as Awaited<ReturnType<typeof visit>>[] }));
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const { folder, visits } of pages) {
      const server = await serveBuild(resolve(folder));
      visits.push(await visit(folder, server.address).finally(server.close));
    }
  }
  const figures = [
    ["files", "files of a visit", "", "about 20"],
    ["firstLoad", "first load, gzip, without fonts", "kB", "<= 220"],
    ["toControls", "processor time until the controls are there", "s", ""],
    ["toAll", "processor time until all is loaded", "s", ""],
  ] as const;
  return figures.flatMap(([key, what, unit, target]) =>
    pages.map(({ folder, visits }) => ({
      what: `${folder}: ${what}`,
      unit,
      target,
      runs: visits.map((one) => one[key]),
      calibration: visits.map(({ calibration }) => calibration),
    })),
  );
}
