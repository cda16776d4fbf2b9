/** Playwright helpers that give each measurement a fresh page. */
import type { Browser, Locator, Page } from "playwright-core";
import { sampleNumpyFile } from "../support/sampleVectorFiles.ts";

const VIEWPORT = { width: 1440, height: 900 };

/** Matches the leader on the stage. Older builds call it a "server". */
export const LEADER_SELECTOR = ':is([aria-label^="replica "], [aria-label^="server "])[aria-label*=", leader, term"]';

/** The timeout for steps that are slow on a weak machine. Without one, a renamed control would hang the benchmark. */
export const SLOW_STEP_TIMEOUT_MS = 300_000;

/** Nine replicas with about two hundred messages in flight, slow enough for each of them to be drawn. */
export const BUSY_SCENARIO = {
  format: "replicascope-scenario",
  version: 1,
  seed: 1,
  view: { at: "3s", speed: 0.02 },
  cluster: { replicas: 9, leader: "r1", electionTimeout: ["4500ms", "9s"], heartbeatInterval: "60ms" },
  network: { latency: { uniform: ["300ms", "350ms"] } },
  workload: { writesPerSecond: 14, searchesPerSecond: 2 },
  until: "600s",
};

/** The address of the page with its side panel and all controls, which a first visit does not show. */
export function toFullUiUrl(address: string): string {
  return `${address}?show=all`;
}

/** Older builds have a tab for each panel. */
async function openPanel(page: Page, name: string): Promise<Locator> {
  const views = page.getByRole("button", { name: /^View: / });
  const tab = page.getByRole("tab", { name });
  await page.getByRole("button", { name: "Close the panel" }).waitFor();
  if (await tab.isVisible()) await tab.click();
  else {
    await views.click();
    await page.getByRole("menuitem", { name: new RegExp(`^${name}`) }).click();
  }
  return page.locator("#side");
}

/** Clears the example query, so that every build is measured without a search. */
export async function openEmptySearch(page: Page): Promise<void> {
  const field = (await openPanel(page, "Search")).getByRole("textbox", { name: /^Search/ });
  await field.fill(" ");
  await field.press("Enter");
  await field.blur();
}

/** Opens the Settings panel and unfolds every section. Older builds have nothing to unfold. */
export async function openAllSettings(page: Page): Promise<Locator> {
  const settings = await openPanel(page, "Settings");
  const headings = settings.getByRole("heading", { level: 3 });
  await headings.first().waitFor();
  const folded = headings.getByRole("button", { expanded: false });
  while ((await folded.count()) > 0) await folded.first().click();
  return settings;
}

/** Starts a run with `rows` imported vectors of 32 dimensions. */
export async function importVectors(page: Page, rows: number): Promise<void> {
  await page.getByRole("button", { name: "Menu", exact: true }).click();
  await page.getByRole("menuitem", { name: "Data" }).click();
  await page.getByRole("menuitem", { name: "Import vectors or texts…" }).click();
  const buffer = Buffer.from(sampleNumpyFile(rows, 32));
  const file = { name: "points.npy", mimeType: "application/octet-stream", buffer };
  await page.getByLabel(/^Choose (a|another) file/).setInputFiles(file);
  await page.getByRole("button", { name: "Start the run" }).click();
  await page.getByText("Started a run with points.npy.").waitFor();
}

/** Does `work` on a fresh page. */
export async function withPage<Result>(browser: Browser, work: (page: Page) => Promise<Result>): Promise<Result> {
  const context = await browser.newContext({ viewport: VIEWPORT });
  try {
    // tsx injects calls to `__name`, including into functions that are evaluated in the page.
    await context.addInitScript({ content: "globalThis.__name = (named) => named;" });
    return await work(await context.newPage());
  } finally {
    await context.close();
  }
}

/** Collects the intervals between animation frames for `duration` milliseconds. */
export function measureFrameIntervals(page: Page, duration: number): Promise<number[]> {
  return page.evaluate(
    (milliseconds) =>
      new Promise<number[]>((resolve) => {
        const found: number[] = [];
        let [first, last] = [0, 0];
        const onFrame = (now: number) => {
          if (first === 0) first = now;
          else found.push(now - last);
          last = now;
          if (now - first < milliseconds) requestAnimationFrame(onFrame);
          else resolve(found);
        };
        requestAnimationFrame(onFrame);
      }),
    duration,
  );
}
