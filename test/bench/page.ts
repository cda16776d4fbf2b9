/**
 * Measures the built app in Chromium: time to the first leader, and frame rate with nine
 * replicas and about 200 messages in flight, on the stage and with the message diagram open.
 */

import type { Browser, Page } from "playwright-core";
import { withBrowser } from "./browser.ts";
import { type BenchmarkResult, calibrate, measureRepeatedly, quantile } from "./measure.ts";
import {
  BUSY_SCENARIO,
  LEADER_SELECTOR,
  measureFrameIntervals,
  openAllSettings,
  openEmptySearch,
  toFullUiUrl,
  withPage,
} from "./pageHelpers.ts";
import { buildAndServeApp } from "./servers.ts";

const RUNS = 5;

/** Milliseconds from navigation until a leader has been painted. */
async function timeToLeader(page: Page, address: string): Promise<number> {
  await page.addInitScript((selector) => {
    const watch = () => {
      if (document.querySelector(selector) === null) requestAnimationFrame(watch);
      else requestAnimationFrame(() => performance.mark("leader drawn"));
    };
    requestAnimationFrame(watch);
  }, LEADER_SELECTOR);
  await page.goto(address);
  await page.waitForFunction(() => performance.getEntriesByName("leader drawn").length > 0);
  return await page.evaluate(() => performance.getEntriesByName("leader drawn")[0]?.startTime ?? Number.NaN);
}

/** Settings for a slow network, matching timeouts and busy clients. */
const busy = [
  ["Longest timeout", "9000"],
  ["Shortest timeout", "4500"],
  ["Heartbeat", "60"],
  ["Latency", "300"],
  ["Jitter", "50"],
  ["Writes", "14"],
] as const;

/** Each edit builds on the UI's copy of the configuration, which refreshes at most ten times a second. */
const SETTLE_MS = 400;

async function setUpNine(page: Page): Promise<void> {
  const settings = await openAllSettings(page);
  await settings.getByRole("button", { name: "Describe your cluster…" }).click();
  await page.getByRole("textbox", { name: "Replicas" }).fill("9");
  await page.keyboard.press("Enter");
  await page.getByRole("dialog").getByRole("button", { name: "From the beginning" }).click();
  await page.getByRole("group", { name: "Cluster of 9 replicas" }).waitFor();
  for (const [name, value] of busy) {
    await settings.getByRole("textbox", { name }).first().fill(value);
    await page.waitForTimeout(SETTLE_MS);
  }
  await openEmptySearch(page);
}

/** Virtual seconds on the clock of the page. */
async function virtualNow(page: Page): Promise<number> {
  return Number.parseFloat(await page.getByRole("timer", { name: "Virtual time" }).innerText());
}

export interface Smoothness {
  readonly framesPerSecond: number;
  readonly p95: number;
  /** Main-thread CPU utilisation in percent. */
  readonly busy: number;
}

/** Returns a function that reads the main thread's CPU seconds, which background load does not inflate. */
export async function createCpuTimer(page: Page): Promise<() => Promise<number>> {
  const session = await page.context().newCDPSession(page);
  await session.send("Performance.enable", { timeDomain: "threadTicks" });
  return async () => {
    const { metrics } = await session.send("Performance.getMetrics");
    return metrics.find(({ name }) => name === "TaskDuration")?.value ?? Number.NaN;
  };
}

export async function smoothness(page: Page, seconds: number): Promise<Smoothness> {
  const taskTime = await createCpuTimer(page);
  const [busyBefore, start] = [await taskTime(), performance.now()];
  const intervals = await measureFrameIntervals(page, seconds * 1_000);
  const wall = (performance.now() - start) / 1_000;
  const mean = intervals.reduce((sum, interval) => sum + interval, 0) / intervals.length;
  return {
    framesPerSecond: 1_000 / mean,
    p95: quantile(intervals, 0.95),
    busy: (100 * ((await taskTime()) - busyBefore)) / wall,
  };
}

/** Counts the messages in flight by intercepting frames. Use it only outside timed runs. */
async function watchFlights(page: Page): Promise<() => Promise<number>> {
  await page.addInitScript(() => {
    const { addEventListener } = MessagePort.prototype;
    MessagePort.prototype.addEventListener = function listen(
      this: MessagePort,
      ...args: Parameters<typeof addEventListener>
    ) {
      if (!Reflect.has(this, "watched")) {
        Reflect.set(this, "watched", true);
        addEventListener.call(this, "message", (event) => {
          const flights = (event as MessageEvent).data?.value?.flights;
          if (Array.isArray(flights)) Reflect.set(window, "flightsNow", flights.length);
        });
      }
      addEventListener.apply(this, args);
    } as typeof addEventListener;
  });
  return () => page.evaluate(() => Number(Reflect.get(window, "flightsNow")));
}

