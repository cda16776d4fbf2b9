// Terminal layout counts columns, not UTF-16 code units.
import { describe, expect, it } from "vitest";
import { formatTextTable } from "../../src/cli/resultTable.ts";
import { layOutLabelled, layOutTable, measureWidth, padToWidth, wrapAtSpaces } from "../../src/cli/textLayout.ts";

describe.each([
  ["ASCII", "east"],
  ["CJK", "東京"],
  ["emoji", "👩‍👩‍👧🇯🇵"],
  ["combining marks", "cafe\u0301"],
])("four columns of %s", (_, word) => {
  it("are measured and padded", () => {
    expect(measureWidth(word)).toBe(4);
    expect(padToWidth(word, 6)).toBe(`${word}  `);
    expect(padToWidth(word, 2)).toBe(word);
  });

  it("are wrapped, but never split", () => {
    expect(wrapAtSpaces(`${word} ${word} ${word}`, 9)).toEqual([`${word} ${word}`, word]);
    expect(wrapAtSpaces(`${word} ${word}`, 3)).toEqual([word, word]);
  });

  it("are aligned in tables and as labels", () => {
    expect(
      layOutTable([
        [word, word],
        ["a", "b"],
      ]),
    ).toEqual([`${word}  ${word}`, "a        b"]);
    expect(layOutLabelled([[word, ["a", "b"]]])).toEqual([`${word}  a`, "      b"]);
  });

  it("are underlined in full", () => {
    const table = { header: [[word, word]], rows: [], notes: [], conclusion: "", findings: [] };
    expect(formatTextTable(table).split("\n")[1]).toBe("-".repeat(10));
  });
});
