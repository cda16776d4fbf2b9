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
/** This many of them take the term as it is spelled, and the others its singular: "leaves" prefers "leaves" to "leave". */
const SPELLING_POSITIONS = 2;
/** The whole term's share of its squared length. The fragments have the rest. */
const WHOLE_TERM_SHARE = 0.5;
/** Longer words tend to be rarer, so a term's weight grows up to this length. */
const MAX_WEIGHTED_LENGTH = 10;

/** Words such as "how" and "not" say little about a topic, but they tell one question from another. */
const FUNCTION_WORD_WEIGHT = 0.5;
const MORE_FUNCTION_WORDS = new Set(
  `about after again also am been before being but can could did does doing get had he her here him his how if just know
  like may might more must need no not now our out please shall she should tell than then there they those up us we were
  what where which while who why will would d ll m re t ve`.split(/\s+/),
);

const SPACELESS_RUN = new RegExp(`([${SPACELESS_RANGES}]+)`, "u");
const CHARACTER_WITH_MARKS = /\P{M}\p{M}*/gu;

/** Gives each character and each pair of neighbours, because any of them may be a word: "电脑" gives 电, 电脑 and 脑. */
function splitSpacelessRun(run: string): readonly string[] {
  const characters = run.match(CHARACTER_WITH_MARKS) ?? [];
  return [...characters, ...characters.slice(1).map((character, index) => characters[index] + character)];
}

/** The units that a search matches: words, and the parts of texts in scripts without spaces. */
export function splitTerms(text: string): readonly string[] {
  // Splitting at a captured run puts the runs at the odd positions.
  return splitWords(text)
    .flatMap((word) => word.split(SPACELESS_RUN).flatMap((part, index) => (index % 2 ? splitSpacelessRun(part) : part)))
    .filter((term) => term !== "");
}

function isFunctionWord(term: string): boolean {
  return isStopWord(term) || MORE_FUNCTION_WORDS.has(term);
}

/** The terms of a query in the singular, without words such as "how" unless it has no others. */
export function listKeywords(query: string): readonly string[] {
  const terms = splitTerms(query);
  return (terms.every(isFunctionWord) ? terms : terms.filter((term) => !isFunctionWord(term))).map(singular);
}

/** Adds a vector of squared length `energy`. A hash's remainder gives the position, and its highest bit the sign. */
function addHashes(sums: Float64Array, hashes: readonly number[], energy: number): void {
  const value = Math.sqrt(energy / hashes.length);
  for (const hash of hashes) {
    const position = hash % WORD_DIMENSION;
    sums[position] = (sums[position] ?? 0) + (hash >= 0x8000_0000 ? -value : value);
  }
}

/** A term that occurs n times counts 1 + ln n times. */
export function embedWords(text: string): EmbeddingResult {
  const counts = new Map<string, number>();
  for (const term of splitTerms(text)) counts.set(term, (counts.get(term) ?? 0) + 1);
  const sums = new Float64Array(WORD_DIMENSION);
  for (const [term, count] of counts) {
    const stem = singular(term);
    const weight = (1 + ln(count)) * (isFunctionWord(term) ? FUNCTION_WORD_WEIGHT : 1);
    const energy = weight * weight * Math.min(stem.length, MAX_WEIGHTED_LENGTH);
    const termHashes = TERM_SALTS.map((salt, index) => textHash(index < SPELLING_POSITIONS ? term : stem, salt));
    addHashes(sums, termHashes, energy * WHOLE_TERM_SHARE);
    addHashes(sums, hashFragments(stem), energy * (1 - WHOLE_TERM_SHARE));
  }
  const vector = tryNormalize(sums);
  return vector === undefined ? EMPTY_TEXT_ERROR : { ok: true, vector };
}
