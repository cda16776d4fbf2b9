import { ourWord } from "./otherWords.ts";

/** Cost of removing or replacing a letter. Adding one costs only 1, because people shorten long names. */
const WRONG_LETTER = 6;

/** Number of letters that are compared. No known word is longer, but a word in a file can have any length. */
const LETTERS = 60;

/** The cost of turning `given` into `wanted`. */
function distance(given: string, wanted: string): number {
  let costs = Array.from({ length: wanted.length + 1 }, (_, at) => at);
  for (const letter of given) {
    let [diagonal = 0] = costs;
    let before = diagonal + WRONG_LETTER;
    costs = costs.map((above, at) => {
      if (at === 0) return before;
      const same = letter === wanted[at - 1] ? diagonal : diagonal + WRONG_LETTER;
      diagonal = above;
      before = Math.min(same, above + WRONG_LETTER, before + 1);
      return before;
    });
  }
  return costs.at(-1) ?? 0;
}

/** The word that is most similar to `given`, ignoring capitals; of several, the first. */
export function nearestWord(given: string, words: readonly string[]): string | undefined {
  const letters = given.slice(0, LETTERS).toLowerCase();
  const far = words.map((word) => distance(letters, word.toLowerCase()));
  return words[far.indexOf(Math.min(...far))];
}

/** The word that `given` misspells; undefined if more than a third of it is wrong. */
function misspelled(given: string, words: readonly string[]): string | undefined {
  const nearest = given === "" ? undefined : nearestWord(given, words);
  const most = WRONG_LETTER * Math.max(1, Math.floor(given.length / 3));
  return nearest !== undefined && distance(given.toLowerCase(), nearest.toLowerCase()) <= most ? nearest : undefined;
}

/** The end of a sentence that names `nearest`; empty without one. */
export function sentenceEnd(nearest: string | undefined): string {
  return nearest === undefined ? "" : `; the nearest is "${nearest}"`;
}

/**
 * The end of a sentence that names the word that was probably meant, or nothing: ours for the same thing, one with
 * nearly the same letters, or ours for a part of it, as for `numNodes`.
 */
export function nearestIs(given: string, words: readonly string[]): string {
  const letters = given.slice(0, LETTERS);
  const parts = letters.split(/[\s_-]+|(?=[A-Z][a-z])/);
  const [ofPart] = parts.flatMap((part) => ourWord(part, words) ?? []);
  return sentenceEnd(ourWord(parts.join(""), words) ?? misspelled(letters, words) ?? ofPart);
}

/**
 * The end of a sentence that gives the name which was probably meant and matches `pattern`, such as "r1" for "node1".
 * `words` may stand in place of a name.
 */
export function nearestName(given: string, pattern: RegExp, words: readonly string[]): string {
  const [, initial = "", digits] = /^([a-z]?)\D*(\d+)$/.exec(given.slice(0, LETTERS).trim().toLowerCase()) ?? [];
  if (digits === undefined) return nearestIs(given, words);
  // Other tools count from 0.
  const names = [initial, "r", "m", "c"].map((letter) => `${letter}${Math.max(1, Number(digits))}`);
  return sentenceEnd(names.find((name) => pattern.test(name)));
}
