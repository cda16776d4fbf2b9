// Stages and casts for the tests of the layout, and the search for things that lie on one another in a layout.
import { type Address, clientIds, type ReplicaId, replicaId, replicaIds } from "../../src/base/ids.ts";
import {
  type Box,
  cornersOf,
  distance,
  distanceToBox,
  distanceToSegment,
  encloses,
  inflated,
  linesBetween,
  type Segment,
  segmentMeetsBox,
  segmentsOf,
  sharedArea,
} from "../../src/view/layout/geometry.ts";
import { groupOf } from "../../src/view/layout/groups.ts";
import { labelBox } from "../../src/view/layout/linkLabels.ts";
import { withFirstWall } from "../../src/view/layout/linkPaths.ts";
import type { StageCast } from "../../src/view/layout/stageCast.ts";
import type { ReplicaPlace, StageLayout } from "../../src/view/layout/stageLayout.ts";
import type { StageScope, StageSize } from "../../src/view/layout/stageSizes.ts";
import { WALL_EDGES } from "../../src/view/layout/stageSizes.ts";

/** Stages from that of a large screen to the lowest one of a phone, with and without panels beside them. */
export const STAGES: readonly StageSize[] = (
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

/** A cluster whose clients stand beside its replicas in turns. */
export function castOf(replicaCount: number, clientCount = 3, scope: StageScope = "all"): StageCast {
  const clients = clientIds(clientCount).map((clientId, at) => ({
    clientId,
    home: replicaId((at % replicaCount) + 1),
  }));
  return { ring: replicaIds(replicaCount), clients, groups: [], scope };
}

/** The cast during a partition in which every client is on the side of its home. */
export function parted(cast: StageCast, sides: readonly (readonly ReplicaId[])[]): StageCast {
  const withClients = (side: readonly ReplicaId[]): readonly Address[] => [
    ...side,
    ...cast.clients.flatMap(({ clientId, home }) => (side.includes(home) ? [clientId] : [])),
  ];
  return { ...cast, groups: sides.map(withClients) };
}

/** One side of every way to cut a ring in two. */
export function cutsInTwo(count: number): readonly (readonly ReplicaId[])[] {
  const ids = replicaIds(count);
  const lengths = ids.filter((length) => 2 * length <= count);
  return lengths.flatMap((length) =>
    // Halves come once, not once for each of them.
    ids
      .filter((first) => 2 * length < count || first <= length)
      .map((first) => ids.filter((id) => (id - first + count) % count < length)),
  );
}

/** Overlap in units of the stage that nobody sees. */
const UNSEEN = 1;

/** Everything on the stage that is read or pressed. */
function signsOf({ replicas, clients, regions, links, tag, sizes }: StageLayout): readonly (readonly [string, Box])[] {
  const signs: (readonly [string, Box | undefined])[] = [
    ...replicas.map(
      ({ replicaId: id, card, own }) =>
        [`card of r${id}`, (own ?? sizes).shows === "nothing" ? undefined : card] as const,
    ),
    ...clients.map(({ clientId, pill }) => [`client ${clientId}`, pill] as const),
    ...clients.map(({ clientId, label }) => [`words of client ${clientId}`, label] as const),
    ...regions.map(({ name, label }) => [name, label] as const),
    ...links.map(
      ({ from, to, labelAt, tellsGap, tellsFar }) =>
        [`distance ${from}-${to}`, tellsGap || tellsFar ? labelBox(labelAt) : undefined] as const,
    ),
    ["tag", tag],
  ];
  return signs.flatMap(([name, box]) => (box === undefined ? [] : [[name, box] as const]));
}

function isNear(piece: Segment, box: Box, reach: number): boolean {
  const gaps = [
    ...[piece.a, piece.b].map((end) => distanceToBox(end, box)),
    ...cornersOf(box).map((corner) => distanceToSegment(corner, piece)),
  ];
  return Math.min(...gaps) < reach || segmentMeetsBox(piece, box);
}

/** One line for each thing that is off the stage, on another thing, or under a wall. */
export function stageFaults(layout: StageLayout): readonly string[] {
  const { size, sizes, replicas, wall } = layout;
  const signs = signsOf(layout);
  const stage = { x: 0, y: 0, ...size };
  const half = ((wall?.width ?? 0) + WALL_EDGES) / 2 - UNSEEN;
  const walls = [...(wall?.lines ?? []), ...(wall?.marks ?? [])].flatMap(segmentsOf);
  const reachOf = ({ own }: ReplicaPlace) => (own ?? sizes).reach;
  const faults: string[] = [];
  for (const [at, [name, box]] of signs.entries()) {
    if (!encloses(stage, box)) faults.push(`${name} off the stage`);
    for (const [other, under] of signs.slice(at + 1))
      if (sharedArea(box, under) > 0) faults.push(`${name} on ${other}`);
    for (const disc of replicas)
      if (distanceToBox(disc, box) < reachOf(disc)) faults.push(`${name} on r${disc.replicaId}`);
    if (name !== "tag" && walls.some((piece) => isNear(piece, box, half))) faults.push(`wall on ${name}`);
  }
  for (const replica of replicas) {
    const { replicaId: id, x, y } = replica;
    if (!encloses(stage, inflated({ x, y, width: 0, height: 0 }, reachOf(replica))))
      faults.push(`r${id} off the stage`);
    if (walls.some((piece) => distanceToSegment({ x, y }, piece) < reachOf(replica) + half))
      faults.push(`wall on r${id}`);
  }
  for (const { a, b } of linesBetween(replicas))
    if (distance(a, b) < reachOf(a) + reachOf(b) + 8) faults.push(`r${a.replicaId} on r${b.replicaId}`);
  return faults;
}

/** Links that the wall leaves whole though they join two sides, and links within a side that its lines cut. */
export function linksWronglyCut(
  { links, wall, isCrowd, clients }: StageLayout,
  { groups }: StageCast,
): readonly string[] {
  const lines = wall?.lines.flatMap(segmentsOf) ?? [];
  const all = [...lines, ...(wall?.marks.flatMap(segmentsOf) ?? [])];
  // The lines of clients in columns are not drawn.
  const drawn = links.filter(({ from }) => !isCrowd || clients.every(({ clientId }) => clientId !== from));
  return drawn.flatMap(({ from, to, path }) => {
    const isCut = groupOf(groups, from) !== groupOf(groups, to);
    const isCrossed = withFirstWall({ ...path, wallAt: undefined }, isCut ? all : lines).wallAt !== undefined;
    return isCut === isCrossed ? [] : [`${from}-${to} ${isCut ? "is left whole" : "is cut"}`];
  });
}
