/**
 * A line of text spans and icons. Spans that do not fit wrap onto a hidden second line, so they disappear whole, last
 * first.
 */
import { appendHtml, appendSvg, setVisible, writeAttribute, writeAttributes } from "./domUpdates.ts";

/** A small drawing beside a text, as SVG path data: what is filled, and what is hollow. */
export interface InlineIcons {
  readonly kind: "votes" | "voters" | "replicas" | "envelope" | "fault";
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
  readonly className?: string;
  readonly icons?: InlineIcons | undefined;
}

/** Appends a line, and returns its element and a function that sets its content. */
export function createTextLine(parent: Element, className: string) {
  const element = appendHtml(parent, "span", `stage-words ${className}`);
  const parts: ReturnType<typeof createSpanElement>[] = [];
  const setText = (spans: readonly TextSpan[]) => {
    const visibleSpans = spans.filter(({ text, icons }) => text !== "" || icons !== undefined);
    while (parts.length < visibleSpans.length) parts.push(createSpanElement(element));
    for (const [index, part] of parts.entries()) part(visibleSpans[index]);
    setVisible(element, visibleSpans.length > 0);
  };
  return { element, setText };
}

function createSpanElement(parent: Element) {
  const element = appendHtml(parent, "span", "");
  const text = element.ownerDocument.createTextNode("");
  element.append(text);
  let drawing: ReturnType<typeof signFigure> | undefined;
  return (span: TextSpan | undefined) => {
    setVisible(element, span !== undefined);
    if (span === undefined) return;
    writeAttribute(element, "class", span.className ?? "");
    if (text.data !== span.text) text.data = span.text;
    if (span.icons !== undefined) drawing ??= signFigure(element);
    drawing?.(span.icons);
  };
}

function signFigure(parent: Element) {
  const element = appendSvg(parent, "svg", "", { "aria-hidden": "true" });
  parent.prepend(element);
  const filled = appendSvg(element, "path", "filled");
  const hollow = appendSvg(element, "path", "hollow");
  return (icons: InlineIcons | undefined) => {
    setVisible(element, icons !== undefined);
    if (icons === undefined) return;
    const { kind, width, height, hue, isCentred = false } = icons;
    const corner = isCentred ? `${-width / 2} ${-height / 2}` : "0 0";
    const viewBox = `${corner} ${width} ${height}`;
    writeAttributes(element, { class: `stage-signs stage-${kind}`, width, height, viewBox, "data-hue": hue });
    writeAttribute(hollow, "d", icons.hollow);
    writeAttribute(filled, "d", icons.filled);
  };
}

/** Concatenates `count` copies of an icon's path, `step` apart, starting at slot `from`. */
export function repeatPath(iconAt: (x: number) => string, step: number, from: number, count: number): string {
  return Array.from({ length: Math.max(0, count) }, (_, index) => iconAt((from + index) * step)).join("");
}
