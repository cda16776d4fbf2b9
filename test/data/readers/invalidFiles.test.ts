// Every kind of invalid input gives a one-line error with its location.
import * as fc from "fast-check";
import { gzipSync } from "fflate";
import { describe, expect, it } from "vitest";
import { readVectors } from "../../../src/data/readers/readVectors.ts";
import { MAX_DIMENSION, MAX_ROWS, type VectorReadOptions } from "../../../src/data/readers/vectorTable.ts";
import { caseCount } from "../../support/cases.ts";
import * as made from "./fileBuilders.ts";
import { joined, npyHeader, type TestFile, textFile } from "./fileBuilders.ts";

// The first column avoids integers, which would be read as ids without a header.
const rows = [
  [1.5, 2, 3],
  [4.5, 5, 6],
  [7.5, 8, 9],
];
const ids = ["a", "b", "c"];
const content = { rows, ids };

async function problemOf({ name, bytes }: TestFile, choices: VectorReadOptions = {}): Promise<string> {
  const read = await readVectors(name, bytes, choices);
  if (read.ok) return "none";
  const { message } = read.problem;
  expect(message).toMatch(/^[^\n]+[.?]$/);
  return message;
}

function cut({ name, bytes }: TestFile, end: number): TestFile {
  return { name, bytes: bytes.subarray(0, end < 0 ? bytes.length + end : end) };
}

function rename({ bytes }: TestFile, name: string): TestFile {
  return { name, bytes };
}

/** The rows with one value changed. */
function changed(row: number, column: number, value: number): number[][] {
  return rows.map((values, at) => values.map((each, step) => (at === row && step === column ? value : each)));
}

/** Every format, with and without ids. */
const formats: readonly (readonly [name: string, make: (rows: readonly (readonly number[])[]) => TestFile])[] = [
  ["jsonl", (given) => made.jsonLines({ rows: given, ids })],
  ["json list", (given) => made.jsonList({ rows: given, ids })],
  ["json columns", (given) => made.jsonColumns({ rows: given, ids: ids.slice(0, given.length) })],
  ["csv", (given) => made.delimited({ rows: given, ids }, ",")],
  ["csv without header or ids", (given) => made.delimited({ rows: given }, ",", false)],
  ["tsv", (given) => made.delimited({ rows: given, ids }, "\t")],
  ["word2vec", (given) => made.wordVectors({ rows: given, ids }, true)],
  ["glove", (given) => made.wordVectors({ rows: given, ids }, false)],
  ["npy f4", (given) => made.npy({ rows: given }, "<f4")],
  ["npy f8 by columns", (given) => made.npy({ rows: given }, "<f8", true)],
  ["fvecs", (given) => made.fvecs({ rows: given })],
  ["fbin", (given) => made.fbin({ rows: given })],
  ["parquet", (given) => made.parquet({ rows: given, ids: ids.slice(0, given.length) })],
];

