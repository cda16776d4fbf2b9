/** Exports any run as a scenario file that reproduces it exactly. */

import { createHash, feedInteger, type HashText, hashText } from "../../base/hash.ts";
import { type Micros, maxTime, ZERO } from "../../base/units.ts";
import { feedCanonical, feedTimed } from "../../model/cluster/hashInput.ts";
import type { TimedCommand } from "../../model/protocol/commands.ts";
import {
  type ClusterConfig,
  MODEL_VERSION,
  type NetworkConfig,
  type RunConfig,
  type WorkloadConfig,
} from "../../model/protocol/config/config.ts";
import { DEFAULT_CLUSTER, DEFAULT_NETWORK, DEFAULT_WORKLOAD } from "../../model/protocol/config/defaults.ts";
import { defaultQuorumSize } from "../../model/protocol/replication/quorumSizes.ts";
import type { RunInputs } from "../../model/protocol/session.ts";
import { parseDuration, serializeDuration } from "../formats/duration.ts";
import { commandsToActions } from "./actions/commandsToActions.ts";
import { clusterCodec as clusterForm } from "./config/clusterSchema.ts";
import { scenarioEndTime } from "./config/defaults.ts";
import { explicitLinkQuality, network as networkForm } from "./config/networkSchema.ts";
import { workloadCodec as workloadForm } from "./config/workloadSchema.ts";
import { MACHINE_NAME } from "./controller/controllerOptions.ts";
import { omitDefaults } from "./parsing/codecs.ts";
import { toMachineName } from "./parsing/modelNames.ts";
import { compileScenario, type ScenarioResult } from "./scenario.ts";
import { SCENARIO_FORMAT, SCENARIO_VERSION, type ScenarioFile, type WorkloadFile } from "./schema.ts";
import { shardsCodec as shardsForm } from "./shards/shardsSchema.ts";

interface ExportMetadata {
  readonly title?: string | undefined;
  /** The time at which the app opens the run. */
  readonly at: Micros;
  /** Events processed so far. After single-stepping, more may be due at the same time. */
  readonly eventCount?: number | undefined;
  readonly hash?: HashText | undefined;
  readonly speed: number;
}

/** Encodes `cluster`, omitting defaults. */
function clusterFile(config: ClusterConfig): NonNullable<ScenarioFile["cluster"]> {
  const majority = defaultQuorumSize(config.replicaCount);
  const defaultOptions = clusterForm.write({ ...DEFAULT_CLUSTER, writeQuorum: majority, readQuorum: majority });
  // No cost must be written too, because the default follows from `scanTime`.
  const { visitTime = ZERO } = config;
  return omitDefaults(clusterForm.write({ ...config, visitTime }), defaultOptions);
}

/** With shards, the controller's members run on machines, which the codec names like replicas. */
function withMachineNames(file: ReturnType<typeof clusterFile>): ReturnType<typeof clusterFile> {
  const metadataMember = file.metadata?.firstMember;
  const cluster = metadataMember
    ? { ...file, metadata: { ...file.metadata, firstMember: toMachineName(metadataMember) } }
    : file;
  const { members, firstMember } = cluster.controller ?? {};
  if (members === undefined && firstMember === undefined) return cluster;
  const rename = (name: string): string => (MACHINE_NAME.test(name) ? toMachineName(name) : name);
  const controller = {
    ...cluster.controller,
    ...(Array.isArray(members) && { members: members.map(rename) }),
    ...(firstMember && { firstMember: rename(firstMember) }),
  };
  return { ...cluster, controller };
}

function encodeNetwork({ quality, overrides, minimumLatency }: NetworkConfig) {
  const links = overrides.map(({ from, to, quality: linkQuality }) => ({
    from,
    to,
    ...explicitLinkQuality(linkQuality),
  }));
  return networkForm.write({ ...explicitLinkQuality(quality), minimumLatency, links });
}

