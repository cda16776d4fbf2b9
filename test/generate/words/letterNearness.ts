/**
 * Computes how similar questions and products are in their letters. A vector of the shop has two parts: one for the
 * meaning of the text, and one for its letters.
 */
import { unitOrNothing } from "../../../src/data/embedding.ts";
import { type CountedWord, lettersOf, lexicalDimension } from "../../../src/data/lexicalEmbedder.ts";
import { MEANING_LENGTH } from "../../../src/data/words/signs.ts";
import { dot } from "./wordVectors.ts";

const WIDTH = lexicalDimension - MEANING_LENGTH;

export class LetterNearness {
  /** The letters of each word as {@link WIDTH} numbers. */
  readonly #words: Float32Array;
  /** The contribution of each word to a question's similarity with each product; a row for each word. */
  readonly #near: Float32Array;
  readonly #products: number;

  constructor(words: readonly string[], products: readonly (readonly CountedWord[])[]) {
    const texts = products.map((text) => unitOrNothing(lettersOf(text, WIDTH, new Map())) ?? new Float32Array(WIDTH));
    this.#products = products.length;
    this.#words = new Float32Array(words.length * WIDTH);
    this.#near = new Float32Array(words.length * products.length);
    for (const [row, word] of words.entries()) {
      const letters = lettersOf([[word, 1]], WIDTH, new Map());
      this.#words.set(letters, row * WIDTH);
      for (const [product, text] of texts.entries()) {
        let sum = 0;
        for (let at = 0; at < WIDTH; at += 1) sum += (letters[at] ?? 0) * (text[at] ?? 0);
        this.#near[row * products.length + product] = sum;
      }
    }
  }

  /** The cosine, from -1 to 1, between the letters of each product and those of a question, given as word positions. */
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
