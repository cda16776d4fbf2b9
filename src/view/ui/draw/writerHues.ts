/**
 * Colour numbers in a cluster without a leader: a write has the colour of the replica that took it. Up to six replicas
 * have separate colours. With more, the replicas of a region share one, because more colours could not be
 * distinguished.
 */
import { type ReplicaId, slotOf } from "../../../base/ids.ts";
import type { ClusterConfig } from "../../../model/protocol/config.ts";
import type { FlightFrame } from "../../../model/protocol/frame.ts";
import type { ShownCluster } from "../../store/roster.ts";
import { freeHue, HUES, hueOf, type TermHues } from "./hues.ts";

/** The usual colour of a replica, or the next one that no replica had when it was added. So it keeps it for good. */
function ownHue(writer: ReplicaId, elders: ShownCluster["elders"] = []): number {
  const hues: number[] = [];
  for (const met of elders.slice(0, writer)) {
    const taken = met.map((id) => hues[slotOf(id)] ?? 0);
    const wanted = hueOf(hues.length + 1);
    hues.push(new Set(taken).size < HUES ? freeHue(wanted, taken) : wanted);
  }
  return hues[slotOf(writer)] ?? hueOf(writer);
}

/** The colour number, 1 to 6, of writes that the replica `writer` took. */
export function writerHue(writer: ReplicaId, { replicaCount, regions, elders }: ShownCluster): number {
  if (replicaCount <= HUES) return writer <= HUES ? writer : ownHue(writer, elders);
  const region = regions.findIndex(({ replicas }) => replicas.includes(writer));
  return ((region < 0 ? regions.length : region) % HUES) + 1;
}

/** The colour number of a message: that of the write that it contains, or else that of its term; 0 for neutral. */
export function flightHue({ writer, term }: FlightFrame, cluster: ClusterConfig, hues: TermHues): number {
  return writer === undefined ? hues(term) : writerHue(writer, cluster);
}
