/** The map's items, with their coordinates and their state on every replica. Mutated in place. */

import type { Quadtree } from "d3";
import type { ReplicaId } from "../../../../base/ids.ts";
import { colourOfEmbedding } from "../../../../data/datasets/colours.ts";
import { toFirstModelVector } from "../../../../data/embeddings/firstModelVector.ts";
import type { ItemPayload } from "../../../../model/protocol/item.ts";
import {
  type Holdings,
  type HoldingsCursor,
  INITIAL_HOLDINGS_CURSOR,
  type KnownItems,
  REPLICA_ITEM_STATES,
  type ReplicaItemState,
  type ShardedItems,
} from "../../../../model/protocol/replication/replicaContents.ts";
import type { Point } from "../../../layout/geometry.ts";
import {
  type EmbeddingSpaces,
  extentOfSpaces,
  separateSpaces,
  toOtherSpace,
} from "../../../layout/search/embeddingSpaces.ts";
import { buildQuadtree, type Extent, extentOf, worstItemStates } from "../../../layout/search/mapLayout.ts";
import { geometricMedian, nearestRows } from "../../../layout/search/mapNeighbours.ts";
import { applyRotation, type MapRotation, NO_ROTATION } from "../../../layout/search/mapOrientation.ts";
import { type PcaPlane, projectOntoPlane } from "../../../layout/search/pca.ts";
import type { Palette } from "../figures/palette.ts";
import { areSame, countByModel, shardedItemStates, tallyOf } from "./itemStates.ts";

export interface MapPoints {
  readonly coordinates: Float64Array;
  readonly itemStates: Uint8Array;
  readonly size: number;
  /** A cache key that changes with the positions or states. */
  readonly key: string;
  /** Overrides the fill of colour items and re-embedded items. Others are coloured by state. */
  readonly fillOf?: (position: number) => string | undefined;
  /** Draws the items in their normal state, and the coloured areas below them, in place of the usual grey points. */
  readonly paintNormalItems?: (layer: BasePointLayer) => void;
}

/** The items in their normal state, with their positions on a canvas in CSS pixels. */
export interface BasePointLayer {
  readonly context: CanvasRenderingContext2D;
  readonly colours: Palette;
  readonly items: readonly (Point & { readonly position: number })[];
  /** Radii in CSS pixels: `regionRadius` of the coloured area around an item, `radius` of the item's point. */
  readonly regionRadius: number;
  readonly radius: number;
}

/** Returns the position of an item in an arrangement; undefined for an item that is newer than the arrangement. */
export type PositionLookup = (id: string, payload: ItemPayload) => readonly [number, number] | undefined;

/** The colour of a product with an embedding of the second model, in both themes. Its point is also larger. */
export const REEMBEDDED_COLOUR = "#2f7bee";

/** Number of similar items between which an item is placed if the arrangement has no position for it. */
const NEIGHBOURS = 5;

/** The data that a map shows: one replica's items, or for "all" the worst state of each item on any replica. */
export type MapReplicaFilter = "all" | ReplicaId;

/** Limit of colourfulness below which a colour counts as grey. Greys are in a column to the left of all hues. */
const GREY_CHROMA = 0.03;
const GREY_COLUMN_X = -0.06;

/** The position of a colour on the map: its hue from 0 to 1 to the right, and its lightness downwards. */
function hueAndLightness(values: Float32Array): readonly [number, number] {
  const { lightness, a, b } = colourOfEmbedding(values);
  const hue = (Math.atan2(b, a) / (2 * Math.PI) + 1) % 1;
  return [a * a + b * b < GREY_CHROMA * GREY_CHROMA ? GREY_COLUMN_X : hue, 1 - lightness];
}

function ensureCapacity<T extends Float32Array | Float64Array>(
  array: T,
  length: number,
  create: (length: number) => T,
): T {
  if (array.length >= length) return array;
  const larger = create(Math.ceil(length * 1.25));
  larger.set(array);
  return larger;
}

