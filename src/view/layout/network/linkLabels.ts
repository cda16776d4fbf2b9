/** Decides which links show their latency, and positions the labels of all links. */

import { sort } from "d3";
import { type Address, isClient } from "../../../base/ids.ts";
import { addTime, type Micros, ZERO } from "../../../base/units.ts";
import {
  type Box,
  boxCentredAt,
  centreOf,
  direction,
  movePoint,
  overlapArea,
  type Point,
  segmentIntersectsBox,
} from "../geometry.ts";
import { addObstacles, isBoxFree, type Obstacles } from "../stage/freeSpace.ts";
import type { StageMembers } from "../stage/stageInput.ts";
import { type DrawnLink, flattenPath, type LinkPath, linkPathLength, pointOnPath } from "./linkPaths.ts";

export interface LinkLayout extends DrawnLink, LabelledLink {
  /** Usual round trip between the regions of the link's two ends; absent within a region. */
  readonly regionRoundTrip?: Micros | undefined;
  /** True for the single link that shows the round trip between its two regions. */
  readonly showsRegionRoundTrip?: boolean;
  /** Latency added to the configured one because an endpoint is distant. */
  readonly extraLatency?: Micros;
  /** Whether this link shows its latency. Only defined if an endpoint is distant. */
  readonly showsLatency?: boolean;
}

interface LabelledLink {
  readonly labelCentre: Point;
  /** Whether a message rate shown at `labelCentre` would be clear of all elements and links. */
  readonly hasRoomForRate: boolean;
}

/** Fits a label such as "70.5 ms". */
const LABEL_SIZE = { width: 62, height: 20 };
/** The places of a label along its link, best first. */
const LABEL_FRACTIONS = [0.5, 0.35, 0.65, 0.2, 0.8];
/** With more links, as among dozens of replicas, no label would be readable. */
const MAX_LABELLED_LINKS = 200;
/** More latency labels than this would only repeat the same value. */
const MAX_LABELS_PER_REPLICA = 2;

export function labelBox(centre: Point): Box {
  return boxCentredAt(centre, LABEL_SIZE);
}

/** A label stands beside its link, clear of passing messages, or else on it. It covers `avoidedBoxes` only if it must. */
function placeLinkLabel(path: LinkPath, obstacles: Obstacles, avoidedBoxes: readonly Box[]): Box | undefined {
  const { x, y } = direction(path.a, path.b);
  const offset = (Math.abs(y) * LABEL_SIZE.width + Math.abs(x) * LABEL_SIZE.height) / 2 + 5;
  const freeBoxes = [offset, -offset, 0]
    .flatMap((side) => LABEL_FRACTIONS.map((fraction) => movePoint(pointOnPath(path, fraction), { x: -y, y: x }, side)))
    .map(labelBox)
    .filter((box) => isBoxFree(box, obstacles));
  return freeBoxes.find((box) => avoidedBoxes.every((avoided) => overlapArea(box, avoided) === 0)) ?? freeBoxes[0];
}

/** The distant replicas at the ends of a link. A client is as far away as its home. */
function listDistantEnds({ from, to }: DrawnLink, { distantReplicas = [], clients }: StageMembers) {
  const ends = [from, to].map((end) => clients.find(({ clientId }) => clientId === end)?.homeReplica ?? end);
  return ends[0] === ends[1] ? [] : distantReplicas.filter(({ replicaId }) => ends.includes(replicaId));
}

/**
 * The shortest link with space between two regions shows their round trip, and the shortest links of a distant replica show its
 * latency. The returned obstacles include these labels, which keep off `avoidedBoxes` if they can. All other labels appear only with a fault or a high rate.
 */
