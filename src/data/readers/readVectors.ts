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

function looksLikeJson(beginning: string, ending: string): boolean {
  return (/json/.test(ending) && /^[[{]/.test(beginning)) || JSON_STARTS.some((start) => start.test(beginning));
}

const VECTOR_READER: ContentReader<ReadTable> = {
  kind: "vectors",
  findSheets(text, ending, choices) {
    const beginning = readBeginning(text);
    const printed = choices.model === undefined ? printedArrayAsLines(text, beginning) : undefined;
    if (printed !== undefined) return [readTextSheet(printed, choices)];
    if (looksLikeJson(beginning, ending)) return readJsonSheets(text, choices, ending);
    return readSqlDumpSheets(text) ?? [readTextSheet(text, choices)];
  },
  readSheets,
  readMatrix: async (read) => read(),
};

/** Reads the vectors of a file. A refusal or a doubt also says whether the file has texts to embed instead. */
export async function readVectors(
  name: string,
  bytes: Uint8Array,
  choices: VectorReadOptions = {},
): Promise<ReadResult> {
  const read = await readFileContent(name, bytes, choices, VECTOR_READER);
  if ((read.ok && read.doubt === undefined) || choices.model !== undefined) return read;
  const texts = await surveyTexts(name, bytes, choices);
  if (!texts.ok) return read;
  if (!read.ok) return { ok: false, problem: { ...read.problem, hasTexts: true } };
  return read.doubt ? { ...read, doubt: { ...read.doubt, textColumn: texts.textColumn } } : read;
}
