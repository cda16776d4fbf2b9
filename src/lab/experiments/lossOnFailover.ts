/**
 * Counts the acknowledged writes that a failover loses, by mode, write quorum and link latency. While clients write,
 * the leader's site fails for two seconds: the replica crashes, its links are cut, and messages that are not yet half
 * way are lost. A crash of the replica alone would lose no message that was already sent.
 */
import { replicaId } from "../../base/ids.ts";
import { nextFraction, rngStream } from "../../base/rng.ts";
import { after, micros, millis, seconds } from "../../base/units.ts";
import { datasetByName } from "../../data/dataset.ts";
import { newRun } from "../../model/history/replay.ts";
import {
  DEFAULT_CLUSTER,
  DEFAULT_NETWORK,
  DEFAULT_WORKLOAD,
  type ReplicationMode,
  type RunConfig,
} from "../../model/protocol/config.ts";
import { MEASURED, monitorOf } from "../../model/watch/monitor.ts";
import { countFlag } from "../flags.ts";
import { type Experiment, meanOf, measuredValues, mostOf, type Trial } from "./experiment.ts";
import { nearClients } from "./nearClients.ts";

interface LossSetting {
  readonly mode: ReplicationMode;
  readonly writeQuorum: number;
  readonly oneWayMillis: number;
  readonly writesPerSecond: number;
}

const CRASH_STREAM = 18;
const leader = replicaId(1);

/** Links to clients are so short that an answer arrives before a log entry is half way to the next replica. */
const clientLinks = nearClients(DEFAULT_WORKLOAD.clients, DEFAULT_CLUSTER.replicaCount, micros(200));

/** The configuration of a run. The election timeout is long, so that a higher latency changes only the losses. */
function configOf({ mode, writeQuorum, oneWayMillis, writesPerSecond }: LossSetting, seed: number): RunConfig {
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

function lossTrial(setting: LossSetting, seed: number): Trial {
  const run = newRun({ config: configOf(setting, seed) }, datasetByName("colours"), MEASURED);
  run.runUntil(micros(2_000_000 + nextFraction(rngStream(seed, CRASH_STREAM)) * 1_000_000));
  run.take({ command: { kind: "isolate", replicaId: leader } });
  run.take({ command: { kind: "crash", replicaId: leader } });
  run.runUntil(after(run.at, seconds(2)));
  run.take({ command: { kind: "heal" } });
  run.take({ command: { kind: "restart", replicaId: leader } });
  run.runUntil(after(run.at, seconds(4)));
  const { writesAcknowledged: acknowledged, writesUnknown: unknown } = run.state.counters;
  return { acknowledged, lost: monitorOf(run.state).lostWrites, unknown };
}

/** The mean number of lost writes in many failovers, the largest number, and the share of failovers with a loss. */
export function lossSummary(trials: readonly Trial[]) {
  const lost = measuredValues(trials, "lost");
  return {
    trials: trials.length,
    lost: meanOf(lost),
    mostLost: mostOf(lost),
    failoversWithLoss: meanOf(lost.map((count) => (count > 0 ? 1 : 0))),
    acknowledged: meanOf(measuredValues(trials, "acknowledged")),
    unknown: meanOf(measuredValues(trials, "unknown")),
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
  about: "acknowledged writes lost when the leader's site goes dark",
  flags: { "writes-per-second": { value: "N", about: "1 to 1000 (default 100)" } },
  trials: 100,
  open: (flags) => {
    const writesPerSecond = countFlag(flags, "writes-per-second", 1, 1_000) ?? 100;
    const settings = MODES.flatMap((how) =>
      LATENCIES.map((oneWayMillis) => ({ ...how, oneWayMillis, writesPerSecond })),
    );
    const cases = settings.map((setting) => {
      const how = setting.mode === "quorum" ? `quorum, W = ${setting.writeQuorum}` : setting.mode;
      return {
        label: `${how}, ${setting.oneWayMillis} ms one way`,
        trial: (seed: number) => lossTrial(setting, seed),
        summarise: lossSummary,
      };
    });
    return { cases };
  },
};
