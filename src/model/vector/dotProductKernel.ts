/**
 * The inner loops of every search, called a kernel. The host chooses between several kernels, which all give the same
 * bits. Each of sixteen sums in float32 adds every sixteenth product; then the sums are added in pairs.
 */

/** Number of partial sums in a score. Rows and queries are filled up with zeros to a multiple of it. */
export const KERNEL_LANES = 16;

/** `length` rounded up to a multiple of {@link KERNEL_LANES}. */
export function paddedLength(length: number): number {
  return Math.max(KERNEL_LANES, Math.ceil(length / KERNEL_LANES) * KERNEL_LANES);
}

const BYTES = Float32Array.BYTES_PER_ELEMENT;

/** A memory of float32 numbers, and the loops over it. Positions and lengths are counted in numbers. */
export interface Kernel {
  /**
   * The whole memory, enlarged if it has less than `length` numbers. Its content stays; older views are useless. The
   * view may begin in the middle of its buffer.
   */
  memory(length: number): Float32Array;
  /** Writes the scores of the query and `count` rows of `stride` numbers, which begin at `rows`, to `scores`. */
  score(query: number, rows: number, stride: number, count: number, scores: number): void;
  /**
   * Writes 32-bit dot products of the 16-bit query and `count` rows of bytes at `codes` to `dots`. Rows and results
   * need space for `count` rounded up to a multiple of four; the additional places are overwritten.
   */
  dots(query: number, codes: number, stride: number, count: number, dots: number): void;
}

/** A function that makes a kernel with its own memory. */
export type KernelFactory = () => Kernel;

/** The kernel in JavaScript, for engines without SIMD instructions. */
class ScalarKernel implements Kernel {
  #numbers = new Float32Array(0);

  memory(length: number): Float32Array {
    if (this.#numbers.length < length) {
      const grownNumbers = new Float32Array(length);
      grownNumbers.set(this.#numbers);
      this.#numbers = grownNumbers;
    }
    return this.#numbers;
  }

  score(query: number, rows: number, stride: number, count: number, scores: number): void {
    const numbers = this.#numbers;
    for (let row = 0; row < count; row += 1) {
      numbers[scores + row] = scoreOf(numbers, query, rows + row * stride, stride);
    }
  }

  dots(query: number, codes: number, stride: number, count: number, dots: number): void {
    const buffer = this.#numbers.buffer;
    const rows = new Int8Array(buffer, codes * BYTES);
    const queryCodes = new Int16Array(buffer, query * BYTES, stride);
    const results = new Int32Array(buffer, dots * BYTES, count);
    for (let row = 0; row < count; row += 1) results[row] = dotOf(queryCodes, rows, row * stride);
  }
}

/** The dot product of the query with the row that begins at `row`. */
function dotOf(query: Int16Array, rows: Int8Array, row: number): number {
  let [a, b, c, d] = [0, 0, 0, 0];
  for (let x = 0, y = row; x < query.length; x += 4, y += 4) {
    a = (a + Math.imul(query[x] ?? 0, rows[y] ?? 0)) | 0;
    b = (b + Math.imul(query[x + 1] ?? 0, rows[y + 1] ?? 0)) | 0;
    c = (c + Math.imul(query[x + 2] ?? 0, rows[y + 2] ?? 0)) | 0;
    d = (d + Math.imul(query[x + 3] ?? 0, rows[y + 3] ?? 0)) | 0;
  }
  return (a + b + c + d) | 0;
}

function addFour(a: number, b: number, c: number, d: number): number {
  return Math.fround(Math.fround(a + b) + Math.fround(c + d));
}

/** The score of one row. The sixteen sums are separate variables because an array would be slower. */
function scoreOf(n: Float32Array, query: number, row: number, stride: number): number {
  let [a, b, c, d, e, f, g, h] = [0, 0, 0, 0, 0, 0, 0, 0];
  let [i, j, k, l, m, o, p, q] = [0, 0, 0, 0, 0, 0, 0, 0];
  for (let x = query, y = row; x < query + stride; x += KERNEL_LANES, y += KERNEL_LANES) {
    a = Math.fround(a + Math.fround((n[x] ?? 0) * (n[y] ?? 0)));
    b = Math.fround(b + Math.fround((n[x + 1] ?? 0) * (n[y + 1] ?? 0)));
    c = Math.fround(c + Math.fround((n[x + 2] ?? 0) * (n[y + 2] ?? 0)));
    d = Math.fround(d + Math.fround((n[x + 3] ?? 0) * (n[y + 3] ?? 0)));
    e = Math.fround(e + Math.fround((n[x + 4] ?? 0) * (n[y + 4] ?? 0)));
    f = Math.fround(f + Math.fround((n[x + 5] ?? 0) * (n[y + 5] ?? 0)));
    g = Math.fround(g + Math.fround((n[x + 6] ?? 0) * (n[y + 6] ?? 0)));
    h = Math.fround(h + Math.fround((n[x + 7] ?? 0) * (n[y + 7] ?? 0)));
    i = Math.fround(i + Math.fround((n[x + 8] ?? 0) * (n[y + 8] ?? 0)));
    j = Math.fround(j + Math.fround((n[x + 9] ?? 0) * (n[y + 9] ?? 0)));
    k = Math.fround(k + Math.fround((n[x + 10] ?? 0) * (n[y + 10] ?? 0)));
    l = Math.fround(l + Math.fround((n[x + 11] ?? 0) * (n[y + 11] ?? 0)));
    m = Math.fround(m + Math.fround((n[x + 12] ?? 0) * (n[y + 12] ?? 0)));
    o = Math.fround(o + Math.fround((n[x + 13] ?? 0) * (n[y + 13] ?? 0)));
    p = Math.fround(p + Math.fround((n[x + 14] ?? 0) * (n[y + 14] ?? 0)));
    q = Math.fround(q + Math.fround((n[x + 15] ?? 0) * (n[y + 15] ?? 0)));
  }
  return addFour(addFour(a, e, i, m), addFour(b, f, j, o), addFour(c, g, k, p), addFour(d, h, l, q));
}

/** A kernel in JavaScript, which runs in every engine. */
export function scalarKernel(): Kernel {
  return new ScalarKernel();
}

/** The function that makes kernels in this thread. */
let kernelFactory: KernelFactory = scalarKernel;

export function installKernels(factory: KernelFactory): void {
  kernelFactory = factory;
}

/** A new kernel with its own memory, of the type that this thread uses. */
export function createKernel(): Kernel {
  return kernelFactory();
}
