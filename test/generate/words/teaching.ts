/**
 * Trains the vectors of words so that a search finds the products that fit a question: the better the words of a
 * question fit a product (`fits.ts`), the nearer their sum has to be to it. The pairs of `training.ts` are trained too,
 * so that words that have nothing to do with the shop keep their places.
 */
import { nextBelow, nextFraction, type RngState, rngStream } from "../../../src/base/rng.ts";
import { LETTERS_WEIGHT } from "../../../src/data/words/sides.ts";
import type { LetterNearness } from "./letterNearness.ts";
import { addPairSlopes, BATCH, type WordPair } from "./training.ts";
import { dot, type Slopes, type Sum, transposed, type WordVectors, weightedSum } from "./wordVectors.ts";

const STEPS = 1_500;
const RATE = 0.01;
/** Cosines are divided by this before the softmax: the smaller it is, the more the nearest products count. */
const TEMPERATURE = 0.06;
/**
 * Factor for the fits of a question with the products before the softmax: the larger it is, the more the best-fitting
 * products count.
 */
const SHARPNESS = 3.5;
/**
 * Factor for the fit of a word with a product: the larger it is, the more often such a word occurs in the questions
 * that are made up about the product.
 */
const DRAWN = 6;
/** Weight of the pairs relative to the questions. */
const PAIRS = 0.3;

export interface Lessons {
  /** The words of each product's text, by their positions in the table, and the weight (`times`) of each. */
  readonly products: readonly { readonly words: readonly number[]; readonly times: readonly number[] }[];
  /** The fit of each word with each product, in a row for each word. */
  readonly fits: Float32Array;
  readonly letters: LetterNearness;
  /** The weight of each word in a question. `shares` has its share of all spoken words, from 0 to 1. */
  readonly weights: Float64Array;
  readonly shares: Float64Array;
  readonly pairs: readonly WordPair[];
}

const NONE = new Float64Array();

/** Draws positions at random, each with a probability proportional to its share. */
class Urn {
  readonly #sums: Float64Array;

  constructor(shares: Float64Array) {
    let sum = 0;
    this.#sums = shares.map((share) => (sum += share));
  }

  draw(chance: RngState): number {
    let [low, high] = [0, this.#sums.length - 1];
    const wanted = nextFraction(chance) * (this.#sums[high] ?? 0);
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#sums[middle] ?? 0) > wanted) high = middle;
      else low = middle + 1;
    }
    return low;
  }
}

/** The softmax of `values`: positive numbers with the sum 1. */
function shared(values: Float64Array): Float64Array {
  const most = values.reduce((largest, value) => Math.max(largest, value), -Infinity);
  const powers = values.map((value) => Math.exp(value - most));
  const sum = powers.reduce((all, value) => all + value, 0);
  return powers.map((value) => value / sum);
}

/** The fit of a question with each product, as shares with the sum 1. */
function wantedOf(question: readonly number[], { fits, weights, products }: Lessons): Float64Array {
  const scores = new Float64Array(products.length);
  for (const word of question) {
    const start = word * products.length;
    for (let at = 0; at < scores.length; at += 1) {
      scores[at] = (scores[at] ?? 0) + (weights[word] ?? 0) * (fits[start + at] ?? 0);
    }
  }
  const spread = Math.sqrt(dot(scores, scores) / scores.length) || 1;
  return shared(scores.map((score) => (SHARPNESS * score) / spread));
}

/** Returns a function that makes up a question for a random product. */
function questionsFrom({ fits, shares, products }: Lessons, chance: RngState): () => readonly number[] {
  const often = shares.map((share) => Math.sqrt(Math.max(share, 1e-7)));
  const anybody = new Urn(often);
  const fitting = products.map((_, product) => {
    return new Urn(often.map((times, word) => times * Math.exp(DRAWN * (fits[word * products.length + product] ?? 0))));
  });
  return () => {
    const urn = fitting[nextBelow(chance, fitting.length)] ?? anybody;
    const telling = Array.from({ length: 1 + nextBelow(chance, 3) }, () => urn.draw(chance));
    const others = Array.from({ length: nextBelow(chance, 4) }, () => anybody.draw(chance));
    return [...new Set([...telling, ...others])];
  };
}

/** Adds the error gradients of `questions`, each compared with all products, to `slopes`. */
function addSlopes(
  slopes: Slopes,
  vectors: WordVectors,
  questions: readonly (readonly number[])[],
  lessons: Lessons,
): void {
  const { products } = lessons;
  const sums = products.map(({ words, times }) => vectors.sumOf(words, times));
  const asked: Sum[] = [];
  const errors = new Float64Array(questions.length * products.length);
  for (const [at, question] of questions.entries()) {
    const sum = vectors.sumOf(question);
    asked.push(sum);
    const letters = lessons.letters.of(question);
    const near = letters.map((cosine, product) => {
      return LETTERS_WEIGHT * cosine + (1 - LETTERS_WEIGHT) * dot(sum.unit, sums[product]?.unit ?? NONE);
    });
    const found = shared(near.map((cosine) => cosine / TEMPERATURE));
    const wanted = wantedOf(question, lessons);
    const row = found.map((share, product) => ((1 - LETTERS_WEIGHT) * (share - (wanted[product] ?? 0))) / TEMPERATURE);
    vectors.spread(slopes, question, sum, weightedSum(row, sums, vectors.width));
    errors.set(row, at * products.length);
  }
  const columns = transposed(errors, products.length);
  for (const [at, { words, times }] of products.entries()) {
    const [sum, column] = [sums[at], columns[at]];
    if (sum === undefined || column === undefined) continue;
    vectors.spread(slopes, words, sum, weightedSum(column, asked, vectors.width), times);
  }
}

/** Trains `vectors` in place. Their lengths must already include the weights of the words. */
export function teach(vectors: WordVectors, lessons: Lessons): void {
  const chance = rngStream(1, 0, 2);
  const ask = questionsFrom(lessons, chance);
  const { values, width } = vectors;
  const ways = new Float32Array(values.length);
  const sizes = new Float64Array(values.length / width);
  for (let step = 0; step < STEPS; step += 1) {
    const slopes: Slopes = new Map();
    addSlopes(slopes, vectors, Array.from({ length: BATCH }, ask), lessons);
    const pairs = Array.from({ length: BATCH }, (): WordPair => {
      return lessons.pairs[nextBelow(chance, lessons.pairs.length)] ?? [[], []];
    });
    addPairSlopes(slopes, vectors, pairs, PAIRS);
    const rate = RATE * (1 - step / STEPS);
    for (const [word, slope] of slopes) {
      // Each word moves by a share of its own length, along the mean of its last gradients (Adam, with one step size
      // per word).
      const size = 0.98 * (sizes[word] ?? 0) + (0.02 * dot(slope, slope)) / width + 1e-14;
      sizes[word] = size;
      const start = word * width;
      const row = values.subarray(start, start + width);
      const length = Math.sqrt(row.reduce((sum, value) => sum + value * value, 0) / width);
      const share = (rate * length) / Math.sqrt(size);
      for (let at = 0; at < width; at += 1) {
        const way = 0.9 * (ways[start + at] ?? 0) + 0.1 * (slope[at] ?? 0);
        ways[start + at] = way;
        row[at] = (row[at] ?? 0) - share * way;
      }
    }
    if (step % 10 === 0) process.stderr.write(`\r${step} of ${STEPS} lessons   `);
  }
}