describe("in every format", () => {
  it.each(formats)("%s: a zero row is skipped in data and rejected in queries", async (_, make) => {
    const file = make([
      [1.5, 2, 3],
      [0, 0, 0],
      [1, 1, 0.5],
    ]);
    const read = await readVectors(file.name, file.bytes);
    expect(read).toMatchObject({ ok: true, table: { dimension: 3 } });
    expect(read.ok && read.table.ids).toHaveLength(2);
    expect(read.ok && read.notes?.join()).toMatch(/1 row of zeros is left out: row 2\b/);
    expect(await problemOf(file, { queries: true })).toMatch(/^Row 2\b.*only zeros/);
  });

  it.each(formats.filter(([name]) => !/json/.test(name)))("%s: NaN", async (_, make) => {
    expect(await problemOf(make(changed(2, 1, Number.NaN)))).toMatch(/^Row 3\b.*NaN/);
  });

  it.each(formats.filter(([name]) => !/json/.test(name)))("%s: infinity", async (_, make) => {
    expect(await problemOf(make(changed(1, 2, Number.NEGATIVE_INFINITY)))).toMatch(/^Row 2\b.*number 3 is infinite/);
  });

  it.each(formats)("%s: queries of another dimension", async (_, make) => {
    expect(await problemOf(make(rows), { queries: true, dimension: 5 })).toMatch(/^Row 1\b.*3 numbers; the data has 5/);
  });

  it.each(formats.filter(([name]) => !/npy|fbin/.test(name)))("%s: rows of other lengths", async (_, make) => {
    expect(
      await problemOf(
        make([
          [1, 2, 3],
          [4, 5, 6],
          [7, 8],
        ]),
      ),
    ).toMatch(/^Row 3\b.* has [23] (numbers|columns)/);
    expect(
      await problemOf(
        make([
          [1, 2, 3],
          [4, 5, 6, 7],
          [7, 8, 9],
        ]),
      ),
    ).toMatch(/^Row 2\b/);
  });

  it.each(formats)("%s: no bytes", async (_, make) => {
    expect(await problemOf(cut(make(rows), 0))).toBe("The file is empty: it ends at byte 0.");
  });

  it.each(formats.filter(([name]) => !/csv|tsv|glove/.test(name)))("%s: truncated at any byte", async (_, make) => {
    const file = make([
      [1.25, 2.25, 3.25],
      [4.25, 5.25, 6.25],
    ]);
    const whole = await readVectors(file.name, file.bytes);
    expect(whole.ok).toBe(true);
    // A last number that lost some of its digits is still a number: nobody can tell.
    const last = /vec$/.test(file.name) && !/fvecs/.test(file.name) ? "6.25\n".length : 1;
    for (let end = 0; end < file.bytes.length - last; end += 1) {
      const read = await readVectors(file.name, file.bytes.subarray(0, end));
      // In a format without a row count, truncation between rows just gives a shorter valid file.
      const atRow = /fvecs|jsonl/.test(file.name) && read.ok && read.table.ids.length === 1;
      expect(atRow || !read.ok, `cut at ${end}`).toBe(true);
    }
  });

  // Excludes Parquet, because hyparquet may loop forever on a page with corrupt levels.
  it.each(formats.filter(([name]) => name !== "parquet"))("%s: never throws, whatever the bytes", async (_, make) => {
    const file = make(rows);
    await fc.assert(
      fc.property(
        fc.nat(file.bytes.length - 1),
        fc.uint8Array({ minLength: 1, maxLength: 6 }),
        fc.nat(3),
        async (at, bytes, skip) => {
          const damaged = joined(file.bytes.subarray(0, at), bytes, file.bytes.subarray(at + skip));
          const read = await readVectors(file.name, damaged);
          if (read.ok) expect(read.table.vectors.every(Number.isFinite)).toBe(true);
          else expect(read.problem.message).toMatch(/^\S.*[.?]$/);
        },
      ),
      { numRuns: caseCount(2_000, 25) },
    );
  });
});

it.each(["\n", "\r", "\u2028"])("keeps an error on one line when a column name contains %j", async (lineBreak) => {
  const column = `unit${lineBreak}price`;
  const { name, bytes } = textFile("prices.csv", `id,"${column}"\na,1.5\nb,2.5\n`);
  expect(await readVectors(name, bytes)).toMatchObject({
    problem: { message: expect.stringMatching(/^Column unit price .*: unit price\?$/), columns: [column] },
  });
});

