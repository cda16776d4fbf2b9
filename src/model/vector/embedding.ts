/** Makes embeddings from the vectors that enter a thread: checks them, scales them, and adds a digest of their bits. */
import { createHash, feedUint32 } from "../../base/hash.ts";
import type { Embedding } from "../protocol/item.ts";

/** The reason why the user's vector cannot be stored, in one sentence; undefined if it can be stored. */
export function validateVector(values: Float32Array, dimension: number): string | undefined {
  if (values.length !== dimension) {
    return `The vector has ${values.length} numbers; this data set needs ${dimension}.`;
  }
  let squares = 0;
  for (const [index, value] of values.entries()) {
    if (Number.isNaN(value)) return `Number ${index + 1} of the vector is not a number (NaN).`;
    if (!Number.isFinite(value)) return `Number ${index + 1} of the vector is infinite.`;
    squares += value * value;
  }
  if (squares === 0) return "The vector has length zero, so it has no direction to compare.";
  return undefined;
}

/** `values`, not all zero, scaled to unit length. Squares are summed in order, so that every engine gets equal bits. */
export function unitVector(values: Float32Array): Float32Array {
  let squares = 0;
  for (const value of values) squares += value * value;
  const scale = 1 / Math.sqrt(squares);
  return values.map((value) => value * scale);
}

/** The embedding with the numbers `values`, which need unit length. It keeps the array, which must not change later. */
export function createEmbedding(values: Float32Array): Embedding {
  const bits = new Int32Array(values.buffer, values.byteOffset, values.length);
  const hash = createHash();
  for (const word of bits) feedUint32(hash, word);
  return { values, digestLow: hash.low, digestHigh: hash.high };
}

/** The embeddings of one thread, by digest. Equal embeddings become one object, which saves memory. */
export class EmbeddingTable {
  readonly #byDigest = new Map<string, Embedding>();

  /** Maximum number of embeddings; a full table is emptied, so equal embeddings are not always one object. */
  static readonly capacity = 65_536;

  clear(): void {
    this.#byDigest.clear();
  }

  /** This thread's embedding with these values. The digest is computed again: a wrong bit then changes the run hash. */
  intern(values: Float32Array, model?: Embedding["model"]): Embedding {
    const baseEmbedding = createEmbedding(values);
    const newEmbedding = model === undefined ? baseEmbedding : { ...baseEmbedding, model };
    const key = `${newEmbedding.digestHigh}:${newEmbedding.digestLow}:${model ?? 1}`;
    const existing = this.#byDigest.get(key);
    if (existing !== undefined) return existing;
    if (this.#byDigest.size >= EmbeddingTable.capacity) this.#byDigest.clear();
    this.#byDigest.set(key, newEmbedding);
    return newEmbedding;
  }
}
