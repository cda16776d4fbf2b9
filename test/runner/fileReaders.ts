// Vitest selects tests by their imports, so it misses a test that reads a file or starts the command.

import { existsSync } from "node:fs";

/** For each kind of file, the tests and helpers that depend on it without importing it. */
export const FILE_READERS: readonly (readonly [changed: RegExp, readers: readonly string[]])[] = [
  [/^(src|test)\//, ["test/architecture.test.ts", "test/docs/links.test.ts"]],
  [/^src\//, ["test/build/firstDownload.test.ts", "test/view/ui/shared/styles/styles.test.ts"]],
  [
    /^src\/(base|model|data|host|cli)\/.*\.(ts|json)$/,
    ["test/support/commandLine.ts", "test/cli/processPool.slow.test.ts", "test/cli/libraryTypes.test.ts"],
  ],
  [/^src\/data\/lessons\//, ["test/view/ui/teaching/catalog/catalog.test.tsx"]],
  [/\.md$/, ["test/docs/markdown.ts", "test/cli/pageServer.test.ts"]],
  [/^docs\/reference\/report\.md$/, ["test/cli/commandLine.test.ts"]],
  [/^docs\/concepts\/membership\.md$/, ["test/cli/membership.test.ts"]],
  [/^docs\/guides\/ci\.md$/, ["test/cli/requirements.test.ts"]],
  [/^docs\/images\//, ["test/docImages/images.test.ts", "test/docs/links.test.ts"]],
  [/^public\/scenario\.schema\.json$/, ["test/data/scenarios/scenario.test.ts"]],
  [/^test\/real\/(recordings|predictions)\//, ["test/real/scoring/recording.ts"]],
  [/\/simulatedCells\.json$/, ["test/real/scoring/simulatedCells.ts"]],
  [/\.wat$/, ["test/support/assemble.ts"]],
  // Vitest does not follow an import with "?raw".
  [
    /\/goods\.svg$/,
    [
      "test/phone/phonePage.test.ts",
      "test/view/ui/drawing/productImages/productImages.test.ts",
      "src/view/ui/drawing/productImages/ProductImage.tsx",
    ],
  ],
  [/^index\.html$/, ["test/view/ui/shared/styles/styles.test.ts"]],
  [/^docs\/images\/real-outages\.svg$/, ["test/real/scoring/drillScore.slow.test.ts"]],
  [/\/killPoolProcesses\.ts$/, ["test/cli/processPool.slow.test.ts"]],
];

/** The configuration, the setup files and their helpers, which apply to tests that do not import them. */
const SHARED_SETUP: readonly RegExp[] = [
  /^(package\.json|package-lock\.json|tsconfig\.json|vite\.config\.ts)$/,
  /^test\/support\/.*\.js$/,
  /^test\/support\/(.*\/)?(nodeSetup|viewSetup|equalVectors|sameSeed|timeouts|patch\w+)\.ts$/,
  /^src\/host\/(.*\/)?kernel(Code)?\.ts$/,
];

/** Vitest cannot find the importers of a deleted module, so a deletion also needs every test. */
export function needsAllTests(changed: readonly string[]): boolean {
  const isDeletedModule = (file: string) => /\.(tsx?|json)$/.test(file) && !existsSync(file);
  return changed.some((file) => isDeletedModule(file) || SHARED_SETUP.some((pattern) => pattern.test(file)));
}

/** Adds the files that read any of the changed files. All paths start at the project's root. */
export function addFileReaders(changed: readonly string[]): readonly string[] {
  const readers = FILE_READERS.flatMap(([pattern, files]) => (changed.some((file) => pattern.test(file)) ? files : []));
  return [...new Set([...changed, ...readers])];
}
