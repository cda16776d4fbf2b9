import { describe, expect, it } from "vitest";
import {
  formatSummaryLine,
  outcomeOfCheck,
  outcomeOfTests,
  playwrightCounts,
  sumTestCounts,
  vitestCounts,
} from "./stepOutcome.ts";

const wellEnded = { exitCode: 0 };
const allPassed = { passed: 3, failed: 0, skipped: 0 };

describe("the outcome of a step", () => {
  it("counts a step without tests as one test", () => {
    expect(outcomeOfCheck(wellEnded)).toMatchObject({ passed: 1, failed: 0 });
    expect(outcomeOfCheck({ exitCode: 2 })).toMatchObject({ passed: 0, failed: 1 });
    expect(outcomeOfCheck({ exitCode: null })).toMatchObject({ passed: 0, failed: 1 });
  });

  it("counts each test as one", () => {
    expect(outcomeOfTests(wellEnded, allPassed)).toMatchObject({ passed: 3, failed: 0 });
    expect(outcomeOfTests({ exitCode: 1 }, { passed: 3, failed: 2, skipped: 1 })).toMatchObject({
      passed: 3,
      failed: 2,
    });
  });

  it("fails a step that has no report or no tests, even with exit code 0", () => {
    expect(outcomeOfTests(wellEnded, undefined)).toMatchObject({ failed: 1, remarks: ["left no report"] });
    const none = { passed: 0, failed: 0, skipped: 4 };
    expect(outcomeOfTests(wellEnded, none)).toMatchObject({ failed: 1, remarks: ["ran no test"] });
  });

  it("fails a step that exits abnormally, even if all its tests passed", () => {
    expect(outcomeOfTests({ exitCode: 1 }, allPassed)).toMatchObject({
      ...{ passed: 3, failed: 1 },
      remarks: ["ended with 1 though no test failed"],
    });
    expect(outcomeOfTests({ exitCode: null, mishap: "took too long" }, allPassed)).toMatchObject({ failed: 1 });
    expect(outcomeOfTests({ exitCode: 0, mishap: "took too long" }, allPassed)).toMatchObject({ failed: 1 });
  });
});

describe("parsing test reports", () => {
  it("reads Vitest's counts", () => {
    const report = { numPassedTests: 5, numFailedTests: 1, numPendingTests: 2, numTodoTests: 1, success: false };
    expect(vitestCounts(report)).toEqual({ passed: 5, failed: 1, skipped: 3 });
  });

  it("reads Playwright's counts, treating flaky tests as failed", () => {
    const report = { stats: { expected: 5, unexpected: 1, flaky: 2, skipped: 3 } };
    expect(playwrightCounts(report)).toEqual({ passed: 5, failed: 3, skipped: 3 });
  });

  it.each([undefined, null, {}, "text", { numPassedTests: "5" }, { stats: { expected: -1 } }])(
    "rejects the malformed report %j",
    (report) => {
      expect(vitestCounts(report)).toBeUndefined();
      expect(playwrightCounts(report)).toBeUndefined();
    },
  );
});

it("prints only the totals in the summary line", () => {
  expect(formatSummaryLine(sumTestCounts([allPassed, { passed: 1, failed: 2, skipped: 9 }]))).toBe(
    "4 passed, 2 failed",
  );
});
