// Runs the steps of a plan, two at a time, and prints each line of their output as soon as it is complete.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { isBuildUpToDate } from "../../src/build/buildIfStale.ts";
import { parseFileResults } from "./fileResults.ts";
import { runNpm } from "./npmProcess.ts";
import { describePlaywrightFailures } from "./playwrightFailures.ts";
import { outcomeOfCheck, outcomeOfTests, playwrightCounts, type StepExit, vitestCounts } from "./stepOutcome.ts";
import { formatStepRow, type StepResult } from "./summary.ts";
import { BUILD, type Step, type TestPlan } from "./testPlan.ts";

export interface RunContext {
  readonly root: string;
  /** Where the test runners write their JSON reports, and where the tests share the drill's trials. */
  readonly reportFolder: string;
  readonly printLine: (line: string) => void;
}

type Environment = Readonly<Record<string, string>>;
type StepReport = Pick<StepResult, "outcome" | "files" | "failureRows">;

const PROGRESS_REPORTER = fileURLToPath(new URL("progressReporter.ts", import.meta.url));

/** `npm ci` builds too, so a clean clone need not do it again. */
const ALREADY_BUILT: StepReport = {
  outcome: { passed: 1, failed: 0, skipped: 0, remarks: ["dist is newer than its sources"] },
};

const NOT_BUILT: StepReport = {
  outcome: { passed: 0, failed: 1, skipped: 0, remarks: ["not run, as there is no build to test"] },
};

export async function runSteps({ suite, steps }: TestPlan, context: RunContext): Promise<readonly StepResult[]> {
  const { root, reportFolder, printLine } = context;
  // The build step replaces this promise, so it must start before any step that awaits it.
  let hasBuild = Promise.resolve(isBuildUpToDate(root));

  function npm(step: Step, command: readonly string[], environment: Environment = {}): Promise<StepExit> {
    return runNpm([...command, ...step.args], {
      folder: root,
      environment: { ...step.environment, ...environment },
      printLine: (line) => printLine(steps.length === 1 ? line : `[${step.name}] ${line}`),
      // A single file in the long suite can take many minutes.
      silentMinutes: suite === "long" ? 120 : 20,
    });
  }

  async function runScript(step: Step): Promise<StepReport> {
    if (step === BUILD && isBuildUpToDate(root)) return ALREADY_BUILT;
    return { outcome: outcomeOfCheck(await npm(step, ["run", "--silent"])) };
  }

  async function runVitest(step: Step, reportFile: string): Promise<StepReport> {
    const reporters = [`--reporter=${PROGRESS_REPORTER}`, "--reporter=json", `--outputFile.json=${reportFile}`];
    // Without a build, the tests of the command line bundle it themselves. The long suite always does, because
    // someone may rebuild during its hours.
    const usesBuild = step.name === "unit" && suite !== "long" && (await hasBuild);
    const fileReport = join(reportFolder, `${step.name}-files.json`);
    const environment = {
      REPLICASCOPE_FILE_REPORT: fileReport,
      ...(suite !== "long" && { REPLICASCOPE_TRIAL_FOLDER: reportFolder }),
      ...(usesBuild && { REPLICASCOPE_COMMAND: join(root, "dist/node/main.js") }),
    };
    const exit = await npm(step, ["exec", "--", "vitest", "run", ...reporters], environment);
    return {
      outcome: outcomeOfTests(exit, vitestCounts(readReport(reportFile))),
      files: parseFileResults(readReport(fileReport)),
    };
  }

  async function runPlaywright(step: Step, reportFile: string): Promise<StepReport> {
    // Do not test a stale build left in dist.
    if (!(await hasBuild)) return NOT_BUILT;
    const command = ["exec", "--", "playwright", "test", "--reporter=list,json"];
    const exit = await npm(step, command, {
      PLAYWRIGHT_JSON_OUTPUT_FILE: reportFile,
      PLAYWRIGHT_LIST_PRINT_FAILURES_INLINE: "1",
    });
    const report = readReport(reportFile);
    return { outcome: outcomeOfTests(exit, playwrightCounts(report)), failureRows: describePlaywrightFailures(report) };
  }

  const runners = { script: runScript, vitest: runVitest, playwright: runPlaywright };
  const waiting = [...steps];
  const results: StepResult[] = [];

  async function takeSteps(): Promise<void> {
    for (let step = waiting.shift(); step !== undefined; step = waiting.shift()) {
      printLine(`--- ${step.name} has begun`);
      const startedAt = Date.now();
      const report = runners[step.tool](step, join(reportFolder, `${step.name}.json`));
      if (step === BUILD) hasBuild = report.then(({ outcome }) => outcome.failed === 0);
      const result = { name: step.name, ...(await report), durationMs: Date.now() - startedAt };
      printLine(formatStepRow(result));
      results.push(result);
    }
  }

  await Promise.all([takeSteps(), takeSteps()]);
  return results;
}

/** Undefined if the report is missing or incomplete, which fails the step. */
function readReport(file: string): unknown {
  try {
    return JSON.parse(readFileSync(file, "utf8"));
  } catch {
    return undefined;
  }
}
