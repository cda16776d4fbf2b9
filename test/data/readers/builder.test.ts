// Rows that cannot stay are left out and counted, sampled, or refused with a way to read the file all the same.
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type IdSource, type Row, TableBuilder } from "../../../src/data/readers/builder.ts";
import { MAX_NUMBERS, ordinal, type ReadChoices, Refusal, rowsThatFit } from "../../../src/data/readers/table.ts";
import { everyCase } from "../../support/cases.ts";

type Given = Pick<Row, "id" | "values">;

function taken(rows: readonly Given[], choices: ReadChoices = {}, source?: IdSource) {
  const builder = new TableBuilder(choices);
  for (const [at, row] of rows.entries()) builder.add({ place: `Row ${at + 1}`, ...row });
  const read = builder.finish(source);
  const { ids, vectors, norms, dimension } = read.table;
  const values = ids.map((_, row) => [...vectors.slice(row * dimension, (row + 1) * dimension)]);
  return { ids, values, norms: [...norms], notes: read.notes ?? [] };
}

/** The reason why a file is refused. */
function problemOf(read: () => unknown) {
  try {
    read();
  } catch (error) {
    if (error instanceof Refusal) return error.problem;
    throw error;
  }
  return undefined;
}

describe("rows with the id of an earlier row", () => {
  it("are left out, wherever they stand, and counted", () => {
    fc.assert(
      fc.property(fc.array(fc.nat(30), { minLength: 1, maxLength: 60 }), (ids) => {
        const rows = ids.map((id, at) => ({ id: String(id), values: [at + 1, 1] }));
        const { ids: kept, norms, notes } = taken(rows);
        const firsts = [...new Set(ids)];
        expect(kept).toEqual(firsts.map(String));
        // Each kept its own numbers.
        expect(norms).toEqual(firsts.map((id) => Math.sqrt((ids.indexOf(id) + 1) ** 2 + 1)));
        const left = ids.length - firsts.length;
        expect(notes).toHaveLength(left === 0 ? 0 : 1);
        if (left > 0) expect(notes[0]).toMatch(new RegExp(`^${left} rows? with the id of an earlier row`));
      }),
    );
  });

  it("are no reason to doubt guessed ids where they are few, and else the rows are numbered", () => {
    const rows = (repeats: number) =>
      Array.from({ length: 200 }, (_, at) => ({ id: String(at < repeats ? "same" : at), values: [1, at] }));
    const guess = { name: "The first column", mostRepeats: 0.01 };
    expect(taken(rows(3), {}, guess).ids).toHaveLength(198);
    const numbered = taken(rows(4), {}, guess);
    expect(numbered.ids).toEqual(Array.from({ length: 200 }, (_, at) => String(at)));
    expect(numbered.notes).toEqual([
      "The first column holds the same again and again, so it is no id: rows are numbered from 0.",
    ]);
    // Nobody doubts ids that a person named.
    expect(taken(rows(4)).ids).toHaveLength(197);
  });
});

describe("rows that have no direction", () => {
  const rows = [{ values: [1, 0] }, { values: [0, 0] }, { values: [0, 2] }, { values: [0, 0] }];

  it("of zeros are left out; the others keep their numbers in the file as ids", () => {
    expect(taken(rows)).toMatchObject({
      ids: ["0", "2"],
      notes: ["2 rows of zeros are left out; the first is row 2."],
    });
  });

  it("with NaN or an infinity are named, and left out when a person says so", () => {
    const strange = [{ values: [1, 0] }, { values: [Number.NaN, 1] }, { values: [1, Number.NEGATIVE_INFINITY] }];
    expect(problemOf(() => taken(strange))).toEqual({
      message: "Row 2: number 1 is not a number (NaN). So is one other row.",
      canLeaveOut: true,
    });
    expect(taken(strange, { leavesOutNonFinite: true })).toMatchObject({
      ids: ["0"],
      notes: ["2 rows with NaN or an infinity are left out; the first is row 2."],
    });
  });

  it("are nobody's to leave out of queries, each of which wants an answer", () => {
    expect(() => taken(rows, { queries: true })).toThrow("Row 2 has only zeros");
    expect(() => taken([{ values: [Number.NaN] }], { queries: true })).toThrow("Row 1: number 1 is not a number");
  });
});

describe("more rows than fit", () => {
  it("fit by their numbers, however wide they are", () => {
    expect(rowsThatFit(1)).toBe(50_000);
    expect(rowsThatFit(384)).toBe(50_000);
    for (const dimension of [512, 768, 1_024, 1_536, 3_072, 4_096]) {
      const rows = rowsThatFit(dimension);
      expect(rows * dimension).toBeLessThanOrEqual(MAX_NUMBERS);
      expect((rows + 1) * dimension).toBeGreaterThan(MAX_NUMBERS);
    }
  });

  it.runIf(everyCase)("are refused with samples that fit, and a reader need not look into those that do not", () => {
    const table = new TableBuilder({});
    const values = new Float32Array(4_096).fill(1);
    const fits = rowsThatFit(values.length);
    let looked = 0;
    for (let row = 0; row < 3 * fits + 1; row += 1) {
      if (table.passesOver()) continue;
      looked += 1;
      table.add({ place: `Row ${row + 1}`, values });
    }
    expect(looked).toBe(fits);
    expect(problemOf(() => table.finish())).toEqual({
      message: `The file has ${3 * fits + 1} rows of 4096 numbers: at most ${fits} such rows can be loaded.`,
      samples: [{ first: fits }, { every: 4 }],
    });
  });

  it.each([
    [{ first: 3 }, ["0", "1", "2"], "3 rows of 10 were taken: the first ones."],
    [{ every: 4 }, ["0", "4", "8"], "3 rows of 10 were taken: every 4th, from the first on."],
  ])("become a sample: %j", (sample, ids, note) => {
    const rows = Array.from({ length: 10 }, (_, at) => ({ values: [1, at] }));
    expect(taken(rows, { sample })).toMatchObject({ ids, notes: [note] });
  });

  it("are counted in ordinals that people say", () => {
    expect([2, 3, 4, 11, 12, 21, 22, 113].map(ordinal)).toEqual([
      "2nd",
      "3rd",
      "4th",
      "11th",
      "12th",
      "21st",
      "22nd",
      "113th",
    ]);
  });
});