/** Encodes `network`. Round trips between regions become per-link settings. */
function networkFile(config: NetworkConfig): NonNullable<ScenarioFile["network"]> {
  const allOptions = encodeNetwork(config);
  const changed = omitDefaults(allOptions, encodeNetwork(DEFAULT_NETWORK));
  // The common latency is written too. Otherwise a reader would combine these latencies with the default one.
  return changed.latencyByClass === undefined ? changed : { ...changed, latency: allOptions.latency };
}

function encodeFullWorkload({ embedding, findLeaderAfter = ZERO, ...config }: WorkloadConfig): WorkloadFile {
  return workloadForm.write({ ...config, embedding: embedding ?? "onlyLetters", findLeaderAfter });
}

/** What it means to omit these depends on other options, or on the file's model. */
const ALWAYS_WRITTEN_OPTIONS = [
  "writesPerSecond",
  "readsPerSecond",
  "searchesPerSecond",
  "dealing",
  "embedding",
  "hedgeAfter",
  "findLeaderAfter",
  "silence",
] as const;

/** Encodes `workload`, omitting defaults. */
function workloadFile(config: WorkloadConfig): WorkloadFile {
  const allOptions = encodeFullWorkload(config);
  const changed = omitDefaults(allOptions, encodeFullWorkload(DEFAULT_WORKLOAD));
  return { ...changed, ...Object.fromEntries(ALWAYS_WRITTEN_OPTIONS.map((key) => [key, allOptions[key]])) };
}

export function encodeRunConfig(
  config: RunConfig,
): Pick<ScenarioFile, "seed" | "cluster" | "shards" | "network" | "workload"> {
  const { links, ...quality } = networkFile(config.network);
  const machineLinks = links?.map((link) => ({ ...link, from: toMachineName(link.from), to: toMachineName(link.to) }));
  const network = { ...quality, ...(links && { links: config.shards === undefined ? links : machineLinks }) };
  return {
    seed: config.seed,
    cluster: config.shards === undefined ? clusterFile(config.cluster) : withMachineNames(clusterFile(config.cluster)),
    ...(config.shards === undefined ? {} : { shards: shardsForm.write(config.shards) }),
    ...(Object.keys(network).length > 0 ? { network } : {}),
    workload: workloadFile(config.workload),
  };
}

/**
 * The scenario file of a run that was left at `frame.at`, where it ends, so that the command line reaches the same run
 * hash. Later commands are also in the file, because they are still to come in the app.
 */
export function runToScenario(
  { config, commands }: RunInputs,
  { title, at, eventCount, hash, speed }: ExportMetadata,
): ScenarioFile {
  const until = serializeDuration(at);
  return {
    format: SCENARIO_FORMAT,
    version: SCENARIO_VERSION,
    model: MODEL_VERSION,
    ...(title === undefined || title === "" ? {} : { title }),
    ...encodeRunConfig(config),
    view: { at: until, speed },
    actions: commandsToActions(commands, config),
    until,
    inclusive: true,
    ...(eventCount === undefined ? {} : { events: eventCount }),
    ...(hash === undefined ? {} : { hash }),
  };
}

export function latestCommandTime(commands: readonly Pick<TimedCommand, "at">[], endTime: Micros): Micros {
  return commands.reduce((end, { at }) => maxTime(end, at), endTime);
}

/** Digest of a run's configuration and commands. Two runs with the same digest have the same history. */
export function inputsDigest({ config, commands }: RunInputs): HashText {
  const hash = createHash();
  feedCanonical(hash, config);
  for (const timedCommand of commands) feedTimed(hash, timedCommand);
  feedInteger(hash, commands.length);
  return hashText(hash);
}

export function scenarioToInputs(file: ScenarioFile): ScenarioResult<RunInputs> {
  const times = (file.actions ?? []).map(({ at }) => ({ at: at === undefined ? ZERO : parseDuration(at) }));
  return compileScenario(
    { ...file, inclusive: true },
    { until: latestCommandTime(times, scenarioEndTime(file)), goesOn: true },
  );
}
