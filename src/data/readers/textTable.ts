/**
 * Reader of text tables: CSV, TSV, exports of spreadsheets and databases, R, NumPy, word2vec and GloVe. The first lines
 * decide about the layout. The file is read record by record, so that a large one never becomes one string.
 */
import { decodedText, isSpace, LINE_FEED, refuseEncoding, type TextLine, textByBytes } from "./bytes.ts";
import { numberOf, quoted } from "./cells.ts";
import { formerCellKind } from "./former.ts";
import { factsOf, MANY_REPEATS } from "./ids.ts";
import { type Counts, layoutOf, openingOf } from "./layout.ts";
import { firstCellText, hasOnly, isDrawn, recordsOf, SPACES, splitterOf } from "./records.ts";
import { findStyle, haveDecimalCommas, withDecimalPoint } from "./separators.ts";
import { type RowTaker, SAMPLE_ROWS, type Sheet } from "./sheet.ts";
import { checkSize, countWords, MAX_DIMENSION, MAX_ROWS, type ReadChoices, refuse, rowPlace } from "./table.ts";
import { type CellKind, columnKind } from "./vectors.ts";

const [BLANK, NUMBER_SIGN, OPEN_LIST, CLOSE_LIST] = [32, 35, 91, 93];

type Cells = readonly string[];

