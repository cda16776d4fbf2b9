/**
 * The file that "Save with vectors" writes: JSON Lines with one item on each line. It has its own reader, because the
 * general ones trim texts and normalise vectors again, and either could change the digest.
 */
import { type EmbedderName, findTextEmbedder } from "../../model/protocol/dataset.ts";
import { digestOfBytes, digestOfTable } from "../datasets/digests.ts";
import type { LoadedTable } from "../datasets/loadedDatasets.ts";
import { tryNormalize } from "../embeddings/embedding.ts";
import { peekText } from "../formats/textDecoder.ts";
import { toUtf8 } from "../readers/encoding.ts";
import { MAX_DIMENSION, MAX_ROWS, rowsThatFit } from "../readers/vectorTable.ts";
import { EMBEDDERS, findEmbedderDimension } from "../texts/textEmbedder.ts";
import { baseName, type DataFileResult } from "./fileReading.ts";

/** The first field of each line. It also identifies the format. */
const EMBEDDER_FIELD = "replicascope_embedder";
const SIGNATURE = new RegExp(`^\\{\\s*"${EMBEDDER_FIELD}"`);
const SIGNATURE_BYTES = 64;

/** Nine digits are enough to identify every float32. */
const MIN_MANTISSA = 1e8;
const ROWS_PER_PART = 500;
/** Rounding to float32 changes a unit vector's length by less than this. */
const MAX_NORM_ERROR = 1e-6;
const LINE_FEED = 10;

/** Turns faq.csv into faq.vectors.jsonl. */
export function nameSavedFile(file: string): string {
  return `${baseName(file).replace(/(?:\.vectors)?\.[^.]+(?:\.gz)?$/i, "")}.vectors.jsonl`;
}

/** Writes an integer and an exponent, because integers print much faster than fractions. */
function formatFloat32(value: number): string {
  if (value === 0) return Object.is(value, -0) ? "-0.0" : "0";
  let [mantissa, exponent] = [value, 0];
  for (; Math.abs(mantissa) < MIN_MANTISSA; exponent += 1) mantissa *= 10;
  return `${Math.round(mantissa)}e-${exponent}`;
}

export function saveWithVectors({ data, ids, texts, vectors }: LoadedTable): { name: string; blob: Blob } {
  const formatRow = (row: number): string => {
    const fields = JSON.stringify({ [EMBEDDER_FIELD]: findTextEmbedder(data) ?? null, id: ids[row], text: texts[row] });
    const numbers = Array.from(vectors.subarray(row * data.dimension, (row + 1) * data.dimension), formatFloat32);
    return `${fields.slice(0, -1)},"embedding":[${numbers.join(",")}]}\n`;
  };
  const parts: Blob[] = [];
  for (let startRow = 0; startRow < ids.length; startRow += ROWS_PER_PART)
    parts.push(new Blob(ids.slice(startRow, startRow + ROWS_PER_PART).map((_, index) => formatRow(startRow + index))));
  return { name: nameSavedFile(data.file), blob: new Blob(parts, { type: "application/jsonl" }) };
}

export function isSavedVectorFile(bytes: Uint8Array): boolean {
  return SIGNATURE.test(peekText(bytes.subarray(0, SIGNATURE_BYTES)));
}

interface SavedRow {
  readonly embedder: EmbedderName | null;
  readonly id: string;
  readonly text: string;
  readonly vector: Float32Array;
  readonly norm: number;
}

