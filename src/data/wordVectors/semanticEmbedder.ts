/** Embeds text by meaning, using a table of word vectors. */
import type { EmbeddingResult } from "../embeddings/embedding.ts";
import { EMPTY_TEXT_ERROR, type WeightedText, weighWords } from "../embeddings/lexicalEmbedder.ts";
import { decodeHexVector, SEMANTIC_DIMENSION } from "./hexQuantization.ts";
import { buildHybridEmbedding } from "./hybridEmbedding.ts";
import known from "./questions.json" with { type: "json" };
import { isWordTableLoaded, sumWordVectors } from "./wordTable.ts";

let meanings: ReadonlyMap<string, Int8Array> | undefined;

/** Returns the semantic vector of a built-in query, or undefined for any other text. */
function findPrecomputedQuery(text: string): Int8Array | undefined {
  if (meanings === undefined) {
    const numbers = decodeHexVector(known.meanings);
    meanings = new Map(
      known.questions.map((question, index) => [
        question,
        numbers.subarray(index * SEMANTIC_DIMENSION, (index + 1) * SEMANTIC_DIMENSION),
      ]),
    );
  }
  return meanings.get(text);
}

const TABLE_NOT_LOADED: EmbeddingResult = {
  ok: false,
  message: "The word vectors are still loading. Try again in a moment.",
};

/** Call {@link loadWordTable} first, unless the text is a built-in query. */
export function embedSemantic(parts: readonly WeightedText[]): EmbeddingResult {
  const words = weighWords(parts);
  const [only, ...otherParts] = parts;
  const precomputed = only === undefined || otherParts.length > 0 ? undefined : findPrecomputedQuery(only.text);
  if (precomputed === undefined && !isWordTableLoaded()) return TABLE_NOT_LOADED;
  const vector = buildHybridEmbedding(precomputed ?? sumWordVectors(words), words);
  return vector === undefined ? EMPTY_TEXT_ERROR : { ok: true, vector };
}
