// Inputs for layout tests, and checks for overlapping elements.
import { type Address, clientIds, type ReplicaId, replicaId, replicaIds } from "../../src/base/ids.ts";
import { computePartitionBoundary } from "../../src/view/layout/faults/partitionBoundary.ts";
import { partitionGroupIndex } from "../../src/view/layout/faults/partitionGroups.ts";
import {
  type Box,
  cornersOf,
  distanceToBox,
  distanceToSegment,
  encloses,
  overlapArea,
  type Segment,
  segmentIntersectsBox,
  segmentsOf,
} from "../../src/view/layout/geometry.ts";
import { labelBox } from "../../src/view/layout/network/linkLabels.ts";
import { withPartitionCrossing } from "../../src/view/layout/network/linkPaths.ts";
import type { StageInput } from "../../src/view/layout/stage/stageInput.ts";
import { computeStageLayout, type StageLayout } from "../../src/view/layout/stage/stageLayout.ts";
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

/** The whole layout, with partition lines. */
export function layOutStage(size: StageSize, input: StageInput): StageLayout {
  return computeStageLayout(size, input, computePartitionBoundary);
}

/** Clients are assigned to replicas round-robin. */
export function buildLayoutInput(replicaCount: number, clientCount = 3, scope: StageScope = "all"): StageInput {
  const clients = clientIds(clientCount).map((clientId, at) => ({
    clientId,
    homeReplica: replicaId((at % replicaCount) + 1),
  }));
  return { ring: replicaIds(replicaCount), clients, groups: [], scope, hasLog: true };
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

/** The boxes of all figures and labels. */
function listBoxes(layout: StageLayout): readonly (readonly [string, Box])[] {
  const { replicas, announcedReplicas, clients, regions, links, partitionBoundary, controller } = layout;
  const boxes: (readonly [string, Box | undefined])[] = [
    ...[...replicas, ...announcedReplicas].map(({ replicaId: id, box }) => [`r${id}`, box] as const),
    ...clients.map(({ clientId, box }) => [`client ${clientId}`, box] as const),
    ...regions.map(({ name, label }) => [`title ${name}`, label] as const),
    ...links.map(
      ({ from, to, labelCentre, showsRegionRoundTrip, showsLatency }) =>
        [`distance ${from}-${to}`, showsRegionRoundTrip || showsLatency ? labelBox(labelCentre) : undefined] as const,
    ),
    ["tag", partitionBoundary?.label],
    ["controller", controller],
    ...(controller?.countdownSlots ?? []).map((box) => ["countdown", box] as const),
  ];
  return boxes.flatMap(([name, box]) => (box === undefined ? [] : [[name, box] as const]));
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
  const { size, partitionBoundary } = layout;
  const signs = listBoxes(layout);
  const stage = { x: 0, y: 0, ...size };
  const half = ((partitionBoundary?.width ?? 0) + PARTITION_EDGE_WIDTH) / 2 - OVERLAP_TOLERANCE;
  const walls = [...(partitionBoundary?.lines ?? []), ...(partitionBoundary?.marks ?? [])].flatMap(segmentsOf);
  const faults: string[] = [];
  for (const [at, [name, box]] of signs.entries()) {
    if (!encloses(stage, box)) faults.push(`${name} off the stage`);
    for (const [other, under] of signs.slice(at + 1))
      if (overlapArea(box, under) > 0) faults.push(`${name} on ${other}`);
    // These are opaque, and may cover a part of the line.
    if (!/^(tag|countdown|title|distance)/.test(name) && walls.some((piece) => isNear(piece, box, half)))
      faults.push(`wall on ${name}`);
  }
  return faults;
}

/** Lists links between sides that the partition line misses, and links within a side that it crosses. */
export function findWrongPartitionCrossings(
  { links, partitionBoundary, clientPlaces, clients }: StageLayout,
  { groups }: StageInput,
): readonly string[] {
  const lines = partitionBoundary?.lines.flatMap(segmentsOf) ?? [];
  const all = [...lines, ...(partitionBoundary?.marks.flatMap(segmentsOf) ?? [])];
  // The line ignores the clients at the edges of a crowded stage.
  const drawn = links.filter(
    ({ from }) => clientPlaces === "beside" || clients.every(({ clientId }) => clientId !== from),
  );
  return drawn.flatMap(({ from, to, path }) => {
    const isCut = partitionGroupIndex(groups, from) !== partitionGroupIndex(groups, to);
    const isCrossed =
      withPartitionCrossing({ ...path, partitionFraction: undefined }, isCut ? all : lines).partitionFraction !==
      undefined;
    return isCut === isCrossed ? [] : [`${from}-${to} ${isCut ? "is left whole" : "is cut"}`];
  });
}
