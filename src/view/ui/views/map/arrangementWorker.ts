/** A worker that arranges the items of a map, so that similar items are near each other. */
import { measureNeighbourPreservation, projectTo2d } from "../../../../data/projection/umap.ts";
import { serveWorkerTask } from "../../drawing/vectors/workerTask.ts";

/** Two coordinates for each vector, and the share of nearest neighbours that are still neighbours on the map. */
export interface ArrangementResult {
  readonly coordinates: Float64Array;
  readonly keptFraction: number;
}

serveWorkerTask(function* ({ rows, dimension }): Generator<number, ArrangementResult> {
  const coordinates = yield* projectTo2d(rows, dimension);
  return { coordinates, keptFraction: measureNeighbourPreservation(rows, dimension, coordinates) };
});
