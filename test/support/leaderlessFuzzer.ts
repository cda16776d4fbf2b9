/** Runs randomly configured leaderless clusters under every kind of fault, and then lets them converge. */

import { assertDefined } from "../../src/base/assert.ts";
import { clientId, clientIds, replicaIds } from "../../src/base/ids.ts";
import {
  nextBetween,
  nextChance,
  nextFraction,
  type RngState,
  randomIntBelow,
  rngStream,
  StreamKind,
} from "../../src/base/rng.ts";
import { addTime, type Micros, micros, millis, seconds, ZERO } from "../../src/base/units.ts";
import { InlineRun } from "../../src/model/cluster/inlineRun.ts";
import { validateCommand } from "../../src/model/cluster/validateCommand.ts";
import { convergenceBound } from "../../src/model/observers/leaderless/leaderlessVerdicts.ts";
import { attachMonitor } from "../../src/model/observers/monitor.ts";
import type { Command } from "../../src/model/protocol/commands.ts";
import type { ClusterConfig, LinkQuality, Region, RunConfig } from "../../src/model/protocol/config/config.ts";
import { leaderlessConfigOf } from "../../src/model/protocol/config/effectiveConfig.ts";
import { DEFAULT_LEADERLESS, type LeaderlessConfig } from "../../src/model/protocol/leaderless/leaderless.ts";
import { countNodes } from "../../src/model/protocol/leaderless/standIns.ts";
import { pick } from "./chaos.ts";
import { drawFaultSpacing } from "./faultSpacing.ts";
import {
  CHECKERS_WITHOUT_VIEW,
  CONTENDED_DATASET,
  type LeaderlessRun,
  leaderlessTestConfig,
} from "./leaderlessRuns.ts";

function anySettings(rng: RngState): LeaderlessConfig {
  return {
    ...DEFAULT_LEADERLESS,
    conflictRule: pick(rng, ["lastWrite", "lastWrite", "siblings", "newestModel", "mean"]),
    readRepair: pick(rng, ["off", "background", "blocking", "blocking"]),
    askBeforeWriting: nextChance(rng, 0.3),
    hintedHandoff: nextChance(rng, 0.7),
    confirmNeighbours: nextChance(rng, 0.7),
    antiEntropyInterval: millis(nextBetween(rng, 100, 600)),
    tombstoneGrace: nextChance(rng, 0.3) ? millis(nextBetween(rng, 500, 4_000)) : seconds(600),
  };
}

/** Two or three regions, or none. */
function anyRegions(rng: RngState, replicaCount: number): readonly Region[] {
  const count = Math.min(replicaCount, randomIntBelow(rng, 4));
  if (count < 2) return [];
  const ids = replicaIds(replicaCount);
  return Array.from({ length: count }, (_, region) => ({
    name: `region ${region + 1}`,
    replicas: ids.filter((_id, at) => at % count === region),
  }));
}

function pickQuorum(rng: RngState, most: number): number {
  return pick(rng, [1, most, Math.floor(most / 2) + 1, Math.floor(most / 2) + 1, 1 + randomIntBelow(rng, most)]);
}

function anyQuality(rng: RngState): LinkQuality {
  const low = millis(nextBetween(rng, 1, 20));
  return {
    latency: { kind: "uniform", low, high: addTime(low, millis(nextBetween(rng, 0, 40))) },
    loss: nextChance(rng, 0.5) ? nextFraction(rng) * 0.3 : 0,
    duplication: nextChance(rng, 0.5) ? nextFraction(rng) * 0.3 : 0,
    reordering: nextChance(rng, 0.5) ? nextFraction(rng) : 0,
  };
}

