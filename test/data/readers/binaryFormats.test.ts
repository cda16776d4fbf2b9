// NumPy archives, 8-bit vectors and gzip files either round-trip or give a clear error.
import * as fc from "fast-check";
import { gzipSync } from "fflate";
import { describe, expect, it } from "vitest";
import { readVectors } from "../../../src/data/readers/readVectors.ts";
import type { ReadResult, VectorReadOptions } from "../../../src/data/readers/vectorTable.ts";
import { caseCount } from "../../support/cases.ts";
import { byteBin, byteNpy, longNpy, matrix, npz, textNpy } from "./binaryFileBuilders.ts";
import {
  bvecs,
  delimited,
  fvecs,
  joined,
  jsonLines,
  npy,
  npyHeader,
  parquet,
  type TestFile,
  textFile,
} from "./fileBuilders.ts";

async function tableOf({ name, bytes }: TestFile, choices: VectorReadOptions = {}) {
  const read = await readVectors(name, bytes, choices);
  if (!read.ok) throw new Error(read.problem.message);
  return read.table;
}

async function problemOf({ name, bytes }: TestFile, choices: VectorReadOptions = {}): Promise<string> {
  const read = await readVectors(name, bytes, choices);
  return read.ok ? "none" : read.problem.message;
}

function notesOf(read: ReadResult): readonly string[] {
  return read.ok ? (read.notes ?? []) : [read.problem.message];
}

/** Integer rows that are not all zero. */
function rowsOf(min: number, max: number) {
  const row = (length: number) =>
    fc
      .array(fc.integer({ min, max }), { minLength: length, maxLength: length })
      .filter((values) => values.some((each) => each !== 0));
  return fc.integer({ min: 1, max: 12 }).chain((length) => fc.array(row(length), { minLength: 1, maxLength: 20 }));
}

/** Each row times its length is the row that was written. */
async function expectRows(file: TestFile, rows: readonly (readonly number[])[]) {
  const { vectors, norms, dimension, ids } = await tableOf(file);
  const read = ids.map((_, row) =>
    [...vectors.subarray(row * dimension, (row + 1) * dimension)].map((value) => Math.round(value * (norms[row] ?? 0))),
  );
  expect(read).toEqual(rows.map((row) => row.map((value) => value + 0)));
}

describe("8-bit vectors", () => {
  it.each([
    ["int8 .npy", -128, 127, byteNpy, "i1"],
    ["uint8 .npy", 0, 255, byteNpy, "u1"],
    [".i8bin", -128, 127, byteBin, "i1"],
    [".u8bin", 0, 255, byteBin, "u1"],
  ] as const)("round-trip: %s", async (_, min, max, make, type) => {
    await fc.assert(
      fc.property(rowsOf(min, max), async (rows) => expectRows(make({ rows }, type), rows)),
      { numRuns: caseCount(60, 15) },
    );
  });

  it("get a note in .npy files that bytes were not unpacked as bits", async () => {
    const { name, bytes } = byteNpy({ rows: [[1, 2]] }, "u1");
    expect(notesOf(await readVectors(name, bytes))).toEqual(["Each byte was read as one number, not as eight bits."]);
  });

  it("report truncation and trailing data", async () => {
    const { name, bytes } = byteBin(
      {
        rows: [
          [1, 2, 3],
          [4, 5, 6],
        ],
      },
      "u1",
    );
    expect(await problemOf({ name, bytes: bytes.subarray(0, -1) })).toBe(
      "The file ends at byte 13, in row 2, but should end at 14: it is truncated.",
    );
    expect(await problemOf({ name, bytes: joined(bytes, new Uint8Array(1)) })).toBe(
      "The file has extra data after its last row, which ends at byte 14.",
    );
  });
});

