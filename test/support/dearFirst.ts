// Vitest begins with the largest files, unless it remembers an earlier run. A small file of many seeds would begin last, and keep one core
// busy for minutes while the others have nothing to do.

import { BaseSequencer, type TestSpecification } from "vitest/node";

/** The files that take minutes in the long run, the dearest first. */
export const DEAR_FILES: readonly string[] = [
  "test/data/course.test.ts",
  "test/long/sweep.test.ts",
  "test/model/members/random.test.ts",
  "test/long/rules.test.ts",
  "test/model/members/leaderless.test.ts",
  "test/model/leaderless/hostile.test.ts",
];

/** The files with the dear ones in front. The others keep their order. */
export function dearFirst<File extends { readonly moduleId: string }>(files: readonly File[]): File[] {
  const dear = DEAR_FILES.flatMap((path) => files.filter(({ moduleId }) => moduleId.endsWith(`/${path}`)));
  return [...new Set([...dear, ...files])];
}

/** The order of files in the long run. */
export class DearFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return dearFirst(await super.sort(files));
  }
}
