/**
 * Labels the main map's islands, the shaded areas around groups of points. Positions are cached per layout and
 * viewport.
 */
import {
  type Box,
  centreOf,
  centroid,
  clampBetween,
  distance,
  distanceToBox,
  type Point,
} from "../../../layout/geometry.ts";
import { keepLabelVisible, type PlacedMapLabel, placeCategoryLabels } from "../../../layout/search/mapLabels.ts";
import { itemPositionPx, type MapTransform } from "../../../layout/search/mapLayout.ts";
import type { MapModel } from "../../drawing/vectors/mapModel.ts";
import { type MapPaintContext, measureTextWidth, paintText } from "./paintQuery.ts";

/** Type size as a share of the side of a square with the map's area, and its limits in CSS pixels. */
const FONT_SIZE = { fraction: 1 / 42, min: 15, max: 21 } as const;
/** Distance of a name's baseline from the top of its box, as a share of the height. */
export const BASELINE_RATIO = 0.77;

export interface AreaLabelStyle {
  /**
   * Returns each point's label, or an empty string. `regionRadius` is the radius of the shading around a point, in CSS pixels.
   */
  readonly islandsOf: (model: MapModel, points: readonly AreaPoint[], regionRadius: number) => readonly string[];
  readonly sizeOf: (context: MapPaintContext, island: string) => { readonly width: number; readonly height: number };
  /** Draws the name of an island. `origin` is the left end of its baseline. */
  readonly paint: (context: MapPaintContext, island: string, origin: Point) => void;
  /** True if every island needs its name, even where it covers points. */
  readonly needsAllNames: boolean;
  /** Returns a cache key for labels that can change while the viewport and layout stay the same. */
  readonly keyOf?: () => string;
}

export interface AreaPoint extends Point {
  readonly position: number;
}

function fontSizeFor({ width, height, uiScale }: MapPaintContext): number {
  return clampBetween(FONT_SIZE.min, (FONT_SIZE.fraction * Math.sqrt(width * height)) / uiScale, FONT_SIZE.max);
}

/** The category of an item with its first letter in lower case, because it is a label and not a sentence. */
export function categoryLabelAt(model: Pick<MapModel, "payloads">, position: number): string {
  const payload = model.payloads[position];
  const kind = payload?.kind === "product" ? payload.category : "";
  // A name such as "USB cables" keeps its capitals.
  return /.\p{Lu}/u.test(kind) ? kind : kind.toLowerCase();
}

export const CATEGORY_LABEL_STYLE: AreaLabelStyle = {
  // With two embedding spaces, every category is in two places, and the spaces have titles instead.
  islandsOf: (model, points) => points.map(({ position }) => (model.spaces ? "" : categoryLabelAt(model, position))),
  sizeOf: (context, kind) => {
    const size = fontSizeFor(context);
    return { width: measureTextWidth(context, kind, { size }), height: size * 1.2 * context.uiScale };
  },
  paint: (context, kind, origin) =>
    paintText(context, kind, origin, { size: fontSizeFor(context), colour: context.colours.ink }),
  needsAllNames: false,
};

interface NamedMap {
  /** The position of the whole map in its window, without zoom. */
  readonly baseTransform: MapTransform;
  readonly regionRadius: number;
  readonly occupiedBoxes: readonly Box[];
  readonly itemStates: Uint8Array;
}

/** A name on the whole map, with the nearest point and the middle of its island. */
interface AnchoredName extends PlacedMapLabel {
  readonly anchor: Point;
  readonly island: Point;
}

export class AreaLabels {
  readonly #style: AreaLabelStyle;
  #baseTransform: MapTransform | undefined;
  #key: string | undefined;
  #names: readonly AnchoredName[] = [];

  constructor(style: AreaLabelStyle) {
    this.#style = style;
  }

  /** The names of the islands, with their boxes for the current zoom and position of the map, and its `regionRadius`. */
  labelsAt(
    context: MapPaintContext,
    model: MapModel,
    map: NamedMap,
    transform: MapTransform,
    regionRadius: number,
  ): readonly PlacedMapLabel[] {
    const { baseTransform } = map;
    const key = this.#style.keyOf?.();
    // The positions are computed again for another window, layout or theme.
    if (this.#baseTransform !== baseTransform || this.#key !== key) {
      this.#baseTransform = baseTransform;
      this.#key = key;
      this.#names = this.#placeLabels(context, model, map);
    }
    const applyZoom = ({ x, y }: Point) => ({
      x: ((x - baseTransform.shiftX) / baseTransform.scaleX) * transform.scaleX + transform.shiftX,
      y: ((y - baseTransform.shiftY) / baseTransform.scaleY) * transform.scaleY + transform.shiftY,
    });
    // Move each label with its anchor point, and outwards as the shading grows, so that it stays at its area's edge.
    return this.#names.flatMap(({ anchor, island, ...name }) => {
      const middle = centreOf(name);
      const shiftRatio = (regionRadius - map.regionRadius) / Math.max(1, distance(anchor, middle));
      const { x, y } = applyZoom(anchor);
      const movedLabel = {
        ...name,
        x: x + name.x - anchor.x + (middle.x - anchor.x) * shiftRatio,
        y: y + name.y - anchor.y + (middle.y - anchor.y) * shiftRatio,
      };
      const box = keepLabelVisible(movedLabel, applyZoom(island), context);
      return box === undefined ? [] : { ...name, ...box };
    });
  }

  #placeLabels(
    context: MapPaintContext,
    model: MapModel,
    { baseTransform, regionRadius, occupiedBoxes, itemStates }: NamedMap,
  ): readonly AnchoredName[] {
    const shownPoints = Array.from({ length: model.size }, (_, position) => position)
      .filter((position) => (itemStates[position] ?? 0) > 0)
      .map((position) => ({ ...itemPositionPx(model.coordinates, position, baseTransform), position }));
    const islands = this.#style.islandsOf(model, shownPoints, regionRadius);
    const points = shownPoints.map(({ x, y }, index) => ({ x, y, kind: islands[index] ?? "" }));
    const { width, height } = context;
    const labelArea = { width, height, regionRadius, occupiedBoxes, needsAllNames: this.#style.needsAllNames };
    return placeCategoryLabels(points, labelArea, (island) => this.#style.sizeOf(context, island)).map((name) => {
      const islandPoints = points.filter(({ kind }) => kind === name.name);
      const [anchor = centreOf(name)] = islandPoints.sort((a, b) => distanceToBox(a, name) - distanceToBox(b, name));
      return { ...name, anchor, island: centroid(islandPoints) };
    });
  }
}
