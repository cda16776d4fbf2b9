// Vitest's default reporter explains failures only at the end, and its line for each file scrolls them away. This one
// explains a failure at once, and in the quick suite it only counts the files that pass.

import { writeFileSync } from "node:fs";
import {
  DefaultReporter,
  type SerializedError,
  type TestCase,
  type TestModule,
  type TestSpecification,
  type TestSuite,
} from "vitest/node";
import type { FileResult } from "./fileResults.ts";

/** The least time between two progress lines. They also tell test/runAll.ts that the step is not hung. */
const PROGRESS_INTERVAL_MS = 15_000;

export default class ProgressReporter extends DefaultReporter {
  private totalFiles = 0;
  private readonly finishedFiles: FileResult[] = [];
  private lastProgressAt = Date.now();

  override onTestRunStart(specifications: readonly TestSpecification[]): void {
    super.onTestRunStart(specifications);
    this.totalFiles = specifications.length;
  }

  override onTestCaseResult(test: TestCase): void {
    super.onTestCaseResult(test);
    this.printFailure(test, test.result().errors ?? []);
  }

  override onTestSuiteResult(suite: TestSuite): void {
    super.onTestSuiteResult(suite);
    this.printFailure(suite, suite.errors());
  }

  override onTestRunEnd(...args: Parameters<DefaultReporter["onTestRunEnd"]>): void {
    super.onTestRunEnd(...args);
    const report = process.env.REPLICASCOPE_FILE_REPORT;
    if (report !== undefined) writeFileSync(report, JSON.stringify(this.finishedFiles));
  }

  protected override printTestModule(file: TestModule): void {
    this.printFailure(file, file.errors());
    const { collectDuration, duration } = file.diagnostic();
    this.finishedFiles.push({
      path: file.relativeModuleId,
      durationMs: collectDuration + duration,
      hasFailed: !file.ok(),
    });
    if (this.ctx.vite.config.mode === "quick") this.printProgress();
    else super.printTestModule(file);
  }

  private printProgress(): void {
    if (Date.now() - this.lastProgressAt < PROGRESS_INTERVAL_MS) return;
    this.lastProgressAt = Date.now();
    this.log(`Files finished: ${this.finishedFiles.length} of ${this.totalFiles}`);
  }

  private printFailure(part: TestCase | TestSuite | TestModule, errors: readonly SerializedError[]): void {
    if (errors.length === 0) return;
    const name = part.type === "module" ? part.relativeModuleId : `${part.module.relativeModuleId} > ${part.fullName}`;
    this.error(`FAIL ${name}`);
    for (const error of errors) this.ctx.logger.printError(error, { project: part.project });
  }
}
