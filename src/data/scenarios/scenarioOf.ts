import { feedInteger, type HashText, hashText, newHash } from "../../base/hash.ts";
import { majorityOf } from "../../base/ids.ts";
import { later, type Micros, ZERO } from "../../base/units.ts";
import { feedCanonical, feedTimed } from "../../model/cluster/feed.ts";
import type { TimedCommand } from "../../model/protocol/commands.ts";
import {
  type ClusterConfig,
  DEFAULT_CLUSTER,
  DEFAULT_NETWORK,
  DEFAULT_WORKLOAD,
  type NetworkConfig,
  type RunConfig,
  type WorkloadConfig,
} from "../../model/protocol/config.ts";
import type { RunInputs } from "../../model/protocol/session.ts";
import { actionsOf } from "./actionsOf.ts";
import { untilOf } from "./defaults.ts";
import { durationOf, durationText } from "./duration.ts";
import { HISTORY_KEYS } from "./era.ts";
import { changesFrom } from "./forms.ts";
import { asMachine } from "./names.ts";
import { network as networkForm, wholeQuality } from "./networkSchema.ts";
import { compileScenario, type ScenarioResult } from "./scenario.ts";
import {
  cluster as clusterForm,
  SCENARIO_FORMAT,
  SCENARIO_VERSION,
  type ScenarioFile,
  type WorkloadFile,
  workload as workloadForm,
} from "./schema.ts";
import { shards as shardsForm } from "./shardsFile.ts";

/** Facts for a scenario file that are not part of the run's inputs. */
interface ScenarioFrame {
  readonly title?: string | undefined;
  /** The instant at which the app opens the run. */
  readonly at: Micros;
  /** Number of events before the run was left: after a single step, more may be due at the same instant. */
  readonly events?: number | undefined;
  readonly speed: number;
}

/** The key `cluster` for this configuration, without values that are defaults. */
function clusterFile(config: ClusterConfig): NonNullable<ScenarioFile["cluster"]> {
  const majority = majorityOf(config.replicaCount);
  const usual = clusterForm.write({ ...DEFAULT_CLUSTER, writeQuorum: majority, readQuorum: majority });
  const { quorumCheck = "silence", copying = "repeated", visitTime = ZERO } = config;
  return { ...changesFrom(clusterForm.write({ ...config, visitTime }), usual), quorumCheck, copying };
}

function wholeNetwork({ quality, overrides, minimumLatency }: NetworkConfig) {
  const links = overrides.map(({ from, to, quality: own }) => ({ from, to, ...wholeQuality(own) }));
  return networkForm.write({ ...wholeQuality(quality), minimumLatency, links });
}

/** The key `network`, in which round trips between regions are settings of single links. */
function networkFile(config: NetworkConfig): NonNullable<ScenarioFile["network"]> {
  const whole = wholeNetwork(config);
  const changed = changesFrom(whole, wholeNetwork(DEFAULT_NETWORK));
  // The common latency is written too. Otherwise a reader would combine these latencies with the default one.
  return changed.latencyByClass === undefined ? changed : { ...changed, latency: whole.latency };
}

function wholeWorkload(config: WorkloadConfig): WorkloadFile {
  const { embedding = "onlyLetters", findLeaderAfter = ZERO } = config;
  return workloadForm.write({ ...config, embedding, findLeaderAfter });
}

/** The key `workload`. Keys that change the history of runs are always written. */
function workloadFile(config: WorkloadConfig): WorkloadFile {
  const whole = wholeWorkload(config);
  const changed = changesFrom(whole, wholeWorkload(DEFAULT_WORKLOAD));
  // All three rates are written, because a missing rate in a `workload` means zero.
  const { writesPerSecond, readsPerSecond, searchesPerSecond } = config;
  const ways = Object.fromEntries(HISTORY_KEYS.map((key) => [key, whole[key]]));
  return { ...changed, writesPerSecond, readsPerSecond, searchesPerSecond, ...ways };
}

/** The keys of a scenario file that hold this configuration. */
export function configParts(
  config: RunConfig,
): Pick<ScenarioFile, "seed" | "reach" | "clocks" | "faults" | "cluster" | "shards" | "network" | "workload"> {
  const { links, ...quality } = networkFile(config.network);
  const named = links?.map((link) => ({ ...link, from: asMachine(link.from), to: asMachine(link.to) }));
  const network = { ...quality, ...(links && { links: config.shards === undefined ? links : named }) };
  return {
    seed: config.seed,
    reach: config.reach ?? "wide",
    clocks: config.clocks ?? "sinceSet",
    faults: config.faults ?? "apart",
    cluster: clusterFile(config.cluster),
    ...(config.shards === undefined ? {} : { shards: shardsForm.write(config.shards) }),
    ...(Object.keys(network).length > 0 ? { network } : {}),
    workload: workloadFile(config.workload),
  };
}

/**
 * The scenario file of a run that was left at `frame.at`, where it ends, so that the command line reaches the same run
 * hash. Later commands are also in the file, because they are still to come in the app.
 */
export function scenarioOf({ config, commands }: RunInputs, { title, at, events, speed }: ScenarioFrame): ScenarioFile {
  const until = durationText(at);
  return {
    format: SCENARIO_FORMAT,
    version: SCENARIO_VERSION,
    ...(title === undefined || title === "" ? {} : { title }),
    ...configParts(config),
    view: { at: until, speed },
    actions: actionsOf(commands, config),
    until,
    inclusive: true,
    ...(events === undefined ? {} : { events }),
  };
}

/** The instant of the last command, or `until` when that is later. */
export function endOfAll(commands: readonly Pick<TimedCommand, "at">[], until: Micros): Micros {
  return commands.reduce((end, { at }) => later(end, at), until);
}

/** Digest of a run's configuration and commands. Two runs with the same digest have the same history. */
export function inputsDigest({ config, commands }: Pick<RunInputs, "config" | "commands">): HashText {
  const hash = newHash();
  feedCanonical(hash, config);
  for (const timed of commands) feedTimed(hash, timed);
  feedInteger(hash, commands.length);
  return hashText(hash);
}

/** The inputs of the run in a checked file, including actions after its end. */
export function inputsOf(file: ScenarioFile): ScenarioResult<Pick<RunInputs, "config" | "commands">> {
  const times = (file.actions ?? []).map(({ at }) => ({ at: at === undefined ? ZERO : durationOf(at) }));
  return compileScenario({ ...file, inclusive: true }, { until: endOfAll(times, untilOf(file)), goesOn: true });
}
