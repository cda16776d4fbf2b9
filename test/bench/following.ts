/**
 * Measures the processor time from choosing a product until a frame has its labels, early and late in a run (5
 * replicas, 5 writes/s, 2 searches/s). The session runs in this thread.
 */
import { assertDefined } from "../../src/base/assert.ts";
import { clientId } from "../../src/base/ids.ts";
import { seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { HostedSession } from "../../src/host/session.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { InlineHost } from "../support/inlineHost.ts";
import { type BenchmarkResult, calibrate, median } from "./measure.ts";

const WRITTEN_PRODUCT = "p-001";
const CASES = [
  ["the first product", "p-002"],
  ["another product", "p-003"],
  ["a product that the user wrote at second 5", WRITTEN_PRODUCT],
] as const;
/** The cost depends on the distance from a checkpoint and from the start of a tracing period, so the time varies. */
const OFFSETS_IN_SECONDS = [0, -7, 7, -14, 14, -1, 21];

async function openWrittenRun(): Promise<HostedSession> {
  const session = new HostedSession({ host: new InlineHost(), datasetByName });
  const scenario = { cluster: { replicas: 5 }, workload: { writesPerSecond: 5, searchesPerSecond: 2 } };
  await session.pause();
  await session.open(compileInputs(scenario), seconds(5));
  const { payload, embedding } = assertDefined(await session.query("item", WRITTEN_PRODUCT), "the product");
  const draft = { kind: "put", id: WRITTEN_PRODUCT, values: embedding.values, payload } as const;
  await session.command({ kind: "write", client: clientId(1), draft });
  return session;
}

async function measureLabelsMs(session: HostedSession, id: string): Promise<number> {
  const start = process.cpuUsage();
  while ((await session.pull(id)).followedItem === undefined);
  const { user, system } = process.cpuUsage(start);
  return (user + system) / 1_000;
}

/** For each case, the times at all offsets from `minutes`. */
async function measureAt(session: HostedSession, minutes: number): Promise<readonly (readonly number[])[]> {
  const runs: number[][] = CASES.map(() => []);
  for (const offset of OFFSETS_IN_SECONDS) {
    await session.seek(seconds(60 * minutes + offset));
    // A frame without a followed product discards the previous trace.
    await session.pull();
    for (const [index, [, id]] of CASES.entries()) runs[index]?.push(await measureLabelsMs(session, id));
  }
  return runs;
}

export async function benchmarkFollowing(): Promise<readonly BenchmarkResult[]> {
  const session = await openWrittenRun();
  try {
    // Warms up the JIT.
    await measureAt(session, 1);
    const [early, late] = [await measureAt(session, 1), await measureAt(session, 50)];
    const calibration = [calibrate()];
    return CASES.flatMap(([name], index) => {
      const [earlyRuns = [], lateRuns = []] = [early[index], late[index]];
      const ratios = lateRuns.map((milliseconds) => milliseconds / median(earlyRuns));
      return [
        { what: `labels of ${name}, after 1 minute`, unit: "ms", target: "", runs: earlyRuns, calibration },
        { what: `labels of ${name}, after 50 minutes`, unit: "ms", target: "", runs: lateRuns, calibration },
        { what: `labels of ${name}, 50 minutes beside 1`, unit: "times", target: "<= 3", runs: ratios, calibration },
      ];
    });
  } finally {
    session.close();
  }
}
