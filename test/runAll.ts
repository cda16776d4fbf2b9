// `npm test`: every check that a commit has to pass, and all of them even if one fails. `npm run test:long`: what `npm test` leaves out.
// Names of steps as arguments choose a part: `npm test -- unit view`. The last line is "N passed, N failed", where each test counts as
// one and so do the type check, the linter and the build.

import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, posix } from "node:path";
import { fileURLToPath } from "node:url";
import { isBuilt } from "../src/build/unlessBuilt.ts";
import { endAllProcesses, runNpm } from "./support/npmProcess.ts";
import {
  type Counts,
  closingLine,
  type Ending,
  type Outcome,
  outcomeOfCheck,
  outcomeOfTests,
  playwrightCounts,
  sumOf,
  vitestCounts,
} from "./support/stepOutcome.ts";

const root = fileURLToPath(new URL("..", import.meta.url));
const reports = mkdtempSync(join(tmpdir(), "replicascope-test-"));
const isLong = process.argv.includes("--long");

type Print = (text: string) => void;
type Environment = Readonly<Record<string, string>>;

interface Step {
  readonly name: string;
  readonly run: (print: Print) => Promise<Outcome>;
}

const ALL_CORES = "--maxWorkers=100%";
const HALF_THE_CORES = "--maxWorkers=50%";

/** Whether this run has a build. The build begins before the steps that wait for it. */
let hasBuild = Promise.resolve(false);

/** `npm ci` builds too, so a clean clone need not do it again. */
const BUILT_BEFORE: Outcome = { passed: 1, failed: 0, skipped: 0, remarks: ["dist is newer than its sources"] };

const build: Step = {
  name: "build",
  run: (print) => {
    const outcome = isBuilt(root) ? Promise.resolve(BUILT_BEFORE) : script("build", "build").run(print);
    hasBuild = outcome.then(({ failed }) => failed === 0);
    return outcome;
  },
};

/** The tests of the commands take them from the build. Without one they bundle them. */
async function builtCommand(): Promise<Environment> {
  return (await hasBuild) ? { REPLICASCOPE_COMMAND: join(root, "dist/node/main.js") } : {};
}

// Each worker loads and compiles the model or the page anew, so a step has few of them. The unit tests take half the cores for most of
// the time, and the other steps follow one another on the rest. The end-to-end tests often wait, so they run beside the unit tests. The
// short steps come last, and keep all cores busy until the end.
const stepsOfCommit = (): readonly Step[] => [
  build,
  vitest("view", ["--project=view", HALF_THE_CORES]),
  vitest("unit", ["--project=unit", HALF_THE_CORES], builtCommand),
  vitest("browser", ["--project=browser"]),
  playwright([]),
  // The compiler keeps nearly all that it makes, so it need not look for garbage often.
  script("types", "typecheck", { GOGC: "400" }),
  script("lint", "lint"),
];

async function stepsOfLongRun(): Promise<readonly Step[]> {
  const { importsOfTests, withMoreCases } = await import("./support/moreCases.ts");
  const files = withMoreCases(importsOfTests(root));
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

interface Ended {
  readonly outcome: Outcome;
  /** Its line in the table. */
  readonly line: string;
}

async function main(): Promise<void> {
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, interrupted);
  const startedAt = Date.now();
  const ended = await runSteps(chosenOf(isLong ? await stepsOfLongRun() : stepsOfCommit()));

  const sum = sumOf(ended.map(({ outcome }) => outcome));
  console.log(["", `=== all, ${secondsSince(startedAt)}`, ...ended.map(({ line }) => line)].join("\n"));
  if (sum.skipped > 0) console.log(`(${sum.skipped} skipped)`);
  console.log(closingLine(sum));
  process.exitCode = sum.failed === 0 ? 0 : 1;
}

