// Starts the long suite's slowest files first. Without cached timings Vitest sorts by file size, so a small file with
// many seeds would start last and leave the other cores idle for minutes.

import { BaseSequencer, type TestSpecification } from "vitest/node";

/** Files that take minutes in the long suite, slowest first. */
export const SLOW_TEST_FILES: readonly string[] = [
  "test/drill/lastingVerdicts.slow.test.ts",
  "test/data/lessons.slow.test.ts",
  "test/long/sweep.test.ts",
  "test/model/membership/randomChanges.test.ts",
  "test/long/safetyRules.test.ts",
  "test/model/membership/leaderless.test.ts",
  "test/model/leaderless/randomSettings.test.ts",
];

/** Moves the slow files to the front, keeping the rest in order. */
export function sortSlowestFirst<File extends { readonly moduleId: string }>(files: readonly File[]): File[] {
  const slow = SLOW_TEST_FILES.flatMap((path) => files.filter(({ moduleId }) => moduleId.endsWith(`/${path}`)));
  return [...new Set([...slow, ...files])];
}

export class SlowestFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return sortSlowestFirst(await super.sort(files));
  }
}
