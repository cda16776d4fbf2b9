// The report computes its figures incrementally. These tests compare them with slow references, in runs that use every action.

import { expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { micros } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { createRun, replay } from "../../../src/model/history/replay.ts";
import { combineObservers } from "../../../src/model/observers/combineObservers.ts";
import { measureRun, REPORT_MONITORING } from "../../../src/model/report/measureRun.ts";
import { ShardedRun } from "../../../src/model/shards/shardedRun.ts";
import { compileTestScenario } from "../../cli/scenarioHelpers.ts";
import { caseCount, isLongSuite } from "../../support/cases.ts";
import { randomControllerScenario } from "../../support/controllerFuzzer.ts";
import { ACTION_NAMES, randomScenario } from "../../support/everyAction.ts";
import { couldAcknowledgeWrite } from "./referenceAvailability.ts";
import { ReferenceBusy } from "./referenceBusy.ts";
import { addUpExposure, type Interval, ReferenceShard } from "./referenceExposure.ts";
import { ReferenceLosses } from "./referenceLosses.ts";
import {
  DOOMED_IN_SNAPSHOT,
  EARLIER_WRITE_OUTLASTS,
  LAST_COPY_IN_FLIGHT,
  OLD_MEMBERS_ELECT_AGAIN,
  PARTITION_ENDS_WHILE_IDLE,
} from "./regressionScenarios.ts";

const SEEDS = Array.from({ length: caseCount(100, 5) }, (_, at) => at + 1);

/** Runs a scenario one instant at a time, and samples the references after each. */
function runWithReferences(file: object) {
  const { config, commands, until } = compileTestScenario(file);
  const inputs = { config, commands: [] };
  const dataset = datasetByName(config.workload.dataset);
  const run = replay(inputs, dataset, micros(-1), createRun(inputs, dataset, REPORT_MONITORING));
  const busy = run instanceof ShardedRun ? new ReferenceBusy(run.sharded) : undefined;
  const shards = run.clusters.map((cluster) => ({
    cluster,
    losses: new ReferenceLosses(cluster),
    exposure: new ReferenceShard(cluster),
    unavailable: 0,
  }));
  const ofShard = (shard: number) => {
    const { losses, exposure } = assertDefined(shards[shard], "a shard");
    return combineObservers([losses.observer, exposure.observer, busy?.observeShard(shard) ?? {}]);
  };
  const reportNow = measureRun(run, "", [busy ? { ofShard } : ofShard(0)]);
  const intervals: Interval[] = [];
  for (let now = 0; now < until;) {
    run.runUntil(micros(now));
    for (const command of commands.filter(({ at }) => at === now)) run.applyCommand(command);
    run.runUntil(micros(now + 1));
    const next = Math.max(now + 1, Math.min(run.dueAt, commands.find(({ at }) => at > now)?.at ?? until, until));
    for (const shard of shards) {
      shard.losses.sample();
      if (!couldAcknowledgeWrite(shard.cluster)) shard.unavailable += (next - now) / 1e6;
    }
    busy?.pass(now, next);
    if (busy) intervals.push({ micros: next - now, shards: shards.map(({ exposure }) => exposure.sample()) });
    now = next;
  }
  run.runUntil(until);
  return { report: reportNow(0).report, shards, intervals, busy };
}

it.runIf(isLongSuite)("uses every action in the random runs", () => {
  const used = SEEDS.flatMap((seed) =>
    [true, false].flatMap((isSharded) => randomScenario(seed, isSharded).actions.map((action) => action.do)),
  );
  expect(ACTION_NAMES.filter((name) => !used.includes(name))).toEqual([]);
});

it.each(SEEDS)("reports the reference's outage and losses, seed %i", (seed) => {
  const {
    report,
    shards: [reference],
  } = runWithReferences(randomScenario(seed, false));
  expect.soft(report.unavailableSeconds, "outage").toBeCloseTo(reference?.unavailable ?? -1, 2);
  // After two leaders in one term, a log position no longer identifies a write, so the reference does not apply.
  if (report.verdicts.ElectionSafety?.holds === false) return;
  expect.soft(report.writes.lost, "lost").toBe(reference?.losses.sample());
});

it.each(SEEDS.slice(0, caseCount(100, 2)))(
  "reports the reference's outage and losses with a controller, seed %i",
  (seed) => {
    const { report, shards } = runWithReferences({ ...randomControllerScenario(seed, false), until: "9s" });
    expect.soft(report.unavailableSeconds, "outage").toBeCloseTo(shards[0]?.unavailable ?? -1, 2);
    // The reference forgets restored writes.
    if (!report.backups?.restores) expect.soft(report.writes.lost, "lost").toBe(shards[0]?.losses.sample());
  },
);

it.each(SEEDS.slice(0, caseCount(100, 3)))("reports the reference's figures for a sharded cluster, seed %i", (seed) => {
  const { report, shards, intervals, busy } = runWithReferences(randomScenario(seed, true));
  const reports = Object.values(report.shards ?? {});
  for (const [at, { unavailable, losses }] of shards.entries()) {
    expect.soft(reports[at]?.unavailableSeconds, "outage").toBeCloseTo(unavailable, 2);
    expect.soft(reports[at]?.writes.lost, "lost").toBe(losses.sample());
  }
  const near = (figures: object) =>
    Object.fromEntries(
      Object.entries(figures).map(([name, value]) => [
        name,
        typeof value === "number" ? expect.closeTo(value, 2) : value,
      ]),
    );
  expect.soft(report.exposure, "exposure").toEqual(near(addUpExposure(intervals)));
  for (const [name, load] of Object.entries(assertDefined(busy, "the machines").addUp())) {
    expect.soft(report.machines?.[name], "load").toMatchObject(near(load));
  }
});

it("reports the reference's lost writes that were acknowledged after their timeout", () => {
  const modes = new Set();
  for (let seed = 1; seed <= caseCount(100, 3); seed += 1) {
    const file = randomScenario(seed, false);
    // The timeout is close to the usual latency. Wiping every disk also loses the writes that all replicas had.
    const workload = { ...file.workload, clientTimeout: file.cluster.mode === "async" ? "26ms" : "50ms" };
    // This reference forgets restored writes, so their loss is left to the recount of restores.
    const hasRestore = file.actions.some((action) => action.do === "restoreBackup");
    // The reference samples once per instant, so each wipe gets its own.
    const wipes =
      seed % 2 === 0 || hasRestore
        ? []
        : ["r1", "r2", "r3"].map((replica, at) => ({
            at: `${Number.parseInt(file.until, 10) - 200 + at}ms`,
            do: "wipe",
            replica,
          }));
    const { report, shards } = runWithReferences({ ...file, workload, actions: [...file.actions, ...wipes] });
    if (report.verdicts.ElectionSafety?.holds === false) continue;
    const { lost, lostAfterTimeout } = report.writes;
    const { losses } = assertDefined(shards[0], "the cluster");
    expect.soft([lost, lostAfterTimeout], `seed ${seed}`).toEqual([losses.sample(), losses.countLostAfterTimeout()]);
    if (lostAfterTimeout > 0 && lostAfterTimeout < lost) modes.add(file.cluster.mode === "leaderless");
  }
  expect(modes.size).toBe(2);
});

it.each(["wipe", "removeReplica"])("counts a leaderless item's earlier write when its last copy goes: %s", (action) => {
  const actions = [...EARLIER_WRITE_OUTLASTS.actions, { at: "3002ms", do: action, replica: "r3" }];
  const { report, shards } = runWithReferences({ ...EARLIER_WRITE_OUTLASTS, actions });
  expect([report.writes.lost, shards[0]?.losses.sample()]).toEqual([2, 2]);
});

it("does not count the writes of a leader that the old members elect after a forced new cluster", () => {
  const countLost = (until: string) => {
    const { report, shards } = runWithReferences({ ...OLD_MEMBERS_ELECT_AGAIN, until });
    return [report.writes.lost, shards[0]?.losses.sample()];
  };
  expect([countLost("8s"), countLost("11s")]).toEqual([
    [200, 200],
    [200, 200],
  ]);
});

it("counts doomed writes that are left only in a snapshot", () => {
  const { report, shards } = runWithReferences(DOOMED_IN_SNAPSHOT);
  expect([report.writes.lost, shards[0]?.losses.sample()]).toEqual([33, 33]);
});

it("counts an in-flight write as lost only if no follower stores it", () => {
  const countLost = (...actions: object[]) => {
    const file = { ...LAST_COPY_IN_FLIGHT, actions: [...LAST_COPY_IN_FLIGHT.actions, ...actions] };
    const { report, shards } = runWithReferences(file);
    return [report.writes.lost, shards[0]?.losses.sample()];
  };
  expect(countLost()).toEqual([0, 0]);
  expect(countLost({ at: "3790ms", do: "crash", replica: "r3", for: "100ms" })).toEqual([1, 1]);
});

it("counts an outage up to the end of a partition, even if the shard is idle", () => {
  const { report, shards } = runWithReferences(PARTITION_ENDS_WHILE_IDLE);
  expect(Object.values(report.shards ?? {})[0]?.unavailableSeconds).toBeCloseTo(shards[0]?.unavailable ?? -1, 2);
});
