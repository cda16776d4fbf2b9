/**
 * A line of text spans and icons. Spans that do not fit wrap onto a hidden second line, so they disappear whole, last
 * first.
 */
import { appendHtml, appendSvg, setVisible, writeAttribute, writeAttributes } from "./domUpdates.ts";

/** A small drawing beside a text, as SVG path data: what is filled, and what is hollow. */
export interface InlineIcons {
  readonly kind: "pips" | "votes" | "voters" | "replicas" | "envelope" | "cross" | "progress";
  readonly width: number;
  readonly height: number;
  readonly filled: string;
  readonly hollow: string;
  readonly hue?: number;
  /** True when the paths begin in the middle of the drawing, not at its upper left corner. */
  readonly isCentred?: boolean;
}

export interface TextSpan {
  readonly text: string;
  /** The classes of the text, which give it its colour and weight. */
  readonly look?: string;
  readonly signs?: InlineIcons | undefined;
}

/** Appends a line, and returns its element and a function that sets its content. */
export function createTextLine(parent: Element, className: string) {
  const element = appendHtml(parent, "span", `stage-words ${className}`);
  const parts: ReturnType<typeof wordPart>[] = [];
  const say = (words: readonly TextSpan[]) => {
    const said = words.filter(({ text, signs }) => text !== "" || signs !== undefined);
    while (parts.length < said.length) parts.push(wordPart(element));
    for (const [at, part] of parts.entries()) part(said[at]);
    setVisible(element, said.length > 0);
  };
  return { element, say };
}

function wordPart(parent: Element) {
  const element = appendHtml(parent, "span", "");
  const text = element.ownerDocument.createTextNode("");
  element.append(text);
  let drawing: ReturnType<typeof signFigure> | undefined;
  return (word: TextSpan | undefined) => {
    setVisible(element, word !== undefined);
    if (word === undefined) return;
    writeAttribute(element, "class", word.look ?? "");
    if (text.data !== word.text) text.data = word.text;
    if (word.signs !== undefined) drawing ??= signFigure(element);
    drawing?.(word.signs);
  };
}

function signFigure(parent: Element) {
  const element = appendSvg(parent, "svg", "", { "aria-hidden": "true" });
  parent.prepend(element);
  const filled = appendSvg(element, "path", "filled");
  const hollow = appendSvg(element, "path", "hollow");
  return (signs: InlineIcons | undefined) => {
    setVisible(element, signs !== undefined);
    if (signs === undefined) return;
    const { kind, width, height, hue, isCentred = false } = signs;
    const corner = isCentred ? `${-width / 2} ${-height / 2}` : "0 0";
    const viewBox = `${corner} ${width} ${height}`;
    writeAttributes(element, { class: `stage-signs stage-${kind}`, width, height, viewBox, "data-hue": hue });
    writeAttribute(hollow, "d", signs.hollow);
    writeAttribute(filled, "d", signs.filled);
  };
}

/** Concatenates `count` copies of an icon's path, `step` apart, starting at slot `from`. */
export function repeatPath(sign: (x: number) => string, step: number, from: number, count: number): string {
  return Array.from({ length: Math.max(0, count) }, (_, at) => sign((from + at) * step)).join("");
}
