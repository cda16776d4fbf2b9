/** Chooses the items of the embedding map that the targets draw as points. */
import { range } from "d3";
import type { ReplicaId } from "../../../../base/ids.ts";
import type { ReplicaItemState } from "../../../../model/protocol/replication/replicaContents.ts";
import type { MappedItem } from "../../../layout/search/searchTarget.ts";
import type { MapModel } from "../../drawing/vectors/mapModel.ts";
import { itemCoordinates } from "./queryOverlay.ts";

/** Of a larger data set, a target draws the most similar items and an even sample of the others. */
export const MAX_TARGET_POINTS = 2_000;
const NEAREST_POINTS = 200;

/** The states in which a replica stores some version of an item. */
const STORED_STATES: readonly ReplicaItemState[] = ["held", "outdated", "ghost", "unconfirmed", "unsearchable"];

/** Every item with its similarity to `query`, by its position in the model. */
export function scoreItems(model: MapModel, query: Float32Array): readonly MappedItem[] {
  return model.ids.map((id, position) => {
    const row = model.rowOf(position);
    let score = 0;
    for (let index = 0; index < row.length; index += 1) score += (row[index] ?? 0) * (query[index] ?? 0);
    return { id, score, ...itemCoordinates(model, position) };
  });
}

/** The positions of the items to draw. */
export function samplePositions(items: readonly MappedItem[]): readonly number[] {
  const indices = range(items.length);
  if (items.length <= MAX_TARGET_POINTS) return indices;
  indices.sort((a, b) => (items[b]?.score ?? 0) - (items[a]?.score ?? 0));
  const stride = Math.ceil((items.length - NEAREST_POINTS) / (MAX_TARGET_POINTS - NEAREST_POINTS));
  return indices.filter((_, rank) => rank < NEAREST_POINTS || (rank - NEAREST_POINTS) % stride === 0);
}

export function isStoredOn(model: MapModel, id: ReplicaId, position: number): boolean {
  return STORED_STATES.includes(model.itemStateAt(id, position));
}
