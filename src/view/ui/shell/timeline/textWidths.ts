/**
 * Widths of texts on the canvas. Each text is measured once for each font, because measuring takes longer than drawing.
 */
import type { Palette } from "../../drawing/figures/palette.ts";

/** Keyed by palette, which is replaced when a font loads. */
const widthCache = new WeakMap<Palette, Record<"label" | "strong", Map<string, number>>>();

const MAX_CACHED_WIDTHS = 500;

export interface TextContext {
  font: string;
  measureText(text: string): { readonly width: number };
}

/** The width of `text` in CSS pixels, in the normal or bold font of `palette`. This may change the font of `context`. */
export function textWidth(context: TextContext, palette: Palette, fontKind: "label" | "strong", text: string): number {
  const faces = widthCache.get(palette) ?? { label: new Map<string, number>(), strong: new Map<string, number>() };
  widthCache.set(palette, faces);
  const widths = faces[fontKind];
  const measured = widths.get(text);
  if (measured !== undefined) return measured;
  context.font = palette[fontKind];
  const { width } = context.measureText(text);
  if (widths.size >= MAX_CACHED_WIDTHS) widths.clear();
  widths.set(text, width);
  return width;
}
