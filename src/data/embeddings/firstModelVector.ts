/** A session expects every query in the run's first embedding model, and converts the query if necessary. */
import { createEmbedding } from "../../model/vector/embedding.ts";
import { embedWithModel } from "../../model/vector/embeddingModels.ts";

/** Returns the query that a session converts to `values`, a vector of the second model. */
export function toFirstModelVector(values: Float32Array): Float32Array {
  return embedWithModel({ ...createEmbedding(values), model: 2 }, 1).values;
}
