/** Reduces HTML to the words that a browser would show. It is loaded lazily, because the parser is large. */
import { Parser } from "htmlparser2";
import { type DocumentLine, LOWEST_HEADING_LEVEL } from "./documentLines.ts";

const INVISIBLE_ELEMENT = /^(?:head|title|script|style|template|noscript|iframe|svg)$/;
const BLOCK_ELEMENT =
  /^(?:p|div|br|hr|h[1-6]|[uod]l|li|d[td]|table|t[rdh]|caption|blockquote|pre|details|summary|section|article|aside|header|footer|main|nav|address|center|figure|figcaption|option)$/;

/** A closing tag, a comment or an element that needs no closing tag. "a < b" and "List<String>" have none of these. */
const SURE_MARKUP = /<\/[a-z][\w:-]*\s*>|<!--[^<>]*-->|<(?:br|hr)\s*\/?>|<(?:img|meta|br|hr)\s[^<>]*=|^<(?:p|li)>/i;
const CHARACTER_REFERENCE = /&(?:[a-z][a-z\d]+|#\d+|#x[\da-f]+);/i;
/** A "<" that begins no tag, as in "<p>if a<b, stop</p>". The parser would drop the words after it. */
const STRAY_BRACKET = /<(?!!|[^<>]*(?:>|="))/g;

/** What the enclosing elements say about a piece of text. */
interface TextStyle {
  readonly isHidden?: boolean;
  readonly isBold?: boolean;
  readonly isPageLink?: boolean;
  readonly headingLevel?: number | undefined;
}

interface Piece extends TextStyle {
  readonly text: string;
}

function applyElement(outer: TextStyle, name: string, attributes: Readonly<Record<string, string>>): TextStyle {
  const isStyledAway = /display\s*:\s*none|visibility\s*:\s*hidden/i.test(attributes.style ?? "");
  if (INVISIBLE_ELEMENT.test(name) || "hidden" in attributes || isStyledAway) return { ...outer, isHidden: true };
  if (/^h[1-6]$/.test(name)) return { ...outer, headingLevel: Number(name[1]) };
  if (name === "summary" || name === "dt") return { ...outer, headingLevel: LOWEST_HEADING_LEVEL };
  if (name === "b" || name === "strong") return { ...outer, isBold: true };
  return attributes.href?.startsWith("#") ? { ...outer, isPageLink: true } : outer;
}

function joinPieces(pieces: readonly Piece[]): string {
  const text = pieces.map((piece) => piece.text).join("");
  return text.replace(/\s+/g, " ").trim();
}

function buildLine(pieces: readonly Piece[], startsParagraph: boolean): DocumentLine {
  const words = pieces.filter(({ text }) => text.trim() !== "");
  return {
    text: joinPieces(pieces),
    startsParagraph,
    headingLevel: words[0]?.headingLevel,
    boldStart: words[0]?.isBold ? words[0].text.trim() : undefined,
    isPageLink:
      words.every(({ isPageLink, text }) => isPageLink || !/\p{L}/u.test(text)) &&
      words.some(({ isPageLink }) => isPageLink),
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
  new Parser({
    onopentag(name, attributes) {
      if (BLOCK_ELEMENT.test(name)) endLine(name !== "br");
      styles.push(applyElement(styles.at(-1) ?? {}, name, attributes));
    },
    onclosetag(name) {
      if (BLOCK_ELEMENT.test(name)) endLine(name !== "br");
      styles.pop();
    },
    ontext(text) {
      const style = styles.at(-1) ?? {};
      if (style.isHidden) return;
      for (const [index, part] of (style.headingLevel ? [text] : text.split("\n")).entries()) {
        if (index > 0) endLine(false);
        pieces.push({ ...style, text: part });
      }
    },
  }).end(html.replace(STRAY_BRACKET, "&lt;"));
  endLine(true);
  return lines;
}

/** Returns a text without markup exactly as it is. */
export function removeMarkup(text: string): string {
  const hasTags = SURE_MARKUP.test(text);
  if (!hasTags && !CHARACTER_REFERENCE.test(text)) return text;
  const lines = readVisibleLines(hasTags ? text : text.replaceAll("<", "&lt;"));
  return lines.map((line) => line.text).join("\n");
}
