// The same table is interpreted the same way in every format.
import { describe, expect, it } from "vitest";
import { readVectors } from "../../../src/data/readers/readVectors.ts";
import type { VectorReadOptions } from "../../../src/data/readers/vectorTable.ts";
import { joined, type TestFile, textFile } from "./fileBuilders.ts";
import { type Columns, tableWriters, vectors, words } from "./tableWriters.ts";

async function read({ name, bytes }: TestFile, choices: VectorReadOptions = {}) {
  const found = await readVectors(name, bytes, choices);
  if (!found.ok) return { problem: found.problem.message, taken: found.problem.columnSummary };
  const { ids, texts, norms, dimension } = found.table;
  const numbers = Array.from(found.table.vectors, (value, at) => value * (norms[Math.floor(at / dimension)] ?? 0));
  return { ids, texts, numbers: numbers.map((value) => Math.round(value * 1e4) / 1e4), notes: found.notes };
}

const numbers = vectors.flat();
const float32 = (row: readonly number[]) => Buffer.from(Float32Array.from(row).buffer);
const spread = Object.fromEntries([0, 1, 2, 3].map((at) => [`v${at}`, vectors.map((row) => row[at] ?? 0)]));

const notations: Readonly<Record<string, (row: readonly number[]) => string>> = {
  JSON: (row) => JSON.stringify(row),
  NumPy: (row) => `array([${row.join(" ")}], dtype=float32)`,
  PyTorch: (row) => `tensor([${row.join(", ")}], grad_fn=<Norm>)`,
  TensorFlow: (row) => `tf.Tensor([${row.join(" ")}], shape=(4,), dtype=float32)`,
  "TensorFlow's repr": (row) => `<tf.Tensor: shape=(4,), dtype=float32, numpy=array([${row}], dtype=float32)>`,
  R: (row) => `c(${row.join(", ")})`,
  "base64 of float32": (row) => float32(row).toString("base64"),
  "base64 of float64": (row) => Buffer.from(Float64Array.from(row).buffer).toString("base64"),
  "a blob of MySQL": (row) => `0x${float32(row).toString("hex")}`,
  "bytea of PostgreSQL": (row) => `\\x${float32(row).toString("hex")}`,
  "bytes of Python": (row) => `b'${float32(row).toString("hex").replace(/../g, "\\x$&")}'`,
};

describe.each(Object.entries(tableWriters))("%s", (_, write) => {
  const readColumns = (columns: Columns, choices?: VectorReadOptions) => read(write(columns), choices);

  it("reads a vector in every notation, under any name", async () => {
    for (const [notation, cell] of Object.entries(notations)) {
      expect(await readColumns({ id: words, data: vectors.map(cell) }), notation).toMatchObject({
        ids: words,
        numbers,
      });
    }
  });

  it("skips rows without a vector, even if they come first and are the majority", async () => {
    const missing = ["", "[]", "[null]", "[NaN]", "NULL", "[None, None]"];
    const embedding = vectors.map((row, at) => missing[at] ?? JSON.stringify(row));
    expect(await readColumns({ id: words, embedding })).toMatchObject({
      ids: words.slice(6),
      notes: [expect.stringMatching(/^6 rows without a vector are left out/)],
    });
  });

  it("takes numbered columns in the order of their numbers", async () => {
    expect(await readColumns({ id: words, ...Object.fromEntries(Object.entries(spread).toReversed()) })).toMatchObject({
      numbers,
    });
  });

  it("asks for confirmation if there are only integers", async () => {
    const posts = { name: words, likes: words.map((__, at) => at + 1), views: words.map((__, at) => 7 * at) };
    expect((await readColumns(posts)).problem).toMatch(/^Only integers were found.* likes-views\?$/);
    expect((await readColumns(posts, { vectorColumns: "likes-views" })).numbers).toHaveLength(2 * words.length);
  });

  it("uses the most distinctive column as text, or else a rejected id column", async () => {
    const kind = words.map((__, at) => (at % 2 === 0 ? "image" : "object"));
    const item_id = words.map((__, at) => 7 * at);
    expect(await readColumns({ item_id, kind, label: words, vector: vectors })).toMatchObject({ texts: words });
    const texts = words.with(4, "ant");
    expect(await readColumns({ semantic_id: texts, vector: vectors })).toMatchObject({ texts });
  });

  it("takes a counter for the ids only if there are no others", async () => {
    const product_id = words.map((__, at) => 100 - at);
    const { ids } = await readColumns({ index: [...words.keys()], product_id, vector: vectors });
    expect(ids).toEqual(product_id.map(String));
  });

  it("prefers columns of numbers to lists of many lengths, and names the column of a refused row", async () => {
    const columns = { id: words, ...spread, moods: vectors.map((row, at) => row.slice(at % 3)) };
    expect(await readColumns(columns)).toMatchObject({ numbers });
    expect(await readColumns(columns, { vectorColumns: "moods" })).toEqual({
      problem: expect.stringMatching(/^Row 2\b.* has 3 numbers/),
      taken: 'Ids: "id". Texts: none. Vectors: "moods".',
    });
  });
});

