/** Place and size of a tag on the stage, and the amount of words for which it has room. */
import type { Box } from "../../layout/geometry.ts";

/** Widths in units of the stage from which a tag has room for a sentence, and for a word or two. */
const SENTENCE = 200;
const WORD = 110;

/** The style of a tag in the area `box`, and the length of text for which it has room. */
export function tagAt({ x, y, width, height }: Box) {
  const grown = (length: number) => `calc(${length}px * var(--grow))`;
  return {
    style: { left: grown(x), top: grown(y), maxWidth: width, height },
    hasSentence: width >= SENTENCE,
    hasWord: width >= WORD,
  };
}
