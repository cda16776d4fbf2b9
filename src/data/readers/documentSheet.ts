/** Turns a FAQ in Markdown or plain text into a sheet in which each question stays with its answer. */
import { textStart, tryDecodeUtf8 } from "./bytes.ts";
import { quoteCell } from "./cellParsing.ts";
import { type DocumentLine, type Section, splitSections } from "./documentLines.ts";
import { MARKDOWN_EXTENSION } from "./fileExtension.ts";
import { SAMPLE_ROWS, type Sheet } from "./sheet.ts";
import { formatCountedNoun, rejectFile } from "./vectorTable.ts";

/** A document is parsed as a whole, unlike a table or a list. */
export const MAX_DOCUMENT_BYTES = 20_000_000;
/** How much of a larger file shows whether it is a document. */
const SNIFF_BYTES = 100_000;
const MAX_TITLE_CHARACTERS = 100;

function readPlainLines(lines: readonly string[]): readonly DocumentLine[] {
  // A row of dashes underlines the line above it, or separates two paragraphs.
  const textLines = lines.map((text) => text.trim()).filter((text) => !/^[-=_*~]{3,}$/.test(text));
  return textLines.flatMap((text, index) => (text === "" ? [] : { text, startsParagraph: !textLines[index - 1] }));
}

/** Markdown that was saved as ".txt" shows itself by headings such as "## Delivery". */
function isMarkdown(lines: readonly string[], extension: string): boolean {
  return MARKDOWN_EXTENSION.test(extension) || lines.filter((line) => /^#{2,6} \S/.test(line)).length > 1;
}

/** A table such as "| Question | Answer |" has columns, even if there are headings above it. */
function isMostlyTable(lines: readonly string[]): boolean {
  return lines.filter((line) => line.startsWith("|")).length * 2 > lines.filter(Boolean).length;
}

/** A heading without a text of its own is the title of the document, or of a group of questions. */
function isItem({ lines, isQuestion }: Section): boolean {
  return isQuestion || lines.length > 1 || lines.some((text) => text.length > MAX_TITLE_CHARACTERS);
}

/** A list below a single title is still one item on each line. */
function isDocument(sections: readonly Section[]): boolean {
  return sections.some(({ isQuestion }) => isQuestion) || sections.filter(isItem).length > 1;
}

/** Undefined for a list or a table, and for invalid UTF-8, which their reader reports with its line. */
export async function readDocumentSheet(bytes: Uint8Array, extension: string): Promise<Sheet | undefined> {
  const isTooLarge = bytes.length > MAX_DOCUMENT_BYTES;
  const text = isTooLarge
    ? new TextDecoder().decode(bytes.subarray(0, SNIFF_BYTES))
    : tryDecodeUtf8(bytes.subarray(textStart(bytes)));
  const lines = text?.split(/\r{1,2}\n|[\r\n]/);
  if (lines === undefined || isMostlyTable(lines)) return undefined;
  const markdown = isMarkdown(lines, extension) ? await import("./markdownLines.ts") : undefined;
  const sections = splitSections(markdown?.readMarkdownLines(lines.join("\n")) ?? readPlainLines(lines));
  if (!isDocument(sections)) return undefined;
  if (isTooLarge)
    rejectFile(
      `At most ${MAX_DOCUMENT_BYTES / 1e6} MB of headings or questions with their texts can be loaded: split the file, or export it as CSV.`,
    );
  const rows = sections.filter(isItem).map((section) => [section.lines.join("\n")]);
  const titles = sections.filter((section) => !isItem(section)).flatMap((section) => section.lines);
  return {
    header: undefined,
    width: 1,
    sample: rows.slice(0, SAMPLE_ROWS),
    documentFormat: markdown ? "markdown" : "plain",
    feed({ addRow }) {
      for (const [index, row] of rows.entries()) addRow(row, index / rows.length);
      const note = `Left out: ${formatCountedNoun(titles.length, "title")} with no text below, first ${quoteCell(titles[0] ?? "")}.`;
      return titles.length > 0 ? [note] : [];
    },
  };
}
