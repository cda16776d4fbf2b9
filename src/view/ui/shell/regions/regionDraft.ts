/** The editable region layout of the Regions dialog, and its conversion to and from a run configuration. */
import { nameOf, type ReplicaId, replicaIds } from "../../../../base/ids.ts";
import { maxTime, millis, toMillis } from "../../../../base/units.ts";
import { serializeDuration } from "../../../../data/formats/duration.ts";
import { buildRunConfig, regionPairKey } from "../../../../data/scenarios/config/buildConfig.ts";
import { explicitLinkQuality, network as networkForm } from "../../../../data/scenarios/config/networkSchema.ts";
import { defaultHedgeDelay } from "../../../../data/scenarios/overload/hedgeDelay.ts";
import { SCENARIO_FORMAT, SCENARIO_VERSION } from "../../../../data/scenarios/schema.ts";
import type { ClusterConfig, LinkQuality, Region, RunConfig } from "../../../../model/protocol/config/config.ts";
import { DEFAULT_NETWORK } from "../../../../model/protocol/config/defaults.ts";
import { suggestTimings } from "../../../../model/protocol/config/timeouts.ts";
import { meanLatency } from "../../../../model/protocol/network/latency.ts";
import { regionRoundTrips } from "../../../../model/protocol/network/roundTrips.ts";
import { adaptController } from "../../../store/controller/adaptController.ts";
import { createPatchedRun } from "../../../store/runInputs.ts";
import { INTRA_REGION_ROUND_TRIP_MS, measuredRoundTripMs } from "./awsRoundTrips.ts";

export interface RegionRow {
  readonly name: string;
  readonly replicaCount: number;
}

export interface RegionDraft {
  /** The regions; empty if all replicas are in one place. */
  readonly rows: readonly RegionRow[];
  /** The user's round-trip overrides in milliseconds, by {@link regionPairKey}. */
  readonly overrides: Readonly<Record<string, number>>;
  /** Round trip in milliseconds between two replicas of one region. */
  readonly innerRoundTripMs: number;
  /** The region whose first replica is the leader at the beginning. */
  readonly leader: string;
}

export const MAX_DRAFT_REGIONS = 5;

/** Round trip in milliseconds between two places without a measurement. */
const DEFAULT_ROUND_TRIP_MS = 100;

/** The round trip between two regions in milliseconds. An override takes precedence over the measured value. */
export function getDraftRoundTrip({ overrides }: RegionDraft, from: string, to: string): number {
  return overrides[regionPairKey(from, to)] ?? measuredRoundTripMs(from, to) ?? DEFAULT_ROUND_TRIP_MS;
}

export function listRegionPairs(rows: readonly RegionRow[]): readonly (readonly [string, string])[] {
  return rows.flatMap(({ name }, index) => rows.slice(index + 1).map((row) => [name, row.name] as const));
}

export function countDraftReplicas(rows: readonly RegionRow[]): number {
  return rows.reduce((sum, { replicaCount }) => sum + replicaCount, 0);
}

/** Creates a draft from [region, replica count] pairs. The leader starts in the first region. */
export function createRegionDraft(...replicas: readonly (readonly [string, number])[]): RegionDraft {
  const rows = replicas.map(([name, count]) => ({ name, replicaCount: count }));
  return { rows, overrides: {}, innerRoundTripMs: INTRA_REGION_ROUND_TRIP_MS, leader: rows[0]?.name ?? "" };
}

/** The regions of a cluster. Replicas without a region form another one, called "elsewhere". */
function regionsOf({ regions, replicaCount }: ClusterConfig): readonly Region[] {
  const rest = replicaIds(replicaCount).filter((id) => regions.every(({ replicas }) => !replicas.includes(id)));
  return rest.length === 0 ? regions : [...regions, { name: "elsewhere", replicas: rest }];
}

/** The current placement of a run's replicas. In a run without regions, all replicas are in one place. */
export function regionDraftFromConfig({ cluster, network }: RunConfig, leader: ReplicaId | undefined): RegionDraft {
  if (cluster.regions.length === 0) return createRegionDraft(["Virginia", cluster.replicaCount]);
  const regions = regionsOf(cluster);
  const overrides = regionRoundTrips(network, regions).map(({ between: [from, to], roundTrip }): [string, number] => [
    regionPairKey(regions[from]?.name ?? "", regions[to]?.name ?? ""),
    toMillis(roundTrip),
  ]);
  const leaderRegion = regions.find(({ replicas }) => leader !== undefined && replicas.includes(leader)) ?? regions[0];
  return {
    rows: regions.map(({ name, replicas }) => ({ name, replicaCount: replicas.length })),
    overrides: Object.fromEntries(overrides),
    innerRoundTripMs: meanRoundTripMs(network.quality),
    leader: leaderRegion?.name ?? "",
  };
}

