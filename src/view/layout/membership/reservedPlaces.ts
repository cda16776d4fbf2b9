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

function presentReplicas({ ring, outside = [] }: StageInput): readonly ReplicaId[] {
  return [...ring, ...outside.map(({ replicaId }) => replicaId)];
}

/** The input with every place occupied. Undefined if no places are reserved, or they do not suit this cluster. */
export function fillReservedPlaces(input: StageInput): StageInput | undefined {
  if (input.reserved === undefined || input.regions?.length) return undefined;
  const { initial, total } = input.reserved;
  if (total > MAX_RESERVED_PLACES || presentReplicas(input).some((id) => id > total)) return undefined;
  const original = replicaIds(initial);
  const ring = [...original];
  // New replicas alternate between the two sides of r1, which keeps the original ones centred.
  for (const id of replicaIds(total).slice(initial)) ring.splice((id - initial) % 2 === 1 ? 1 : ring.length, 0, id);
  const clients = input.clients.map(({ clientId, home }) => ({
    clientId,
    home: original[clientSlotOf(clientId) % initial] ?? home,
  }));
  return { ...input, ring, clients, outside: [] };
}

/** Removes absent replicas from the full ring, and the links of replicas that are not members. */
export function vacateUnusedPlaces(fit: StageFit, input: StageInput): StageFit {
  const presentIds = presentReplicas(input);
  const removed = input.outside?.flatMap(({ replicaId, isRemoved }) => (isRemoved ? replicaId : [])) ?? [];
  const isDrawn = ({ replicaId }: ReplicaPosition) =>
    presentIds.includes(replicaId) || input.reserved?.announced.includes(replicaId);
  const isLinked = ({ replicaId }: ReplicaPosition) => presentIds.includes(replicaId) && !removed.includes(replicaId);
  return {
    ...fit,
    stands: fit.stands.filter(isDrawn),
    cards: fit.cards.filter(({ owner }) => isDrawn(owner)),
    links: fit.links.filter(({ a, b }) => isLinked(a) && isLinked(b)),
  };
}

/** Puts announced replicas on the side of the partition where they will start. */
export function withAnnouncedSides(input: StageInput): StageInput {
  if (input.reserved === undefined) return input;
  const { initial, announced, beside } = input.reserved;
  // A healed partition does not list replicas that joined during it, so its line would wrongly isolate them.
  const isListed = (id: ReplicaId) => id <= initial || input.healed?.flat().includes(id);
  const healedGroups = presentReplicas(input).every(isListed) ? input.healed : undefined;
  return {
    ...input,
    healed: healedGroups,
    groups: input.groups.map((group) =>
      beside !== undefined && group.includes(beside) ? [...group, ...announced] : group,
    ),
  };
}
