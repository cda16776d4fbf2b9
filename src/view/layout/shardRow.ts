/** The row of one shard in the picture of a store: its copies, one column for each machine, and their messages. */
import { type ReplicaId, slotOf } from "../../base/ids.ts";
import { type Circle, moved } from "./geometry.ts";
import type { LinkPath } from "./linkPaths.ts";
import type { StageSize } from "./stageSizes.ts";

/** Radius of a copy's glyph with its rings, as a share of the side of its field, which the style sheet sets. */
export const GLYPH_SHARE = 0.375;

/** Height in CSS pixels above and below a row that its messages may use. */
export const BLEED = 12;

/** Free space in CSS pixels between a glyph and a message that starts or ends there, or passes over it. */
const GAP = 3;
const OVER = 9;

/** Direction in which a message starts to pass over another copy: up, and slightly towards its destination. */
const STEEP = { x: 0.5, y: -0.866 };

export interface RowPlaces {
  /** The area for messages: the row with the additional height above and below. */
  readonly size: StageSize;
  /** The column of each copy's machine. */
  readonly columns: readonly number[];
  readonly columnCount: number;
  /** For each column, the part of the cut network to which its machine belongs; all equal without a cut. */
  readonly sides: readonly number[];
}

/** Side of the square field for a copy of a shard, in CSS pixels. */
export function fieldSide({ size, columnCount }: Pick<RowPlaces, "size" | "columnCount">): number {
  return Math.min(size.width / columnCount, size.height - 2 * BLEED);
}

/** The position of the cut on the way between two columns, from 0 to 1; undefined when no cut separates them. */
function wallBetween({ sides }: RowPlaces, from: number, to: number): number | undefined {
  if (sides[from] === sides[to]) return undefined;
  const step = Math.sign(to - from);
  let at = from;
  while (sides[at + step] === sides[from]) at += step;
  return (Math.abs(at - from) + 0.5) / Math.abs(to - from);
}

/** The path of a message between two copies: straight, or over copies between them; undefined without both columns. */
export function pathInRow(row: RowPlaces, from: ReplicaId, to: ReplicaId): LinkPath | undefined {
  const { size, columns, columnCount } = row;
  const [start, end] = [columns[slotOf(from)], columns[slotOf(to)]];
  if (start === undefined || end === undefined || start < 0 || end < 0 || start === end) return undefined;
  const radius = fieldSide(row) * GLYPH_SHARE;
  const discAt = (column: number): Circle => ({
    x: ((column + 0.5) * size.width) / columnCount,
    y: size.height / 2,
    radius,
  });
  const [one, other] = [discAt(start), discAt(end)];
  const forth = Math.sign(end - start);
  const wallAt = wallBetween(row, start, end);
  const isFree = !columns.some((column) => (column - start) * (column - end) < 0);
  if (isFree) {
    const reach = radius + GAP;
    const [a, b] = [moved(one, { x: forth, y: 0 }, reach), moved(other, { x: -forth, y: 0 }, reach)];
    return { a, b, control: undefined, wallAt };
  }
  const a = moved(one, { x: forth * STEEP.x, y: STEEP.y }, radius + GAP);
  const b = moved(other, { x: -forth * STEEP.x, y: STEEP.y }, radius + GAP);
  // The highest point of the curve is half way between its ends and its control point.
  const top = size.height / 2 - radius - OVER;
  const control = { x: (a.x + b.x) / 2, y: 2 * top - a.y };
  return { a, b, control, wallAt };
}
