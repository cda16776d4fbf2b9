/** What the embedders of users' texts have in common. They run outside the simulation, which sees only vectors. */
import type { EmbedderName } from "../../model/protocol/dataset.ts";
import { embedText, lexicalDimension } from "../embeddings/lexicalEmbedder.ts";

export const EMBEDDERS = {
  minilm: { label: "all-MiniLM-L6-v2", dimension: 384 },
  lexical: { label: "the lexical embedder", dimension: lexicalDimension },
} as const satisfies Record<EmbedderName, { readonly label: string; readonly dimension: number }>;

export interface TextEmbedding {
  /** Has unit length. */
  readonly vector: Float32Array;
  /** True if the embedder read only the beginning of the text. */
  readonly isTruncated: boolean;
}

export interface TextEmbedder {
  readonly name: EmbedderName;
  /** The text must pass {@link hasWords}. Wait for one call before making the next. */
  embed(text: string): Promise<TextEmbedding>;
}

/** Both embedders skip a text without a letter or a digit, so that a file has the same rows with either. */
export function hasWords(text: string): boolean {
  return /[\p{L}\p{N}]/u.test(text.normalize("NFKC"));
}

export const lexicalEmbedder: TextEmbedder = {
  name: "lexical",
  async embed(text: string): Promise<TextEmbedding> {
    const embeddingResult = embedText(text);
    if (!embeddingResult.ok) throw new Error(embeddingResult.message);
    return { vector: embeddingResult.vector, isTruncated: false };
  },
};
