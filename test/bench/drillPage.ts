import type { Page } from "playwright-core";
import { drillLinkFragment } from "../../src/drill/drillLink.ts";
import type { ClusterSetup } from "../../src/drill/drillTypes.ts";
import { nameClusters } from "../../src/drill/setupText.ts";
import { FALLBACK_NOTICE } from "../../src/host/kernel.ts";
import { watchProcess, withBrowser } from "./browser.ts";
import { LEADER_SELECTOR, withPage } from "./pageHelpers.ts";

const MEMORY_SAMPLE_INTERVAL_MS = 500;

/** When a measurement ends. Every cell has a result once the first seed has finished. */
export type Extent = "firstResults" | "complete" | "suggestions";

export interface DrillMeasurement extends Timings, Partial<SuggestionTimings> {
  /** Of the page's process, which includes its workers. Other programs disturb it less than they disturb `seconds`. */
  readonly cpuSeconds: number;
  readonly peakMegabytes: number;
  readonly addedMegabytes: number;
  /** How often a worker got no WebAssembly for its vector searches. */
  readonly fallbacks: number;
}

interface Timings {
  readonly firstResultsSeconds: number;
  readonly seconds: number;
  readonly longestFrameMs: number;
}

interface SuggestionTimings {
  readonly firstSuggestionSeconds: number;
  readonly allSuggestionsSeconds: number;
}

/** Opens the link, and watches the table on every animation frame. */
function timeDrill(page: Page, fragment: string, extent: Extent): Promise<Timings> {
  return page.evaluate(
    ({ hash, isFirstEnough }) =>
      new Promise<Timings>((resolve, reject) => {
        const start = performance.now();
        let [last, longestFrameMs, firstResultsSeconds] = [start, 0, 0];
        const onFrame = () => {
          const now = performance.now();
          const table = document.querySelector(".drill-table");
          longestFrameMs = Math.max(longestFrameMs, now - last);
          last = now;
          const failure = document.querySelector(".drill-progress [role=alert]");
          if (failure !== null) return reject(new Error(failure.textContent));
          const isFilled = table !== null && !table.textContent.includes("Waiting…");
          if (isFilled) firstResultsSeconds ||= (now - start) / 1_000;
          const isDone = isFilled && (isFirstEnough || document.querySelector(".drill-progress progress") === null);
          if (!isDone) requestAnimationFrame(onFrame);
          else resolve({ firstResultsSeconds, seconds: (now - start) / 1_000, longestFrameMs });
        };
        location.hash = hash;
        requestAnimationFrame(onFrame);
      }),
    { hash: fragment, isFirstEnough: extent === "firstResults" },
  );
}

/** Selects the cell with the most to explain, and watches until its first suggestion appears, and until all have a price. */
function timeSuggestions(page: Page): Promise<SuggestionTimings> {
  return page.evaluate(
    () =>
      new Promise<SuggestionTimings>((resolve) => {
        const start = performance.now();
        let firstSuggestionSeconds = Number.NaN;
        const onFrame = () => {
          const seconds = (performance.now() - start) / 1_000;
          if (Number.isNaN(firstSuggestionSeconds) && document.querySelector(".drill-detail .drill-suggestion"))
            firstSuggestionSeconds = seconds;
          if (document.querySelector(".drill-suggestions details") === null) requestAnimationFrame(onFrame);
          else resolve({ firstSuggestionSeconds, allSuggestionsSeconds: seconds });
        };
        document.getElementById("drill-1-leader-isolated")?.click();
        requestAnimationFrame(onFrame);
      }),
  );
}

/** Uses a new browser, so that no result comes from a cache. */
export function measureDrill(
  address: string,
  setup: ClusterSetup,
  extent: Extent,
  createLink = drillLinkFragment,
): Promise<DrillMeasurement> {
  return withBrowser((browser) =>
    withPage(browser, async (page) => {
      let fallbacks = 0;
      page.on("console", (message) => {
        if (message.text().startsWith(FALLBACK_NOTICE)) fallbacks += 1;
      });
      await page.goto(address);
      await page.waitForSelector(LEADER_SELECTOR);
      await page.waitForFunction(() => performance.getEntriesByName("scripts loaded ahead").length > 0);
      const { readCpuSeconds, readMemory } = await watchProcess(browser);
      const [cpuBefore, memoryBefore] = [await readCpuSeconds(), readMemory()];
      let peak = memoryBefore;
      const sampler = setInterval(() => {
        peak = Math.max(peak, readMemory());
      }, MEMORY_SAMPLE_INTERVAL_MS);
      try {
        // A link that the page refuses would otherwise be watched forever.
        const [timings] = await Promise.all([
          timeDrill(page, createLink(nameClusters([setup])), extent),
          page.waitForSelector(".drill-table"),
        ]);
        const cpuSeconds = (await readCpuSeconds()) - cpuBefore;
        const memory = { peakMegabytes: peak, addedMegabytes: peak - memoryBefore };
        const suggestions = extent === "suggestions" && (await timeSuggestions(page));
        return { ...timings, cpuSeconds, ...memory, ...suggestions, fallbacks };
      } finally {
        clearInterval(sampler);
      }
    }),
  );
}
