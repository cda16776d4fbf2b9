// JSON as people type it has the value of the plain JSON that they mean, and their own texts stay as they are.
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { readTypedJson } from "../../../src/data/scenarios/typedJson.ts";
import { cases } from "../../support/cases.ts";

function problemOf(text: string): string {
  const read = readTypedJson(text);
  return read.ok ? "" : read.problem;
}

/** `value` as JSON with `gap` around every token, and with a comma after every entry. */
function typed(value: unknown, gap: string): string {
  if (typeof value !== "object" || value === null) return `${gap}${JSON.stringify(value)}${gap}`;
  if (Array.isArray(value)) return `${gap}[${value.map((item) => `${typed(item, gap)},`).join("")}${gap}]`;
  const entries = Object.entries(value).map(([key, inner]) => `${typed(key, gap)}:${typed(inner, gap)},`);
  return `${gap}{${entries.join("")}${gap}}`;
}

describe("JSON as people type it", () => {
  it("has the value of plain JSON, whatever stands between its tokens and inside its texts", () => {
    const gaps = [" ", "\r\n", "\u00a0", "\u202f", "\u200b", "\ufeff", '// "a": [\n', "/* it's } */"];
    const gap = fc.array(fc.constantFrom(...gaps), { maxLength: 3 }).map((parts) => parts.join(""));
    fc.assert(
      fc.property(fc.jsonValue({ maxDepth: 3 }), gap, (any, between) => {
        const value = { [`a${between}`]: `5${between}€, ]`, ["__proto__"]: any };
        const read = readTypedJson(typed(value, between));
        expect(read).toMatchObject({ ok: true, warnings: [] });
        expect(JSON.stringify(read.ok && read.value)).toBe(JSON.stringify(value));
      }),
      { numRuns: cases(5_000, 100) },
    );
  });

  it("keeps the line and page breaks of a word processor in a text", () => {
    expect(readTypedJson('{\f"a\fb": "one\vtwo"\v}')).toMatchObject({ value: { "a\fb": "one\vtwo" } });
  });

  it("names a key that one object has twice, with its path and its lines, and takes the last", () => {
    const text = '{ "a": [{ "b": 1 }, { "b": 2, "\\u0062": 3 }],\r\n"c": 1, /* one\ntwo */ "c": 2 }';
    expect(readTypedJson(text)).toEqual({
      ok: true,
      value: { a: [{ b: 1 }, { b: 3 }], c: 2 },
      warnings: [
        "a[1].b: is there twice, in line 1: the first has no effect",
        "c: is there twice, in lines 2 and 3: the first has no effect",
      ],
    });
  });

  it.each([
    ["{ format", 'line 1, column 3, does not fit: "format"; keys and texts stand between straight double'],
    ['{\n  "seed": 1,\n  "until": \'4s\'\n}', `line 3, column 12, does not fit: "'4s'"; keys and texts`],
    ["{ “seed”: 1 }", 'line 1, column 3, does not fit: "“seed”: 1 }"; keys and texts'],
    ['{ "seed": 1\n', "it ends too early, at line 2, column 1"],
    ['{ "a": 1\n  "b": 2 }', 'line 2, column 3, does not fit: "\\"b\\": 2 }"; a comma or a closing bracket is missing'],
    ["[1,, 2]", 'line 1, column 4, does not fit: ", 2]"; a value belongs here'],
    ["# Mine: new\n{}", 'line 1, column 1, does not fit: "# Mine: new"; a comment begins with //'],
    ["{} /* open", 'line 1, column 4, does not fit: "/* open"; this comment has no end'],
    ["{}\n{}", 'line 2, column 1, does not fit: "{}"; the outermost brackets have closed before it'],
  ])("is refused with the place and the cause: %j", (text, words) => {
    expect(problemOf(text)).toContain(`the file is not JSON: ${words}`);
  });

  it.each(["format: replicascope-scenario\n", "# Mine\r\n\r\ncluster:\r\n  replicas: 3", "---\na: 1", "- at: 2s"])(
    "is told from YAML: %j",
    (text) => expect(problemOf(text)).toMatch(/^the file is YAML/),
  );

  it("is refused where it is deeper than any scenario", () => {
    expect(problemOf("[".repeat(100_000))).toBe("line 1: there are more than 100 values inside each other");
  });
});
