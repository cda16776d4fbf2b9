// Lints the stylesheets for unused classes and custom properties, and for `:has()` selectors that would restyle the
// whole page on every frame.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";

const root = join(import.meta.dirname, "../../../../..");

function filesOf(pattern: RegExp): readonly string[] {
  const files = readdirSync(join(root, "src"), { recursive: true, encoding: "utf8" }).filter((file) =>
    pattern.test(file),
  );
  return [...files.map((file) => join("src", file)), ...(pattern.test("index.html") ? ["index.html"] : [])];
}

function textOf(file: string): string {
  return readFileSync(join(root, file), "utf8");
}

/** Ignores comments, since mentioning a class there does not count as using it. */
function stringLiteralsIn(source: string): readonly string[] {
  const code = source.replaceAll(/\/\*[\s\S]*?\*\/|(?<=^|\s)\/\/.*$/gm, "");
  return code.match(/"[^"\n]*"|`[^`]*`/g) ?? [];
}

/**
 * Returns a test for whether a name is used: a class in a string literal, or a custom property anywhere but its
 * definition.
 */
function namesIn(sources: readonly string[], sheets: readonly string[]) {
  const texts = sources.flatMap(stringLiteralsIn);
  const words = new Set(texts.flatMap((text) => text.split(/[^\w$-]+/)));
  // Prefixes of computed names, such as "time-mark-${kind}".
  const beginnings = texts.flatMap((text) => text.match(/(?<![\w-])(?:--)?[a-z]+(?:-[a-z]+)*-(?=\$\{)/g) ?? []);
  for (const text of [...sources, ...sheets]) {
    for (const [, name = "", isSet] of text.matchAll(/(--[\w-]+)(\s*:)?/g)) if (isSet === undefined) words.add(name);
  }
  return (name: string) => words.has(name) || beginnings.some((beginning) => name.startsWith(beginning));
}

/** The classes and custom properties in `sheet` that nothing uses. */
function unusedIn(sheet: string, isNamed: (name: string) => boolean): readonly string[] {
  const css = sheet.replaceAll(/\/\*[\s\S]*?\*\//g, "");
  const selectors = [...css.matchAll(/([^{};]+)\{/g)].map(([, selector = ""]) => selector.trim());
  const classes = selectors
    .filter((one) => !one.startsWith("@"))
    .flatMap((one) => one.match(/\.[a-zA-Z][\w-]*/g) ?? []);
  const properties = [...css.matchAll(/(--[\w-]+)\s*:/g)].map(([, name = ""]) => name);
  return [...new Set([...classes, ...properties])].filter((name) => !isNamed(name.replace(/^\./, "")));
}

it("finds no unused class or custom property", () => {
  const sources = filesOf(/\.tsx?$|\.html$|\.svg$/).map(textOf);
  const sheets = filesOf(/\.css$/).map((file) => ({ file, text: textOf(file) }));
  const isNamed = namesIn(
    sources,
    sheets.map(({ text }) => text),
  );
  const found = sheets.flatMap(({ file, text }) => unusedIn(text, isNamed).map((name) => `${file}: ${name}`));
  expect(found).toEqual([]);
});

it("detects a class used only in a comment, and a property that is never read", () => {
  const source = `// the old-card\nconst name = "card"; const kind = \`mark-\${of}\`;`;
  const sheet = ".card, .mark-red { color: var(--ink); } .old-card { --ink: red; --gone: 1px; }";
  expect(unusedIn(sheet, namesIn([source], [sheet]))).toEqual([".old-card", "--gone"]);
});

/** The text from `from` up to the matching closing parenthesis. */
function upToClosing(text: string, from: number): string {
  let depth = 1;
  let at = from;
  while (depth > 0 && at < text.length) {
    depth += { "(": 1, ")": -1 }[text[at] ?? ""] ?? 0;
    at += 1;
  }
  return text.slice(from, at - 1);
}

/** Components so small that `:has()` on them is cheap. */
const SMALL_COMPONENTS = /\.(?:tip-anchor|focus-ring|button)$/;

/**
 * Finds `:has()` conditions on large containers that look deeper than direct children. Their text changes on every
 * frame, and each change would restyle the whole container.
 */
function deepConditions(sheet: string): readonly string[] {
  const css = sheet.replaceAll(/\/\*[\s\S]*?\*\//g, "");
  return [...css.matchAll(/:has\(/g)].flatMap(({ index }) => {
    if (SMALL_COMPONENTS.test(css.slice(0, index).replace(/:not\($/, ""))) return [];
    return upToClosing(css, index + ":has(".length)
      .split(/,(?![^(]*\))/)
      .map((one) => one.trim())
      .filter((one) => !/^[>+~] [^ >]+(?: ~ [^ >]+)?$|^~ :is\([^()]*\)$/.test(one) && one !== "> * > * > .app");
  });
}

it("limits :has() on large containers to children and siblings", () => {
  const found = filesOf(/\.css$/).flatMap((file) => deepConditions(textOf(file)).map((asked) => `${file}: ${asked}`));
  expect(found).toEqual([]);
});

it("detects a :has() condition on deep descendants", () => {
  const deep = [
    ".app:has(> .side, .lesson) .bar",
    ".app[data-few]:not(:has(> * > .foot)) p",
    ":is(.app, .embed):has(.lesson[data-step]) p",
    ".app:has(> .side[data-open]):has(.diagram) p",
    "body:has(:is(.one, .two)) p",
  ];
  const found = deep.flatMap((selector) => deepConditions(`${selector} { color: red; }`));
  expect(found).toEqual([".lesson", "> * > .foot", ".lesson[data-step]", ".diagram", ":is(.one, .two)"]);
  expect(deepConditions(".tip-anchor:has(.sign), .app:has(> .side) { color: red; }")).toEqual([]);
});

/**
 * Finds selectors with `:has()` whose subject can be any element. Chromium then restyles everything inside an element
 * with a `:has()` condition whenever a node is inserted anywhere in it.
 */
function unnamedSubjects(sheet: string): readonly string[] {
  const css = sheet.replaceAll(/\/\*[\s\S]*?\*\//g, "");
  return css.match(/:has\([^{,]*\) (?:[>+~] )?(?:\*|:(?:not|has)\([^()]*\))(?= ?[{,])/g) ?? [];
}

it("names the element that a rule with :has() styles", () => {
  expect(unnamedSubjects(".a:has(> .b) > :not(.b) {} .a:has(> .b) > .c:not(.b) {}")).toEqual([":has(> .b) > :not(.b)"]);
  expect(filesOf(/\.css$/).flatMap((file) => unnamedSubjects(textOf(file)))).toEqual([]);
});
