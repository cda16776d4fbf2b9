/** Entry point for importing vector files. */
import { type ContentReader, readBeginning, readFileContent } from "./fileFormats.ts";
import { readJsonSheets } from "./jsonTables.ts";
import { printedArrayAsLines } from "./printedArray.ts";
import { readSheets } from "./readSheets.ts";
import { surveyTexts } from "./readTexts.ts";
import { readSqlDumpSheets } from "./sqlDump.ts";
import { readTextSheet } from "./textTable.ts";
import type { ReadResult, ReadTable, VectorReadOptions } from "./vectorTable.ts";

/** Matches the beginning of JSON, or of a notation like it. The first word of word vectors may be a bracket too. */
const JSON_STARTS = [
  /^\{\s*(?:["'{}]|[A-Za-z_$]\w*:|$)/,
  /^\[\s*(?:[[{"']|array\(|np\.|Float\d+Array|[-\d.]+\s*,\s*["[])/,
  /^\[(?![^\],]*[\d.]\s+[-\d])[^\]]*(?:\]\s*(?:\n|$)|$)/,
];

function looksLikeJson(prefix: string, extension: string): boolean {
  return (/json/.test(extension) && /^[[{]/.test(prefix)) || JSON_STARTS.some((start) => start.test(prefix));
}

const VECTOR_READER: ContentReader<ReadTable> = {
  kind: "vectors",
  findSheets(text, extension, choices) {
    const prefix = readBeginning(text);
    const convertedArray = choices.model === undefined ? printedArrayAsLines(text, prefix) : undefined;
    if (convertedArray !== undefined) return [readTextSheet(convertedArray, choices)];
    if (looksLikeJson(prefix, extension)) return readJsonSheets(text, choices, extension);
    return readSqlDumpSheets(text) ?? [readTextSheet(text, choices)];
  },
  readSheets,
  readMatrix: async (readTable) => readTable(),
};

/** Reads the vectors of a file. A refusal or a doubt also says whether the file has texts to embed instead. */
export async function readVectors(
  name: string,
  bytes: Uint8Array,
  choices: VectorReadOptions = {},
): Promise<ReadResult> {
  const result = await readFileContent(name, bytes, choices, VECTOR_READER);
  if ((result.ok && result.doubt === undefined) || choices.model !== undefined) return result;
  const texts = await surveyTexts(name, bytes, choices);
  if (!texts.ok) return result;
  if (!result.ok) return { ok: false, problem: { ...result.problem, hasTexts: true } };
  return result.doubt ? { ...result, doubt: { ...result.doubt, textColumn: texts.textColumn } } : result;
}
