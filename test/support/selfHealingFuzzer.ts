/**
 * Random configurations and faults for sharded clusters that replace lost replicas, and checks of their final state.
 */
import { CONTROLLER, replicaId, replicaIds, slotOf } from "../../src/base/ids.ts";
import { nextChance, type RngState, randomIntBelow, rngStream, StreamKind } from "../../src/base/rng.ts";
import { addTime, millis, minTime, seconds, ZERO } from "../../src/base/units.ts";
import { committedMembers } from "../../src/model/cluster/membership.ts";
import { liveLeader } from "../../src/model/cluster/world.ts";
import { monitorOf } from "../../src/model/observers/monitor.ts";
import { computeLosses } from "../../src/model/observers/writes/lostWrites.ts";
import type { Command } from "../../src/model/protocol/commands.ts";
import { DEFAULT_CLUSTER } from "../../src/model/protocol/config/defaults.ts";
import { DEFAULT_CONTROLLER } from "../../src/model/protocol/controller/controller.ts";
import type { MachineZone } from "../../src/model/protocol/shards/shards.ts";
import type { ShardedConfig } from "../../src/model/shards/lazyFactory.ts";
import type { ShardedRun } from "../../src/model/shards/shardedRun.ts";
import { pick } from "./chaos.ts";
import { chooseLongestTimeout, drawFaultSpacing } from "./faultSpacing.ts";
import { assertValidLifecycles, assertValidPlacement } from "./machineChanges.ts";
import { createMonitoredShardedRun, shardedTestConfig } from "./shardedClusters.ts";
import { tinyDataset } from "./tinyDataset.ts";

/** Zones a, b, c... with these machines. */
export function buildZones(...machines: readonly (readonly number[])[]): readonly MachineZone[] {
  return machines.map((ids, at) => ({ name: "abcdef".charAt(at), machines: ids.map(replicaId) }));
}

/**
 * A small cluster that starts replacing replicas within a second. The seed picks its mode, placement, routing, zones
 * and capacity.
 */
export function healingConfig(seed: number): ShardedConfig {
  const rng = rngStream(seed, StreamKind.faults, 31);
  const isCareful = nextChance(rng, 0.5);
  const cluster = {
    ...DEFAULT_CLUSTER,
    mode: pick(rng, ["quorum", "quorum", "synchronous", "asynchronous"] as const),
    readPolicy: pick(rng, ["any", "quorum", "linearizable"] as const),
    membershipChange: pick(rng, ["single", "joint", "atOnce"] as const),
    changeCounts: pick(rng, ["written", "committed"] as const),
    processingCost: nextChance(rng, 0.25) ? millis(1) : ZERO,
    rules: { ...DEFAULT_CLUSTER.rules, preVote: isCareful, checkQuorum: isCareful },
  };
  const shards = {
    count: 3,
    machines: 5,
    healAfter: millis(pick(rng, [400, 1_000])),
    placement: pick(rng, ["emptiest", "emptiest", "ring", "modulo"] as const),
    routing: pick(rng, ["nearest", "random", "leastBusy"] as const),
    ...(nextChance(rng, 0.4) ? { zones: buildZones([1, 2], [3, 4], [5]) } : {}),
    ...(nextChance(rng, 0.3) ? { room: 2 } : {}),
  };
  const workload = { writesPerSecond: 15, readsPerSecond: 5, searchesPerSecond: 3, askAgainAfter: millis(60) };
  return shardedTestConfig(seed, shards, { cluster, workload });
}

/** Like {@link healingConfig}, with a controller whose options the seed picks. */
export function controllerHealingConfig(seed: number): ShardedConfig {
  const rng = rngStream(seed, StreamKind.faults, 33);
  const config = healingConfig(seed);
  const controller = {
    ...DEFAULT_CONTROLLER,
    minInSync: pick(rng, [1, 2]),
    detectsDisconnect: nextChance(rng, 0.5),
    ...(nextChance(rng, 0.3) && { lease: millis(400) }),
  };
  const { mode, readPolicy } = config.cluster;
  return { ...config, cluster: { ...DEFAULT_CLUSTER, mode, readPolicy, replicaCount: pick(rng, [2, 3]), controller } };
}

