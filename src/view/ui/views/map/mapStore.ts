/** React state for the embedding map: the user's choices and the layout's progress. */
import { createStore, type StoreApi } from "zustand/vanilla";
import type { MapReplicaFilter } from "../../drawing/vectors/mapModel.ts";

export type MapLoadStatus =
  | { readonly kind: "asking" }
  | { readonly kind: "layingOut"; readonly progress: number; readonly itemCount: number }
  | { readonly kind: "shown" }
  | { readonly kind: "failed"; readonly problem: string };

/** The progress of the arrangement in which similar items are near each other. */
export type ArrangementStatus =
  /** No arrangement: for colours, and for too few or too many items. The first positions stay. */
  | { readonly kind: "none" }
  | { readonly kind: "working"; readonly progress: number }
  /** Share of each item's five most similar items that are among its ten nearest on the map. */
  | { readonly kind: "arranged"; readonly keptFraction: number }
  | { readonly kind: "cancelled" }
  | { readonly kind: "failed"; readonly problem: string };

/** Where the user has dragged the query marker, in map units. */
export interface DroppedMarker {
  readonly x: number;
  readonly y: number;
  /** The vector searched for from this point. Undefined while the drag is in progress. */
  readonly vector: Float32Array | undefined;
}

export interface MapState {
  readonly loadStatus: MapLoadStatus;
  readonly version: number;
  readonly shownReplica: MapReplicaFilter;
  /** The content of the list: items that are wrong on some replica, or those in the visible part of the map. */
  readonly listKind: "differences" | "inSight";
  readonly visibleItems: readonly number[];
  readonly zoom: number;
  readonly arrangement: ArrangementStatus;
  readonly droppedMarker: DroppedMarker | undefined;
  /** True while the list is visible. Screen readers can always read it. */
  readonly showsList: boolean;
}

export type MapStore = StoreApi<MapState>;

export function createMapStore(): MapStore {
  return createStore<MapState>()(() => ({
    loadStatus: { kind: "asking" },
    version: 0,
    shownReplica: "all",
    listKind: "differences",
    visibleItems: [],
    zoom: 1,
    arrangement: { kind: "none" },
    droppedMarker: undefined,
    showsList: false,
  }));
}
