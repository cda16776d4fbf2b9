/** Reads the lines that a Markdown file shows. It is loaded lazily, because the parser is large. */
import MarkdownIt from "markdown-it";
import type { DocumentLine } from "./documentLines.ts";
import { readVisibleLines } from "./visibleText.ts";

/** The settings of a site generator, at the top of a file between two lines of "---". */
const FRONT_MATTER = /^---[ \t]*\n(?!q:|question:)[\w-]+:.*?\n---[ \t]*\n/is;
/** People also type "##Fees", or a no-break space after the signs, which the standard does not take for a heading. */
const LOOSE_HEADING = /^(#{2,6}(?=\p{L})|#{1,6}(?=[\u00a0\u3000]))/gmu;

/** Dashes directly below several lines separate them from the next question. The standard makes them one heading. */
const SEPARATOR = /^(?=-{3,}[ \t]*$)(?<=\S[ \t]*\n.+\n)/gm;

/** Leaves out a table of contents and "Back to top", which would be found in place of the answers that they link to. */
export function readMarkdownLines(markdown: string): readonly DocumentLine[] {
  const source = markdown.replace(FRONT_MATTER, "").replace(LOOSE_HEADING, "$1 ").replace(SEPARATOR, "\n");
  const lines = readVisibleLines(new MarkdownIt({ html: true }).render(source));
  // A link directly below a question is its answer.
  const isAnswer = (above: DocumentLine | undefined): boolean =>
    above?.isPageLink === false && /[?？]$/.test(above.text);
  return lines.filter(
    ({ isPageLink, headingLevel }, index) => !isPageLink || headingLevel || isAnswer(lines[index - 1]),
  );
}
