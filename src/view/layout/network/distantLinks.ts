/** Computes the latency of links to distant replicas and between regions, and positions their labels. */
import { type Address, isClient } from "../../../base/ids.ts";
import { after, ZERO } from "../../../base/units.ts";
import { type Box, centreOf } from "../geometry.ts";
import { type Obstacles, withBoxes } from "../stage/freeSpace.ts";
import type { StageInput, StageMembers } from "../stage/stageInput.ts";
import { type DistanceLabels, type LinkLayout, placeLinkLabel } from "./linkLabels.ts";
import { type DrawnLink, linkPathLength } from "./linkPaths.ts";

/** More latency labels than this would only repeat the same value. */
const MAX_LABELS_PER_REPLICA = 2;

/** Adds the links of distant replicas to `known`. The shortest links that have space get a label. */
export function withDistantLinks(
  links: readonly DrawnLink[],
  { far = [], clients }: StageInput,
  known: DistanceLabels,
): DistanceLabels {
  if (far.length === 0) return known;
  const distant = new Map(known.distant);
  let { taken } = known;
  const placeOf = (end: Address) => (isClient(end) ? clients.find(({ clientId }) => clientId === end)?.home : end);
  const labelled: Address[] = [];
  for (const link of links.toSorted((a, b) => linkPathLength(a.path) - linkPathLength(b.path))) {
    const places = [placeOf(link.from), placeOf(link.to)];
    const ends = places[0] === places[1] ? [] : far.filter(({ replicaId }) => places.includes(replicaId));
    if (ends.length === 0) continue;
    const extra = ends.reduce((sum, { distance }) => after(sum, distance), ZERO);
    const given = distant.get(link);
    const isWanted = ends.some(
      ({ replicaId }) => labelled.filter((id) => id === replicaId).length < MAX_LABELS_PER_REPLICA,
    );
    const box =
      isWanted && given?.tellsGap !== true && !isClient(link.from) ? placeLinkLabel(link.path, taken) : undefined;
    if (box !== undefined) labelled.push(...ends.map(({ replicaId }) => replicaId));
    taken = withBoxes(taken, [box]);
    const tellsFar = box !== undefined || given?.tellsGap === true;
    distant.set(link, { ...given, extra, tellsFar, ...(box && { labelAt: centreOf(box), hasRateRoom: false }) });
  }
  return { distant, taken };
}

/**
 * Assigns round-trip times to inter-region links. For each pair of regions, labels the shortest link that has space.
 */
export function placeRegionDistances(
  links: readonly DrawnLink[],
  members: StageMembers,
  around: Obstacles,
): DistanceLabels {
  const distant = new Map<DrawnLink, Partial<LinkLayout>>();
  let taken = around;
  for (const { between, roundTrip: gap } of members.gaps ?? []) {
    const ends = between.map((at) => new Set<Address>(members.regions?.[at]?.replicas));
    const joining = links.filter(({ from, to }) => ends.every((region) => region.has(from) || region.has(to)));
    let told: Box | undefined;
    for (const link of joining.sort((a, b) => linkPathLength(a.path) - linkPathLength(b.path))) {
      const box = told === undefined ? placeLinkLabel(link.path, taken) : undefined;
      distant.set(link, box ? { gap, tellsGap: true, labelAt: centreOf(box), hasRateRoom: false } : { gap });
      told ??= box;
    }
    taken = withBoxes(taken, [told]);
  }
  return { distant, taken };
}
