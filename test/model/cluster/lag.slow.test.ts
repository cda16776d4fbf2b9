// A replica that lags behind applies writes late and keeps answering reads, without an election or a false alarm.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { clientId, replicaId } from "../../../src/base/ids.ts";
import { micros } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { createRun, replay } from "../../../src/model/history/replay.ts";
import { measureRun, REPORT_MONITORING } from "../../../src/model/report/measureRun.ts";
import { IntentionQueue } from "../../../src/view/controllers/intentions/intentionQueue.ts";
import { FrameSource } from "../../../src/view/store/frameSource.ts";
import { buildReplicaMenu } from "../../../src/view/ui/views/cluster/stage/replicaMenu.ts";
import { compileTestScenario } from "../../cli/scenarioHelpers.ts";
import { caseCount } from "../../support/cases.ts";
import { drawFaultSchedule } from "../../support/faultSpacing.ts";
import { inlineServices } from "../../support/inlineServices.ts";
import { type ItemWalk, PRODUCT, startWalk } from "../../support/itemWalk.ts";
import { createPicker } from "../../support/seededPicker.ts";

const [r1, r2] = [replicaId(1), replicaId(2)];
const QUIET = { clients: 3, writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 };
const start = (cluster: object) => startWalk({ cluster, workload: QUIET });

/** Chooses an entry of r2's real menu. */
async function choose(walk: ItemWalk, name: string): Promise<void> {
  const { store, session } = walk;
  const entry = buildReplicaMenu(r2, store.getState(), undefined)
    .flat()
    .find((candidate) => candidate.name === name);
  const openComparison = () => expect.unreachable("Nothing is compared here.");
  // The walk fills the store itself.
  const intentions = new IntentionQueue(session, store, { refresh: async () => undefined });
  await assertDefined(
    entry?.perform,
    name,
  )({ ...inlineServices, session, store, intentions, frames: new FrameSource(), openComparison });
  await walk.look();
}

async function readFromR2(walk: ItemWalk) {
  await walk.give({ kind: "read", client: clientId(2), id: PRODUCT, to: r2 });
  await walk.wait(100);
  const read = walk.item.operations.findLast((operation) => operation.kind === "read");
  return read?.outcome === "answered" ? { from: read.replicaId, isStale: read.missed !== undefined } : undefined;
}

async function writeWhileLagging(cluster: object): Promise<ItemWalk> {
  const walk = await start(cluster);
  await choose(walk, "Lag behind");
  await walk.write(1, 149);
  await walk.wait(200);
  return walk;
}

const LED = { leader: "r1" };
const listTerms = ({ store }: ItemWalk) => store.getState().replicas.map(({ term, role }) => `${role} ${term}`);
const isStaleOnR2 = ({ item }: ItemWalk) => item.copies.find((copy) => copy.replicaId === r2)?.isStale;

describe.each([
  ["Raft, asynchronous", { ...LED, mode: "async" }],
  ["Raft, quorum", { ...LED, mode: "quorum" }],
  ["Raft, synchronous", { ...LED, mode: "sync" }],
  ["a controller, asynchronous", { ...LED, mode: "async", controller: {} }],
  ["a controller, synchronous", { ...LED, mode: "sync", controller: {} }],
  ["no leader", { mode: "leaderless", readQuorum: 1 }],
])("with %s", (_, cluster) => {
  it("one click and one write give a stale read for about a second, and no election", async () => {
    const walk = await writeWhileLagging(cluster);
    const terms = listTerms(await start(cluster));
    expect(walk.item.operations).toMatchObject([{ outcome: "acknowledged" }]);
    await walk.wait(600);
    expect(await readFromR2(walk)).toEqual({ from: r2, isStale: true });
    await walk.wait(200);
    expect(await readFromR2(walk)).toEqual({ from: r2, isStale: false });
    await walk.wait(10_000);
    expect(listTerms(walk)).toEqual(terms);
  });

  it("Stop lagging ends it", async () => {
    const walk = await writeWhileLagging(cluster);
    await choose(walk, "Stop lagging");
    await walk.write(1, 99);
    await walk.wait(200);
    expect(await readFromR2(walk)).toEqual({ from: r2, isStale: false });
  });

  it("the lag outlasts a restart", async () => {
    const walk = await writeWhileLagging(cluster);
    await walk.give({ kind: "crash", replicaId: r2 }, { kind: "restart", replicaId: r2 });
    await walk.wait(5_000);
    expect(isStaleOnR2(walk)).toBe(false);
    await walk.write(1, 99);
    await walk.wait(500);
    expect(isStaleOnR2(walk)).toBe(true);
  });
});

