/** Hashes an HNSW graph, to check that every JavaScript engine and kernel builds the same one. */
import { createHash, feedUint32, type HashText, hashText } from "../../src/base/hash.ts";
import { rngStream } from "../../src/base/rng.ts";
import type { Kernel } from "../../src/model/vector/dotProductKernel.ts";
import { HnswGraph } from "../../src/model/vector/hnsw.ts";
import { createInsertionLog } from "../../src/model/vector/hnswInsertionLog.ts";
import { clusteredItems } from "./clusteredVectors.ts";

export const EXPECTED_GRAPH_FINGERPRINT: HashText = "3fae344034f0dd8e";

/** The links of a graph of 600 items in 40 dimensions, in order, as a hash. */
export function graphFingerprint(kernel: Kernel): HashText {
  const graph = new HnswGraph(kernel, 40, { m: 8, efConstruction: 48 });
  const { insertions } = createInsertionLog(clusteredItems(21, 40, 600), rngStream(4, 1));
  graph.syncWith(insertions, Number.POSITIVE_INFINITY);
  const hash = createHash();
  const layers = graph.layerSizes().length;
  for (let node = 0; node < graph.size; node += 1) {
    for (let layer = 0; layer < layers; layer += 1) {
      const links = graph.neighbours(node, layer);
      feedUint32(hash, links.length);
      for (const link of links) feedUint32(hash, link);
    }
  }
  return hashText(hash);
}
