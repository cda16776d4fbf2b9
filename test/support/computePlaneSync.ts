/** Computes the embedding map's projection plane in one call, instead of incrementally. */
import { computePcaPlane, type PcaPlane } from "../../src/view/layout/search/pca.ts";

export function computePlaneSync(rows: Float32Array, dimension: number): PcaPlane {
  const work = computePcaPlane(rows, dimension);
  let step = work.next();
  while (step.done !== true) step = work.next();
  return step.value;
}
