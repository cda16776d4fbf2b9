// Runs a suite of tests, continuing after failures. docs/internals/testing.md describes the suites and the arguments.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { endAllProcesses } from "./runner/npmProcess.ts";
import { runSteps } from "./runner/runSteps.ts";
import { formatSummary } from "./runner/summary.ts";
import { needsBrowser, planTests } from "./runner/testPlan.ts";

const root = fileURLToPath(new URL("..", import.meta.url));

function refuse(problem: string): never {
  console.error(problem);
  process.exit(2);
}

async function checkBrowser(): Promise<void> {
  const { findTestBrowser } = await import("./support/findBrowser.ts");
  try {
    findTestBrowser();
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    refuse(`${error.message}\nNo test was run. "npm test" without arguments needs no browser.`);
  }
}

function interrupt(): void {
  endAllProcesses();
  process.exit(130);
}

const startedAt = Date.now();
const plan = await planTests(process.argv.slice(2), root);
if ("problem" in plan) refuse(plan.problem);
if (plan.steps.some(needsBrowser)) await checkBrowser();

const reportFolder = mkdtempSync(join(tmpdir(), "replicascope-test-"));
process.once("exit", () => rmSync(reportFolder, { recursive: true, force: true }));
for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, interrupt);

const results = await runSteps(plan, { root, reportFolder, printLine: console.log });
console.log(formatSummary(plan, results, Date.now() - startedAt));
process.exitCode = results.every(({ outcome }) => outcome.failed === 0) ? 0 : 1;
