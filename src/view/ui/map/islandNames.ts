/**
 * Names of islands on the large map, which are areas of points. Their places are computed once for each layout and
 * window.
 */
import {
  type Box,
  centreOf,
  centroid,
  distance,
  distanceToBox,
  type Point,
  sharedArea,
  within,
} from "../../layout/geometry.ts";
import { type Fit, pixelOf } from "../../layout/mapLayout.ts";
import { islandNames, nameInSight, type PlacedName } from "../../layout/mapNames.ts";
import type { MapModel } from "./mapModel.ts";
import { type Paper, paintText, widthOf } from "./paintAsked.ts";

/** Type size as a share of the side of a square with the map's area, and its limits in CSS pixels. */
const SIZE = { share: 1 / 42, least: 15, most: 21 } as const;
/** Distance of a name's baseline from the top of its box, as a share of the height. */
export const BASELINE = 0.77;

export interface NameStyle {
  /**
   * Returns the island of each point as a text, or an empty text. `reach`: radius in CSS pixels of a point's ground.
   */
  readonly islandsOf: (model: MapModel, points: readonly IslandPoint[], reach: number) => readonly string[];
  readonly sizeOf: (paper: Paper, island: string) => { readonly width: number; readonly height: number };
  /** Draws the name of an island. `left` is the left end of its baseline. */
  readonly paint: (paper: Paper, island: string, left: Point) => void;
  /** True if every island needs its name, even where it covers points. */
  readonly isNeeded: boolean;
  /** Returns a text that changes when the islands get other names although window and layout stay the same. */
  readonly keyOf?: () => string;
}

export interface IslandPoint extends Point {
  readonly position: number;
}

function sizeOn({ width, height, unit }: Paper): number {
  return within(SIZE.least, (SIZE.share * Math.sqrt(width * height)) / unit, SIZE.most);
}

/** The category of an item with its first letter in lower case, because it is a label and not a sentence. */
export function kindAt(model: MapModel, position: number): string {
  const payload = model.payloads[position];
  const kind = payload?.kind === "product" ? payload.category : "";
  return kind.charAt(0).toLowerCase() + kind.slice(1);
}

export const NAMES_BY_KIND: NameStyle = {
  islandsOf: (model, points) => points.map(({ position }) => kindAt(model, position)),
  sizeOf: (paper, kind) => {
    const size = sizeOn(paper);
    return { width: widthOf(paper, kind, { size }), height: size * 1.2 * paper.unit };
  },
  paint: (paper, kind, left) => paintText(paper, kind, left, { size: sizeOn(paper), colour: paper.colours.ink }),
  isNeeded: false,
};

interface NamedMap {
  /** The position of the whole map in its window, without zoom. */
  readonly home: Fit;
  readonly reach: number;
  readonly taken: readonly Box[];
  readonly standings: Uint8Array;
}

/** A name on the whole map, with the nearest point and the middle of its island. */
interface AnchoredName extends PlacedName {
  readonly anchor: Point;
  readonly island: Point;
}

export class IslandNames {
  readonly #style: NameStyle;
  #home: Fit | undefined;
  #key: string | undefined;
  #names: readonly AnchoredName[] = [];

  constructor(style: NameStyle) {
    this.#style = style;
  }

  /** The names of the islands, with their boxes for the present zoom and position of the map, and its `reach`. */
  at(paper: Paper, model: MapModel, map: NamedMap, fit: Fit, reach: number): readonly PlacedName[] {
    const { home } = map;
    const key = this.#style.keyOf?.();
    // The positions are computed again for another window, layout or theme.
    if (this.#home !== home || this.#key !== key) {
      this.#home = home;
      this.#key = key;
      this.#names = this.#placed(paper, model, map);
    }
    const zoomed = ({ x, y }: Point) => ({
      x: ((x - home.shiftX) / home.scaleX) * fit.scaleX + fit.shiftX,
      y: ((y - home.shiftY) / home.scaleY) * fit.scaleY + fit.shiftY,
    });
    // A name moves with its point, and gives way to the growing ground. So it stays at the shore of its island.
    return this.#names.flatMap(({ anchor, island, ...name }) => {
      const middle = centreOf(name);
      const stretch = (reach - map.reach) / Math.max(1, distance(anchor, middle));
      const { x, y } = zoomed(anchor);
      const moved = {
        ...name,
        x: x + name.x - anchor.x + (middle.x - anchor.x) * stretch,
        y: y + name.y - anchor.y + (middle.y - anchor.y) * stretch,
      };
      const box = nameInSight(moved, zoomed(island), paper);
      return box === undefined ? [] : { ...name, ...box };
    });
  }

  /** Draws the names that do not overlap the boxes in `covered`, or all if needed. With `isQuiet` they are fainter. */
  paint(paper: Paper, names: readonly PlacedName[], covered: readonly Box[], isQuiet: boolean): void {
    const { paint, isNeeded } = this.#style;
    paper.context.globalAlpha = isQuiet && !isNeeded ? 0.66 : 1;
    for (const { name, ...box } of names) {
      if (!isNeeded && covered.some((other) => sharedArea(box, other) > 0)) continue;
      paint(paper, name, { x: box.x, y: box.y + box.height * BASELINE });
    }
    paper.context.globalAlpha = 1;
  }

  #placed(paper: Paper, model: MapModel, { home, reach, taken, standings }: NamedMap): readonly AnchoredName[] {
    const shown = Array.from({ length: model.size }, (_, position) => position)
      .filter((position) => (standings[position] ?? 0) > 0)
      .map((position) => ({ ...pixelOf(model.places, position, home), position }));
    const islands = this.#style.islandsOf(model, shown, reach);
    const points = shown.map(({ x, y }, at) => ({ x, y, kind: islands[at] ?? "" }));
    const { width, height } = paper;
    const room = { width, height, reach, taken, isNeeded: this.#style.isNeeded };
    return islandNames(points, room, (island) => this.#style.sizeOf(paper, island)).map((name) => {
      const own = points.filter(({ kind }) => kind === name.name);
      const [anchor = centreOf(name)] = own.sort((a, b) => distanceToBox(a, name) - distanceToBox(b, name));
      return { ...name, anchor, island: centroid(own) };
    });
  }
}
