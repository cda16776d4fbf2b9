/** The appearance of the large map when it shows all shards of a store. */
import { shardName } from "../../../model/protocol/shards.ts";
import { distance, type Point } from "../../layout/geometry.ts";
import { betweenPoints } from "../../layout/mapNeighbours.ts";
import { mapRegions, type RegionPoint } from "../../layout/mapRegions.ts";
import { nearNote, type SearchOnMap } from "../../words/storeMap.ts";
import { type AskedOnMap, LIT, type LitItem, nearestPlaces, placeAt } from "../map/askedOnMap.ts";
import { BASELINE, type IslandPoint, kindAt, type NameStyle } from "../map/islandNames.ts";
import type { MapLook } from "../map/mapLook.ts";
import type { HeldLayer, MapModel, Points } from "../map/mapModel.ts";
import type { MapScene } from "../map/mapScene.ts";
import { type Paper, paintNeighbour, paintText, widthOf } from "../map/paintAsked.ts";
import { FEWEST_NAMED, paintRegions, paintScattered } from "./paintRegions.ts";
import { ON_SHARD, shardColour } from "./shardColours.ts";

export interface StoreOnMap {
  readonly search: SearchOnMap | undefined;
  /** True if the search is the person's own, not that of a shop. */
  readonly isOwn: boolean;
  /** True if items live with their neighbours, so that each shard is a region of the map. */
  readonly isNear: boolean;
  /** True if a key beside the map has the kinds of products in each shard, so that regions have only their letters. */
  readonly hasKey: boolean;
  /** True if a lesson shows a search on the whole map, where only the items with a fault have room for their names. */
  readonly isFar: boolean;
}

/** Sizes in CSS pixels of the disc with a region's letter, and of its categories. Narrow maps show only the disc. */
const TYPE = { disc: 32, narrowDisc: 26, kinds: 17, gap: 8, leastWidth: 600 } as const;
/** Size of a letter as a share of its disc. */
const LETTER_SHARE = 0.66;
/** Radii of the two rings around a missed item, and the width of a ring, in CSS pixels. */
const RINGS = { outer: 12, inner: 7, line: 2.4 } as const;

/** Shares of the way from the cross to the farthest neighbour at which a close look has its middle. Names are wide. */
const TOWARDS = { x: 0.85, y: 0.5 } as const;

interface RegionName {
  readonly shard: number;
  readonly kinds: string;
}

function inRegions({ shards }: MapModel, points: readonly IslandPoint[]): readonly RegionPoint[] {
  return points.map(({ x, y, position }) => ({ x, y, region: shards?.[position] ?? 0 }));
}

function discSize({ width, unit }: Paper): number {
  return unit * (width < TYPE.leastWidth ? TYPE.narrowDisc : TYPE.disc);
}

/** The categories that have at least this `share` of the items at `positions`, the most frequent first. */
function kindsOf(model: MapModel, positions: readonly number[], share: number): readonly string[] {
  const tally = new Map<string, number>();
  for (const position of positions) {
    const kind = kindAt(model, position);
    if (kind !== "") tally.set(kind, (tally.get(kind) ?? 0) + 1);
  }
  return [...tally]
    .filter(([, count]) => count >= positions.length * share)
    .sort((a, b) => b[1] - a[1])
    .map(([kind]) => kind);
}

