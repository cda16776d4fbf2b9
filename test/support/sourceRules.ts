// Architecture rules, as functions from a file's path and text to its violations. test/architecture.test.ts defines the
// layers and applies them.

import { posix } from "node:path";
import { analyzeSource, type SourceUsage } from "./analyzeSource.ts";

/** What one folder (or file) under src may import. */
export interface Layer {
  /** Relative to src, without a trailing slash. A file belongs to the layer with the longest matching path. */
  readonly path: string;
  /** The layers, or folders of layers, that this one may import. A layer may always import itself. */
  readonly layers: readonly string[];
  /** Packages (`d3` also stands for `d3/...`), `node:` for all of Node's own modules. */
  readonly packages: readonly string[];
}

/** Throughout this module, `file` is relative to src and uses forward slashes. */
export interface Violation {
  readonly file: string;
  readonly line: number;
  /** The offending code. */
  readonly found: string;
  readonly rule: string;
}

export function describeViolation({ file, line, found, rule }: Violation): string {
  return `${posix.join("src", file)}:${line}: ${found}: ${rule}`;
}

/** Finds the strongly connected components of the import graph (Tarjan 1972), each as a sorted list of files. */
export function findImportCycles(
  sources: readonly { readonly file: string; readonly text: string }[],
): readonly string[] {
  const targets = new Map(sources.map(({ file, text }) => [file, relativeImports(file, text)]));
  const numbers = new Map<string, number>();
  const open: string[] = [];
  const circles: string[] = [];
  const visit = (file: string): number => {
    const number = numbers.size;
    numbers.set(file, number);
    open.push(file);
    let lowest = number;
    for (const target of targets.get(file) ?? []) {
      if (!targets.has(target)) continue;
      const known = numbers.get(target);
      if (known === undefined) lowest = Math.min(lowest, visit(target));
      else if (open.includes(target)) lowest = Math.min(lowest, known);
    }
    if (lowest === number) {
      const circle = open.splice(open.indexOf(file));
      if (circle.length > 1) circles.push(circle.sort().join(", "));
    }
    return lowest;
  };
  for (const file of targets.keys()) if (!numbers.has(file)) visit(file);
  return circles.sort();
}

function relativeImports(file: string, text: string): readonly string[] {
  const imports = analyzeSource(file, text).imports.filter(({ name }) => name.startsWith("."));
  return imports.map(({ name }) => posix.join(posix.dirname(file), name.replace(/\?.*$/, "")));
}

/** Reports imports that the layer table forbids. */
export function importViolations(file: string, text: string, layers: readonly Layer[]): Violation[] {
  const home = layerOf(file, layers);
  if (home === undefined) {
    return [
      { file, line: 1, found: "this file", rule: "belongs to no layer of the table in test/architecture.test.ts" },
    ];
  }
  const source = analyzeSource(file, text);
  const forbidden = source.imports.flatMap(({ name, line }) => {
    const rule = ruleAgainst(name, file, home, layers);
    return rule === undefined ? [] : [{ file, line, found: `imports "${name}"`, rule }];
  });
  const unreadable = source.unreadableImports.map(({ name, line }) => ({
    file,
    line,
    found: name,
    rule: "the target of an import is a string literal, so that this table can be checked",
  }));
  return [...forbidden, ...unreadable];
}

function ruleAgainst(specifier: string, file: string, home: Layer, layers: readonly Layer[]): string | undefined {
  if (!specifier.startsWith(".")) {
    if (home.packages.some((allowed) => isPackage(specifier, allowed))) return undefined;
    return `${home.path} may import ${listed(home.packages, "no package")}`;
  }
  const target = posix.join(posix.dirname(file), specifier.replace(/\?.*$/, ""));
  if (target.startsWith("../")) return "src imports nothing outside src but packages";
  if (posix.extname(target) === "") return "a relative import names the file with its extension";
  const there = layerOf(target, layers);
  if (there === undefined) return "leads to no layer of the table in test/architecture.test.ts";
  const standsFor = (allowed: string) =>
    layers.some(({ path }) => path === allowed) ? there.path === allowed : isWithin(there.path, allowed);
  if (there === home || home.layers.some(standsFor)) return undefined;
  return `${home.path} may import ${listed(home.layers, "no other layer")}, and this is ${there.path}`;
}

