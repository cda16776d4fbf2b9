/** Draws HTML text as SVG text, with the line breaks that the browser chose. */
import { toContentBox, toPixels, toPortableColour } from "./cssValues.ts";
import { type SvgAttributes, svgElement } from "./svgElement.ts";

/** SVG has no attribute for this. */
export const TABULAR_NUMBERS_RULE = ".tabular{font-variant-numeric:tabular-nums}";

interface Line {
  readonly startOffset: number;
  readonly firstLetterRect: DOMRect;
  endOffset: number;
  right: number;
  isTruncated?: true;
}

/** The position up to which the letters of a text that ends in an ellipsis are shown. */
function findEllipsisX({ parentElement }: Text): number | undefined {
  let block = parentElement;
  while (block !== null && getComputedStyle(block).display === "inline") block = block.parentElement;
  if (block === null || block.scrollWidth <= block.clientWidth) return undefined;
  const style = getComputedStyle(block);
  if (style.textOverflow !== "ellipsis") return undefined;
  return toContentBox(block.getBoundingClientRect(), style).right - toPixels(style.fontSize);
}

function measureLines(node: Text): readonly Line[] {
  const range = document.createRange();
  const limit = findEllipsisX(node) ?? Number.POSITIVE_INFINITY;
  const lines: Line[] = [];
  for (const { 0: character, index } of node.data.matchAll(/\S/gu)) {
    const endOffset = index + character.length;
    range.setStart(node, index);
    range.setEnd(node, endOffset);
    const box = [...range.getClientRects()].at(-1);
    if (box === undefined || box.height === 0) continue;
    const line = lines.at(-1);
    if (box.right > limit) {
      if (line !== undefined) line.isTruncated = true;
      break;
    }
    if (line !== undefined && Math.abs(line.firstLetterRect.top - box.top) < box.height / 2)
      Object.assign(line, { endOffset, right: box.right });
    else lines.push({ startOffset: index, firstLetterRect: box, endOffset, right: box.right });
  }
  return lines;
}

function readFont(style: CSSStyleDeclaration): SvgAttributes {
  return {
    "dominant-baseline": "central",
    fill: toPortableColour(style.color),
    "font-family": style.fontFamily,
    "font-size": style.fontSize,
    "font-weight": style.fontWeight,
    ...(style.fontVariantNumeric === "tabular-nums" && { class: "tabular" }),
    ...(style.fontStyle !== "normal" && { "font-style": style.fontStyle }),
    ...(style.textDecorationLine !== "none" && { "text-decoration": style.textDecorationLine }),
  };
}

/** Each line keeps its width, also in a program that substitutes another font. */
export function drawText(node: Text, style: CSSStyleDeclaration): readonly SVGElement[] {
  return measureLines(node).flatMap(
    ({ startOffset, endOffset, firstLetterRect: { x, y, height }, right, isTruncated }) => {
      const commonAttributes = { y: y + height / 2, ...readFont(style) };
      const text = svgElement(
        "text",
        { x, textLength: Math.abs(right - x), lengthAdjust: "spacingAndGlyphs", ...commonAttributes },
        [node.data.slice(startOffset, endOffset)],
      );
      return isTruncated ? [text, svgElement("text", { x: right, ...commonAttributes }, ["…"])] : text;
    },
  );
}

function readValue(field: HTMLInputElement | HTMLSelectElement): string {
  if (field instanceof HTMLSelectElement) return field.selectedOptions[0]?.label ?? "";
  if (field.type === "checkbox" || field.type === "radio") return field.checked ? "☑" : "☐";
  return field.value;
}

/** The value of a form field, which has no text node to measure. */
export function drawFieldValue(
  field: HTMLInputElement | HTMLSelectElement,
  box: DOMRect,
  style: CSSStyleDeclaration,
): SVGElement {
  const { x } = toContentBox(box, style);
  return svgElement("text", { x, y: box.y + box.height / 2, ...readFont(style) }, [readValue(field)]);
}
