/**
 * The controller takes the top place of the ring. Its links therefore pass no replica, and a straight line can separate
 * it, or any one replica, from the rest.
 */

import { type Box, boundsOf, centreOf, type Point } from "../geometry.ts";
import { CLIENT_COLUMN_WIDTH } from "../stage/clientColumns.ts";
import { ringAngle } from "../stage/ring.ts";
import type { ControllerBox } from "../stage/stageInput.ts";
import type { StageSize } from "../stage/stageSizes.ts";

/**
 * `widths` fit the longest list of up to 3, up to 6, and more replicas. The row heights match `controller.css`. `margin`
 * is the space above the box, and a partition line can pass through the `gap` below it.
 */
const LARGE_BOX = { widths: [224, 232, 280], rows: 5, rowHeight: 19, padding: 17, margin: 10, gap: 10 };
const SMALL_BOX = { widths: [144, 148, 170], rows: 4, rowHeight: 15, padding: 10, margin: 5, gap: 8 };
const NAME_ONLY = { widths: [80], rows: 1, rowHeight: 15, padding: 5, margin: 2, gap: 3 };

/** The row of members comes in addition to `rows`, with this space above it. */
const MEMBER_ROW_GAP = 3;

const MIN_LARGE_STAGE = { width: 620, height: 470 };
/** The smallest stage on which the box has more than a name. */
const MIN_LISTING_STAGE = { width: 240, height: 160, heightPerReplica: 10 };

/** The size depends on nothing that the controller decides, so that a failover moves no replica. */
export function placeController(stage: StageSize, replicaCount: number, hasMembers = false): ControllerBox {
  const isLarge = stage.width >= MIN_LARGE_STAGE.width && stage.height >= MIN_LARGE_STAGE.height;
  const showsReplicaLists =
    stage.width >= MIN_LISTING_STAGE.width &&
    stage.height >= MIN_LISTING_STAGE.height + replicaCount * MIN_LISTING_STAGE.heightPerReplica;
  const metrics = isLarge ? LARGE_BOX : showsReplicaLists ? SMALL_BOX : NAME_ONLY;
  const { widths, rows, rowHeight, padding, margin, gap } = metrics;
  const wantedWidth = widths[Math.ceil(replicaCount / 3) - 1] ?? Math.max(...widths);
  const width = showsReplicaLists ? Math.min(wantedWidth, stage.width - 2 * CLIENT_COLUMN_WIDTH) : wantedWidth;
  const height = rows * rowHeight + padding + (hasMembers && showsReplicaLists ? rowHeight + MEMBER_ROW_GAP : 0);
  const reservedHeight = margin + height + gap;
  return {
    x: Math.round((stage.width - width) / 2),
    y: margin,
    width,
    height,
    rowCount: rows,
    isLarge,
    reservedHeight,
  };
}

/** The largest ratios of the ring's width to its height, and of its height to its width. */
const MAX_RATIO = { wide: 2.6, tall: 1.7 };
/** Below 1, the ring is squarer than an ellipse, which separates the replicas at the sides of a flat ring. */
const RING_ROUNDNESS = 0.85;

/**
 * The centres of the replicas in `area`, anticlockwise from the controller, so that r1 is on the left. `radii` has
 * each replica's distance from the middle of the ring, which is 1 unless the replica is distant.
 */
export function placeBelowController(area: Box, controller: Box, radii: readonly number[]): readonly Point[] {
  const points = radii.map((radius, index) => {
    const angle = ringAngle(index + 1, radii.length + 1);
    const unitY = Math.sign(Math.cos(angle)) * Math.abs(Math.cos(angle)) ** RING_ROUNDNESS;
    return { x: -radius * Math.sin(angle), y: 1 - radius * unitY };
  });
  const bounds = boundsOf(points);
  const depth = bounds.y + bounds.height;
  const top = centreOf(controller).y;
  const widest = area.width / Math.max(1, bounds.width);
  const radiusY = Math.min((area.y + area.height - top) / depth, MAX_RATIO.tall * widest);
  const radiusX = Math.min(widest, MAX_RATIO.wide * radiusY);
  // The controller's neighbours may have to be lower than on an ellipse, to stay below its strip.
  const highest = Math.max(area.y, top + radiusY * bounds.y);
  const lowest = Math.max(highest, top + radiusY * depth);
  return points.map(({ x, y }) => ({
    x: Math.round(centreOf(area).x + radiusX * (x - centreOf(bounds).x)),
    y: Math.round(highest + ((lowest - highest) * (y - bounds.y)) / Math.max(0.1, bounds.height)),
  }));
}
