/** Converts a tag's layout box to inline styles, and reports how much text fits. */
import type { Box } from "../../../../layout/geometry.ts";

/** Widths are in stage units. */
const MIN_SENTENCE_WIDTH = 200;
const MIN_WORD_WIDTH = 110;

export function computeTagStyle({ x, y, width, height }: Box) {
  const grown = (length: number) => `calc(${length}px * var(--grow))`;
  return {
    style: { left: grown(x), top: grown(y), maxWidth: width, height },
    hasSentence: width >= MIN_SENTENCE_WIDTH,
    hasWord: width >= MIN_WORD_WIDTH,
  };
}
