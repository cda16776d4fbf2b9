/** Outlines the in-sync set. If one outline would touch a replica outside the set, each member gets its own. */

import type { ReplicaId } from "../../../base/ids.ts";
import {
  type Box,
  boundsOf,
  boxCentredAt,
  centreOf,
  clampBetween,
  convexHull,
  cornersOf,
  distance,
  distanceToSegment,
  inflateBox,
  isInPolygon,
  type Point,
  pointsAlong,
  pointsAround,
  segmentIntersectsBox,
  segmentsOf,
} from "../geometry.ts";
import { addObstacles, countLinksUnder, isBoxFree } from "../stage/freeSpace.ts";
import { countLinkLabelsUnder, withOverlayLabels } from "../stage/overlayLabels.ts";
import type { ReplicaLayout, StageLayout } from "../stage/stageLayout.ts";
import type { InSyncLabel, Polygon } from "./controllerOverlays.ts";

const LABEL_SIZES = [
  { labelLength: "sentence", width: 310, height: 22 },
  { labelLength: "name", width: 96, height: 22 },
  { labelLength: "short", width: 56, height: 16 },
] as const;

/** Distance between the corners of a round outline, and between the places that are tried for a label. */
const STEP_PX = 5;
/** Vertical distances from the outline at which a label still touches it. */
const LABEL_OFFSETS = [0, 9, -9];
/** Any closer to a client or to a replica outside the area, a label would seem to describe that figure. */
const LABEL_CLEARANCE = 12;
/** A label is this many times closer to a member than to any other replica. Halfway, it would say that both are in sync. */
const MEMBER_DISTANCE_RATIO = 2;

const closePolygon = (polygon: Polygon): Polygon => [...polygon, ...polygon.slice(0, 1)];

/** The boxes of a replica's glyph and card. */
function boxesOf({ x, y, offRingSizes, card }: ReplicaLayout, { sizes }: StageLayout): readonly Box[] {
  return [inflateBox({ x, y, width: 0, height: 0 }, (offRingSizes ?? sizes).outerRadius), card];
}

/** A rounded rectangle around the glyphs and cards of `members`. */
function outlineAroundCards(members: readonly ReplicaLayout[], layout: StageLayout, padding: number): Polygon {
  const boxes = members.flatMap((member) => boxesOf(member, layout));
  const { size } = layout;
  const corners = cornersOf(inflateBox(boundsOf(boxes.flatMap(cornersOf)), padding)).map(({ x, y }) => ({
    x: clampBetween(1, x, size.width - 1),
    y: clampBetween(1, y, size.height - 1),
  }));
  const radius = 2 * padding;
  return convexHull(
    cornersOf(inflateBox(boundsOf(corners), -radius)).flatMap((corner) => pointsAround(corner, radius, STEP_PX / 2)),
  );
}

/** The tightest convex outline around the glyphs of `members`. */
function wrapGlyphs(members: readonly ReplicaLayout[], { sizes }: StageLayout, padding: number): Polygon {
  return convexHull(
    members.flatMap((replica) => pointsAround(replica, (replica.offRingSizes ?? sizes).outerRadius + padding, STEP_PX)),
  );
}

/** The widest outline around `members` that stays clear of `nonMembers`, if there is one. It avoids clients if it can. */
function findOutline(
  members: readonly ReplicaLayout[],
  nonMembers: readonly ReplicaLayout[],
  layout: StageLayout,
): Polygon | undefined {
  const { sizes } = layout;
  const areas = [
    outlineAroundCards(members, layout, 0.7 * sizes.minGap),
    wrapGlyphs(members, layout, sizes.cardGap - 1),
  ].filter((area) => {
    const edges = segmentsOf(closePolygon(area));
    return nonMembers.every(
      (replica) =>
        !isInPolygon(area, replica) &&
        edges.every(
          (edge) =>
            distanceToSegment(replica, edge) > (replica.offRingSizes ?? sizes).outerRadius &&
            !segmentIntersectsBox(edge, replica.card),
        ),
    );
  });
  const avoidsClients = (area: Polygon): boolean =>
    segmentsOf(closePolygon(area)).every((edge) =>
      layout.clients.every(({ clientBox }) => !segmentIntersectsBox(edge, clientBox)),
    );
  return areas.find(avoidsClients) ?? areas[0];
}

