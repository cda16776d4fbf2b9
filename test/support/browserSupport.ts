// Finds what the supported browsers lack: in scripts with eslint-plugin-es-x, and in styles with doiuse.
import DoIUse from "doiuse/lib/DoIUse.js";
import { Linter } from "eslint";
import esX from "eslint-plugin-es-x";
import postcss, { AtRule, Declaration, type Node, type Root } from "postcss";
import type { BrowserSupport } from "../../src/build/supportedBrowsers.ts";

export interface UnsupportedUse {
  readonly feature: string;
  readonly excerpt: string;
}

const RULE_PREFIX = "es-x/no-";
const EXCERPT_LENGTH = 100;

/** These methods share their names with those of arrays or of our own classes, so only a known receiver counts. */
const AMBIGUOUS_METHODS = /iterator-prototype-|arraybuffer-prototype-|resizable-and-growable-arraybuffers/;

function listNewerRules({ ecmaScript, missingFeatures }: BrowserSupport): readonly string[] {
  const configs: Readonly<Record<string, { readonly rules?: object | undefined }>> = esX.configs;
  // Reading a deprecated configuration prints a warning, so they are chosen by name.
  const newer = Object.keys(configs).flatMap((name) => {
    const edition = /^flat\/no-new-in-es(\d{4}|next)(?:-intl-api)?$/.exec(name)?.[1];
    return edition === "next" || Number(edition) > ecmaScript ? Object.keys(configs[name]?.rules ?? {}) : [];
  });
  return [...newer, ...missingFeatures.map((feature) => `${RULE_PREFIX}${feature}`)];
}

/** Syntax and built-ins of ECMAScript. The browser's own APIs are not checked. */
export function findUnsupportedScript(code: string, support: BrowserSupport): readonly UnsupportedUse[] {
  const rules = listNewerRules(support).map((rule): [string, Linter.RuleEntry] => [
    rule,
    AMBIGUOUS_METHODS.test(rule) ? ["error", { aggressive: false }] : "error",
  ]);
  const messages = new Linter().verify(code, {
    plugins: { "es-x": esX },
    rules: Object.fromEntries(rules),
    linterOptions: { noInlineConfig: true },
    // A bundle has no types, so methods have to be recognised by their names.
    settings: { "es-x": { aggressive: true } },
  });
  const lines = code.split(/\r\n|[\r\n\u2028\u2029]/);
  return messages
    .filter(({ severity }) => severity === 2)
    .map(({ ruleId, message, line, column }) => ({
      feature: ruleId?.replace(RULE_PREFIX, "") ?? message,
      excerpt: lines[line - 1]?.slice(column - 1, column - 1 + EXCERPT_LENGTH) ?? "",
    }));
}

function listBrowserQueries({ versions }: BrowserSupport): string[] {
  const queries = Object.entries(versions).map(([browser, version]) => `${browser} ${version}`);
  return versions.safari === undefined ? queries : [...queries, `ios_saf ${versions.safari}`];
}

/** True inside an `@supports` rule that tests for the declaration's value, or for one of its keywords. */
function isGuarded({ value, parent }: Declaration): boolean {
  for (let outer: Node | undefined = parent; outer !== undefined; outer = outer.parent) {
    if (!(outer instanceof AtRule) || outer.name !== "supports") continue;
    const tested = /^\([\w-]+:\s*(.+)\)$/.exec(outer.params)?.[1];
    if (tested !== undefined && ` ${value} `.includes(` ${tested} `)) return true;
  }
  return false;
}

function hasAltText({ prop, value }: Declaration): boolean {
  return prop === "content" && value.replace(/"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|\([^()]*\)/g, "").includes("/");
}

/** Can I Use, the source of doiuse, does not list `content: … / ""`. It needs Firefox 128 or Safari 17.4. */
function findAltTextWithoutFallback(root: Root): readonly UnsupportedUse[] {
  const uses: UnsupportedUse[] = [];
  root.walkDecls("content", (declaration) => {
    const previous = declaration.prev();
    const hasFallback = previous instanceof Declaration && previous.prop === "content" && !hasAltText(previous);
    if (hasAltText(declaration) && !hasFallback && !isGuarded(declaration))
      uses.push({ feature: "content-alt-text", excerpt: String(declaration.parent) });
  });
  return uses;
}

/** Ignores partial support, which doiuse reports for a whole module of CSS, whichever part of it is used. */
export async function findUnsupportedStyles(css: string, support: BrowserSupport): Promise<readonly UnsupportedUse[]> {
  const uses: UnsupportedUse[] = [];
  const checker = new DoIUse({
    browsers: listBrowserQueries(support),
    onFeatureUsage: ({ feature, featureData, usage }) => {
      if (!featureData?.missing || (usage instanceof Declaration && isGuarded(usage))) return;
      uses.push({ feature, excerpt: String(usage instanceof Declaration ? usage.parent : usage) });
    },
  });
  const root = postcss.parse(css);
  await checker.postcss(root, root.toResult());
  return [...uses, ...findAltTextWithoutFallback(root)];
}