/** Measures nine replicas at 1x, where links show counts, and at 1/50 speed, where every message is drawn. */
async function busyPage(
  page: Page,
  address: string,
): Promise<{ readonly drawn: Smoothness; readonly live: Smoothness }> {
  await page.goto(toFullUiUrl(address));
  await page.waitForSelector(LEADER_SELECTOR);
  await setUpNine(page);
  await page.getByRole("button", { name: "real", exact: true }).click();
  const from = await virtualNow(page);
  while ((await virtualNow(page)) < from + 3) await page.waitForTimeout(100);
  const live = await smoothness(page, 5);
  await page.getByRole("button", { name: "slow", exact: true }).click();
  await page.getByRole("slider", { name: "Speed" }).press("ArrowLeft");
  await page.waitForTimeout(2_000);
  return { live, drawn: await smoothness(page, 5) };
}

async function flightsOf(browser: Browser, address: string): Promise<readonly number[]> {
  return await withPage(browser, async (page) => {
    const flights = await watchFlights(page);
    await busyPage(page, address);
    const counts: number[] = [];
    for (let look = 0; look < RUNS; look += 1) {
      counts.push(await flights());
      await page.waitForTimeout(500);
    }
    return counts;
  });
}

async function smoothFigures(browser: Browser, address: string): Promise<readonly BenchmarkResult[]> {
  const runs: Awaited<ReturnType<typeof busyPage>>[] = [];
  const calibration: number[] = [];
  for (let run = 0; run < RUNS; run += 1) {
    calibration.push(calibrate());
    runs.push(await withPage(browser, (page) => busyPage(page, address)));
  }
  const figure = (
    what: string,
    unit: string,
    target: string,
    of: (run: (typeof runs)[number]) => number,
  ): BenchmarkResult => ({
    what: `nine replicas, ${what}`,
    unit,
    target,
    calibration,
    runs: runs.map(of),
  });
  return [
    figure("1/50, each message drawn", "frames per s", ">= 58", ({ drawn }) => drawn.framesPerSecond),
    figure("1/50, frame time p95", "ms", "<= 20", ({ drawn }) => drawn.p95),
    figure("1/50, main thread busy", "%", "< 40", ({ drawn }) => drawn.busy),
    figure("1x, links as counts", "frames per s", ">= 58", ({ live }) => live.framesPerSecond),
    figure("1x, frame time p95", "ms", "<= 20", ({ live }) => live.p95),
    figure("1x, main thread busy", "%", "< 40", ({ live }) => live.busy),
  ];
}

/** Plays the busy scene with the message diagram open, until the diagram has had time to fill. */
async function playWithDiagram(page: Page, address: string, speed: number): Promise<void> {
  await page.route("**/busy.json", (route) => route.fulfill({ json: { ...BUSY_SCENARIO, view: { at: "3s", speed } } }));
  await page.goto(`${toFullUiUrl(address)}&scenario=busy.json&view=spacetime`);
  await page.getByRole("button", { name: /^View: Message/ }).waitFor();
  // The diagram has a second button of this name.
  await page.getByRole("button", { name: "Pause", exact: true }).first().waitFor();
  await page.waitForTimeout(3_000);
}

async function diagramFigures(browser: Browser, address: string): Promise<readonly BenchmarkResult[]> {
  const results: BenchmarkResult[] = [];
  for (const [label, speed] of [
    ["1/50", 0.02],
    ["1x", 1],
  ] as const) {
    const name = `nine replicas with the message diagram, ${label}`;
    const runs: Smoothness[] = [];
    const frameRate = await measureRepeatedly({ what: name, unit: "frames per s", target: ">= 58" }, RUNS, () =>
      withPage(browser, async (page) => {
        await playWithDiagram(page, address, speed);
        const run = await smoothness(page, 5);
        runs.push(run);
        return run.framesPerSecond;
      }),
    );
    const flights = await withPage(browser, async (page) => {
      const countFlights = await watchFlights(page);
      await playWithDiagram(page, address, speed);
      return await countFlights();
    });
    results.push(
      { ...frameRate, what: `${name}, messages in flight`, unit: "", target: ">= 200", runs: [flights] },
      frameRate,
      { ...frameRate, what: `${name}, frame time p95`, unit: "ms", target: "<= 20", runs: runs.map(({ p95 }) => p95) },
      {
        ...frameRate,
        what: `${name}, main thread busy`,
        unit: "%",
        target: "< 40",
        runs: runs.map(({ busy }) => busy),
      },
    );
  }
  return results;
}

export async function benchmarkPage(): Promise<readonly BenchmarkResult[]> {
  const app = await buildAndServeApp();
  try {
    return await withBrowser(async (browser) => {
      const flights = await flightsOf(browser, app.address);
      return [
        await measureRepeatedly({ what: "navigation to a leader drawn", unit: "ms", target: "<= 2,000" }, RUNS, () =>
          withPage(browser, (fresh) => timeToLeader(fresh, app.address)),
        ),
        {
          what: "nine replicas, messages in flight",
          unit: "",
          target: ">= 200",
          runs: flights,
          calibration: [calibrate()],
        },
        ...(await smoothFigures(browser, app.address)),
        ...(await diagramFigures(browser, app.address)),
      ];
    });
  } finally {
    await app.close();
  }
}
