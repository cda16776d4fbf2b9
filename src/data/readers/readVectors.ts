/**
 * Entry point for importing vector files. Selects a reader by the file's signature, or by its extension for formats
 * that have none.
 */

import { removeControlCharacters } from "../controlCharacters.ts";
import { arrowSheet } from "./arrow.ts";
import { readBin, readVecs } from "./benchmarkFormats.ts";
import { decodeLatin1, hasSignature, textStart } from "./bytes.ts";
import { asUtf8, isBinary } from "./encoding.ts";
import { fileExtension } from "./fileExtension.ts";
import { GZIP_SIGNATURE, unpackGzip } from "./gzip.ts";
import { readJsonSheets } from "./jsonTables.ts";
import { readNpy } from "./npy.ts";
import { readNpzSheets } from "./npz.ts";
import { parquetSheet } from "./parquet.ts";
import { printedArrayAsLines } from "./printedArray.ts";
import { readSheets } from "./readSheets.ts";
import type { Sheet } from "./sheet.ts";
import { readSqlDumpSheets } from "./sqlDump.ts";
import { readTextSheet } from "./textTable.ts";
import { detectUnsupportedFormat } from "./unsupportedFormats.ts";
import {
  firstErrorLine,
  type ReadResult,
  type ReadTable,
  rejectFile,
  VectorFileError,
  type VectorReadOptions,
} from "./vectorTable.ts";

type Read = (bytes: Uint8Array, choices: VectorReadOptions) => ReadTable | Promise<ReadTable>;

/** Wraps a reader that uses a library: an error of the library becomes a refusal of the file. */
function wrapLibraryReader(sheetOf: (bytes: Uint8Array) => Promise<Sheet>): Read {
  return async (bytes, choices) => {
    try {
      return await readSheets([await sheetOf(bytes)], choices);
    } catch (error) {
      if (error instanceof VectorFileError) throw error;
      return rejectFile(`The file of ${bytes.length} bytes is truncated or damaged (${firstErrorLine(error)}).`);
    }
  };
}

const READERS_BY_SIGNATURE: readonly (readonly [signature: string, read: Read])[] = [
  ["\x93NUMPY", readNpy],
  ["PK\x03\x04", (bytes, choices) => readSheets(readNpzSheets(bytes, choices), choices)],
  ["PAR1\x15", wrapLibraryReader(parquetSheet)],
  ["ARROW1", wrapLibraryReader(arrowSheet)],
  ["\xff\xff\xff\xff", wrapLibraryReader(arrowSheet)],
];

/**
 * Formats that start with a count and have no signature. Also covers old Arrow streams and files with a damaged
 * signature.
 */
const READERS_BY_EXTENSION = new Map<string, Read>([
  ["fvecs", (...file) => readVecs("f4", ...file)],
  ["bvecs", (...file) => readVecs("u1", ...file)],
  ["fbin", (...file) => readBin("f4", ...file)],
  ["f16bin", (...file) => readBin("f2", ...file)],
  ["u8bin", (...file) => readBin("u1", ...file)],
  ["i8bin", (...file) => readBin("i1", ...file)],
  ["parquet", wrapLibraryReader(parquetSheet)],
  ...["arrow", "feather", "ipc"].map((ending) => [ending, wrapLibraryReader(arrowSheet)] as const),
]);

/** Matches the beginning of JSON, or of a notation like it. The first word of word vectors may be a bracket too. */
const JSON_STARTS = [
  /^\{\s*(?:["'{}]|[A-Za-z_$]\w*:|$)/,
  /^\[\s*(?:[[{"']|array\(|np\.|Float\d+Array|[-\d.]+\s*,\s*["[])/,
  /^\[(?![^\],]*[\d.]\s+[-\d])[^\]]*(?:\]\s*(?:\n|$)|$)/,
];

function textSheets(text: Uint8Array, ending: string, choices: VectorReadOptions): readonly Sheet[] {
  // Skip leading comments when sniffing, so that the JSON parser is the one to report them.
  const beginning = decodeLatin1(text.subarray(textStart(text), 1 << 16)).replace(/^(?:\s|\/\/.*\n)+/, "");
  const isJson = (/json/.test(ending) && /^[[{]/.test(beginning)) || JSON_STARTS.some((start) => start.test(beginning));
  const printed = choices.model === undefined ? printedArrayAsLines(text, beginning) : undefined;
  if (printed !== undefined) return [readTextSheet(printed, choices)];
  if (isJson) return readJsonSheets(text, choices, /^(?:jsonl|ndjson)/.test(ending));
  return readSqlDumpSheets(text) ?? [readTextSheet(text, choices)];
}

const EXPORT_ADVICE = "export it as CSV, JSON, an SQL dump, NumPy, Parquet, Arrow, .fvecs or .fbin";

async function read(name: string, bytes: Uint8Array, choices: VectorReadOptions): Promise<ReadTable> {
  if (bytes.length === 0) rejectFile("The file is empty: it ends at byte 0.");
  const ending = fileExtension(name.replace(/\.gz$/i, ""));
  const named = READERS_BY_EXTENSION.get(ending);
  // A count has 0 as its fourth byte, and may begin like a signature by chance.
  if (named !== undefined && !bytes[3] && !hasSignature(bytes, `${GZIP_SIGNATURE}\x08`)) return named(bytes, choices);
  if (hasSignature(bytes, GZIP_SIGNATURE)) return read(...unpackGzip(name, bytes), choices);
  const foreign = detectUnsupportedFormat(bytes);
  if (foreign !== undefined) rejectFile(`The file is ${foreign}, which cannot be read: ${EXPORT_ADVICE}.`);
  const [, signed] = READERS_BY_SIGNATURE.find(([signature]) => hasSignature(bytes, signature)) ?? [];
  if (signed !== undefined) return signed(bytes, choices);
  if (!isBinary(bytes, choices)) return readSheets(textSheets(asUtf8(bytes, choices), ending, choices), choices);
  if (named !== undefined) return named(bytes, choices);
  // The texts in a dump of MySQL may be bytes.
  const sheets =
    readSqlDumpSheets(bytes) ?? rejectFile(`The file is binary, in a format that cannot be read: ${EXPORT_ADVICE}.`);
  return readSheets(sheets, choices);
}

/** Reads the vectors of a file. The result is a problem if the file is refused. */
export async function readVectors(
  name: string,
  bytes: Uint8Array,
  choices: VectorReadOptions = {},
): Promise<ReadResult> {
  // In Node the bytes may be a Buffer. Its `slice` shares memory, while the `slice` of a Uint8Array copies.
  const plain = new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  try {
    return { ok: true, ...(await read(name, plain, choices)) };
  } catch (error) {
    if (!(error instanceof VectorFileError)) throw error;
    // A message may quote names from the file, which can contain line breaks and other control characters.
    const message = removeControlCharacters(error.problem.message);
    return { ok: false, problem: { ...error.problem, message } };
  }
}