describe("a NumPy archive", () => {
  const rows = [
    [1, 2, 3],
    [4, 5, 6],
    [7, 8, 9],
  ];
  const ids = ["ä", "b 2", "𝒞"];

  it.each([false, true])("gives vectors, ids and texts, compressed: %s", async (compressed) => {
    const word = fc.string({ unit: "grapheme", minLength: 1 }).filter((text) => !text.includes("\0"));
    await fc.assert(
      fc.property(rowsOf(-99, 99), fc.iterator(word, { minLength: Infinity }), async (made, words) => {
        const names = made.map((_, row) => `${row}${words.next().value}`);
        const arrays = { ids: textNpy(names), vectors: matrix(made), title: textNpy(["x"]), texts: textNpy(names) };
        const file = npz(arrays, compressed);
        await expectRows(file, made);
        expect(await tableOf(file)).toMatchObject({ ids: names, texts: names });
      }),
      { numRuns: caseCount(30, 8) },
    );
  });

  it("gives ids that are whole numbers with every digit", async () => {
    const long = [9007199254740993n, -1n, 0n];
    expect((await tableOf(npz({ arr_0: matrix(rows), id: longNpy(long) }))).ids).toEqual(long.map(String));
  });

  it("is refused where a byte of its arrays has changed", async () => {
    const { name, bytes } = npz({ a: matrix(rows) });
    const sound = await tableOf({ name, bytes });
    const found = new Set<string>();
    for (const at of bytes.keys()) {
      const damaged = bytes.slice();
      damaged[at] = (damaged[at] ?? 0) ^ 0x40;
      const read = await readVectors(name, damaged);
      if (read.ok) expect(read.table.vectors).toEqual(sound.vectors);
      else found.add(read.problem.message);
    }
    expect(found).toContain("a.npy in the file is damaged (Invalid CRC32).");
  });

  it("gives row numbers where an array of words repeats them", async () => {
    const file = npz({ arr_0: matrix(rows), words: textNpy(["a", "a", "b"]) });
    expect((await tableOf(file)).ids).toEqual(["0", "1", "2"]);
  });

  it("asks which array it is where several could be", async () => {
    const file = npz({ train: matrix(rows), test: matrix(rows), ids: textNpy(ids) });
    expect(await problemOf(file)).toMatch(/Which of these holds the vector: train, test\?$/);
    expect((await tableOf(file, { vectorColumns: "test", idColumn: "ids" })).ids).toEqual(ids);
    expect(await problemOf(file, { vectorColumns: "x" })).toMatch(/^--vector-columns "x" matches no column/);
    expect(await problemOf(file, { vectorColumns: "test", idColumn: "x" })).toMatch(
      /^--id-column "x" matches no column/,
    );
  });

  it("reports a missing matrix, and ids stored as Python objects", async () => {
    expect(await problemOf(npz({ ids: textNpy(ids) }))).toBe("The file has no array that is a matrix of numbers: ids.");
    const objects = joined(npyHeader("{'descr': '|O', 'fortran_order': False, 'shape': (3,), }"), new Uint8Array(9));
    const { name, bytes } = npz({ ids: objects, emb: matrix(rows) });
    expect(notesOf(await readVectors(name, bytes))).toEqual([
      'Array "ids" holds values of type "O", which were left out.',
    ]);
  });
});

describe("a compressed file", () => {
  const rows = [
    [1.5, 2, 3],
    [4.5, 5, 6],
  ];
  const content = { rows, ids: ["a", "b"] };
  const compress = ({ name, bytes }: TestFile, ending = ".gz") => ({ name: name + ending, bytes: gzipSync(bytes) });

  it.each([
    jsonLines(content),
    delimited(content, ","),
    npy({ rows }, "<f4"),
    fvecs({ rows }),
    bvecs({ rows: [[1, 2]] }),
    npz({ a: matrix(rows) }),
    parquet(content),
  ])("reads the same as the original: $name", async (file) => {
    expect(await tableOf(compress(file))).toEqual(await tableOf(file));
    expect(await tableOf(compress(file, ".GZ"))).toEqual(await tableOf(file));
  });

  it("is read completely if it has several members", async () => {
    const [one, two] = [jsonLines({ rows: [[1, 2]] }), jsonLines({ rows: [[3, 4]] })];
    const bytes = joined(gzipSync(one.bytes), gzipSync(two.bytes));
    expect((await tableOf({ name: "a.jsonl.gz", bytes })).ids).toEqual(["0", "1"]);
  });

  it("needs no extension, and uses the embedded name for formats without a signature", async () => {
    const bytes = gzipSync(delimited(content, ",").bytes);
    for (const name of ["download.gz", "a.csv"]) expect((await tableOf({ name, bytes })).ids).toEqual(["a", "b"]);
    const named = gzipSync(fvecs({ rows }).bytes, { filename: "items.fvecs" });
    expect((await tableOf({ name: "download.gz", bytes: named })).dimension).toBe(3);
  });

  it.each([delimited(content, ","), fvecs({ rows })])(
    "is read if it was already decompressed in transit: $name",
    async (file) => {
      expect(await tableOf({ ...file, name: `${file.name}.gz` })).toEqual(await tableOf(file));
    },
  );

  it("is refused when it is cut off or changed anywhere", async () => {
    const { name, bytes } = compress(textFile("a.jsonl", "[1.5, 2]\n[3.5, 4]\n[5.25, 6.75]\n"));
    for (let end = 1; end < bytes.length; end += 1) {
      expect(await problemOf({ name, bytes: bytes.subarray(0, end) }), `cut at ${end}`).not.toBe("none");
    }
    // Skip the header, whose timestamp and OS fields do not affect the content.
    for (let at = 10; at < bytes.length; at += 1) {
      const damaged = bytes.slice();
      damaged[at] = (damaged[at] ?? 0) ^ 0x15;
      expect(await problemOf({ name, bytes: damaged }), `changed at ${at}`).toMatch(
        /^\S.*(damaged|truncated|says)\b.*\.$/,
      );
    }
  });
});
