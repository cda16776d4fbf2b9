// The causes of the drill: their phases add up, and the options that they blame do govern the result.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import type { FailureId } from "../../src/data/databases/failures.ts";
import { readOption, withOption } from "../../src/data/scenarios/config/optionPaths.ts";
import { type BlamedOption, describeCause, explainTrial } from "../../src/drill/causeText.ts";
import { summarizeCell } from "../../src/drill/cellResult.ts";
import { checkSetup, configOfSetup } from "../../src/drill/clusterSetup.ts";
import { listCellTasks } from "../../src/drill/drillPlan.ts";
import type { ClusterSetup, FailureTask, FailureTrial } from "../../src/drill/drillTypes.ts";
import { restartsOnlyCopy } from "../../src/drill/failureTable.ts";
import { electsLeader } from "../../src/model/protocol/config/clusterTraits.ts";
import type { RunConfig } from "../../src/model/protocol/config/config.ts";
import { DEFAULT_CONTROLLER } from "../../src/model/protocol/controller/controller.ts";
import { caseCount } from "../support/cases.ts";
import { planSetups } from "../support/drills.ts";
import { createRandomSetup } from "../support/randomClusters.ts";
import { runSharedFailureTrial } from "../support/sharedTrials.ts";

const ORDINARY_FAILOVER = {
  "cluster.mode": "async",
  "cluster.degrade": undefined,
  "cluster.controller.uncleanElection": undefined,
  "cluster.controller.client": undefined,
};

const double = (duration = 0) => `${duration / 500}ms`;
const half = (duration = 0) => `${duration / 2_000}ms`;

/** For each option that a cause can blame, other values for it. A cause is right if one of them changes the result. */
function listProbes(path: string, { cluster, workload, shards }: RunConfig, isRestart: boolean): readonly object[] {
  const { controller = DEFAULT_CONTROLLER, replicaCount, electionTimeout } = cluster;
  const grow = (more: number) => ({
    [path]: replicaCount + more,
    ...(shards && { "shards.machines": shards.machines + more }),
  });
  const set = (...values: unknown[]) => values.map((value) => ({ [path]: value }));
  switch (path.replace(/^cluster\.(controller\.|metadata\.)?/, "")) {
    case "replicas":
      // The rules for replication and failover mean nothing to a single replica, so they may keep others from helping.
      return [...(replicaCount === 1 ? [{ ...grow(2), ...ORDINARY_FAILOVER }] : []), grow(2), grow(4)];
    case "shards.machines":
      return set((shards?.machines ?? 0) + 2);
    case "mode":
      return set(cluster.mode === "synchronous" ? "async" : "sync");
    case "writeQuorum":
      return set(1, replicaCount);
    case "readQuorum":
      return set(1);
    case "degrade":
      return set(false);
    case "rules.persistLog":
      return set(true);
    case "electionTimeout":
      return set(
        [half(electionTimeout.min), half(electionTimeout.max)],
        [double(electionTimeout.min), double(electionTimeout.max)],
      );
    case "predecessorTimeout":
      return set(undefined);
    case "restartTime":
      return set("2s");
    case "members":
      return [{ [path]: undefined, "cluster.controller.firstMember": undefined }];
    case "failsafe":
      return set(!controller.failsafe);
    case "uncleanElection":
      return set(!controller.uncleanElection);
    case "minInSync":
      return set(controller.minInSync === 1 ? 2 : 1);
    case "maxFailoverLag":
    case "minFollowers":
    case "client":
    case "handover":
      return set(undefined);
    case "failoverAfter":
      return set(`${controller.failoverAfter / 1e6 + 3}s`, `${controller.failoverAfter / 1e6 - 0.9}s`);
    case "pingInterval":
    case "maxLag":
    case "leaderTimeout":
    case "electionTime":
    case "excludeAfter":
    case "promotionTime":
      return set("10ms", ...[half, double].map((scale) => scale(Number(readOption({ cluster }, path)))));
    case "workload.clientTimeout":
      return set(half(workload.clientTimeout), double(workload.clientTimeout));
    case "workload.writesPerSecond":
      // A restart of exactly one second lasts as long as the gap between writes, so only a lower rate shows the gap.
      return set(...[4, 10, ...(isRestart ? [0.5] : [])].map((factor) => factor * workload.writesPerSecond));
    default:
      throw new Error(`No probe for ${path}`);
  }
}

