/** Selects the product texts to embed. Separate from `products.ts` so that callers need not load an embedder. */
import type { WeightedText } from "../embeddings/lexicalEmbedder.ts";

/** Tuned on 45 queries for the most relevant top five results. */
const nameWeight = 2;

/** The texts from which the embedding of a product is made, with their weights. */
export function weightedProductTexts(name: string, description: string, category: string): readonly WeightedText[] {
  return [
    { text: name, weight: nameWeight },
    { text: category, weight: 1 },
    { text: description, weight: 1 },
  ];
}