describe("text", () => {
  const rows = (separator: string) => vectors.map((row, at) => [words[at], ...row].join(separator)).join("\n");
  const lists = vectors.map((row, at) => `| ${at + 1} | ${words[at]} | [${row}] |`).join("\n");

  it.each([
    ["terms as names", `document,00,10,1950s,about\n${rows(",")}`],
    ["base64 without names", vectors.map((row) => float32(row).toString("base64")).join("\n")],
    ["a title as long as names would be", `A small model\n${vectors.map((row) => row.join(" ")).join("\n")}`],
    ["three counts above words", `10 4 70\n${rows(" ")}`],
    [
      "the table of mysql",
      `mysql> SELECT * FROM items;\n+--+--+\n| id | name | embedding |\n+--+--+\n${lists}\n+--+--+\n10 rows in set (0.00 sec)\n`,
    ],
  ])("may have %s", async (_, text) => {
    expect(await read(textFile("a.out", text))).toMatchObject({ numbers });
  });

  it.each([
    ["name,likes,views\nant,3.0,7.0\nbee,4.0,9.0\n", /^Only integers were found/],
    ["[\n  {\n    id: 'ant',\n    embedding: [ 0.5, 1 ]\n  }\n]\n", /\(line 3\), where it uses JavaScript syntax/],
    ['text,embedding\nant,"Found(values=[0.5, 0.25, 1], n=3)"\n', /^Row 1 .*"Found\(values.* is not a list of numbers/],
    ['{"columns": ["name", "a", "b"], "index": [0, 1], "data": [["ant", 3, 7], ["bee", 4, 9]]}', /vector: a-b\?$/],
    ["id,vector,x,y\na,gnat,0.5,1\nb,tick,1,0.5\n", /^Column vector has no vectors.*: vector, x-y\?$/],
    ["// by hand\n[\n[0.5, 1]\n]\n", /^The file is not JSON at byte 0 \(line 1\), where "\/\/ by hand/],
    ["-- by hand\nUPDATE items SET embedding = '[0.5,1]' WHERE id = 1;\n", /SQL without COPY or INSERT rows/],
    ['[{"id": "ant", "vector": {"indices": [3, 9], "values": [0.5, 1]}}]', /^Row 1: a sparse vector is not a list/],
  ])("%j is refused with its cause", async (text, cause) => {
    expect((await read(textFile("a.txt", text))).problem).toMatch(cause);
  });
});

describe("a dump", () => {
  it.each<readonly [string, (row: readonly number[]) => string]>([
    ["SQLite", (row) => `X'${float32(row).toString("hex")}'`],
    ["a cast", (row) => `'[${row}]'::vector(4)`],
    ["a call", (row) => `VEC_FromText('[${row}]')`],
    ["an array", (row) => `ARRAY[${row}]`],
  ])("has its vectors as %s writes them", async (_, cell) => {
    const lines = vectors.map((row, at) => `INSERT INTO items VALUES('${words[at]}',${cell(row)});`);
    const text = ["PRAGMA foreign_keys=OFF;", "INSERT INTO meta VALUES('model',3);", ...lines, "COMMIT;"].join("\n");
    expect(await read(textFile("a.sql", text))).toMatchObject({ ids: words, numbers });
  });

  it("of MySQL has bytes between quotation marks", async () => {
    const escapes: Readonly<Record<number, string>> = { 0: "\\0", 10: "\\n", 26: "\\Z", 39: "\\'", 92: "\\\\" };
    const escaped = (row: readonly number[]) =>
      [...float32(row)].map((byte) => escapes[byte] ?? String.fromCharCode(byte));
    const values = vectors.map((row, at) => `('${words[at]}',_binary '${escaped(row).join("")}')`);
    const bytes = joined(Buffer.from(`INSERT INTO \`items\` VALUES ${values.join()};\n`, "latin1"));
    expect(await read({ name: "a.sql", bytes })).toMatchObject({ ids: words, numbers });
  });
});

it("JSON may have its first vector after hundreds of rows", async () => {
  const rows = Array.from({ length: 400 }, (_, id) => (id < 300 ? { id } : { id, data: [0.5, id] }));
  expect((await read(textFile("a.json", JSON.stringify({ rows })))).ids).toHaveLength(100);
});

describe.each(Object.entries(tableWriters))("columns of %s", (_, write) => {
  it("refuses a numbered column without numbers, between others that have them", async () => {
    const { problem } = await read(write({ id: words, ...spread, v2: words.map(() => "01. Feb") }));
    expect(problem).toMatch(/"01. Feb" in column \d \("v2"\) is not a number/);
  });

  it("notes a last row of totals, and coordinates in an unusual order", async () => {
    const totals = [0, 1, 2, 3].map((at) => vectors.slice(0, -1).reduce((sum, row) => sum + (row[at] ?? 0), 0));
    const notesOf = async (columns: Columns) => (await read(write({ id: words, ...columns }))).notes;
    const { v0: x = [], v1: y = [], v2: z = [] } = spread;
    expect(await notesOf({ embedding: vectors.with(-1, totals) })).toEqual([expect.stringContaining("sum of the")]);
    expect(await notesOf({ z, y, x })).toEqual(["The coordinates were read in file order: z, y, x."]);
    expect(await notesOf({ x, y, z })).toEqual([]);
  });

  it("notes an id that stands inside each list", async () => {
    const embedding = vectors.map((vector, row) => [...vector, 1.7e18 + row * 1_024]);
    expect((await read(write({ id: words, embedding }))).notes).toEqual([expect.stringMatching(/^Number 5 of each/)]);
  });

  it("prefers a text column to a numeric column named chunk", async () => {
    const columns = { id: words, chunk: words.map((_, row) => row % 3), summary: words.toReversed() };
    expect(await read(write({ ...columns, embedding: vectors }))).toMatchObject({ texts: columns.summary });
  });

  it("reads base64 in Python's bytes and lists with a cast, beside missing ones", async () => {
    const inBytes = (row: readonly number[]) => `b'${float32(row).toString("base64")}'`;
    for (const cells of [vectors.map(inBytes), vectors.map((row) => `[${row}]::vector`)]) {
      const found = await read(write({ id: words, embedding: cells.with(0, "<NA>").with(1, "nan") }));
      expect(found).toMatchObject({ ids: words.slice(2), numbers: numbers.slice(8) });
    }
  });
});

describe("handwritten files", () => {
  const lines = (line: (word: string, row: readonly number[], at: number) => string) =>
    words.map((word, at) => `${line(word, vectors[at] ?? [], at)}\n`).join("");
  const readText = (text: string, choices?: VectorReadOptions) => read(textFile("a.txt", text), choices);
  const insert = (word: string, row: readonly number[]) =>
    `INSERT INTO t (id, embedding) VALUES ('${word}', '[${row}]');`;
  const tuples = lines((word, row, at) => `${at > 0 ? "," : ""} ('${word}', '[${row}]') -- ${word}'s row`);

  it.each(
    Object.entries({
      "comments between rows": `INSERT INTO t (id, embedding) VALUES\n${tuples};\n`,
      "a statement in a comment": `${lines(insert)}/*\n${insert("old", [1, 2, 3, 4])}\n*/\n`,
      "statements over several lines": lines((word, row) => insert(word, row).replace(" INTO ", "  INTO\n")),
      "statements in one line": `BEGIN; ${lines(insert).replaceAll(";\n", " ON CONFLICT DO NOTHING; ")}COMMIT;\n`,
      "columns in two orders": lines((word, row, at) =>
        at < 5 ? insert(word, row) : `INSERT INTO t (embedding, id) VALUES ('[${row}]', '${word}');`,
      ),
      "SQL Server": lines((word, row) => `INSERT [dbo].[t] ([id], [embedding]) VALUES (N'${word}', N'[${row}]')`),
      "blanks behind separators": `text, id, embedding\n${lines((word, row) => `"a, b", ${word}, "[${row}]"`)}`,
      "years as names": `name,2001,2002,2005,2010\n${lines((word, row) => `${word},${row}`)}`,
    }),
  )("reads every row of %s", async (_, text) => {
    expect(await readText(text)).toMatchObject({ ids: words, numbers });
  });

  it("treats a first row of missing values as data, where legacy versions saw a header", async () => {
    const text = lines((_, row, at) => (at === 0 ? "NA,NA,NA,NA" : `${row}`));
    expect((await readText(text)).ids?.[0]).toBe("1");
    expect((await readText(text, { model: 5 })).ids?.[0]).toBe("0");
  });

  it("finds the numbered columns where most rows have no vector", async () => {
    const text = `id,v0,v1,v2,v3\n${lines((word, row, at) => `${word},${at < 6 ? ",,," : row}`)}`;
    expect(await readText(text)).toMatchObject({ ids: words.slice(6), numbers: numbers.slice(24) });
  });

  it("quotes the cell that is most like a vector where it finds none", async () => {
    const text = `id,features\n${lines((word) => `${word},"(9,[1,3],[0.5,0.25])"`)}`;
    expect((await readText(text)).problem).toContain('cells such as "(9,[1,3],[0.5,0.25])"');
  });

  it("refuses a sparse vector among dense ones, even if it has as many values", async () => {
    const text = lines((id, values, at) =>
      JSON.stringify({ id, features: at === 3 ? { size: 9, indices: [1, 2, 5, 8], values } : { values } }),
    );
    expect((await readText(text)).problem).toBe("Row 4: a sparse vector is not a list of numbers.");
  });

  it.each([
    ["%%MatrixMarket matrix coordinate real general\n2 2 2\n1 1 0.5\n2 2 0.25\n", "Matrix Market format"],
    ['<items>\n<item id="a">0.5 1</item>\n</items>\n', "XML"],
    ["export const data = [[0.5, 1]];\n", "JavaScript program"],
  ])("identifies the format of %j", async (text, name) => {
    expect((await readText(text)).problem).toContain(`${name}, which cannot be read`);
  });
});
