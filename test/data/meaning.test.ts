// How well the shop finds what is meant. `npx vitest run --project unit test/data/meaning.test.ts` prints the figures of docs/searching.md.
import { beforeAll, describe, expect, it } from "vitest";
import { assert, present } from "../../src/base/assert.ts";
import { contentFor } from "../../src/data/dataset.ts";
import { embedProduct, embedQuery } from "../../src/data/query.ts";
import questions from "../../src/data/words/questions.json" with { type: "json" };
import shop from "../../src/data/words/shop.json" with { type: "json" };
import { bringWords } from "../../src/data/words/wordTable.ts";
import type { ShopEmbedding } from "../../src/model/protocol/config.ts";
import { embeddingOf } from "../../src/model/vector/embedding.ts";
import { finishedTexts } from "../generate/words/finishedTexts.ts";
import { everyCase } from "../support/cases.ts";
import { cosine } from "../support/cosine.ts";
import { HELD_BACK, TUNED } from "./questions.ts";
import { lengthOf, rankedIds } from "./ranking.ts";
import { HELD_BACK_WISHES, TUNED_WISHES, type Wishes } from "./wishes.ts";

beforeAll(bringWords);

/** Neighbours that are looked at. */
const NEAR = 5;

function shopBy(embedding: ShopEmbedding | undefined) {
  const products = contentFor({ dataset: "products", embedding }).items.map(({ id, drafts }) => {
    const { payload, embedding: vector } = present(drafts[0], id);
    assert(payload.kind === "product", id);
    return { id, vector, payload };
  });
  const names = new Map(products.map(({ id, payload }) => [id, payload.name]));
  const categories = new Map(products.map(({ id, payload }) => [id, payload.category]));
  const near = (vector: Float32Array) => rankedIds(products, vector).map((id) => present(categories.get(id), id));

  /** A product of the fitting category is first, or most of the first five are. */
  const finds = (question: string, category: string) => {
    const asked = embedQuery("products", question, embedding);
    assert(asked.ok, question);
    const found = near(asked.vector).slice(0, NEAR);
    return found[0] === category || 2 * found.filter((other) => other === category).length > NEAR;
  };
  /** The questions that are answered. */
  const answered = (asked: typeof TUNED) =>
    Object.entries(asked).flatMap(([category, questions]) => {
      return questions.filter((question) => finds(question, category));
    });
  /** The share of the five nearest products that are of the same category. */
  const sameCategory = () => {
    const shares = products.map(({ vector, payload }) => {
      const [, ...others] = near(vector).slice(0, NEAR + 1);
      return others.filter((other) => other === payload.category).length / NEAR;
    });
    return shares.reduce((sum, share) => sum + share, 0) / shares.length;
  };
  /** How far up the first fitting product stands, for each wish; 0 is the top. */
  const ranks = (wishes: Wishes) =>
    Object.entries(wishes).map(([wish, fitting]) => {
      const asked = embedQuery("products", wish, embedding);
      assert(asked.ok, wish);
      return rankedIds(products, asked.vector).findIndex((id) => fitting.includes(present(names.get(id), id)));
    });
  return { products, names, answered, sameCategory, ranks };
}

/** Wishes with a fitting product first, among the first three, among the first five. */
function fulfilled(ranks: readonly number[]): string {
  const counts = [1, 3, NEAR].map((most) => ranks.filter((rank) => rank < most).length);
  return `${counts.join(", ")} of ${ranks.length}`;
}

describe("the shop by meaning", () => {
  const [letters, meaning] = [shopBy(undefined), shopBy("meaning")];

  it.runIf(everyCase)(
    "answers twice as many questions as by letters, and has more neighbours of the same category",
    () => {
      const figures = [letters, meaning].map((shop) => ({
        tuned: `${shop.answered(TUNED).length} of 96`,
        heldBack: `${shop.answered(HELD_BACK).length} of 64`,
        neighbours: `${(100 * shop.sameCategory()).toFixed(0)} % of the same category`,
        "tuned wishes, fitting product first, in three, in five": fulfilled(shop.ranks(TUNED_WISHES)),
        "held back wishes": fulfilled(shop.ranks(HELD_BACK_WISHES)),
      }));
      console.info("letters", figures[0], "meaning", figures[1]);
      expect(meaning.answered(TUNED).length).toBeGreaterThan(2 * letters.answered(TUNED).length);
      expect(meaning.answered(HELD_BACK).length).toBeGreaterThan(1.5 * letters.answered(HELD_BACK).length);
      expect(meaning.sameCategory()).toBeGreaterThan(0.8);
    },
  );

  it("knows the products that its wishes name", () => {
    const known = new Set(meaning.names.values());
    const named = [TUNED_WISHES, HELD_BACK_WISHES].flatMap((wishes) => Object.values(wishes).flat());
    expect(named.filter((name) => !known.has(name))).toEqual([]);
  });

  it("gives a product that is written by hand nearly the vector that it has in the catalogue", () => {
    for (const { vector, payload } of meaning.products) {
      const written = embedProduct(payload.name, payload.description, payload.category, "meaning");
      assert(written.ok, payload.name);
      expect(cosine(written.vector, vector), payload.name).toBeGreaterThan(0.9);
    }
  });

  it("has finished what comes with the product", async () => {
    expect(await finishedTexts()).toEqual({ shop, questions });
  });

  it("embeds with 256 numbers at unit length, words that the table lacks by letters alone", () => {
    for (const text of ["tent", "zzyzx", "tent zzyzx", "the"]) {
      const embedded = embedQuery("products", text, "meaning");
      assert(embedded.ok, text);
      expect(embedded.vector).toHaveLength(256);
      expect(Math.abs(lengthOf(embedded.vector) - 1)).toBeLessThan(1e-6);
    }
    expect(embedQuery("products", "zzyzx", "meaning")).toMatchObject({ ok: true });
    expect(embedQuery("products", "?", "meaning")).toMatchObject({ ok: false });
  });

  it("gives the bits that are written down here, on every engine", () => {
    const embedded = embedQuery("products", "something warm for cold evenings in the garden", "meaning");
    assert(embedded.ok, "a question");
    const { digestLow, digestHigh } = embeddingOf(embedded.vector);
    expect([digestLow, digestHigh]).toEqual([1_259_301_898, -1_849_593_571]);
  });
});
