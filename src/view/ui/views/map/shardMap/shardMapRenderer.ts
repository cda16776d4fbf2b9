/** Renders a sharded cluster on the embedding map: regions, their labels and a search's neighbours. */
import { shardName } from "../../../../../model/protocol/shards/shards.ts";
import { distance, type Point } from "../../../../layout/geometry.ts";
import { geometricMedian } from "../../../../layout/search/mapNeighbours.ts";
import { computeVoronoiRegions, type RegionPoint } from "../../../../layout/search/voronoiRegions.ts";
import { describeNeighbourFault, type ShardMapSearch } from "../../../../narration/shards/shardMapText.ts";
import type { BasePointLayer, MapModel, MapPoints } from "../../../drawing/vectors/mapModel.ts";
import { type AreaLabelStyle, type AreaPoint, BASELINE_RATIO, categoryLabelAt } from "../areaLabels.ts";
import type { MapRenderer } from "../mapRenderer.ts";
import type { MapScene } from "../mapScene.ts";
import { type MapPaintContext, measureTextWidth, paintNeighbour, paintText } from "../paintQuery.ts";
import {
  HIGHLIGHT_COUNT,
  type HighlightedItem,
  itemCoordinates,
  nearestShownItems,
  type QueryOverlay,
} from "../queryOverlay.ts";
import { MIN_ITEMS_FOR_LABEL, paintHashedShards, paintShardRegions } from "./paintShardRegions.ts";
import { SHARD_TEXT_COLOUR, shardColour } from "./shardColours.ts";

export interface ShardMapState {
  readonly search: ShardMapSearch | undefined;
  /** True if the user started the search, rather than a simulated client. */
  readonly isUserSearch: boolean;
  /** True if items are sharded by similarity, so that each shard is a region. */
  readonly isBySimilarity: boolean;
  /** True if the legend lists each shard's categories, so that regions only need their letters. */
  readonly hasShardLegend: boolean;
  /** True if a lesson shows a search without zooming in. Only items with a problem are then labelled. */
  readonly isZoomedOut: boolean;
}

/** Sizes in CSS pixels of the disc with a region's letter, and of its categories. Narrow maps show only the disc. */
const LABEL_SIZES = { disc: 32, narrowDisc: 26, kinds: 17, gap: 8, leastWidth: 600 } as const;
/** Size of a letter as a share of its disc. */
const LETTER_SIZE_RATIO = 0.66;
/** Radii of the two rings around a missed item, and the width of a ring, in CSS pixels. */
const RINGS = { outer: 12, inner: 7, line: 2.4 } as const;

/**
 * Where a close-up is centred between the query (0) and its farthest neighbour (1). `x` is larger because labels are
 * wide.
 */
const CLOSE_UP_BIAS = { x: 0.85, y: 0.5 } as const;

interface RegionName {
  readonly shard: number;
  readonly categories: string;
}

function inRegions({ shardByItem }: MapModel, points: readonly AreaPoint[]): readonly RegionPoint[] {
  return points.map(({ x, y, position }) => ({ x, y, region: shardByItem?.[position] ?? 0 }));
}

function discSize({ width, uiScale }: MapPaintContext): number {
  return uiScale * (width < LABEL_SIZES.leastWidth ? LABEL_SIZES.narrowDisc : LABEL_SIZES.disc);
}

/** The categories that have at least `minFraction` of the items at `positions`, the most frequent first. */
function topCategories(model: MapModel, positions: readonly number[], minFraction: number): readonly string[] {
  const tally = new Map<string, number>();
  for (const position of positions) {
    const kind = categoryLabelAt(model, position);
    if (kind !== "") tally.set(kind, (tally.get(kind) ?? 0) + 1);
  }
  return [...tally]
    .filter(([, count]) => count >= positions.length * minFraction)
    .sort((a, b) => b[1] - a[1])
    .map(([kind]) => kind);
}

/** The two most frequent categories of a shard, as in "tents, jackets, …". */
export function describeShardCategories(model: MapModel, shard: number): string {
  const allPositions = Array.from({ length: model.size }, (_, position) => position);
  const shardPositions = allPositions.filter((position) => model.shardByItem?.[position] === shard);
  const categories = topCategories(model, shardPositions, 1 / 8);
  return (categories.length > 2 ? [...categories.slice(0, 2), "…"] : categories).join(", ");
}

export class ShardMapRenderer implements MapRenderer {
  readonly names: AreaLabelStyle;
  readonly #scene: MapScene;
  readonly #regionNames = new Map<string, RegionName>();
  #state: ShardMapState | undefined;

