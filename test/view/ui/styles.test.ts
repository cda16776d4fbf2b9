// No style sheet speaks of what nobody draws: each class and each property of ours in it has a source that uses it.
// And none makes a browser style the whole page anew in each frame.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";

const root = join(import.meta.dirname, "../../..");

function filesOf(pattern: RegExp): readonly string[] {
  const files = readdirSync(join(root, "src"), { recursive: true, encoding: "utf8" }).filter((file) =>
    pattern.test(file),
  );
  return [...files.map((file) => join("src", file)), ...(pattern.test("index.html") ? ["index.html"] : [])];
}

function textOf(file: string): string {
  return readFileSync(join(root, file), "utf8");
}

/** The texts in `source`, in which classes and attributes are named; words of comments are no use of a class. */
function textsIn(source: string): readonly string[] {
  const code = source.replaceAll(/\/\*[\s\S]*?\*\/|(?<=^|\s)\/\/.*$/gm, "");
  return code.match(/"[^"\n]*"|`[^`]*`/g) ?? [];
}

/** What `sources` and `sheets` name: classes as words of a text, properties wherever they are not set. */
function namesIn(sources: readonly string[], sheets: readonly string[]) {
  const texts = sources.flatMap(textsIn);
  const words = new Set(texts.flatMap((text) => text.split(/[^\w$-]+/)));
  // "time-mark-${kind}"
  const beginnings = texts.flatMap((text) => text.match(/(?<![\w-])(?:--)?[a-z]+(?:-[a-z]+)*-(?=\$\{)/g) ?? []);
  for (const text of [...sources, ...sheets]) {
    for (const [, name = "", isSet] of text.matchAll(/(--[\w-]+)(\s*:)?/g)) if (isSet === undefined) words.add(name);
  }
  return (name: string) => words.has(name) || beginnings.some((beginning) => name.startsWith(beginning));
}

/** Classes and properties that `sheet` has and nobody names. */
function unusedIn(sheet: string, isNamed: (name: string) => boolean): readonly string[] {
  const css = sheet.replaceAll(/\/\*[\s\S]*?\*\//g, "");
  const selectors = [...css.matchAll(/([^{};]+)\{/g)].map(([, selector = ""]) => selector.trim());
  const classes = selectors
    .filter((one) => !one.startsWith("@"))
    .flatMap((one) => one.match(/\.[a-zA-Z][\w-]*/g) ?? []);
  const properties = [...css.matchAll(/(--[\w-]+)\s*:/g)].map(([, name = ""]) => name);
  return [...new Set([...classes, ...properties])].filter((name) => !isNamed(name.replace(/^\./, "")));
}

it("have no rule for a class, and no property, that nothing uses", () => {
  const sources = filesOf(/\.tsx?$|\.html$|\.svg$/).map(textOf);
  const sheets = filesOf(/\.css$/).map((file) => ({ file, text: textOf(file) }));
  const isNamed = namesIn(
    sources,
    sheets.map(({ text }) => text),
  );
  const found = sheets.flatMap(({ file, text }) => unusedIn(text, isNamed).map((name) => `${file}: ${name}`));
  expect(found).toEqual([]);
});

it("are found out: a class of a comment, and a property that is only set", () => {
  const source = `// the old-card\nconst name = "card"; const kind = \`mark-\${of}\`;`;
  const sheet = ".card, .mark-red { color: var(--ink); } .old-card { --ink: red; --gone: 1px; }";
  expect(unusedIn(sheet, namesIn([source], [sheet]))).toEqual([".old-card", "--gone"]);
});

/** The text from `from` up to the bracket that closes the one before it. */
function upToClosing(text: string, from: number): string {
  let depth = 1;
  let at = from;
  while (depth > 0 && at < text.length) {
    depth += { "(": 1, ")": -1 }[text[at] ?? ""] ?? 0;
    at += 1;
  }
  return text.slice(from, at - 1);
}

/** Parts of the page with few things in them: what they ask for costs nothing. */
const SMALL = /\.(?:tip-anchor|ringed|button)$/;

/**
 * Conditions of `:has()` that look deeper than the children, except in small parts. Texts change in the large ones in
 * each frame, and after each change a browser would style everything in them anew.
 */
function deepConditions(sheet: string): readonly string[] {
  const css = sheet.replaceAll(/\/\*[\s\S]*?\*\//g, "");
  return [...css.matchAll(/:has\(/g)].flatMap(({ index }) => {
    if (SMALL.test(css.slice(0, index).replace(/:not\($/, ""))) return [];
    return upToClosing(css, index + ":has(".length)
      .split(/,(?![^(]*\))/)
      .map((one) => one.trim())
      .filter((one) => !/^[>+~] [^ >]+(?: ~ [^ >]+)?$|^~ :is\([^()]*\)$/.test(one) && one !== "> * > * > .app");
  });
}

it("ask large parts of the page about their children and neighbours alone", () => {
  const found = filesOf(/\.css$/).flatMap((file) => deepConditions(textOf(file)).map((asked) => `${file}: ${asked}`));
  expect(found).toEqual([]);
});

it("are found out when they ask for something deep in the page", () => {
  const deep = [
    ".app:has(> .side, .course) .bar",
    ".app[data-few]:not(:has(> * > .foot)) p",
    ":is(.app, .embed):has(.lesson[data-step]) p",
    ".app:has(> .side[data-open]):has(.diagram) p",
    "body:has(:is(.one, .two)) p",
  ];
  const found = deep.flatMap((selector) => deepConditions(`${selector} { color: red; }`));
  expect(found).toEqual([".course", "> * > .foot", ".lesson[data-step]", ".diagram", ":is(.one, .two)"]);
  expect(deepConditions(".tip-anchor:has(.sign), .app:has(> .side) { color: red; }")).toEqual([]);
});
