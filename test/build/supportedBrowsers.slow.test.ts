// The checks that test/e2e/supportedBrowsers.e2e.ts applies to the built files detect what they should.
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { listBuildTargets, SUPPORTED_BROWSERS } from "../../src/build/supportedBrowsers.ts";
import { findUnsupportedScript, findUnsupportedStyles } from "../support/browserSupport.ts";

const { page, phonePage, phoneWorker } = SUPPORTED_BROWSERS;

describe("the check of scripts", () => {
  it.each([
    ["phoneWorker", "/(?<!a)b/.test(text)", "regexp-lookbehind-assertions"],
    ["phoneWorker", "RegExp(`(?<=a)b`, `g`)", "regexp-lookbehind-assertions"],
    ["phoneWorker", "class A { static {} }", "class-static-block"],
    ["phonePage", "list.at(-1)", "array-prototype-at"],
    ["phonePage", "a ??= b", "logical-assignment-operators"],
    ["page", "Object.groupBy(list, getKey)", "object-groupby"],
    ["page", "Promise.withResolvers()", "promise-withresolvers"],
    ["page", "a.union(b)", "set-prototype-union"],
    ["page", "[1].values().map(String)", "iterator-prototype-map"],
    ["page", "/[a--b]/v", "regexp-v-flag"],
  ] as const)("refuses in %s: %s", (part, code, feature) => {
    const uses = findUnsupportedScript(code, SUPPORTED_BROWSERS[part]);
    expect(uses.map((use) => use.feature)).toContain(feature);
  });

  it("reports a script that it cannot parse", () => {
    expect(findUnsupportedScript("let let", page)).toHaveLength(1);
  });

  it("accepts what the browsers have", () => {
    expect(findUnsupportedScript("/(?<!a)b/.test(text)", page)).toEqual([]);
    expect(findUnsupportedScript("list.toSorted().map(String).at(-1)", phoneWorker)).toEqual([]);
  });
});

describe("the check of styles", () => {
  it.each([
    ["page", "a { grid-template-columns: subgrid }", "css-subgrid"],
    ["page", "@supports (display: grid) { a { grid-template: subgrid / 1fr } }", "css-subgrid"],
    ["page", "@supports not (grid-template-rows: subgrid) { a { grid-template-rows: subgrid } }", "css-subgrid"],
    ["page", 'a::after { content: attr(data-count) / "" }', "content-alt-text"],
    ["page", 'a::after { content: "a" / ""; content: "a" }', "content-alt-text"],
    ["phonePage", "a { display: flex; gap: 1px }", "flexbox-gap"],
  ] as const)("refuses in %s: %s", async (part, css, feature) => {
    const uses = await findUnsupportedStyles(css, SUPPORTED_BROWSERS[part]);
    expect(uses.map((use) => use.feature)).toEqual([feature]);
  });

  it.each([
    "@supports (grid-template-rows: subgrid) { a { grid-template: subgrid / 1fr } }",
    'a::after { content: "a"; content: "a" / "" }',
    'a::after { content: "and/or" }',
    "a { display: flex; gap: 1px }",
  ])("accepts in the page: %s", async (css) => {
    expect(await findUnsupportedStyles(css, page)).toEqual([]);
  });
});

it("the build targets Safari on iOS too", () => {
  expect(listBuildTargets(phonePage)).toEqual(["chrome80", "safari14", "ios14"]);
});

it("the documentation names the same browsers", () => {
  const text = readFileSync(new URL("../../docs/reference/compatibility.md", import.meta.url), "utf8");
  const { chrome, edge, firefox, safari } = page.versions;
  expect(edge).toBe(chrome);
  expect(text).toContain(`Chrome or Edge ${chrome}, Firefox ${firefox}, or Safari ${safari} `);
  for (const { versions } of [phonePage, phoneWorker])
    expect(text).toContain(`Chrome ${versions.chrome} or Safari ${versions.safari} `);
});