export class MapModel {
  /** Incremented on every visible change. */
  version = 0;
  cursor: HoldingsCursor = INITIAL_HOLDINGS_CURSOR;
  size = 0;
  dimension = 0;
  readonly ids: string[] = [];
  readonly payloads: ItemPayload[] = [];
  readonly indexById = new Map<string, number>();
  /** Indices of the items re-embedded with the second model. */
  readonly reembedded = new Set<number>();
  /** The numbers of existing items with embeddings of the first model, and of the second. */
  itemsByModel: readonly [number, number] = [0, 0];
  /** Defined while items of both models exist, except for colours and shards. The map then draws them apart. */
  spaces: EmbeddingSpaces | undefined;
  #areSpacesStacked = false;
  /** The positions of all items in map units, with two numbers for each. */
  coordinates = new Float64Array(0);
  extent: Extent = { left: 0, top: 0, right: 1, bottom: 1 };
  /** True for a dataset of colours. Its map shows hue and lightness. */
  readonly isColourMap: boolean;
  holdings: Holdings | undefined;
  /** Each item's shard, by item index. Only defined for a sharded cluster. */
  shardByItem: Uint8Array | undefined;
  #tallies = new Map<ReplicaId, Uint32Array>();
  /** For each replica, a counter for changes in the states of its items. */
  readonly #revisions = new Map<ReplicaId, number>();
  /** A counter of changes of positions. */
  layoutVersion = 0;
  #rows = new Float32Array(0);
  plane: PcaPlane | undefined;
  #arrangement: PositionLookup | undefined;
  /** Indices of the items that the arrangement positions. Other items are placed between them. */
  readonly #hasSpot = new Set<number>();
  /** The positions of all items before the map was rotated. */
  #unrotated = new Float64Array(0);
  rotation = NO_ROTATION;
  #frame: Float64Array | undefined;
  #arrangements = 0;
  #worstStates: Uint8Array | undefined;
  #tree: Quadtree<number> | undefined;

  constructor(isColourMap: boolean) {
    this.isColourMap = isColourMap;
  }

  get isArranged(): boolean {
    return this.#arrangement !== undefined;
  }

  get isLaidOut(): boolean {
    return this.isColourMap || this.plane !== undefined || this.#arrangement !== undefined;
  }

