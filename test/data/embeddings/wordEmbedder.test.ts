import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { digestOfBytes } from "../../../src/data/datasets/digests.ts";
import type { EmbeddingResult } from "../../../src/data/embeddings/embedding.ts";
import { embedText } from "../../../src/data/embeddings/lexicalEmbedder.ts";
import { embedWords, shareKeywords } from "../../../src/data/embeddings/wordEmbedder.ts";
import { hasWords } from "../../../src/data/texts/textEmbedder.ts";

type Embed = (text: string) => EmbeddingResult;

function vectorOf(text: string, embed: Embed = embedWords): Float32Array {
  const result = embed(text);
  if (!result.ok) throw new Error(result.message);
  return result.vector;
}

/** The row that each query finds first. */
function findFirst(texts: readonly string[], queries: readonly string[], embed: Embed = embedWords): number[] {
  const vectors = texts.map((text) => vectorOf(text, embed));
  return queries.map((query) => {
    const wanted = vectorOf(query, embed);
    const scores = vectors.map((vector) => vector.reduce((sum, value, at) => sum + value * (wanted[at] ?? 0), 0));
    return scores.indexOf(Math.max(...scores));
  });
}

describe("the search by words", () => {
  it("finds the only long text with a word, which the first embedder often missed", async () => {
    const word = fc.string({ unit: fc.constantFrom(..."abcdefghiklmnoprtuvw"), minLength: 5, maxLength: 9 });
    const words = [...new Set(await fc.sample(fc.noBias(word), { seed: 1, numRuns: 400 }))];
    const [rare, common] = [words.slice(0, 80), words.slice(80)];
    const fillings = await fc.sample(fc.shuffledSubarray(common, { minLength: 40, maxLength: 40 }), {
      seed: 2,
      numRuns: 80,
    });
    const texts = rare.map((own, row) => `${fillings[row]?.join(" ")} ${own}`);
    const countRight = (embed: Embed) => findFirst(texts, rare, embed).filter((found, row) => found === row).length;
    expect(countRight(embedWords)).toBeGreaterThanOrEqual(72);
    expect(countRight(embedText)).toBeLessThan(50);
  });

  it.each([
    [
      ["雨天可以在门口借伞。", "学生可以借用电脑。", "这里的电梯很快，iPad不能充电。"],
      ["伞", "电脑", "ipad"],
    ],
    [
      ["傘は入口で借りられます。", "駐車場は建物の裏です。", "カードを見せてください。"],
      ["傘", "駐車", "ｶｰﾄﾞ"],
    ],
    [
      ["ร้านขายยาอยู่ชั้นล่าง", "ห้ามนำน้ำเข้าห้องสมุด", "จอดรถได้หลังอาคาร"],
      ["ยา", "น้ำ", "รถ"],
    ],
    [
      ["책은 이층에 있습니다", "우산을 빌릴 수 있습니다", "주차장은 건물 뒤에 있습니다"],
      ["책", "우산", "주차"],
    ],
  ])("finds words of one or two characters in %j", (texts, queries) => {
    expect(findFirst(texts, queries)).toEqual([0, 1, 2]);
  });

  it("prefers the same spelling, but also finds a plural and a part of a word", () => {
    const texts = ["Annual leave", "Autumn leaves", "Our refund policy", "Waterproof boots"];
    expect(findFirst(texts, ["leave", "leaves", "refunds", "water"])).toEqual([0, 1, 2, 3]);
  });

  it("prefers a word in the question to the same word in an answer", () => {
    expect(findFirst(["Parking\nAsk about refunds", "Refunds\nAsk about parking"], ["parking", "refunds"])).toEqual([
      0, 1,
    ]);
  });

  it("gives a unit vector for exactly the texts that have words", async () => {
    const text = fc.oneof(fc.string({ unit: "binary" }), fc.string({ unit: fc.constantFrom(..."a ่ำー・々电가!") }));
    await fc.assert(
      fc.property(text, (content) => {
        expect(embedWords(content).ok).toBe(hasWords(content));
        if (hasWords(content)) expect(Math.hypot(...vectorOf(content))).toBeCloseTo(1, 5);
      }),
      { seed: 3, numRuns: 500 },
    );
  });

  it("never changes, because saved runs depend on its vectors", () => {
    const { buffer } = vectorOf("How do I return the café's 2 umbrellas? Umbrellas!\n借用电脑 ยืมร่ม 우산");
    expect(digestOfBytes(new Uint8Array(buffer))).toBe("2e60696401bb73c2");
  });

  it.each([
    ["how do refunds work", true],
    ["how do zebras run", false],
    ["how", true],
    ["电脑", true],
    ["雨伞", false],
  ])("says whether %j has a keyword of the results", (query, expected) => {
    expect(shareKeywords(query, ["How do I get a refund?", "可以借用电脑"])).toBe(expected);
  });
});
