/** The map of embeddings: conversion to pixels, the item under the pointer, and the worst state of each item. */
import { type Quadtree, quadtree } from "d3";
import { REPLICA_ITEM_STATES, type ReplicaItemState } from "../../../model/protocol/replication/replicaContents.ts";
import type { Point } from "../geometry.ts";

/** Coordinates of all items in the units of the map: x and y of the first item, then of the second, and so on. */
export type MapCoordinates = Float64Array;

/** A rectangle in the units of the map. */
export interface Extent {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** The conversion from map units to pixels: `x * scaleX + shiftX`, and the same for y. */
export interface MapTransform {
  readonly scaleX: number;
  readonly scaleY: number;
  readonly shiftX: number;
  readonly shiftY: number;
}

/** The smallest rectangle that contains the first `count` items. */
export function extentOf(places: MapCoordinates, count: number): Extent {
  let [left, top, right, bottom] = [Infinity, Infinity, -Infinity, -Infinity];
  for (let at = 0; at < count; at += 1) {
    const [x, y] = [places[2 * at] ?? 0, places[2 * at + 1] ?? 0];
    left = Math.min(left, x);
    right = Math.max(right, x);
    top = Math.min(top, y);
    bottom = Math.max(bottom, y);
  }
  return count === 0 ? { left: 0, top: 0, right: 1, bottom: 1 } : { left, top, right, bottom };
}

/** Largest ratio between the scales of the axes. A small map that is stretched can be read from further away. */
const MAX_STRETCH = 2.5;

/** Returns the transform that fits `extent` into a viewport. With `free`, the two axes scale independently. */
export function fitExtent(extent: Extent, width: number, height: number, margin: number, free: boolean): MapTransform {
  const across = Math.max(extent.right - extent.left, 1e-9);
  const down = Math.max(extent.bottom - extent.top, 1e-9);
  const [ownX, ownY] = [Math.max(1, width - 2 * margin) / across, Math.max(1, height - 2 * margin) / down];
  const most = Math.min(ownX, ownY) * MAX_STRETCH;
  const [scaleX, scaleY] = free ? [ownX, ownY] : [Math.min(ownX, most), Math.min(ownY, most)];
  return {
    scaleX,
    scaleY,
    shiftX: (width - across * scaleX) / 2 - extent.left * scaleX,
    shiftY: (height - down * scaleY) / 2 - extent.top * scaleY,
  };
}

/** Applies the user's zoom factor `k` and a pan of `x` and `y` pixels. */
export function applyZoom(
  fit: MapTransform,
  { k, x, y }: { readonly k: number; readonly x: number; readonly y: number },
): MapTransform {
  return { scaleX: fit.scaleX * k, scaleY: fit.scaleY * k, shiftX: fit.shiftX * k + x, shiftY: fit.shiftY * k + y };
}

/** The position of an item in the window, in CSS pixels. */
export function itemPixel(places: MapCoordinates, position: number, fit: MapTransform): Point {
  return {
    x: (places[2 * position] ?? 0) * fit.scaleX + fit.shiftX,
    y: (places[2 * position + 1] ?? 0) * fit.scaleY + fit.shiftY,
  };
}

/** A search tree for finding items near the pointer. It contains the items with the indices `positions`. */
export function buildQuadtree(places: MapCoordinates, positions: Iterable<number>): Quadtree<number> {
  return quadtree<number>()
    .x((position) => places[2 * position] ?? 0)
    .y((position) => places[2 * position + 1] ?? 0)
    .addAll([...positions]);
}

/** The `count` items nearest to a point of the map, within `radius` map units, the nearest first. */
export function findNearestOnMap(
  tree: Quadtree<number>,
  places: MapCoordinates,
  [x, y]: readonly [number, number],
  count: number,
  radius = Infinity,
): readonly number[] {
  const found: { readonly position: number; readonly square: number }[] = [];
  let limit = radius * radius;
  tree.visit((node, left, top, right, bottom) => {
    const [dx, dy] = [Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom)];
    if (dx * dx + dy * dy > limit) return true;
    if ("data" in node) {
      for (let leaf: typeof node | undefined = node; leaf !== undefined; leaf = leaf.next) {
        const position = leaf.data;
        const square = ((places[2 * position] ?? 0) - x) ** 2 + ((places[2 * position + 1] ?? 0) - y) ** 2;
        if (square <= limit) found.push({ position, square });
      }
      found.sort((one, other) => one.square - other.square || one.position - other.position);
      found.length = Math.min(found.length, count);
      if (found.length === count) limit = Math.min(limit, found.at(-1)?.square ?? limit);
    }
    return false;
  });
  return found.map(({ position }) => position);
}

/** The states of an item on a replica, least severe first. */
export const STATES_BY_SEVERITY: readonly ReplicaItemState[] = [
  "absent",
  "held",
  "unconfirmedDelete",
  "unconfirmed",
  "unsearchable",
  "onItsWay",
  "outdated",
  "missing",
  "ghost",
  "lost",
];

const severity = Uint8Array.from(REPLICA_ITEM_STATES, (holding) => STATES_BY_SEVERITY.indexOf(holding));

/** Returns each item's most severe state across all replicas, in the same encoding as the input. */
export function worstItemStates(standings: readonly Uint8Array[], size: number): Uint8Array {
  const worst = new Uint8Array(size);
  for (const own of standings) {
    for (let at = 0; at < size; at += 1) {
      const [known, here] = [worst[at] ?? 0, own[at] ?? 0];
      if ((severity[here] ?? 0) > (severity[known] ?? 0)) worst[at] = here;
    }
  }
  return worst;
}
