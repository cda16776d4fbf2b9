import type { ParseOptions } from "../../model/protocol/dataset.ts";

/** The import options without undefined fields, so that equal options serialise identically. */
export function pickParseOptions(source: ParseOptions): ParseOptions {
  const { idColumn, vectorColumns, separator, encoding, sample, leavesOutNonFinite } = source;
  const { textColumn, embedder, queryEmbedder } = source;
  return {
    ...(idColumn === undefined ? {} : { idColumn }),
    ...(vectorColumns === undefined ? {} : { vectorColumns }),
    ...(textColumn === undefined ? {} : { textColumn }),
    ...(embedder === undefined ? {} : { embedder }),
    ...(queryEmbedder === undefined ? {} : { queryEmbedder }),
    ...(separator === undefined ? {} : { separator }),
    ...(encoding === undefined ? {} : { encoding }),
    ...(sample === undefined ? {} : { sample }),
    ...(leavesOutNonFinite === undefined ? {} : { leavesOutNonFinite }),
  };
}
