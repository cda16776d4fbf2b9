/**
 * Fine-tunes word vectors on synthetic queries, moving each query towards the products that `wordRelevance.ts` scores
 * highly. Pair training continues alongside, so that words unrelated to the catalogue do not drift.
 */
import { nextFraction, type RngState, randomIntBelow, rngStream } from "../../../src/base/rng.ts";
import { LEXICAL_WEIGHT } from "../../../src/data/wordVectors/hybridEmbedding.ts";
import type { LexicalSimilarity } from "./lexicalSimilarity.ts";
import { addPairGradients, BATCH_SIZE, type WordPair } from "./pairTraining.ts";
import { dot, type Gradients, type TextVector, transposed, type WordVectors, weightedSum } from "./wordVectors.ts";

const STEPS = 1_500;
const LEARNING_RATE = 0.01;
/** Cosines are divided by this before the softmax: the smaller it is, the more the nearest products count. */
const TEMPERATURE = 0.06;
/** Scales relevance before the softmax. Higher values concentrate the target on the best products. */
const SHARPNESS = 3.5;
/** Higher values make a product's most relevant words more frequent in its synthetic queries. */
const SAMPLING_SHARPNESS = 6;
/** Relative to the query loss. */
const PAIR_LOSS_WEIGHT = 0.3;

export interface QueryTrainingData {
  /** The words of each product's text, by their positions in the table, and the weight (`times`) of each. */
  readonly products: readonly { readonly words: readonly number[]; readonly times: readonly number[] }[];
  /** The fit of each word with each product, in a row for each word. */
  readonly fits: Float32Array;
  readonly letters: LexicalSimilarity;
  /** The weight of each word in a question. `shares` has its share of all spoken words, from 0 to 1. */
  readonly weights: Float64Array;
  readonly shares: Float64Array;
  readonly pairs: readonly WordPair[];
}

const NONE = new Float64Array();

/** Draws positions at random, each with a probability proportional to its share. */
class WeightedSampler {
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

function softmax(values: Float64Array): Float64Array {
  const most = values.reduce((largest, value) => Math.max(largest, value), -Infinity);
  const powers = values.map((value) => Math.exp(value - most));
  const sum = powers.reduce((all, value) => all + value, 0);
  return powers.map((value) => value / sum);
}

/** The query's relevance to each product, as a probability distribution. */
function targetDistribution(question: readonly number[], { fits, weights, products }: QueryTrainingData): Float64Array {
  const scores = new Float64Array(products.length);
  for (const word of question) {
    const start = word * products.length;
    for (let at = 0; at < scores.length; at += 1) {
      scores[at] = (scores[at] ?? 0) + (weights[word] ?? 0) * (fits[start + at] ?? 0);
    }
  }
  const spread = Math.sqrt(dot(scores, scores) / scores.length) || 1;
  return softmax(scores.map((score) => (SHARPNESS * score) / spread));
}

/** Returns a function that generates a query for a random product. */
function createQuerySampler({ fits, shares, products }: QueryTrainingData, chance: RngState): () => readonly number[] {
  const often = shares.map((share) => Math.sqrt(Math.max(share, 1e-7)));
  const anybody = new WeightedSampler(often);
  const fitting = products.map((_, product) => {
    return new WeightedSampler(
      often.map((times, word) => times * Math.exp(SAMPLING_SHARPNESS * (fits[word * products.length + product] ?? 0))),
    );
  });
  return () => {
    const urn = fitting[randomIntBelow(chance, fitting.length)] ?? anybody;
    const telling = Array.from({ length: 1 + randomIntBelow(chance, 3) }, () => urn.draw(chance));
    const others = Array.from({ length: randomIntBelow(chance, 4) }, () => anybody.draw(chance));
    return [...new Set([...telling, ...others])];
  };
}

/** Adds the error gradients of `questions`, each compared with all products, to `slopes`. */
function addQueryGradients(
  slopes: Gradients,
  vectors: WordVectors,
  questions: readonly (readonly number[])[],
  lessons: QueryTrainingData,
): void {
  const { products } = lessons;
  const sums = products.map(({ words, times }) => vectors.sumOf(words, times));
  const asked: TextVector[] = [];
  const errors = new Float64Array(questions.length * products.length);
  for (const [at, question] of questions.entries()) {
    const sum = vectors.sumOf(question);
    asked.push(sum);
    const letters = lessons.letters.of(question);
    const near = letters.map((cosine, product) => {
      return LEXICAL_WEIGHT * cosine + (1 - LEXICAL_WEIGHT) * dot(sum.unit, sums[product]?.unit ?? NONE);
    });
    const found = softmax(near.map((cosine) => cosine / TEMPERATURE));
    const wanted = targetDistribution(question, lessons);
    const row = found.map((share, product) => ((1 - LEXICAL_WEIGHT) * (share - (wanted[product] ?? 0))) / TEMPERATURE);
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
export function trainOnQueries(vectors: WordVectors, lessons: QueryTrainingData): void {
  const chance = rngStream(1, 0, 2);
  const ask = createQuerySampler(lessons, chance);
  const { values, width } = vectors;
  const ways = new Float32Array(values.length);
  const sizes = new Float64Array(values.length / width);
  for (let step = 0; step < STEPS; step += 1) {
    const slopes: Gradients = new Map();
    addQueryGradients(slopes, vectors, Array.from({ length: BATCH_SIZE }, ask), lessons);
    const pairs = Array.from({ length: BATCH_SIZE }, (): WordPair => {
      return lessons.pairs[randomIntBelow(chance, lessons.pairs.length)] ?? [[], []];
    });
    addPairGradients(slopes, vectors, pairs, PAIR_LOSS_WEIGHT);
    const rate = LEARNING_RATE * (1 - step / STEPS);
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
