/** Turns a user's vector file into a data set identified by a digest. */

import type { ImportedDataset } from "../../model/protocol/dataset.ts";
import { digestOfBytes, digestOfTable } from "../datasets/digests.ts";
import { readVectors } from "../readers/readVectors.ts";
import { formatReadProblem, type VectorReadOptions } from "../readers/vectorTable.ts";
import { baseName, type DataFileOptions, type DataFileResult } from "./fileReading.ts";
import { pickParseOptions } from "./parseOptions.ts";
import { isSavedVectorFile, readSavedVectors } from "./savedVectors.ts";

/** The model versions whose rules for columns differ from today's, newest first. */
const LEGACY_MODELS = [6, 5, 4, 3] as const;

/** Reads a vector file. If the result does not match `expectedDigest` by a saved run, tries the legacy rules. */
export async function readDataFile(
  name: string,
  bytes: Uint8Array,
  { expectedDigest, ...parseOptions }: VectorReadOptions & DataFileOptions,
): Promise<DataFileResult> {
  if (isSavedVectorFile(bytes)) return readSavedVectors(name, bytes, parseOptions.onProgress);
  const currentResult = await readTable(name, bytes, parseOptions);
  if (expectedDigest === undefined || (currentResult.ok && currentResult.table.data.digest === expectedDigest))
    return currentResult;
  let result = currentResult;
  for (const model of LEGACY_MODELS) {
    const legacyResult = await readTable(name, bytes, { ...parseOptions, model });
    if (legacyResult.ok && legacyResult.table.data.digest === expectedDigest) return legacyResult;
    if (legacyResult.ok && !result.ok) result = legacyResult;
  }
  return result;
}

async function readTable(name: string, bytes: Uint8Array, parseOptions: VectorReadOptions): Promise<DataFileResult> {
  const readResult = await readVectors(name, bytes, parseOptions);
  if (!readResult.ok)
    return { ok: false, problem: { ...readResult.problem, message: formatReadProblem(readResult.problem) } };
  const { ids, texts, vectors: rawVectors, dimension, norms } = readResult.table;
  const vectors =
    rawVectors.buffer instanceof ArrayBuffer
      ? new Float32Array(rawVectors.buffer, rawVectors.byteOffset, rawVectors.length)
      : rawVectors.slice();
  const content = { ids, texts, vectors };
  const data: ImportedDataset = {
    file: baseName(name),
    bytes: bytes.length,
    digest: digestOfTable(content, dimension),
    fileDigest: digestOfBytes(bytes),
    rows: ids.length,
    dimension,
    ...pickParseOptions(parseOptions),
  };
  const { columnSummary, columns, notes, doubt, columnSamples } = readResult;
  return {
    ok: true,
    table: { data, ...content },
    norms,
    ...(columnSummary === undefined ? {} : { columnSummary }),
    ...(columns === undefined ? {} : { columns }),
    ...(notes === undefined ? {} : { notes }),
    ...(doubt === undefined ? {} : { doubt }),
    ...(columnSamples === undefined ? {} : { columnSamples }),
  };
}