describe("ids", () => {
  it.each([
    ["jsonl", made.jsonLines],
    ["json list", made.jsonList],
    ["json columns", made.jsonColumns],
    ["csv", (given: made.TestFileContent) => made.delimited(given, ",")],
    ["word2vec", (given: made.TestFileContent) => made.wordVectors(given, true)],
    ["parquet", (given: made.TestFileContent) => made.parquet(given)],
  ])("%s: keeps the first of two rows with the same id", async (_, make) => {
    const twice = make({ rows, ids: ["a", "b", "a"] });
    const read = await readVectors(twice.name, twice.bytes);
    expect(read.ok && read.table.ids).toEqual(["a", "b"]);
    expect(read.ok && read.notes?.join()).toMatch(/1 row with a duplicate id is left out: row 3\b/);
    // Query ids are ignored.
    expect(await problemOf(twice, { queries: true, dimension: 3 })).toBe("none");
  });

  it.each([
    ["a.jsonl", '{"id": 1, "vector": [1]}\n{"vector": [2]}', "Row 2 has no id."],
    ["a.jsonl", '{"vector": [1]}\n{"id": 1, "vector": [2]}', "Row 1 has no id."],
    [
      "a.jsonl",
      '{"id": 1, "vector": [1]}\n{"id": [1], "vector": [1]}',
      "Row 2: the id is a list, not a string or a number.",
    ],
    ["a.jsonl", '{"id": 1, "vector": [1]}\n{"id": null, "vector": [2]}', "Row 2 has no id."],
    ["a.json", '{"ids": ["a"], "embeddings": [[1], [2]]}', "The file has 2 vectors and 1 id."],
    ["a.json", '{"ids": ["a", []], "embeddings": [[1], [2]]}', "Row 2: the id is a list, not a string or a number."],
    ["a.csv", 'id,x,y\na,1,2\n"",2,1\n', "Row 2 (line 3) has an empty id."],
  ])("%s: %s", async (name, text, message) => {
    expect(await problemOf(textFile(name, text))).toBe(message);
  });
});

describe("non-numeric values", () => {
  it.each([
    ["a.jsonl", '[1, 2]\n[1, "x"]', 'Row 2: number 2 of the vector is "x".'],
    ["a.jsonl", "[1, 2]\n\n[1, null]", "Row 2 (line 3): number 2 is not a number (NaN)."],
    ["a.jsonl", "[1, 2]\n[NaN, 2]", "Row 2: number 1 is not a number (NaN)."],
    ["a.json", '[{"id": "NaN", "vector": [-Infinity]}]', "Row 1: number 1 is infinite."],
    ["a.jsonl", "[1, 1e999]", "Row 1: number 2 is infinite."],
    ["a.jsonl", '{"embedding": "none"}', 'Row 1: "none" is not a list of numbers.'],
    ["a.jsonl", '{"embedding": []}', "The file has only rows without a vector."],
    ["a.jsonl", '"a"', 'No vectors were found: the file has no columns of numbers or lists, only cells such as "a".'],
    ["a.csv", "id,x,y\na,1,2\nb,3,x\n", 'Row 2 (line 3): "x" in column 3 ("y") is not a number.'],
    ["a.csv", "id,x,y\na,1,2\nb,,4\n", 'Row 2 (line 3): "" in column 2 ("x") is not a number.'],
    ["a.csv", "id,x,y\na,1,2\nb,0x10,4\n", 'Row 2 (line 3): "0x10" in column 2 ("x") is not a number.'],
    ["a.csv", 'id,vector\na,"[1, 2]"\nb,"[1, z]"\n', 'Row 2 (line 3): "z" is not a number.'],
    ["a.txt", "a 1 2\nb 1 z\n", 'Row 2: "z" in column 3 is not a number.'],
    ["a.txt", "a 1 2\nb 1 2 3\n", "Row 2 has 3 numbers, not 2."],
    ["a.txt", "a 1 2\nb 1\n", "Row 2 has 1 number, not 2."],
    ["a.txt", "2 3\na 1 2\nb 1 2\n", "Row 1 (line 2) has 2 numbers, not 3."],
  ])("%s: %j", async (name, text, message) => {
    expect(await problemOf(textFile(name, text))).toBe(message);
  });
});