export function randomLeaderlessConfig(seed: number): RunConfig {
  const rng = rngStream(seed, StreamKind.faults, 2);
  const replicaCount = 1 + randomIntBelow(rng, 9);
  const regions = anyRegions(rng, replicaCount);
  const isRegional = regions.length > 0 && nextChance(rng, 0.7);
  const most = isRegional ? Math.min(...regions.map(({ replicas }) => replicas.length)) : replicaCount;
  const config = leaderlessTestConfig({ seed });
  const cluster: ClusterConfig = {
    ...config.cluster,
    ...{ replicaCount, regions, writeQuorum: pickQuorum(rng, most), readQuorum: pickQuorum(rng, most) },
    diskSync: nextChance(rng, 0.3) ? millis(nextBetween(rng, 1, 20)) : ZERO,
    processingCost: nextChance(rng, 0.2) ? micros(nextBetween(rng, 1, 200)) : ZERO,
    leaderless: { ...anySettings(rng), quorumOf: isRegional ? "region" : "all" },
  };
  return { ...config, cluster, network: { ...config.network, quality: anyQuality(rng) } };
}

/** The same cluster with metadata, and usually with shrinking quorums and a delayed repair. */
export function randomMetadataConfig(seed: number): RunConfig {
  const rng = rngStream(seed, StreamKind.faults, 4);
  const draw = (most: number): Micros => millis(nextBetween(rng, 1, most));
  const config = randomLeaderlessConfig(seed);
  const metadata = {
    leaderTimeout: draw(600),
    electionTime: draw(200),
    ...(nextChance(rng, 0.8) && { excludeAfter: draw(400) }),
  };
  const leaderless = {
    ...leaderlessConfigOf(config.cluster),
    ...(nextChance(rng, 0.7) && { repairDelay: draw(5_000) }),
  };
  const voters = nextChance(rng, 0.4) && { voters: nextBetween(rng, 1, 3) };
  return { ...config, cluster: { ...config.cluster, metadata: { ...metadata, ...voters }, leaderless } };
}

/** A cluster with metadata, and with most of the options that keep a returning replica stale. */
export function randomReturningConfig(seed: number): RunConfig {
  const rng = rngStream(seed, StreamKind.faults, 5);
  const often = (): boolean => nextChance(rng, 0.7);
  const { cluster, ...config } = randomMetadataConfig(seed);
  const leaderless = {
    ...leaderlessConfigOf(cluster),
    ...(often() && { hintInterval: millis(nextBetween(rng, 100, 3_000)) }),
    ...(often() && { forwardSearchesFor: millis(nextBetween(rng, 100, 3_000)) }),
    dropsLateWrites: often(),
    rotatingClients: often(),
  };
  const metadata = often() ? cluster.metadata && { ...cluster.metadata, neededToStart: true } : undefined;
  return { ...config, cluster: { ...cluster, leaderless, metadata } };
}

/** A cluster with a failure detector, and often with a read repair that reaches only the replicas that were read. */
export function randomGossipConfig(seed: number): RunConfig {
  const rng = rngStream(seed, StreamKind.faults, 7);
  const { cluster, ...config } = nextChance(rng, 0.5) ? randomReturningConfig(seed) : randomLinearizableConfig(seed);
  const leaderless: LeaderlessConfig = {
    ...leaderlessConfigOf(cluster),
    declareDownAfter: millis(nextBetween(rng, 1, 3_000)),
    repairQuorum: nextChance(rng, 0.7) ? "read" : "write",
  };
  return { ...config, cluster: { ...cluster, leaderless } };
}

/** Two to five replicas with stand-ins, and often with the options that delay or refuse requests. */
export function randomSloppyConfig(seed: number): RunConfig {
  const rng = rngStream(seed, StreamKind.faults, 8);
  const drawConfig = pick(rng, [randomLeaderlessConfig, randomLinearizableConfig, randomGossipConfig]);
  const { cluster, ...config } = drawConfig(seed);
  const replicaCount = nextBetween(rng, 2, 5);
  const quorums = { writeQuorum: pickQuorum(rng, replicaCount), readQuorum: pickQuorum(rng, replicaCount) };
  const leaderless: LeaderlessConfig = {
    ...leaderlessConfigOf(cluster),
    ...{ quorumOf: "all", sloppyQuorum: nextChance(rng, 0.9), bootstrap: nextChance(rng, 0.2) },
  };
  const standIns = nextBetween(rng, 1, 2);
  return {
    ...config,
    cluster: { ...cluster, regions: [], metadata: undefined, replicaCount, ...quorums, standIns, leaderless },
  };
}

