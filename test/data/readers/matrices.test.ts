import { describe, expect, it } from "vitest";
import { readDataFile } from "../../../src/data/importing/dataFile.ts";
import { readVectors } from "../../../src/data/readers/readVectors.ts";

const rows = [
  [0.5, -0.25, 0.125, 1],
  [0.75, 0.5, -1, 0.25],
  [-0.5, 0.375, 0.25, 0.625],
];
const bytesOf = (content: unknown) =>
  new TextEncoder().encode(typeof content === "string" ? content : JSON.stringify(content));

async function read(name: string, content: unknown) {
  const result = await readVectors(name, bytesOf(content));
  if (!result.ok) throw new Error(result.problem.message);
  return result.table;
}

describe("a flat matrix in JSON", () => {
  const data = ["a", "b", "c"].map((id) => ({ __id__: id, content: `about ${id}` }));
  const matrix = Buffer.from(Float32Array.from(rows.flat()).buffer).toString("base64");

  it("is split by the dimension, and takes ids and texts from the records", async () => {
    const plain = data.map((record, at) => ({ ...record, vector: rows[at] }));
    expect(await read("a.json", { embedding_dim: 4, data, matrix })).toEqual(await read("a.json", plain));
  });

  it("is split by the number of ids, or by the dimension alone", async () => {
    const ids = ["a", "b", "c"];
    expect(await read("a.json", { ids, vectors: rows.flat() })).toEqual(await read("a.json", { ids, vectors: rows }));
    expect(await read("a.json", { dim: 4, data: rows.flat() })).toEqual(await read("a.json", rows));
  });

  it("is refused if it does not fit the records", async () => {
    await expect(read("a.json", { dim: 5, data, matrix })).rejects.toThrow("has 12 numbers, but 3 vectors");
  });
});

describe("a matrix printed by NumPy", () => {
  const printed =
    "[[ 0.5   -0.25   0.125\n   1.   ]\n [ 7.5e-01  0.5   -1.\n   0.25 ]\n [-0.5    0.375  0.25\n   0.625]]\n";

  it.each(["\n", "\r\n"])("is read with wrapped rows and the line ending %j", async (ending) => {
    expect(await read("a.txt", printed.replaceAll("\n", ending))).toEqual(await read("a.json", rows));
  });

  it.each([
    "[[0.1 0.2 ... 0.3]\n [0.1 0.2 ... 0.4]]",
    "[[0.1 0.2]\n ...\n [0.3 0.4]]",
    "[[0.1 0.2]\n [0.3 0.4]",
    "[0.1 0.2 ... 0.3]",
  ])("is refused if numbers are missing: %j", async (text) => {
    await expect(read("a.txt", text)).rejects.toThrow("numpy.save");
  });
});

describe("a column of hashes", () => {
  const notes = Object.fromEntries(
    rows.map((vec, at) => [`a${at}`.repeat(16), { vec, meta: { hash: `f${at}`.repeat(16), path: `note ${at}.md` } }]),
  );

  it("is the last choice for the texts", async () => {
    expect((await read("a.json", notes)).texts).toEqual(["note 0.md", "note 1.md", "note 2.md"]);
  });

  it("stays the text for a run that was saved with it", async () => {
    const hashesOnly = Object.entries(notes).map(([id, { vec, meta }]) => ({ id, vec, text: meta.hash }));
    const saved = await readDataFile("a.json", bytesOf(hashesOnly), {});
    if (!saved.ok) throw new Error(saved.problem.message);
    const expectedDigest = saved.table.data.digest;
    expect(await readDataFile("a.json", bytesOf(notes), { expectedDigest })).toMatchObject({
      table: { data: { digest: expectedDigest } },
    });
  });
});

it("splits at semicolons when decimal commas and short lists contain more commas", async () => {
  const long = rows.map((row) => [...row, ...row]);
  const lines = [...long, ...long].map((row, at) => `k${at};${at}0,50;2026-01-0${at + 1};[${row.join(", ")}]`);
  const table = await read("a.csv", ["sku;price;added;embedding", ...lines].join("\n"));
  expect(table).toMatchObject({ dimension: 8, ids: ["k0", "k1", "k2", "k3", "k4", "k5"] });
});
