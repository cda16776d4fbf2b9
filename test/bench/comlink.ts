/**
 * Measures event throughput over Comlink, using MessageChannels in Node and real workers in Chromium, with and without
 * lookahead batching.
 */
import { addTime, seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { PortHost } from "../../src/host/portHost.ts";
import { HostedSession } from "../../src/host/session.ts";
import { ChannelProvider } from "../host/channelProvider.ts";
import { withBrowser } from "./browser.ts";
import { fiveReplicaConfig, type Throughput, WARM_UP } from "./comlinkWorkload.ts";
import { type BenchmarkResult, measureRepeatedly } from "./measure.ts";
import { startDevServer } from "./servers.ts";

const RUNS = 5;
const unit = "events per s";

async function overChannels(virtualSeconds: number, lookahead: boolean): Promise<Throughput> {
  const host = new PortHost(new ChannelProvider());
  const session = new HostedSession({ host, datasetByName, lookahead });
  try {
    await session.open({ config: fiveReplicaConfig(), commands: [] }, WARM_UP);
    await session.pause();
    const before = (await session.pull()).counters.eventsProcessed;
    const start = performance.now();
    await session.runTo(addTime(WARM_UP, seconds(virtualSeconds)));
    const wallSeconds = (performance.now() - start) / 1_000;
    const events = (await session.pull()).counters.eventsProcessed - before;
    return { eventsPerSecond: events / wallSeconds, virtualPerSecond: virtualSeconds / wallSeconds };
  } finally {
    session.close();
  }
}

async function inNode(): Promise<readonly BenchmarkResult[]> {
  const of = (what: string, virtualSeconds: number, lookahead: boolean) =>
    measureRepeatedly({ what: `Comlink in Node, one thread, ${what}`, unit, target: "" }, RUNS, async () => {
      return (await overChannels(virtualSeconds, lookahead)).eventsPerSecond;
    });
  return [await of("windows", 40, true), await of("one event a call", 10, false)];
}

async function inWorkers(): Promise<readonly BenchmarkResult[]> {
  const server = await startDevServer();
  try {
    return await withBrowser(async (browser) => {
      const page = await browser.newPage();
      await page.goto(`${server.address}test/bench/browser/steps.html`);
      await page.waitForFunction(() => "measureSteps" in window);
      const of = (what: string, virtualSeconds: number, lookahead: boolean) =>
        measureRepeatedly({ what: `Comlink, five workers in Chromium, ${what}`, unit, target: "" }, RUNS, async () => {
          const pace = await page.evaluate(([duration, ahead]) => window.measureSteps(duration, ahead), [
            virtualSeconds,
            lookahead,
          ] as const);
          return pace.eventsPerSecond;
        });
      return [await of("windows", 40, true), await of("one event a call", 10, false)];
    });
  } finally {
    await server.close();
  }
}

/** Five replicas, in Node and in Chromium. */
export async function benchmarkComlink(): Promise<readonly BenchmarkResult[]> {
  return [...(await inNode()), ...(await inWorkers())];
}
