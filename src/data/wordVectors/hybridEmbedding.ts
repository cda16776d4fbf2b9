/**
 * Concatenates 64 semantic and 192 lexical dimensions. The lexical part distinguishes names and rare words that the
 * word table lacks.
 */
import { tryNormalize } from "../embeddings/embedding.ts";
import {
  lexicalDimension,
  sumLexicalFeatures,
  type WeightedWord,
  type WordFeatureCache,
} from "../embeddings/lexicalEmbedder.ts";
import { SEMANTIC_DIMENSION } from "./hexQuantization.ts";

/** The lexical part's share of the similarity between two texts. */
export const LEXICAL_WEIGHT = 0.15;

/** Returns a unit vector, or undefined if both parts are zero. */
export function buildHybridEmbedding(
  meaning: ArrayLike<number>,
  words: readonly WeightedWord[],
  memory: WordFeatureCache = new Map(),
): Float32Array | undefined {
  const sides = new Float64Array(lexicalDimension);
  const lexicalVector = tryNormalize(sumLexicalFeatures(words, lexicalDimension - SEMANTIC_DIMENSION, memory)) ?? [];
  for (const [index, value] of (tryNormalize(meaning) ?? []).entries())
    sides[index] = Math.sqrt(1 - LEXICAL_WEIGHT) * value;
  for (const [index, value] of lexicalVector.entries())
    sides[SEMANTIC_DIMENSION + index] = Math.sqrt(LEXICAL_WEIGHT) * value;
  return tryNormalize(sides);
}