function rerun(task: FailureTask, changes: object) {
  const setup = Object.entries(changes).reduce((made, [path, value]) => withOption(made, path, value), task.setup);
  return checkSetup(setup).ok ? runSharedFailureTrial({ ...task, setup }) : undefined;
}

function measure(of: BlamedOption["of"], { figures }: FailureTrial) {
  return of === "loss" ? figures.lostWrites : figures.writeOutageSeconds;
}

/** The blamed options that do not change the result. Obstacles that last equally long are removed together. */
function listInnocent(task: FailureTask, trial: FailureTrial, blamed: readonly BlamedOption[]) {
  const config = configOfSetup(task.setup);
  const isRestart = task.failure === "leader-restart" || task.failure === "rolling-restart";
  const isJoint = trial.outage?.phases.some(({ alongside }) => alongside.length > 0);
  return blamed.filter(({ of, path }) => {
    // Such a pause is shorter than the time between a client's writes, so any change leaves a similar one.
    if (of === "outage" && measure(of, trial) < 0.5) return false;
    const others = blamed
      .filter((other) => (isJoint || of === "loss") && other.of === of)
      .map((other) => listProbes(other.path, config, isRestart)[0]);
    const probes = listProbes(path, config, isRestart).flatMap((probe) => [
      probe,
      ...(others.length > 1 ? [Object.assign({}, ...others, probe)] : []),
    ]);
    return !probes.some((probe) => {
      const other = rerun(task, probe);
      // An outage that ends by itself can happen to last as long as the fault for which the other run waited.
      if (of === "outage" && trial.recovery === "afterRepair" && other?.recovery === "alone") return true;
      return other !== undefined && Math.abs(measure(of, other) - measure(of, trial)) >= (of === "loss" ? 1 : 0.05);
    });
  });
}

function planColumn(setup: ClusterSetup) {
  return assertDefined(planSetups([setup]).columns[0], "a column");
}

describe("causes in random clusters", () => {
  const seeds = Array.from({ length: caseCount(200, 2) }, (_, at) => at + 1);
  it.each(seeds)("add up, and blame options that change the result, with seed %i", (seed) => {
    const setup = createRandomSetup(seed);
    const column = planColumn(setup);
    for (const task of column.cells.flatMap((cell) => listCellTasks(column, cell, seed))) {
      const trial = runSharedFailureTrial(task);
      const { cause, phases, losses, blamed } = explainTrial(trial, column);
      const context = `${task.failure} in ${JSON.stringify(setup)}: ${phases.map(({ kind, seconds }) => `${kind} ${seconds}`)}`;
      const seconds = phases.reduce((sum, phase) => sum + phase.seconds, 0);
      const { writeOutageSeconds, lostWrites } = trial.figures;
      expect(Math.abs(seconds - (trial.hasOutage ? writeOutageSeconds : 0)), context).toBeLessThanOrEqual(0.001);
      expect(
        losses.reduce((sum, { writes }) => sum + writes, 0),
        context,
      ).toBe(lostWrites);
      expect(cause !== undefined, context).toBe(trial.hasOutage || lostWrites > 0);
      const vague = phases.filter(
        ({ kind, seconds }) => seconds > (kind === "unknown" ? 0.05 : kind === "writeInFlight" ? 1 : Infinity),
      );
      expect([...vague, ...losses.filter(({ kind }) => kind === "unknown")], context).toEqual([]);
      // No replica restarts in less than a timeout in the other failures, and none takes more than 3 s.
      const restarts = phases.filter(({ kind }) => kind === "replicaRestart");
      // The restart of an only copy includes the election in which it regains its role.
      const config = configOfSetup(task.setup);
      const isElected = restartsOnlyCopy(task.failure, config) && electsLeader(config.cluster);
      const election = isElected ? config.cluster.electionTimeout.max / 1e6 : 0;
      const longestRestart = /restart|follower-then-leader/.test(task.failure) ? 3.1 + election : 0;
      expect(
        restarts.filter((phase) => phase.seconds > longestRestart),
        context,
      ).toEqual([]);
      expect(listInnocent(task, trial, blamed), context).toEqual([]);
    }
  });

  it("notices an option that is blamed wrongly", () => {
    const { task, trial } = runCell({ cluster: { preset: "patroni-sync" } }, "follower-then-leader");
    // Nobody notices the leader's crash for 30 s, but no replica could take over anyway.
    const blamed: BlamedOption[] = [{ of: "outage", path: "cluster.controller.failoverAfter", names: ["ttl"] }];
    expect(listInnocent(task, trial, blamed)).toEqual(blamed);
  });
});

