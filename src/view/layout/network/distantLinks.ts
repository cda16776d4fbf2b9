/** Computes the latency of links to distant replicas and between regions, and positions their labels. */
import { type Address, isClient } from "../../../base/ids.ts";
import { addTime, ZERO } from "../../../base/units.ts";
import { type Box, centreOf } from "../geometry.ts";
import type { RegionBox } from "../stage/fitToViewport.ts";
import { addObstacles, type Obstacles } from "../stage/freeSpace.ts";
import type { StageInput, StageMembers } from "../stage/stageInput.ts";
import { type DistanceLabels, type LinkLayout, placeLinkLabel } from "./linkLabels.ts";
import { type DrawnLink, linkPathLength } from "./linkPaths.ts";

/** More latency labels than this would only repeat the same value. */
const MAX_LABELS_PER_REPLICA = 2;

/** Adds the links of distant replicas to `knownLabels`. The shortest links that have space get a label. */
export function withDistantLinks(
  links: readonly DrawnLink[],
  { distantReplicas = [], clients }: StageInput,
  knownLabels: DistanceLabels,
): DistanceLabels {
  if (distantReplicas.length === 0) return knownLabels;
  const overridesByLink = new Map(knownLabels.overridesByLink);
  let { obstacles } = knownLabels;
  const replicaAt = (end: Address) =>
    isClient(end) ? clients.find(({ clientId }) => clientId === end)?.homeReplica : end;
  const labelledAddresses: Address[] = [];
  for (const link of links.toSorted((a, b) => linkPathLength(a.path) - linkPathLength(b.path))) {
    const endReplicas = [replicaAt(link.from), replicaAt(link.to)];
    const distantEnds =
      endReplicas[0] === endReplicas[1]
        ? []
        : distantReplicas.filter(({ replicaId }) => endReplicas.includes(replicaId));
    if (distantEnds.length === 0) continue;
    const extraLatency = distantEnds.reduce((sum, { extraLatency: latency }) => addTime(sum, latency), ZERO);
    const existing = overridesByLink.get(link);
    const needsLabel = distantEnds.some(
      ({ replicaId }) => labelledAddresses.filter((id) => id === replicaId).length < MAX_LABELS_PER_REPLICA,
    );
    const box =
      needsLabel && existing?.showsRegionRoundTrip !== true && !isClient(link.from)
        ? placeLinkLabel(link.path, obstacles)
        : undefined;
    if (box !== undefined) labelledAddresses.push(...distantEnds.map(({ replicaId }) => replicaId));
    obstacles = addObstacles(obstacles, [box]);
    const showsLatency = box !== undefined || existing?.showsRegionRoundTrip === true;
    overridesByLink.set(link, {
      ...existing,
      extraLatency,
      showsLatency,
      ...(box && { labelCentre: centreOf(box), hasRoomForRate: false }),
    });
  }
  return { overridesByLink, obstacles };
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
  initialObstacles: Obstacles,
  regions: readonly RegionBox[],
): DistanceLabels {
  const overridesByLink = new Map<DrawnLink, Partial<LinkLayout>>();
  const boxes = regions.map(({ box }) => box);
  let obstacles = initialObstacles;
  for (const { between, roundTrip: regionRoundTrip } of members.regionRoundTrips ?? []) {
    const regionMembers = between.map((regionIndex) => new Set<Address>(members.regions?.[regionIndex]?.replicas));
    const joiningLinks = links.filter(({ from, to }) =>
      regionMembers.every((region) => region.has(from) || region.has(to)),
    );
    joiningLinks.sort((a, b) => linkPathLength(a.path) - linkPathLength(b.path));
    for (const link of joiningLinks) overridesByLink.set(link, { regionRoundTrip });
    let labelBox: Box | undefined;
    for (const avoidedBoxes of [boxes, boxes.flatMap(listBorders), []]) {
      for (const link of joiningLinks) {
        if (labelBox !== undefined) break;
        labelBox = placeLinkLabel(link.path, addObstacles(obstacles, avoidedBoxes));
        if (labelBox)
          overridesByLink.set(link, {
            regionRoundTrip,
            showsRegionRoundTrip: true,
            labelCentre: centreOf(labelBox),
            hasRoomForRate: false,
          });
      }
    }
    obstacles = addObstacles(obstacles, [labelBox]);
  }
  return { overridesByLink, obstacles };
}