describe("files that end too early or too late", () => {
  it.each([
    [
      "a.jsonl",
      '{"vector": [1, 2]}\n{"vector": [1,',
      "Row 2, which begins at byte 19, ends in the middle: the file is truncated.",
    ],
    [
      "a.jsonl",
      '{"vector": [1, 2]}\n{"vector": [1,\n{"vector": [3, 4]}\n',
      "Row 2, which begins at byte 19, is not complete JSON: it ends at byte 33.",
    ],
    // A line that has an end was not cut off by the end of the file.
    ["a.jsonl", "[1, 2]\n[1,\n", "Row 2, which begins at byte 7, is not complete JSON: it ends at byte 10."],
    [
      "a.jsonl",
      "[1, 2]\n[1, 2]]\n",
      'Row 2, which begins at byte 7, is not JSON at byte 13 (line 2), where "]" is unexpected.',
    ],
    [
      "a.jsonl",
      '{"vector": [1], "text": "NaN',
      "Row 1, which begins at byte 0, ends in the middle: the file is truncated.",
    ],
    [
      "a.json",
      '{"vector": [1,\n{"vector": [3]}\n{"vector": [4]}',
      String.raw`The file is not JSON at byte 31 (line 3), where "{\"vector\": [4]}" is unexpected.`,
    ],
    [
      "a.json",
      '[{"vector": [1, 2}, {"vector": [3, 4]}]',
      String.raw`The file is not JSON at byte 17 (line 1), where "}, {\"vector\": [3, 4]" is unexpected.`,
    ],
    ["a.json", '[{"vector": [1, 2]}, {"vector": [1,', "The file ends at byte 35: it is truncated."],
    ["a.json", "[[1, 2], [3, 4]", "The file ends at byte 15: it is truncated."],
    ["a.json", '{"embeddings": [[1, 2], [3', "The file ends at byte 26: it is truncated."],
    ["a.json", "[[1, 2], [3, 4]]]", 'The file is not JSON at byte 16 (line 1), where "]" is unexpected.'],
    ["a.json", "[[1, 2] [3, 4]]", 'The file is not JSON at byte 8 (line 1), where "[3, 4]]" is unexpected.'],
    ["a.csv", 'id,x\na,1\n"b,2\n', "Row 3: the quote at byte 9 is never closed; the file may be truncated."],
    ["a.csv", 'id,x\na,1\n"b"c,2\n', "Row 3: the cell should end after the quote at byte 11."],
    ["a.csv", "id,x,y\na,1,2\nb,2", "Row 2 (line 3) has 2 columns; the other rows have 3."],
    [
      "a.vec",
      "3 2\na 1 2\nb 3 4\n",
      "The first line declares 3 rows, and the file ends after 2: the file is truncated.",
    ],
    [
      "a.vec",
      "1 2\na 1 2\nb 3 4\n",
      "The first line declares 1 row, and the file ends after 2: the count does not match the data.",
    ],
  ])("%s: %j", async (name, text, message) => {
    expect(await problemOf(textFile(name, text))).toBe(message);
  });

  it("npy, fvecs, bvecs, fbin, Parquet", async () => {
    expect(await problemOf(cut(made.npy(content, "<f4"), -1))).toBe(
      "The file ends at byte 163, in row 3, but should end at 164: it is truncated.",
    );
    expect(await problemOf(cut(made.npy(content, "<f4"), 40))).toMatch(/ends at byte 40, within its header/);
    expect(await problemOf(cut(made.fvecs(content), -1))).toBe("Row 3 is cut off at byte 47: the file is truncated.");
    expect(await problemOf(cut(made.fvecs(content), 34))).toBe("Row 3 is cut off at byte 34: the file is truncated.");
    expect(await problemOf(cut(made.bvecs(content), -1))).toBe("Row 3 is cut off at byte 20: the file is truncated.");
    expect(await problemOf(cut(made.fbin(content), -1))).toBe(
      "The file ends at byte 43, in row 3, but should end at 44: it is truncated.",
    );
    expect(await problemOf(cut(made.fbin(content), 5))).toMatch(/ends at byte 5, within its header/);
    expect(await problemOf(cut(made.parquet(content), -1))).toMatch(/without its closing signature: it is truncated/);
    for (const file of [made.npy(content, "<f8"), made.fbin(content)]) {
      const longer = { name: file.name, bytes: joined(file.bytes, new Uint8Array(4)) };
      expect(await problemOf(longer)).toMatch(`its last row, which ends at byte ${file.bytes.length}.`);
    }
  });
});