function anyFault(rng: RngState, { sharded: { state } }: ShardedRun, wipes: boolean): Command {
  const ids = state.machines.map(({ id }) => id);
  const [one, other] = [pick(rng, ids), pick(rng, ids)];
  const down = state.machines.filter(({ isUp }) => !isUp);
  if (state.config.cluster.controller !== undefined && nextChance(rng, 0.3)) {
    return pick<Command>(rng, [
      { kind: "crashController" },
      { kind: "restartController" },
      { kind: "restartController" },
      { kind: "partition", groups: [[CONTROLLER, one]] },
      { kind: "cut", from: one, to: CONTROLLER },
    ]);
  }
  const choice = randomIntBelow(rng, wipes ? 24 : 20);
  if (choice >= 20) return { kind: "wipe", replicaId: one };
  if (choice < 5) return { kind: "crash", replicaId: state.repair.rebuilds[choice]?.to ?? one };
  if (choice < 9 && down.length > 0) return { kind: "restart", replicaId: pick(rng, down).id };
  if (choice < 12) return { kind: "heal" };
  if (choice < 14) return { kind: "isolate", replicaId: one };
  if (choice === 14) return { kind: "partition", groups: [ids.filter(() => nextChance(rng, 0.4))] };
  if (choice === 15) return { kind: "cut", from: one, to: other };
  if (choice === 16) return { kind: "pause", replicaId: one, lasts: millis(pick(rng, [200, 1_500])) };
  if (choice === 18 && !wipes && nextChance(rng, 0.5)) {
    return { kind: "restartAll", lasts: millis(200), caughtUp: true, leaderLast: true, handOver: true };
  }
  return choice === 17 ? { kind: "removeMachine", machine: one } : { kind: "addMachine" };
}

/**
 * Injects up to `steps` random faults and machine changes, optionally including disk wipes. Calls `look` before and
 * after each.
 */
export function runSelfHealingFuzz(
  seed: number,
  steps: number,
  look?: (run: ShardedRun) => void,
  wipes = false,
  config = healingConfig(seed),
  drawWait = (rng: RngState) => drawFaultSpacing(rng, chooseLongestTimeout(seed)),
): ShardedRun {
  const run = createMonitoredShardedRun(config, tinyDataset);
  assertValidLifecycles(run);
  const rng = rngStream(seed, StreamKind.faults, 32);
  for (let step = 0; step < steps; step += 1) {
    // Aim half of the commands at a rebuild in progress, if there is one.
    const [end, isEager] = [addTime(run.at, drawWait(rng)), nextChance(rng, 0.5)];
    while (run.at < end) {
      run.runUntil(minTime(end, addTime(run.at, millis(30))));
      if (isEager && run.sharded.state.repair.rebuilds.length > 0) break;
    }
    look?.(run);
    const command = anyFault(rng, run, wipes);
    if (run.sharded.problemOf(command) === undefined) run.command(command);
    assertValidPlacement(run);
    look?.(run);
  }
  return run;
}

/** Heals every fault, lets the cluster settle, and lists whatever is still wrong. */
export function healAndFindViolations(run: ShardedRun): readonly string[] {
  const { state, clusters } = run.sharded;
  run.command({ kind: "heal" });
  if (clusters[0]?.controller?.status === "down") run.command({ kind: "restartController" });
  for (const { id, isUp } of state.machines) if (!isUp) run.command({ kind: "restart", replicaId: id });
  run.runUntil(addTime(run.at, seconds(3)));
  run.command({ kind: "setRates", rates: { writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 } });
  const isBusy = () => state.moves.length + state.repair.rebuilds.length > 0 || state.restarts !== undefined;
  for (let wait = 0; wait < 20 && (wait < 1 || isBusy()); wait += 1) run.runUntil(addTime(run.at, seconds(1)));
  assertValidPlacement(run);
  return clusters.flatMap((cluster, shard) => {
    const monitor = monitorOf(cluster);
    const { voters, learners } = committedMembers(cluster);
    const placed = replicaIds(cluster.replicas.length).filter((id) => state.table[shard]?.[slotOf(id)] !== undefined);
    const running = cluster.replicas.filter(({ alive }) => alive);
    const broken = monitor
      .listVerdicts(cluster, computeLosses(cluster, monitor))
      .filter(({ brokenPromise }) => brokenPromise);
    const checks: readonly (readonly [boolean, string])[] = [
      [!isBusy(), "copies are still on their way"],
      [liveLeader(cluster) !== undefined, "nobody leads"],
      [
        voters.length === state.config.cluster.replicaCount && learners.length === 0,
        `the voters are ${voters}, the learners ${learners}`,
      ],
      [`${placed}` === `${voters}`, `${placed} have a machine`],
      [`${running.map(({ id }) => id)}` === `${voters}`, "others run than the voters"],
      [new Set(running.map(({ status }) => status.digest.low)).size === 1, "the copies differ"],
      [cluster.config.cluster.mode === "asynchronous" || monitor.lostWrites === 0, "a saved write is lost"],
      [broken.length === 0, `broken: ${broken.map(({ name }) => name)}`],
    ];
    return checks.flatMap(([holds, fault]) => (holds ? [] : `shard ${shard}: ${fault}`));
  });
}
