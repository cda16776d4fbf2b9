/** Suggests corrections for unknown names in error messages. */

import { currentSpelling } from "../parsing/aliases.ts";
import { findSynonym } from "./synonyms.ts";

/** Cost of removing or replacing a letter. Adding one costs only 1, because users shorten long names. */
const WRONG_LETTER_COST = 6;

/** Number of letters that are compared. No known word is longer, but a word in a file can have any length. */
const MAX_COMPARED_LENGTH = 60;

/** The cost of turning `given` into `wanted`. */
function distance(given: string, wanted: string): number {
  let costs = Array.from({ length: wanted.length + 1 }, (_, at) => at);
  for (const letter of given) {
    let [diagonal = 0] = costs;
    let before = diagonal + WRONG_LETTER_COST;
    costs = costs.map((above, at) => {
      if (at === 0) return before;
      const same = letter === wanted[at - 1] ? diagonal : diagonal + WRONG_LETTER_COST;
      diagonal = above;
      before = Math.min(same, above + WRONG_LETTER_COST, before + 1);
      return before;
    });
  }
  return costs.at(-1) ?? 0;
}

/** The word that is most similar to `given`, ignoring capitals; of several, the first. */
export function nearestWord(given: string, words: readonly string[]): string | undefined {
  const letters = given.slice(0, MAX_COMPARED_LENGTH).toLowerCase();
  const far = words.map((word) => distance(letters, word.toLowerCase()));
  return words[far.indexOf(Math.min(...far))];
}

/** The word that `given` misspells; undefined if more than a third of it is wrong. */
function misspelled(given: string, words: readonly string[]): string | undefined {
  const nearest = given === "" ? undefined : nearestWord(given, words);
  const most = WRONG_LETTER_COST * Math.max(1, Math.floor(given.length / 3));
  return nearest !== undefined && distance(given.toLowerCase(), nearest.toLowerCase()) <= most ? nearest : undefined;
}

/** Ends the current sentence and suggests `nearest`. Empty if there is nothing to suggest. */
export function formatSuggestion(nearest: string | undefined): string {
  return nearest === undefined ? "" : `. Did you mean "${nearest}"?`;
}

/**
 * Returns a "Did you mean" suffix, or an empty string. Tries a synonym, a similar spelling, and then a synonym of part
 * of the name, as in `numNodes`.
 */
export function suggestWord(given: string, words: readonly string[]): string {
  const letters = given.slice(0, MAX_COMPARED_LENGTH);
  const parts = letters.split(/[\s_-]+|(?=[A-Z][a-z])/);
  const [ofPart] = parts.flatMap((part) => findSynonym(part, words) ?? []);
  const nearest = findSynonym(parts.join(""), words) ?? misspelled(letters, words) ?? ofPart;
  return formatSuggestion(nearest && currentSpelling(nearest, words));
}

/** Suggests a name that matches `pattern`, such as "r1" for "node1". `words` lists other valid values. */
export function suggestMemberName(given: string, pattern: RegExp, words: readonly string[]): string {
  const [, initial = "", digits] =
    /^([a-z]?)\D*(\d+)$/.exec(given.slice(0, MAX_COMPARED_LENGTH).trim().toLowerCase()) ?? [];
  if (digits === undefined) return suggestWord(given, words);
  // Other tools count from 0.
  const names = [initial, "r", "m", "c"].map((letter) => `${letter}${Math.max(1, Number(digits))}`);
  return formatSuggestion(names.find((name) => pattern.test(name)));
}
