// The recall statistics in a report summarise the probe's samples.
import { expect, it } from "vitest";
import { InvariantError } from "../../../../src/base/assert.ts";
import { clientIds, replicaId } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import { datasetByName } from "../../../../src/data/datasets/dataset.ts";
import { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import { combineObservers } from "../../../../src/model/observers/combineObservers.ts";
import { monitorOf } from "../../../../src/model/observers/monitor.ts";
import { RecallProbe } from "../../../../src/model/observers/search/recallStatistics.ts";
import { defaultRun } from "../../../../src/model/protocol/config/defaults.ts";
import { withMonitor } from "../../../support/withMonitor.ts";

it("throws with the time and seed if a replica's store differs from its log", () => {
  const run = withMonitor(new InlineRun(defaultRun(7), datasetByName("products")));
  run.state.observer = combineObservers([new RecallProbe(run.state).observer]);
  run.runUntil(seconds(2.5));
  run.state.replicas[1]?.disk.entries.splice(3, 1);
  expect(() => run.runUntil(seconds(4))).toThrow(
    new InvariantError("the data on r2 differs from its log (at 3 s, seed 7): its recall is unknown"),
  );
});

it("reports mean and minimum recall per replica, and none for a replica that never ran", () => {
  const config = defaultRun(7);
  const cluster = { ...config.cluster, mode: "asynchronous" as const, initialLeader: replicaId(1) };
  const run = withMonitor(new InlineRun({ ...config, cluster }, datasetByName("products")));
  run.command({ kind: "crash", replicaId: replicaId(2) });
  const probe = new RecallProbe(run.state);
  run.state.observer = combineObservers([probe.observer]);
  run.runUntil(seconds(2));
  run.command({ kind: "partition", groups: [[replicaId(1), replicaId(2), ...clientIds(3)], [replicaId(3)]] });
  run.runUntil(seconds(12));
  const samples = monitorOf(run.state).outbox.recalls.map(({ recall }) => recall);
  const of = (slot: number) => samples.map((recall) => recall[slot] ?? Number.NaN).filter((one) => !Number.isNaN(one));
  const mean = (values: readonly number[]) => values.reduce((sum, one) => sum + one, 0) / values.length;
  const report = probe.report();
  expect(report).toMatchObject({ k: 5, queries: 32 });
  expect(Object.keys(report.replicas)).toEqual(["r1", "r2", "r3"]);
  expect(report.replicas.r2).toEqual({ mean: null, least: null });
  expect(report.replicas.r3?.mean).toBeCloseTo(mean(of(2)), 12);
  expect(report.replicas.r3?.least).toBe(Math.min(...of(2)));
  expect(report.mean).toBeCloseTo(mean([...of(0), ...of(2)]), 12);
  expect(report.least).toBe(report.replicas.r3?.least);
  expect(report.least).toBeLessThan(0.98);
});
