/** Selects a reader by the file's signature, or by its extension for formats that have none. */

import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";
import { removeControlCharacters } from "../formats/controlCharacters.ts";
import { arrowSheet } from "./arrow.ts";
import { readBin, readVecs } from "./benchmarkFormats.ts";
import { decodeLatin1, hasSignature, textStart } from "./bytes.ts";
import { isBinary, toUtf8 } from "./encoding.ts";
import { fileExtension, MARKDOWN_EXTENSION } from "./fileExtension.ts";
import { GZIP_SIGNATURE, unpackGzip } from "./gzip.ts";
import { readNpy } from "./npy.ts";
import { readNpzSheets } from "./npz.ts";
import { parquetSheet } from "./parquet.ts";
import type { Sheet } from "./sheet.ts";
import { readSqlDumpSheets } from "./sqlDump.ts";
import { CHROMA_ADVICE, detectUnsupportedFormat } from "./unsupportedFormats.ts";
import {
  firstErrorLine,
  type ReadProblem,
  type ReadResult,
  type ReadTable,
  rejectFile,
  VectorFileError,
  type VectorReadOptions,
} from "./vectorTable.ts";

type Sheets = readonly Sheet[];

/** The steps in which reading vectors differs from reading texts. */
export interface ContentReader<Result> {
  readonly kind: "vectors" | "texts";
  /** Finds the tables in UTF-8 text. `extension` is the file's extension. */
  findSheets(text: Uint8Array, extension: string, choices: VectorReadOptions): Sheets | Promise<Sheets>;
  readSheets(sheets: readonly Sheet[], choices: VectorReadOptions): Promise<Result>;
  /** Handles a format that has no sheets. */
  readMatrix(readTable: () => ReadTable | Promise<ReadTable>): Promise<Result>;
}

type Reader = <Result>(
  bytes: Uint8Array,
  choices: VectorReadOptions,
  content: ContentReader<Result>,
) => Promise<Result>;

function wrapMatrixReader(
  readTable: (bytes: Uint8Array, choices: VectorReadOptions) => ReadTable | Promise<ReadTable>,
): Reader {
  return (bytes, choices, content) => content.readMatrix(() => readTable(bytes, choices));
}

/** Wraps a reader that uses a library: an error of the library becomes a refusal of the file. */
function wrapLibraryReader(sheetOf: (bytes: Uint8Array) => Promise<Sheet>): Reader {
  return async (bytes, choices, content) => {
    try {
      return await content.readSheets([await sheetOf(bytes)], choices);
    } catch (error) {
      if (error instanceof VectorFileError) throw error;
      return rejectFile(`The file of ${bytes.length} bytes is truncated or damaged (${firstErrorLine(error)}).`);
    }
  };
}

const READERS_BY_SIGNATURE: readonly (readonly [signature: string, read: Reader])[] = [
  ["\x93NUMPY", wrapMatrixReader(readNpy)],
  ["PK\x03\x04", async (bytes, choices, content) => content.readSheets(await readNpzSheets(bytes, choices), choices)],
  ["PAR1\x15", wrapLibraryReader(parquetSheet)],
  ["ARROW1", wrapLibraryReader(arrowSheet)],
  ["\xff\xff\xff\xff", wrapLibraryReader(arrowSheet)],
];

/**
 * Formats that start with a count and have no signature. Also covers old Arrow streams and files with a damaged
 * signature.
 */
const READERS_BY_EXTENSION = new Map<string, Reader>([
  ["fvecs", wrapMatrixReader((...file) => readVecs("f4", ...file))],
  ["bvecs", wrapMatrixReader((...file) => readVecs("u1", ...file))],
  ["fbin", wrapMatrixReader((...file) => readBin("f4", ...file))],
  ["f16bin", wrapMatrixReader((...file) => readBin("f2", ...file))],
  ["u8bin", wrapMatrixReader((...file) => readBin("u1", ...file))],
  ["i8bin", wrapMatrixReader((...file) => readBin("i1", ...file))],
  ["parquet", wrapLibraryReader(parquetSheet)],
  ...["arrow", "feather", "ipc"].map((extension) => [extension, wrapLibraryReader(arrowSheet)] as const),
]);

/** The beginning of a text file without leading comments, so that the JSON parser is the one to report them. */
export function readBeginning(text: Uint8Array): string {
  return decodeLatin1(text.subarray(textStart(text), 1 << 16)).replace(/^(?:\s|\/\/.*\n)+/, "");
}