/** Returns the row, or what is wrong with the line. */
function parseRow(line: string): SavedRow | string {
  let fields: Readonly<Record<string, unknown>>;
  try {
    fields = { ...JSON.parse(line) };
  } catch {
    return "is truncated or damaged";
  }
  const { [EMBEDDER_FIELD]: embedder, id, text, embedding } = fields;
  if (embedder !== null && embedder !== "minilm" && embedder !== "lexical") return "names no known embedder";
  if (typeof id !== "string" || id === "" || typeof text !== "string") return 'needs the strings "id" and "text"';
  if (!Array.isArray(embedding) || embedding.length > MAX_DIMENSION) return 'has no usable "embedding"';
  const values = new Float32Array(embedding.map((value) => (typeof value === "number" ? value : Number.NaN)));
  const norm = Math.sqrt(values.reduce((sum, value) => sum + value * value, 0));
  const vector = Math.abs(norm - 1) < MAX_NORM_ERROR ? values : tryNormalize(values);
  if (vector === undefined || !Number.isFinite(norm)) return 'has no usable "embedding"';
  return { embedder, id, text, vector, norm };
}

function findConflict(row: SavedRow, earlierRows: ReadonlyMap<string, SavedRow>): string | undefined {
  const [firstRow = row] = earlierRows.values();
  const { embedder, vector } = firstRow;
  const dimension = embedder === null ? vector.length : findEmbedderDimension(embedder, { dimension: vector.length });
  // Whatever could be embedded can be opened again, even if it has more numbers than a file of vectors may have.
  const maxRows = embedder === null ? rowsThatFit(dimension) : MAX_ROWS;
  if (row.embedder !== embedder) return "names another embedder than the first line";
  if (row.vector.length !== dimension) return `has ${row.vector.length} numbers instead of ${dimension}`;
  if (earlierRows.size >= maxRows) return `exceeds the limit of ${maxRows} rows`;
  return earlierRows.has(row.id) ? "repeats an earlier id" : undefined;
}

function parseRows(bytes: Uint8Array, onProgress?: (progress: number) => void): readonly SavedRow[] | string {
  const rows = new Map<string, SavedRow>();
  const decoder = new TextDecoder();
  for (let start = 0, lineNumber = 1; start < bytes.length; lineNumber += 1) {
    if (lineNumber % ROWS_PER_PART === 0) onProgress?.(start / bytes.length);
    const end = bytes.indexOf(LINE_FEED, start) + 1 || bytes.length;
    const line = decoder.decode(bytes.subarray(start, end));
    start = end;
    if (line.trim() === "") continue;
    const row = parseRow(line);
    if (typeof row === "string") return `Line ${lineNumber} ${row}`;
    const conflict = findConflict(row, rows);
    if (conflict !== undefined) return `Line ${lineNumber} ${conflict}`;
    rows.set(row.id, row);
  }
  return [...rows.values()];
}

/** Takes no import options, because those in a link describe the original file. */
export function readSavedVectors(
  name: string,
  bytes: Uint8Array,
  onProgress?: (progress: number) => void,
): DataFileResult {
  const decoded = toUtf8(bytes);
  const rows = decoded.ok ? parseRows(decoded.text, onProgress) : "The file is not UTF-8 text";
  if (typeof rows === "string")
    return { ok: false, problem: { message: `${rows}: save the file with vectors again.` } };
  const dimension = rows[0]?.vector.length ?? 0;
  const queryEmbedder = rows[0]?.embedder ?? undefined;
  const vectors = new Float32Array(rows.length * dimension);
  for (const [index, { vector }] of rows.entries()) vectors.set(vector, index * dimension);
  const content = { ids: rows.map(({ id }) => id), texts: rows.map(({ text }) => text), vectors };
  const data = {
    file: baseName(name),
    bytes: bytes.length,
    digest: digestOfTable(content, dimension),
    fileDigest: digestOfBytes(bytes),
    rows: rows.length,
    dimension,
    ...(queryEmbedder === undefined ? {} : { queryEmbedder }),
  };
  const origin = queryEmbedder === undefined ? "" : ` from ${EMBEDDERS[queryEmbedder].label}`;
  return {
    ok: true,
    table: { data, ...content },
    norms: Float64Array.from(rows, ({ norm }) => norm),
    columnSummary: `The file was saved with vectors${origin}, so all its rows are read as they are.`,
  };
}
