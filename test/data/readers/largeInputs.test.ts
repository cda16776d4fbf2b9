// Parsing time is linear in the file size. These tests would time out otherwise.
import { describe, expect, it } from "vitest";
import { durationTextProblem } from "../../../src/data/formats/duration.ts";
import { parseCellNumber } from "../../../src/data/readers/cellParsing.ts";
import { groupsByPrefix } from "../../../src/data/readers/columnNames.ts";
import { readPreamble } from "../../../src/data/readers/headerDetection.ts";
import { readVectors } from "../../../src/data/readers/readVectors.ts";
import { MAX_DIMENSION, type ReadResult } from "../../../src/data/readers/vectorTable.ts";
import { npz } from "./binaryFileBuilders.ts";
import { npyHeader, textFile } from "./fileBuilders.ts";

function idsIn(read: ReadResult): readonly string[] {
  if (!read.ok) throw new Error(read.problem.message);
  return read.table.ids;
}

async function problemIn({ name, bytes }: ReturnType<typeof textFile>): Promise<string> {
  const read = await readVectors(name, bytes);
  return read.ok ? "none" : read.problem.message;
}

const vector = (row: number, length: number) =>
  Array.from({ length }, (_, at) => (((row + 1) * 7_919 + at * 104_729) % 1_000) / 1_000 + 0.001);

describe("a vector file", () => {
  it("may hold many rows in each line, with ids that are numbers", async () => {
    const pages = [0, 3_000].map((from) => {
      const points = Array.from({ length: 3_000 }, (_, at) => ({ id: from + at, vector: vector(from + at, 48) }));
      return JSON.stringify({ result: { points } });
    });
    const { name, bytes } = textFile("pages.jsonl", pages.join("\n"));
    expect(idsIn(await readVectors(name, bytes))).toEqual(Array.from({ length: 6_000 }, (_, at) => String(at)));
  });

  it("is refused for a row of more numbers than can be loaded", async () => {
    expect(await problemIn(textFile("wide.csv", `${vector(1, 100_000).join()}\n`))).toBe(
      `Row 1 has 100000 numbers: at most ${MAX_DIMENSION} can be loaded.`,
    );
  });

  it("is rejected by its declared size before memory is allocated", async () => {
    const promised = (shape: string, type: string) =>
      npyHeader(`{'descr': '${type}', 'fortran_order': False, 'shape': ${shape}, }`);
    const arrays = { vectors: promised("(2147483648, 384)", "<f4"), ids: promised("(2147483648,)", "<U0") };
    expect(await problemIn(npz(arrays))).toMatch(/^The file has 2147483648 rows of 384 numbers: at most/);
  });
});

describe("a long text", () => {
  const long = "01".repeat(100_000);
  const blanks = " ".repeat(200_000);

  it.each<[string, () => unknown, unknown]>([
    ["of digits is not a number", () => parseCellNumber(`${long}x`), undefined],
    ["of digits numbers no column", () => groupsByPrefix([`${long}x`]).size, 0],
    [
      "of commas behind # is a comment",
      () => readPreamble(new TextEncoder().encode(`#${",".repeat(90_000)}x\n1,2\n`)).comments.length,
      1,
    ],
    ["of blanks is no duration", () => durationTextProblem(`1${blanks}!`), 'must be a duration such as "150ms"'],
  ])("%s", (_, read, found) => {
    expect(read()).toBe(found);
  });
});
