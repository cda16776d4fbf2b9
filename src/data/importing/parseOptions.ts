import type { ParseOptions, RequiredDataset } from "../../model/protocol/dataset.ts";

/** The import options without undefined fields, so that equal options serialise identically. */
export function pickParseOptions(source: ParseOptions): ParseOptions {
  const { idColumn, vectorColumns, separator, encoding, sample, leavesOutNonFinite } = source;
  const { textColumn, embedder, queryEmbedder, textVersion } = source;
  return {
    ...(idColumn === undefined ? {} : { idColumn }),
    ...(vectorColumns === undefined ? {} : { vectorColumns }),
    ...(textColumn === undefined ? {} : { textColumn }),
    ...(embedder === undefined ? {} : { embedder }),
    ...(queryEmbedder === undefined ? {} : { queryEmbedder }),
    ...(textVersion === undefined ? {} : { textVersion }),
    ...(separator === undefined ? {} : { separator }),
    ...(encoding === undefined ? {} : { encoding }),
    ...(sample === undefined ? {} : { sample }),
    ...(leavesOutNonFinite === undefined ? {} : { leavesOutNonFinite }),
  };
}

/** The options that read a run's file again as the run did. Release 0.8.0 wrote a digest, but no `textVersion`. */
export function restoreParseOptions(required: RequiredDataset): ParseOptions {
  const isReleasedRun = required.embedder !== undefined && required.digest !== undefined;
  return pickParseOptions({ ...required, textVersion: required.textVersion ?? (isReleasedRun ? 1 : undefined) });
}
