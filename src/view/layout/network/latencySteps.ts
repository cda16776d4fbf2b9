/**
 * Derives how far from the others a replica is drawn from its link latencies, which come from the `distance` command
 * and from per-link overrides. Regions have their own distances.
 */
import type { ReplicaId } from "../../../base/ids.ts";
import { type Micros, micros, millis, ZERO } from "../../../base/units.ts";
import type { NetworkConfig, Region } from "../../../model/protocol/config/config.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import { type RegionRoundTrip, regionRoundTrips, roundTrip } from "../../../model/protocol/network/roundTrips.ts";
import { clampBetween, type Point } from "../geometry.ts";
import type { DistantReplica, StageInput } from "../stage/stageInput.ts";

/** The distances that the user can give a replica, expressed as extra one-way latency. */
export const LATENCY_STEPS: readonly Micros[] = [ZERO, millis(20), millis(40), millis(80)];

export const LAST_LATENCY_STEP = LATENCY_STEPS.length - 1;

/** Returns the index of the nearest of {@link LATENCY_STEPS}, or one past the end for a much greater distance. */
export function latencyStepOf(latency: number): number {
  return clampBetween(0, Math.round(Math.log2(latency / millis(10))), LAST_LATENCY_STEP + 1);
}

/** A replica that the user is dragging or has just released. */
export interface ReplicaDrag {
  readonly replicaId: ReplicaId;
  /** The extra latency that the replica gets if released here. */
  readonly extraLatency: Micros;
  /** The pointer's position, and its signed offset from `extraLatency` in steps. Undefined after release. */
  readonly pointer?: { readonly point: Point; readonly stepOffset: number } | undefined;
}

/** Mean one-way latency in microseconds to the nearest of `candidates`, ignoring `distance` commands. */
function configuredLatencyToNearest(network: NetworkConfig, id: ReplicaId, candidates: readonly ReplicaId[]): number {
  return Math.min(
    ...candidates.flatMap((candidate) => (candidate === id ? [] : roundTrip(network, id, candidate) / 2)),
  );
}

/** The distance that a command has given a replica. */
export function assignedLatency({ replicas }: Pick<Frame, "replicas">, id: ReplicaId): Micros {
  return replicas.find(({ replicaId }) => replicaId === id)?.status.conditions.extraLatency ?? ZERO;
}

/** Mean one-way latency from the dragged replica to the nearest of `candidates`. */
export function latencyToNearestReplica(
  frame: Pick<Frame, "replicas" | "config">,
  { replicaId, extraLatency }: ReplicaDrag,
  candidates: readonly ReplicaId[],
): Micros {
  const latencies = candidates
    .filter((otherReplica) => otherReplica !== replicaId)
    .map((candidate) => roundTrip(frame.config.network, replicaId, candidate) / 2 + assignedLatency(frame, candidate));
  return micros(extraLatency + Math.min(...latencies));
}

/** Regions count as distant if the round trip between them is at least this many times that within a region. */
const MIN_LATENCY_RATIO = 2;

/** The round trips between all pairs of regions; empty when they are hardly longer than those within a region. */
export function distantRegionGaps(network: NetworkConfig, regions: readonly Region[]): readonly RegionRoundTrip[] {
  if (regions.length < 2) return [];
  const innerRoundTrips = regions.flatMap(({ replicas }) =>
    replicas.flatMap((from, index) => replicas.slice(index + 1).map((to) => roundTrip(network, from, to))),
  );
  const gaps = regionRoundTrips(network, regions);
  return gaps.every((gap) => gap.roundTrip > MIN_LATENCY_RATIO * Math.max(0, ...innerRoundTrips)) ? gaps : [];
}

/** Adds the distances between regions, the distant replicas and the dragged replica to the layout input. */
export function withExtraLatencies(
  input: StageInput,
  frame: Pick<Frame, "replicas" | "config">,
  drag?: ReplicaDrag,
): StageInput {
  const { network, cluster } = frame.config;
  const isRing = cluster.regions.length === 0 && input.ring.length > 1;
  const latencies =
    isRing && network.overrides.length > 0
      ? input.ring.map((id) => configuredLatencyToNearest(network, id, input.ring))
      : [];
  const minLatency = Math.min(...latencies);
  const distantReplicas = frame.replicas.flatMap(({ replicaId, status }): readonly DistantReplica[] => {
    const extraLatency = replicaId === drag?.replicaId ? drag.extraLatency : (status.conditions.extraLatency ?? ZERO);
    const ringIndex = isRing ? input.ring.indexOf(replicaId) : -1;
    const latency = latencies[ringIndex];
    const latencyStep =
      ringIndex < 0 ? 0 : latencyStepOf(extraLatency + (latency === undefined ? 0 : latency - minLatency));
    return extraLatency > 0 || latencyStep > 0 ? [{ replicaId, extraLatency, latencyStep }] : [];
  });
  const dragged = drag?.pointer && { replicaId: drag.replicaId, ...drag.pointer };
  return { ...input, regionRoundTrips: distantRegionGaps(network, input.regions ?? []), distantReplicas, dragged };
}
