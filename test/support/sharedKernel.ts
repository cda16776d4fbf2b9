// The files of one worker share what they import, so a command tried in one of them would leave all others its WebAssembly kernels. Each
// of those reserves gigabytes of addresses; hundreds of short-lived ones make the engine collect its whole heap again and again. So each
// search gets a memory in plain script, and one WebAssembly kernel computes the long scans of all of them.

import { simdKernels } from "../../src/host/kernel.ts";
import { type Kernel, scalarKernel } from "../../src/model/vector/kernel.ts";

/** For fewer numbers than these the copy costs more than it saves. */
const WORTH_A_COPY = 256;

const shared = (simdKernels() ?? scalarKernel)();
/** The part of its memory that has been asked for: the kernel reads ahead, into the rest. */
let lent: Float32Array = new Float32Array(0);

export function borrowingKernel(): Kernel {
  const own = scalarKernel();
  const score: Kernel["score"] = (query, rows, stride, count, scores) => {
    const length = stride * count;
    if (length < WORTH_A_COPY) return own.score(query, rows, stride, count, scores);
    const numbers = own.memory(0);
    const results = stride + length;
    if (lent.length < results + count) lent = shared.memory(results + count).subarray(0, results + count);
    lent.set(numbers.subarray(query, query + stride));
    lent.set(numbers.subarray(rows, rows + length), stride);
    shared.score(0, stride, stride, count, results);
    numbers.set(lent.subarray(results, results + count), scores);
  };
  return { memory: (length) => own.memory(length), score, dots: (...places) => own.dots(...places) };
}
