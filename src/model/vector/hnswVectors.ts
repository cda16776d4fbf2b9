/** The vectors of a graph's nodes and of the query in a kernel's memory, which computes every score. */
import type { Embedding } from "../protocol/item.ts";
import { KERNEL_LANES, type Kernel, paddedLength } from "./dotProductKernel.ts";

/** The number that stands for the query where the number of a node is expected. */
export const QUERY_NODE = -1;

export class HnswVectors {
  readonly #kernel: Kernel;
  readonly #stride: number;
  #capacity = 0;
  #numbers: Float32Array;

  /** Makes space for vectors of up to `dimension` numbers. */
  constructor(kernel: Kernel, dimension: number) {
    this.#kernel = kernel;
    this.#stride = paddedLength(dimension);
    this.#numbers = this.#reserve(64);
  }

  /** Memory of all rows in bytes. */
  get bytes(): number {
    return this.#numbers.byteLength;
  }

  /** True if a vector is not too long for a row. */
  fits({ values }: Embedding): boolean {
    return values.length <= this.#stride;
  }

  /** Writes the vector of `node` or of the query. The part beyond a row's length is omitted: other rows end there. */
  write(node: number, { values }: Embedding): void {
    if (node >= this.#capacity) this.#numbers = this.#reserve(Math.ceil(node * 1.5) + KERNEL_LANES);
    const offset = this.#offsetOf(node);
    const truncatedValues = values.subarray(0, this.#stride);
    this.#numbers.set(truncatedValues, offset);
    this.#numbers.fill(0, offset + truncatedValues.length, offset + this.#stride);
  }

  /** The score of two nodes, or of a node and the query. */
  score(a: number, b: number): number {
    this.#kernel.score(this.#offsetOf(a), this.#offsetOf(b), this.#stride, 1, 0);
    return this.#numbers[0] ?? 0;
  }

  /** Position of a row. The memory begins with the last score, followed by the query and the rows. */
  #offsetOf(node: number): number {
    return KERNEL_LANES + (node + 1) * this.#stride;
  }

  #reserve(capacity: number): Float32Array {
    this.#capacity = capacity;
    return this.#kernel.memory(this.#offsetOf(capacity));
  }
}
