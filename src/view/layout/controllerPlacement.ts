/**
 * The controller takes the top place of the ring. Its links therefore pass no replica, and a straight line can separate
 * it, or any one replica, from the rest.
 */
import { CLIENT_COLUMN_WIDTH } from "./clientColumns.ts";
import { type Box, boundsOf, centreOf, type Point } from "./geometry.ts";
import { ringAngle } from "./ring.ts";
import type { ControllerBox } from "./stageInput.ts";
import type { StageSize } from "./stageSizes.ts";

/** `widths` fit the longest list of up to 3, up to 6, and more replicas. The row heights match `controller.css`. */
const LARGE = { widths: [236, 256, 304], rowHeight: 21, padding: 20, margin: 10 };
const SMALL = { widths: [132, 156, 204], rowHeight: 15, padding: 10, margin: 5 };
const NAME_ONLY_WIDTH = 84;

/** The smallest stages for large type, and for more than the controller's name. */
const MIN_LARGE_STAGE = { width: 620, height: 470 };
const MIN_LISTING_STAGE = { width: 240, height: 190 };

/** The size depends on nothing that the controller decides, so that a failover moves no replica. */
export function placeController(stage: StageSize, replicaCount: number, hasAlias: boolean): ControllerBox {
  const isAtLeast = ({ width, height }: StageSize) => stage.width >= width && stage.height >= height;
  const isLarge = isAtLeast(MIN_LARGE_STAGE);
  const { widths, rowHeight, padding, margin } = isLarge ? LARGE : SMALL;
  const rows = isAtLeast(MIN_LISTING_STAGE) ? (isLarge && hasAlias ? 5 : 4) : 1;
  const wanted = widths[Math.ceil(replicaCount / 3) - 1] ?? Math.max(...widths);
  const width = rows === 1 ? NAME_ONLY_WIDTH : Math.min(wanted, stage.width - 2 * CLIENT_COLUMN_WIDTH);
  const height = rows * rowHeight + padding;
  const reservedHeight = margin + height + PARTITION_GAP;
  return { x: Math.round((stage.width - width) / 2), y: margin, width, height, rows, isLarge, reservedHeight };
}

/** Space below the box, through which a partition line can pass. */
const PARTITION_GAP = 8;

/** The largest ratios of the ring's width to its height, and of its height to its width. */
const MAX_RATIO = { wide: 2.6, tall: 1.7 };

/**
 * The centres of the replicas in `field`, anticlockwise from the controller, so that r1 is on the left. `radii` has
 * each replica's distance from the middle of the ring, which is 1 unless the replica is distant.
 */
export function placeBelowController(field: Box, controller: Box, radii: readonly number[]): readonly Point[] {
  const places = radii.map((radius, slot) => {
    const angle = ringAngle(slot + 1, radii.length + 1);
    return { x: -radius * Math.sin(angle), y: 1 - radius * Math.cos(angle) };
  });
  const bounds = boundsOf(places);
  const depth = bounds.y + bounds.height;
  const top = centreOf(controller).y;
  const widest = field.width / Math.max(1, bounds.width);
  const down = Math.min((field.y + field.height - top) / depth, MAX_RATIO.tall * widest);
  const across = Math.min(widest, MAX_RATIO.wide * down);
  // The controller's neighbours may have to be lower than on an ellipse, to stay below its strip.
  const highest = Math.max(field.y, top + down * bounds.y);
  const lowest = Math.max(highest, top + down * depth);
  return places.map(({ x, y }) => ({
    x: Math.round(centreOf(field).x + across * (x - centreOf(bounds).x)),
    y: Math.round(highest + ((lowest - highest) * (y - bounds.y)) / Math.max(0.1, bounds.height)),
  }));
}