  get #hasTwoSpaces(): boolean {
    return !this.isColourMap && !this.itemsByModel.includes(0);
  }

  get rows(): Float32Array {
    return this.#rows.subarray(0, this.size * this.dimension);
  }

  /** The embedding of one item. It shares memory with the model, and must be copied before it is stored. */
  rowOf(position: number): Float32Array {
    return this.#rows.subarray(position * this.dimension, (position + 1) * this.dimension);
  }

  /** A query for an item's neighbours. */
  queryFor(position: number): Float32Array {
    const values = this.rowOf(position).slice();
    return this.reembedded.has(position) ? toFirstModelVector(values) : values;
  }

  nameAt(position: number): string {
    return this.payloads[position]?.name ?? "";
  }

  /** Adds and places the new items, without their states. Returns true if anything has changed. */
  updateItems(items: KnownItems): boolean {
    const { updates, size } = items;
    if (items.cursor.epoch !== this.cursor.epoch) this.#forget();
    const sizeBefore = this.size;
    this.cursor = items.cursor;
    this.size = size;
    if (updates.ids.length > 0) {
      this.dimension = updates.dimension;
      this.#rows = ensureCapacity(this.#rows, size * updates.dimension, (length) => new Float32Array(length));
      this.coordinates = ensureCapacity(this.coordinates, 2 * size, (length) => new Float64Array(length));
      this.#unrotated = ensureCapacity(this.#unrotated, 2 * size, (length) => new Float64Array(length));
    }
    for (const [index, id] of updates.ids.entries()) {
      const position = updates.positions[index];
      const payload = updates.payloads[index];
      if (position === undefined || payload === undefined) continue;
      this.ids[position] = id;
      this.payloads[position] = payload;
      this.indexById.set(id, position);
      if (updates.areReembedded[index] === true) this.reembedded.add(position);
      else this.reembedded.delete(position);
      this.#rows.set(
        updates.embeddings.subarray(index * updates.dimension, (index + 1) * updates.dimension),
        position * updates.dimension,
      );
      if (this.isLaidOut) this.#placeItem(position);
    }
    this.itemsByModel = "shards" in items ? [0, 0] : countByModel(items.acknowledgedStates, this.reembedded);
    const hasMoved = updates.ids.length > 0 || this.#hasTwoSpaces !== (this.spaces !== undefined);
    if (hasMoved && this.isLaidOut) this.#updateBounds();
    return hasMoved || sizeBefore !== size;
  }

  update(holdings: Holdings | ShardedItems): void {
    const previous = this.holdings;
    let isNew = this.updateItems(holdings);
    if ("shards" in holdings) {
      const itemStates = shardedItemStates(holdings.acknowledgedStates);
      isNew ||= this.#worstStates === undefined || !areSame(this.#worstStates, itemStates);
      this.#worstStates = itemStates;
      this.shardByItem = holdings.shards;
      if (isNew) this.version += 1;
      return;
    }
    this.holdings = holdings;
    for (const { replicaId, alive, itemStates } of holdings.replicas) {
      const oldHoldings = previous?.replicas.find((replica) => replica.replicaId === replicaId);
      if (oldHoldings?.alive === alive && areSame(oldHoldings.itemStates, itemStates)) continue;
      isNew = true;
      this.#revisions.set(replicaId, (this.#revisions.get(replicaId) ?? 0) + 1);
      this.#tallies.set(replicaId, tallyOf(itemStates));
    }
    if (!isNew) return;
    this.#worstStates = undefined;
    this.version += 1;
  }

  /** A cache key that changes with the points and with the run. */
  keyOf(filter: MapReplicaFilter): string {
    if (this.shardByItem !== undefined) return `store ${this.cursor.epoch} ${this.layoutVersion} ${this.version}`;
    const revisions = filter === "all" ? [...this.#revisions.values()] : [this.#revisions.get(filter)];
    return `${filter} ${this.cursor.epoch} ${this.layoutVersion} ${revisions.join(" ")}`;
  }

  pointsOf(filter: MapReplicaFilter): MapPoints {
    const { coordinates, size, payloads } = this;
    const fillOf = (position: number) => {
      const payload = payloads[position];
      if (payload?.kind === "colour") return payload.hex;
      return this.reembedded.has(position) ? REEMBEDDED_COLOUR : undefined;
    };
    const points = { coordinates, itemStates: this.itemStatesOf(filter), size, key: this.keyOf(filter) };
    return this.isColourMap || this.reembedded.size > 0 ? { ...points, fillOf } : points;
  }

  countOf(replicaId: ReplicaId, itemState: ReplicaItemState): number {
    return this.#tallies.get(replicaId)?.[REPLICA_ITEM_STATES.indexOf(itemState)] ?? 0;
  }

  layOut(plane: PcaPlane): void {
    this.plane = plane;
    this.#placeAll();
  }

  /**
   * Gives every item its position in an arrangement. An item that is newer than the arrangement gets a position between
   * similar items. `frame` has all positions of the arrangement. They alone decide how the map fits into its window, so
   * that it does not move with each new item.
   */
  arrange(lookup: PositionLookup, frame: Float64Array): void {
    this.#arrangement = lookup;
    this.#frame = frame;
    this.#arrangements += 1;
    this.#placeAll();
  }

  /** The positions that decide how the map fits into its window, before its rotation. `key` changes with them. */
  get frame(): { readonly coordinates: Float64Array; readonly count: number; readonly key: string } {
    const prefix = `${this.cursor.epoch} ${this.spaces !== undefined}`;
    return this.#frame === undefined
      ? { coordinates: this.#unrotated, count: this.size, key: `${prefix} ${this.layoutVersion}` }
      : { coordinates: this.#frame, count: this.#frame.length / 2, key: `${prefix} arranged ${this.#arrangements}` };
  }

  countArranged(lookup: PositionLookup): number {
    return this.payloads.filter((payload, position) => lookup(this.ids[position] ?? "", payload) !== undefined).length;
  }

  /** Rotates the whole map. Distances do not change. */
  rotateTo(rotation: MapRotation): void {
    const { cosine, sine, mirror } = this.rotation;
    if (rotation.cosine === cosine && rotation.sine === sine && rotation.mirror === mirror) return;
    this.rotation = rotation;
    for (let position = 0; position < this.size; position += 1) this.#updateCoordinates(position);
    this.#updateBounds();
    this.version += 1;
  }

  /** Puts the second model's space below the first one, or beside it. */
  stackSpaces(isStacked: boolean): void {
    if (isStacked === this.#areSpacesStacked) return;
    this.#areSpacesStacked = isStacked;
    this.#updateBounds();
    this.version += 1;
  }

  #placeAll(): void {
    this.#hasSpot.clear();
    const unarranged: number[] = [];
    for (let position = 0; position < this.size; position += 1)
      if (!this.#placeItem(position)) unarranged.push(position);
    // Items without a position in the arrangement come last, because they are placed between those that have one.
    for (const position of unarranged) this.#placeItem(position);
    this.#updateBounds();
    this.version += 1;
  }

  /** The position of a vector on the map; undefined before items have positions. */
  coordinatesOf(values: Float32Array): readonly [number, number] | undefined {
    const projected = values.length === this.dimension ? this.#layVector(values) : undefined;
    return projected && applyRotation(this.rotation, ...projected);
  }

  #layVector(values: Float32Array): readonly [number, number] | undefined {
    if (this.isColourMap) return hueAndLightness(values);
    if (this.#arrangement === undefined) return this.plane && projectOntoPlane(this.plane, values);
    const neighbours = nearestRows(this.rows, values, NEIGHBOURS, (row) => this.#hasSpot.has(row));
    const { x, y } = geometricMedian(
      neighbours.map((row) => ({ x: this.#unrotated[2 * row] ?? 0, y: this.#unrotated[2 * row + 1] ?? 0 })),
    );
    return [x, y];
  }

  /** The state of every item in the displayed data, as one byte for each. */
  itemStatesOf(filter: MapReplicaFilter): Uint8Array {
    const replicas = this.holdings?.replicas ?? [];
    if (filter !== "all")
      return replicas.find(({ replicaId }) => replicaId === filter)?.itemStates ?? new Uint8Array(this.size);
    this.#worstStates ??= worstItemStates(
      replicas.filter(({ alive }) => alive).map(({ itemStates }) => itemStates),
      this.size,
    );
    return this.#worstStates;
  }

  itemStateAt(filter: MapReplicaFilter, position: number): ReplicaItemState {
    return REPLICA_ITEM_STATES[this.itemStatesOf(filter)[position] ?? 0] ?? "absent";
  }

  get tree(): Quadtree<number> {
    if (this.#tree === undefined) {
      const positions = Array.from({ length: this.size }, (_, position) => position);
      this.#tree = buildQuadtree(this.coordinates, positions);
    }
    return this.#tree;
  }

  /** False if the item is placed between similar ones, for lack of a position in the arrangement. */
  #placeItem(position: number): boolean {
    const payload = this.payloads[position];
    const arranged = payload && this.#arrangement?.(this.ids[position] ?? "", payload);
    if (arranged === undefined) this.#hasSpot.delete(position);
    else this.#hasSpot.add(position);
    this.#unrotated.set(arranged ?? this.#layVector(this.rowOf(position)) ?? [0, 0], 2 * position);
    this.#updateCoordinates(position);
    return this.#arrangement === undefined || arranged !== undefined;
  }

  #updateCoordinates(position: number): void {
    const [x, y] = applyRotation(
      this.rotation,
      this.#unrotated[2 * position] ?? 0,
      this.#unrotated[2 * position + 1] ?? 0,
    );
    const point = this.spaces && this.reembedded.has(position) ? toOtherSpace(this.spaces, { x, y }) : { x, y };
    this.coordinates[2 * position] = point.x;
    this.coordinates[2 * position + 1] = point.y;
  }

  /** Updates everything that depends on the positions. */
  #updateBounds(): void {
    this.layoutVersion += 1;
    const { coordinates, count } = this.frame;
    const rotated = new Float64Array(2 * count);
    for (let index = 0; index < count; index += 1)
      rotated.set(
        applyRotation(this.rotation, coordinates[2 * index] ?? 0, coordinates[2 * index + 1] ?? 0),
        2 * index,
      );
    const extent = extentOf(rotated, count);
    const spaces = this.#hasTwoSpaces ? separateSpaces(extent, this.#areSpacesStacked) : undefined;
    this.spaces = spaces;
    this.extent = spaces === undefined ? extent : extentOfSpaces(spaces);
    for (const position of this.reembedded) this.#updateCoordinates(position);
    this.#tree = undefined;
  }

  #forget(): void {
    this.shardByItem = undefined;
    this.#worstStates = undefined;
    this.ids.length = 0;
    this.payloads.length = 0;
    this.indexById.clear();
    this.reembedded.clear();
    this.spaces = undefined;
    this.size = 0;
    this.plane = undefined;
    this.#arrangement = undefined;
    this.#frame = undefined;
    this.#hasSpot.clear();
    this.#tree = undefined;
  }
}
