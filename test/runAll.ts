// Runs `npm test` and, with `--long`, `npm run test:long`, continuing after failures. Pass step names to run a subset:
// `npm test -- unit view`, or `--shard=2/5` to run a fifth of `npm test`. The last line is "N passed, N failed", where
// the type check, linter and build each count as one test.

import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, posix } from "node:path";
import { fileURLToPath } from "node:url";
import { isBuildUpToDate } from "../src/build/buildIfStale.ts";
import { endAllProcesses, runNpm } from "./support/npmProcess.ts";
import {
  formatSummaryLine,
  outcomeOfCheck,
  outcomeOfTests,
  playwrightCounts,
  type StepExit,
  sumTestCounts,
  type TestCounts,
  type TestStepOutcome,
  vitestCounts,
} from "./support/stepOutcome.ts";
import { parseTestShard, type TestShard } from "./support/testShard.ts";

const root = fileURLToPath(new URL("..", import.meta.url));
const reports = mkdtempSync(join(tmpdir(), "replicascope-test-"));
const isLong = process.argv.includes("--long");
const shardFlag = process.argv.find((word) => word.startsWith("--shard"));

type Print = (text: string) => void;
type Environment = Readonly<Record<string, string>>;

interface Step {
  readonly name: string;
  readonly run: (print: Print) => Promise<TestStepOutcome>;
}

const ALL_CORES = "--maxWorkers=100%";
const HALF_THE_CORES = "--maxWorkers=50%";

/** Resolves to whether the build succeeded. The build step must start before any step that awaits this. */
let hasBuild = Promise.resolve(false);

/** `npm ci` builds too, so a clean clone need not do it again. */
const ALREADY_BUILT: TestStepOutcome = {
  passed: 1,
  failed: 0,
  skipped: 0,
  remarks: ["dist is newer than its sources"],
};

const build: Step = {
  name: "build",
  run: (print) => {
    const outcome = isBuildUpToDate(root) ? Promise.resolve(ALREADY_BUILT) : script("build", "build").run(print);
    hasBuild = outcome.then(({ failed }) => failed === 0);
    return outcome;
  },
};

/** Points the CLI tests at the build. Without one, they bundle the command themselves. */
async function builtCommand(): Promise<Environment> {
  return (await hasBuild) ? { REPLICASCOPE_COMMAND: join(root, "dist/node/main.js") } : {};
}

// Each worker loads and compiles the code again, so steps use few workers. Unit tests occupy half the cores while the
// other steps run in sequence on the rest, including the end-to-end tests, which mostly wait. Short steps come last to
// keep all cores busy.
const regularSteps = ({ flags, isFirst }: TestShard): readonly Step[] => [
  build,
  vitest("view", ["--project=view", HALF_THE_CORES, ...flags]),
  vitest("unit", ["--project=unit", HALF_THE_CORES, ...flags], builtCommand),
  playwright(flags),
  ...(isFirst ? undividedSteps() : []),
];

const undividedSteps = (): readonly Step[] => [
  vitest("browser", ["--project=browser"]),
  // The compiler frees little memory, so collect garbage less often.
  script("types", "typecheck", { GOGC: "400" }),
  script("lint", "lint"),
];

async function longSteps(): Promise<readonly Step[]> {
  const { readTestImportGraph, findLongSuiteFiles } = await import("./support/longSuiteFiles.ts");
  const files = findLongSuiteFiles(readTestImportGraph(root));
  const allCasesOf = (project: string) =>
    vitest(project, [`--project=${project}`, ALL_CORES, ...files.filter(isVitestFile)]);
  const pages = files.filter((file) => file.endsWith(".e2e.ts")).map((file) => posix.basename(file));
  // The end-to-end tests often wait, so they run beside the unit tests here too.
  return [
    vitest("sweeps", ["--project=sweeps", ALL_CORES]),
    build,
    vitest("package", ["--project=package"]),
    ...["unit", "browser", "view"].map(allCasesOf),
    playwright(["--grep", ["@long", ...pages].join("|")]),
  ];
}

function isVitestFile(file: string): boolean {
  return /\.test\.tsx?$/.test(file);
}

interface StepResult {
  readonly outcome: TestStepOutcome;
  /** The step's row in the summary. */
  readonly line: string;
}

async function main(): Promise<void> {
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, interrupted);
  const startedAt = Date.now();
  const shard = parseTestShard(shardFlag);
  if ("problem" in shard) refuse(shard.problem);
  if (isLong && shardFlag !== undefined) refuse("The long suite has no shards. Name some of its steps instead.");
  const ended = await runSteps(selectSteps(isLong ? await longSteps() : regularSteps(shard)));

  const sum = sumTestCounts(ended.map(({ outcome }) => outcome));
  console.log(["", `=== all, ${secondsSince(startedAt)}`, ...ended.map(({ line }) => line)].join("\n"));
  if (sum.skipped > 0) console.log(`(${sum.skipped} skipped)`);
  console.log(formatSummaryLine(sum));
  process.exitCode = sum.failed === 0 ? 0 : 1;
}

