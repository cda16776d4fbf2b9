/**
 * Widths of texts on the canvas. Each text is measured once for each font, because measuring takes longer than drawing.
 */
import type { Palette } from "../../drawing/figures/palette.ts";

/** Keyed by palette, which is replaced when a font loads. */
const widthCache = new WeakMap<Palette, Record<"label" | "strong", Map<string, number>>>();

const MAX_CACHED_WIDTHS = 500;

/** The width of `text` in CSS pixels, in the normal or bold font of `ink`. This may change the font of `context`. */
export function textWidth(
  context: CanvasRenderingContext2D,
  ink: Palette,
  face: "label" | "strong",
  text: string,
): number {
  const faces = widthCache.get(ink) ?? { label: new Map<string, number>(), strong: new Map<string, number>() };
  widthCache.set(ink, faces);
  const widths = faces[face];
  const measured = widths.get(text);
  if (measured !== undefined) return measured;
  context.font = ink[face];
  const { width } = context.measureText(text);
  if (widths.size >= MAX_CACHED_WIDTHS) widths.clear();
  widths.set(text, width);
  return width;
}
