/**
 * Distance is time: how far from the others each replica stands follows from the latencies of its links. They have two
 * sources, the command `distance` and the settings of single links. Regions have a picture of their own.
 */
import type { ReplicaId } from "../../base/ids.ts";
import { type Micros, micros, millis, ZERO } from "../../base/units.ts";
import type { NetworkConfig } from "../../model/protocol/config.ts";
import type { Frame } from "../../model/protocol/frame.ts";
import { roundTrip } from "../../model/protocol/roundTrips.ts";
import { type Point, within } from "./geometry.ts";
import type { FarReplica, StageCast } from "./stageCast.ts";

/** The distances that a person can give a replica, as the time that its messages take longer. */
export const DISTANCES: readonly Micros[] = [ZERO, millis(20), millis(40), millis(80)];

/** The number of the last of {@link DISTANCES}. */
export const LAST_STEP = DISTANCES.length - 1;

/** The step nearest to a distance: its position in {@link DISTANCES}, or one more for all that is much further. */
export function distanceStep(distance: number): number {
  return within(0, Math.round(Math.log2(distance / millis(10))), LAST_STEP + 1);
}

/** A replica that a person is pulling away, or has just let go. */
export interface Pull {
  readonly replicaId: ReplicaId;
  /** The distance that it would get. */
  readonly distance: Micros;
  /** The place of the pointer, and how many steps it is beyond that distance, or short of it. Undefined once it is let go. */
  readonly hand?: { readonly at: Point; readonly beyond: number } | undefined;
}

/** The mean time in microseconds that a message takes from a replica to the nearest of the `others`, by the settings alone. */
function nearestWay(network: NetworkConfig, id: ReplicaId, others: readonly ReplicaId[]): number {
  return Math.min(...others.flatMap((other) => (other === id ? [] : roundTrip(network, id, other) / 2)));
}

/** The distance that a command has given a replica. */
export function givenDistance({ replicas }: Pick<Frame, "replicas">, id: ReplicaId): Micros {
  return replicas.find(({ replicaId }) => replicaId === id)?.status.conditions.distance ?? ZERO;
}

/** The mean time of a message from a replica with this distance to the nearest of the `others`. */
export function wayToOthers(
  frame: Pick<Frame, "replicas" | "config">,
  { replicaId, distance }: Pull,
  others: readonly ReplicaId[],
): Micros {
  const ways = others
    .filter((other) => other !== replicaId)
    .map((other) => roundTrip(frame.config.network, replicaId, other) / 2 + givenDistance(frame, other));
  return micros(distance + Math.min(...ways));
}

/** The cast with the replicas that are far away, and with the one that a person pulls. */
export function withDistances(cast: StageCast, frame: Pick<Frame, "replicas" | "config">, pull?: Pull): StageCast {
  const { network, cluster } = frame.config;
  const isRing = cluster.regions.length === 0 && cast.ring.length > 1;
  const ways = isRing && network.overrides.length > 0 ? cast.ring.map((id) => nearestWay(network, id, cast.ring)) : [];
  const usual = Math.min(...ways);
  const far = frame.replicas.flatMap(({ replicaId, status }): readonly FarReplica[] => {
    const distance = replicaId === pull?.replicaId ? pull.distance : (status.conditions.distance ?? ZERO);
    const slot = isRing ? cast.ring.indexOf(replicaId) : -1;
    const way = ways[slot];
    const step = slot < 0 ? 0 : distanceStep(distance + (way === undefined ? 0 : way - usual));
    return distance > 0 || step > 0 ? [{ replicaId, distance, step }] : [];
  });
  const held = pull?.hand && { replicaId: pull.replicaId, ...pull.hand };
  return far.length === 0 && held === undefined ? cast : { ...cast, far, held };
}
