/**
 * The second embedding model of a run. If both models have embedded a text, its two vectors are a known pair. Else the
 * second is computed from the first by exchanging numbers, which stands for a model that embeds differently.
 */
import type { Embedding } from "../protocol/item.ts";
import { createEmbedding } from "./embedding.ts";

/** The embedding model that made an embedding: the run's first or second. */
export type EmbeddingModel = 1 | 2;

/** The embedding model that made an embedding. If the field `model` is missing, the first model made it. */
export function modelOf({ model }: Pick<Embedding, "model">): EmbeddingModel {
  return model ?? 1;
}

/** The new position and sign of each number of a vector. Applying it twice gives the original vector. */
interface Exchange {
  readonly partnerIndexes: Int32Array;
  readonly signs: Int8Array;
}

/** The exchange of positions and signs for vectors of each dimension. */
const exchanges = new Map<number, Exchange>();

function exchangeOf(dimension: number): Exchange {
  const cached = exchanges.get(dimension);
  if (cached !== undefined) return cached;
  // A fixed order of the positions, in which neighbouring numbers of the vector are far apart.
  const permutation = Array.from({ length: dimension }, (_, index) => index);
  permutation.sort((a, b) => rankOf(a) - rankOf(b) || a - b);
  const partnerIndexes = new Int32Array(dimension);
  const signs = new Int8Array(dimension).fill(1);
  for (let index = 0; index < dimension; index += 2) {
    const [first = 0, second = first] = [permutation[index], permutation[index + 1]];
    partnerIndexes[first] = second;
    partnerIndexes[second] = first;
    const sign = first === second || rankOf(first) % 2 === 0 ? -1 : 1;
    signs[first] = sign;
    signs[second] = sign;
  }
  const exchange = { partnerIndexes, signs };
  exchanges.set(dimension, exchange);
  return exchange;
}

/** A fixed number for each position that looks random. */
function rankOf(dimension: number): number {
  return Math.imul(dimension + 1, 0x9e37_79b1) >>> 8;
}

/** The embeddings that {@link embedWithModel} has computed, by the same text's embedding in the other model. */
const convertedEmbeddings = new WeakMap<Embedding, Embedding>();
/** The second of two embeddings that both models made of one text, by the first, and the first by the second. */
const pairs = new WeakMap<Embedding, Embedding>();

/** Records that `second` is what the second model makes of the text of `first`. Returns `first`. */
export function pairEmbeddings(first: Embedding, second: Embedding): Embedding {
  const secondModelEmbedding: Embedding = { ...second, model: 2 };
  pairs.set(first, secondModelEmbedding);
  pairs.set(secondModelEmbedding, first);
  return first;
}

/** True if both models have embedded the text of this embedding. */
export function isPaired(embedding: Embedding): boolean {
  return pairs.has(embedding);
}

/** The embedding that `model` makes of the text of `embedding`. */
export function embedWithModel(embedding: Embedding, model: EmbeddingModel): Embedding {
  if (modelOf(embedding) === model) return embedding;
  const cached = pairs.get(embedding) ?? convertedEmbeddings.get(embedding);
  if (cached !== undefined) return cached;
  const { values } = embedding;
  const { partnerIndexes, signs } = exchangeOf(values.length);
  const convertedValues = values.map((_, index) => (signs[index] ?? 1) * (values[partnerIndexes[index] ?? index] ?? 0));
  const result: Embedding =
    model === 1 ? createEmbedding(convertedValues) : { ...createEmbedding(convertedValues), model };
  convertedEmbeddings.set(embedding, result);
  return result;
}
