/** Reads computed CSS values. */
import { assertDefined } from "../../../../base/assert.ts";

/** A length in pixels. A percentage refers to `referenceLength`. */
export function toPixels(length: string | undefined, referenceLength = 0): number {
  const value = Number.parseFloat(length ?? "") || 0;
  return length?.endsWith("%") ? (value * referenceLength) / 100 : value;
}

export function isTransparent(colour: string): boolean {
  return /^rgba\(.*, 0\)$|\/ 0\)$/.test(colour);
}

/** Converts a mixed colour to sRGB, because programs other than browsers know no other notation. */
export function toPortableColour(value: string): string {
  if (!/^(color|oklab|oklch)\(/.test(value)) return value;
  const context = assertDefined(document.createElement("canvas").getContext("2d") ?? undefined, "a canvas");
  context.fillStyle = value;
  context.fillRect(0, 0, 1, 1);
  const [red, green, blue, alpha = 255] = context.getImageData(0, 0, 1, 1).data;
  return alpha === 255
    ? `rgb(${red}, ${green}, ${blue})`
    : `rgba(${red}, ${green}, ${blue}, ${(alpha / 255).toFixed(3)})`;
}

export function hasTransform({ transform, translate, rotate, scale }: CSSStyleDeclaration): boolean {
  return [transform, translate, rotate, scale].some((value) => value !== "none");
}

/** The part of `box` inside its border and padding. */
export function toContentBox({ x, y, width, height }: DOMRect, style: CSSStyleDeclaration): DOMRect {
  const inset = (side: string): number =>
    toPixels(style.getPropertyValue(`border-${side}-width`)) + toPixels(style.getPropertyValue(`padding-${side}`));
  const [left, top] = [inset("left"), inset("top")];
  return new DOMRect(x + left, y + top, width - left - inset("right"), height - top - inset("bottom"));
}
