/** Reads the lines that a Markdown file shows. It is loaded lazily, because the parser is large. */
import MarkdownIt from "markdown-it";
import type { DocumentLine } from "./documentLines.ts";
import { readVisibleLines } from "./visibleText.ts";

/** The settings of a site generator, at the top of a file between two lines of "---". */
const FRONT_MATTER = /^---[ \t]*\n[\w-]+:.*?\n---[ \t]*\n/s;

/** Leaves out a table of contents and "Back to top", which would be found in place of the answers that they link to. */
export function readMarkdownLines(markdown: string): readonly DocumentLine[] {
  const html = new MarkdownIt({ html: true }).render(markdown.replace(FRONT_MATTER, ""));
  return readVisibleLines(html).filter(({ isPageLink, headingLevel }) => !isPageLink || headingLevel !== undefined);
}
