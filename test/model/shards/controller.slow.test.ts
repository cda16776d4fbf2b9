// Healing, moves and rolling restarts of shards whose leaders a controller appoints.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { CONTROLLER, replicaId as m } from "../../../src/base/ids.ts";
import { millis, seconds, toSeconds } from "../../../src/base/units.ts";
import { measureQuorumHealth } from "../../../src/model/cluster/quorumHealth.ts";
import type { Command } from "../../../src/model/protocol/commands.ts";
import { ROLLING_RESTART_TIMEOUT } from "../../../src/model/protocol/shards/shards.ts";
import { findMissingReplicas } from "../../../src/model/shards/failureDetection.ts";
import { measureCapacity } from "../../../src/model/shards/measureCapacity.ts";
import { countWriteLosses } from "../../../src/model/shards/restartOutcome.ts";
import type { ShardedRun } from "../../../src/model/shards/shardedRun.ts";
import { caseCount } from "../../support/cases.ts";
import {
  buildZones,
  controllerHealingConfig,
  healAndFindViolations,
  runSelfHealingFuzz,
} from "../../support/selfHealingFuzzer.ts";
import { runAfter, startShardsWithController as start } from "../../support/shardedClusters.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const HEALING = { count: 1, healAfter: seconds(1) };
const RESTART = { kind: "restartAll", lasts: millis(300), caughtUp: true, leaderLast: true, handOver: false } as const;
const crash = (id: number): Command => ({ kind: "crash", replicaId: m(id) });
const listObstacles = (run: ShardedRun) => findMissingReplicas(run.sharded).map(({ obstacle }) => obstacle);
const listHosts = (run: ShardedRun) => run.sharded.state.table.flat().filter((id) => id !== undefined);

function acceptsWrites(run: ShardedRun): boolean {
  runAfter(run, 2);
  return run.sharded.state.savedAt.every((times) => run.at - (times.at(-1) ?? 0) < seconds(2));
}

describe("healing with a controller", () => {
  it.each([1, 2])("outlives both original replicas with minInSync %i", (minInSync) => {
    const run = start({ minInSync }, HEALING);
    runAfter(run, 3, crash(1));
    runAfter(run, 3, crash(2));
    expect([listHosts(run), acceptsWrites(run)]).toEqual([[3, 4], true]);
    expect(healAndFindViolations(run)).toEqual([]);
  });

  it.each([0, 40, 80, 120, 160, 200, 240, 280, 320, 400])(
    "replaces a learner that dies below minInSync after %i ms",
    (delay) => {
      const run = start({ minInSync: 2 }, HEALING);
      run.command(crash(2));
      while (listHosts(run).length === 2 && run.at < seconds(5)) runAfter(run, 0.01);
      runAfter(run, delay / 1_000);
      runAfter(run, 4, crash(3));
      expect([listHosts(run), acceptsWrites(run)]).toEqual([[1, 4], true]);
      expect(healAndFindViolations(run)).toEqual([]);
    },
  );

  it("fills a gap of two replicas", () => {
    const run = start({ minInSync: 3 }, HEALING, { replicaCount: 3 });
    runAfter(run, 5, crash(2), crash(3));
    expect([listHosts(run), acceptsWrites(run)]).toEqual([[1, 4, 5], true]);
    expect(healAndFindViolations(run)).toEqual([]);
  });

  it("waits for the controller", () => {
    const run = start({}, HEALING);
    runAfter(run, 3, { kind: "crashController" }, crash(2));
    expect([listHosts(run), listObstacles(run)]).toEqual([[1, 2], ["controller"]]);
    expect(measureQuorumHealth(assertDefined(run.sharded.clusters[0], "a shard")).isBlocked).toBe(true);
    runAfter(run, 2, { kind: "restartController" });
    expect(listHosts(run)).toEqual([1, 3]);
  });

  it("does not rebuild from a replica that is out of sync", () => {
    const run = start({}, { count: 1, healAfter: seconds(2) });
    runAfter(run, 1, crash(2));
    runAfter(run, 4, crash(1), { kind: "restart", replicaId: m(2) });
    expect([listHosts(run), listObstacles(run)[0]]).toEqual([[1, 2], "leader"]);
  });

  it("rebuilds on the controller's side of a partition, even if that side is smaller", () => {
    const run = start({}, HEALING);
    runAfter(run, 4, { kind: "partition", groups: [[CONTROLLER, m(2), m(5)]] });
    expect(run.sharded.state.repair.rebuilt).toMatchObject([{ from: 1, to: 5 }]);
    expect(healAndFindViolations(run)).toEqual([]);
  });

  it("keeps a rebuild that the winner of an unclean election missed", () => {
    const run = start({}, HEALING, { replicaCount: 3, mode: "asynchronous" });
    runAfter(run, 0.9, crash(3));
    runAfter(run, 0.8, crash(2));
    expect(run.sharded.state.repair.rebuilt).toMatchObject([{ from: 3, replica: 4, to: 5 }]);
    runAfter(run, 0.8, crash(1), crash(5), { kind: "restart", replicaId: m(2) });
    expect(run.sharded.clusters[0]?.controller?.assignment).toMatchObject({
      leader: 2,
      members: { voters: [1, 2, 4] },
    });
    expect(healAndFindViolations(run)).toEqual([]);
  });

  it.each(Array.from({ length: caseCount(100, 2) }, (_, seed) => seed))(
    "recovers from random faults, seed %i",
    (seed) => {
      const run = runSelfHealingFuzz(seed, 16, undefined, false, controllerHealingConfig(seed));
      expect(healAndFindViolations(run)).toEqual([]);
    },
  );
});

