/** Asks the sentence encoder for the vectors of words, alone or in a sentence that brings out the meaning in a shop. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { textHash } from "../../../src/data/embeddings/textHash.ts";
import { type Encoder, sentenceEncoder } from "./sourcePackages.ts";

export const ENCODER_DIMENSION = 512;

const BATCH_SIZE = 128;

const frames = {
  alone: (word: string) => word,
  lookingFor: (word: string) => `I am looking for ${word}.`,
} as const;

async function encode(encoder: Encoder, texts: readonly string[]): Promise<Float32Array> {
  const all = new Float32Array(texts.length * ENCODER_DIMENSION);
  for (let at = 0; at < texts.length; at += BATCH_SIZE) {
    const vectors = await encoder.embed(texts.slice(at, at + BATCH_SIZE));
    for (const [row, vector] of vectors.entries()) all.set(vector, (at + row) * ENCODER_DIMENSION);
    process.stderr.write(`\r${at} of ${texts.length} texts`);
  }
  return all;
}

/** Subtracts the mean of all rows from each row, and scales the row to length 1. */
function centred(rows: Float32Array): Float32Array {
  const mean = new Float64Array(ENCODER_DIMENSION);
  const count = rows.length / ENCODER_DIMENSION;
  for (const [at, value] of rows.entries())
    mean[at % ENCODER_DIMENSION] = (mean[at % ENCODER_DIMENSION] ?? 0) + value / count;
  const made = rows.map((value, at) => value - (mean[at % ENCODER_DIMENSION] ?? 0));
  for (let start = 0; start < made.length; start += ENCODER_DIMENSION) {
    const row = made.subarray(start, start + ENCODER_DIMENSION);
    const length = Math.hypot(...row);
    for (const [at, value] of row.entries()) row[at] = value / length;
  }
  return made;
}

/**
 * A vector of length 1 for each word, used in a sentence of the kind `frame`. The encoder is slow, so its results are
 * saved as files in `folder`, and read from there the next time.
 */
export async function encodeWords(
  folder: string,
  frame: keyof typeof frames,
  words: readonly string[],
): Promise<Float32Array> {
  const cachePath = join(folder, `${frame}-${textHash(words.join(" "), 0).toString(16)}.f32`);
  if (!existsSync(cachePath)) {
    const encoder = await sentenceEncoder(folder);
    writeFileSync(cachePath, new Uint8Array((await encode(encoder, words.map(frames[frame]))).buffer));
  }
  return centred(new Float32Array(new Uint8Array(readFileSync(cachePath)).buffer));
}
