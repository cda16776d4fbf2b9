/**
 * Embeds texts by their letters, without a trained model ("lexical similarity"): texts are close when they share words
 * or parts of words. Each word, and with half the weight each part of 3 to 5 characters, is hashed to a position of the
 * vector and a sign; "<" and ">" mark the ends of the word. A word that occurs n times counts 1 + ln n times. There is
 * no vocabulary, so a text has the same vector everywhere (the hashing trick, Weinberger et al. 2009; subwords as in
 * fastText, Bojanowski et al. 2017).
 */
import { ln } from "../../base/deterministicMath.ts";
import { type EmbeddingResult, tryNormalize } from "./embedding.ts";
import { textHash } from "./textHash.ts";

export const lexicalDimension = 256;

/** Words such as "the", which say nothing about a product. They count only in a text without other words. */
const stopWords = new Set(
  "a an and any are as at be by do for from has have i in into is it its me my of on one or so some that the their them these this to want was when with you your".split(
    " ",
  ),
);

const wordWeight = 2;
const gramWeight = 1;
const shortestGram = 3;
const longestGram = 5;
const wordSalt = 1;
const gramSalt = 2;

const wordPattern = /[\p{L}\p{N}][\p{L}\p{N}\p{M}]*/gu;

export interface WeightedText {
  readonly text: string;
  readonly weight: number;
}

/** Matches "'s" at the end of a word, with either apostrophe. */
const possessive = /['\u2019]s(?![\p{L}\p{N}])/gu;

/** The words of `text` in order: NFKC-normalised, in lower case, and without "'s". */
export function splitWords(text: string): string[] {
  return text.normalize("NFKC").toLowerCase().replace(possessive, "").match(wordPattern) ?? [];
}

/** The words of `text` in the singular. */
export function tokenize(text: string): string[] {
  return splitWords(text).map(singular);
}

/** The singular of a plural with one of the three most common English endings. Other words stay as they are. */
export function singular(word: string): string {
  if (word.length < 4 || !word.endsWith("s") || /(?:ss|us|is)$/.test(word)) return word;
  if (word.length > 4 && word.endsWith("ies")) return `${word.slice(0, -3)}y`;
  if (/(?:sh|ch|x|ss)es$/.test(word)) return word.slice(0, -2);
  return word.slice(0, -1);
}

/** The embedding of a text; a message when the text has no letter or digit. */
export function embedText(text: string): EmbeddingResult {
  return embedWeighted([{ text, weight: 1 }]);
}

/**
 * Caches each word's hashed features, whole-word feature first. A feature is a vector index, or `~index` for a negative
 * sign.
 */
export type WordFeatureCache = Map<string, Int16Array>;

/** The embedding of a text in parts: a word in a part of weight 3 counts as if it occurred three times. */
export function embedWeighted(parts: readonly WeightedText[], memory: WordFeatureCache = new Map()): EmbeddingResult {
  const vector = tryNormalize(sumLexicalFeatures(weighWords(parts), lexicalDimension, memory));
  return vector === undefined ? EMPTY_TEXT_ERROR : { ok: true, vector };
}

export const EMPTY_TEXT_ERROR: EmbeddingResult = {
  ok: false,
  message: "Type at least one word with a letter or a digit in it.",
};

/** A word and its weight in a text: `times` is 1 + ln n if the word occurs n times. */
export type WeightedWord = readonly [word: string, times: number];

/** The meaningful words of a text with their weights, in the order of their first occurrence. */
export function weighWords(parts: readonly WeightedText[]): readonly WeightedWord[] {
  const counts = new Map<string, number>();
  for (const part of parts) {
    for (const word of tokenize(part.text)) counts.set(word, (counts.get(word) ?? 0) + part.weight);
  }
  const significant = [...counts].filter(([word]) => !isStopWord(word));
  return (significant.length === 0 ? [...counts] : significant).map(([word, count]) => [word, 1 + ln(count)]);
}

export function isStopWord(word: string): boolean {
  return stopWords.has(word);
}

/** Returns the unnormalised lexical embedding. Do not share `memory` between different dimensions. */
export function sumLexicalFeatures(
  words: readonly WeightedWord[],
  dimension: number,
  memory: WordFeatureCache,
): Float64Array {
  const sums = new Float64Array(dimension);
  for (const [word, times] of words) {
    let features = memory.get(word);
    if (features === undefined) {
      features = featuresOf(word, dimension);
      memory.set(word, features);
    }
    addFeatures(sums, features, times);
  }
  return sums;
}

export function hashFragments(word: string): number[] {
  const hashes: number[] = [];
  const delimitedWord = `<${word}>`;
  for (let start = 0; start < delimitedWord.length; start += 1) {
    for (let size = shortestGram; size <= longestGram && start + size <= delimitedWord.length; size += 1) {
      hashes.push(textHash(delimitedWord, gramSalt, start, start + size));
    }
  }
  return hashes;
}

function featuresOf(word: string, dimension: number): Int16Array {
  return Int16Array.from([textHash(word, wordSalt), ...hashFragments(word)], (hash) => feature(hash, dimension));
}

/** A feature of a word from its hash: the remainder gives the position in the vector, the highest bit the sign. */
function feature(hash: number, dimension: number): number {
  const component = hash % dimension;
  return hash >= 0x8000_0000 ? ~component : component;
}

function addFeatures(sums: Float64Array, features: Int16Array, times: number): void {
  let weight = wordWeight * times;
  for (let index = 0; index < features.length; index += 1) {
    const signedComponent = features[index] ?? 0;
    const component = signedComponent < 0 ? ~signedComponent : signedComponent;
    sums[component] = (sums[component] ?? 0) + (signedComponent < 0 ? -weight : weight);
    weight = gramWeight * times;
  }
}