function runCell(setup: ClusterSetup, failure: FailureId) {
  const column = planColumn(setup);
  const tasks = listCellTasks(column, { id: failure, status: "pending" }, 1);
  const trials = tasks.map(runSharedFailureTrial);
  const [task, trial] = [assertDefined(tasks[0], "a task"), assertDefined(trials[0], "a run")];
  return { column, task, trial, cause: describeCause(summarizeCell([trials]), column) };
}

describe("the sentence of a cause", () => {
  it.each<[ClusterSetup["cluster"], FailureId, RegExp]>([
    [
      { preset: "patroni" },
      "leader-crash",
      /^A lease must run out even after a crash, .* 30 s after the leader’s last ping \(ttl\)\.$/,
    ],
    [
      { preset: "patroni" },
      "leader-isolated",
      /\(ttl\)\. The isolated leader acknowledged \d+ writes .*\(synchronous_mode\)\.$/,
    ],
    [
      { preset: "patroni", settings: { maximum_lag_on_failover: 70_000 } },
      "follower-then-leader",
      /took over without \d+ writes .* In another run: .*\(maximum_lag_on_failover\)\.$/,
    ],
    [
      { preset: "patroni-sync", settings: { synchronous_mode_strict: true } },
      "follower-pause",
      /^Fewer replicas .*\(synchronous_mode_strict\)\.$/,
    ],
    [
      { preset: "patroni", controller: { members: "shared" } },
      "follower-pause",
      /^The controller \(etcd\) had no majority/,
    ],
    [{ preset: "patroni", replicas: 1 }, "leader-pause", /^The clients could reach no running replica/],
    [{ preset: "opensearch" }, "leader-crash", /^The controller noticed the crash at once/],
    [
      { preset: "opensearch", replicas: 3, controller: { members: "shared" } },
      "leader-pause",
      /its own leader had failed; then no follower/,
    ],
    [{ preset: "mongodb", settings: { w: 1 } }, "leader-isolated", /^(?!.*lease).*\(electionTimeoutMillis\).*\(w\)\.$/],
    [
      { preset: "redis-sentinel" },
      "leader-pause",
      /^The sticky client stayed with its silent leader.*after the client’s timeout\.$/,
    ],
    [{ preset: "weaviate" }, "leader-crash", /^Every write needs the leader of the metadata, so all nodes refused/],
    [{ preset: "weaviate", replicas: 2, writeQuorum: 1 }, "leader-crash", /too few nodes were left/],
    [{ preset: "cassandra" }, "follower-then-leader", /than the 2 that a write waits for \(consistency\)\.$/],
    [
      { mode: "leaderless", writeQuorum: 1, replicas: 1, readQuorum: 1 },
      "disk-loss",
      /The lost disk took \d+ writes with it/,
    ],
    [{ mode: "sync" }, "follower-pause", /^Fewer replicas were left than the \d that a write waits for \(mode\)\.$/],
  ])("uses the terms of %j for %s", (cluster, failure, expected) => {
    expect(runCell({ cluster }, failure).cause).toMatch(expected);
  });

  it("blames the number of replicas for a restart only if another copy could have taken over", () => {
    const explain = (preset: "patroni" | "opensearch" | "mongodb") =>
      runCell({ cluster: { preset, replicas: 1 } }, "leader-restart").cause;
    expect(explain("opensearch")).toMatch(/only copy .* back in service \(/);
    expect(explain("patroni")).toMatch(/only copy .* back in service[;.]/);
    expect(explain("mongodb")).toMatch(/only copy .* after its election timeout \(electionTimeoutMillis\)/);
  });

  it("is absent without an outage or a loss", () => {
    expect(runCell({ cluster: { preset: "patroni" } }, "follower-pause").cause).toBeUndefined();
  });

  it("admits that it does not know why writes fail in a cluster that is merely too slow", () => {
    const setup: ClusterSetup = { cluster: { mode: "quorum", fsyncTime: "3s", electionTimeout: ["20s", "30s"] } };
    expect(runCell(setup, "none").cause).toMatch(/cannot tell/);
  });
});
