/**
 * A line of words and small signs. The browser lays it out: words that have no room wrap into a line that is not seen,
 * so they fall away whole, the last ones first.
 */
import { append, appendNode, show, write, writeAll } from "./svg.ts";

/** A small drawing beside a text, as SVG path data: what is filled, and what is hollow. */
export interface WordSigns {
  readonly kind: "pips" | "votes" | "voters" | "copies" | "envelope" | "cross" | "progress";
  readonly width: number;
  readonly height: number;
  readonly filled: string;
  readonly hollow: string;
  readonly hue?: number;
  /** True when the paths begin in the middle of the drawing, not at its upper left corner. */
  readonly isCentred?: boolean;
}

export interface Word {
  readonly text: string;
  /** The classes of the text, which give it its colour and weight. */
  readonly look?: string;
  readonly signs?: WordSigns | undefined;
}

/** Adds a line to `parent`. Returns its element, and a function that shows these words. */
export function wordLine(parent: Element, className: string) {
  const element = appendNode(parent, "span", `stage-words ${className}`);
  const parts: ReturnType<typeof wordPart>[] = [];
  const say = (words: readonly Word[]) => {
    const said = words.filter(({ text, signs }) => text !== "" || signs !== undefined);
    while (parts.length < said.length) parts.push(wordPart(element));
    for (const [at, part] of parts.entries()) part(said[at]);
    show(element, said.length > 0);
  };
  return { element, say };
}

function wordPart(parent: Element) {
  const element = appendNode(parent, "span", "");
  const text = element.ownerDocument.createTextNode("");
  element.append(text);
  let drawing: ReturnType<typeof signFigure> | undefined;
  return (word: Word | undefined) => {
    show(element, word !== undefined);
    if (word === undefined) return;
    write(element, "class", word.look ?? "");
    if (text.data !== word.text) text.data = word.text;
    if (word.signs !== undefined) drawing ??= signFigure(element);
    drawing?.(word.signs);
  };
}

function signFigure(parent: Element) {
  const element = append(parent, "svg", "", { "aria-hidden": "true" });
  parent.prepend(element);
  const filled = append(element, "path", "filled");
  const hollow = append(element, "path", "hollow");
  return (signs: WordSigns | undefined) => {
    show(element, signs !== undefined);
    if (signs === undefined) return;
    const { kind, width, height, hue, isCentred = false } = signs;
    const corner = isCentred ? `${-width / 2} ${-height / 2}` : "0 0";
    const viewBox = `${corner} ${width} ${height}`;
    writeAll(element, { class: `stage-signs stage-${kind}`, width, height, viewBox, "data-hue": hue });
    write(hollow, "d", signs.hollow);
    write(filled, "d", signs.filled);
  };
}

/** Path data of `count` equal signs beside each other, of which the first is number `from`. */
export function repeated(sign: (x: number) => string, step: number, from: number, count: number): string {
  return Array.from({ length: Math.max(0, count) }, (_, at) => sign((from + at) * step)).join("");
}