describe("types and compressions that are not supported", () => {
  const header = (descr: string, shape = "(1, 2)") =>
    npyHeader(`{'descr': ${descr}, 'fortran_order': False, 'shape': ${shape}, }`);

  it.each(["'<i4'", "'<u2'", "'<f16'", "'<c8'", "'|O'", "'<U5'", "[('x', '<f4')]"])("npy of %s", async (descr) => {
    const bytes = joined(header(descr), new Uint8Array(64));
    expect(await problemOf({ name: "a.npy", bytes })).toMatch(
      /^The number type .* is not supported. Convert the array to f2, f4, f8, i1 or u1\.$/,
    );
  });

  it("npy with a malformed or missing dtype", async () => {
    const problem = (descr: string) => problemOf({ name: "a.npy", bytes: header(descr) });
    expect(await problem("\u0000\n'<f4'")).toBe(
      "The number type \"\\u0000\\n'<f4'\" is not supported. Convert the array to f2, f4, f8, i1 or u1.",
    );
    expect(await problemOf({ name: "a.npy", bytes: npyHeader("{'fortran_order': False, 'shape': (1, 2), }") })).toBe(
      "The header at byte 10 names no number type.",
    );
  });

  it("npy with other axes, another version, no header", async () => {
    expect(await problemOf({ name: "a.npy", bytes: header("'<f4'", "()") })).toMatch(/has 0 axes/);
    expect(await problemOf({ name: "a.npy", bytes: header("'<f4'", "(1, 2, 3)") })).toMatch(/has 3 axes/);
    expect(await problemOf({ name: "a.npy", bytes: header("'<f4'", "(0, 3)") })).toBe("The file has no rows.");
    expect(await problemOf({ name: "a.npy", bytes: npyHeader("{'descr': '<f4'}") })).toBe(
      "The header gives no shape and order.",
    );
    const version = made.npy(content, "<f4");
    version.bytes[6] = 9;
    expect(await problemOf(version)).toBe("Version 9 of the NumPy format, at byte 6, is not supported.");
  });

  it("Parquet", async () => {
    const compress = (input: Uint8Array) => input;
    expect(await problemOf(made.parquet(content, { codec: "LZO", compress }))).toMatch(
      /^The compression LZO of column "\w+" is not supported. Use Snappy, gzip, Zstandard, LZ4, Brotli or no compression\.$/,
    );
    const damaged = made.parquet(content);
    // The first page's header ends before it begins.
    damaged.bytes[4] = 0;
    expect(await problemOf(damaged)).toBe("The file is damaged at byte 4, where a data page should start.");
    expect(await problemOf(made.parquet(content), { vectorColumns: "id" })).toBe(
      'Row 1: "a" is not a list of numbers.',
    );
    expect(await problemOf(made.parquet(content), { idColumn: "nr" })).toMatch(/^--id-column "nr" matches no column/);
  });
});