function meanRoundTripMs({ latency }: LinkQuality): number {
  const mean = toMillis(millis(meanLatency(latency) / 500));
  return Number.isFinite(mean) ? mean : INTRA_REGION_ROUND_TRIP_MS;
}

/** The replicas of each region. Client n is beside replica n, so each region gets one of the first replicas. */
function assignReplicas(rows: readonly RegionRow[], clients: number): readonly (readonly ReplicaId[])[] {
  const ids = replicaIds(countDraftReplicas(rows));
  const firstIndexes = rows.map((_row, index) => countDraftReplicas(rows.slice(0, index)));
  if (firstIndexes.every((start) => start < clients)) {
    return rows.map(({ replicaCount }, index) =>
      ids.slice(firstIndexes[index], (firstIndexes[index] ?? 0) + replicaCount),
    );
  }
  const otherIds = ids.slice(rows.length);
  return rows.map(({ replicaCount }, index) => {
    const start = (firstIndexes[index] ?? 0) - index;
    return [...ids.slice(index, index + 1), ...otherIds.slice(start, start + replicaCount - 1)];
  });
}

/**
 * Returns a configuration with the draft's regions and leader, a client in each region, and timeouts that suit the
 * latencies.
 */
export function applyRegionDraft(config: RunConfig, draft: RegionDraft): RunConfig {
  const { rows } = draft;
  const { seed, cluster, network, ...patchedConfig } = createPatchedRun(config, {
    replicaCount: rows.length === 0 ? config.cluster.replicaCount : countDraftReplicas(rows),
  }).config;
  const { replicaCount, controller } = cluster;
  const workload = { ...patchedConfig.workload, clients: Math.max(patchedConfig.workload.clients, rows.length) };
  const { latencyByClass: _, ...quality } = network.quality;
  const isLatencyUnchanged = meanRoundTripMs(quality) === draft.innerRoundTripMs;
  const innerLatency = isLatencyUnchanged
    ? quality.latency
    : ({ kind: "constant", value: millis(draft.innerRoundTripMs / 2) } as const);
  const latency = rows.length === 0 ? DEFAULT_NETWORK.quality.latency : innerLatency;
  const replicasByRegion = assignReplicas(rows, workload.clients);
  const file = buildRunConfig({
    format: SCENARIO_FORMAT,
    version: SCENARIO_VERSION,
    cluster: {
      replicas: replicaCount,
      regions: rows.map(({ name }, index) => ({ name, replicas: (replicasByRegion[index] ?? []).map(nameOf) })),
      controller: cluster.controller && { region: cluster.controller.region },
    },
    network: {
      ...networkForm.write({ ...explicitLinkQuality({ ...quality, latency }), minimumLatency: network.minimumLatency }),
      regions: listRegionPairs(rows).map(([from, to]) => ({
        between: [from, to],
        roundTrip: serializeDuration(millis(getDraftRoundTrip(draft, from, to))),
      })),
    },
    workload: { clients: workload.clients },
  });
  const { clientTimeout, k } = workload;
  const askAgainAfter = defaultHedgeDelay({ cluster, network: file.network, clientTimeout, k });
  const timings = suggestTimings(file.network, replicaCount);
  const leaderReplicas = replicasByRegion[rows.findIndex(({ name }) => name === draft.leader)];
  return adaptController({
    seed,
    cluster: {
      ...cluster,
      ...timings,
      // A distant follower must not lag its way out of the in-sync set.
      ...(controller && {
        controller: {
          ...controller,
          region: undefined,
          maxLag: maxTime(controller.maxLag, timings.electionTimeout.min),
        },
      }),
      regions: file.cluster.regions,
      initialLeader: leaderReplicas?.[0],
    },
    network: file.network,
    // Preserve 0, which disables hedged reads.
    workload: workload.askAgainAfter === 0 ? workload : { ...workload, askAgainAfter },
  });
}
