/** Reads tables from the COPY and INSERT statements in a PostgreSQL, MySQL or SQLite dump. */
import {
  BACKSLASH,
  decodeLatin1,
  hasSignature,
  LINE_FEED,
  skipSpace,
  textStart,
  tryDecodeUtf8,
  unescapeBytes,
} from "./bytes.ts";
import { SAMPLE_ROWS, type Sheet } from "./sheet.ts";
import { formatCountedNoun, formatRowLocation, rejectFile } from "./vectorTable.ts";

const DUMP_START = /^\s*(?:--|\/\*|\\|(?:SET|BEGIN|START|CREATE|DROP|COPY|INSERT|UPDATE|PRAGMA|USE|LOCK)[ ;])/i;
const TABLE = /^(?:COPY|INSERT(?:\s+\w+){0,2}\s+INTO|INSERT)\s+((?:"[^"]*"|`[^`]*`|[^\s("`])+)\s*(?:\(([^()]*)\)\s*)?/i;
const BEFORE_ROWS = /(?:(FROM stdin;[ \t\r]*\n)|(?:OVERRIDING \w+ VALUE\s+)?VALUES\s*(?=\())/;
/** Matches a statement up to its first row: the table's name, then the names of the columns. */
const HEAD = new RegExp(TABLE.source + BEFORE_ROWS.source, "i");
/** Matches the quotation marks around a name, and a name in the brackets of SQL Server. */
const NAME_QUOTES = /["`]|(?<!\w)\[([^\]]*)\]/g;
/** Lengths in bytes within which the first row of a statement is searched. The second is for thousands of columns. */
const HEAD_BYTES = [1 << 9, 1 << 16];

const [QUOTE, OPEN_PARENTHESIS, CLOSE, COMMA, POINT, SEMICOLON, LETTER_E] = [39, 40, 41, 44, 46, 59, 69];
const [OPEN_LIST, CLOSE_LIST, STAR, SLASH] = [91, 93, 42, 47];

/** A table of a dump. Its rows are only parsed when they are needed. */
interface DumpedTable {
  /** The columns that its first statement names. */
  readonly header: readonly string[] | undefined;
  readonly rows: (() => readonly unknown[])[];
}

/** Takes a row of a statement, as the function that parses it. */
type AddRow = (cellsOf: () => readonly unknown[]) => void;

/** The position of the first byte from `offset` on that is neither white space nor in a comment. */
function skipComments(bytes: Uint8Array, offset: number): number {
  for (offset = skipSpace(bytes, offset); ; offset = skipSpace(bytes, offset + 1)) {
    if (hasSignature(bytes, "--", offset)) while (offset < bytes.length && bytes[offset] !== LINE_FEED) offset += 1;
    else if (!hasSignature(bytes, "/*", offset)) return offset;
    else while (offset < bytes.length && (bytes[offset] !== SLASH || bytes[offset - 1] !== STAR)) offset += 1;
  }
}

/** A dump may hold binary values, so it is read even if it is not valid UTF-8 as a whole. */
function rejectEncoding(): never {
  rejectFile("The file is not UTF-8 text.", { wantsEncoding: true });
}

function copiedCell(cell: string): unknown {
  if (cell === "\\N") return null;
  return cell.includes("\\") ? tryDecodeUtf8(unescapeBytes(new TextEncoder().encode(cell))) : cell;
}

/** Adds the rows of COPY from byte `offset` on. Returns the position of the line `\.`, which ends them. */
function readCopy(bytes: Uint8Array, offset: number, add: AddRow): number {
  while (bytes[offset] !== BACKSLASH || bytes[offset + 1] !== POINT) {
    const row = { start: offset, end: bytes.indexOf(LINE_FEED, offset) };
    if (row.end < 0) rejectFile(`The file ends at byte ${bytes.length}, within the rows of COPY: it is truncated.`);
    const text = () => (tryDecodeUtf8(bytes, row) ?? rejectEncoding()).replace(/\r$/, "");
    if (row.end > offset + 1) add(() => text().split("\t").map(copiedCell));
    offset = row.end + 1;
  }
  return offset;
}

/** The position of the quotation mark that closes the text at `offset`. MySQL, and E'...', escape with backslashes. */
function textEnd(bytes: Uint8Array, offset: number, isMysql: boolean): number {
  const hasEscapes = isMysql || bytes[offset - 1] === LETTER_E;
  for (offset += 1; offset < bytes.length; offset += 1) {
    if (bytes[offset] === QUOTE && bytes[offset + 1] !== QUOTE) break;
    if (bytes[offset] === QUOTE || (hasEscapes && bytes[offset] === BACKSLASH)) offset += 1;
  }
  return offset;
}

/** The positions of the brackets around the row that opens at `offset`, and of the commas between its values. */
function findRowDelimiters(bytes: Uint8Array, offset: number, isMysql: boolean): readonly number[] {
  const marks = [offset];
  for (let depth = 0; offset < bytes.length - 1; offset += 1) {
    const byte = bytes[offset];
    if (byte === QUOTE) offset = textEnd(bytes, offset, isMysql);
    else if (byte === OPEN_PARENTHESIS || byte === OPEN_LIST) depth += 1;
    else if (byte === CLOSE || byte === CLOSE_LIST) depth -= 1;
    if (depth === 0) return [...marks, offset];
    if (depth === 1 && byte === COMMA) marks.push(offset);
  }
  return rejectFile(`The file ends at byte ${bytes.length}, within an INSERT: it is truncated.`);
}

