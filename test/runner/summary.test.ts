import { expect, it } from "vitest";
import { formatSummary } from "./summary.ts";

const files = [3, 1, 6, 2, 5, 4].map((seconds) => ({
  path: `test/file${seconds}.test.ts`,
  durationMs: seconds * 1_000,
  hasFailed: seconds === 1,
}));

const results = [
  { name: "types", outcome: { passed: 1, failed: 0, skipped: 0, remarks: [] }, durationMs: 9_000 },
  {
    name: "unit",
    outcome: { passed: 40, failed: 2, skipped: 3, remarks: [] },
    durationMs: 21_000,
    files,
  },
];

const quick = formatSummary({ suite: "quick", isPartial: false }, results, 30_000);

it("names the failed steps and files, and ends with the totals", () => {
  expect(quick).toContain("\nFAIL unit     40 passed, 2 failed, 3 skipped, 21.0 s\n");
  expect(quick).toContain("failed in Vitest:\n  test/file1.test.ts\n\n");
  expect(quick.split("\n").at(-1)).toBe("41 passed, 2 failed");
});

it("repeats Playwright's failures before the totals", () => {
  const outcome = { passed: 0, failed: 1, skipped: 0, remarks: [] };
  const e2e = { name: "e2e", outcome, durationMs: 0, failureRows: ["time.e2e.ts: plays", "  Error: it is paused"] };
  expect(formatSummary({ suite: "slow", isPartial: false }, [e2e], 0)).toContain(
    "failed in Playwright:\n  time.e2e.ts: plays\n    Error: it is paused\n\n0 passed, 1 failed",
  );
});

it("lists the five slowest quick files, slowest first", () => {
  expect(quick.match(/\d\.0 s {2}\S+/g)).toEqual([6, 5, 4, 3, 2].map((n) => `${n}.0 s  test/file${n}.test.ts`));
});

it("says what the quick suite left out, and how to run it", () => {
  expect(quick).toMatch(/Left out: .*slow.*build.*browser.*\n {2}npm run test:slow /);
});

it("does not call a selection the whole suite, or its files quick", () => {
  const summary = formatSummary({ suite: "full", isPartial: true }, results, 30_000);
  expect(summary).toContain("Part of the full suite");
  expect(summary).not.toMatch(/quick|Left out/);
});
