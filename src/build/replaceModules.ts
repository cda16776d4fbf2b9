/** Leaves large modules out of a build by putting small ones in their place. */
import type { Plugin } from "vite";
import type { RequiredMatches } from "./requiredMatches.ts";

/**
 * `replacements` maps each module to its replacement, both relative to the project's root. A replacement declares its
 * exports with the original's types, and the bundler rejects an import of any export that it lacks.
 */
export function replaceModulesPlugin(matches: RequiredMatches, replacements: Readonly<Record<string, string>>): Plugin {
  const rules = Object.entries(replacements).map(([original, replacement]) => ({
    original,
    replacement,
    isOriginal: matches.expectModule(original),
  }));
  return {
    name: "replicascope:replace-modules",
    enforce: "pre",
    load: (id) => {
      const rule = rules.find(({ isOriginal }) => isOriginal(id));
      if (rule === undefined) return undefined;
      const root = id.slice(0, -rule.original.length);
      return `export * from ${JSON.stringify(root + rule.replacement)};`;
    },
  };
}
