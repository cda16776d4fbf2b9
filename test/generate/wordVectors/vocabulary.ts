/** Chooses the words of the table: the most frequent of English, the shop's own, and rarer ones near to a product. */

import { catalogueTexts } from "../../../src/data/datasets/products.ts";
import { weightedProductTexts } from "../../../src/data/datasets/productTexts.ts";
import { tokenize, weighWords } from "../../../src/data/embeddings/lexicalEmbedder.ts";
import { ENCODER_DIMENSION } from "./encodeWords.ts";
import { commonWords } from "./sourcePackages.ts";

/** Number of the most frequent words, which are in the table whatever they mean. */
const COMMON_WORD_COUNT = 6_000;
/** Number of rarer words in the table: those with a meaning nearest to a product. */
const RELATED_WORD_COUNT = 12_000;
/** Rank by frequency from which a word has to be in the dictionary: most others are names and misspellings. */
const DICTIONARY_CHECK_RANK = 18_000;
/** Share of all spoken words at which a word has the weight 1/2 (smooth inverse frequency, Arora et al. 2017). */
const HALF_WEIGHT_FREQUENCY = 0.001;

/** A word of the table, in the form in which the embedder looks words up. */
interface TableWord {
  readonly key: string;
  /** The most frequent spelling. */
  readonly spelling: string;
  /** Weight of the word in a text, from 0 to 1. Frequent words count less. */
  readonly weight: number;
  /** Share of the word in all spoken words, from 0 to 1. */
  readonly share: number;
}

/** All words that may come into the table, the most frequent first. */
export function listCandidateWords(folder: string, dictionary: ReadonlySet<string>): readonly TableWord[] {
  const all = new Map<string, { readonly spelling: string; count: number }>();
  let total = 0;
  for (const { word, count } of commonWords(folder)) {
    const [key] = tokenize(word);
    if (key === undefined || !/^[a-z]+$/i.test(word)) continue;
    total += count;
    const known = all.get(key);
    if (known === undefined) all.set(key, { spelling: word.toLowerCase(), count });
    else known.count += count;
  }
  const own = new Set(shopWords());
  for (const key of own) if (!all.has(key)) all.set(key, { spelling: key, count: 0 });
  return [...all]
    .sort(([, a], [, b]) => b.count - a.count)
    .filter(([key, { spelling }], at) => {
      return at < DICTIONARY_CHECK_RANK || own.has(key) || dictionary.has(key) || dictionary.has(spelling);
    })
    .map(([key, { spelling, count }]) => {
      const share = count / total;
      return { key, spelling, weight: HALF_WEIGHT_FREQUENCY / (HALF_WEIGHT_FREQUENCY + share), share };
    });
}

function shopWords(): string[] {
  const texts = catalogueTexts().map(({ name, description, category }) => `${name} ${category} ${description}`);
  return texts.flatMap(tokenize).filter((word) => /^\p{L}+$/u.test(word));
}

/** The meaning of each product: the weighted sum of its words' vectors from the encoder, at length 1. */
function productSums(entries: readonly TableWord[], vectors: Float32Array): readonly Float64Array[] {
  const places = new Map(entries.map(({ key }, at) => [key, at]));
  return catalogueTexts().map(({ name, description, category }) => {
    const sum = new Float64Array(ENCODER_DIMENSION);
    for (const [word, times] of weighWords(weightedProductTexts(name, description, category))) {
      const place = places.get(word);
      if (place === undefined) continue;
      const factor = times * (entries[place]?.weight ?? 0);
      for (let at = 0; at < ENCODER_DIMENSION; at += 1) {
        sum[at] = (sum[at] ?? 0) + factor * (vectors[place * ENCODER_DIMENSION + at] ?? 0);
      }
    }
    const length = Math.hypot(...sum);
    return sum.map((value) => value / length);
  });
}

/** The words that come into the table. `vectors` has the encoder's vector of each entry, at length 1. */
export function chooseWords(entries: readonly TableWord[], vectors: Float32Array): readonly TableWord[] {
  const products = productSums(entries, vectors);
  const nearness = entries.map((_, place) => {
    let most = -1;
    for (const product of products) {
      let cosine = 0;
      for (let at = 0; at < ENCODER_DIMENSION; at += 1)
        cosine += (product[at] ?? 0) * (vectors[place * ENCODER_DIMENSION + at] ?? 0);
      most = Math.max(most, cosine);
    }
    return most;
  });
  const limit = nearness.slice(COMMON_WORD_COUNT).sort((a, b) => b - a)[RELATED_WORD_COUNT] ?? -1;
  const own = new Set(shopWords());
  return entries.filter(({ key }, at) => at < COMMON_WORD_COUNT || own.has(key) || (nearness[at] ?? 0) > limit);
}