function layerOf(file: string, layers: readonly Layer[]): Layer | undefined {
  return layers
    .filter(({ path }) => isWithin(file, path))
    .sort((a, b) => b.path.length - a.path.length)
    .at(0);
}

function isWithin(path: string, folder: string): boolean {
  return path === folder || path.startsWith(`${folder}/`);
}

function isPackage(specifier: string, allowed: string): boolean {
  return allowed === "node:" ? specifier.startsWith("node:") : isWithin(specifier, allowed);
}

function listed(allowed: readonly string[], none: string): string {
  return allowed.length === 0 ? none : `only ${allowed.join(", ")}`;
}

/**
 * Globals whose behaviour varies between runs or machines. DOM globals are left out: src/tsconfig.pure.json already
 * rejects them, and `window` is also used for time windows.
 */
const impureNames = new Set([
  ...["Date", "Temporal", "performance", "crypto", "fetch", "globalThis", "eval"],
  ...["setTimeout", "setInterval", "setImmediate", "queueMicrotask", "requestAnimationFrame"],
  ...["Intl", "WeakRef", "FinalizationRegistry", "Atomics"],
]);
const impureProperties = new Set([
  "localeCompare",
  "toLocaleString",
  "toLocaleUpperCase",
  "toLocaleLowerCase",
  "toLocaleDateString",
  "toLocaleTimeString",
]);

/** The members of Math that give identical bits in every engine. */
const exactMaths = new Set([
  ...["abs", "ceil", "clz32", "floor", "fround", "imul", "max", "min", "round", "sign", "sqrt", "trunc"],
  ...["E", "LN10", "LN2", "LOG10E", "LOG2E", "PI", "SQRT1_2", "SQRT2"],
]);

/** Reports uses of the wall clock, timers, the network, locales and other nondeterministic globals. */
export function purityViolations(file: string, text: string): Violation[] {
  const { names, properties } = analyzeSource(file, text);
  const rule =
    "pure folders reach for no clock, chance, timer, network, locale or global object; it comes in as an input";
  return [
    ...names.filter(({ name }) => impureNames.has(name)),
    ...properties.filter(({ name }) => impureProperties.has(name)),
  ].map((use) => violation(file, use, rule));
}

/** Reports `Math.random`, and arithmetic whose results may differ between engines. */
export function exactnessViolations(file: string, text: string): Violation[] {
  const { maths, powers } = analyzeSource(file, text);
  const random = "a random number is drawn from a seeded stream that is kept in the state it drives (src/base)";
  const inexact = "differs between engines in the last bits: use + - * / sqrt, or the exact maths of src/base";
  return [
    ...maths
      .filter(({ name }) => !exactMaths.has(name))
      .map((use) => {
        const found = use.name === "Math" ? "Math as a value" : `Math.${use.name}`;
        return violation(file, { ...use, name: found }, use.name === "random" ? random : inexact);
      }),
    ...powers.map((use) => violation(file, use, inexact)),
  ];
}

/** Reports asynchronous code, because every model step must run to completion. */
export function asyncViolations(file: string, text: string): Violation[] {
  const rule = "nothing under model/ waits: the host awaits, the model steps";
  return analyzeSource(file, text).waits.map((use) => violation(file, use, rule));
}

/** Reports code that bypasses the type checker. */
export function escapeViolations(file: string, text: string): Violation[] {
  const rule = "src overrules the type checker nowhere: narrow the value, or fix the type";
  return analyzeSource(file, text).escapes.map((use) => violation(file, use, rule));
}

const MAJORITY_ARITHMETIC = /\bmajorityOf\b|\/ 2\) \+ 1\b|\* 2 > (?:voters|replica)\w*/g;

/** Reports code that works out a majority itself. */
export function quorumArithmeticViolations(file: string, text: string): Violation[] {
  const rule = "the quorum rules have one home: ask model/protocol/replication/quorumRules.ts";
  return text
    .split("\n")
    .flatMap((code, index) =>
      [...code.matchAll(MAJORITY_ARITHMETIC)].map(([name]) => violation(file, { name, line: index + 1 }, rule)),
    );
}

