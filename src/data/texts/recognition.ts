/** Finds out whether an embedder made a file's vectors, by embedding three of the file's texts again. */
import { EMBEDDERS, hasWords, type TextEmbedder } from "./textEmbedder.ts";

/** The quantised model agrees with sentence-transformers to about 0.99. */
const MIN_RECOGNITION_COSINE = 0.95;

export interface RecognitionSample {
  readonly text: string;
  /** Has unit length. */
  readonly vector: Float32Array;
}

export interface Recognition {
  readonly isRecognized: boolean;
  /** The median cosine between the file's vectors and the embedder's. */
  readonly cosine: number;
}

/** Returns the first, the middle and the last of the rows that have a text, or none if no row has a text. */
export function pickRecognitionSamples(texts: readonly string[], vectors: Float32Array): readonly RecognitionSample[] {
  const dimension = vectors.length / texts.length;
  const rows = [...texts.keys()].filter((row) => hasWords(texts[row] ?? ""));
  return [rows[0], rows[rows.length >> 1], rows.at(-1)]
    .filter((row) => row !== undefined)
    .map((row) => ({ text: texts[row] ?? "", vector: vectors.slice(row * dimension, (row + 1) * dimension) }));
}

export async function recognizeVectors(
  embedder: TextEmbedder,
  samples: readonly RecognitionSample[],
): Promise<Recognition> {
  const cosines: number[] = [];
  for (const { text, vector } of samples) {
    if (vector.length !== EMBEDDERS[embedder.name].dimension) continue;
    const computedVector = (await embedder.embed(text)).vector;
    cosines.push(computedVector.reduce((sum, value, index) => sum + value * (vector[index] ?? 0), 0));
  }
  const cosine = cosines.sort((a, b) => a - b)[cosines.length >> 1] ?? 0;
  return { isRecognized: cosine >= MIN_RECOGNITION_COSINE, cosine };
}
