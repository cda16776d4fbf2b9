/**
 * Colour numbers in a cluster without a leader: a write has the colour of the replica that took it. Up to six replicas
 * have separate colours. With more, the replicas of a region share one, because more colours could not be
 * distinguished.
 */
import type { ReplicaId } from "../../../base/ids.ts";
import type { ClusterConfig } from "../../../model/protocol/config.ts";
import type { FlightFrame } from "../../../model/protocol/frame.ts";
import { HUES, hueOf, type TermHues } from "./hues.ts";

/** The colour number, 1 to 6, of writes that the replica `writer` took. After changes of members r7 has that of r1. */
export function writerHue(writer: ReplicaId, { replicaCount, regions }: ClusterConfig): number {
  if (replicaCount <= HUES) return hueOf(writer);
  const region = regions.findIndex(({ replicas }) => replicas.includes(writer));
  return ((region < 0 ? regions.length : region) % HUES) + 1;
}

/** The colour number of a message: that of the write that it contains, or else that of its term; 0 for neutral. */
export function flightHue({ writer, term }: FlightFrame, cluster: ClusterConfig, hues: TermHues): number {
  return writer === undefined ? hues(term) : writerHue(writer, cluster);
}
