/** Lays out plain text for a terminal. */

import { LRUCache } from "lru-cache";
import stringWidth from "string-width";

/** Width of help pages and summaries, in columns. It is fixed so that the output is the same everywhere. */
export const TEXT_COLUMNS = 100;

const MAX_CACHED_WIDTHS = 1_000;

/** Splitting text into graphemes is slow, and fitting a summary measures the same texts many times. */
const nonAsciiWidths = new LRUCache<string, number>({
  max: MAX_CACHED_WIDTHS,
  memoMethod: (text) => stringWidth(text),
});

/** The terminal columns that `text` takes: two for a CJK character or an emoji, and none for a combining mark. */
export function measureWidth(text: string): number {
  // ASCII text needs no measuring, and this punctuation is as wide as a full stop.
  const plain = text.replace(/[\u00a0–‘’“”…]/g, ".");
  return /[^ -~]/.test(plain) ? nonAsciiWidths.memo(plain) : plain.length;
}

function fillToWidth(text: string, width: number): string {
  return " ".repeat(Math.max(0, width - measureWidth(text)));
}

/** Like `padEnd`, but in terminal columns. */
export function padToWidth(text: string, width: number): string {
  return text + fillToWidth(text, width);
}

/** Breaks `text` at spaces into lines of at most `width` columns. A longer word gets a line to itself. */
export function wrapAtSpaces(text: string, width: number = TEXT_COLUMNS): readonly string[] {
  const [firstWord = "", ...laterWords] = text.split(" ");
  const lines: string[] = [];
  let line = firstWord;
  for (const word of laterWords) {
    const doesFit = line === "" || measureWidth(`${line} ${word}`) <= width;
    if (!doesFit) lines.push(line);
    line = doesFit ? `${line} ${word}` : word;
  }
  return [...lines, line];
}

/** A label and the paragraphs that appear to its right. */
export type LabelledText = readonly [label: string, paragraphs: readonly string[]];

/** Lays out two columns: labels on the left, wrapped paragraphs on the right. A label without paragraphs is omitted. */
export function layOutLabelled(rows: readonly LabelledText[]): readonly string[] {
  const indent = Math.max(0, ...rows.map(([label]) => measureWidth(label))) + 2;
  return rows.flatMap(([label, paragraphs]) =>
    paragraphs
      .flatMap((paragraph) => wrapAtSpaces(paragraph, TEXT_COLUMNS - indent))
      .map((line, index) => padToWidth(index === 0 ? label : "", indent) + line),
  );
}

/** Aligns a table's first column to the left and all other columns to the right. */
export function layOutTable(rows: readonly (readonly string[])[]): readonly string[] {
  const widths = rows.map((row) => row.map(measureWidth));
  const widthOf = (column: number): number => Math.max(...widths.map((row) => row[column] ?? 0));
  return rows.map((row) =>
    row
      .map((cell, column) => (column === 0 ? padToWidth(cell, widthOf(0)) : fillToWidth(cell, widthOf(column)) + cell))
      .join("  ")
      .trimEnd(),
  );
}
