/** Makes the inputs of a run that differs in replicas, seed or data set. `view/page/runChanges.ts` opens it. */
import { isSame } from "../../base/equality.ts";
import { type Address, isClient, majorityOf, type ReplicaId, replicaIds } from "../../base/ids.ts";
import { type Micros, seconds } from "../../base/units.ts";
import type { TimedCommand } from "../../model/protocol/commands.ts";
import {
  type ClusterConfig,
  type LinkOverride,
  MODEL_VERSION,
  type Region,
  type RunConfig,
  type SearchIndexConfig,
} from "../../model/protocol/config.ts";
import { type DatasetName, isLoaded } from "../../model/protocol/dataset.ts";
import type { RunInputs } from "../../model/protocol/session.ts";

/** Copies of the links of `neighbour` for the replica `id`. */
function linksLike(overrides: readonly LinkOverride[], neighbour: ReplicaId, id: ReplicaId): readonly LinkOverride[] {
  return overrides.flatMap((override): readonly LinkOverride[] => {
    if (override.from === neighbour) return override.to === id ? [] : [{ ...override, from: id }];
    return override.to === neighbour && override.from !== id ? [{ ...override, to: id }] : [];
  });
}

/** Adds new replicas to the smallest region, with a neighbour's links. If a replica has no region, nothing changes. */
function withNewcomers(config: RunConfig, replicaCount: number): RunConfig {
  const { cluster, network } = config;
  const known = cluster.regions.reduce((sum, { replicas }) => sum + replicas.length, 0);
  if (cluster.regions.length === 0 || known !== cluster.replicaCount) return config;
  let { regions }: { regions: readonly Region[] } = cluster;
  let { overrides } = network;
  for (const id of replicaIds(replicaCount).slice(known)) {
    const smallest = regions.reduce((least, next) => (next.replicas.length < least.replicas.length ? next : least));
    const [neighbour] = smallest.replicas;
    if (neighbour === undefined) return config;
    overrides = [...overrides, ...linksLike(overrides, neighbour, id)];
    regions = regions.map((region) =>
      region === smallest ? { ...region, replicas: [...region.replicas, id] } : region,
    );
  }
  return { ...config, cluster: { ...cluster, regions }, network: { ...network, overrides } };
}

/** The instant at which a run is first shown. By then a leader is elected and the clients are working. */
export const OPENING_INSTANT: Micros = seconds(5);

/** Changes that are only possible in a new run. */
export interface RunPatch {
  readonly replicaCount?: number;
  readonly seed?: number;
  readonly dataset?: DatasetName;
}

/** W or R for another number of replicas: a majority stays one, and any other number stays if it is still possible. */
function quorumFor(quorum: number, before: number, now: number): number {
  return quorum === majorityOf(before) ? majorityOf(now) : Math.min(quorum, now);
}

/** The approximate index without replicas that no longer exist; undefined when none with an index is left. */
function indexFor(index: SearchIndexConfig | undefined, replicaCount: number): SearchIndexConfig | undefined {
  if (index === undefined || index.replicas === "all") return index;
  const replicas = index.replicas.filter((id) => id <= replicaCount);
  return replicas.length === 0 ? undefined : { ...index, replicas };
}

function resized({ searchIndex, ...cluster }: ClusterConfig, replicaCount: number): ClusterConfig {
  const index = indexFor(searchIndex, replicaCount);
  const isThere = (id: ReplicaId) => id <= replicaCount;
  const regions = cluster.regions.map((region) => ({ ...region, replicas: region.replicas.filter(isThere) }));
  const { initialLeader } = cluster;
  return {
    ...cluster,
    ...(index === undefined ? {} : { searchIndex: index }),
    regions: regions.filter(({ replicas }) => replicas.length > 0),
    initialLeader: initialLeader !== undefined && isThere(initialLeader) ? initialLeader : undefined,
    replicaCount,
    writeQuorum: quorumFor(cluster.writeQuorum, cluster.replicaCount, replicaCount),
    readQuorum: quorumFor(cluster.readQuorum, cluster.replicaCount, replicaCount),
  };
}