/** The two most frequent categories of a shard, as in "tents, jackets, …". */
export function kindsOfShard(model: MapModel, shard: number): string {
  const all = Array.from({ length: model.size }, (_, position) => position);
  const own = all.filter((position) => model.shards?.[position] === shard);
  const kinds = kindsOf(model, own, 1 / 8);
  return (kinds.length > 2 ? [...kinds.slice(0, 2), "…"] : kinds).join(", ");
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
        const kinds = this.#kindsBeside(region, paper);
        const more = kinds === "" ? 0 : TYPE.gap * paper.unit + widthOf(paper, kinds, { size: TYPE.kinds });
        return { width: discSize(paper) + more, height: discSize(paper) };
      },
      paint: (paper, region, left) => this.#paintName(paper, region, left),
      isNeeded: true,
      keyOf: () => `${this.#store?.isNear} ${this.#store?.hasKey}`,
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
    const asked = store.search?.asked;
    const paintHeld = (layer: HeldLayer) => {
      const items = inRegions(model, layer.items);
      if (store.isNear) paintRegions(layer, items, asked);
      else paintScattered(layer, items);
    };
    return { ...points, key: `${points.key} ${store.isNear} ${asked?.toSorted().join()}`, paintHeld };
  }

  /**
   * The present search as the map shows it. React passes a `store` that may be newer than the one of the last drawing.
   */
  asked(model: MapModel, store: StoreOnMap | undefined = this.#store): AskedOnMap | undefined {
    const { store: mapStore, services } = this.#scene;
    const { dropped } = mapStore.getState();
    if (!model.isLaidOut || model.size === 0) return undefined;
    // While a person drags the cross, the items that are nearest on the map are shown.
    if (dropped !== undefined && dropped.vector === undefined) {
      const near = nearestPlaces(model, "all", dropped, LIT);
      const lit = near.map((position) => ({ position, name: model.nameAt(position), note: "", tone: "ink" as const }));
      return { cross: dropped, lit, isOfWords: false };
    }
    const { search, isOwn = false, isNear = true, isFar = false } = store ?? {};
    const { question } = services.store.getState();
    const lit = (search?.nearest ?? []).flatMap((near): readonly LitItem[] => {
      const position = model.positions.get(near.id);
      if (position === undefined) return [];
      const tone = near.fault === undefined || near.fault === "notAsked" ? "ink" : "amberText";
      // In a store by hash there are no regions, so the name contains the letter of the shard.
      const name = isNear ? model.nameAt(position) : `${model.nameAt(position)} (${shardName(near.shard)})`;
      return [{ position, name, note: nearNote(near), tone }];
    });
    const item = isOwn && question.itemId !== undefined ? model.positions.get(question.itemId) : undefined;
    const placeOfItem = item === undefined ? undefined : placeAt(model, item);
    const own = isOwn && dropped?.vector === question.vector ? dropped : placeOfItem;
    // A search in words has no position on the map until its answer has arrived.
    if (own === undefined && lit.length === 0) return undefined;
    const cross = own ?? betweenPoints(lit.map(({ position }) => placeAt(model, position)));
    const named = isFar ? lit.filter(({ note }) => note !== "") : lit;
    return { cross, lit: named, isOfWords: isOwn && question.text !== "" };
  }

  /**
   * The middle of a close look at the search. It is near the farthest neighbour, which is the one behind a border, so
   * that its name has room on its own side.
   */
  middleOf(model: MapModel, store: StoreOnMap): Point | undefined {
    const { cross, lit = [] } = this.asked(model, store) ?? {};
    if (cross === undefined) return undefined;
    const places = lit.map(({ position }) => placeAt(model, position));
    const [far = cross] = places.sort((a, b) => distance(b, cross) - distance(a, cross));
    return { x: cross.x + TOWARDS.x * (far.x - cross.x), y: cross.y + TOWARDS.y * (far.y - cross.y) };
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
    const items = inRegions(model, points);
    const seen = new Set<number>();
    for (const [at, piece] of mapRegions(items, reach).pieces.entries()) {
      const shard = items[piece[0] ?? 0]?.region ?? 0;
      if (piece.length < FEWEST_NAMED && seen.has(shard)) continue;
      seen.add(shard);
      const name = `${shard} ${at}`;
      const positions = piece.flatMap((one) => points[one]?.position ?? []);
      const kinds = kindsOf(model, positions, 1 / 4).slice(0, 2);
      this.#named.set(name, { shard, kinds: kinds.join(", ") });
      for (const one of piece) names[one] = name;
    }
    return names;
  }

  #kindsBeside(region: string, { width }: Paper): string {
    return width < TYPE.leastWidth || this.#store?.hasKey === true ? "" : (this.#named.get(region)?.kinds ?? "");
  }

  /** Draws the letter of a region on a disc, which is hollow if the search does not ask it, and its categories. */
  #paintName(paper: Paper, region: string, { x, y }: Point): void {
    const { context, colours, unit } = paper;
    const shard = this.#named.get(region)?.shard ?? 0;
    const isAsked = this.#store?.search?.asked.includes(shard) ?? true;
    const size = discSize(paper);
    const middle = { x: x + size / 2, y: y - BASELINE * size + size / 2 };
    context.beginPath();
    context.arc(middle.x, middle.y, size / 2 - unit, 0, 2 * Math.PI);
    context.fillStyle = isAsked ? shardColour(shard) : colours.surface;
    context.fill();
    context.strokeStyle = shardColour(shard);
    context.lineWidth = 2 * unit;
    context.stroke();
    context.font = `750 ${Math.round(LETTER_SHARE * size)}px ${colours.font}`;
    context.fillStyle = isAsked ? ON_SHARD : colours.ink3;
    context.textAlign = "center";
    context.fillText(shardName(shard), middle.x, middle.y + 0.36 * LETTER_SHARE * size);
    context.textAlign = "left";
    const left = { x: x + size + TYPE.gap * unit, y: middle.y + 0.36 * TYPE.kinds * unit };
    const type = { size: TYPE.kinds, weight: isAsked ? 600 : 450, colour: isAsked ? colours.ink : colours.ink3 };
    paintText(paper, this.#kindsBeside(region, paper), left, type);
  }
}
