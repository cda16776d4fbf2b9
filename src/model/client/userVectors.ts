/**
 * Validates the vectors in a user's write or search. If the run can switch embedding models, each text carries the
 * vectors of both models, concatenated.
 */
import type { Embedding } from "../protocol/item.ts";
import { createEmbedding, unitVector, validateVector } from "../vector/embedding.ts";
import { embedWithModel, isPaired, pairEmbeddings } from "../vector/embeddingModels.ts";
import type { CatalogueItem, Workload } from "./workload.ts";

/** The part of a run that decides which vectors it accepts: its dataset. */
interface RunDataset {
  readonly workload: Pick<Workload, "catalogue">;
  /**
   * For a shard, the whole cluster's catalogue, because the shard itself may have no items to compare a vector with.
   */
  readonly shared?: Pick<Workload, "catalogue"> | undefined;
}

function catalogueIn({ workload, shared }: RunDataset): readonly CatalogueItem[] {
  return (shared ?? workload).catalogue;
}

/** Largest difference between numbers that count as equal: scaling to unit length again may change the last bits. */
const ROUNDING_TOLERANCE = 1e-6;

function firstEmbedding(catalogue: readonly CatalogueItem[]): Embedding | undefined {
  return catalogue[0]?.drafts[0]?.embedding;
}

/** The dimensions of each half if `values` holds two concatenated vectors; otherwise undefined. */
function pairedDimensions(catalogue: readonly CatalogueItem[], values: Float32Array): number | undefined {
  const first = firstEmbedding(catalogue);
  if (first === undefined || !isPaired(first) || values.length !== 2 * first.values.length) return undefined;
  return first.values.length;
}

/** The problem with a vector from outside the run, in one sentence; undefined if the run accepts the vector. */
export function validateUserVector(run: RunDataset, values: Float32Array): string | undefined {
  const catalogue = catalogueIn(run);
  const halfLength = pairedDimensions(catalogue, values);
  if (halfLength === undefined)
    return validateVector(values, firstEmbedding(catalogue)?.values.length ?? values.length);
  return (
    validateVector(values.subarray(0, halfLength), halfLength) ??
    validateVector(values.subarray(halfLength), halfLength)
  );
}

function isNearlyEqual(a: Float32Array, b: Float32Array): boolean {
  return a.every((value, index) => Math.abs(value - (b[index] ?? 0)) < ROUNDING_TOLERANCE);
}

/** The embedding of the dataset, by either embedding model, that has these values; undefined if no embedding has. */
function findMatchingEmbedding(catalogue: readonly CatalogueItem[], values: Float32Array): Embedding | undefined {
  for (const { drafts } of catalogue) {
    for (const { embedding } of drafts) {
      if (isNearlyEqual(values, embedding.values)) return embedding;
      const secondModelEmbedding = embedWithModel(embedding, 2);
      if (isNearlyEqual(values, secondModelEmbedding.values)) return secondModelEmbedding;
    }
  }
  return undefined;
}

/** The embedding of a vector from outside the run, for which {@link validateUserVector} has returned undefined. */
export function embedUserVector(run: RunDataset, values: Float32Array): Embedding {
  const catalogue = catalogueIn(run);
  const halfLength = pairedDimensions(catalogue, values);
  if (halfLength !== undefined) {
    const [first, second] = [values.slice(0, halfLength), values.slice(halfLength)].map((part) =>
      createEmbedding(unitVector(part)),
    );
    if (first !== undefined && second !== undefined) return pairEmbeddings(first, second);
  }
  const first = firstEmbedding(catalogue);
  const matchingEmbedding =
    first !== undefined && isPaired(first) ? findMatchingEmbedding(catalogue, values) : undefined;
  return matchingEmbedding ?? createEmbedding(unitVector(values));
}