const KIND_NAME = String.raw`["'\`](?:led|leaderless|raft|primaryBackup)["'\`]`;
const KIND_COMPARISON = new RegExp(
  String.raw`(?:[!=]==?|\.(?:includes|has)\()\s*${KIND_NAME}|${KIND_NAME}\s*[!=]=|case\s+["'](?:led|raft)["']`,
  "g",
);

/** Reports comparisons with the name of a kind or protocol, which would still compile after another one is added. */
export function kindComparisonViolations(file: string, text: string): Violation[] {
  const rule = "ask for what you need: model/protocol/config/clusterTraits.ts or features.ts";
  return [...text.matchAll(KIND_COMPARISON)].map(({ 0: name, index }) =>
    violation(file, { name, line: text.slice(0, index).split("\n").length }, rule),
  );
}

/** The store's type has no `setState`, so the compiler finds that name. `patchState` is the only other way in. */
export function stateWriterViolations(file: string, text: string): Violation[] {
  if (file.startsWith("view/store/")) return [];
  const rule = "only view/store writes the page's state: call a named action";
  return [...text.matchAll(/\bpatchState\b/g)].map(({ 0: name, index }) =>
    violation(file, { name, line: text.slice(0, index).split("\n").length }, rule),
  );
}

/** The files that receive the whole session: its owner, and those that hand it over or only pull its frames. */
const SESSION_HOLDERS =
  /^view\/(controllers\/intentions\/|store\/frameFeed|ui\/shell\/mountPage|ui\/shared\/startup\/startupFrames)/;

/** Reports view code that could change the run or its undo history outside the queue of intentions. */
export function queueBypassViolations(file: string, text: string): Violation[] {
  if (!file.startsWith("view/") || SESSION_HOLDERS.test(file)) return [];
  const rule = "only an intention's transaction changes the run and its history";
  const bypasses = /\b(ClusterSession|SerialQueue)\b|\.(record(Change|Command|RunOpened|Undo|Redo)|enterBranch)\(/g;
  return [...text.matchAll(bypasses)].map(({ 0: name, index }) =>
    violation(file, { name, line: text.slice(0, index).split("\n").length }, rule),
  );
}

/** Reports per-test timeouts. They fail on a busy machine, and catch nothing that the shared timeout misses. */
export function customTimeoutViolations(file: string, text: string): Violation[] {
  const rule = "no test has a limit of its own: test/support/timeouts.ts has the limits of all";
  return analyzeSource(file, text).limits.map((use) => violation(file, use, rule));
}

const SIZE = "(?:width|height|inline-size|block-size|aspect-ratio|orientation)";
/** The head of a media or container query that asks for a size. */
const SIZE_IN_SHEET = new RegExp(`@(?:media|container)[^{;]*\\b${SIZE}\\b[^{;]*`, "g");
/** Such a query in a string, or the size of the window compared with a number or a constant. */
const SIZE_IN_SCRIPT = new RegExp(
  [
    `\\((?:min|max)-${SIZE}\\s*:[^)]*\\)`,
    `["'\`]\\((?:[\\w.]+ <=? )?${SIZE}\\s*[:<>][^)]*\\)`,
    "\\binner(?:Width|Height) [<>]=? [A-Z\\d][\\w.]*",
  ].join("|"),
  "g",
);

/** Reports size queries that bypass the shared breakpoints. */
export function sizeQueryViolations(file: string, text: string): Violation[] {
  const rule = "the page has the windows of view/ui/shared/browser/breakpoints.ts, and is fluid between them";
  return [...text.matchAll(file.endsWith(".css") ? SIZE_IN_SHEET : SIZE_IN_SCRIPT)].map(({ 0: query, index }) =>
    violation(file, { name: query.trim(), line: text.slice(0, index).split("\n").length }, rule),
  );
}

function violation(file: string, { name, line }: SourceUsage, rule: string): Violation {
  return { file, line, found: name, rule };
}