const EXPORT_ADVICE = "export it as CSV, JSON, an SQL dump, NumPy, Parquet, Arrow, .fvecs or .fbin";
const BINARY_PROBLEM = `The file is binary, in a format that cannot be read: ${EXPORT_ADVICE}. If it is text, save it as UTF-8.`;

function adviseOnFormat(format: string): string {
  if (format.includes("RTF")) return "save it as plain text.";
  if (format.includes("```")) return "remove those lines, or give a document the extension .md.";
  return format.includes("SQLite") ? `${EXPORT_ADVICE}. ${CHROMA_ADVICE}` : `${EXPORT_ADVICE}.`;
}

/** Lines such as "Q: When?" look like YAML, and Markdown may begin with HTML or with a block of code. */
function mayBeProse(format: string, extension: string): boolean {
  if (MARKDOWN_EXTENSION.test(extension)) return /YAML|web page|Markdown/.test(format);
  return format === "YAML" && extension === "txt";
}

/** A dump of MySQL holds binary values as they are. Any other file that is not text is refused with `problem`. */
function readDumpWithBytes(bytes: Uint8Array, problem: ReadProblem): Sheets {
  return readSqlDumpSheets(bytes) ?? rejectFile(problem.message, problem);
}

async function readTextFile<Result>(
  bytes: Uint8Array,
  extension: string,
  choices: VectorReadOptions,
  content: ContentReader<Result>,
): Promise<Result> {
  try {
    const decoded = toUtf8(bytes, choices);
    const sheets = decoded.ok
      ? await content.findSheets(decoded.text, extension, choices)
      : readDumpWithBytes(bytes, decoded.problem);
    return await content.readSheets(sheets, choices);
  } catch (error) {
    // A byte order mark overrules the user's choice of an encoding, so there is no use in asking for one.
    const markedEncoding = getBOMEncoding(bytes)?.toUpperCase();
    if (markedEncoding === undefined || !(error instanceof VectorFileError && error.problem.wantsEncoding)) throw error;
    rejectFile(`The file is marked as ${markedEncoding} text, but has invalid characters: save it again as UTF-8.`);
  }
}

async function read<Result>(
  name: string,
  bytes: Uint8Array,
  choices: VectorReadOptions,
  content: ContentReader<Result>,
): Promise<Result> {
  if (bytes.length === 0) rejectFile("The file is empty: it ends at byte 0.");
  const extension = fileExtension(name.replace(/\.gz$/i, ""));
  const readerByExtension = READERS_BY_EXTENSION.get(extension);
  // A count has 0 as its fourth byte, and may begin like a signature by chance.
  if (readerByExtension !== undefined && !bytes[3] && !hasSignature(bytes, `${GZIP_SIGNATURE}\x08`))
    return readerByExtension(bytes, choices, content);
  if (hasSignature(bytes, GZIP_SIGNATURE)) return read(...unpackGzip(name, bytes), choices, content);
  const foreign = detectUnsupportedFormat(bytes);
  if (foreign !== undefined && !(content.kind === "texts" && mayBeProse(foreign, extension)))
    rejectFile(`The file is ${foreign}, which cannot be read: ${adviseOnFormat(foreign)}`);
  const [, readerBySignature] = READERS_BY_SIGNATURE.find(([signature]) => hasSignature(bytes, signature)) ?? [];
  if (readerBySignature !== undefined) return readerBySignature(bytes, choices, content);
  if (isBinary(bytes, choices.encoding, content.kind)) {
    if (readerByExtension !== undefined) return readerByExtension(bytes, choices, content);
    return content.readSheets(readDumpWithBytes(bytes, { message: BINARY_PROBLEM }), choices);
  }
  return readTextFile(bytes, extension, choices, content);
}

/** Reads a file of any format. The result is a problem if the file is refused. */
export async function readFileContent<Result extends object>(
  name: string,
  bytes: Uint8Array,
  choices: VectorReadOptions,
  content: ContentReader<Result>,
): Promise<ReadResult<Result>> {
  // In Node the bytes may be a Buffer. Its `slice` shares memory, while the `slice` of a Uint8Array copies.
  const plainBytes = new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  try {
    return { ok: true, ...(await read(name, plainBytes, choices, content)) };
  } catch (error) {
    if (!(error instanceof VectorFileError)) throw error;
    // A message may quote names from the file, which can contain line breaks and other control characters.
    const message = removeControlCharacters(error.problem.message);
    return { ok: false, problem: { ...error.problem, message } };
  }
}