describe("files with a misleading extension", () => {
  const csv = made.delimited(content, ",");
  const names = ["a.csv", "a.json", "a.jsonl", "a.npy", "a.parquet", "a.fvecs", "a.fbin", "a.sql", "a.emb", "a"];

  it.each(formats.filter(([name]) => !/fvecs|fbin/.test(name)))("%s is read under any name", async (_, make) => {
    const file = make(rows);
    const right = await readVectors(file.name, file.bytes);
    expect(right.ok).toBe(true);
    for (const name of names) {
      expect(await readVectors(name, file.bytes), name).toEqual(right);
      expect(await readVectors(name, gzipSync(file.bytes)), name).toEqual(right);
    }
  });

  it.each<readonly [TestFile, string, RegExp]>([
    [made.fvecs(content), "a.csv", /^The file is binary, in a format that cannot be read/],
    [{ name: "", bytes: Uint8Array.of(0x80, 4, 0x95, 5, 2, 0, 0, 0) }, "a.csv", /^The file is a Python pickle/],
    [
      { name: "", bytes: joined(new Uint8Array(4), csv.bytes) },
      "a.fvecs",
      /^Row 1 would have 0 numbers according to byte 0/,
    ],
    [
      { name: "", bytes: joined(Uint32Array.of(1), csv.bytes) },
      "a.fbin",
      /^Row 1 would have \d+ numbers according to byte 4/,
    ],
    [textFile("", "a,b\nc,d\n"), "a.csv", /no columns of numbers/],
  ])("%#", async (file, name, sentence) => {
    expect(await problemOf(rename(file, name))).toMatch(sentence);
  });

  it("does not mistake a leading count for a pickle signature", async () => {
    expect(await problemOf(made.fvecs({ rows: [Array(1_152).fill(0.5)] }))).toBe("none");
  });

  it("rejects invalid UTF-8", async () => {
    const bytes = joined(textFile("", "id,x,y\na,1,2\n").bytes, new Uint8Array([0xe9, 0x2c, 0x31, 0x2c, 0x32, 0x0a]));
    expect(await problemOf({ name: "a.csv", bytes })).toBe("The file is not UTF-8 text.");
    expect(await problemOf({ name: "a.jsonl", bytes: new Uint8Array([0x22, 0xc3, 0x28, 0x22]) })).toMatch(/not UTF-8/);
    expect(await problemOf({ name: "a.txt", bytes: new Uint8Array([0xc3, 0x28, 0x20, 0x31]) })).toMatch(/not UTF-8/);
  });
});

describe("more than the limit", () => {
  const many = MAX_ROWS + 1;
  const tooMany = (numbers: string) => `The file has 50001 rows of ${numbers}: at most 50000 such rows can be loaded.`;
  const wide = [Array.from({ length: MAX_DIMENSION + 1 }, (_, column) => column + 0.5)];
  const lines = (line: (row: number) => string) => Array.from({ length: many }, (_, row) => line(row)).join("\n");

  const texts: readonly (readonly [name: string, text: () => string])[] = [
    ["a.csv", () => `id,x,y\n${lines((row) => `${row},1,2`)}`],
    ["a.jsonl", () => lines(() => "[1,2]")],
    ["a.json", () => `[${lines(() => "[1,2],").slice(0, -1)}]`],
    ["a.csv", () => lines(() => "0.5,1")],
    ["a.tsv", () => lines((row) => `${row}\t1\t0.5`)],
    ["a.txt", () => lines((row) => `w${row} 1 2`)],
    ["a.vec", () => `${many} 2\n${lines((row) => `w${row} 1 2`)}`],
  ];

  it.each(texts.slice(0, caseCount(texts.length, 1)))("rows of %s", async (name, text) => {
    expect(await problemOf(textFile(name, text()))).toBe(tooMany("2 numbers"));
  });

  it("rows of binary formats", async () => {
    const rowsOf = (length: number) => Array.from({ length }, () => [1]);
    const makers = [
      made.fbin,
      made.fvecs,
      made.bvecs,
      made.parquet,
      (given: made.TestFileContent) => made.npy(given, "<f4"),
    ];
    for (const make of makers.slice(0, caseCount(makers.length, 1))) {
      expect(await problemOf(make({ rows: rowsOf(many) }))).toBe(tooMany("1 number"));
      expect(await problemOf(make({ rows: rowsOf(MAX_ROWS) }))).toBe("none");
    }
  });

  it.each(formats)("numbers in a row of %s", async (_, make) => {
    expect(await problemOf(make(wide))).toBe(
      `Row 1${/made\.(csv|tsv|vec)/.test(make(wide).name) && !/without|glove/.test(_) ? " (line 2)" : ""} has 4097 numbers: at most 4096 can be loaded.`,
    );
  });
});
