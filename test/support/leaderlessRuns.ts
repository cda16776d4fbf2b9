/** Runs a leaderless cluster with given settings under random faults, and then lets it converge. */

import { clientId, type ReplicaId, replicaId, replicaIds } from "../../src/base/ids.ts";
import { type RngState, randomIntBelow, rngStream, StreamKind } from "../../src/base/rng.ts";
import { addTime, type Micros, millis, seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { InlineRun } from "../../src/model/cluster/inlineRun.ts";
import { convergenceBound } from "../../src/model/observers/leaderless/leaderlessVerdicts.ts";
import { attachMonitor, type MonitorOptions, type RunMonitor } from "../../src/model/observers/monitor.ts";
import type { Command } from "../../src/model/protocol/commands.ts";
import type { ClusterConfig, RunConfig } from "../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../src/model/protocol/config/defaults.ts";
import type { VerdictName } from "../../src/model/protocol/guarantees/verdict.ts";
import { DEFAULT_LEADERLESS, type LeaderlessConfig } from "../../src/model/protocol/leaderless/leaderless.ts";
import { isStandIn } from "../../src/model/protocol/leaderless/standIns.ts";
import { chooseLongestTimeout, drawFaultSpacing } from "./faultSpacing.ts";

const { items, ...colours } = datasetByName("colours");
/** Only twelve items, so that operations often race on the same one. */
export const CONTENDED_DATASET = { ...colours, items: items.slice(0, 12), initialCount: 8 };

const CLIENTS = 3;

export const CHECKERS_WITHOUT_VIEW: MonitorOptions = { verdicts: true, answerQuality: true, view: false };

export interface LeaderlessRunOptions {
  readonly seed: number;
  readonly cluster?: Partial<ClusterConfig>;
  readonly leaderless?: Partial<LeaderlessConfig>;
  readonly searchesPerSecond?: number;
  /** A clock offset for r2, applied from the start. */
  readonly wrongClock?: Micros;
  readonly isCalm?: boolean;
  /** Keeps the faults close together, for tests that rely on what a known seed does. */
  readonly hasShortWaits?: boolean;
}

/** A busy five-replica cluster with W = R = 3. */
export function leaderlessTestConfig({
  seed,
  cluster,
  leaderless,
  searchesPerSecond = 4,
}: LeaderlessRunOptions): RunConfig {
  const { cluster: defaults, network, workload } = defaultRun(seed);
  return {
    seed,
    network,
    cluster: {
      ...defaults,
      ...{ mode: "leaderless", replicaCount: 5, writeQuorum: 3, readQuorum: 3 },
      leaderless: { ...DEFAULT_LEADERLESS, antiEntropyInterval: millis(400), ...leaderless },
      ...cluster,
    },
    workload: {
      ...workload,
      ...{ dataset: "colours", clients: CLIENTS, writesPerSecond: 30, readsPerSecond: 30, searchesPerSecond },
    },
  };
}

function anyFault(rng: RngState, count: number, alive: (id: ReplicaId) => boolean): Command {
  const id = replicaId(1 + randomIntBelow(rng, count));
  switch (randomIntBelow(rng, 7)) {
    case 0:
    case 1:
      return alive(id) ? { kind: "crash", replicaId: id } : { kind: "restart", replicaId: id };
    case 2:
      return { kind: "isolate", replicaId: id };
    case 3: {
      const cut = replicaIds(count).filter(() => randomIntBelow(rng, 2) === 0);
      // Clients go with the replica beside them, so that writes continue in both parts.
      return {
        kind: "partition",
        groups: [[...cut, ...cut.filter((one) => one <= CLIENTS).map((one) => clientId(one))]],
      };
    }
    case 4:
      return { kind: "pause", replicaId: id, lasts: millis(300 + randomIntBelow(rng, 700)) };
    case 5:
      return { kind: "slow", replicaId: id, factor: 5 };
    default:
      return { kind: "heal" };
  }
}

function healAndStopWorkload(run: InlineRun): void {
  run.command({ kind: "heal" });
  run.command({ kind: "setRates", rates: { writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 } });
  for (const { id, alive, conditions } of run.state.replicas) {
    if (!alive) run.command({ kind: "restart", replicaId: id });
    if (conditions.paused) run.command({ kind: "resume", replicaId: id });
    run.command({ kind: "slow", replicaId: id, factor: 1 });
  }
}

export interface LeaderlessRun {
  readonly run: InlineRun;
  readonly monitor: RunMonitor;
}

/** Injects faults for about two virtual seconds, then runs without faults until the replicas should have converged. */
export function runLeaderlessWithFaults(parts: LeaderlessRunOptions): LeaderlessRun {
  const config = leaderlessTestConfig(parts);
  const run = new InlineRun(config, CONTENDED_DATASET);
  const monitor = attachMonitor(run.state, CHECKERS_WITHOUT_VIEW);
  const rng = rngStream(parts.seed, StreamKind.faults, 1);
  const alive = (id: ReplicaId) => run.state.replicas.some((member) => member.id === id && member.alive);
  const { wrongClock: offset } = parts;
  if (offset !== undefined) run.command({ kind: "clock", replicaId: replicaId(2), offset, drift: 0 });
  for (let fault = 0; fault < 5; fault += 1) {
    run.runFor(
      parts.hasShortWaits
        ? millis(150 + randomIntBelow(rng, 500))
        : drawFaultSpacing(rng, chooseLongestTimeout(parts.seed)),
    );
    if (parts.isCalm !== true) run.command(anyFault(rng, config.cluster.replicaCount, alive));
  }
  healAndStopWorkload(run);
  // Outstanding requests finish within the client timeout.
  run.runFor(addTime(addTime(convergenceBound(run.state), config.workload.clientTimeout), seconds(1)));
  return { run, monitor };
}

/** Whether all replicas hold the same data, including tombstones. */
export function areReplicasEqual({ run }: LeaderlessRun): boolean {
  const replicas = [...run.replicas.values()].filter(({ id, config }) => !isStandIn(config, id));
  const trees = new Set(replicas.map((replica) => (replica.role === "peer" ? replica.leaves.join() : "")));
  return run.replicas.size === run.state.replicas.length && trees.size === 1;
}

export function listViolatedGuarantees({ run, monitor }: LeaderlessRun): readonly VerdictName[] {
  return monitor.listVerdicts(run.state).flatMap(({ name, brokenPromise }) => (brokenPromise ? [name] : []));
}

/** Includes properties that the settings do not guarantee. */
export function listViolatedProperties({ run, monitor }: LeaderlessRun): readonly VerdictName[] {
  return monitor.listVerdicts(run.state).flatMap(({ name, count }) => (count > 0 ? [name] : []));
}
