/** Builds a run's configuration from a scenario's cluster, network and workload sections. */

import { type Address, CONTROLLER, clientIds, homeReplicaOf, isReplica, replicaIds } from "../../../base/ids.ts";
import { micros, ZERO } from "../../../base/units.ts";
import type {
  ClusterConfig,
  LinkOverride,
  LinkQuality,
  NetworkConfig,
  RunConfig,
  WorkloadConfig,
} from "../../../model/protocol/config/config.ts";
import { DEFAULT_EMBEDDING, DEFAULT_NETWORK, DEFAULT_WORKLOAD } from "../../../model/protocol/config/defaults.ts";
import type { LatencyModel } from "../../../model/protocol/network/latency.ts";
import { expandSettings } from "../databases/databaseSettings.ts";
import { expandPreset } from "../databases/presetOptions.ts";
import { defaultHedgeDelay, type HedgeDelayInputs } from "../overload/hedgeDelay.ts";
import { scenarioDataset } from "../requiredDataFile.ts";
import type { ScenarioFile } from "../schema.ts";
import { buildShardsConfig, zonesAsRegions } from "../shards/shardsSchema.ts";
import { buildCluster } from "./buildCluster.ts";
import { clientCountOf, DEFAULT_SEED, workloadRates } from "./defaults.ts";
import { type NetworkOptions, network, overrideLinkQuality } from "./networkSchema.ts";
import { workloadCodec } from "./workloadSchema.ts";

function linkOverrides(base: LinkQuality, links: NonNullable<NetworkOptions["links"]>): LinkOverride[] {
  return links.flatMap(({ from, to, both, ...options }) => {
    const quality = overrideLinkQuality(base, options);
    const forwardLink = { from, to, quality };
    return both === true ? [forwardLink, { from: to, to: from, quality }] : [forwardLink];
  });
}

type RoundTrip = NonNullable<NetworkOptions["regions"]>[number];

/** The latency in one direction: half of the round trip, plus a random part of up to `jitter`. */
function oneWay({ roundTrip, jitter }: RoundTrip): LatencyModel {
  const low = micros(roundTrip / 2);
  if (jitter === undefined) return { kind: "constant", value: low };
  return { kind: "uniform", low, high: micros(low + jitter) };
}

/** The key of a pair of regions, which does not depend on their order. */
export function regionPairKey(firstRegion: string, secondRegion: string): string {
  return JSON.stringify([firstRegion, secondRegion].sort());
}

/** All links, grouped by the regions at their ends. A client is in its replica's region. */
function linksByRegions(
  { replicaCount, regions }: Pick<ClusterConfig, "replicaCount" | "regions">,
  clients: number,
  controllerRegion: string | undefined,
): ReadonlyMap<string, readonly Pick<LinkOverride, "from" | "to">[]> {
  const members: readonly Address[] = [...replicaIds(replicaCount), ...clientIds(clients)];
  const placedMembers = members.flatMap((member) => {
    const region = regions.find((candidate) => candidate.replicas.includes(homeReplicaOf(member, replicaCount)));
    return region === undefined ? [] : [[member, region.name] as const];
  });
  if (controllerRegion !== undefined) placedMembers.push([CONTROLLER, controllerRegion]);
  const links = new Map<string, Pick<LinkOverride, "from" | "to">[]>();
  for (const [from, a] of placedMembers) {
    for (const [to, b] of placedMembers) {
      if (from === to || !(isReplica(from) || isReplica(to))) continue;
      const key = regionPairKey(a, b);
      const existingLink = links.get(key);
      if (existingLink === undefined) links.set(key, [{ from, to }]);
      else existingLink.push({ from, to });
    }
  }
  return links;
}

function regionOverrides(
  listedTrips: readonly RoundTrip[],
  base: LinkQuality,
  links: ReturnType<typeof linksByRegions>,
): LinkOverride[] {
  // If a file names two regions several times, the last entry counts.
  const roundTrips = new Map(listedTrips.map((roundTrip) => [regionPairKey(...roundTrip.between), roundTrip]));
  return [...roundTrips].flatMap(([key, roundTrip]) => {
    const quality: LinkQuality = { ...base, latency: oneWay(roundTrip), latencyByClass: undefined };
    return (links.get(key) ?? []).map(({ from, to }) => ({ from, to, quality }));
  });
}

/** Only the last setting for each link, because a file may set a link several times. */
function lastOfEach(overrides: readonly LinkOverride[]): readonly LinkOverride[] {
  const byLink = new Map(overrides.map((override) => [`${override.from}>${override.to}`, override]));
  return [...byLink.values()];
}

function buildNetwork(file: ScenarioFile, cluster: ClusterConfig): NetworkConfig {
  const { links = [], regions = [], minimumLatency, ...options } = network.read(file.network ?? {});
  const quality = overrideLinkQuality(DEFAULT_NETWORK.quality, options);
  const layout = file.shards === undefined ? cluster : zonesAsRegions(buildShardsConfig(file.shards));
  const regionLinks =
    regions.length === 0
      ? []
      : regionOverrides(regions, quality, linksByRegions(layout, clientCountOf(file), cluster.controller?.region));
  return {
    quality,
    overrides: lastOfEach([...regionLinks, ...linkOverrides(quality, links)]),
    minimumLatency: micros(Math.max(1, minimumLatency ?? DEFAULT_NETWORK.minimumLatency)),
  };
}

function buildWorkload(file: ScenarioFile, hedgeInputs: Omit<HedgeDelayInputs, "clientTimeout" | "k">): WorkloadConfig {
  const { embedding = DEFAULT_EMBEDDING, findLeaderAfter, ...options } = workloadCodec.read(file.workload ?? {});
  const { clientTimeout = DEFAULT_WORKLOAD.clientTimeout, k = DEFAULT_WORKLOAD.k } = options;
  const hedgeDelay = defaultHedgeDelay({ ...hedgeInputs, clientTimeout, k });
  return {
    ...DEFAULT_WORKLOAD,
    askAgainAfter: hedgeDelay,
    ...options,
    findLeaderAfter: findLeaderAfter === ZERO ? undefined : (findLeaderAfter ?? hedgeDelay),
    dataset: scenarioDataset(file) ?? DEFAULT_WORKLOAD.dataset,
    ...(embedding === "onlyLetters" ? {} : { embedding }),
    ...workloadRates(file),
  };
}

/** The configuration of a scenario's run, with another `seed` if given. A vector file must already be loaded. */
export function buildRunConfig(sourceFile: ScenarioFile, seed: number = sourceFile.seed ?? DEFAULT_SEED): RunConfig {
  const file = expandPreset(expandSettings(sourceFile).file);
  const cluster = buildCluster(file);
  const network = buildNetwork(file, cluster);
  const shards = file.shards === undefined ? {} : { shards: buildShardsConfig(file.shards) };
  return {
    seed,
    cluster,
    network,
    workload: buildWorkload(file, { cluster, network, ...shards }),
    ...shards,
  };
}
