/**
 * Lets small kernels share a memory. Every replica has a kernel, but Chromium grants a process only about 125
 * WebAssembly memories, and collects all garbage before it refuses another one.
 */
import { type Kernel, type KernelFactory, paddedLength } from "./dotProductKernel.ts";

/** The size of a shared memory, in numbers (4 MB). It never grows, because that would detach its users' views. */
const BLOCK_LENGTH = 1_048_576;
/** A kernel that needs more numbers gets a memory to itself. */
export const MAX_SHARED_LENGTH = BLOCK_LENGTH / 4;

/** A part of another kernel's memory. */
interface Region {
  readonly owner: Kernel;
  readonly start: number;
  readonly numbers: Float32Array;
}

/** Hands out each part of a block only once. The garbage collector frees a block with the last kernel that uses it. */
class RegionAllocator {
  readonly #create: KernelFactory;
  #freeRegion: Region | undefined;

  constructor(create: KernelFactory) {
    this.#create = create;
  }

  allocate(requestedLength: number): Region {
    const length = paddedLength(requestedLength);
    if (length > MAX_SHARED_LENGTH) return this.#createBlock(length);
    const freeRegion =
      this.#freeRegion && this.#freeRegion.numbers.length >= length
        ? this.#freeRegion
        : this.#createBlock(BLOCK_LENGTH);
    this.#freeRegion = {
      owner: freeRegion.owner,
      start: freeRegion.start + length,
      numbers: freeRegion.numbers.subarray(length),
    };
    return { ...freeRegion, numbers: freeRegion.numbers.subarray(0, length) };
  }

  #createBlock(length: number): Region {
    const owner = this.#create();
    return { owner, start: 0, numbers: owner.memory(length).subarray(0, length) };
  }
}

class PooledKernel implements Kernel {
  readonly #allocator: RegionAllocator;
  #region: Region;

  constructor(allocator: RegionAllocator) {
    this.#allocator = allocator;
    this.#region = allocator.allocate(0);
  }

  memory(length: number): Float32Array {
    const { owner, numbers } = this.#region;
    if (length <= numbers.length) return numbers;
    if (numbers.length > MAX_SHARED_LENGTH) {
      this.#region = { owner, start: 0, numbers: owner.memory(length) };
    } else {
      this.#region = this.#allocator.allocate(length);
      this.#region.numbers.set(numbers);
    }
    return this.#region.numbers;
  }

  score(query: number, rows: number, stride: number, count: number, scores: number): void {
    const { owner, start } = this.#region;
    owner.score(start + query, start + rows, stride, count, start + scores);
  }

  dots(query: number, codes: number, stride: number, count: number, dots: number): void {
    const { owner, start } = this.#region;
    owner.dots(start + query, start + codes, stride, count, start + dots);
  }
}

/** Makes kernels that behave as if `create` had made them, but calls `create` only once for many small kernels. */
export function poolKernels(create: KernelFactory): KernelFactory {
  const allocator = new RegionAllocator(create);
  return () => new PooledKernel(allocator);
}
