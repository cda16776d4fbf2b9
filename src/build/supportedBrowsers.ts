/** The oldest browsers that each part supports. The build targets them, and tests check the built files against them. */

export type BrowserVersions = Readonly<Partial<Record<"chrome" | "edge" | "firefox" | "safari", string>>>;

export interface BrowserSupport {
  readonly versions: BrowserVersions;
  /** The newest edition of ECMAScript that all these versions implement, except for `missingFeatures`. */
  readonly ecmaScript: 2020 | 2023;
  /** Features of that or an earlier edition that one of the versions lacks, named as in eslint-plugin-es-x. */
  readonly missingFeatures: readonly string[];
}

export const SUPPORTED_BROWSERS = {
  /** The page and its workers. */
  page: {
    versions: { chrome: "111", edge: "111", firefox: "121", safari: "16.4" },
    ecmaScript: 2023,
    missingFeatures: [],
  },
  /** Voting on a phone. */
  phonePage: {
    versions: { chrome: "80", safari: "14" },
    ecmaScript: 2020,
    missingFeatures: ["regexp-lookbehind-assertions", "export-ns-from"],
  },
  /** The shop and the exercises on a phone. */
  phoneWorker: {
    versions: { chrome: "110", safari: "16" },
    ecmaScript: 2023,
    missingFeatures: ["regexp-lookbehind-assertions", "class-static-block"],
  },
} as const satisfies Record<string, BrowserSupport>;

export function listBuildTargets({ versions }: BrowserSupport): string[] {
  const targets = Object.entries(versions).map(([browser, version]) => `${browser}${version}`);
  return versions.safari === undefined ? targets : [...targets, `ios${versions.safari}`];
}
