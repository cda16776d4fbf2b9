/** The processor time of a frame, for pages that were built before: this one beside an older one, say. */
import { resolve } from "node:path";
import type { Page } from "playwright-core";
import { withBrowser } from "./browser.ts";
import { calibrate, type Figure } from "./measure.ts";
import { taskSeconds } from "./page.ts";
import { builtFolder } from "./servers.ts";
import { frameTimes, wholePage, withPage } from "./visit.ts";

const ROUNDS = 5;

/** Nine replicas with about two hundred messages in flight, slow enough for each of them to be drawn. */
const BUSY = {
  format: "replicascope-scenario",
  version: 1,
  seed: 1,
  view: { at: "3s", speed: 0.02 },
  cluster: { replicas: 9, leader: "r1", electionTimeout: ["4500ms", "9s"], heartbeatInterval: "60ms" },
  network: { latency: { uniform: ["300ms", "350ms"] } },
  workload: { writesPerSecond: 14, searchesPerSecond: 2 },
  until: "600s",
};

/** Milliseconds of the main thread's processor time for each frame of three seconds. */
async function frameCost(page: Page, address: string): Promise<number> {
  // Versions differ in what they load ahead in idle time, which is not the work of a frame.
  await page.addInitScript({ content: "window.requestIdleCallback = () => 0;" });
  await page.route("**/busy.json", (route) => route.fulfill({ json: BUSY }));
  page.setDefaultTimeout(0);
  await page.goto(`${wholePage(address)}&scenario=busy.json`);
  await page.getByRole("group", { name: "Cluster of 9 servers" }).waitFor();
  await page.getByRole("button", { name: "Pause", exact: true }).waitFor();
  // The first frames compile the code and draw the pictures of messages.
  await frameTimes(page, 2_000);
  const taskTime = await taskSeconds(page);
  const before = await taskTime();
  const { length } = await frameTimes(page, 3_000);
  return (1_000 * ((await taskTime()) - before)) / length;
}

/** Visits the pages in `folders` in turns. The last figures compare each with the first, round by round. */
export function frames(folders: readonly string[]): Promise<readonly Figure[]> {
  return withBrowser(async (browser) => {
    const pages = folders.map((folder) => ({ folder, costs: [] as number[] }));
    const calibration: number[] = [];
    for (let round = 0; round < ROUNDS; round += 1) {
      calibration.push(calibrate());
      for (const { folder, costs } of pages) {
        const server = await builtFolder(resolve(folder));
        costs.push(await withPage(browser, (page) => frameCost(page, server.address)).finally(server.close));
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
