/** Turns a FAQ in Markdown or plain text into a sheet in which each question stays with its answer. */
import { peekText } from "../formats/textDecoder.ts";
import { decodeUtf8, textStart } from "./bytes.ts";
import { formatColumnNames, quoteCell } from "./cellParsing.ts";
import { type DocumentLine, findQuestionRule, joinWrappedLines, type Section, splitSections } from "./documentLines.ts";
import { MARKDOWN_EXTENSION } from "./fileExtension.ts";
import { SAMPLE_ROWS, type Sheet } from "./sheet.ts";
import { rejectFile } from "./vectorTable.ts";

/** A document is parsed as a whole, unlike a table or a list. */
export const MAX_DOCUMENT_BYTES = 10_000_000;
/** How much of a file shows whether it is a document, and how it marks its questions. */
const SNIFF_CHARACTERS = 200_000;
const MAX_TITLE_CHARACTERS = 100;
/** With more lines than this for each heading, a file is a list that has a few titles. */
const MAX_LINES_PER_HEADING = 60;

const UNDERLINE = /^[-=_*~]{3,}$/;
const CAPITALS = /^\p{Lu}[\p{Lu} &]{3,40}$/u;

/** A line that stands by itself is the title of a group if it is underlined or in capitals: "REFUNDS". */
function readPlainLines(text: string): readonly DocumentLine[] {
  const lines = text.split("\n").map((line) => line.trim());
  const isEmpty = (line = ""): boolean => line === "" || UNDERLINE.test(line);
  return lines.flatMap((line, index) => {
    const [startsParagraph, next = ""] = [isEmpty(lines[index - 1]), lines[index + 1]];
    const isTitle = startsParagraph && (UNDERLINE.test(next) || (next === "" && CAPITALS.test(line)));
    return isEmpty(line) ? [] : { text: line, startsParagraph, headingLevel: isTitle ? 1 : undefined };
  });
}

/** A short line without a text of its own is the title of the document, or of a group of questions. */
function isItem({ lines, isQuestion }: Section): boolean {
  return isQuestion || lines.length > 1 || lines.some((text) => text.length > MAX_TITLE_CHARACTERS);
}

function toRows(sections: readonly Section[]): readonly (readonly string[])[] {
  return sections.filter(isItem).map(({ lines }) => [lines.join("\n")]);
}

/** Undefined for a list. */
export async function readDocumentSheet(bytes: Uint8Array, extension: string): Promise<Sheet | undefined> {
  const isTooLarge = bytes.length > MAX_DOCUMENT_BYTES;
  const content = isTooLarge
    ? peekText(bytes.subarray(0, SNIFF_CHARACTERS))
    : decodeUtf8(bytes.subarray(textStart(bytes)));
  const text = content.replace(/\r{1,2}\n|\r/g, "\n");
  const beginning = text.slice(0, SNIFF_CHARACTERS);
  // Markdown that was saved as ".txt" shows itself by headings such as "## Delivery".
  const isMarkdown = MARKDOWN_EXTENSION.test(extension) || (beginning.match(/^#{2,6} \S/gm)?.length ?? 0) > 1;
  const readLines = isMarkdown ? (await import("./markdownLines.ts")).readMarkdownLines : readPlainLines;
  const firstLines = joinWrappedLines(readLines(beginning));
  const rule = findQuestionRule(firstLines);
  const sample = toRows(splitSections(firstLines, rule));
  const hasHeadings = isMarkdown && sample.length > 1 && firstLines.length <= sample.length * MAX_LINES_PER_HEADING;
  if (rule === undefined && !hasHeadings) return undefined;
  return {
    header: undefined,
    width: 1,
    sample: sample.slice(0, SAMPLE_ROWS),
    documentFormat: isMarkdown ? "markdown" : "plain",
    feed({ addRow }) {
      if (isTooLarge)
        rejectFile(`A document may have at most ${MAX_DOCUMENT_BYTES / 1e6} MB: split the file, or export it as CSV.`);
      const sections = splitSections(joinWrappedLines(readLines(text)), rule);
      const rows = toRows(sections);
      for (const [index, row] of rows.entries()) addRow(row, index / rows.length);
      const titles = sections.flatMap((section) => (isItem(section) ? [] : section.lines.map(quoteCell)));
      return titles.length > 0 ? [`Titles are not embedded: ${formatColumnNames(titles)}.`] : [];
    },
  };
}
