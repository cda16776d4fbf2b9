// Inputs for layout tests, and checks for overlapping elements.
import { type Address, clientIds, type ReplicaId, replicaId, replicaIds } from "../../src/base/ids.ts";
import { partitionGroupIndex } from "../../src/view/layout/faults/partitionGroups.ts";
import {
  type Box,
  cornersOf,
  distance,
  distanceToBox,
  distanceToSegment,
  encloses,
  inflateBox,
  linesBetween,
  overlapArea,
  type Segment,
  segmentIntersectsBox,
  segmentsOf,
} from "../../src/view/layout/geometry.ts";
import { labelBox } from "../../src/view/layout/network/linkLabels.ts";
import { withPartitionCrossing } from "../../src/view/layout/network/linkPaths.ts";
import type { StageInput } from "../../src/view/layout/stage/stageInput.ts";
import type { ReplicaLayout, StageLayout } from "../../src/view/layout/stage/stageLayout.ts";
import type { StageScope, StageSize } from "../../src/view/layout/stage/stageSizes.ts";
import { PARTITION_EDGE_WIDTH } from "../../src/view/layout/stage/stageSizes.ts";

/** Stage sizes from a large screen down to a small phone, with and without side panels. */
export const TEST_STAGE_SIZES: readonly StageSize[] = (
  [
    [1298, 889],
    [998, 754],
    [1124, 600],
    [870, 574],
    [700, 560],
    [964, 440],
    [600, 593],
    [438, 545],
    [665, 375],
    [566, 426],
    [390, 430],
    [390, 340],
    [521, 282],
    [360, 245],
    [844, 200],
    [320, 160],
  ] as const
).map(([width, height]) => ({ width, height }));

/** Clients are assigned to replicas round-robin. */
export function buildLayoutInput(replicaCount: number, clientCount = 3, scope: StageScope = "all"): StageInput {
  const clients = clientIds(clientCount).map((clientId, at) => ({
    clientId,
    homeReplica: replicaId((at % replicaCount) + 1),
  }));
  return { ring: replicaIds(replicaCount), clients, groups: [], scope };
}

/** Partitions the replicas, keeping each client with its home replica. */
export function withPartition(cast: StageInput, sides: readonly (readonly ReplicaId[])[]): StageInput {
  const withClients = (side: readonly ReplicaId[]): readonly Address[] => [
    ...side,
    ...cast.clients.flatMap(({ clientId, homeReplica }) => (side.includes(homeReplica) ? [clientId] : [])),
  ];
  return { ...cast, groups: sides.map(withClients) };
}

/** The smaller side of every way to split a ring into two arcs. */
export function listRingPartitions(count: number): readonly (readonly ReplicaId[])[] {
  const ids = replicaIds(count);
  const lengths = ids.filter((length) => 2 * length <= count);
  return lengths.flatMap((length) =>
    // List an even split once, not once per half.
    ids
      .filter((first) => 2 * length < count || first <= length)
      .map((first) => ids.filter((id) => (id - first + count) % count < length)),
  );
}

/** An overlap this small, in stage units, is invisible. */
const OVERLAP_TOLERANCE = 1;

/** The bounding boxes of all labels and buttons. */
function listLabelBoxes({
  replicas,
  clients,
  regions,
  links,
  partitionLabel,
  controller,
  countdowns = [],
  inSync,
  sizes,
}: StageLayout): readonly (readonly [string, Box])[] {
  const signs: (readonly [string, Box | undefined])[] = [
    ...replicas.map(
      ({ replicaId: id, card, offRingSizes }) =>
        [`card of r${id}`, (offRingSizes ?? sizes).visibleParts === "nothing" ? undefined : card] as const,
    ),
    ...clients.map(({ clientId, clientBox }) => [`client ${clientId}`, clientBox] as const),
    ...clients.map(({ clientId, label }) => [`words of client ${clientId}`, label] as const),
    ...regions.map(({ name, label }) => [name, label] as const),
    ...links.map(
      ({ from, to, labelCentre, showsRegionRoundTrip, showsLatency }) =>
        [`distance ${from}-${to}`, showsRegionRoundTrip || showsLatency ? labelBox(labelCentre) : undefined] as const,
    ),
    ...replicas.map(({ lossNote }) => ["note on lost writes", lossNote] as const),
    ["tag", partitionLabel],
    ["controller", controller],
    ...countdowns.map((box) => ["countdown", box] as const),
    ...(inSync?.labels ?? []).map((box) => ["in-sync label", box] as const),
  ];
  return signs.flatMap(([name, box]) => (box === undefined ? [] : [[name, box] as const]));
}

