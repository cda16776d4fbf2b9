/**
 * Questions that a released lesson no longer asks. Guesses and votes are saved by the lesson's name and the scene's
 * index, so no other question may take these scenes.
 */

interface RetiredQuestion {
  readonly lesson: string;
  readonly scene: number;
  /** The texts of the choices that the lesson no longer offers. */
  readonly choices: readonly string[];
}

export const RETIRED_QUESTIONS: readonly RetiredQuestion[] = [
  { lesson: "one-search-twice", scene: 1, choices: ["some"] },
  { lesson: "index-rebuild", scene: 1, choices: ["at once", "after 0.1 s", "after about 6 s"] },
  { lesson: "again/index-rebuild", scene: 0, choices: ["after 0.24 s", "after about 3 s", "after about 6 s"] },
];

/** True if one of a completed lesson's guesses, which are saved as text, answers a retired question. */
export function hasRetiredGuess(name: string, guesses: readonly string[]): boolean {
  return RETIRED_QUESTIONS.some(
    ({ lesson, choices }) => lesson === name && choices.some((choiceText) => guesses.includes(choiceText)),
  );
}
