/** Lays out the text below an exported image. */
import type { StageSize } from "../../../layout/stage/stageSizes.ts";
import { svgElement } from "./svgElement.ts";

/** The texts below the picture, from the largest to the smallest. Empty ones are omitted. */
export interface Caption {
  readonly headline: string;
  readonly paragraphs: readonly string[];
  readonly facts: readonly string[];
}

/** The margin around the view and the caption, in CSS pixels. */
export const EXPORT_MARGIN_PX = 16;

/** The lines of `text` in a font. A line breaks after a space, or after a slash or question mark of an address. */
function wrapText(text: string, font: string, maxWidth: number): readonly string[] {
  const ruler = document.createElement("canvas").getContext("2d");
  if (ruler === null) throw new Error("The browser could not lay out the image’s caption.");
  ruler.font = font;
  const lines: string[] = [];
  for (const word of text.match(/[^ /?]+[ /?]*/g) ?? []) {
    const longer = `${lines.at(-1) ?? ""}${word}`;
    if (lines.length > 0 && ruler.measureText(longer.trimEnd()).width <= maxWidth) lines.splice(-1, 1, longer);
    else lines.push(word);
  }
  return lines.map((line) => line.trimEnd());
}

/** The lines of the caption below a stage of this size, and the lower edge of the picture. */
export function layoutCaption(
  { headline, paragraphs: words, facts }: Caption,
  stage: StageSize,
  style: CSSStyleDeclaration,
): { readonly lines: readonly SVGElement[]; readonly bottom: number } {
  const { color, fontFamily } = style;
  const paragraphs = [
    { texts: [headline], size: stage.width < 600 ? 22 : 30, weight: 700, fill: color },
    { texts: words, size: 16, weight: 450, fill: color },
    { texts: facts, size: 12, weight: 450, fill: style.getPropertyValue("--ink-3").trim() || color },
  ];
  const lines: SVGElement[] = [];
  let y = stage.height;
  for (const { texts, size, weight, fill } of paragraphs) {
    const font = { "font-family": fontFamily, "font-size": size, "font-weight": weight, fill };
    for (const text of texts.flatMap((paragraph) =>
      wrapText(paragraph, `${weight} ${size}px ${fontFamily}`, stage.width - 2 * EXPORT_MARGIN_PX),
    )) {
      y += Math.round(1.35 * size);
      const line = svgElement("text", { x: EXPORT_MARGIN_PX, y, ...font });
      line.textContent = text;
      lines.push(line);
    }
    y += EXPORT_MARGIN_PX / 2;
  }
  return { lines, bottom: y + EXPORT_MARGIN_PX / 2 };
}