function isNear(piece: Segment, box: Box, reach: number): boolean {
  const gaps = [
    ...[piece.a, piece.b].map((end) => distanceToBox(end, box)),
    ...cornersOf(box).map((corner) => distanceToSegment(corner, piece)),
  ];
  return Math.min(...gaps) < reach || segmentIntersectsBox(piece, box);
}

/** Lists elements that are off the stage, overlap each other or touch the partition line. */
export function findLayoutOverlaps(layout: StageLayout): readonly string[] {
  const { size, sizes, replicas, partitionBoundary } = layout;
  const signs = listLabelBoxes(layout);
  const stage = { x: 0, y: 0, ...size };
  const half = ((partitionBoundary?.width ?? 0) + PARTITION_EDGE_WIDTH) / 2 - OVERLAP_TOLERANCE;
  const walls = [...(partitionBoundary?.lines ?? []), ...(partitionBoundary?.marks ?? [])].flatMap(segmentsOf);
  const reachOf = ({ offRingSizes }: ReplicaLayout) => (offRingSizes ?? sizes).outerRadius;
  const faults: string[] = [];
  for (const [at, [name, box]] of signs.entries()) {
    if (!encloses(stage, box)) faults.push(`${name} off the stage`);
    for (const [other, under] of signs.slice(at + 1))
      if (overlapArea(box, under) > 0) faults.push(`${name} on ${other}`);
    for (const disc of replicas)
      if (distanceToBox(disc, box) < reachOf(disc)) faults.push(`${name} on r${disc.replicaId}`);
    // These are opaque, and may cover a part of the line.
    if (name !== "tag" && name !== "countdown" && walls.some((piece) => isNear(piece, box, half)))
      faults.push(`wall on ${name}`);
  }
  for (const replica of replicas) {
    const { replicaId: id, x, y } = replica;
    if (!encloses(stage, inflateBox({ x, y, width: 0, height: 0 }, reachOf(replica))))
      faults.push(`r${id} off the stage`);
    if (walls.some((piece) => distanceToSegment({ x, y }, piece) < reachOf(replica) + half))
      faults.push(`wall on r${id}`);
  }
  for (const { a, b } of linesBetween(replicas))
    if (distance(a, b) < reachOf(a) + reachOf(b) + 8) faults.push(`r${a.replicaId} on r${b.replicaId}`);
  return faults;
}

/** Lists links between sides that the partition line misses, and links within a side that it crosses. */
export function findWrongPartitionCrossings(
  { links, partitionBoundary, hasClientColumns, clients }: StageLayout,
  { groups }: StageInput,
): readonly string[] {
  const lines = partitionBoundary?.lines.flatMap(segmentsOf) ?? [];
  const all = [...lines, ...(partitionBoundary?.marks.flatMap(segmentsOf) ?? [])];
  // Crowded layouts do not draw client links.
  const drawn = links.filter(({ from }) => !hasClientColumns || clients.every(({ clientId }) => clientId !== from));
  return drawn.flatMap(({ from, to, path }) => {
    const isCut = partitionGroupIndex(groups, from) !== partitionGroupIndex(groups, to);
    const isCrossed =
      withPartitionCrossing({ ...path, partitionFraction: undefined }, isCut ? all : lines).partitionFraction !==
      undefined;
    return isCut === isCrossed ? [] : [`${from}-${to} ${isCut ? "is left whole" : "is cut"}`];
  });
}
