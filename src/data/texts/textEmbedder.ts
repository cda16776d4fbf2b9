/** What the embedders of users' texts have in common. They run outside the simulation, which sees only vectors. */
import type { EmbedderName, RequiredDataset } from "../../model/protocol/dataset.ts";
import type { EmbeddingResult } from "../embeddings/embedding.ts";
import { embedText, lexicalDimension } from "../embeddings/lexicalEmbedder.ts";
import { embedWords, WORD_DIMENSION } from "../embeddings/wordEmbedder.ts";

export const EMBEDDERS = {
  minilm: { label: "all-MiniLM-L6-v2" },
  lexical: { label: "the lexical embedder" },
} as const satisfies Record<EmbedderName, { readonly label: string }>;

export const MODEL_DIMENSION = 384;

export interface TextEmbedding {
  /** Has unit length. */
  readonly vector: Float32Array;
  /** True if the embedder read only the beginning of the text. */
  readonly isTruncated: boolean;
}

export interface TextEmbedder {
  readonly name: EmbedderName;
  readonly dimension: number;
  /** The text must pass {@link hasWords}. Wait for one call before making the next. */
  embed(text: string): Promise<TextEmbedding>;
}

/** Both embedders skip a text without a letter or a digit, so that a file has the same rows with either. */
export function hasWords(text: string): boolean {
  return /[\p{L}\p{N}]/u.test(text.normalize("NFKC"));
}

function createLexicalEmbedder(dimension: number, embed: (text: string) => EmbeddingResult): TextEmbedder {
  return {
    name: "lexical",
    dimension,
    async embed(text: string): Promise<TextEmbedding> {
      const embeddingResult = embed(text);
      if (!embeddingResult.ok) throw new Error(embeddingResult.message);
      return { vector: embeddingResult.vector, isTruncated: false };
    },
  };
}

export const lexicalEmbedder = createLexicalEmbedder(WORD_DIMENSION, embedWords);
export const legacyLexicalEmbedder = createLexicalEmbedder(lexicalDimension, embedText);

/** Texts that are yet to be embedded name a version. Existing vectors show theirs by their dimension. */
export type EmbedderTarget = Pick<RequiredDataset, "textVersion" | "dimension">;

export function chooseLexicalEmbedder({ textVersion, dimension }: EmbedderTarget): TextEmbedder {
  const isLegacy = dimension === undefined ? textVersion === 1 : dimension === lexicalDimension;
  return isLegacy ? legacyLexicalEmbedder : lexicalEmbedder;
}

export function findEmbedderDimension(name: EmbedderName, target: EmbedderTarget): number {
  return name === "minilm" ? MODEL_DIMENSION : chooseLexicalEmbedder(target).dimension;
}
