/**
 * Saved follow-up runs refer to a built-in lesson by name, and to its choices by position. This file translates
 * positions that were saved while some questions listed their choices in reverse.
 */

/** Saved beside such positions. Positions without it use the reversed order. */
export const CHOICE_ORDER = 2;

/** The number of choices of each reversed question, keyed by the lesson's name and the scene's index. */
export const REVERSED_QUESTIONS: ReadonlyMap<string, number> = new Map([
  ["what-is-an-embedding 2", 2],
  ["earlier-term 3", 2],
  ["again/earlier-term 0", 2],
  ["monotonic-reads 2", 2],
  ["monotonic-reads 6", 2],
  ["again/monotonic-reads 1", 2],
  ["never-starts 1", 3],
  ["again/never-starts 0", 2],
  ["two-replicas 2", 2],
  ["unclean-election 2", 2],
  ["again/unclean-election 0", 2],
  ["leases-and-fencing 1", 2],
  ["again/leases-and-fencing 0", 2],
]);

/** Translates a lesson's guesses, which are listed by scene. */
export function upgradeGuesses<Guess>(lesson: string, guesses: readonly Guess[]): (Guess | number)[] {
  return guesses.map((guess, scene) => {
    const count = REVERSED_QUESTIONS.get(`${lesson} ${scene}`);
    return typeof guess === "number" && count !== undefined ? count - 1 - guess : guess;
  });
}