/** Two to five replicas whose settings guarantee Linearizability, and few requests, so that tombstones can expire. */
export function randomLinearizableConfig(seed: number): RunConfig {
  const rng = rngStream(seed, StreamKind.faults, 6);
  const { cluster, workload, ...config } = randomLeaderlessConfig(seed);
  const replicaCount = nextBetween(rng, 2, 5);
  const drawQuorum = (): number => (nextChance(rng, 0.2) ? replicaCount : Math.floor(replicaCount / 2) + 1);
  const quorums = { writeQuorum: drawQuorum(), readQuorum: drawQuorum() };
  const leaderless: LeaderlessConfig = {
    ...leaderlessConfigOf(cluster),
    ...{ readRepair: "blocking", quorumOf: "all" },
    ...(nextChance(rng, 0.6) && { conflictRule: "lastWrite" }),
    ...(nextChance(rng, 0.5) && { hintWindow: millis(nextBetween(rng, 200, 5_000)) }),
  };
  return {
    ...config,
    cluster: { ...cluster, regions: [], replicaCount, ...quorums, leaderless },
    workload: { ...workload, writesPerSecond: 8, readsPerSecond: 8, searchesPerSecond: 1 },
  };
}

/** Faults that each guarantee must either tolerate or list as an exception. */
export const LEADERLESS_FAULTS = [
  ...(["crash", "restart", "restart", "isolate", "partition", "pause", "slow", "heal", "cut"] as const),
  ...(["clock", "disk", "wipe", "corrupt", "refuseWrites", "acceptWrites", "reembed", "setQuorum"] as const),
  ...(["setLeaderless", "setNetwork", "setCosts", "delete", "delete", "write"] as const),
] as const;

export type LeaderlessFault = (typeof LEADERLESS_FAULTS)[number];

/** Faults that withdraw few guarantees, so that the checkers stay armed. */
const TOLERATED_FAULTS: readonly LeaderlessFault[] = [
  ...(["partition", "partition", "isolate", "heal", "crash", "restart", "restart", "pause"] as const),
  ...(["refuseWrites", "acceptWrites", "delete", "setLeaderless"] as const),
];

/** How a run draws its faults and the waits between them. */
export interface FaultSchedule {
  readonly faults: readonly LeaderlessFault[];
  readonly drawWait: (rng: RngState) => Micros;
}

/** The schedule under which the regression seeds were found. */
export const RAPID_FAULTS: FaultSchedule = {
  faults: LEADERLESS_FAULTS,
  drawWait: (rng) => millis(randomIntBelow(rng, 400)),
};

/** The drawn timeouts are at most 5 s. One seed in 200 also outlasts the default hint window and grace period. */
function chooseSchedule(seed: number): FaultSchedule {
  const longestTimeout = seed % 200 === 199 ? DEFAULT_LEADERLESS.tombstoneGrace : seconds(5);
  return {
    faults: seed % 2 === 1 ? LEADERLESS_FAULTS : TOLERATED_FAULTS,
    drawWait: (rng) => drawFaultSpacing(rng, longestTimeout),
  };
}

