/** Computes the lexical part of the similarity between training queries and products. */
import { tryNormalize } from "../../../src/data/embeddings/embedding.ts";
import {
  lexicalDimension,
  sumLexicalFeatures,
  type WeightedWord,
} from "../../../src/data/embeddings/lexicalEmbedder.ts";
import { SEMANTIC_DIMENSION } from "../../../src/data/wordVectors/hexQuantization.ts";
import { dot } from "./wordVectors.ts";

const WIDTH = lexicalDimension - SEMANTIC_DIMENSION;

export class LexicalSimilarity {
  /** Each word's lexical vector, row-major. */
  readonly #words: Float32Array;
  /** Each word's contribution to a query's similarity with each product, one row per word. */
  readonly #near: Float32Array;
  readonly #products: number;

  constructor(words: readonly string[], products: readonly (readonly WeightedWord[])[]) {
    const texts = products.map(
      (text) => tryNormalize(sumLexicalFeatures(text, WIDTH, new Map())) ?? new Float32Array(WIDTH),
    );
    this.#products = products.length;
    this.#words = new Float32Array(words.length * WIDTH);
    this.#near = new Float32Array(words.length * products.length);
    for (const [row, word] of words.entries()) {
      const letters = sumLexicalFeatures([[word, 1]], WIDTH, new Map());
      this.#words.set(letters, row * WIDTH);
      for (const [product, text] of texts.entries()) {
        let sum = 0;
        for (let at = 0; at < WIDTH; at += 1) sum += (letters[at] ?? 0) * (text[at] ?? 0);
        this.#near[row * products.length + product] = sum;
      }
    }
  }

  /** Returns the cosine similarity between a query, given as word indices, and each product. */
  of(question: readonly number[]): Float64Array {
    const letters = new Float64Array(WIDTH);
    const near = new Float64Array(this.#products);
    for (const word of question) {
      for (let at = 0; at < WIDTH; at += 1) letters[at] = (letters[at] ?? 0) + (this.#words[word * WIDTH + at] ?? 0);
      for (let at = 0; at < near.length; at += 1) {
        near[at] = (near[at] ?? 0) + (this.#near[word * near.length + at] ?? 0);
      }
    }
    const length = Math.sqrt(dot(letters, letters)) || 1;
    return near.map((sum) => sum / length);
  }
}
