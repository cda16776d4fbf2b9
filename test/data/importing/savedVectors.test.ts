import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { digestOfTable } from "../../../src/data/datasets/digests.ts";
import type { LoadedTable } from "../../../src/data/datasets/loadedDatasets.ts";
import { tryNormalize } from "../../../src/data/embeddings/embedding.ts";
import { readDataFile } from "../../../src/data/importing/dataFile.ts";
import { pickParseOptions } from "../../../src/data/importing/parseOptions.ts";
import { nameSavedFile, saveWithVectors } from "../../../src/data/importing/savedVectors.ts";
import { readVectors } from "../../../src/data/readers/readVectors.ts";
import { lexicalEmbedder } from "../../../src/data/texts/textEmbedder.ts";
import { embedTextFile } from "../../../src/data/texts/textFile.ts";

const source = { file: "faq.csv", bytes: 1, textColumn: "question", encoding: "utf-16le", sample: { every: 2 } };
const anyText = fc.oneof(
  fc.string({ unit: "binary" }),
  fc.string({ unit: fc.constantFrom(" ", "\n", "\r", "\0", '"', "\\", "\ud800", "\ufeff", "\u2028", "0", "=") }),
);

async function embed(texts: readonly string[]): Promise<LoadedTable> {
  return (await embedTextFile({ source, ids: texts.map((_, row) => `q${row}`), texts }, lexicalEmbedder)).table;
}

async function save(table: LoadedTable, edit = (text: string): string => text): Promise<Uint8Array> {
  return new TextEncoder().encode(edit(await saveWithVectors(table).blob.text()));
}

async function expectRoundTrip(table: LoadedTable, edit?: (text: string) => string): Promise<void> {
  const read = await readDataFile("renamed.txt", await save(table, edit), pickParseOptions(table.data));
  if (!read.ok) throw new Error(read.problem.message);
  expect(read.table).toMatchObject({ ids: table.ids, texts: table.texts, data: { digest: table.data.digest } });
  expect(Buffer.from(read.table.vectors.buffer).equals(Buffer.from(table.vectors.buffer))).toBe(true);
  expect(pickParseOptions(read.table.data)).toEqual({ queryEmbedder: table.data.embedder });
}

describe("a file saved with vectors", () => {
  it("keeps any ids, texts and vector bits", async () => {
    const number = fc.oneof(fc.float({ noNaN: true, noDefaultInfinity: true }), fc.integer(), fc.constant(-0));
    const values = fc.tuple(number, number, number).filter((all) => all.some((value) => value !== 0));
    const row = fc.record({ id: anyText.filter((id) => id !== ""), text: anyText, values });
    await fc.assert(
      fc.property(fc.uniqueArray(row, { minLength: 1, selector: ({ id }) => id }), (rows) => {
        const vectors = Float32Array.from(
          rows.flatMap((one) => [...assertDefined(tryNormalize(one.values), "a vector")]),
        );
        const content = { ids: rows.map(({ id }) => id), texts: rows.map(({ text }) => text), vectors };
        const data = { ...source, digest: digestOfTable(content, 3), rows: rows.length, dimension: 3 };
        return expectRoundTrip({ data, ...content });
      }),
    );
  });

  it("keeps sparse lexical vectors, across the parts of a large file", async () => {
    await expectRoundTrip(await embed(Array.from({ length: 1_001 }, (_, row) => ` ${(row ** 3).toString(36)} `)));
  });

  it("survives a byte order mark and Windows line endings", async () => {
    await expectRoundTrip(await embed(["tea", "milk"]), (text) => `\ufeff${text.replaceAll("\n", "\r\n")}\r\n`);
  });

  it("is ordinary JSON Lines", async () => {
    const read = await readVectors("faq.jsonl", await save(await embed(["tea", "milk"])));
    expect(read).toMatchObject({ table: { ids: ["q0", "q1"], texts: ["tea", "milk"], dimension: 1_024 } });
  });

  it.each([
    [/.{9}\n$/, "", "Line 2 is truncated or damaged"],
    [/"q1"/, '"q0"', "Line 2 repeats an earlier id"],
    [/"q1"/, "1", "Line 2 needs the strings"],
    [/lexical/, "bert", "Line 1 names no known embedder"],
    [/"lexical"/, "null", "Line 2 names another embedder"],
    [/lexical/, "minilm", "Line 1 has 1024 numbers instead of 384"],
    [/\[[^,]+/, "[null", 'Line 1 has no usable "embedding"'],
  ])("is refused when %s becomes %j", async (from, to, message) => {
    const bytes = await save(await embed(["tea", "milk"]), (text) => text.replace(from, to));
    expect(await readDataFile("a", bytes, {})).toMatchObject({
      problem: { message: expect.stringContaining(message) },
    });
  });

  it.each(["faq", "faq.csv", "data/faq.csv.gz", "faq.vectors.jsonl"])("is named after %s", (file) => {
    expect(nameSavedFile(file)).toBe("faq.vectors.jsonl");
  });
});
