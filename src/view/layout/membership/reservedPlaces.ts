/**
 * In a lesson, every replica that will ever exist has its own slot from the start, so that none moves when the
 * membership changes. The slots of absent replicas stay empty.
 */

import { clientSlotOf, type ReplicaId, replicaIds } from "../../../base/ids.ts";
import type { StageInput } from "../stage/stageInput.ts";

/** The replicas of a lesson in which the membership changes. */
export interface ReservedPlaces {
  /** How many replicas the run starts with, and how many it will have created by its end. */
  readonly initialCount: number;
  readonly total: number;
  /** Replicas that the lesson has mentioned but that do not exist yet. */
  readonly announcedReplicas: readonly ReplicaId[];
  /** The replica on whose side of a partition the announced replicas will start. */
  readonly sameSideAs?: ReplicaId | undefined;
}

/** With more slots than this, the empty ones would make the replicas too small. */
const MAX_RESERVED_PLACES = 7;

/** Returns `input` unchanged if the places do not suit its cluster. */
export function withReservedPlaces(input: StageInput, places: ReservedPlaces | undefined): StageInput {
  if (places === undefined || input.regions?.length) return input;
  const { initialCount, total, announcedReplicas, sameSideAs } = places;
  if (total > MAX_RESERVED_PLACES || input.ring.some((id) => id > total)) return input;
  const original = replicaIds(initialCount);
  const ring = [...original];
  // New replicas alternate between the two sides of r1, which keeps the original ones centred.
  for (const id of replicaIds(total).slice(initialCount))
    ring.splice((id - initialCount) % 2 === 1 ? 1 : ring.length, 0, id);
  return {
    ...input,
    ring,
    absentIds: ring.filter((id) => !input.ring.includes(id)),
    announcedIds: announcedReplicas,
    clients: input.clients.map((client) => ({
      ...client,
      restsBy: original[clientSlotOf(client.clientId) % initialCount],
    })),
    groups: input.groups.map((group) =>
      sameSideAs !== undefined && group.includes(sameSideAs) ? [...group, ...announcedReplicas] : group,
    ),
  };
}
