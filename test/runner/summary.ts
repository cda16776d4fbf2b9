// Formats the end of a test run.

import type { FileResult } from "./fileResults.ts";
import { formatSummaryLine, sumTestCounts, type TestStepOutcome } from "./stepOutcome.ts";
import type { TestPlan } from "./testPlan.ts";

export interface StepResult {
  readonly name: string;
  readonly outcome: TestStepOutcome;
  readonly durationMs: number;
  /** Only Vitest's steps list their files. */
  readonly files?: readonly FileResult[];
  /** Only Playwright's step describes its failures. */
  readonly failureRows?: readonly string[];
}

const SLOWEST_FILES_SHOWN = 5;

const LEFT_OUT_OF_QUICK_SUITE: readonly string[] = [
  "Left out: the *.slow.test.* files, the build, and the browser and end-to-end tests.",
  "  npm run test:slow   runs only what was left out, and needs Chromium, Chrome or Edge",
  "  npm run test:all    runs both suites, which a change has to pass",
  "  npm run test:long   runs the sweeps over all seeds, which take hours",
];

function formatSeconds(milliseconds: number): string {
  return `${(milliseconds / 1000).toFixed(1)} s`;
}

export function formatStepRow({ name, outcome, durationMs }: StepResult): string {
  const { passed, failed, skipped, remarks } = outcome;
  const numbers = `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ""}`;
  const remark = remarks.length > 0 ? ` (${remarks.join("; ")})` : "";
  return `${failed === 0 ? "ok  " : "FAIL"} ${name.padEnd(8)} ${numbers}${remark}, ${formatSeconds(durationMs)}`;
}

function formatSection(heading: string, rows: readonly string[]): readonly string[] {
  return rows.length === 0 ? [] : ["", heading, ...rows.map((row) => `  ${row}`)];
}

function formatQuickSuiteNotes(files: readonly FileResult[]): readonly string[] {
  const slowest = files.toSorted((a, b) => b.durationMs - a.durationMs).slice(0, SLOWEST_FILES_SHOWN);
  const rows = slowest.map(({ path, durationMs }) => `${formatSeconds(durationMs).padStart(6)}  ${path}`);
  return [...formatSection("The slowest quick files, including their imports:", rows), "", ...LEFT_OUT_OF_QUICK_SUITE];
}

export function formatSummary(
  { suite, isPartial }: Pick<TestPlan, "suite" | "isPartial">,
  results: readonly StepResult[],
  durationMs: number,
): string {
  const files = results.flatMap((result) => result.files ?? []);
  const failedPaths = files.filter(({ hasFailed }) => hasFailed).map(({ path }) => path);
  const failureRows = results.flatMap((result) => result.failureRows ?? []);
  const sum = sumTestCounts(results.map(({ outcome }) => outcome));
  return [
    "",
    `=== ${isPartial ? "Part of the" : "The"} ${suite} suite, ${formatSeconds(durationMs)}`,
    ...results.map(formatStepRow),
    ...formatSection("Files that failed in Vitest:", failedPaths),
    ...formatSection("Tests that failed in Playwright:", failureRows),
    ...(suite === "quick" && !isPartial ? formatQuickSuiteNotes(files) : []),
    "",
    ...(sum.skipped > 0 ? [`(${sum.skipped} skipped)`] : []),
    formatSummaryLine(sum),
  ].join("\n");
}