export function labelLinks(
  drawnLinks: readonly DrawnLink[],
  members: StageMembers,
  figureObstacles: Obstacles,
  avoidedBoxes: readonly Box[],
): { readonly links: readonly LinkLayout[]; readonly obstacles: Obstacles } {
  const regionOf = (end: Address) => members.regions?.findIndex(({ replicas }) => replicas.some((id) => id === end));
  const hasRegions = Boolean(members.regionRoundTrips?.length);
  let obstacles = figureObstacles;
  const labelledSubjects: unknown[] = [];
  const countLabels = (subject: unknown): number => labelledSubjects.filter((other) => other === subject).length;
  const distances = new Map<DrawnLink, Partial<LinkLayout>>();
  const clearSpace = addObstacles(obstacles, avoidedBoxes);
  const isCramped = (link: DrawnLink): boolean => hasRegions && placeLinkLabel(link.path, clearSpace, []) === undefined;
  for (const link of sort(drawnLinks, isCramped, ({ path }) => linkPathLength(path))) {
    const regions = [regionOf(link.from), regionOf(link.to)];
    const trip = members.regionRoundTrips?.find(({ between }) => between.every((region) => regions.includes(region)));
    const distantEnds = listDistantEnds(link, members);
    const needsLabel =
      (trip !== undefined && countLabels(trip) === 0) ||
      (!isClient(link.from) && distantEnds.some((end) => countLabels(end) < MAX_LABELS_PER_REPLICA));
    const box = needsLabel ? placeLinkLabel(link.path, obstacles, avoidedBoxes) : undefined;
    if (box !== undefined) labelledSubjects.push(trip, ...distantEnds);
    obstacles = addObstacles(obstacles, [box]);
    const extraLatency = distantEnds.reduce((sum, end) => addTime(sum, end.extraLatency), ZERO);
    distances.set(link, {
      regionRoundTrip: trip?.roundTrip,
      ...(distantEnds.length > 0 && { extraLatency, showsLatency: box !== undefined }),
      ...(box && { labelCentre: centreOf(box), hasRoomForRate: false, showsRegionRoundTrip: trip !== undefined }),
    });
  }
  const lines = drawnLinks.flatMap(({ path }) => flattenPath(path));
  // A replica's links are often slow together, so their labels avoid each other.
  const placedLabels: { readonly link: DrawnLink; readonly box: Box | undefined }[] = [];
  const links = drawnLinks.map((link): LinkLayout => {
    if (drawnLinks.length > MAX_LABELLED_LINKS)
      return { ...link, labelCentre: pointOnPath(link.path, 0.5), hasRoomForRate: false, ...distances.get(link) };
    const siblings = placedLabels.filter((label) => label.link.from === link.from || label.link.to === link.to);
    const box = placeLinkLabel(
      link.path,
      obstacles,
      siblings.flatMap((label) => label.box ?? []),
    );
    placedLabels.push({ link, box });
    const labelCentre = box === undefined ? pointOnPath(link.path, 0.5) : centreOf(box);
    const rateBox = boxCentredAt(labelCentre, RATE_LABEL_SIZE);
    const hasRoomForRate = box !== undefined && !lines.some((line) => segmentIntersectsBox(line, rateBox));
    return { ...link, labelCentre, hasRoomForRate, ...distances.get(link) };
  });
  return { links, obstacles };
}

/** Fits a rate such as "120/s". */
const RATE_LABEL_SIZE = { width: 48, height: 20 };

/** Selects the `busyLinks` whose rate overlaps neither a label of `labelledLinks` nor an earlier link's rate. */
export function selectReadableRates<Link extends LabelledLink>(
  busyLinks: readonly Link[],
  labelledLinks: readonly LabelledLink[],
): ReadonlySet<Link> {
  const labels = labelledLinks.map(({ labelCentre }) => labelBox(labelCentre));
  const readable = new Set<Link>();
  for (const link of busyLinks) {
    const box = boxCentredAt(link.labelCentre, RATE_LABEL_SIZE);
    if (!link.hasRoomForRate || labels.some((label) => overlapArea(label, box) > 0)) continue;
    labels.push(box);
    readable.add(link);
  }
  return readable;
}
