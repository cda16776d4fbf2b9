// The report that progressReporter.ts writes for the summary. Vitest's JSON report times only a file's tests, and so
// overlooks a file that does its work in `beforeAll` or while it is imported.

import { z } from "zod";

export interface FileResult {
  /** From the project's root. */
  readonly path: string;
  /** Includes the file's hooks and imports. A worker's first files also load the modules that later files share. */
  readonly durationMs: number;
  readonly hasFailed: boolean;
}

const reportSchema = z.array(z.object({ path: z.string(), durationMs: z.number(), hasFailed: z.boolean() }));

/** A step that broke off has no report, and so lists no files. */
export function parseFileResults(report: unknown): readonly FileResult[] {
  return reportSchema.parse(report ?? []);
}
