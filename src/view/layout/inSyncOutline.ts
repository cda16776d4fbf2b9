/** Outlines the in-sync set. If one outline would touch a replica outside the set, the set gets several. */
import type { ReplicaId } from "../../base/ids.ts";
import { countLinksUnder, isBoxFree } from "./freeSpace.ts";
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
  isInPolygon,
  type Point,
  pointsAlong,
  pointsAround,
  segmentIntersectsBox,
  segmentsOf,
} from "./geometry.ts";
import { countLinkLabelsUnder, withOverlayLabels } from "./overlayLabels.ts";
import type { ReplicaLayout, StageLayout } from "./stageLayout.ts";

type Polygon = readonly Point[];

export interface InSyncLabel extends Box {
  readonly wording: "sentence" | "name" | "short";
}

export interface InSyncOutline {
  /** Convex polygons that together contain the set's replicas, and no other replica. */
  readonly areas: readonly Polygon[];
  /** A label for each area that has space for one. */
  readonly labels: readonly InSyncLabel[];
}

const LABEL_SIZES = [
  { wording: "sentence", width: 310, height: 22 },
  { wording: "name", width: 96, height: 22 },
  { wording: "short", width: 56, height: 16 },
] as const;

/** Distance between the corners of a round outline, and between the places that are tried for a label. */
const STEP = 5;
/** Vertical distances from the outline at which a label still touches it. */
const LABEL_OFFSETS = [0, 9, -9];
/** The gap between a glyph and an outline that has no more space. */
const MIN_PADDING = 3;

const closed = (polygon: Polygon): Polygon => [...polygon, ...polygon.slice(0, 1)];

function enclose(
  members: readonly ReplicaLayout[],
  { sizes, size }: StageLayout,
  padding: number,
  hasCards: boolean,
): Polygon {
  const points = members.flatMap((replica) => [
    ...pointsAround(replica, (replica.own ?? sizes).reach + padding, STEP),
    ...(hasCards ? cornersOf(replica.card).flatMap((corner) => pointsAround(corner, padding, STEP)) : []),
  ]);
  return convexHull(
    points.map(({ x, y }) => ({ x: clampBetween(1, x, size.width - 1), y: clampBetween(1, y, size.height - 1) })),
  );
}

/** The widest outline around `members` that stays clear of `others`, if there is one. */
function findOutline(
  members: readonly ReplicaLayout[],
  others: readonly ReplicaLayout[],
  layout: StageLayout,
): Polygon | undefined {
  const { sizes, regions } = layout;
  // Stay inside the outline of a region.
  const padding = regions.length > 0 ? MIN_PADDING + 2 : 0.7 * sizes.air;
  return [true, false]
    .map((hasCards) => enclose(members, layout, padding, hasCards))
    .find((area) => {
      const edges = segmentsOf(closed(area));
      return others.every(
        (other) =>
          !isInPolygon(area, other) &&
          edges.every(
            (edge) =>
              distanceToSegment(other, edge) > (other.own ?? sizes).reach && !segmentIntersectsBox(edge, other.card),
          ),
      );
    });
}

function outlineSet(layout: StageLayout, inSync: readonly ReplicaId[]): readonly Polygon[] {
  const members = layout.replicas.filter(({ replicaId }) => inSync.includes(replicaId));
  if (members.length === 0) return [];
  const others = [...layout.replicas, ...(layout.outlines ?? [])].filter((replica) => !members.includes(replica));
  // One outline across several regions would look like another region.
  const whole = layout.regions.length > 0 ? undefined : findOutline(members, others, layout);
  if (whole !== undefined) return [whole];
  return members.map((member) => {
    const neighbours = [...members, ...others].filter((other) => other !== member);
    return findOutline([member], neighbours, layout) ?? enclose([member], layout, MIN_PADDING, false);
  });
}

/** Prefers the middle of the lower edge. A label covers a link only if even the shortest one has no other place. */
function placeLabel(area: Polygon, layout: StageLayout, isWholeSet: boolean): InSyncLabel | undefined {
  const bounds = boundsOf(area);
  const foot = { x: centreOf(bounds).x, y: bounds.y + bounds.height };
  const centres = pointsAlong(closed(area), STEP)
    .flatMap(({ x, y }) =>
      LABEL_OFFSETS.map((offset) => ({ x, y: y + offset, cost: distance({ x, y }, foot) + 4 * Math.abs(offset) })),
    )
    .sort((a, b) => a.cost - b.cost);
  const solid = { ...layout.taken, walls: [] };
  const isClear = (box: Box) =>
    isBoxFree(box, solid) &&
    countLinksUnder(box, solid) === 0 &&
    countLinkLabelsUnder(box, layout) === 0 &&
    isBoxFree(box, layout.taken);
  const candidates = LABEL_SIZES.filter(
    ({ wording, width }) => wording === "short" || (isWholeSet && !layout.sizes.isTerse && width < bounds.width),
  ).flatMap((size) =>
    centres
      // A long label would stick out from a slanted edge.
      .filter((centre) => size.wording !== "sentence" || distance(centre, foot) < 2 * size.height)
      .map((centre) => ({ ...size, ...boxCentredAt(centre, size) })),
  );
  return candidates.find(isClear) ?? candidates.find((box) => box.wording === "short" && isBoxFree(box, layout.taken));
}

export function withInSyncOutline(bare: StageLayout, inSync: readonly ReplicaId[]): StageLayout {
  const areas = outlineSet(bare, inSync);
  let layout = bare;
  const labels = areas.flatMap((area) => {
    const label = placeLabel(area, layout, areas.length === 1);
    if (label !== undefined) layout = withOverlayLabels(layout, [label]);
    return label ?? [];
  });
  return { ...layout, inSync: { areas, labels } };
}
