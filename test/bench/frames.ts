/** Compares the CPU time per frame of several builds. */
import { resolve } from "node:path";
import type { Page } from "playwright-core";
import { withBrowser } from "./browser.ts";
import { type BenchmarkResult, calibrate } from "./measure.ts";
import { createCpuTimer } from "./page.ts";
import { BUSY_SCENARIO, measureFrameIntervals, toFullUiUrl, withPage } from "./pageHelpers.ts";
import { serveBuild } from "./servers.ts";

const ROUNDS = 5;

/** How long a build may take to show the scene. */
const SCENE_TIMEOUT_MS = 60_000;

/** Waits until the scene plays. Older builds call the replicas "servers". */
async function waitForScene(page: Page, folder: string): Promise<void> {
  const controls = [
    ["group", /^Cluster of 9 (replicas|servers)$/],
    ["button", /^Pause$/],
  ] as const;
  for (const [role, name] of controls) {
    try {
      await page.getByRole(role, { name }).waitFor({ timeout: SCENE_TIMEOUT_MS });
    } catch (cause) {
      const problem = `${folder} showed no ${role} named ${name} within ${SCENE_TIMEOUT_MS / 1_000} s.`;
      throw new Error(`${problem} If it has another name in this build, add that to test/bench/frames.ts.`, { cause });
    }
  }
}

/** Measures main-thread CPU milliseconds per frame over three seconds. */
async function frameCost(page: Page, address: string, folder: string): Promise<number> {
  // Disable idle preloading, which differs between versions and is not frame work.
  await page.addInitScript({ content: "window.requestIdleCallback = () => 0;" });
  await page.route("**/busy.json", (route) => route.fulfill({ json: BUSY_SCENARIO }));
  page.setDefaultTimeout(SCENE_TIMEOUT_MS);
  await page.goto(`${toFullUiUrl(address)}&scenario=busy.json`);
  await waitForScene(page, folder);
  // Warm up the JIT and the message sprites.
  await measureFrameIntervals(page, 2_000);
  const taskTime = await createCpuTimer(page);
  const before = await taskTime();
  const { length } = await measureFrameIntervals(page, 3_000);
  return (1_000 * ((await taskTime()) - before)) / length;
}

/** Alternates between the builds in `folders`, and compares each with the first. */
export function benchmarkFrames(folders: readonly string[]): Promise<readonly BenchmarkResult[]> {
  return withBrowser(async (browser) => {
    const pages = folders.map((folder) => ({ folder, costs: [] as number[] }));
    const calibration: number[] = [];
    for (let round = 0; round < ROUNDS; round += 1) {
      calibration.push(calibrate());
      for (const { folder, costs } of pages) {
        const server = await serveBuild(resolve(folder));
        costs.push(await withPage(browser, (page) => frameCost(page, server.address, folder)).finally(server.close));
      }
    }
    const [first, ...others] = pages;
    return [
      ...pages.map(({ folder, costs }) => ({ what: `${folder}: a frame`, unit: "ms", target: "", runs: costs })),
      ...others.map(({ folder, costs }) => ({
        what: `${folder}: beside the first`,
        unit: "times",
        target: "<= 1.1",
        runs: costs.map((cost, round) => cost / (first?.costs[round] ?? Number.NaN)),
      })),
    ].map((figure) => ({ ...figure, calibration }));
  });
}
