/** Reduces HTML to the words that a browser would show. It is loaded lazily, because the parser is large. */
import { Parser } from "htmlparser2";
import { type DocumentLine, LOWEST_HEADING_LEVEL } from "./documentLines.ts";

const INVISIBLE_ELEMENT = /^(?:head|title|script|style|template|noscript|iframe|svg)$/;
const BLOCK_ELEMENT =
  /^(?:p|div|br|hr|h[1-6]|[uod]l|li|d[td]|table|t[rdh]|caption|blockquote|pre|details|summary|section|article|aside|header|footer|main|nav|address|center|figure|figcaption|option)$/;

const OFTEN_UNCLOSED_ELEMENT = /^(?:br|hr|wbr|col|p|li|d[td]|t[rdh]|thead|tbody|option|html|body|span|strong|font)$/;

/** A closing tag, a comment, an attribute or a line break. "a < b" and "List<String>" have none of these. */
const SURE_MARKUP = /<\/[a-z][\w:-]*\s*>|<!--[^<>]*-->|<[a-z]+\s+[\w-]+=["']|<(?:br|hr)\s*\/?>|<img\s|^<(?:p|li)>/i;
const CHARACTER_REFERENCE = /&(?:[a-z][a-z\d]+|#\d+|#x[\da-f]+);/i;

/**
 * Escapes what only looks like an opening tag: "<Enter>", "<ann@example.org>" and "a<b and c>d". The parser would drop
 * it, and after "<title>" also the rest of the text.
 */
function escapeFalseTags(html: string): string {
  const closedNames = new Set(Array.from(html.matchAll(/<\/([\w:-]+)/g), ([, name]) => name?.toLowerCase()));
  return html.replace(/<([a-z][\w:-]*)([^<>]*>?)/gi, (tag, spelling: string, rest: string) => {
    const name = spelling.toLowerCase();
    const isClosed = closedNames.has(name) || OFTEN_UNCLOSED_ELEMENT.test(name);
    const hasAttributes = /^\s[\w\s:-]*=(?:\s*["']|[^>]*>)/.test(rest);
    // "<td nowrap>" is a tag, but words after a single letter are more likely a formula.
    const isBare = (name.length > 1 ? /^(?:\s[\w\s-]*)?\/?>$/ : /^\s*(?:hidden|\/)?>$/).test(rest);
    const isTag = isClosed ? hasAttributes || isBare : hasAttributes && !INVISIBLE_ELEMENT.test(name);
    return isTag ? tag : `&lt;${tag.slice(1)}`;
  });
}

/** What the enclosing elements say about a piece of text. */
interface TextStyle {
  readonly isHidden?: boolean;
  readonly isBold?: boolean;
  readonly isItalic?: boolean;
  readonly isPageLink?: boolean;
  readonly isListItem?: boolean;
  readonly headingLevel?: number | undefined;
}

interface Piece extends TextStyle {
  readonly text: string;
}

function applyElement(outer: TextStyle, name: string, attributes: Readonly<Record<string, string>>): TextStyle {
  const isStyledAway = /display\s*:\s*none|visibility\s*:\s*hidden/i.test(attributes.style ?? "");
  if (INVISIBLE_ELEMENT.test(name) || "hidden" in attributes || isStyledAway) return { ...outer, isHidden: true };
  if (/^h[1-6]$/.test(name)) return { ...outer, headingLevel: Number(name[1]) };
  if (name === "summary" || name === "dt") return { ...outer, headingLevel: LOWEST_HEADING_LEVEL - 1 };
  if (name === "b" || name === "strong") return { ...outer, isBold: true };
  if (name === "li") return { ...outer, isListItem: true };
  if (name === "i" || name === "em") return { ...outer, isItalic: true };
  return attributes.href?.startsWith("#") ? { ...outer, isPageLink: true } : outer;
}

function joinPieces(pieces: readonly Piece[]): string {
  const text = pieces.map((piece) => piece.text).join("");
  return text.replace(/\s+/g, " ").trim();
}

function isLinkOrNumber({ isPageLink = false, text }: Piece): boolean {
  return isPageLink || !/\p{L}/u.test(text);
}

function buildLine(pieces: readonly Piece[], startsParagraph: boolean): DocumentLine {
  const text = joinPieces(pieces);
  const words = pieces.filter((piece) => piece.text.trim() !== "");
  const firstPlainPiece = words.find(({ isBold, isItalic }) => !isBold && !isItalic);
  // "**I lost my card**" is a heading, but "**Never do this.**" is a warning.
  const isBoldHeading = startsParagraph && words.every(({ isBold }) => isBold) && !/[.!:。！：]$/.test(text);
  return {
    text,
    startsParagraph,
    headingLevel: words[0]?.headingLevel ?? (isBoldHeading ? LOWEST_HEADING_LEVEL : undefined),
    emphasizedStart: firstPlainPiece ? joinPieces(pieces.slice(0, pieces.indexOf(firstPlainPiece))) : text,
    isPageLink: words.some(({ isPageLink }) => isPageLink) && words.every(isLinkOrNumber),
  };
}

/** Keeps the line breaks of the source, except in headings, because many cells are plain text with a few tags. */
export function readVisibleLines(html: string): readonly DocumentLine[] {
  const lines: DocumentLine[] = [];
  const styles: TextStyle[] = [];
  let pieces: Piece[] = [];
  let startsParagraph = true;
  const endLine = (endsParagraph: boolean): void => {
    const line = buildLine(pieces, startsParagraph);
    if (line.text !== "") lines.push(line);
    startsParagraph = endsParagraph || (startsParagraph && line.text === "");
    pieces = [];
  };
  // An item of a list counts as one paragraph, so that a question keeps the answers that are nested below it.
  const markBoundary = (name: string): void => {
    if (BLOCK_ELEMENT.test(name)) endLine(name !== "br" && !styles.at(-1)?.isListItem);
  };
  new Parser({
    onopentag(name, attributes) {
      markBoundary(name);
      styles.push(applyElement(styles.at(-1) ?? {}, name, attributes));
    },
    onclosetag(name) {
      styles.pop();
      markBoundary(name);
    },
    ontext(text) {
      const style = styles.at(-1) ?? {};
      if (style.isHidden) return;
      for (const [index, part] of (style.headingLevel ? [text] : text.split("\n")).entries()) {
        if (index > 0) endLine(false);
        pieces.push({ ...style, text: part });
      }
    },
  }).end(escapeFalseTags(html));
  endLine(true);
  return lines;
}

/** A text that is not HTML keeps its spaces and empty lines. */
export function removeMarkup(cell: string): string {
  // WooCommerce writes a backslash and an "n" after each line break.
  const text = cell.replace(/\n(?:\\n)+/g, "\n");
  const hasTags = SURE_MARKUP.test(text);
  if (!hasTags && !CHARACTER_REFERENCE.test(text)) return text;
  const lines = readVisibleLines(hasTags ? text : text.replaceAll("<", "&lt;"));
  return lines.map((line) => line.text).join("\n");
}
