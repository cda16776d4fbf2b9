/** Measures the failover drill on the page, from opening its link: the time, the memory and the page's responsiveness. */
import { readFileSync } from "node:fs";
import type { Browser, Page } from "playwright-core";
import { drillLinkFragment } from "../../src/data/drill/drillLink.ts";
import type { ClusterSetup } from "../../src/data/drill/drillTypes.ts";
import { nameClusters } from "../../src/data/drill/setupText.ts";
import { withBrowser } from "./browser.ts";
import { type BenchmarkResult, calibrate } from "./measure.ts";
import { LEADER_SELECTOR, withPage } from "./pageHelpers.ts";
import { buildAndServeApp } from "./servers.ts";

const MEMORY_SAMPLE_INTERVAL_MS = 500;

interface DrillCase {
  readonly name: string;
  readonly setup: ClusterSetup;
  readonly runs: number;
}

interface Timings {
  readonly firstResultsSeconds: number;
  readonly completeSeconds: number;
  readonly longestFrameMs: number;
}

interface SuggestionTimings {
  readonly firstSuggestionSeconds: number;
  readonly allSuggestionsSeconds: number;
}

/** Opens the link, and watches the table on every animation frame until it is complete. */
function timeDrill(page: Page, fragment: string): Promise<Timings> {
  return page.evaluate(
    (hash) =>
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
          if (!isFilled || document.querySelector(".drill-progress progress") !== null) requestAnimationFrame(onFrame);
          else resolve({ firstResultsSeconds, completeSeconds: (now - start) / 1_000, longestFrameMs });
        };
        location.hash = hash;
        requestAnimationFrame(onFrame);
      }),
    fragment,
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
          if (Number.isNaN(firstSuggestionSeconds) && document.querySelector(".drill-suggestion"))
            firstSuggestionSeconds = seconds;
          if (document.querySelector(".drill-suggestions details") === null) requestAnimationFrame(onFrame);
          else resolve({ firstSuggestionSeconds, allSuggestionsSeconds: seconds });
        };
        document.getElementById("drill-1-leader-isolated")?.click();
        requestAnimationFrame(onFrame);
      }),
  );
}

/** The resident memory of the page's process, which includes its workers. Only Linux reports it this way. */
async function createMemoryReader(browser: Browser): Promise<() => number> {
  if (process.platform !== "linux") return () => Number.NaN;
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  const readMegabytes = (id: number) =>
    Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, "utf8"))?.[1]) / 1_024;
  return () => Math.max(...processInfo.filter(({ type }) => type === "renderer").map(({ id }) => readMegabytes(id)));
}

function measureDrill(
  address: string,
  { setup }: DrillCase,
): Promise<Timings & Partial<SuggestionTimings> & { readonly addedMegabytes: number }> {
  return withBrowser((browser) =>
    withPage(browser, async (page) => {
      await page.goto(address);
      await page.waitForSelector(LEADER_SELECTOR);
      await page.waitForFunction(() => performance.getEntriesByName("scripts loaded ahead").length > 0);
      const readMemory = await createMemoryReader(browser);
      const before = readMemory();
      let peak = before;
      const sampler = setInterval(() => {
        peak = Math.max(peak, readMemory());
      }, MEMORY_SAMPLE_INTERVAL_MS);
      try {
        const timings = await timeDrill(page, drillLinkFragment(nameClusters([setup])));
        const addedMegabytes = peak - before;
        return { ...timings, addedMegabytes, ...(setup.shards === undefined && (await timeSuggestions(page))) };
      } finally {
        clearInterval(sampler);
      }
    }),
  );
}

async function benchmarkCases(cases: readonly DrillCase[]): Promise<readonly BenchmarkResult[]> {
  const server = await buildAndServeApp();
  const results: BenchmarkResult[] = [];
  try {
    for (const one of cases) {
      const calibration: number[] = [];
      const runs: Awaited<ReturnType<typeof measureDrill>>[] = [];
      for (let run = 0; run < one.runs; run += 1) {
        calibration.push(calibrate());
        runs.push(await measureDrill(server.address, one));
      }
      const isUnsharded = one.setup.shards === undefined;
      const hasBudget = isUnsharded && one.setup.cluster?.controller?.members === undefined;
      const report = (what: string, unit: string, figure: keyof (typeof runs)[number], target = "") =>
        results.push({
          what: `drill, ${one.name}: ${what}`,
          unit,
          runs: runs.flatMap((run) => run[figure] ?? []),
          calibration,
          target,
        });
      report("a result in every cell", "s", "firstResultsSeconds", hasBudget ? "at most 3" : "");
      report("complete", "s", "completeSeconds", hasBudget ? "at most 10" : "");
      if (isUnsharded) {
        report("first suggestion", "s", "firstSuggestionSeconds", "at most 3");
        report("all suggestions with their prices", "s", "allSuggestionsSeconds");
      }
      report("longest frame", "ms", "longestFrameMs");
      report("added memory at the peak", "MB", "addedMegabytes");
    }
    return results;
  } finally {
    await server.close();
  }
}

const cluster = { preset: "opensearch" } as const;

export function benchmarkDrill(): Promise<readonly BenchmarkResult[]> {
  return benchmarkCases([
    { name: "OpenSearch", setup: { cluster }, runs: 3 },
    { name: "Patroni", setup: { cluster: { preset: "patroni" } }, runs: 3 },
    { name: "Redis", setup: { cluster: { preset: "redis-sentinel" } }, runs: 3 },
    {
      name: "Patroni, 3 replicas with etcd on them",
      setup: { cluster: { preset: "patroni", replicas: 3, controller: { members: "shared" } } },
      runs: 3,
    },
    { name: "OpenSearch, 6 shards", setup: { cluster, shards: { count: 6, machines: 6 } }, runs: 1 },
  ]);
}

export function benchmarkLargeDrill(): Promise<readonly BenchmarkResult[]> {
  return benchmarkCases([
    { name: "OpenSearch, 50 shards", setup: { cluster, shards: { count: 50, machines: 10 } }, runs: 1 },
  ]);
}
