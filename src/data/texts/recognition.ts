/** Finds out whether an embedder made a file's vectors, by embedding three texts of each column again. */
import type { LoadedTable } from "../datasets/loadedDatasets.ts";
import { hasWords, type TextEmbedder } from "./textEmbedder.ts";

/** The quantised model agrees with sentence-transformers to about 0.99. */
const MIN_RECOGNITION_COSINE = 0.95;

interface SampleRow {
  readonly text: string;
  /** Has unit length. */
  readonly vector: Float32Array;
}

export interface ColumnSample {
  /** Undefined for the texts that the table already has. */
  readonly textColumn: string | undefined;
  readonly rows: readonly SampleRow[];
}

export interface Recognition {
  readonly isRecognized: boolean;
  /** The median cosine between the file's vectors and the embedder's, in the column that agrees best. */
  readonly cosine: number;
  readonly textColumn: string | undefined;
}

/** Takes the first, the middle and the last of the rows that have a text, or none if no row has a text. */
export function sampleColumn(textColumn: string | undefined, allRows: readonly SampleRow[]): ColumnSample {
  const filledRows = allRows.filter(({ text }) => hasWords(text));
  const rows = [filledRows[0], filledRows[filledRows.length >> 1], filledRows.at(-1)]
    .filter((row) => row !== undefined)
    // A view would take the whole table with it to another thread.
    .map(({ text, vector }) => ({ text, vector: vector.slice() }));
  return { textColumn, rows };
}

/** The table's own texts come first. Empty if the file has no texts at all. */
export function listColumnSamples(
  { data: { dimension }, texts, vectors }: LoadedTable,
  otherColumns: readonly ColumnSample[] = [],
): readonly ColumnSample[] {
  const ownRows = texts.map((text, row) => ({
    text,
    vector: vectors.subarray(row * dimension, (row + 1) * dimension),
  }));
  return [sampleColumn(undefined, ownRows), ...otherColumns].filter(({ rows }) => rows.length > 0);
}

/** Stops at the first column whose texts give the file's vectors. */
export async function recognizeVectors(embedder: TextEmbedder, columns: readonly ColumnSample[]): Promise<Recognition> {
  let best: Recognition | undefined;
  for (const { textColumn, rows } of columns) {
    const cosines: number[] = [];
    for (const { text, vector } of rows) {
      if (vector.length !== embedder.dimension) continue;
      const computedVector = (await embedder.embed(text)).vector;
      cosines.push(computedVector.reduce((sum, value, index) => sum + value * (vector[index] ?? 0), 0));
    }
    const cosine = cosines.sort((a, b) => a - b)[cosines.length >> 1] ?? 0;
    if (cosine >= MIN_RECOGNITION_COSINE) return { isRecognized: true, cosine, textColumn };
    if (best === undefined || cosine > best.cosine) best = { isRecognized: false, cosine, textColumn: undefined };
  }
  return best ?? { isRecognized: false, cosine: 0, textColumn: undefined };
}
