/** Computes the latency of links to distant replicas and between regions, and positions their labels. */
import { type Address, isClient } from "../../../base/ids.ts";
import { after, ZERO } from "../../../base/units.ts";
import { type Box, centreOf } from "../geometry.ts";
import type { RegionBox } from "../stage/fitToViewport.ts";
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

function listBorders(box: Box): readonly Box[] {
  return [0, 1].flatMap((side) => [
    { ...box, x: box.x + side * box.width, width: 0 },
    { ...box, y: box.y + side * box.height, height: 0 },
  ]);
}

/**
 * Assigns round-trip times to inter-region links. For each pair of regions, labels the shortest link that has space,
 * outside the boxes if possible, and else clear of their borders.
 */
export function placeRegionDistances(
  links: readonly DrawnLink[],
  members: StageMembers,
  around: Obstacles,
  regions: readonly RegionBox[],
): DistanceLabels {
  const distant = new Map<DrawnLink, Partial<LinkLayout>>();
  const boxes = regions.map(({ box }) => box);
  let taken = around;
  for (const { between, roundTrip: gap } of members.gaps ?? []) {
    const ends = between.map((at) => new Set<Address>(members.regions?.[at]?.replicas));
    const joining = links.filter(({ from, to }) => ends.every((region) => region.has(from) || region.has(to)));
    joining.sort((a, b) => linkPathLength(a.path) - linkPathLength(b.path));
    for (const link of joining) distant.set(link, { gap });
    let told: Box | undefined;
    for (const avoided of [boxes, boxes.flatMap(listBorders), []]) {
      for (const link of joining) {
        if (told !== undefined) break;
        told = placeLinkLabel(link.path, withBoxes(taken, avoided));
        if (told) distant.set(link, { gap, tellsGap: true, labelAt: centreOf(told), hasRateRoom: false });
      }
    }
    taken = withBoxes(taken, [told]);
  }
  return { distant, taken };
}
