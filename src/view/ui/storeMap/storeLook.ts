/** The appearance of the large map when it shows all shards of a store. */
import { shardName } from "../../../model/protocol/shards.ts";
import type { Point } from "../../layout/geometry.ts";
import { betweenPoints } from "../../layout/mapNeighbours.ts";
import { mapRegions, type RegionPoint } from "../../layout/mapRegions.ts";
import { nearNote, type SearchOnMap } from "../../words/storeMap.ts";
import { type AskedOnMap, LIT, type LitItem, nearestPlaces, placeAt } from "../map/askedOnMap.ts";
import { type IslandPoint, kindAt, type NameStyle } from "../map/islandNames.ts";
import type { MapLook } from "../map/mapLook.ts";
import type { HeldLayer, MapModel, Points } from "../map/mapModel.ts";
import type { MapScene } from "../map/mapScene.ts";
import { type Paper, paintNeighbour, paintText, widthOf } from "../map/paintAsked.ts";
import { FEWEST_NAMED, paintRegions, paintScattered } from "./paintRegions.ts";

export interface StoreOnMap {
  readonly search: SearchOnMap | undefined;
  /** True if the search is the person's own, not that of a shop. */
  readonly isOwn: boolean;
  /** True if items live with their neighbours, so that each shard is a region of the map. */
  readonly isNear: boolean;
  /** The colour number of each shard. */
  readonly hues: readonly number[];
}

/** Type sizes in CSS pixels of a region's letter and product categories. Narrow maps show only the letter. */
const TYPE = { letter: 30, narrowLetter: 24, kinds: 17, gap: 8, leastWidth: 600 } as const;
/** Radii of the two rings around a missed item, and the width of a ring, in CSS pixels. */
const RINGS = { outer: 12, inner: 7, line: 2.4 } as const;

interface RegionName {
  readonly shard: number;
  readonly kinds: string;
}

function letterSize({ width }: Paper): number {
  return width < TYPE.leastWidth ? TYPE.narrowLetter : TYPE.letter;
}

function kindsOf(model: MapModel, positions: readonly number[]): string {
  const tally = new Map<string, number>();
  for (const position of positions) {
    const kind = kindAt(model, position);
    if (kind !== "") tally.set(kind, (tally.get(kind) ?? 0) + 1);
  }
  return [...tally]
    .filter(([, count]) => count >= positions.length / 4)
    .sort((a, b) => b[1] - a[1])
    .slice(0, 2)
    .map(([kind]) => kind)
    .join(", ");
}

export class StoreLook implements MapLook {
  readonly names: NameStyle;
  readonly #scene: MapScene;
  readonly #named = new Map<string, RegionName>();
  #store: StoreOnMap | undefined;

