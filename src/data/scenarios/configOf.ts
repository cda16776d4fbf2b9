import { type Address, clientIds, homeOf, isClient, replicaIds } from "../../base/ids.ts";
import { micros, ZERO } from "../../base/units.ts";
import {
  type ClusterConfig,
  DEFAULT_CLUSTER,
  DEFAULT_NETWORK,
  DEFAULT_WORKLOAD,
  type LinkOverride,
  type LinkQuality,
  type NetworkConfig,
  type RunConfig,
  USUAL_EMBEDDING,
  type WorkloadConfig,
} from "../../model/protocol/config.ts";
import type { LatencyModel } from "../../model/protocol/latency.ts";
import { usualVisitTime } from "../../model/protocol/searchTime.ts";
import { clientCountOf, defaultQuorum, ratesOf } from "./defaults.ts";
import { changedQuality, type NetworkKeys, network } from "./networkSchema.ts";
import { type Asked, usualPatience } from "./patience.ts";
import { cluster, type ScenarioFile, workload } from "./schema.ts";
import { shardsOfFile, zonesAsRegions } from "./shardsFile.ts";
import { datasetOf } from "./wantedData.ts";

function clusterOf(file: ScenarioFile): ClusterConfig {
  const quorum = defaultQuorum(file);
  const { quorumCheck = "interval", copying = "pipelined", ...given } = cluster.read(file.cluster ?? {});
  const { visitTime = usualVisitTime(given.scanTime) } = given;
  return {
    ...DEFAULT_CLUSTER,
    writeQuorum: quorum,
    readQuorum: quorum,
    ...given,
    quorumCheck: quorumCheck === "silence" ? undefined : quorumCheck,
    copying: copying === "repeated" ? undefined : copying,
    visitTime: visitTime === ZERO ? undefined : visitTime,
  };
}

function linkOverrides(base: LinkQuality, links: NonNullable<NetworkKeys["links"]>): LinkOverride[] {
  return links.flatMap(({ from, to, both, ...given }) => {
    const quality = changedQuality(base, given);
    const there = { from, to, quality };
    return both === true ? [there, { from: to, to: from, quality }] : [there];
  });
}

type RoundTrip = NonNullable<NetworkKeys["regions"]>[number];

/** The latency in one direction: half of the round trip, plus a random part of up to `jitter`. */
function oneWay({ roundTrip, jitter }: RoundTrip): LatencyModel {
  const low = micros(roundTrip / 2);
  if (jitter === undefined) return { kind: "constant", value: low };
  return { kind: "uniform", low, high: micros(low + jitter) };
}

/** The key of a pair of regions, which does not depend on their order. */
export function pairKey(one: string, other: string): string {
  return JSON.stringify([one, other].sort());
}

/** All links of replicas and clients, grouped by the regions at their ends. A client is in its replica's region. */
function linksByRegions(
  { replicaCount, regions }: Pick<ClusterConfig, "replicaCount" | "regions">,
  clients: number,
): ReadonlyMap<string, readonly Pick<LinkOverride, "from" | "to">[]> {
  const members: readonly Address[] = [...replicaIds(replicaCount), ...clientIds(clients)];
  const named = members.flatMap((member) => {
    const region = regions.find((one) => one.replicas.includes(homeOf(member, replicaCount)));
    return region === undefined ? [] : [[member, region.name] as const];
  });
  const links = new Map<string, Pick<LinkOverride, "from" | "to">[]>();
  for (const [from, a] of named) {
    for (const [to, b] of named) {
      if (from === to || (isClient(from) && isClient(to))) continue;
      const key = pairKey(a, b);
      const known = links.get(key);
      if (known === undefined) links.set(key, [{ from, to }]);
      else known.push({ from, to });
    }
  }
  return links;
}

function regionOverrides(
  given: readonly RoundTrip[],
  base: LinkQuality,
  links: ReturnType<typeof linksByRegions>,
): LinkOverride[] {
  // If a file names two regions several times, the last entry counts.
  const roundTrips = new Map(given.map((roundTrip) => [pairKey(...roundTrip.between), roundTrip]));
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

function networkOf(file: ScenarioFile, cluster: ClusterConfig): NetworkConfig {
  const { links = [], regions = [], minimumLatency, ...given } = network.read(file.network ?? {});
  const quality = changedQuality(DEFAULT_NETWORK.quality, given);
  const places = file.shards === undefined ? cluster : zonesAsRegions(shardsOfFile(file.shards));
  const ofRegions =
    regions.length === 0 ? [] : regionOverrides(regions, quality, linksByRegions(places, clientCountOf(file)));
  return {
    quality,
    overrides: lastOfEach([...ofRegions, ...linkOverrides(quality, links)]),
    minimumLatency: micros(Math.max(1, minimumLatency ?? DEFAULT_NETWORK.minimumLatency)),
  };
}

function workloadOf(file: ScenarioFile, beside: Omit<Asked, "clientTimeout" | "k">): WorkloadConfig {
  const { embedding = USUAL_EMBEDDING, findLeaderAfter, ...given } = workload.read(file.workload ?? {});
  const { clientTimeout = DEFAULT_WORKLOAD.clientTimeout, k = DEFAULT_WORKLOAD.k } = given;
  const patience = usualPatience({ ...beside, clientTimeout, k });
  return {
    ...DEFAULT_WORKLOAD,
    askAgainAfter: patience,
    ...given,
    findLeaderAfter: findLeaderAfter === ZERO ? undefined : (findLeaderAfter ?? patience),
    dataset: datasetOf(file) ?? DEFAULT_WORKLOAD.dataset,
    ...(embedding === "onlyLetters" ? {} : { embedding }),
    ...ratesOf(file),
  };
}

/** The configuration of the run in `file`, with another `seed` if given. A file of vectors must already be loaded. */
export function configOf(file: ScenarioFile, seed: number = file.seed ?? 1): RunConfig {
  const clocks = file.clocks === "sinceZero" ? { clocks: file.clocks } : {};
  const faults = file.faults === "together" ? { faults: file.faults } : {};
  const reach = file.reach === "narrow" ? { reach: file.reach } : {};
  const cluster = clusterOf(file);
  const network = networkOf(file, cluster);
  const shards = file.shards === undefined ? {} : { shards: shardsOfFile(file.shards) };
  return {
    seed,
    cluster,
    network,
    workload: workloadOf(file, { cluster, network, ...shards }),
    ...shards,
    ...reach,
    ...clocks,
    ...faults,
  };
}