/** Parses an INSERT value, ignoring a call or cast around a string, as in `'[0.5,1]'::vector`. */
function insertedCell(bytes: Uint8Array, start: number, end: number, isMysql: boolean): unknown {
  const value = bytes.subarray(start, end);
  const quote = value.indexOf(QUOTE);
  const literalPrefix = decodeLatin1(value.subarray(0, quote < 0 ? undefined : quote)).trim();
  if (quote < 0) return /^null$/i.test(literalPrefix) ? null : literalPrefix;
  const quotedBytes = value.subarray(quote + 1, textEnd(value, quote, isMysql));
  const unescaped = isMysql || literalPrefix === "E" ? unescapeBytes(quotedBytes, isMysql) : quotedBytes;
  const text = literalPrefix === "_binary" ? undefined : tryDecodeUtf8(unescaped);
  if (text === undefined) return isMysql ? unescaped : rejectEncoding();
  // Only a quotation mark without a backslash before it is written twice.
  const isDoubled = quotedBytes[quotedBytes.indexOf(QUOTE) - 1] !== BACKSLASH || unescaped === quotedBytes;
  return /^x$/i.test(literalPrefix) ? `0x${text}` : isDoubled ? text.replaceAll("''", "'") : text;
}

/** Adds the rows of INSERT from byte `offset` on. Returns the position behind the last one. */
function readInsert(bytes: Uint8Array, offset: number, add: AddRow, isMysql: boolean): number {
  for (; ; offset = skipComments(bytes, offset + 1)) {
    const marks = findRowDelimiters(bytes, offset, isMysql);
    add(() => marks.slice(1).map((end, step) => insertedCell(bytes, (marks[step] ?? 0) + 1, end, isMysql)));
    offset = skipComments(bytes, (marks.at(-1) ?? offset) + 1);
    if (bytes[offset] !== COMMA) return offset;
  }
}

function matchStatement(bytes: Uint8Array, offset: number): RegExpExecArray | undefined {
  for (const length of /[ic]/i.test(String.fromCharCode(bytes[offset] ?? 0)) ? HEAD_BYTES : []) {
    const text = decodeLatin1(bytes.subarray(offset, offset + length));
    const head = HEAD.exec(text);
    if (head !== null || !/^(?:INSERT|COPY)\s[^;]*$/i.test(text)) return head ?? undefined;
  }
  return undefined;
}

function sheetOf([name, { header, rows }]: readonly [string, DumpedTable]): Sheet {
  const sample = rows.slice(0, SAMPLE_ROWS + 1).map((cells) => cells());
  const width = header?.length ?? sample[0]?.length ?? 0;
  const feed: Sheet["feed"] = ({ table, addRow }) => {
    for (const [index, cellsOf] of rows.entries()) {
      if (table.skipsNextRow()) continue;
      const cells = cellsOf();
      if (cells.length !== width)
        rejectFile(
          `${formatRowLocation(index + 1)} of ${name} has ${formatCountedNoun(cells.length, "column")}, not ${width}.`,
        );
      addRow(cells, index / rows.length);
    }
    return [];
  };
  return { path: name.replaceAll(NAME_QUOTES, "$1").split("."), header, width, sample, rowCount: rows.length, feed };
}

/** Returns one sheet per table, or undefined if the file is not an SQL dump. */
export function readSqlDumpSheets(bytes: Uint8Array): readonly Sheet[] | undefined {
  const start = textStart(bytes);
  const prefix = decodeLatin1(bytes.subarray(start, start + (1 << 12)));
  if (!DUMP_START.test(prefix)) return undefined;
  const tables = new Map<string, DumpedTable>();
  for (let offset = skipComments(bytes, start); offset < bytes.length; offset = skipComments(bytes, offset)) {
    const head = matchStatement(bytes, offset);
    if (head === undefined) {
      while (offset < bytes.length && bytes[offset] !== LINE_FEED && bytes[offset] !== SEMICOLON) offset += 1;
      offset += 1;
      continue;
    }
    const [{ length }, name = "", , isCopy] = head;
    const names = TABLE.exec(tryDecodeUtf8(bytes, { start: offset, end: offset + length }) ?? "")?.[2];
    const columnNames = names?.split(",").map((columnName) => columnName.trim().replaceAll(NAME_QUOTES, "$1"));
    const { header, rows } = tables.get(name) ?? { header: columnNames, rows: [] };
    tables.set(name, { header, rows });
    // A later statement may name other columns, or the same in another order.
    const hasSameColumns = columnNames === undefined || `${columnNames}`.toLowerCase() === `${header}`.toLowerCase();
    const columnIndexes = hasSameColumns ? undefined : header?.map((columnName) => columnNames.indexOf(columnName));
    const reorder = (cells: readonly unknown[]) => columnIndexes?.map((columnIndex) => cells[columnIndex]) ?? cells;
    const add: AddRow = (cellsOf) => rows.push(() => reorder(cellsOf()));
    offset = isCopy
      ? readCopy(bytes, offset + length, add)
      : readInsert(bytes, offset + length, add, name.startsWith("`"));
  }
  if (tables.size > 0) return [...tables].map(sheetOf);
  if (!/^(?:CREATE TABLE |UPDATE \S+\s+SET |SET \w+ ?=)|FROM\W+stdin;/im.test(prefix)) return undefined;
  rejectFile("The file is SQL without COPY or INSERT rows. Dump the table with its data.");
}