it("overlapping quorums hide a lagging replica", async () => {
  expect(await readFromR2(await writeWhileLagging({ mode: "leaderless" }))).toEqual({ from: r2, isStale: false });
});

it("a lagging replica that becomes the leader applies its backlog at once, and lags again as a follower", async () => {
  const walk = await writeWhileLagging(LED);
  await walk.give({ kind: "transfer", replicaId: r2 });
  await walk.wait(100);
  expect(await readFromR2(walk)).toEqual({ from: r2, isStale: false });
  await walk.give({ kind: "transfer", replicaId: r1 });
  await walk.wait(200);
  await walk.write(1, 99);
  await walk.wait(200);
  expect(await readFromR2(walk)).toEqual({ from: r2, isStale: true });
});

it.each([
  ["2s", { from: r2, isStale: true }],
  ["50ms", undefined],
])("with a staleness bound of %s, the lagging replica's answer is %o", async (stalenessBound, answer) => {
  expect(await readFromR2(await writeWhileLagging({ ...LED, readPolicy: "bounded", stalenessBound }))).toEqual(answer);
});

function createRandomScenario(seed: number) {
  const pick = createPicker(seed, 910);
  const led = {
    mode: pick("async", "quorum", "sync"),
    readPolicy: pick("any", "session", "monotonic", "bounded", "quorum", "leader", "linearizable"),
    stalenessBound: pick("200ms", "2s"),
    refreshInterval: pick("0s", "300ms"),
  };
  const leaderless = { mode: "leaderless", writeQuorum: pick(1, 2, 3), readQuorum: pick(1, 2, 3) };
  const isSharded = seed % 5 === 0;
  const cluster = { ...[led, { ...led, controller: {} }, leaderless][seed % 3], fsyncTime: pick("0s", "10ms") };
  const { slots, endMs } = drawFaultSchedule(seed, 10, 200);
  const actions = slots.map(({ atMs, lastsMs }, step) => {
    const at = `${atMs}ms`;
    const replica = pick("r1", "r2", "r3");
    const lag = { do: "lag", replica, delay: pick("300ms", "1s", "3s"), ...(isSharded && { shard: "A" }) };
    const target = isSharded ? { machine: pick("m1", "m2", "m3") } : { replica };
    const fault = step % 2 === 0 ? lag : { do: pick("crash", "pause", "isolate"), ...target };
    return step === 5 && pick(true, false)
      ? { at, do: "wipe", ...target }
      : { at, ...fault, for: pick("2500ms", `${lastsMs}ms`, `${lastsMs}ms`) };
  });
  const workload = { embedding: "letters", writesPerSecond: 30, readsPerSecond: 30, searchesPerSecond: 2 };
  const stop = { at: `${endMs + 3_000}ms`, do: "setRates", writesPerSecond: 0 };
  return {
    ...{
      format: "replicascope-scenario",
      version: 1,
      seed,
      cluster,
      workload,
      actions: [...actions, stop],
      until: `${endMs + 18_000}ms`,
    },
    ...(isSharded && { shards: { count: 2, machines: 3 } }),
  };
}

it.each(Array.from({ length: caseCount(150, 15) }, (_, index) => index + 1))(
  "random faults beside a lag violate no guarantee, and the replicas end up equal (seed %i)",
  (seed) => {
    const { config, commands, until } = compileTestScenario(createRandomScenario(seed));
    const inputs = { config, commands: [] };
    const dataset = datasetByName(config.workload.dataset);
    const run = replay(inputs, dataset, micros(-1), createRun(inputs, dataset, REPORT_MONITORING));
    const reportNow = measureRun(run, "", []);
    for (const command of commands) {
      run.runUntil(command.at);
      run.applyCommand(command);
    }
    run.runUntil(until);
    const verdicts = Object.entries(reportNow(0).report.verdicts);
    expect(
      verdicts.flatMap(([name, { brokenPromise, message }]) => (brokenPromise ? `${name}: ${message}` : [])),
    ).toEqual([]);
    for (const { replicas } of run.clusters)
      expect(new Set([...replicas.values()].map(({ store }) => store.digest.low)).size).toBe(1);
  },
);
