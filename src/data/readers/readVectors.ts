/** The entrance. The first bytes of a file say what it is; its name only helps where a format has no signature. */
import { arrowSheet } from "./arrow.ts";
import { isSigned, textByBytes, textStart } from "./bytes.ts";
import { dumpSheets } from "./dumps.ts";
import { asUtf8, isBinary } from "./encoding.ts";
import { endingOf } from "./endings.ts";
import { foreignFormat } from "./foreign.ts";
import { GZIP_SIGNATURE, unpackGzip } from "./gzip.ts";
import { jsonSheets } from "./jsonTables.ts";
import { readNpy } from "./npy.ts";
import { npzSheets } from "./npz.ts";
import { parquetSheet } from "./parquet.ts";
import { readSheets } from "./rows.ts";
import type { Sheet } from "./sheet.ts";
import { errorLine, type ReadChoices, type ReadResult, type ReadTable, Refusal, refuse } from "./table.ts";
import { textSheet } from "./textTable.ts";
import { readBin, readCounted } from "./vecs.ts";

type Read = (bytes: Uint8Array, choices: ReadChoices) => ReadTable | Promise<ReadTable>;

/** Wraps a reader that uses a library: an error of the library becomes a refusal of the file. */
function ofLibrary(sheetOf: (bytes: Uint8Array) => Promise<Sheet>): Read {
  return async (bytes, choices) => {
    try {
      return await readSheets([await sheetOf(bytes)], choices);
    } catch (error) {
      if (error instanceof Refusal) throw error;
      return refuse(`The file of ${bytes.length} bytes is truncated or damaged (${errorLine(error)}).`);
    }
  };
}

const BY_SIGNATURE: readonly (readonly [signature: string, read: Read])[] = [
  ["\x93NUMPY", readNpy],
  ["PK\x03\x04", (bytes, choices) => readSheets(npzSheets(bytes, choices), choices)],
  ["PAR1\x15", ofLibrary(parquetSheet)],
  ["ARROW1", ofLibrary(arrowSheet)],
  ["\xff\xff\xff\xff", ofLibrary(arrowSheet)],
];

/**
 * Formats that begin with a count, so that only the name tells them. Old streams of Arrow do too, and damaged files.
 */
const BY_ENDING = new Map<string, Read>([
  ["fvecs", (...file) => readCounted("f4", ...file)],
  ["bvecs", (...file) => readCounted("u1", ...file)],
  ["fbin", (...file) => readBin("f4", ...file)],
  ["f16bin", (...file) => readBin("f2", ...file)],
  ["u8bin", (...file) => readBin("u1", ...file)],
  ["i8bin", (...file) => readBin("i1", ...file)],
  ["parquet", ofLibrary(parquetSheet)],
  ...["arrow", "feather", "ipc"].map((ending) => [ending, ofLibrary(arrowSheet)] as const),
]);

/** Matches the beginning of JSON, or of a notation like it. The first word of word vectors may be a bracket too. */
const JSON_STARTS = [
  /^\{\s*(?:["'{}]|[A-Za-z_$]\w*:|$)/,
  /^\[\s*(?:[[{"']|array\(|np\.|Float\d+Array|[-\d.]+\s*,\s*["[])/,
  /^\[(?![^\],]*[\d.]\s+[-\d])[^\]]*(?:\]\s*(?:\n|$)|$)/,
];

function textSheets(text: Uint8Array, ending: string, choices: ReadChoices): readonly Sheet[] {
  // JSON has no comments, but the parser is the one to say so.
  const beginning = textByBytes(text.subarray(textStart(text), 1 << 16)).replace(/^(?:\s|\/\/.*\n)+/, "");
  const isJson = (/json/.test(ending) && /^[[{]/.test(beginning)) || JSON_STARTS.some((start) => start.test(beginning));
  if (isJson) return jsonSheets(text, choices, /^(?:jsonl|ndjson)/.test(ending));
  return dumpSheets(text) ?? [textSheet(text, choices)];
}

const READ_ARE = "tables of text, JSON, dumps of SQL, NumPy, Parquet, Arrow, .fvecs and .fbin can";

async function read(name: string, bytes: Uint8Array, choices: ReadChoices): Promise<ReadTable> {
  if (bytes.length === 0) refuse("The file is empty: it ends at byte 0.");
  const ending = endingOf(name.replace(/\.gz$/i, ""));
  const named = BY_ENDING.get(ending);
  // A count has 0 as its fourth byte, and may begin like a signature by chance.
  if (named !== undefined && !bytes[3] && !isSigned(bytes, `${GZIP_SIGNATURE}\x08`)) return named(bytes, choices);
  if (isSigned(bytes, GZIP_SIGNATURE)) return read(...unpackGzip(name, bytes), choices);
  const foreign = foreignFormat(bytes);
  if (foreign !== undefined) refuse(`The file is ${foreign}, which cannot be read: ${READ_ARE}.`);
  const [, signed] = BY_SIGNATURE.find(([signature]) => isSigned(bytes, signature)) ?? [];
  if (signed !== undefined) return signed(bytes, choices);
  if (!isBinary(bytes, choices)) return readSheets(textSheets(asUtf8(bytes, choices), ending, choices), choices);
  if (named !== undefined) return named(bytes, choices);
  // The texts in a dump of MySQL may be bytes.
  const sheets = dumpSheets(bytes) ?? refuse(`The file is binary, in a format that cannot be read: ${READ_ARE}.`);
  return readSheets(sheets, choices);
}

/** Reads the vectors of a file. The result is a problem if the file is refused. */
export async function readVectors(name: string, bytes: Uint8Array, choices: ReadChoices = {}): Promise<ReadResult> {
  // In Node the bytes may be a Buffer. Its `slice` shares memory, while the `slice` of a Uint8Array copies.
  const plain = new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  try {
    return { ok: true, ...(await read(name, plain, choices)) };
  } catch (error) {
    if (error instanceof Refusal) return { ok: false, problem: error.problem };
    throw error;
  }
}