/** The steps that the command line names, or all. The end-to-end tests bring the build with them. */
function chosenOf(steps: readonly Step[]): readonly Step[] {
  const asked = process.argv.slice(2).filter((word) => word !== "--long");
  if (asked.length === 0) return steps;
  const known = steps.map(({ name }) => name);
  const unknown = asked.find((name) => !known.includes(name));
  if (unknown !== undefined) {
    console.error(`There is no step "${unknown}". The steps are: ${known.join(", ")}.`);
    process.exit(2);
  }
  const names = asked.includes("e2e") ? [...asked, build.name] : asked;
  return steps.filter(({ name }) => names.includes(name));
}

/** Runs two steps at a time, begun in this order. The output of each is kept until it ends, so that their lines do not mix. */
async function runSteps(steps: readonly Step[]): Promise<readonly Ended[]> {
  const waiting = [...steps];
  const ended: Ended[] = [];
  const takeSteps = async () => {
    for (let step = waiting.shift(); step !== undefined; step = waiting.shift()) {
      const kept: string[] = [];
      const print: Print = steps.length === 1 ? (text) => process.stdout.write(text) : (text) => kept.push(text);
      if (steps.length > 1) console.log(`--- ${step.name} has begun`);
      print(`\n=== ${step.name}\n`);
      const startedAt = Date.now();
      const outcome = await step.run(print);
      const line = row(step.name, outcome, secondsSince(startedAt));
      console.log(`${kept.join("")}${line}`);
      ended.push({ outcome, line });
    }
  };
  await Promise.all([takeSteps(), takeSteps()]);
  return ended;
}

function secondsSince(startedAt: number): string {
  return `${((Date.now() - startedAt) / 1000).toFixed(1)} s`;
}

function row(name: string, { passed, failed, skipped, remarks }: Outcome, time: string): string {
  const numbers = `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ""}`;
  const remark = remarks.length > 0 ? ` (${remarks.join("; ")})` : "";
  return `${failed === 0 ? "ok  " : "FAIL"} ${name.padEnd(8)} ${numbers}${remark}, ${time}`;
}

function script(name: string, inPackage: string, environment?: Environment): Step {
  return { name, run: async (print) => outcomeOfCheck(await npm(["run", "--silent", inPackage], print, environment)) };
}

/** One process per project: a project that finds no test then fails by itself instead of hiding behind the others. */
function vitest(name: string, which: readonly string[], environment?: () => Promise<Environment>): Step {
  const report = join(reports, `${name}.json`);
  const reporters = ["--reporter=default", "--reporter=json", `--outputFile.json=${report}`];
  const args = ["exec", "--", "vitest", "run", ...(isLong ? ["--mode=long"] : []), ...which, ...reporters];
  return {
    name,
    run: async (print) => outcomeOfTests(await npm(args, print, await environment?.()), countsIn(report, vitestCounts)),
  };
}

function playwright(which: readonly string[]): Step {
  const report = join(reports, "e2e.json");
  const args = ["exec", "--", "playwright", "test", "--config=test/e2e/playwright.config.ts", "--reporter=list,json"];
  const environment = { PLAYWRIGHT_JSON_OUTPUT_FILE: report, ...(isLong ? { REPLICASCOPE_ALL_CASES: "yes" } : {}) };
  return {
    name: "e2e",
    run: async (print) => {
      // An older build may still lie in dist: testing that one would prove nothing.
      if (!(await hasBuild))
        return outcomeOfTests({ exitCode: null, mishap: "not run, as there is no build to test" }, undefined);
      return outcomeOfTests(await npm([...args, ...which], print, environment), countsIn(report, playwrightCounts));
    },
  };
}

function countsIn(report: string, read: (report: unknown) => Counts | undefined): Counts | undefined {
  try {
    return read(JSON.parse(readFileSync(report, "utf8")));
  } catch {
    return undefined;
  }
}

/** The runners print a line for each file or test that ends, and a file of the long run may take many minutes. */
function npm(args: readonly string[], print: Print, environment: Environment = {}): Promise<Ending> {
  return runNpm(args, { folder: root, environment, print, silentMinutes: isLong ? 120 : 20 });
}

function interrupted(): void {
  endAllProcesses();
  process.exit(130);
}

process.once("exit", () => rmSync(reports, { recursive: true, force: true }));
await main();
