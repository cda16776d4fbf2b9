/** Contrastive training: each text should be closer to its partner than to any other text in the batch. */
import { type RngState, randomIntBelow, rngStream } from "../../../src/base/rng.ts";
import { dot, type Gradients, type TextVector, transposed, type WordVectors, weightedSum } from "./wordVectors.ts";

/** Two texts that belong together, each as the positions of its words in the table. */
export type WordPair = readonly [readonly number[], readonly number[]];

export const BATCH_SIZE = 256;
/** Cosines are divided by this before the softmax: the smaller it is, the more the nearest wrong partner counts. */
const TEMPERATURE = 0.2;
const LEARNING_RATE = 0.005;

/** Trains the vectors on all pairs once, in random order. */
export function trainPairs(vectors: WordVectors, pairs: readonly WordPair[]): void {
  const chance = rngStream(1, 0, 1);
  /** The sum of each word's squared gradients so far. A word that has moved much moves more slowly (Adagrad). */
  const moved = new Float64Array(vectors.values.length / vectors.width).fill(1e-8);
  const order = shuffled(pairs, chance);
  for (let at = 0; at + BATCH_SIZE <= order.length; at += BATCH_SIZE) {
    const slopes: Gradients = new Map();
    addPairGradients(slopes, vectors, order.slice(at, at + BATCH_SIZE), 1);
    for (const [word, slope] of slopes) move(vectors, moved, word, slope);
    process.stderr.write(`\r${at} of ${order.length} pairs`);
  }
}

function shuffled(pairs: readonly WordPair[], chance: RngState): readonly WordPair[] {
  const order = [...pairs];
  for (let at = order.length - 1; at > 0; at -= 1) {
    const other = randomIntBelow(chance, at + 1);
    const [one, two] = [order[at], order[other]];
    if (one !== undefined && two !== undefined) [order[at], order[other]] = [two, one];
  }
  return order;
}

function move({ values, width }: WordVectors, moved: Float64Array, word: number, slope: Float64Array): void {
  const sum = (moved[word] ?? 0) + dot(slope, slope) / width;
  moved[word] = sum;
  const rate = LEARNING_RATE / Math.sqrt(sum);
  const start = word * width;
  for (let at = 0; at < width; at += 1) values[start + at] = (values[start + at] ?? 0) - rate * (slope[at] ?? 0);
}

/** Adds the gradients of one batch, scaled by `share`, to `slopes`. */
export function addPairGradients(
  slopes: Gradients,
  vectors: WordVectors,
  pairs: readonly WordPair[],
  share: number,
): void {
  const ones = pairs.map(([words]) => vectors.sumOf(words));
  const others = pairs.map(([, words]) => vectors.sumOf(words));
  const errors = errorsOf(ones, others, share);
  const columns = transposed(errors, BATCH_SIZE);
  for (const [at, [words, partners]] of pairs.entries()) {
    const [one, other, column] = [ones[at], others[at], columns[at]];
    if (one === undefined || other === undefined || column === undefined) continue;
    const row = errors.subarray(at * BATCH_SIZE, (at + 1) * BATCH_SIZE);
    vectors.spread(slopes, words, one, weightedSum(row, others, vectors.width));
    vectors.spread(slopes, partners, other, weightedSum(column, ones, vectors.width));
  }
}

/** The error of each two texts of the batch: above 0 if they are too near, below 0 for partners too far apart. */
function errorsOf(ones: readonly TextVector[], others: readonly TextVector[], share: number): Float64Array {
  const near = new Float64Array(BATCH_SIZE * BATCH_SIZE);
  const byRow = new Float64Array(BATCH_SIZE);
  const byColumn = new Float64Array(BATCH_SIZE);
  for (const [row, one] of ones.entries()) {
    for (const [column, other] of others.entries()) {
      const nearness = Math.exp((dot(one.unit, other.unit) - 1) / TEMPERATURE);
      near[row * BATCH_SIZE + column] = nearness;
      byRow[row] = (byRow[row] ?? 0) + nearness;
      byColumn[column] = (byColumn[column] ?? 0) + nearness;
    }
  }
  return near.map((nearness, at) => {
    const column = at % BATCH_SIZE;
    const row = (at - column) / BATCH_SIZE;
    const found = (nearness / (byRow[row] ?? 1) + nearness / (byColumn[column] ?? 1)) / 2;
    return (share * (row === column ? found - 1 : found)) / TEMPERATURE;
  });
}