  constructor(scene: MapScene) {
    this.#scene = scene;
    this.names = {
      islandsOf: (model, points, regionRadius) => this.#regionsOf(model, points, regionRadius),
      sizeOf: (context, region) => {
        const categories = this.#kindsBeside(region, context);
        const extraWidth =
          categories === ""
            ? 0
            : LABEL_SIZES.gap * context.uiScale + measureTextWidth(context, categories, { size: LABEL_SIZES.kinds });
        return { width: discSize(context) + extraWidth, height: discSize(context) };
      },
      paint: (context, region, origin) => this.#paintName(context, region, origin),
      needsAllNames: true,
      keyOf: () => `${this.#state?.isBySimilarity} ${this.#state?.hasShardLegend}`,
    };
  }

  setState(state: ShardMapState): void {
    this.#state = state;
    this.#scene.repaint();
  }

  points(model: MapModel): MapPoints {
    const points = model.pointsOf("all");
    const state = this.#state;
    if (state === undefined) return points;
    const probedShards = state.search?.probedShards;
    const paintNormalItems = (layer: BasePointLayer) => {
      const items = inRegions(model, layer.items);
      if (state.isBySimilarity) paintShardRegions(layer, items, probedShards);
      else paintHashedShards(layer, items);
    };
    return {
      ...points,
      key: `${points.key} ${state.isBySimilarity} ${probedShards?.toSorted().join()}`,
      paintNormalItems,
    };
  }

  /**
   * The current search as the map shows it. React passes a `state` that may be newer than the one of the last drawing.
   */
  getOverlay(model: MapModel, state: ShardMapState | undefined = this.#state): QueryOverlay | undefined {
    const { store: mapStore, services } = this.#scene;
    const { droppedMarker } = mapStore.getState();
    if (!model.isLaidOut || model.size === 0) return undefined;
    // While the query marker is dragged, highlight the nearest items on the 2D map.
    if (droppedMarker !== undefined && droppedMarker.vector === undefined) {
      const nearest = nearestShownItems(model, "all", droppedMarker, HIGHLIGHT_COUNT);
      const highlights = nearest.map((position) => ({
        position,
        name: model.nameAt(position),
        note: "",
        tone: "ink" as const,
      }));
      return { cross: droppedMarker, highlights, isTextQuery: false };
    }
    const { search, isUserSearch = false, isBySimilarity = true, isZoomedOut = false } = state ?? {};
    const { query } = services.store.getState();
    const highlights = (search?.nearest ?? []).flatMap((neighbour): readonly HighlightedItem[] => {
      const position = model.indexById.get(neighbour.id);
      if (position === undefined) return [];
      const tone = neighbour.fault === undefined || neighbour.fault === "notAsked" ? "ink" : "amberText";
      // Hash sharding has no regions, so add the shard's letter to the name.
      const name = isBySimilarity
        ? model.nameAt(position)
        : `${model.nameAt(position)} (${shardName(neighbour.shard)})`;
      return [{ position, name, note: describeNeighbourFault(neighbour), tone }];
    });
    const item = isUserSearch && query.itemId !== undefined ? model.indexById.get(query.itemId) : undefined;
    const itemPoint = item === undefined ? undefined : itemCoordinates(model, item);
    const queryPoint = isUserSearch && droppedMarker?.vector === query.vector ? droppedMarker : itemPoint;
    // A text query has no position until its results arrive.
    if (queryPoint === undefined && highlights.length === 0) return undefined;
    const cross = queryPoint ?? geometricMedian(highlights.map(({ position }) => itemCoordinates(model, position)));
    const labelledItems = isZoomedOut ? highlights.filter(({ note }) => note !== "") : highlights;
    return { cross, highlights: labelledItems, isTextQuery: isUserSearch && query.text !== "" };
  }

  /**
   * Centres a close-up near the farthest neighbour, which lies across a shard border, so that its label fits on that
   * side.
   */
  middleOf(model: MapModel, state: ShardMapState): Point | undefined {
    const { cross, highlights = [] } = this.getOverlay(model, state) ?? {};
    if (cross === undefined) return undefined;
    const points = highlights.map(({ position }) => itemCoordinates(model, position));
    const [farthest = cross] = points.sort((a, b) => distance(b, cross) - distance(a, cross));
    return {
      x: cross.x + CLOSE_UP_BIAS.x * (farthest.x - cross.x),
      y: cross.y + CLOSE_UP_BIAS.y * (farthest.y - cross.y),
    };
  }