/** Selects the steps named on the command line, or all of them. `e2e` implies `build`. */
function selectSteps(steps: readonly Step[]): readonly Step[] {
  const asked = process.argv.slice(2).filter((word) => word !== "--long" && word !== shardFlag);
  if (asked.length === 0) return steps;
  const known = steps.map(({ name }) => name);
  const unknown = asked.find((name) => !known.includes(name));
  if (unknown !== undefined) refuse(`There is no step "${unknown}". The steps are: ${known.join(", ")}.`);
  const names = asked.includes("e2e") ? [...asked, build.name] : asked;
  return steps.filter(({ name }) => names.includes(name));
}

/** Runs two steps at a time, buffering their output so that it does not interleave. */
async function runSteps(steps: readonly Step[]): Promise<readonly StepResult[]> {
  const waiting = [...steps];
  const ended: StepResult[] = [];
  const takeSteps = async () => {
    for (let step = waiting.shift(); step !== undefined; step = waiting.shift()) {
      const buffered: string[] = [];
      const print: Print = steps.length === 1 ? (text) => process.stdout.write(text) : (text) => buffered.push(text);
      if (steps.length > 1) console.log(`--- ${step.name} has begun`);
      print(`\n=== ${step.name}\n`);
      const startedAt = Date.now();
      const outcome = await step.run(print);
      const line = row(step.name, outcome, secondsSince(startedAt));
      console.log(`${buffered.join("")}${line}`);
      ended.push({ outcome, line });
    }
  };
  await Promise.all([takeSteps(), takeSteps()]);
  return ended;
}

function secondsSince(startedAt: number): string {
  return `${((Date.now() - startedAt) / 1000).toFixed(1)} s`;
}

function row(name: string, { passed, failed, skipped, remarks }: TestStepOutcome, time: string): string {
  const numbers = `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ""}`;
  const remark = remarks.length > 0 ? ` (${remarks.join("; ")})` : "";
  return `${failed === 0 ? "ok  " : "FAIL"} ${name.padEnd(8)} ${numbers}${remark}, ${time}`;
}

function script(name: string, inPackage: string, environment?: Environment): Step {
  return { name, run: async (print) => outcomeOfCheck(await npm(["run", "--silent", inPackage], print, environment)) };
}

/** Uses one process per project, so that a project without tests fails instead of going unnoticed. */
function vitest(name: string, which: readonly string[], environment?: () => Promise<Environment>): Step {
  const report = join(reports, `${name}.json`);
  const reporters = ["--reporter=default", "--reporter=json", `--outputFile.json=${report}`];
  const args = ["exec", "--", "vitest", "run", ...(isLong ? ["--mode=long"] : []), ...which, ...reporters];
  return {
    name,
    run: async (print) =>
      outcomeOfTests(await npm(args, print, await environment?.()), readCounts(report, vitestCounts)),
  };
}

function playwright(which: readonly string[]): Step {
  const report = join(reports, "e2e.json");
  const args = ["exec", "--", "playwright", "test", "--config=test/e2e/playwright.config.ts", "--reporter=list,json"];
  const environment = { PLAYWRIGHT_JSON_OUTPUT_FILE: report, ...(isLong ? { REPLICASCOPE_ALL_CASES: "yes" } : {}) };
  return {
    name: "e2e",
    run: async (print) => {
      // Do not test a stale build left in dist.
      if (!(await hasBuild))
        return outcomeOfTests({ exitCode: null, mishap: "not run, as there is no build to test" }, undefined);
      return outcomeOfTests(await npm([...args, ...which], print, environment), readCounts(report, playwrightCounts));
    },
  };
}

function readCounts(report: string, read: (report: unknown) => TestCounts | undefined): TestCounts | undefined {
  try {
    return read(JSON.parse(readFileSync(report, "utf8")));
  } catch {
    return undefined;
  }
}

/** The silence limit is generous because a single file in the long suite can take many minutes. */
function npm(args: readonly string[], print: Print, environment: Environment = {}): Promise<StepExit> {
  return runNpm(args, { folder: root, environment, print, silentMinutes: isLong ? 120 : 20 });
}

function refuse(problem: string): never {
  console.error(problem);
  process.exit(2);
}

function interrupted(): void {
  endAllProcesses();
  process.exit(130);
}

process.once("exit", () => rmSync(reports, { recursive: true, force: true }));
await main();
