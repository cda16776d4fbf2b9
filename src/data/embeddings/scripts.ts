/** Tells the scripts that are written without spaces between words from the others. */

/**
 * A character class, without its brackets. The ranges are spelled out, because the Unicode tables behind `\p{Script}`
 * and the dictionaries behind `Intl.Segmenter` differ between platforms. Korean has spaces, but joins particles to words.
 */
export const SPACELESS_RANGES = [
  "\\u0e00-\\u0eff", // Thai and Lao
  "\\u0f00-\\u109f", // Tibetan and Burmese
  "\\u1780-\\u17ff", // Khmer
  "\\u3005-\\u3007\\u3040-\\u30ff", // Japanese kana
  "\\u3400-\\u9fff\\u{20000}-\\u{3ffff}", // Chinese characters
  "\\uac00-\\ud7af", // Korean
].join("");

const SPACELESS_CHARACTER = new RegExp(`[${SPACELESS_RANGES}]`, "gu");

export function countSpacelessCharacters(text: string): number {
  return text.match(SPACELESS_CHARACTER)?.length ?? 0;
}