  constructor(scene: MapScene) {
    this.#scene = scene;
    this.names = {
      islandsOf: (model, points, reach) => this.#regionsOf(model, points, reach),
      sizeOf: (paper, region) => {
        const { letter, kinds } = this.#textsOf(region, paper);
        const width = widthOf(paper, letter, { size: letterSize(paper), weight: 750 });
        const more = kinds === "" ? 0 : TYPE.gap * paper.unit + widthOf(paper, kinds, { size: TYPE.kinds });
        return { width: width + more, height: letterSize(paper) * 1.1 * paper.unit };
      },
      paint: (paper, region, left) => this.#paintName(paper, region, left),
      isNeeded: true,
      keyOf: () => String(this.#store?.isNear),
    };
  }

  show(store: StoreOnMap): void {
    this.#store = store;
    this.#scene.repaint();
  }

  points(model: MapModel): Points {
    const points = model.pointsOf("all");
    const store = this.#store;
    if (store === undefined) return points;
    const asked = store.search?.asked ?? [];
    const hues = store.hues.map((hue, shard) => (asked.includes(shard) ? hue : undefined));
    const paintHeld = (layer: HeldLayer) => {
      const items = layer.items.map(({ x, y, position }) => ({ x, y, region: model.shards?.[position] ?? 0 }));
      if (store.isNear) paintRegions(layer, items, hues);
      else paintScattered(layer, items);
    };
    return { ...points, key: `${points.key} ${store.isNear} ${hues.join()}`, paintHeld };
  }

  /**
   * The present search as the map shows it. React passes a `store` that may be newer than the one of the last drawing.
   */
  asked(model: MapModel, store: StoreOnMap | undefined = this.#store): AskedOnMap | undefined {
    const { store: mapStore, services } = this.#scene;
    const { dropped } = mapStore.getState();
    if (!model.isLaidOut || model.size === 0) return undefined;
    const nameAt = (position: number) => model.payloads[position]?.name ?? "";
    // While a person drags the cross, the items that are nearest on the map are shown.
    if (dropped !== undefined && dropped.vector === undefined) {
      const near = nearestPlaces(model, "all", dropped, LIT);
      const lit = near.map((position) => ({ position, name: nameAt(position), note: "", tone: "ink" as const }));
      return { cross: dropped, lit, isOfWords: false };
    }
    const { search, isOwn = false, isNear = true } = store ?? {};
    const { question } = services.store.getState();
    const lit = (search?.nearest ?? []).flatMap((near): readonly LitItem[] => {
      const position = model.positions.get(near.id);
      if (position === undefined) return [];
      const tone = near.fault === undefined || near.fault === "notAsked" ? "ink" : "amberText";
      // In a store by hash there are no regions, so the name contains the letter of the shard.
      const name = isNear ? nameAt(position) : `${nameAt(position)} (${shardName(near.shard)})`;
      return [{ position, name, note: nearNote(near), tone }];
    });
    const item = isOwn && question.itemId !== undefined ? model.positions.get(question.itemId) : undefined;
    const placeOfItem = item === undefined ? undefined : placeAt(model, item);
    const own = isOwn && dropped?.vector === question.vector ? dropped : placeOfItem;
    // A search in words has no position on the map until its answer has arrived.
    if (own === undefined && lit.length === 0) return undefined;
    const cross = own ?? betweenPoints(lit.map(({ position }) => placeAt(model, position)));
    return { cross, lit, isOfWords: isOwn && question.text !== "" };
  }

  /** An item in a shard that the search does not ask has two rings: it is neither late nor lost. */
  paintLit(paper: Paper, _: MapModel, { tone, note }: LitItem): void {
    if (tone !== "ink" || note === "") {
      paintNeighbour(paper, tone === "ink" ? "held" : "missing");
      return;
    }
    const { context, colours, mark } = paper;
    for (const [radius, colour] of [
      [RINGS.outer + 2, colours.surface],
      [RINGS.outer, colours.ink],
      [RINGS.outer - RINGS.line, colours.surface],
      [RINGS.inner, colours.ink],
      [RINGS.inner - RINGS.line, colours.surface],
    ] as const) {
      context.fillStyle = colour;
      context.beginPath();
      context.arc(0, 0, radius * mark, 0, 2 * Math.PI);
      context.fill();
    }
  }

  noteOf(model: MapModel, position: number): string {
    const shard = shardName(model.shards?.[position] ?? 0);
    const standing = model.standingAt("all", position);
    // An item can be deleted while the pointer is on it.
    return standing === "held"
      ? `lives in ${shard}`
      : standing === "lost"
        ? `is lost in ${shard}`
        : `is not in ${shard}`;
  }

  /**
   * Names every large piece of a region, and at least the largest one of each region. The points of other pieces get an
   * empty text.
   */
  #regionsOf(model: MapModel, points: readonly IslandPoint[], reach: number): readonly string[] {
    this.#named.clear();
    const names = points.map(() => "");
    if (this.#store?.isNear !== true) return names;
    const items: readonly RegionPoint[] = points.map(({ x, y, position }: IslandPoint & Point) => {
      return { x, y, region: model.shards?.[position] ?? 0 };
    });
    const seen = new Set<number>();
    for (const [at, piece] of mapRegions(items, reach).pieces.entries()) {
      const shard = items[piece[0] ?? 0]?.region ?? 0;
      if (piece.length < FEWEST_NAMED && seen.has(shard)) continue;
      seen.add(shard);
      const name = `${shard} ${at}`;
      const positions = piece.flatMap((one) => points[one]?.position ?? []);
      this.#named.set(name, { shard, kinds: kindsOf(model, positions) });
      for (const one of piece) names[one] = name;
    }
    return names;
  }

  #textsOf(region: string, { width }: Paper): { readonly letter: string; readonly kinds: string } {
    const { shard = 0, kinds = "" } = this.#named.get(region) ?? {};
    return { letter: shardName(shard), kinds: width < TYPE.leastWidth ? "" : kinds };
  }

  #paintName(paper: Paper, region: string, { x, y }: Point): void {
    const { letter, kinds } = this.#textsOf(region, paper);
    const { search } = this.#store ?? {};
    const isAsked = search === undefined || search.asked.includes(this.#named.get(region)?.shard ?? -1);
    const colour = isAsked ? paper.colours.ink : paper.colours.ink3;
    const type = { size: letterSize(paper), weight: 750, colour };
    paintText(paper, letter, { x, y }, type);
    const right = x + widthOf(paper, letter, type) + TYPE.gap * paper.unit;
    if (kinds !== "")
      paintText(paper, kinds, { x: right, y }, { size: TYPE.kinds, weight: isAsked ? 600 : 450, colour });
  }
}
