/** Suggests corrections for unknown names in error messages. */

import { findSynonym } from "./synonyms.ts";

/** Cost of removing or replacing a letter. Adding one costs only 1, because users shorten long names. */
const WRONG_LETTER_COST = 6;

/** Number of letters that are compared. No known word is longer, but a word in a file can have any length. */
const MAX_COMPARED_LENGTH = 60;

/** The cost of turning `input` into `candidate`. */
function distance(input: string, candidate: string): number {
  let costs = Array.from({ length: candidate.length + 1 }, (_, index) => index);
  for (const character of input) {
    let [diagonal = 0] = costs;
    let leftCost = diagonal + WRONG_LETTER_COST;
    costs = costs.map((aboveCost, index) => {
      if (index === 0) return leftCost;
      const substitutionCost = character === candidate[index - 1] ? diagonal : diagonal + WRONG_LETTER_COST;
      diagonal = aboveCost;
      leftCost = Math.min(substitutionCost, aboveCost + WRONG_LETTER_COST, leftCost + 1);
      return leftCost;
    });
  }
  return costs.at(-1) ?? 0;
}

/** The word that is most similar to `input`, ignoring capitals; of several, the first. */
export function nearestWord(input: string, knownWords: readonly string[]): string | undefined {
  const comparedText = input.slice(0, MAX_COMPARED_LENGTH).toLowerCase();
  const distances = knownWords.map((word) => distance(comparedText, word.toLowerCase()));
  return knownWords[distances.indexOf(Math.min(...distances))];
}

/** The word that `input` misspells; undefined if more than a third of it is wrong. */
function findMisspelledWord(input: string, knownWords: readonly string[]): string | undefined {
  const nearest = input === "" ? undefined : nearestWord(input, knownWords);
  const maxDistance = WRONG_LETTER_COST * Math.max(1, Math.floor(input.length / 3));
  return nearest !== undefined && distance(input.toLowerCase(), nearest.toLowerCase()) <= maxDistance
    ? nearest
    : undefined;
}

/** Ends the current sentence and suggests `nearest`. Empty if there is nothing to suggest. */
export function formatSuggestion(nearest: string | undefined): string {
  return nearest === undefined ? "" : `. Did you mean "${nearest}"?`;
}

/**
 * Returns a "Did you mean" suffix, or an empty string. Tries a synonym, a similar spelling, and then a synonym of part
 * of the name, as in `numNodes`.
 */
export function suggestWord(input: string, knownWords: readonly string[]): string {
  const comparedText = input.slice(0, MAX_COMPARED_LENGTH);
  const parts = comparedText.split(/[\s_-]+|(?=[A-Z][a-z])/);
  const [ofPart] = parts.flatMap((part) => findSynonym(part, knownWords) ?? []);
  const nearest = findSynonym(parts.join(""), knownWords) ?? findMisspelledWord(comparedText, knownWords) ?? ofPart;
  return formatSuggestion(nearest);
}

/** Suggests a name that matches `pattern`, such as "r1" for "node1". `knownWords` lists other valid values. */
export function suggestMemberName(input: string, pattern: RegExp, knownWords: readonly string[]): string {
  const [, initial = "", digits] =
    /^([a-z]?)\D*(\d+)$/.exec(input.slice(0, MAX_COMPARED_LENGTH).trim().toLowerCase()) ?? [];
  if (digits === undefined) return suggestWord(input, knownWords);
  // Other tools count from 0.
  const names = [initial, "r", "m", "c"].map((prefix) => `${prefix}${Math.max(1, Number(digits))}`);
  return formatSuggestion(names.find((name) => pattern.test(name)));
}