/** Refuses rows with sparse vectors, or with vectors that a program has shortened. */
function checkRows(sample: readonly Cells[]): void {
  const areMost = <Part>(parts: readonly Part[], test: (part: Part) => boolean) =>
    parts.filter(test).length * 2 > parts.length;
  const isPair = (word: string) => /^\d+:[-+]?[\d.]+(?:e[-+]?\d+)?$/i.test(word);
  const words = sample.map((cells) => cells.join(" ").split(/\s+/));
  if (areMost(words, (row) => row.filter(isPair).length * 2 >= row.length)) {
    const pair = quoted(words.flat().find(isPair) ?? "");
    refuse(`The rows hold pairs such as ${pair}, a place and its number: sparse vectors cannot be read.`);
  }
  if (areMost(sample, (cells) => cells.findIndex((cell) => /^[-+\d.[\s]*\.{3}$/.test(cell)) > 0)) {
    refuse('The program that wrote the file shortened its rows to "...": to_csv writes all numbers.');
  }
}

/** Refuses a file with another number of rows than its first line says, except the beginning of a large file. */
function checkCounts({ rows: wanted }: Counts, rows: number, bytes: Uint8Array): void {
  if (rows === wanted || (wanted > MAX_ROWS && rows < wanted && rows > 0 && bytes.at(-1) === LINE_FEED)) return;
  const what = rows < wanted ? "the file is truncated" : "it is not what its first line says";
  refuse(`The first line counts ${countWords(wanted, "row")}, and the file ends after ${rows}: ${what}.`);
}

/** The text with each list on one line. NumPy wraps long lists. */
function withWholeLists(bytes: Uint8Array): Uint8Array {
  if (!/^[^"\n]*\[\s*[-+.\d][^\]"]*\n[^[\]"]*\]/m.test(textByBytes(bytes.subarray(0, 1 << 14)))) return bytes;
  let isOpen = false;
  return bytes.map((byte) => {
    if (byte === OPEN_LIST || byte === CLOSE_LIST) isOpen = byte === OPEN_LIST;
    return isOpen && byte === LINE_FEED ? BLANK : byte;
  });
}

/** The cells of a row between blanks, whose first word has blanks or is one; undefined if it has another width. */
function withWholeWord(cells: Cells, width: number, isIndented: boolean): Cells | undefined {
  const words = cells.length - width + 1;
  if (words === 1) return cells;
  if (words === 0 && width > 1 && isIndented) return [" ", ...cells];
  // A number before the vector belongs to the word only if letters follow it.
  const hasBlanks = words > 1 && width > 1 && numberOf(cells[words - 1] ?? "") === undefined;
  return hasBlanks ? [cells.slice(0, words).join(" "), ...cells.slice(words)] : undefined;
}

/** In a table with decimal commas, a point separates thousands, so "1.234" is no number. */
function numberWithComma(cell: string): number | undefined {
  return cell.includes(".") ? undefined : numberOf(withDecimalPoint(cell));
}

/**
 * The kind of a cell, when separators are tried. A list in an unknown notation counts too, so that it stays one cell.
 */
function kindForSplitting(cell: string): CellKind {
  const { kind } = columnKind([cell], 3);
  return kind === "text" && /\[\s*-?\d*\.\d[^[\]]*\]/.test(cell) ? "bare" : kind;
}

export function textSheet(file: Uint8Array, choices: ReadChoices): Sheet {
  const bytes = withWholeLists(file);
  const { from, ...opening } = openingOf(bytes);
  // The person named the separator of the data. A file of queries may have another separator.
  const said = (choices.queries === true ? undefined : choices.separator) ?? opening.separator;
  const style = findStyle(bytes, from, said, choices.model ? formerCellKind : kindForSplitting);
  const split = splitterOf(choices.model ? { ...style, padded: false } : style);
  const [blanks, nothing] = [style.separator === " ", [...SPACES, style.separator.charCodeAt(0)]];
  let emptied = 0;
  /** The first records, without drawn lines and rows that a spreadsheet has emptied. */
  function* records(most = Number.POSITIVE_INFINITY): Generator<TextLine> {
    emptied = 0;
    for (const record of recordsOf(bytes, style, from)) {
      if (hasOnly(bytes, record, nothing)) emptied += 1;
      else if (!isDrawn(bytes, record)) {
        yield record;
        most -= 1;
        if (most === 0) return;
      }
    }
  }
  const cellsOf = (record: TextLine, before: number) =>
    split(decodedText(bytes, record) ?? refuseEncoding(rowPlace(before + 1, record.line), record));

  const firstRecords = [...records(SAMPLE_ROWS + 1)];
  const written = firstRecords.map(cellsOf);
  checkRows(written);
  const commas = haveDecimalCommas(written);
  const first = commas ? written.map((cells) => cells.map(withDecimalPoint)) : written;
  const layout = layoutOf(first, blanks, opening.comments.slice(-1).map(split)[0], choices.model !== undefined);
  const { counts, skip } = layout;
  if (counts?.dimension === 0) refuse("The first line says that rows have no numbers.");
  const rows = first.slice(skip);
  if (rows.length === 0 && counts !== undefined) checkCounts(counts, 0, bytes);
  // To judge so many columns would take longer than to read a whole file.
  const numbers = rows[0]?.filter((cell) => numberOf(cell) !== undefined).length ?? 0;
  if (numbers > 4 * MAX_DIMENSION && choices.vectorColumns === undefined) checkSize(1, numbers, choices);
  // A printed DataFrame of pandas has the number of each row in a column without a name.
  const isNumbered = rows.every((cells, at) => cells[0] === String(at) && cells.length > layout.width);
  const index = isNumbered && blanks && layout.header && (choices.model ?? 5) === 5 ? [""] : [];
  const [header, width] = [layout.header && [...index, ...layout.header], index.length + layout.width];
  const fitted = (cells: Cells, start = 0) => {
    if (cells.length === width || !blanks) return cells.length === width ? cells : undefined;
    // If the first line also begins with blanks, they only align the columns.
    const isIndented = isSpace(bytes[start]) && isSpace(bytes[start + 1]) && !isSpace(bytes[from.start]);
    const rest = withWholeWord(cells.slice(index.length), layout.width, isIndented);
    return rest && [...cells.slice(0, index.length), ...rest];
  };
  const whole = rows.map((cells, at) => fitted(cells, firstRecords[skip + at]?.start)).filter((cells) => !!cells);
  const firstCellOf = (record: TextLine) => split(firstCellText(bytes, record, style))[0];
  const firstCells = Array.from(records(skip + MAX_ROWS), firstCellOf).slice(skip);
  const { texts, integers } = factsOf(blanks ? firstCells : []);
  // In a file of word vectors each row begins with a word, which is the id even if some words are repeated.
  const hasWords = counts === undefined ? header === undefined && texts > integers : width > counts.dimension;

  const refuseWidth = (place: string, found: number, words: number): never => {
    if (blanks) refuse(`${place} has ${countWords(Math.max(0, found - words), "number")}, not ${width - words}.`);
    refuse(`${place} has ${countWords(found, "column")}; the other rows have ${width}.`);
  };
  const feed = ({ table, id, take }: RowTaker) => {
    let [above, comments] = [skip, opening.comments.length - Number(layout.isCommented)];
    for (const record of records()) {
      above -= 1;
      // A line with `#` may be a comment, so it must not be counted as a row of the sample before it is parsed.
      const isMarked = bytes[record.start] === NUMBER_SIGN;
      if (above >= 0 || (!isMarked && table.passesOver())) continue;
      const found = cellsOf(record, table.rows);
      const cells = fitted(found, record.start);
      if (cells === undefined && found[0]?.startsWith("#")) comments += 1;
      else if (isMarked && table.passesOver()) continue;
      else if (cells !== undefined) take(cells, record.end / bytes.length, record.line);
      else refuseWidth(rowPlace(table.rows + 1, record.line), found.length, Number(id === 0 || hasWords));
    }
    if (counts !== undefined) checkCounts(counts, table.rows, bytes);
    return [
      ...layout.notes,
      comments > 0 && `${countWords(comments, "line")} beginning with # ${comments === 1 ? "was" : "were"} left out.`,
      // Empty rows are not counted, so row numbers differ from the file. This matters when a row has no other id.
      emptied > 0 && id === undefined && `Rows with nothing in them, which are not counted: ${emptied}.`,
      counts && counts.rows !== table.rows && `The first line counts ${counts.rows} rows; the file has ${table.rows}.`,
      commas && "The numbers have decimal commas.",
    ].filter((note) => typeof note === "string");
  };
  return {
    header,
    width,
    sample: whole.length > 0 ? whole : rows,
    firstCells,
    keys: hasWords ? { column: 0, counts: false, mostRepeats: MANY_REPEATS } : undefined,
    rows: firstCells.length,
    numberOf: commas ? numberWithComma : undefined,
    feed,
  };
}
