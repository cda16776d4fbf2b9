/**
 * The build finds some modules and code by their text, which the type checker cannot follow through a rename. These
 * helpers turn a pattern that no longer matches into a build error.
 */
import type { Plugin } from "vite";

function createNoMatchError(descriptions: readonly string[]): Error {
  return new Error(
    `The build found no match for ${descriptions.join(", ")}. Update or remove the pattern in vite.config.ts or src/build.`,
  );
}

/** Like `String.replace`, but throws if `pattern` is not in `text`. */
export function replaceRequired(
  text: string,
  pattern: RegExp,
  replace: (match: string, ...groups: string[]) => string,
): string {
  if (text.search(pattern) < 0) throw createNoMatchError([String(pattern)]);
  return text.replace(pattern, replace);
}

/** Tracks the patterns that must match at least once in a page or its workers. Create one for each build. */
export class RequiredMatches {
  readonly #expected = new Set<string>();
  readonly #matchedDescriptions = new Set<string>();

  /** Returns the function to call on a match. Vite creates plugins again for each worker, so descriptions can repeat. */
  expect(description: string): () => void {
    this.#expected.add(description);
    return () => void this.#matchedDescriptions.add(description);
  }

  /** Returns a test for the ID of the module at `path`, which is relative to the project's root. */
  expectModule(path: string): (id: string) => boolean {
    const recordMatch = this.expect(path);
    return (id) => {
      const isMatch = id.replaceAll("\\", "/").endsWith(`/${path}`);
      if (isMatch) recordMatch();
      return isMatch;
    };
  }

  /** Belongs among the page's plugins, because Vite finishes the workers before the page. */
  readonly plugin: Plugin = {
    name: "replicascope:required-matches",
    generateBundle: () => {
      const unmatched = [...this.#expected].filter((description) => !this.#matchedDescriptions.has(description));
      if (unmatched.length > 0) throw createNoMatchError(unmatched);
    },
  };
}
