/** Reads a user's file as vectors, or as texts that still have to be embedded. */

import { digestOfBytes } from "../datasets/digests.ts";
import { readTexts, surveyTexts } from "../readers/readTexts.ts";
import type { VectorReadOptions } from "../readers/vectorTable.ts";
import { findEmbedderDimension, hasWords } from "../texts/textEmbedder.ts";
import { CURRENT_TEXT_VERSION, toTextFile } from "../texts/textFile.ts";
import { readDataFile } from "./dataFile.ts";
import { baseName, type DataFileOptions, type ImportResult } from "./fileReading.ts";
import { pickParseOptions } from "./parseOptions.ts";
import { isSavedVectorFile, readSavedVectors } from "./savedVectors.ts";

type ImportOptions = VectorReadOptions & DataFileOptions;

/** Undefined if the options leave it to the file's content. */
function findRequestedContent(options: ImportOptions): DataFileOptions["content"] {
  const { content, embedder, vectorColumns, queryEmbedder, expectedDigest, textColumn } = options;
  if (content !== undefined) return content;
  if (embedder !== undefined) return "texts";
  if ((vectorColumns ?? queryEmbedder ?? expectedDigest) !== undefined) return "vectors";
  return textColumn === undefined ? undefined : "texts";
}

async function readTextFile(name: string, bytes: Uint8Array, options: ImportOptions): Promise<ImportResult> {
  const { idColumn, separator, encoding, queries, onProgress, textVersion = CURRENT_TEXT_VERSION } = options;
  const parseOptions = { idColumn, separator, encoding, textVersion, sample: queries ? undefined : options.sample };
  const readResult = await readTexts(name, bytes, {
    ...parseOptions,
    textColumn: options.textColumn,
    queries,
    onProgress,
  });
  if (!readResult.ok) return readResult;
  const { ok, textColumn, ...table } = readResult;
  const file = { file: baseName(name), bytes: bytes.length, fileDigest: digestOfBytes(bytes) };
  return { ok, textFile: { ...table, source: { ...file, ...pickParseOptions({ ...parseOptions, textColumn }) } } };
}

/** A file that was saved with vectors keeps them, unless the options ask for its texts or for another embedder. */
function readSavedFile(
  name: string,
  bytes: Uint8Array,
  { content, embedder, textVersion, onProgress }: ImportOptions,
): ImportResult {
  const readResult = readSavedVectors(name, bytes, onProgress);
  if (!readResult.ok || content === "vectors") return readResult;
  const { data } = readResult.table;
  const isOther =
    embedder !== undefined &&
    (embedder !== data.queryEmbedder ||
      (textVersion !== undefined && findEmbedderDimension(embedder, { textVersion }) !== data.dimension));
  if (!isOther && content !== "texts") return readResult;
  const empty = readResult.table.texts.findIndex((text) => !hasWords(text));
  if (empty >= 0) return { ok: false, problem: { message: `Row ${empty + 1} has no text to embed: remove that row.` } };
  return { ok: true, textFile: toTextFile({ ...readResult.table, data: { ...data, textVersion } }) };
}

/** Unless the options decide, a file with an embedding is read as vectors. If the embedding is damaged, it is refused. */
export async function readImportFile(name: string, bytes: Uint8Array, options: ImportOptions): Promise<ImportResult> {
  if (isSavedVectorFile(bytes)) return readSavedFile(name, bytes, options);
  const content = findRequestedContent(options);
  if (content === "texts") return readTextFile(name, bytes, options);
  const vectors = await readDataFile(name, bytes, { ...options, embedder: undefined });
  if (content === "vectors" || !(vectors.ok ? vectors.doubt : vectors.problem.hasTexts)) return vectors;
  const survey = await surveyTexts(name, bytes, options);
  return survey.ok && !survey.hasEmbedding ? readTextFile(name, bytes, options) : vectors;
}
