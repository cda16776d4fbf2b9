/** A file of texts that has been read, and its embedding into an ordinary table of vectors. */
import type { ImportedDataset, ParseOptions } from "../../model/protocol/dataset.ts";
import { digestOfTable } from "../datasets/digests.ts";
import type { LoadedTable } from "../datasets/loadedDatasets.ts";
import type { TextEmbedder } from "./textEmbedder.ts";

export const CURRENT_TEXT_VERSION = 2;

export interface TextFile {
  /** The file, and the choices that read it in the same way again. They name the text column, if it has a name. */
  readonly source: Pick<ImportedDataset, "file" | "bytes" | "fileDigest"> & ParseOptions;
  readonly ids: readonly string[];
  readonly texts: readonly string[];
  /** One line on where the ids and the texts come from. */
  readonly columnSummary: string;
  /** All column names. */
  readonly columns: readonly string[];
  /** Sentences about guesses and omitted rows. */
  readonly notes: readonly string[];
}

/** The texts of a table, for another embedder. */
export function toTextFile({ data, ids, texts }: LoadedTable): TextFile {
  const { digest, rows, dimension, embedder, queryEmbedder, ...source } = data;
  return {
    source: { ...source, textVersion: source.textVersion ?? (embedder === undefined ? CURRENT_TEXT_VERSION : 1) },
    ids,
    texts,
    columnSummary: "The texts are embedded again, as they are in the file.",
    columns: [],
    notes: [],
  };
}

export interface EmbeddedFile {
  readonly table: LoadedTable;
  /** The number of texts of which only the beginning was embedded. */
  readonly truncatedCount: number;
}

/** `onProgress` receives the number of texts that are done. */
export async function embedTextFile(
  { source, ids, texts }: Pick<TextFile, "source" | "ids" | "texts">,
  embedder: TextEmbedder,
  onProgress?: (doneCount: number) => void,
): Promise<EmbeddedFile> {
  const { dimension } = embedder;
  const vectors = new Float32Array(texts.length * dimension);
  let truncatedCount = 0;
  for (const [row, text] of texts.entries()) {
    const { vector, isTruncated } = await embedder.embed(text);
    vectors.set(vector, row * dimension);
    if (isTruncated) truncatedCount += 1;
    onProgress?.(row + 1);
  }
  const content = { ids, texts, vectors };
  const digest = digestOfTable(content, dimension);
  const data = { ...source, digest, rows: ids.length, dimension, embedder: embedder.name };
  return { table: { data, ...content }, truncatedCount };
}

export function describeTruncatedTexts(truncatedCount: number): string | undefined {
  if (truncatedCount === 0) return undefined;
  const texts = truncatedCount === 1 ? "1 long text was" : `${truncatedCount.toLocaleString("en-US")} long texts were`;
  return `${texts} cut: the model reads only the first 256 tokens, about 200 words.`;
}
