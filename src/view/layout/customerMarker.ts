/** Places a customer next to the replica that answered, when a partition line separates it from the results window. */

import type { StageFit } from "./fitToViewport.ts";
import { findBestFreeBox, type Obstacles } from "./freeSpace.ts";
import {
  type Box,
  boxCentredAt,
  type Circle,
  distanceToSegment,
  inflateBox,
  movePoint,
  type Segment,
  segmentIntersectsBox,
  segmentsCross,
} from "./geometry.ts";
import { replicaDisc } from "./labelPlacement.ts";

export interface CustomerMarker extends Box {
  /** From the replica to the marker. */
  readonly arrow: Segment;
  /** False if the box fits only the client's id. */
  readonly hasWords: boolean;
}

const MARKER_FORMS = [
  { width: 124, height: 38, hasWords: true },
  { width: 32, height: 22, hasWords: false },
];
const ARROW_LENGTHS = [34, 18, 60, 90];
const ARROW_GAP = 3;
/** Every 5 degrees, the most horizontal first. */
const HEADINGS = Array.from({ length: 72 }, (_, step) => (step * Math.PI) / 36)
  .map((angle) => ({ x: Math.cos(angle), y: Math.sin(angle) }))
  .sort((a, b) => Math.abs(a.y) - Math.abs(b.y));

export function crossesPartition(taken: Obstacles, way: Segment): boolean {
  return taken.walls.some((wall) => segmentsCross(wall, way));
}

/** Returns the largest marker that fits on the side of `own`, if any. */
export function placeCustomerMarker(own: Circle, taken: Obstacles): CustomerMarker | undefined {
  const start = own.radius + ARROW_GAP;
  const isReachable = ({ arrow }: CustomerMarker): boolean =>
    !crossesPartition(taken, { a: own, b: arrow.b }) &&
    taken.boxes.every((box) => !segmentIntersectsBox(arrow, box)) &&
    taken.discs.every((disc) => distanceToSegment(disc, arrow) > disc.radius);
  const markers = MARKER_FORMS.flatMap(({ hasWords, ...size }) =>
    ARROW_LENGTHS.flatMap((length) =>
      HEADINGS.map((heading): CustomerMarker => {
        const arrow = { a: movePoint(own, heading, start), b: movePoint(own, heading, start + length) };
        const half = Math.min(size.width / Math.abs(heading.x), size.height / Math.abs(heading.y)) / 2;
        return { ...boxCentredAt(movePoint(arrow.b, heading, half + ARROW_GAP), size), arrow, hasWords };
      }),
    ),
  );
  return findBestFreeBox(markers.filter(isReachable), taken);
}

/** The width of a partition line and its margins. */
const WALL_SPACE = 19;

/**
 * The space for a marker beside the top replica, which a partition line should go round. The top replica is the
 * furthest from the window, and a line that isolates it would otherwise leave no space.
 */
export function reserveCustomerSpace({ cards, sizes }: StageFit, taken: Obstacles): StageFit["cards"] {
  const [top] = cards.toSorted((a, b) => a.owner.y - b.owner.y);
  if (top === undefined || sizes.scope !== "window") return [];
  const own = replicaDisc(top.owner, sizes);
  const marker = placeCustomerMarker(own, {
    ...taken,
    walls: taken.links,
    boxes: taken.boxes.map((box) => (box === top ? box : inflateBox(box, WALL_SPACE))),
    discs: taken.discs.flatMap((disc) =>
      disc.x === own.x && disc.y === own.y ? [] : { ...disc, radius: disc.radius + WALL_SPACE },
    ),
  });
  return marker === undefined ? [] : [{ ...top, ...marker }];
}
