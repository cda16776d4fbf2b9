/** Lays out plain text for a terminal. */

/** Width of help pages and summaries, in characters. It is fixed so that the output is the same everywhere. */
export const TEXT_COLUMNS = 100;

/** Breaks `text` at spaces into lines of at most `width` characters. A longer word gets a line to itself. */
export function wrapAtSpaces(text: string, width: number = TEXT_COLUMNS): readonly string[] {
  if (text.length <= width) return [text];
  const last = text.lastIndexOf(" ", width);
  const space = last > 0 ? last : text.indexOf(" ", width);
  return space < 0 ? [text] : [text.slice(0, space), ...wrapAtSpaces(text.slice(space + 1), width)];
}

/** A label and the paragraphs that appear to its right. */
export type LabelledText = readonly [label: string, paragraphs: readonly string[]];

/** Lays out two columns: labels on the left, wrapped paragraphs on the right. A label without paragraphs is omitted. */
export function layOutLabelled(rows: readonly LabelledText[]): readonly string[] {
  const indent = Math.max(0, ...rows.map(([label]) => label.length)) + 2;
  return rows.flatMap(([label, paragraphs]) =>
    paragraphs
      .flatMap((paragraph) => wrapAtSpaces(paragraph, TEXT_COLUMNS - indent))
      .map((line, index) => (index === 0 ? label : "").padEnd(indent) + line),
  );
}

/** Aligns a table's first column to the left and all other columns to the right. */
export function layOutTable(rows: readonly (readonly string[])[]): readonly string[] {
  const widthOf = (column: number): number => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  return rows.map((row) =>
    row
      .map((cell, column) => (column === 0 ? cell.padEnd(widthOf(0)) : cell.padStart(widthOf(column))))
      .join("  ")
      .trimEnd(),
  );
}
