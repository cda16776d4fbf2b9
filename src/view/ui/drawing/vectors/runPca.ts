/** Computes the map's PCA projection in a worker, falling back to short time slices on the main thread. */
import { computePcaPlane, type PcaPlane } from "../../../layout/search/pca.ts";
import { type OnProgress, type ProjectionTask, runWorkerTask, WorkerFailedError } from "./workerTask.ts";

/** How long the main thread works before yielding. */
const TIME_SLICE_MS = 12;
/** Limit of vectors from which the plane is computed. With more, a regular sample is used. */
const MAX_SAMPLE_VECTORS = 8_000;

/** Samples up to {@link MAX_SAMPLE_VECTORS} evenly spaced vectors into a new, transferable buffer. */
export function sampledRows(rows: Float32Array, dimension: number): Float32Array {
  const count = rows.length / dimension;
  if (count <= MAX_SAMPLE_VECTORS) return rows.slice();
  const step = Math.ceil(count / MAX_SAMPLE_VECTORS);
  const sample = new Float32Array(Math.ceil(count / step) * dimension);
  for (let row = 0, to = 0; row < count; row += step, to += dimension) {
    sample.set(rows.subarray(row * dimension, (row + 1) * dimension), to);
  }
  return sample;
}

async function runOnMainThread(
  { rows, dimension }: ProjectionTask,
  onProgress: OnProgress,
  end: AbortSignal,
): Promise<PcaPlane> {
  const work = computePcaPlane(rows, dimension);
  let step = work.next();
  let pausedAt = performance.now();
  while (step.done !== true) {
    if (performance.now() - pausedAt > TIME_SLICE_MS) {
      onProgress(step.value);
      await new Promise((resolve) => setTimeout(resolve));
      end.throwIfAborted();
      pausedAt = performance.now();
    }
    step = work.next();
  }
  return step.value;
}

/** Finds the plane on which the vectors in `rows` differ most. The promise is rejected when `end` is aborted. */
export async function runPca(
  rows: Float32Array,
  dimension: number,
  onProgress: OnProgress,
  end: AbortSignal,
): Promise<PcaPlane> {
  // The buffer is transferred to the worker, so the fallback needs its own copy.
  const createRequest = () => ({ rows: sampledRows(rows, dimension), dimension });
  const worker = new Worker(new URL("./planeWorker.ts", import.meta.url), { type: "module", name: "plane" });
  try {
    return await runWorkerTask<PcaPlane>(worker, createRequest(), onProgress, end);
  } catch (error) {
    if (!(error instanceof WorkerFailedError)) throw error;
    return await runOnMainThread(createRequest(), onProgress, end);
  }
}
