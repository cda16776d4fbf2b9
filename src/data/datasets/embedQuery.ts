/** Embeds text that the user types, without loading the catalogue. */
import type { ShopEmbedding } from "../../model/protocol/config/config.ts";
import { type DatasetName, findTextEmbedder, isImportedDataset } from "../../model/protocol/dataset.ts";
import type { EmbeddingResult } from "../embeddings/embedding.ts";
import { embedText, embedWeighted, lexicalDimension, type WeightedText } from "../embeddings/lexicalEmbedder.ts";
import { embedWords } from "../embeddings/wordEmbedder.ts";
import { embedSemantic } from "../wordVectors/semanticEmbedder.ts";
import { embedColour } from "./colours.ts";
import { weightedProductTexts } from "./productTexts.ts";

const ASYNCHRONOUS_MODEL_MESSAGE =
  'A run never calls the model, so this action needs a "vector", or "like" for a search. To get the vector, send the request on the page and save the scenario.';

/** For imported vectors whose embedder is unknown. */
export const NO_EMBEDDING_MODEL_MESSAGE =
  "Text search needs the model that produced these vectors, which is not available here. Search by item instead.";

/** A run that may migrate from lexical to semantic embeddings gets both vectors, concatenated. */
function embedParts(parts: readonly WeightedText[], embedding: ShopEmbedding | undefined): EmbeddingResult {
  if (embedding === undefined) return embedWeighted(parts);
  const meaning = embedSemantic(parts);
  if (embedding === "meaning" || !meaning.ok) return meaning;
  const lexical = embedWeighted(parts);
  return lexical.ok ? { ok: true, vector: Float32Array.of(...lexical.vector, ...meaning.vector) } : lexical;
}

/** The embedding of a typed query: words for products and imported texts, a name or hex value for colours. */
export function embedQuery(dataset: DatasetName, text: string, embedding?: ShopEmbedding): EmbeddingResult {
  if (isImportedDataset(dataset)) {
    const embedder = findTextEmbedder(dataset);
    if (embedder === "lexical") return dataset.dimension === lexicalDimension ? embedText(text) : embedWords(text);
    return { ok: false, message: embedder === undefined ? NO_EMBEDDING_MODEL_MESSAGE : ASYNCHRONOUS_MODEL_MESSAGE };
  }
  switch (dataset) {
    case "products":
      return embedParts([{ text, weight: 1 }], embedding);
    case "colours":
      return embedColour(text);
  }
}

export function embedProduct(
  name: string,
  description: string,
  category: string,
  embedding?: ShopEmbedding,
): EmbeddingResult {
  return embedParts(weightedProductTexts(name, description, category), embedding);
}
