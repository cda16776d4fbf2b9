/** Sizes of the diagram's texts. They are estimated, so that a layout is the same in every browser and in a file. */

/** In pixels. A page that enlarges its text scales the whole figure. */
export const FONT_SIZE = 14;
export const SMALL_FONT_SIZE = 13;
export const LINE_HEIGHT = 16;

/** Upper bounds for the widths of semibold characters, in em. The first match counts. */
const CHARACTER_WIDTHS: readonly (readonly [RegExp, number])[] = [
  [/[ ijl.,:;'’!|I]/, 0.3],
  [/[ftr()]/, 0.42],
  [/[mwMW%@]/, 0.98],
  [/[a-z?–-]/, 0.61],
  [/[\d€]/, 0.67],
  [/[ -~]/, 0.76],
];

export function estimateTextWidth(text: string, fontSize: number = SMALL_FONT_SIZE): number {
  let width = 0;
  for (const character of text) width += CHARACTER_WIDTHS.find(([pattern]) => pattern.test(character))?.[1] ?? 1;
  return Math.ceil(width * fontSize);
}

/** Breaks a text at spaces. A single word may be wider than `maxWidth`. */
export function wrapText(text: string, maxWidth: number, fontSize: number = SMALL_FONT_SIZE): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(" ")) {
    const longerLine = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && estimateTextWidth(longerLine, fontSize) <= maxWidth) lines[lines.length - 1] = longerLine;
    else lines.push(word);
  }
  return lines;
}