  /** A neighbour in a shard that was not queried gets a double ring, since it is neither stale nor lost. */
  paintHighlight(context: MapPaintContext, _: MapModel, { tone, note }: HighlightedItem): void {
    if (tone !== "ink" || note === "") {
      paintNeighbour(context, tone === "ink" ? "held" : "missing");
      return;
    }
    const { canvas, colours, markScale } = context;
    for (const [radius, colour] of [
      [RINGS.outer + 2, colours.surface],
      [RINGS.outer, colours.ink],
      [RINGS.outer - RINGS.line, colours.surface],
      [RINGS.inner, colours.ink],
      [RINGS.inner - RINGS.line, colours.surface],
    ] as const) {
      canvas.fillStyle = colour;
      canvas.beginPath();
      canvas.arc(0, 0, radius * markScale, 0, 2 * Math.PI);
      canvas.fill();
    }
  }

  noteOf(model: MapModel, position: number): string {
    const shard = shardName(model.shardByItem?.[position] ?? 0);
    const itemState = model.itemStateAt("all", position);
    // An item can be deleted while the pointer is on it.
    return itemState === "held"
      ? `is in ${shard}`
      : itemState === "lost"
        ? `was lost from ${shard}`
        : `is not in ${shard}`;
  }

  /**
   * Names every large piece of a region, and at least the largest one of each region. The points of other pieces get an
   * empty text.
   */
  #regionsOf(model: MapModel, points: readonly AreaPoint[], regionRadius: number): readonly string[] {
    this.#regionNames.clear();
    const names = points.map(() => "");
    if (this.#state?.isBySimilarity !== true) return names;
    const items = inRegions(model, points);
    const namedShards = new Set<number>();
    for (const [index, piece] of computeVoronoiRegions(items, regionRadius).pieces.entries()) {
      const shard = items[piece[0] ?? 0]?.region ?? 0;
      if (piece.length < MIN_ITEMS_FOR_LABEL && namedShards.has(shard)) continue;
      namedShards.add(shard);
      const name = `${shard} ${index}`;
      const positions = piece.flatMap((pointIndex) => points[pointIndex]?.position ?? []);
      const categories = topCategories(model, positions, 1 / 4).slice(0, 2);
      this.#regionNames.set(name, { shard, categories: categories.join(", ") });
      for (const pointIndex of piece) names[pointIndex] = name;
    }
    return names;
  }

  #kindsBeside(region: string, { width }: MapPaintContext): string {
    return width < LABEL_SIZES.leastWidth || this.#state?.hasShardLegend === true
      ? ""
      : (this.#regionNames.get(region)?.categories ?? "");
  }

  /** Draws the letter of a region on a disc, which is hollow if the search does not ask it, and its categories. */
  #paintName(context: MapPaintContext, region: string, { x, y }: Point): void {
    const { canvas, colours, uiScale } = context;
    const shard = this.#regionNames.get(region)?.shard ?? 0;
    const isProbed = this.#state?.search?.probedShards.includes(shard) ?? true;
    const size = discSize(context);
    const middle = { x: x + size / 2, y: y - BASELINE_RATIO * size + size / 2 };
    canvas.beginPath();
    canvas.arc(middle.x, middle.y, size / 2 - uiScale, 0, 2 * Math.PI);
    canvas.fillStyle = isProbed ? shardColour(shard) : colours.surface;
    canvas.fill();
    canvas.strokeStyle = shardColour(shard);
    canvas.lineWidth = 2 * uiScale;
    canvas.stroke();
    canvas.font = `750 ${Math.round(LETTER_SIZE_RATIO * size)}px ${colours.font}`;
    canvas.fillStyle = isProbed ? SHARD_TEXT_COLOUR : colours.ink3;
    canvas.textAlign = "center";
    canvas.fillText(shardName(shard), middle.x, middle.y + 0.36 * LETTER_SIZE_RATIO * size);
    canvas.textAlign = "left";
    const origin = { x: x + size + LABEL_SIZES.gap * uiScale, y: middle.y + 0.36 * LABEL_SIZES.kinds * uiScale };
    const type = {
      size: LABEL_SIZES.kinds,
      weight: isProbed ? 600 : 450,
      colour: isProbed ? colours.ink : colours.ink3,
    };
    paintText(context, this.#kindsBeside(region, context), origin, type);
  }
}
