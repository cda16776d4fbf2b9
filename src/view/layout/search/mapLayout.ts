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
export function extentOf(coordinates: MapCoordinates, count: number): Extent {
  let [left, top, right, bottom] = [Infinity, Infinity, -Infinity, -Infinity];
  for (let index = 0; index < count; index += 1) {
    const [x, y] = [coordinates[2 * index] ?? 0, coordinates[2 * index + 1] ?? 0];
    left = Math.min(left, x);
    right = Math.max(right, x);
    top = Math.min(top, y);
    bottom = Math.max(bottom, y);
  }
  return count === 0 ? { left: 0, top: 0, right: 1, bottom: 1 } : { left, top, right, bottom };
}

/** Largest ratio between the scales of the axes. A small map that is stretched can be read from further away. */
const MAX_STRETCH = 2.5;

/** Returns the transform that fits `extent` into a viewport. With `mayStretch`, the two axes scale independently. */
export function fitExtent(
  extent: Extent,
  width: number,
  height: number,
  margin: number,
  mayStretch: boolean,
): MapTransform {
  const extentWidth = Math.max(extent.right - extent.left, 1e-9);
  const extentHeight = Math.max(extent.bottom - extent.top, 1e-9);
  const [fitX, fitY] = [Math.max(1, width - 2 * margin) / extentWidth, Math.max(1, height - 2 * margin) / extentHeight];
  const maxScale = Math.min(fitX, fitY) * MAX_STRETCH;
  const [scaleX, scaleY] = mayStretch ? [fitX, fitY] : [Math.min(fitX, maxScale), Math.min(fitY, maxScale)];
  return {
    scaleX,
    scaleY,
    shiftX: (width - extentWidth * scaleX) / 2 - extent.left * scaleX,
    shiftY: (height - extentHeight * scaleY) / 2 - extent.top * scaleY,
  };
}

/** Applies the user's zoom factor `k` and a pan of `x` and `y` pixels. */
export function applyZoom(
  transform: MapTransform,
  { k, x, y }: { readonly k: number; readonly x: number; readonly y: number },
): MapTransform {
  return {
    scaleX: transform.scaleX * k,
    scaleY: transform.scaleY * k,
    shiftX: transform.shiftX * k + x,
    shiftY: transform.shiftY * k + y,
  };
}

/** The position of an item in the window, in CSS pixels. */
export function itemPositionPx(coordinates: MapCoordinates, position: number, transform: MapTransform): Point {
  return {
    x: (coordinates[2 * position] ?? 0) * transform.scaleX + transform.shiftX,
    y: (coordinates[2 * position + 1] ?? 0) * transform.scaleY + transform.shiftY,
  };
}

/** A search tree for finding items near the pointer. It contains the items with the indices `positions`. */
export function buildQuadtree(coordinates: MapCoordinates, positions: Iterable<number>): Quadtree<number> {
  return quadtree<number>()
    .x((position) => coordinates[2 * position] ?? 0)
    .y((position) => coordinates[2 * position + 1] ?? 0)
    .addAll([...positions]);
}

/** The `count` items nearest to a point of the map, within `radius` map units, the nearest first. */
export function findNearestOnMap(
  tree: Quadtree<number>,
  coordinates: MapCoordinates,
  [x, y]: readonly [number, number],
  count: number,
  radius = Infinity,
): readonly number[] {
  const matches: { readonly position: number; readonly squaredDistance: number }[] = [];
  let limit = radius * radius;
  tree.visit((node, left, top, right, bottom) => {
    const [dx, dy] = [Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom)];
    if (dx * dx + dy * dy > limit) return true;
    if ("data" in node) {
      for (let leaf: typeof node | undefined = node; leaf !== undefined; leaf = leaf.next) {
        const position = leaf.data;
        const squaredDistance =
          ((coordinates[2 * position] ?? 0) - x) ** 2 + ((coordinates[2 * position + 1] ?? 0) - y) ** 2;
        if (squaredDistance <= limit) matches.push({ position, squaredDistance });
      }
      matches.sort((a, b) => a.squaredDistance - b.squaredDistance || a.position - b.position);
      matches.length = Math.min(matches.length, count);
      if (matches.length === count) limit = Math.min(limit, matches.at(-1)?.squaredDistance ?? limit);
    }
    return false;
  });
  return matches.map(({ position }) => position);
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
  "atRisk",
  "lost",
];

const severity = Uint8Array.from(REPLICA_ITEM_STATES, (state) => STATES_BY_SEVERITY.indexOf(state));

/** Returns each item's most severe state across all replicas, in the same encoding as the input. */
export function worstItemStates(statesByReplica: readonly Uint8Array[], size: number): Uint8Array {
  const worstStates = new Uint8Array(size);
  for (const replicaStates of statesByReplica) {
    for (let index = 0; index < size; index += 1) {
      const [worstState, replicaState] = [worstStates[index] ?? 0, replicaStates[index] ?? 0];
      if ((severity[replicaState] ?? 0) > (severity[worstState] ?? 0)) worstStates[index] = replicaState;
    }
  }
  return worstStates;
}
