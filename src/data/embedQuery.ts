/** Embeds text that the user types, without loading the catalogue. */
import type { ShopEmbedding } from "../model/protocol/config/config.ts";
import { type DatasetName, isImportedDataset } from "../model/protocol/dataset.ts";
import { embedColour } from "./colours.ts";
import type { EmbeddingResult } from "./embedding.ts";
import { embedWeighted, type WeightedText } from "./lexicalEmbedder.ts";
import { weightedProductTexts } from "./productTexts.ts";
import { embedSemantic } from "./wordVectors/semanticEmbedder.ts";

/** Imported vectors cannot be searched by text, because the app lacks the model that produced them. */
export const NO_EMBEDDING_MODEL_MESSAGE =
  "Text search needs the model that produced these vectors, which is not available here. Search by item instead.";

/** A run that may migrate from lexical to semantic embeddings gets both vectors, concatenated. */
function embedParts(parts: readonly WeightedText[], embedding: ShopEmbedding | undefined): EmbeddingResult {
  if (embedding === undefined) return embedWeighted(parts);
  const meaning = embedSemantic(parts);
  if (embedding === "meaning" || !meaning.ok) return meaning;
  const letters = embedWeighted(parts);
  return letters.ok ? { ok: true, vector: Float32Array.of(...letters.vector, ...meaning.vector) } : letters;
}

/** The embedding of a typed query: words for products, a name or hex value for colours. Loaded vectors have none. */
export function embedQuery(dataset: DatasetName, text: string, embedding?: ShopEmbedding): EmbeddingResult {
  if (isImportedDataset(dataset)) return { ok: false, message: NO_EMBEDDING_MODEL_MESSAGE };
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
