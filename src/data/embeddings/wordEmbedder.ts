/**
 * Embeds users' texts for the search by words. Like `lexicalEmbedder.ts`, it hashes words and their fragments and needs
 * no vocabulary. It is made for long texts, in which a rare word must stand out from the collisions of all others.
 * A change to any constant here changes the vectors of saved runs, and needs a new `TextVersion`.
 */
import { ln } from "../../base/deterministicMath.ts";
import { type EmbeddingResult, tryNormalize } from "./embedding.ts";
import { EMPTY_TEXT_ERROR, hashFragments, isStopWord, singular, splitWords } from "./lexicalEmbedder.ts";
import { SPACELESS_RANGES } from "./scripts.ts";
import { textHash } from "./textHash.ts";

export const WORD_DIMENSION = 1_024;

/** A whole term is hashed to several positions, so that a collision imitates only a small part of it. */
const TERM_SALTS = [16, 17, 18, 19, 20, 21, 22, 23];
/** This many of the positions take the term as it is spelled, and the others its singular: "leaves" prefers "leaves" to "leave". */
const SPELLING_POSITIONS = 2;
/** The whole word's share of its squared weight. Its fragments have the rest. */
const WHOLE_WORD_SHARE = 0.5;
/** Longer words tend to be rarer, so a word's weight grows up to this length. */
const MAX_WEIGHTED_LENGTH = 10;
/** Multiplies the squared weights in the first line, so that a long answer does not drown its question. */
const TITLE_FACTOR = 2;

/** Words such as "how" and "not" say little about a topic, but they tell one question from another. */
const FUNCTION_WORD_WEIGHT = 0.5;
const MORE_FUNCTION_WORDS = new Set(
  `about after again also am been before being but can could did does doing get had he her here him his how if just know
  like may might more must need no not now our out please shall she should tell than then there they those up us we were
  what where which while who why will would d ll m re t ve`.split(/\s+/),
);

const SPACELESS_RUN = new RegExp(`[${SPACELESS_RANGES}]+`, "gu");
const CHARACTER_WITH_MARKS = /\P{M}\p{M}*/gu;
/** The scripts before this character, such as Thai, spell with letters, so their words have more characters than Chinese words. */
const FIRST_SYLLABIC_CHARACTER = "\u3000";
/** The squared weights of sequences of one, two and three characters. A word's squared weight is its length. */
const SQUARED_WEIGHTS_OF_LETTERS = [0.5, 2, 4];
const SQUARED_WEIGHTS_OF_SYLLABLES = [2, 3];
/** A sequence that stands by itself, as a short query does, is surely a word. */
const WHOLE_RUN_FACTOR = 4;

interface Terms {
  readonly words: readonly string[];
  /** The short sequences of characters in scripts without spaces, with their squared weights. */
  readonly sequences: ReadonlyMap<string, number>;
}

/** Without spaces, any short sequence may be a word: "用电脑" gives 用, 电, 脑, 用电 and 电脑. Repetitions do not count. */
function splitTerms(text: string): Terms {
  const spacedText = splitWords(text).join(" ");
  const sequences = new Map<string, number>();
  for (const [run] of spacedText.matchAll(SPACELESS_RUN)) {
    const characters = run.match(CHARACTER_WITH_MARKS) ?? [];
    const squaredWeights = run < FIRST_SYLLABIC_CHARACTER ? SQUARED_WEIGHTS_OF_LETTERS : SQUARED_WEIGHTS_OF_SYLLABLES;
    for (const [extra, squaredWeight] of squaredWeights.entries())
      for (let start = 0; start + extra < characters.length; start += 1) {
        const sequence = characters.slice(start, start + extra + 1).join("");
        const factor = sequence === run ? WHOLE_RUN_FACTOR : 1;
        sequences.set(sequence, Math.max(sequences.get(sequence) ?? 0, squaredWeight * factor));
      }
  }
  return { words: spacedText.replace(SPACELESS_RUN, " ").match(/\S+/g) ?? [], sequences };
}

function isFunctionWord(word: string): boolean {
  return isStopWord(word) || MORE_FUNCTION_WORDS.has(word);
}

/** True if one of the texts has a term of the query. Words such as "how" count only in a query without others. */
export function shareKeywords(query: string, texts: readonly string[]): boolean {
  const [wanted, found] = [splitTerms(query), splitTerms(texts.join(" "))];
  const keywords = wanted.words.filter((word) => !isFunctionWord(word));
  const stems = new Set(found.words.map(singular));
  return (
    (keywords.length > 0 ? keywords : wanted.words).some((word) => stems.has(singular(word))) ||
    [...wanted.sequences.keys()].some((sequence) => found.sequences.has(sequence))
  );
}

/** Adds a vector of squared length `squaredWeight`. A hash's remainder gives the position, and its highest bit the sign. */
function addHashes(sums: Float64Array, hashes: readonly number[], squaredWeight: number): void {
  const value = Math.sqrt(squaredWeight / hashes.length);
  for (const hash of hashes) {
    const position = hash % WORD_DIMENSION;
    sums[position] = (sums[position] ?? 0) + (hash >= 0x8000_0000 ? -value : value);
  }
}

function hashTerm(spelling: string, stem = spelling): readonly number[] {
  return TERM_SALTS.map((salt, index) => textHash(index < SPELLING_POSITIONS ? spelling : stem, salt));
}

/** A word that occurs n times counts 1 + ln n times. */
export function embedWords(text: string): EmbeddingResult {
  const { words, sequences } = splitTerms(text);
  const firstLine = splitTerms(text.split("\n", 1)[0] ?? "");
  const titleTerms = new Set([...firstLine.words, ...firstLine.sequences.keys()]);
  const titleFactor = (term: string): number => (titleTerms.has(term) ? TITLE_FACTOR : 1);
  const counts = new Map<string, number>();
  for (const word of words) counts.set(word, (counts.get(word) ?? 0) + 1);
  const sums = new Float64Array(WORD_DIMENSION);
  for (const [word, count] of counts) {
    const stem = singular(word);
    const weight = (1 + ln(count)) * (isFunctionWord(word) ? FUNCTION_WORD_WEIGHT : 1);
    const squaredWeight = titleFactor(word) * weight * weight * Math.min(stem.length, MAX_WEIGHTED_LENGTH);
    addHashes(sums, hashTerm(word, stem), squaredWeight * WHOLE_WORD_SHARE);
    addHashes(sums, hashFragments(stem), squaredWeight * (1 - WHOLE_WORD_SHARE));
  }
  for (const [sequence, squaredWeight] of sequences)
    addHashes(sums, hashTerm(sequence), titleFactor(sequence) * squaredWeight);
  const vector = tryNormalize(sums);
  return vector === undefined ? EMPTY_TEXT_ERROR : { ok: true, vector };
}
