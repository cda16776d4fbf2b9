// Vitest selects tests by their imports, so it misses a test that reads a file or starts the command.

/** For each kind of file, the tests and helpers that depend on it without importing it. */
export const FILE_READERS: readonly (readonly [changed: RegExp, readers: readonly string[]])[] = [
  [/^(src|test)\//, ["test/architecture.test.ts", "test/docs/links.test.ts"]],
  [/^src\//, ["test/build/firstDownload.test.ts", "test/view/ui/shared/styles/styles.test.ts"]],
  [
    /^src\/(base|model|data|host|cli)\/.*\.(ts|json)$/,
    ["test/support/commandLine.ts", "test/cli/processPool.test.ts", "test/cli/libraryTypes.test.ts"],
  ],
  [/^src\/data\/lessons\//, ["test/view/ui/teaching/catalog/catalog.test.tsx"]],
  [/\.md$/, ["test/docs/markdown.ts"]],
  [/^docs\/images\//, ["test/docImages/images.test.ts", "test/docs/links.test.ts"]],
  [/^public\/scenario\.schema\.json$/, ["test/data/scenarios/scenario.test.ts"]],
  [/^test\/real\/(recordings|predictions)\//, ["test/real/scoring/recording.ts"]],
  [/\.wat$/, ["test/support/assemble.ts"]],
  [/\.svg$/, ["test/phone/phonePage.test.ts"]],
  // Vitest runs every test when package.json changes.
  [/^package-lock\.json$|^test\/support\/.*\.js$/, ["package.json"]],
];

/** Adds the files that read any of the changed files. All paths start at the project's root. */
export function addFileReaders(changed: readonly string[]): readonly string[] {
  const readers = FILE_READERS.flatMap(([pattern, files]) => (changed.some((file) => pattern.test(file)) ? files : []));
  return [...new Set([...changed, ...readers])];
}
