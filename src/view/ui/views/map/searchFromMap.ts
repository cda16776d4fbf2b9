/** Searches that start on the map: from an item, or from a point between items. */

import type { Point } from "../../../layout/geometry.ts";
import { formatList } from "../../../store/format.ts";
import { selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import type { SearchQuery } from "../../../store/search/searchState.ts";
import { isShardOverview } from "../../../store/shards/shardSelection.ts";
import type { MapModel } from "../../drawing/vectors/mapModel.ts";
import type { MapScene } from "./mapScene.ts";

/** What the user picked: an item, or a point between items. */
export type MapSelection =
  | { readonly kind: "item"; readonly position: number }
  | { readonly kind: "place"; readonly neighbours: readonly number[]; readonly point: Point };

function buildQuery(model: MapModel, selection: MapSelection): SearchQuery {
  const blank = { text: "", problem: undefined };
  if (selection.kind === "item") {
    const { position } = selection;
    const label = `similar to ${model.nameAt(position)}`;
    return { ...blank, label, itemId: model.ids[position], vector: model.queryFor(position) };
  }
  const middle = new Float32Array(model.dimension);
  for (const position of selection.neighbours) {
    for (const [index, value] of model.queryFor(position).entries()) middle[index] = (middle[index] ?? 0) + value;
  }
  return {
    ...blank,
    label: `between ${formatList(selection.neighbours.map((position) => model.nameAt(position)))}`,
    itemId: undefined,
    vector: middle,
  };
}

/** Starts a search from the map, which shows its answer. An open search panel shows the details. */
export function searchFromMap({ model, store: chosenIn, services }: MapScene, selection: MapSelection): void {
  const { store } = services;
  const state = store.getState();
  if (isShardOverview(state) && selectLessonProgress(state) !== undefined) {
    // The map shows the lesson's own searches.
    chosenIn.setState({ droppedMarker: undefined });
    state.notify("During a lesson, only the lesson’s clients can search.");
    return;
  }
  const query = buildQuery(model, selection);
  const droppedMarker = selection.kind === "place" ? { ...selection.point, vector: query.vector } : undefined;
  chosenIn.setState({ droppedMarker });
  state.searchFromMap(query);
}