/** The inputs of a run with this configuration and without commands. */
export function freshRun(config: RunConfig): RunInputs {
  return { modelVersion: MODEL_VERSION, config, commands: [] };
}

/** The network without the settings of links to replicas beyond `count`. */
export function networkAmong(network: RunConfig["network"], count: number): RunConfig["network"] {
  const isThere = (address: Address) => isClient(address) || address <= count;
  return { ...network, overrides: network.overrides.filter(({ from, to }) => isThere(from) && isThere(to)) };
}

/** The open run with some changes. All settings are kept, except those of links to replicas that no longer exist. */
export function patchedRun(before: RunConfig, { replicaCount, seed, dataset }: RunPatch): RunInputs {
  const total = replicaCount ?? before.cluster.replicaCount;
  const config = withNewcomers(before, total);
  return freshRun({
    seed: seed ?? config.seed,
    cluster: resized(config.cluster, total),
    network: networkAmong(config.network, total),
    workload: { ...config.workload, dataset: dataset ?? config.workload.dataset },
  });
}

/** The command without replicas beyond `count`; undefined when it is for such replicas only. */
export function amongFirst(command: TimedCommand["command"], count: number): TimedCommand["command"] | undefined {
  const isThere = (address: Address) => isClient(address) || address <= count;
  if ("replicaId" in command) return isThere(command.replicaId) ? command : undefined;
  if ("from" in command) return isThere(command.from) && isThere(command.to) ? command : undefined;
  if (command.kind !== "partition") return command;
  const groups = command.groups.map((group) => group.filter(isThere)).filter((group) => group.length > 0);
  return groups.length === 0 ? undefined : { ...command, groups };
}

/** A command of the script, adapted to `now` replicas; undefined when it is for a replica that no longer exists. */
function stepWith(command: TimedCommand["command"], before: number, now: number): TimedCommand["command"] | undefined {
  if (command.kind !== "setQuorum") return amongFirst(command, now);
  const { writeQuorum, readQuorum } = command;
  return {
    ...command,
    writeQuorum: quorumFor(writeQuorum, before, now),
    readQuorum: quorumFor(readQuorum, before, now),
  };
}

/** The inputs of the run with its script, adapted to `replicaCount` replicas. */
export function resizedStory({ config, commands }: RunInputs, replicaCount: number): RunInputs {
  const before = config.cluster.replicaCount;
  const steps = commands.flatMap((timed) => {
    const command = stepWith(timed.command, before, replicaCount);
    return command === undefined ? [] : [{ ...timed, command }];
  });
  return { ...patchedRun(config, { replicaCount }), commands: steps };
}

function replicasWords(count: number): string {
  return count === 1 ? "one replica" : `${count} replicas`;
}

/** One sentence about starting the script again with another number of replicas, which a person confirms. */
export function anewSentence(replicaCount: number): string {
  return `The same story begins anew with ${replicasWords(replicaCount)}; this run is kept, and Undo brings it back.`;
}

/** One sentence about the effect of a change, which a person confirms. */
export function changeSentence(config: RunConfig, patch: RunPatch): string {
  return `A new run starts at virtual 5 s with ${changedPart(config, patch)}; this one is kept, and Undo brings it back.`;
}

/** The name of a data set for the middle of a sentence. */
function datasetWords(dataset: DatasetName): string {
  return isLoaded(dataset) ? `the vectors of ${dataset.file}` : `the ${dataset} data set`;
}

function changedPart(config: RunConfig, { replicaCount, seed, dataset }: RunPatch): string {
  if (replicaCount !== undefined) return replicasWords(replicaCount);
  if (dataset !== undefined && !isSame(dataset, config.workload.dataset)) return datasetWords(dataset);
  return `seed ${seed ?? config.seed}`;
}
