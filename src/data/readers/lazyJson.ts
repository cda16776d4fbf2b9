/**
 * Parses JSON and JSON Lines lazily, so that a large file is never materialised at once. Objects become Maps in file
 * order. Numbers that might not round-trip stay strings, so that ids keep every digit.
 */
import { BACKSLASH, decodeUtf8, LINE_FEED, type Span, skipSpace, textStart } from "./bytes.ts";
import { quoteCell } from "./cellParsing.ts";
import { scanRecords } from "./delimitedRecords.ts";
import { formatRowLocation, rejectFile, VectorFileError } from "./vectorTable.ts";

const [BLANK, QUOTE, COMMA, COLON] = [32, 34, 44, 58];
const [OPEN_LIST, CLOSE_LIST, OPEN_OBJECT, CLOSE_OBJECT] = [91, 93, 123, 125];

/**
 * Number of parts of a list or object that are parsed at once. Later lists and objects are parsed when they are needed.
 */
const EAGER_ELEMENT_COUNT = 128;
const MAX_DEPTH = 200;
/** The most members that a map of JavaScript can have. */
const MAX_OBJECT_MEMBERS = 1 << 24;

/** Matches a number. Python also writes NaN and Infinity. */
const NUMBER_PATTERN = /^(?:-?(?:(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?|Infinity)|NaN)$/;
/** Matches the words and numbers that JavaScript holds as they are written. */
const EXACT_VALUE_PATTERN = /^(?:0|-?[1-9]\d{0,14}|true|false|null)$/;
/** Syntaxes that users mistake for JSON, recognised by the text at which parsing fails. */
const NOTATIONS: readonly (readonly [RegExp, string])[] = [
  [
    /^(?:[A-Za-z_$]\w*:\s|Float\d+Array|\.{3} \d+ more)/,
    "it uses JavaScript syntax. Export the data with JSON.stringify",
  ],
  [
    /^(?:'|None|True|False|array|np\.|-?[\d.]+[ \]])/,
    "it uses Python syntax. Export the data with json.dump or numpy.save",
  ],
];

/** Changes an object of `length` bytes when it has been parsed. */
export type JsonReviver = (object: Map<string, unknown>, length: number) => unknown;

function opens(byte: number | undefined): boolean {
  return byte === OPEN_LIST || byte === OPEN_OBJECT;
}

function endsWord(byte = BLANK): boolean {
  return byte <= BLANK || byte === COMMA || byte === CLOSE_LIST || byte === CLOSE_OBJECT;
}

/** The position after the string that begins at `offset`; beyond the end of the bytes if it is not closed. */
function stringEnd(bytes: Uint8Array, offset: number): number {
  offset += 1;
  while (offset < bytes.length && bytes[offset] !== QUOTE) offset += bytes[offset] === BACKSLASH ? 2 : 1;
  return offset + 1;
}

/** The position after the list or object that begins at `offset`, found by its brackets alone. */
function nestedEnd(bytes: Uint8Array, offset: number): number {
  for (let depth = 0; offset < bytes.length; offset += 1) {
    const byte = bytes[offset] ?? 0;
    // Nearly all bytes of a file belong to numbers, so this test comes first.
    if (byte < OPEN_LIST && byte !== QUOTE) continue;
    if (byte === QUOTE) offset = stringEnd(bytes, offset) - 1;
    else if (opens(byte)) depth += 1;
    else if (byte === CLOSE_LIST || byte === CLOSE_OBJECT) depth -= 1;
    if (depth === 0) return offset + 1;
  }
  return bytes.length;
}

/** Returns undefined if JSON.parse fails. The caller then diagnoses or parses the text itself. */
function tryNativeParse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Refuses a piece that stops being JSON at byte `offset`. `row` names the piece if it is a line. */
function refuseAt(file: Uint8Array, { end }: Span, offset: number, row: string | undefined): never {
  if (offset >= file.length && row !== undefined) rejectFile(`${row} ends in the middle: the file is truncated.`);
  if (offset >= file.length) rejectFile(`The file ends at byte ${offset}: it is truncated.`);
  if (offset >= end) rejectFile(`${row ?? "A part of the file"} is not complete JSON: it ends at byte ${offset}.`);
  const excerpt = new TextDecoder().decode(file.subarray(offset, Math.min(end, offset + 20)));
  const problem = NOTATIONS.find(([pattern]) => pattern.test(excerpt))?.[1] ?? `${quoteCell(excerpt)} is unexpected`;
  const line = file.subarray(0, offset).reduce((count, byte) => count + Number(byte === LINE_FEED), 1);
  rejectFile(`${row ?? "The file"} is not JSON at byte ${offset} (line ${line}), where ${problem}.`);
}

/**
 * Parses the first value in `piece` and returns it with the offset after it. Without `revive`, validates everything
 * eagerly and discards the result.
 */
function parsePiece(
  file: Uint8Array,
  piece: Span,
  revive?: JsonReviver,
  row?: string,
): { value: unknown; next: number } {
  const bytes = file.subarray(0, piece.end);
  let offset = skipSpace(bytes, piece.start);
  const fault = (faultOffset = offset) => refuseAt(file, piece, faultOffset, row);

  /** Moves to the first byte from `end` on that is no white space, and returns `value`. */
  function consumeUntil<Value>(end: number, value: Value): Value {
    offset = skipSpace(bytes, end);
    return value;
  }
  const consumeByte = (byte: number) => bytes[offset] === byte && consumeUntil(offset + 1, true);

  function string(): string {
    const end = bytes[offset] === QUOTE ? stringEnd(bytes, offset) : fault();
    if (end > bytes.length) fault(bytes.length);
    const text = decodeUtf8(bytes, { start: offset + 1, end: end - 1 });
    const value = text.includes("\\") ? tryNativeParse(`"${text}"`) : text;
    return typeof value === "string" ? consumeUntil(end, value) : fault();
  }

  function word(): unknown {
    let [end, text] = [offset, ""];
    for (; !endsWord(bytes[end]); end += 1) text += String.fromCharCode(bytes[end] ?? 0);
    if (EXACT_VALUE_PATTERN.test(text)) return consumeUntil(end, JSON.parse(text));
    return NUMBER_PATTERN.test(text) ? consumeUntil(end, text) : fault(end === bytes.length ? end : offset);
  }

  /** A list of numbers, which the engine parses much faster; undefined for other lists, and those that may be ids. */
  function numbers(): unknown {
    if (!/[-\d]/.test(String.fromCharCode(bytes[skipSpace(bytes, offset + 1)] ?? 0))) return undefined;
    const end = bytes.indexOf(CLOSE_LIST, offset) + 1;
    const text = decodeUtf8(bytes, { start: offset, end });
    const list = text.includes('"') ? undefined : tryNativeParse(text);
    if (!Array.isArray(list) || list.some((value) => Math.abs(value) > Number.MAX_SAFE_INTEGER)) return undefined;
    return /^\[\s*\d+\.0+\s*,/.test(text) && list.every(Number.isInteger) ? undefined : consumeUntil(end, list);
  }

  /** The next part of a list or object that has `count` parts so far, or a function that parses it. */
  function part(count: number, depth: number): unknown {
    if (count < EAGER_ELEMENT_COUNT || !opens(bytes[offset])) return value(depth + 1);
    const later = { start: offset, end: nestedEnd(bytes, offset) };
    return consumeUntil(later.end, () => parsePiece(file, later, revive, row).value);
  }

  function parseNested(close: number, depth: number): unknown {
    const [list, object, start]: [unknown[], Map<string, unknown>, number] = [[], new Map(), offset];
    consumeUntil(offset + 1, undefined);
    for (let isFirst = true; !consumeByte(close); isFirst = false) {
      if (!isFirst && !consumeByte(COMMA)) fault();
      const key = close === CLOSE_OBJECT ? string() : undefined;
      const element = key === undefined || consumeByte(COLON) ? part(list.length + object.size, depth) : fault();
      if (object.size === MAX_OBJECT_MEMBERS)
        rejectFile(`The object at byte ${start} has more than ${MAX_OBJECT_MEMBERS} members.`);
      if (revive === undefined) continue;
      if (key === undefined) list.push(element);
      else object.set(key, element);
    }
    return close === CLOSE_LIST ? list : revive?.(object, offset - start);
  }

  function value(depth: number): unknown {
    if (depth > MAX_DEPTH) rejectFile(`No vectors were found: the file is nested deeper than ${MAX_DEPTH} levels.`);
    if (bytes[offset] === OPEN_LIST) return numbers() ?? parseNested(CLOSE_LIST, depth);
    if (bytes[offset] === OPEN_OBJECT) return parseNested(CLOSE_OBJECT, depth);
    return bytes[offset] === QUOTE ? string() : word();
  }

  const parsed = value(0);
  return row !== undefined && offset < bytes.length ? fault() : { value: parsed, next: offset };
}

/** The value of a file. If it has several, they are a list, and `lines` has the line of each. */
export interface JsonFile {
  readonly value: unknown;
  readonly lines?: readonly number[];
}

/** The values of a file that has one in each line. */
function linesOf(bytes: Uint8Array, revive: JsonReviver): JsonFile {
  const [starts, ends, lines]: [number[], number[], number[]] = [[], [], []];
  for (const { start, end, line } of scanRecords(bytes)) {
    starts.push(start);
    ends.push(end);
    lines.push(line);
  }
  const parse = (key: string) => {
    const [start = 0, end = 0, line] = [starts, ends, lines].map((perRow) => perRow[Number(key)]);
    const row = `${formatRowLocation(Number(key) + 1, line)}, which begins at byte ${start},`;
    return parsePiece(bytes, { start, end }, revive, row).value;
  };
  return { value: lines.map(() => parse), lines };
}

/** Parses a file. `mayHaveLines` only decides how damage in the first value is reported. */
export function parseJson(bytes: Uint8Array, revive: JsonReviver, mayHaveLines: boolean): JsonFile {
  const wholeFile = { start: skipSpace(bytes, textStart(bytes)), end: bytes.length };
  let firstPiece: ReturnType<typeof parsePiece>;
  try {
    firstPiece = parsePiece(bytes, wholeFile, revive);
  } catch (error) {
    if (error instanceof VectorFileError && mayHaveLines) return linesOf(bytes, revive);
    // Some parts were found by counting brackets. If one is missing, the real fault is earlier.
    parsePiece(bytes, wholeFile);
    throw error;
  }
  if (firstPiece.next === bytes.length) return firstPiece;
  if (skipSpace(bytes, bytes.indexOf(LINE_FEED, wholeFile.start)) === firstPiece.next) return linesOf(bytes, revive);
  // Programs such as jq write one value after the other, each over many lines.
  const value = [() => firstPiece.value];
  for (let start = firstPiece.next; start < bytes.length;) {
    if (!opens(bytes[start])) refuseAt(bytes, wholeFile, start, undefined);
    const piece = { start, end: nestedEnd(bytes, start) };
    value.push(() => parsePiece(bytes, piece, revive).value);
    start = skipSpace(bytes, piece.end);
  }
  return { value };
}
