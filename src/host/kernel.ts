/**
 * The inner loop of a vector search (the kernel) in WebAssembly with SIMD. It gives the same bits as the kernel in
 * JavaScript, which is used where the engine lacks SIMD or the page's security policy forbids compiling.
 */
import { installKernels, type Kernel, type KernelFactory, scalarKernel } from "../model/vector/dotProductKernel.ts";
import { poolKernels } from "../model/vector/kernelPool.ts";
import { KERNEL_CODE } from "./kernelCode.ts";

const FLOAT_BYTES = Float32Array.BYTES_PER_ELEMENT;
const WASM_PAGE_BYTES = 65_536;
/** Padding after the vectors, because the kernel reads past their end. */
const READ_AHEAD_BYTES = 1_024;

/** Begins the console message about a slower search. The benchmarks count these messages. */
export const FALLBACK_NOTICE = "Vector search falls back to JavaScript";

type KernelFunction = (query: number, row: number, stride: number, count: number, results: number) => void;

class SimdKernel implements Kernel {
  readonly #memory: WebAssembly.Memory;
  readonly #score: KernelFunction;
  readonly #dots: KernelFunction;

  constructor(module: WebAssembly.Module) {
    const { memory, score, dots } = new WebAssembly.Instance(module).exports;
    if (!(memory instanceof WebAssembly.Memory) || typeof score !== "function" || typeof dots !== "function") {
      throw new TypeError("The kernel's module exports a memory and two functions.");
    }
    this.#memory = memory;
    this.#score = (...args) => void score(...args);
    this.#dots = (...args) => void dots(...args);
  }

  memory(length: number): Float32Array {
    const missing = Math.ceil(
      (length * FLOAT_BYTES + READ_AHEAD_BYTES - this.#memory.buffer.byteLength) / WASM_PAGE_BYTES,
    );
    // Growing the memory detaches existing views, so always return a new one.
    if (missing > 0) this.#memory.grow(missing);
    return new Float32Array(this.#memory.buffer);
  }

  score(query: number, rows: number, stride: number, count: number, scores: number): void {
    this.#score(query * FLOAT_BYTES, rows * FLOAT_BYTES, stride * FLOAT_BYTES, count, scores * FLOAT_BYTES);
  }

  dots(query: number, codes: number, stride: number, count: number, dots: number): void {
    this.#dots(query * FLOAT_BYTES, codes * FLOAT_BYTES, stride, count, dots * FLOAT_BYTES);
  }
}

function reportFallback(reason: string): void {
  console.warn(`${FALLBACK_NOTICE}: ${reason}`);
}

/** A kernel with SIMD, or one in JavaScript when the engine has no address space for another memory. */
function instantiateKernel(module: WebAssembly.Module): Kernel {
  try {
    return new SimdKernel(module);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    reportFallback(error.message);
    return scalarKernel();
  }
}

/** Returns a factory for SIMD kernels, or undefined if the module cannot be compiled. */
export function compileSimdKernel(): KernelFactory | undefined {
  const code = Uint8Array.from(atob(KERNEL_CODE), (character) => character.charCodeAt(0));
  if (typeof WebAssembly === "undefined" || !WebAssembly.validate(code)) return undefined;
  try {
    const module = new WebAssembly.Module(code);
    return poolKernels(() => instantiateKernel(module));
  } catch (error) {
    // A content security policy without 'wasm-unsafe-eval' forbids compiling.
    if (error instanceof WebAssembly.CompileError) return undefined;
    throw error;
  }
}

let fastestKernel: KernelFactory | undefined;

/** Lets the vector searches of this thread use SIMD where that is possible. */
export function installFastestKernel(): void {
  if (fastestKernel === undefined) {
    const simdKernel = compileSimdKernel();
    if (simdKernel === undefined) reportFallback("WebAssembly with SIMD is unavailable or forbidden.");
    fastestKernel = simdKernel ?? scalarKernel;
  }
  installKernels(fastestKernel);
}
