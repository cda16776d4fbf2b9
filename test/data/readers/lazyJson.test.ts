// Compares the lazy parser with JSON.parse, and checks the positions in its errors.
import { isUtf8 } from "node:buffer";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { parseJson } from "../../../src/data/readers/lazyJson.ts";
import { childEntries } from "../../../src/data/readers/nestedValues.ts";
import { readVectors } from "../../../src/data/readers/readVectors.ts";
import { VectorFileError } from "../../../src/data/readers/vectorTable.ts";
import { caseCount } from "../../support/cases.ts";

const encoder = new TextEncoder();
const decoder = new TextDecoder("utf-8", { fatal: true });

/** A value with all its parts parsed. Numbers, and texts that look like them, become numbers on both sides. */
function plain(value: unknown): unknown {
  if (Array.isArray(value)) return [...childEntries(value)].map(([, part]) => plain(part));
  if (value instanceof Map || (typeof value === "object" && value !== null)) {
    const parts = value instanceof Map ? [...childEntries(value)] : Object.entries(value);
    return new Map(parts.map(([key, part]) => [key, plain(part)]));
  }
  return typeof value === "string" && /^-?\d/.test(value) && !Number.isNaN(Number(value)) ? Number(value) : value;
}

/** Returns the parsed value, or the byte offset in the error. */
function parsed(bytes: Uint8Array): { readonly value: unknown } | number {
  try {
    return { value: plain(parseJson(bytes, (object) => object, false).value) };
  } catch (error) {
    if (!(error instanceof VectorFileError)) throw error;
    return Number(/(?:JSON|ends) at byte (\d+)/.exec(error.message)?.[1]);
  }
}

const anyJson = fc
  .tuple(fc.json({ stringUnit: "binary" }), fc.constantFrom("", " ", "\n\t", "\r\n"))
  .chain(([text, space]) =>
    // White space where JSON allows it, outside of texts.
    fc.constantFrom(text, `${space}${text}${space}`, JSON.stringify(JSON.parse(text), undefined, space)),
  );

it.each<readonly [text: string, fault: number]>([
  ["", 0],
  [" ", 1],
  ["[1, 2", 5],
  ["[1, 2}", 5],
  ["[1,]", 3],
  ["[1 2]", 3],
  ["[01]", 1],
  ["[-", 2],
  ["[-x]", 1],
  ["[1.e5]", 1],
  ["[tru", 4],
  ["[truex]", 1],
  ["[nan]", 1],
  ['{"a"', 4],
  ['{"a" 1', 5],
  ["{a: 1}", 1],
  ['{"a": 1,}', 8],
  ['["\\u12g4"]', 1],
  ['["\\x"]', 1],
  ["[1] 2", 4],
  [`[${"[0],".repeat(200)}[1},[2]]`, 803],
])("%j stops being JSON at %s", (text, fault) => {
  expect(parsed(encoder.encode(text))).toBe(fault);
});

it("matches JSON.parse, including lazily parsed elements", async () => {
  await fc.assert(
    fc.property(anyJson, fc.constantFrom(1, 140), (one, times) => {
      const text = `[${Array(times).fill(one).join()}]`;
      expect(parsed(encoder.encode(text))).toEqual({ value: plain(JSON.parse(text)) });
    }),
    { numRuns: caseCount(1_000, 60) },
  );
});

it("reports a prefix of valid JSON as truncated", async () => {
  await fc.assert(
    fc.property(anyJson, fc.nat(), (text, at) => {
      const bytes = encoder.encode(`[${text}]`);
      const end = at % bytes.length;
      expect(parsed(bytes.subarray(0, end))).toBe(end);
    }),
    { numRuns: caseCount(1_000, 200) },
  );
});

it("matches JSON.parse on mutated text that is still valid, and never crashes", async () => {
  const damaged = fc.tuple(anyJson, fc.nat(), fc.nat(2), fc.string({ maxLength: 2, unit: "binary" }));
  await fc.assert(
    fc.property(damaged, ([text, at, skip, inserted]) => {
      const place = at % (text.length + 1);
      const bytes = encoder.encode(`[${text.slice(0, place)}${inserted}${text.slice(place + skip)}]`);
      const found = parsed(bytes);
      let value: unknown;
      try {
        value = JSON.parse(decoder.decode(bytes));
      } catch {
        return;
      }
      expect(found).toEqual({ value: plain(value) });
    }),
    { numRuns: caseCount(2_000, 400) },
  );
});

it("reports where a truncated line ends, and blames the end of the file only for the last line", async () => {
  const anyRow = fc.record({
    id: fc.string({ unit: "grapheme", minLength: 1 }),
    text: fc.string({ unit: "grapheme" }),
    embedding: fc.tuple(fc.integer({ min: 1, max: 9 }), fc.float({ noNaN: true, noDefaultInfinity: true })),
  });
  const anyFile = fc.uniqueArray(anyRow, { minLength: 2, maxLength: 6, selector: ({ id }) => id });
  await fc.assert(
    fc.property(anyFile, fc.nat(), fc.nat(), fc.constantFrom("\n", "\r\n"), async (rows, row, at, lineEnd) => {
      const lines = rows.map((each) => encoder.encode(JSON.stringify(each)));
      const cut = row % lines.length;
      const line = lines[cut] ?? new Uint8Array();
      const end = 1 + (at % (line.length - 1));
      const isLast = cut === lines.length - 1;
      const parts = lines.map((each, index) => [
        ...(index === cut ? each.subarray(0, end) : each),
        ...(index === lines.length - 1 ? [] : encoder.encode(lineEnd)),
      ]);
      const start = parts.slice(0, cut).flat().length;
      const read = await readVectors("a.jsonl", Uint8Array.from(parts.flat()));
      const truncation = `Row ${cut + 1}, which begins at byte ${start}, ${
        isLast ? "ends in the middle: the file is truncated" : `is not complete JSON: it ends at byte ${start + end}`
      }.`;
      const isCutBetweenCharacters = isUtf8(line.subarray(0, end));
      expect(read.ok ? "read" : read.problem.message).toBe(
        isCutBetweenCharacters ? truncation : "The file is not UTF-8 text.",
      );
    }),
    { numRuns: caseCount(500, 100) },
  );
});
