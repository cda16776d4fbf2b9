/**
 * In a lesson, every replica that will ever exist has its own place from the start, so that none moves when the
 * membership changes. The ring is laid out for all of them, and the places of absent replicas stay empty.
 */
import { clientSlotOf, type ReplicaId, replicaIds } from "../../../base/ids.ts";
import type { StageFit } from "../stage/fitToViewport.ts";
import type { ReplicaPosition } from "../stage/labelPlacement.ts";
import type { StageInput } from "../stage/stageInput.ts";

/** With more places than this, the empty ones would make the replicas too small. */
const MAX_RESERVED_PLACES = 7;

function presentReplicas({ ring, nonVoters = [] }: StageInput): readonly ReplicaId[] {
  return [...ring, ...nonVoters.map(({ replicaId }) => replicaId)];
}

/** The input with every place occupied. Undefined if no places are reserved, or they do not suit this cluster. */
export function fillReservedPlaces(input: StageInput): StageInput | undefined {
  if (input.reservedPlaces === undefined || input.regions?.length) return undefined;
  const { initialCount, total } = input.reservedPlaces;
  if (total > MAX_RESERVED_PLACES || presentReplicas(input).some((id) => id > total)) return undefined;
  const original = replicaIds(initialCount);
  const ring = [...original];
  // New replicas alternate between the two sides of r1, which keeps the original ones centred.
  for (const id of replicaIds(total).slice(initialCount))
    ring.splice((id - initialCount) % 2 === 1 ? 1 : ring.length, 0, id);
  const clients = input.clients.map(({ clientId, homeReplica }) => ({
    clientId,
    homeReplica: original[clientSlotOf(clientId) % initialCount] ?? homeReplica,
  }));
  return { ...input, ring, clients, nonVoters: [] };
}

/** Removes absent replicas from the full ring, and the links of replicas that are not members. */
export function vacateUnusedPlaces(fit: StageFit, input: StageInput): StageFit {
  const presentIds = presentReplicas(input);
  const removed = input.nonVoters?.flatMap(({ replicaId, isRemoved }) => (isRemoved ? replicaId : [])) ?? [];
  const isDrawn = ({ replicaId }: ReplicaPosition) =>
    presentIds.includes(replicaId) || input.reservedPlaces?.announcedReplicas.includes(replicaId);
  const isLinked = ({ replicaId }: ReplicaPosition) => presentIds.includes(replicaId) && !removed.includes(replicaId);
  return {
    ...fit,
    positions: fit.positions.filter(isDrawn),
    cards: fit.cards.filter(({ replica }) => isDrawn(replica)),
    links: fit.links.filter(({ a, b }) => isLinked(a) && isLinked(b)),
  };
}

/** Puts announced replicas on the side of the partition where they will start. */
export function withAnnouncedSides(input: StageInput): StageInput {
  if (input.reservedPlaces === undefined) return input;
  const { initialCount, announcedReplicas, sameSideAs } = input.reservedPlaces;
  // A healed partition does not list replicas that joined during it, so its line would wrongly isolate them.
  const isListed = (id: ReplicaId) => id <= initialCount || input.faintGroups?.flat().includes(id);
  const faintGroups = presentReplicas(input).every(isListed) ? input.faintGroups : undefined;
  return {
    ...input,
    faintGroups,
    groups: input.groups.map((group) =>
      sameSideAs !== undefined && group.includes(sameSideAs) ? [...group, ...announcedReplicas] : group,
    ),
  };
}