function buildFault(kind: LeaderlessFault, rng: RngState, { state }: InlineRun): Command {
  const { cluster, workload } = state.config;
  const ids = replicaIds(countNodes(cluster));
  const replicaId = pick(rng, ids);
  const client = pick(rng, clientIds(workload.clients));
  const itemId = pick(rng, CONTENDED_DATASET.items).id;
  switch (kind) {
    case "pause":
      return { kind, replicaId, lasts: millis(nextBetween(rng, 100, 1_500)) };
    case "slow":
      return { kind, replicaId, factor: nextBetween(rng, 2, 20) };
    case "clock":
      return {
        ...{ kind, replicaId, offset: millis(nextBetween(rng, -3_000, 3_000)) },
        drift: nextChance(rng, 0.5) ? nextFraction(rng) - 0.5 : 0,
      };
    case "disk":
      return { kind, replicaId, syncTime: millis(randomIntBelow(rng, 40)), lies: nextChance(rng, 0.5) };
    case "partition": {
      const cut = ids.filter(() => nextChance(rng, 0.5));
      const beside = cut.filter((id) => id <= workload.clients).map((id) => clientId(id));
      return { kind, groups: [[...cut, ...beside]] };
    }
    case "cut":
      return { kind, from: replicaId, to: pick(rng, ids) };
    case "heal":
      return { kind };
    case "reembed":
      return { kind, clients: [client], perSecond: 50 };
    case "setQuorum":
      return {
        kind,
        writeQuorum: pickQuorum(rng, cluster.replicaCount),
        readQuorum: pickQuorum(rng, cluster.replicaCount),
      };
    case "setLeaderless": {
      const settings = { ...anySettings(rng), quorumOf: pick(rng, ["all", "region"] as const) };
      return { kind, settings: cluster.standIns ? { ...settings, sloppyQuorum: nextChance(rng, 0.7) } : settings };
    }
    case "setNetwork":
      return { kind, quality: anyQuality(rng) };
    case "setCosts":
      return { kind, processingCost: ZERO, diskSync: millis(randomIntBelow(rng, 10)) };
    case "delete":
      return { kind: "write", client, draft: { kind: "delete", id: itemId } };
    case "write": {
      const { payload, embedding } = assertDefined(pick(rng, CONTENDED_DATASET.items).drafts[0], "a draft");
      return { kind, client, draft: { kind: "put", id: itemId, values: embedding, payload } };
    }
    default:
      return { kind, replicaId };
  }
}

function healAndStopWorkload(run: InlineRun): void {
  const { state } = run;
  const { quality } = state.config.network;
  run.command({ kind: "heal" });
  run.command({ kind: "setRates", rates: { writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 } });
  run.command({ kind: "setNetwork", quality: { ...quality, loss: 0 } });
  for (const { id: replicaId, alive, conditions } of state.replicas) {
    if (!alive) run.command({ kind: "restart", replicaId });
    if (conditions.paused) run.command({ kind: "resume", replicaId });
    run.command({ kind: "slow", replicaId, factor: 1 });
    run.command({ kind: "acceptWrites", replicaId });
    run.command({ kind: "clock", replicaId, offset: ZERO, drift: 0 });
    run.command({ kind: "disk", replicaId, syncTime: ZERO, lies: false });
  }
}

/** Replicas drop tombstones at different times and differ meanwhile, so wait for a short grace period to pass. */
function tombstoneExpiryWait({ state }: InlineRun): Micros {
  const { tombstoneGrace } = leaderlessConfigOf(state.config.cluster);
  return tombstoneGrace < seconds(10) ? addTime(tombstoneGrace, seconds(4)) : ZERO;
}

/** Runs one seed. `told` lists the injected commands, for failure messages. */
export function runLeaderlessFuzz(
  seed: number,
  drawConfig: (seed: number) => RunConfig = randomLeaderlessConfig,
  { faults, drawWait }: FaultSchedule = chooseSchedule(seed),
): LeaderlessRun & { readonly told: string[] } {
  const config = drawConfig(seed);
  const run = new InlineRun(config, CONTENDED_DATASET);
  const monitor = attachMonitor(run.state, CHECKERS_WITHOUT_VIEW);
  const rng = rngStream(seed, StreamKind.faults, 3);
  const told: string[] = [];
  for (let fault = 0; fault < 12; fault += 1) {
    run.runFor(drawWait(rng));
    const command = buildFault(pick(rng, faults), rng, run);
    if (validateCommand(run.state, command) !== undefined) continue;
    told.push(`${run.state.now / 1_000} ms ${formatCommand(command)}`);
    run.command(command);
  }
  healAndStopWorkload(run);
  const quiet = addTime(convergenceBound(run.state), config.workload.clientTimeout);
  run.runFor(addTime(addTime(quiet, tombstoneExpiryWait(run)), seconds(3)));
  return { run, monitor, told };
}

function formatCommand(command: Command): string {
  const { kind, ...rest } = command;
  return `${kind} ${JSON.stringify(rest, (key, value) => (key === "values" ? undefined : value))}`;
}
