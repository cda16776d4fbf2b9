/**
 * Counts the acknowledged writes lost in a failover, by mode, write quorum and latency. The leader is both crashed and
 * isolated for two seconds, which drops messages that are less than halfway to their destination. A crash alone would
 * not drop messages that were already sent.
 */
import { replicaId } from "../../base/ids.ts";
import { nextFraction, rngStream } from "../../base/rng.ts";
import { addTime, micros, millis, seconds } from "../../base/units.ts";
import { datasetByName } from "../../data/datasets/dataset.ts";
import { createRun } from "../../model/history/replay.ts";
import { MINIMAL_MONITORING, monitorOf } from "../../model/observers/monitor.ts";
import { countWriteOutcomes } from "../../model/observers/requests/requestFigures.ts";
import type { ReplicationMode, RunConfig } from "../../model/protocol/config/config.ts";
import { DEFAULT_CLUSTER, DEFAULT_NETWORK, DEFAULT_WORKLOAD } from "../../model/protocol/config/defaults.ts";
import { parseIntegerFlag } from "../flags.ts";
import { createClientLinks } from "./clientLinks.ts";
import { collectMetric, type Experiment, maxOrZero, meanOrZero, type Trial } from "./experiment.ts";

interface LossSetting {
  readonly mode: ReplicationMode;
  readonly writeQuorum: number;
  readonly oneWayMillis: number;
  readonly writesPerSecond: number;
}

const CRASH_STREAM = 18;
const leader = replicaId(1);

/** Links to clients are so short that an answer arrives before a log entry is half way to the next replica. */
const clientLinks = createClientLinks(DEFAULT_WORKLOAD.clients, DEFAULT_CLUSTER.replicaCount, micros(200));

/** The configuration of a run. The election timeout is long, so that a higher latency changes only the losses. */
function buildConfig({ mode, writeQuorum, oneWayMillis, writesPerSecond }: LossSetting, seed: number): RunConfig {
  const latency = { kind: "uniform", low: millis(oneWayMillis), high: millis(1.5 * oneWayMillis) } as const;
  return {
    seed,
    cluster: {
      ...DEFAULT_CLUSTER,
      mode,
      writeQuorum,
      initialLeader: leader,
      heartbeatInterval: millis(100),
      electionTimeout: { min: millis(500), max: millis(1_000) },
    },
    network: { ...DEFAULT_NETWORK, quality: { ...DEFAULT_NETWORK.quality, latency }, overrides: clientLinks },
    workload: { ...DEFAULT_WORKLOAD, dataset: "colours", maxOpen: 1_000, writesPerSecond, searchesPerSecond: 0 },
  };
}

function runLossTrial(setting: LossSetting, seed: number): Trial {
  const run = createRun({ config: buildConfig(setting, seed) }, datasetByName("colours"), MINIMAL_MONITORING);
  run.runUntil(micros(2_000_000 + nextFraction(rngStream(seed, CRASH_STREAM)) * 1_000_000));
  run.applyCommand({ command: { kind: "isolate", replicaId: leader } });
  run.applyCommand({ command: { kind: "crash", replicaId: leader } });
  run.runUntil(addTime(run.at, seconds(2)));
  run.applyCommand({ command: { kind: "heal" } });
  run.applyCommand({ command: { kind: "restart", replicaId: leader } });
  run.runUntil(addTime(run.at, seconds(4)));
  const { acknowledged, unknown } = countWriteOutcomes(monitorOf(run.state).requests);
  return { acknowledged, lost: monitorOf(run.state).lostWrites, unknown };
}

/** The mean number of lost writes in many failovers, the largest number, and the share of failovers with a loss. */
export function summariseLosses(trials: readonly Trial[]) {
  const lostCounts = collectMetric(trials, "lost");
  return {
    trials: trials.length,
    lost: meanOrZero(lostCounts),
    mostLost: maxOrZero(lostCounts),
    failoversWithLoss: meanOrZero(lostCounts.map((count) => (count > 0 ? 1 : 0))),
    acknowledged: meanOrZero(collectMetric(trials, "acknowledged")),
    unknown: meanOrZero(collectMetric(trials, "unknown")),
  };
}

const MODES = [
  { mode: "asynchronous", writeQuorum: 2 },
  { mode: "quorum", writeQuorum: 1 },
  { mode: "quorum", writeQuorum: 2 },
  { mode: "quorum", writeQuorum: 3 },
  { mode: "synchronous", writeQuorum: 2 },
] as const;

const LATENCIES = [1, 10, 50] as const;

export const lossOnFailover: Experiment = {
  name: "loss-on-failover",
  description: "Counts the acknowledged writes that are lost when the leader's site fails.",
  example: "--trials 20",
  flags: { "writes-per-second": { value: "N", description: "write rate, from 1 to 1000", default: 100 } },
  trialCount: 100,
  open: (flags) => {
    const writesPerSecond = parseIntegerFlag(flags, "writes-per-second", 1, 1_000) ?? 100;
    const settings = MODES.flatMap((replication) =>
      LATENCIES.map((oneWayMillis) => ({ ...replication, oneWayMillis, writesPerSecond })),
    );
    const cases = settings.map((setting) => {
      const modeLabel = setting.mode === "quorum" ? `quorum, W = ${setting.writeQuorum}` : setting.mode;
      return {
        label: `${modeLabel}, ${setting.oneWayMillis} ms one way`,
        trial: (seed: number) => runLossTrial(setting, seed),
        summarise: summariseLosses,
      };
    });
    return { cases };
  },
};