function outlineSet(layout: StageLayout, inSync: readonly ReplicaId[]): readonly Polygon[] {
  const members = layout.replicas.filter(({ replicaId }) => inSync.includes(replicaId));
  if (members.length === 0) return [];
  const nonMembers = [...layout.replicas, ...(layout.announcedReplicas ?? [])].filter(
    (replica) => !members.includes(replica),
  );
  // One outline across several regions would look like another region.
  const singleOutline = layout.regions.length > 0 ? undefined : findOutline(members, nonMembers, layout);
  return singleOutline
    ? [singleOutline]
    : members.map((member) => wrapGlyphs([member], layout, layout.sizes.cardGap - 1));
}

/** Prefers the middle of the lower edge. A label covers a link only if even the shortest one has no other place. */
function placeLabel(area: Polygon, layout: StageLayout, isGroup: boolean): InSyncLabel | undefined {
  const bounds = boundsOf(area);
  const bottomCentre = { x: centreOf(bounds).x, y: bounds.y + bounds.height };
  const enclosedReplicas = layout.replicas.filter((replica) => isInPolygon(area, replica));
  const outsideReplicas = layout.replicas.filter((replica) => !enclosedReplicas.includes(replica));
  const nearest = (point: Point, replicas: readonly Point[]) =>
    Math.min(...replicas.map((replica) => distance(point, replica)));
  const centres = pointsAlong(closePolygon(area), STEP_PX)
    .flatMap(({ x, y }) =>
      LABEL_OFFSETS.map((offset) => ({
        x,
        y: y + offset,
        cost: distance({ x, y }, bottomCentre) + 4 * Math.abs(offset),
      })),
    )
    .filter((centre) => MEMBER_DISTANCE_RATIO * nearest(centre, enclosedReplicas) < nearest(centre, outsideReplicas))
    .sort((a, b) => a.cost - b.cost);
  const foreignBoxes = [
    ...layout.clients.map(({ clientBox }) => clientBox),
    ...outsideReplicas.flatMap((replica) => boxesOf(replica, layout)),
  ];
  const obstacles = addObstacles(
    { ...layout.obstacles, partitionLines: [] },
    foreignBoxes.map((box) => inflateBox(box, LABEL_CLEARANCE)),
  );
  const isClear = (box: Box) =>
    isBoxFree(box, obstacles) &&
    countLinksUnder(box, obstacles) === 0 &&
    countLinkLabelsUnder(box, layout) === 0 &&
    isBoxFree(box, layout.obstacles);
  const candidates = LABEL_SIZES.filter(
    ({ labelLength, width }) =>
      labelLength === "short" || (isGroup && width < bounds.width && layout.sizes.visibleParts === "words"),
  ).flatMap((size) =>
    centres
      // A long label would stick out from a slanted edge.
      .filter((centre) => size.labelLength !== "sentence" || distance(centre, bottomCentre) < 2 * size.height)
      .map((centre) => ({ ...size, ...boxCentredAt(centre, size) })),
  );
  return (
    candidates.find(isClear) ??
    candidates.find(
      (box) => box.labelLength === "short" && isBoxFree(box, obstacles) && isBoxFree(box, layout.obstacles),
    )
  );
}

export function withInSyncOutline(baseLayout: StageLayout, inSync: readonly ReplicaId[]): StageLayout {
  const areas = outlineSet(baseLayout, inSync);
  let layout = baseLayout;
  const labels = areas.flatMap((area) => {
    const label = placeLabel(area, layout, areas.length < inSync.length);
    if (label !== undefined) layout = withOverlayLabels(layout, [label]);
    return label ?? [];
  });
  // An area without a label, next to one with a label, would seem to be outside the set.
  return labels.length === areas.length
    ? { ...layout, inSync: { areas, labels } }
    : { ...baseLayout, inSync: { areas, labels: [] } };
}
