/**
 * Derives how the map shows the current search: a cross for the query, and its nearest neighbours in the full vector
 * space. If the user has dragged the cross, the neighbours are instead the nearest items on the 2D map.
 */

import type { SearchComparison } from "../../../../model/protocol/search/searchComparison.ts";
import type { Point } from "../../../layout/geometry.ts";
import { toOtherSpace } from "../../../layout/search/embeddingSpaces.ts";
import { findNearestOnMap } from "../../../layout/search/mapLayout.ts";
import { placeNearestToFirst } from "../../../layout/search/mapNeighbours.ts";
import type { SearchQuery } from "../../../store/search/searchState.ts";
import type { MapModel, MapReplicaFilter } from "../../drawing/vectors/mapModel.ts";
import { describeItemState } from "./itemStateText.ts";
import type { DroppedMarker } from "./mapStore.ts";

/** Number of nearest items that the map highlights. */
export const HIGHLIGHT_COUNT = 5;

/** Id of the hint next to the search field, where the line to the query marker starts. */
export const MAP_HINT_ID = "map-hint";

export interface HighlightedItem {
  readonly position: number;
  readonly name: string;
  /** Describes the item's problem on the displayed replicas. Empty if there is none. */
  readonly note: string;
  readonly tone: "ink" | "amberText";
  /** True if the map marks the item without printing its name. */
  readonly isUnlabelled?: boolean;
}

/** The cross of a search and its nearest items. Positions are in map units. */
export interface QueryOverlay {
  readonly cross: Point;
  readonly highlights: readonly HighlightedItem[];
  /** True if the search is a text. A dotted line then connects the text with the cross. */
  readonly isTextQuery: boolean;
}

export interface MapQuery {
  readonly query: SearchQuery;
  readonly answeredQuery: SearchQuery;
  readonly comparison: SearchComparison | undefined;
  readonly droppedMarker: DroppedMarker | undefined;
}

/** Where the user dragged the query marker. Undefined once another search has replaced it. */
export function activeDroppedMarker({
  query,
  droppedMarker,
}: Pick<MapQuery, "query" | "droppedMarker">): DroppedMarker | undefined {
  return droppedMarker?.vector === undefined || droppedMarker.vector === query.vector ? droppedMarker : undefined;
}

/** The position of an item on the map, in map units. */
export function itemCoordinates({ coordinates }: MapModel, position: number): Point {
  return { x: coordinates[2 * position] ?? 0, y: coordinates[2 * position + 1] ?? 0 };
}

/**
 * Positions in the dataset of the `count` items nearest to a point on the map, at most `maxDistance` map units away. Items
 * that the displayed replicas (`filter`) neither have nor should have are omitted.
 */
export function nearestShownItems(
  model: MapModel,
  filter: MapReplicaFilter,
  { x, y }: Point,
  count: number,
  maxDistance?: number,
): readonly number[] {
  const itemStates = model.itemStatesOf(filter);
  // More items are requested, because those that no replica has or should have are removed afterwards.
  const nearest = findNearestOnMap(model.tree, model.coordinates, [x, y], count + 20, maxDistance);
  return nearest.filter((position) => (itemStates[position] ?? 0) > 0).slice(0, count);
}

/** True when the approximate index of the displayed replica did not find an item that the replica has. */
function isMissedByIndex(comparison: SearchComparison, filter: MapReplicaFilter, id: string): boolean {
  const answer = comparison.answers.find(({ replicaId }) => replicaId === filter);
  return answer?.alive === true && answer.neighbours.every((neighbour) => neighbour.id !== id);
}

/** Returns undefined if there is no search to show. */
export function buildQueryOverlay(
  model: MapModel,
  filter: MapReplicaFilter,
  mapQuery: MapQuery,
): QueryOverlay | undefined {
  if (!model.isLaidOut || model.size === 0) return undefined;
  const { answeredQuery: query, comparison } = mapQuery;
  const dropped = activeDroppedMarker(mapQuery);
  // The correct results are embedded by the same model as the query.
  const isNewQuery = comparison?.trueNearest[0]?.item.embedding.model === 2;
  const isInOtherSpace = (position: number): boolean =>
    dropped === undefined && model.reembedded.has(position) !== isNewQuery;
  const placeInQuerySpace = (position: number): Point => {
    const point = itemCoordinates(model, position);
    return model.spaces && isInOtherSpace(position) ? toOtherSpace(model.spaces, point) : point;
  };
  const highlightAt = (position: number): HighlightedItem => {
    const note = describeItemState(model, filter, position);
    const id = model.ids[position] ?? "";
    const wasSkipped = dropped === undefined && comparison !== undefined && isMissedByIndex(comparison, filter, id);
    const otherModel = isInOtherSpace(position)
      ? isNewQuery
        ? "still has its old embedding"
        : "already has its new embedding"
      : "";
    const shownNote = note || otherModel || (wasSkipped ? "was missed by its search" : "");
    return { position, name: model.nameAt(position), note: shownNote, tone: shownNote === "" ? "ink" : "amberText" };
  };
  if (dropped !== undefined) {
    return {
      cross: dropped,
      highlights: nearestShownItems(model, filter, dropped, HIGHLIGHT_COUNT).map(highlightAt),
      isTextQuery: false,
    };
  }
  if (query.vector === undefined || comparison === undefined) return undefined;
  const nearest = comparison.trueNearest.slice(0, HIGHLIGHT_COUNT).flatMap(({ id }) => model.indexById.get(id) ?? []);
  const queryPosition = query.itemId === undefined ? undefined : model.indexById.get(query.itemId);
  const exact = model.isColourMap ? model.coordinatesOf(query.vector) : undefined;
  if (exact === undefined && queryPosition === undefined && nearest.length === 0) return undefined;
  const cross =
    queryPosition !== undefined
      ? placeInQuerySpace(queryPosition)
      : exact !== undefined
        ? { x: exact[0], y: exact[1] }
        : placeNearestToFirst(nearest.map(placeInQuerySpace));
  // Names would reach across the frames, as if their items were in the other space too.
  const isSplit = model.spaces !== undefined && nearest.some(isInOtherSpace);
  const highlights = nearest.map((position) => ({
    ...highlightAt(position),
    isUnlabelled: isSplit && !isInOtherSpace(position),
  }));
  return { cross, highlights, isTextQuery: query.text !== "" };
}
