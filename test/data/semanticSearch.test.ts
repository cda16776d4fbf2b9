// Measures semantic search quality. In the long suite, it also prints the metrics quoted in the documentation.
import { beforeAll, describe, expect, it } from "vitest";
import { assert, assertDefined } from "../../src/base/assert.ts";
import { datasetForWorkload } from "../../src/data/datasets/dataset.ts";
import { embedProduct, embedQuery } from "../../src/data/datasets/embedQuery.ts";
import questions from "../../src/data/wordVectors/questions.json" with { type: "json" };
import shop from "../../src/data/wordVectors/shop.json" with { type: "json" };
import { loadWordTable } from "../../src/data/wordVectors/wordTable.ts";
import type { ShopEmbedding } from "../../src/model/protocol/config/config.ts";
import { createEmbedding } from "../../src/model/vector/embedding.ts";
import { precomputeVectors } from "../generate/wordVectors/precomputedVectors.ts";
import { cosine } from "../support/cosine.ts";
import { euclideanNorm, rankedIds } from "./bruteForceSearch.ts";
import { HELD_OUT_QUERIES, TUNING_QUERIES } from "./categoryQueries.ts";
import { HELD_OUT_PRODUCT_QUERIES, type RelevanceJudgements, TUNING_PRODUCT_QUERIES } from "./productQueries.ts";

beforeAll(loadWordTable);

/** How many results are scored. */
const NEAR = 5;

function shopBy(embedding: ShopEmbedding | undefined) {
  const products = datasetForWorkload({ dataset: "products", embedding }).items.map(({ id, drafts }) => {
    const { payload, embedding: vector } = assertDefined(drafts[0], id);
    assert(payload.kind === "product", id);
    return { id, vector, payload };
  });
  const names = new Map(products.map(({ id, payload }) => [id, payload.name]));
  const categories = new Map(products.map(({ id, payload }) => [id, payload.category]));
  const near = (vector: Float32Array) => rankedIds(products, vector).map((id) => assertDefined(categories.get(id), id));

  /** A product of the fitting category is first, or most of the first five are. */
  const finds = (question: string, category: string) => {
    const asked = embedQuery("products", question, embedding);
    assert(asked.ok, question);
    const found = near(asked.vector).slice(0, NEAR);
    return found[0] === category || 2 * found.filter((other) => other === category).length > NEAR;
  };
  /** Returns the queries that find the right category. */
  const answered = (asked: typeof TUNING_QUERIES) =>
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
  /** The zero-based rank of the first relevant product for each query. */
  const ranks = (wishes: RelevanceJudgements) =>
    Object.entries(wishes).map(([wish, fitting]) => {
      const asked = embedQuery("products", wish, embedding);
      assert(asked.ok, wish);
      return rankedIds(products, asked.vector).findIndex((id) => fitting.includes(assertDefined(names.get(id), id)));
    });
  return { products, names, answered, sameCategory, ranks };
}

/** Counts the queries with a relevant product in the top 1, 3 and 5. */
function formatTopKHits(ranks: readonly number[]): string {
  const counts = [1, 3, NEAR].map((most) => ranks.filter((rank) => rank < most).length);
  return `${counts.join(", ")} of ${ranks.length}`;
}

describe("semantic product search", () => {
  const [letters, meaning] = [shopBy(undefined), shopBy("meaning")];

  it("answers far more queries than lexical search, and keeps categories together", () => {
    const figures = [letters, meaning].map((shop) => ({
      tuned: `${shop.answered(TUNING_QUERIES).length} of 96`,
      heldBack: `${shop.answered(HELD_OUT_QUERIES).length} of 64`,
      neighbours: `${(100 * shop.sameCategory()).toFixed(0)} % of the same category`,
      "tuned wishes, fitting product first, in three, in five": formatTopKHits(shop.ranks(TUNING_PRODUCT_QUERIES)),
      "held back wishes": formatTopKHits(shop.ranks(HELD_OUT_PRODUCT_QUERIES)),
    }));
    console.info("letters", figures[0], "meaning", figures[1]);
    expect(meaning.answered(TUNING_QUERIES).length).toBeGreaterThan(2 * letters.answered(TUNING_QUERIES).length);
    expect(meaning.answered(HELD_OUT_QUERIES).length).toBeGreaterThan(1.5 * letters.answered(HELD_OUT_QUERIES).length);
    expect(meaning.sameCategory()).toBeGreaterThan(0.8);
  });

  it("contains every product that the relevance judgements name", () => {
    const known = new Set(meaning.names.values());
    const named = [TUNING_PRODUCT_QUERIES, HELD_OUT_PRODUCT_QUERIES].flatMap((wishes) => Object.values(wishes).flat());
    expect(named.filter((name) => !known.has(name))).toEqual([]);
  });

  it("gives a product that is written by hand nearly the vector that it has in the catalogue", () => {
    for (const { vector, payload } of meaning.products) {
      const written = embedProduct(payload.name, payload.description, payload.category, "meaning");
      assert(written.ok, payload.name);
      expect(cosine(written.vector, vector), payload.name).toBeGreaterThan(0.9);
    }
  });

  it("has up-to-date precomputed vectors", async () => {
    expect(await precomputeVectors()).toEqual({ shop, questions });
  });

  it("produces 256-dimensional unit vectors, even for unknown words", () => {
    for (const text of ["tent", "zzyzx", "tent zzyzx", "the"]) {
      const embedded = embedQuery("products", text, "meaning");
      assert(embedded.ok, text);
      expect(embedded.vector).toHaveLength(256);
      expect(Math.abs(euclideanNorm(embedded.vector) - 1)).toBeLessThan(1e-6);
    }
    expect(embedQuery("products", "zzyzx", "meaning")).toMatchObject({ ok: true });
    expect(embedQuery("products", "?", "meaning")).toMatchObject({ ok: false });
  });

  it("matches a recorded digest", () => {
    const embedded = embedQuery("products", "something warm for cold evenings in the garden", "meaning");
    assert(embedded.ok, "a question");
    const { digestLow, digestHigh } = createEmbedding(embedded.vector);
    expect([digestLow, digestHigh]).toEqual([1_259_301_898, -1_849_593_571]);
  });
});
