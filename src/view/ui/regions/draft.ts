/** The placement of replicas in regions, and the run that follows from it. */
import { nameOf, type ReplicaId, replicaIds } from "../../../base/ids.ts";
import { millis, toMillis } from "../../../base/units.ts";
import { configOf, pairKey } from "../../../data/scenarios/configOf.ts";
import { durationText } from "../../../data/scenarios/duration.ts";
import { network as networkForm, wholeQuality } from "../../../data/scenarios/networkSchema.ts";
import { usualPatience } from "../../../data/scenarios/patience.ts";
import { SCENARIO_FORMAT, SCENARIO_VERSION } from "../../../data/scenarios/schema.ts";
import {
  type ClusterConfig,
  DEFAULT_NETWORK,
  type LinkQuality,
  type Region,
  type RunConfig,
} from "../../../model/protocol/config.ts";
import { meanLatency } from "../../../model/protocol/latency.ts";
import { regionGaps } from "../../../model/protocol/roundTrips.ts";
import { fittingTimings } from "../../../model/protocol/timeouts.ts";
import { patchedRun } from "../../store/runChange.ts";
import { pingBetween, WITHIN } from "./places.ts";

/** A region with its number of replicas. */
export interface RegionRow {
  readonly name: string;
  readonly replicas: number;
}

/** A placement of replicas that a person is editing. Times are round trips in milliseconds. */
export interface RegionDraft {
  /** The regions; empty if all replicas are in one place. */
  readonly rows: readonly RegionRow[];
  /** Round trips in milliseconds that a person has changed, by {@link pairKey}. All others are the measured ones. */
  readonly own: Readonly<Record<string, number>>;
  /** Round trip in milliseconds between two replicas of one region. */
  readonly within: number;
  /** The region whose first replica is the leader at the beginning. */
  readonly leader: string;
}

export const MOST_REGIONS = 5;

/** Round trip in milliseconds between two places without a measurement. */
const UNKNOWN_DISTANCE = 100;

/** The round trip between two regions in milliseconds: as the person has changed it, or else as measured. */
export function distanceIn({ own }: RegionDraft, one: string, other: string): number {
  return own[pairKey(one, other)] ?? pingBetween(one, other) ?? UNKNOWN_DISTANCE;
}

/** The names of every two regions. */
export function pairsOf(rows: readonly RegionRow[]): readonly (readonly [string, string])[] {
  return rows.flatMap(({ name }, at) => rows.slice(at + 1).map((other) => [name, other.name] as const));
}

/** The number of replicas in all regions together. */
export function totalOf(rows: readonly RegionRow[]): number {
  return rows.reduce((sum, { replicas }) => sum + replicas, 0);
}

/**
 * A placement to edit, with measured distances, from places and their numbers of replicas. The leader is in the first
 * place.
 */
export function draftOfPlaces(...replicas: readonly (readonly [string, number])[]): RegionDraft {
  const rows = replicas.map(([name, count]) => ({ name, replicas: count }));
  return { rows, own: {}, within: WITHIN, leader: rows[0]?.name ?? "" };
}

/** The regions of a cluster. Replicas without a region form another one, called "elsewhere". */
function regionsOf({ regions, replicaCount }: ClusterConfig): readonly Region[] {
  const rest = replicaIds(replicaCount).filter((id) => regions.every(({ replicas }) => !replicas.includes(id)));
  return rest.length === 0 ? regions : [...regions, { name: "elsewhere", replicas: rest }];
}

/** The present placement of a run's replicas. In a run without regions, all replicas are in one place. */
export function draftOf({ cluster, network }: RunConfig, leader: ReplicaId | undefined): RegionDraft {
  if (cluster.regions.length === 0) return draftOfPlaces(["Virginia", cluster.replicaCount]);
  const regions = regionsOf(cluster);
  const own = regionGaps(network, regions).map(({ between: [one, other], roundTrip }): [string, number] => [
    pairKey(regions[one]?.name ?? "", regions[other]?.name ?? ""),
    toMillis(roundTrip),
  ]);
  const home = regions.find(({ replicas }) => leader !== undefined && replicas.includes(leader)) ?? regions[0];
  return {
    rows: regions.map(({ name, replicas }) => ({ name, replicas: replicas.length })),
    own: Object.fromEntries(own),
    within: withinOf(network.quality),
    leader: home?.name ?? "",
  };
}

function withinOf({ latency }: LinkQuality): number {
  const mean = toMillis(millis(meanLatency(latency) / 500));
  return Number.isFinite(mean) ? mean : WITHIN;
}

/** The replicas of each region. Client n is beside replica n, so each region gets one of the first replicas. */
function replicasOf(rows: readonly RegionRow[], clients: number): readonly (readonly ReplicaId[])[] {
  const ids = replicaIds(totalOf(rows));
  const starts = rows.map((_row, at) => totalOf(rows.slice(0, at)));
  if (starts.every((start) => start < clients)) {
    return rows.map(({ replicas }, at) => ids.slice(starts[at], (starts[at] ?? 0) + replicas));
  }
  const others = ids.slice(rows.length);
  return rows.map(({ replicas }, at) => {
    const start = (starts[at] ?? 0) - at;
    return [...ids.slice(at, at + 1), ...others.slice(start, start + replicas - 1)];
  });
}

/** The run with the replicas placed: timeouts that fit the distances, a leader, and a client in each region. */
export function placedRun(config: RunConfig, draft: RegionDraft): RunConfig {
  const { rows } = draft;
  const { seed, cluster, network, ...patched } = patchedRun(config, {
    replicaCount: rows.length === 0 ? config.cluster.replicaCount : totalOf(rows),
  }).config;
  const { replicaCount } = cluster;
  const workload = { ...patched.workload, clients: Math.max(patched.workload.clients, rows.length) };
  const { latencyByClass: _, ...quality } = network.quality;
  const isAsBefore = withinOf(quality) === draft.within;
  const near = isAsBefore ? quality.latency : ({ kind: "constant", value: millis(draft.within / 2) } as const);
  const latency = rows.length === 0 ? DEFAULT_NETWORK.quality.latency : near;
  const placed = replicasOf(rows, workload.clients);
  const file = configOf({
    format: SCENARIO_FORMAT,
    version: SCENARIO_VERSION,
    cluster: {
      replicas: replicaCount,
      regions: rows.map(({ name }, at) => ({ name, replicas: (placed[at] ?? []).map(nameOf) })),
    },
    network: {
      ...networkForm.write({ ...wholeQuality({ ...quality, latency }), minimumLatency: network.minimumLatency }),
      regions: pairsOf(rows).map(([one, other]) => ({
        between: [one, other],
        roundTrip: durationText(millis(distanceIn(draft, one, other))),
      })),
    },
    workload: { clients: workload.clients },
  });
  const { clientTimeout, k } = workload;
  const askAgainAfter = usualPatience({ cluster, network: file.network, clientTimeout, k });
  const home = placed[rows.findIndex(({ name }) => name === draft.leader)];
  return {
    seed,
    cluster: {
      ...cluster,
      ...fittingTimings(file.network, replicaCount),
      regions: file.cluster.regions,
      initialLeader: home?.[0],
    },
    network: file.network,
    // The value 0 means that clients never ask a second replica. It is kept.
    workload: workload.askAgainAfter === 0 ? workload : { ...workload, askAgainAfter },
  };
}
