/** The shapes and colours of the items in a replica's box. Marks differ in shape, so that colour is not needed. */
import { type SymbolType, symbol, symbolCircle, symbolDiamond, symbolTimes } from "d3";
import type { ItemMark } from "../../../../model/protocol/replication/itemPoints.ts";
import type { Palette } from "../figures/palette.ts";

export type DrawnMark = Exclude<ItemMark, "none">;

/** One shape of a mark, centred on the origin, for a canvas or an SVG drawing. */
interface MarkShape {
  readonly d: string;
  readonly fill?: string;
  readonly stroke?: string;
  readonly strokeWidth?: number;
}

export interface MarkLegendEntry {
  readonly name: string;
  readonly shapes: readonly MarkShape[];
}

/** The radius of a stale item's dot in the units of the paths. Painting scales them to the field. */
export const MARK_RADIUS = 5;

function toPath(type: SymbolType, area: number): string {
  return symbol(type, area)() ?? "";
}

const DOT = toPath(symbolCircle, 15);
const DISC = toPath(symbolCircle, Math.PI * MARK_RADIUS ** 2);
const RING = toPath(symbolCircle, 64);
const DIAMOND = toPath(symbolDiamond, 75);
const CROSS = toPath(symbolTimes, 125);

export const MARK_LABELS: Readonly<Record<DrawnMark, string>> = {
  held: "vector",
  missing: "missing item",
  stale: "stale item",
  atRisk: "item at risk",
  lost: "lost item",
};

/** The shapes of each mark, from the bottom up. Amber needs a dark edge, and a cross needs a margin among dots. */
export function createMarkShapes(palette: Palette): Readonly<Record<DrawnMark, readonly MarkShape[]>> {
  const { surface, lineStrong, amber, amberText, onAmber, red } = palette;
  return {
    held: [{ d: DOT, fill: lineStrong }],
    missing: [
      { d: RING, fill: surface, stroke: amberText, strokeWidth: 3 },
      { d: RING, stroke: amber, strokeWidth: 1.8 },
    ],
    stale: [{ d: DISC, fill: amber, stroke: onAmber, strokeWidth: 0.6 }],
    atRisk: [{ d: DIAMOND, fill: surface, stroke: amberText, strokeWidth: 2.4 }],
    lost: [
      { d: CROSS, stroke: surface, strokeWidth: 6 },
      { d: CROSS, stroke: red, strokeWidth: 3.6 },
    ],
  };
}
