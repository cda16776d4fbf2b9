/**
 * The in-page part of the Comlink benchmark, which runs a session in real workers at full speed. Served by Vite's dev
 * server.
 */
import { addTime, type Micros, seconds } from "../../../src/base/units.ts";
import { openSession } from "../../../src/host/openSession.ts";
import { fiveReplicaConfig, type Throughput, WARM_UP } from "../comlinkWorkload.ts";

/** Events and virtual seconds per wall second over `virtualSeconds`. */
async function measureSteps(virtualSeconds: number, lookahead: boolean): Promise<Throughput> {
  const inputs = { config: fiveReplicaConfig(), commands: [] };
  const session = await openSession({ inputs, at: WARM_UP, lookahead });
  try {
    await session.pause();
    const before = (await session.pull()).counters.eventsProcessed;
    const until: Micros = addTime(WARM_UP, seconds(virtualSeconds));
    const start = performance.now();
    await session.runTo(until);
    const wallSeconds = (performance.now() - start) / 1_000;
    const events = (await session.pull()).counters.eventsProcessed - before;
    return { eventsPerSecond: events / wallSeconds, virtualPerSecond: virtualSeconds / wallSeconds };
  } finally {
    session.close();
  }
}

declare global {
  interface Window {
    measureSteps: typeof measureSteps;
  }
}

window.measureSteps = measureSteps;
