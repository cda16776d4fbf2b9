/**
 * Geometry of one shard's row in the sharded cluster view: a column per machine, and message paths between replicas.
 */
import { type ReplicaId, slotOf } from "../../../base/ids.ts";
import { type Circle, movePoint } from "../geometry.ts";
import type { LinkPath } from "../network/linkPaths.ts";
import type { StageSize } from "../stage/stageSizes.ts";

/** Radius of a replica's glyph, including its rings, as a fraction of the cell size set by the stylesheet. */
export const GLYPH_RADIUS_RATIO = 0.375;

/** Height in CSS pixels above and below a row that its messages may use. */
export const ROW_BLEED_PX = 12;

/** Free space in CSS pixels between a glyph and a message that starts or ends there, or passes over it. */
const GLYPH_GAP_PX = 3;
const ARC_CLEARANCE = 9;

/** Initial direction of a message that arcs over another replica: up, and slightly towards its destination. */
const ARC_START_DIRECTION = { x: 0.5, y: -0.866 };

export interface ShardRowLayout {
  /** The area for messages: the row with the additional height above and below. */
  readonly size: StageSize;
  /** The column of each replica's machine. */
  readonly columns: readonly number[];
  readonly columnCount: number;
  /** The partition group of each column's machine. All equal if there is no partition. */
  readonly sides: readonly number[];
}

/** Side of a replica's square cell, in CSS pixels. */
export function shardCellSize({ size, columnCount }: Pick<ShardRowLayout, "size" | "columnCount">): number {
  return Math.min(size.width / columnCount, size.height - 2 * ROW_BLEED_PX);
}

/** Where a partition crosses the path between two columns, from 0 to 1. Undefined if they are on the same side. */
function partitionCrossing({ sides }: ShardRowLayout, from: number, to: number): number | undefined {
  if (sides[from] === sides[to]) return undefined;
  const step = Math.sign(to - from);
  let position = from;
  while (sides[position + step] === sides[from]) position += step;
  return (Math.abs(position - from) + 0.5) / Math.abs(to - from);
}

/**
 * Routes a message straight, or in an arc over replicas in between. Returns undefined unless both ends have a column.
 */
export function routeInShardRow(row: ShardRowLayout, from: ReplicaId, to: ReplicaId): LinkPath | undefined {
  const { size, columns, columnCount } = row;
  const [start, end] = [columns[slotOf(from)], columns[slotOf(to)]];
  if (start === undefined || end === undefined || start < 0 || end < 0 || start === end) return undefined;
  const radius = shardCellSize(row) * GLYPH_RADIUS_RATIO;
  const discAt = (column: number): Circle => ({
    x: ((column + 0.5) * size.width) / columnCount,
    y: size.height / 2,
    radius,
  });
  const [startDisc, endDisc] = [discAt(start), discAt(end)];
  const sign = Math.sign(end - start);
  const partitionFraction = partitionCrossing(row, start, end);
  const isFree = !columns.some((column) => (column - start) * (column - end) < 0);
  if (isFree) {
    const outerRadius = radius + GLYPH_GAP_PX;
    const [a, b] = [
      movePoint(startDisc, { x: sign, y: 0 }, outerRadius),
      movePoint(endDisc, { x: -sign, y: 0 }, outerRadius),
    ];
    return { a, b, controlPoint: undefined, partitionFraction };
  }
  const a = movePoint(startDisc, { x: sign * ARC_START_DIRECTION.x, y: ARC_START_DIRECTION.y }, radius + GLYPH_GAP_PX);
  const b = movePoint(endDisc, { x: -sign * ARC_START_DIRECTION.x, y: ARC_START_DIRECTION.y }, radius + GLYPH_GAP_PX);
  // The highest point of the curve is half way between its ends and its control point.
  const top = size.height / 2 - radius - ARC_CLEARANCE;
  const controlPoint = { x: (a.x + b.x) / 2, y: 2 * top - a.y };
  return { a, b, controlPoint, partitionFraction };
}