describe.each(["asynchronous", "synchronous"] as const)("maintenance with a controller in %s mode", (mode) => {
  it.each([false, true])("restarts every machine and keeps an in-sync replica running (by zone: %s)", (byZone) => {
    const run = start({ uncleanElection: false }, { machines: 4, zones: buildZones([1, 2], [3, 4]) }, { mode });
    const { state, clusters } = run.sharded;
    run.command({ ...RESTART, ...(byZone && { byZone }) });
    while (state.restarts !== undefined && run.at < seconds(20)) {
      runAfter(run, 0.1);
      for (const { replicas, controller } of clusters)
        expect(replicas.some(({ id, alive }) => alive && controller?.assignment.inSync.includes(id))).toBe(true);
    }
    expect([state.lastRestart?.isComplete, countWriteLosses(clusters).lost]).toEqual([true, 0]);
  });

  it.each<Command>([crash(2), { kind: "crashController" }])("never restarts the leader after $kind", (fault) => {
    const run = start({}, { count: 1, machines: 2 }, { mode });
    runAfter(run, 1, fault);
    runAfter(run, toSeconds(ROLLING_RESTART_TIMEOUT) + 1, RESTART);
    expect(run.sharded.clusters[0]?.controller?.assignment).toMatchObject({ leader: 1, term: 1 });
    expect(run.sharded.state.lastRestart?.isComplete).toBe(false);
  });

  it("drains a machine only once the controller is back, and fails no write meanwhile", () => {
    const run = start({}, {}, { mode });
    runAfter(run, 4, { kind: "crashController" }, { kind: "addMachine" }, { kind: "removeMachine", machine: m(1) });
    expect([run.sharded.state.completedMoves, countWriteLosses(run.sharded.clusters).failed]).toEqual([[], 0]);
    expect(healAndFindViolations(run)).toEqual([]);
    expect(listHosts(run)).not.toContain(1);
    expect(countWriteLosses(run.sharded.clusters).lost).toBe(0);
  });
});

it("measures the capacity for replicated writes, with every follower in sync", () => {
  const { config } = start().sharded.state;
  const { controller: _, ...cluster } = config.cluster;
  const size = { shards: 1, machines: 2 };
  const withElections = measureCapacity({ ...config, cluster }, tinyDataset, size).writesPerSecond;
  expect(Math.abs(measureCapacity(config, tinyDataset, size).writesPerSecond / withElections - 1)).toBeLessThan(0.15);
});
