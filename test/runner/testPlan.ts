// Turns the arguments of test/runAll.ts into the steps to run. vite.config.ts decides which files each step has.

import { posix } from "node:path";
import { QUICK_WAIT_TIMEOUT_MS } from "../support/timeouts.ts";
import { parseTestShard, type TestShard } from "./testShard.ts";

/** The full suite consists of the quick and the slow suite, which have no test in common. */
export type Suite = "quick" | "slow" | "full" | "long";

const SUITE_FLAGS: ReadonlyMap<string, Suite> = new Map([
  ["--quick", "quick"],
  ["--slow", "slow"],
  ["--all", "full"],
  ["--long", "long"],
]);

export interface Step {
  readonly name: string;
  /** A `script` is one of package.json's, and counts as one test. */
  readonly tool: "script" | "vitest" | "playwright";
  readonly args: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
}

export interface TestPlan {
  readonly suite: Suite;
  /** True if step names or a shard select only a part of the suite. */
  readonly isPartial: boolean;
  /** In the order in which they start. */
  readonly steps: readonly Step[];
}

const ALL_CORES = "--maxWorkers=100%";
const HALF_THE_CORES = "--maxWorkers=50%";

export const BUILD: Step = { name: "build", tool: "script", args: ["build"] };

const STATIC_CHECKS: readonly Step[] = [
  // The compiler frees little memory, so collect garbage less often.
  { name: "types", tool: "script", args: ["typecheck"], environment: { GOGC: "400" } },
  { name: "lint", tool: "script", args: ["lint"] },
];

/** Uses one process per project, so that a project without tests fails instead of going unnoticed. */
function vitest(project: string, suite: Suite, args: readonly string[] = []): Step {
  const mode = suite === "full" ? [] : [`--mode=${suite}`];
  return { name: project, tool: "vitest", args: [`--project=${project}`, ...mode, ...args] };
}

function playwright(args: readonly string[]): Step {
  return { name: "e2e", tool: "playwright", args: ["--config=test/e2e/playwright.config.ts", ...args] };
}

/** The view tests end first, so the unit tests get enough workers to use every core afterwards. */
function listQuickSteps(): readonly Step[] {
  const environment = { REPLICASCOPE_WAIT_MS: String(QUICK_WAIT_TIMEOUT_MS) };
  return [
    ...STATIC_CHECKS,
    { ...vitest("view", "quick", [HALF_THE_CORES]), environment },
    { ...vitest("unit", "quick", [ALL_CORES]), environment },
  ];
}

// The other steps run in sequence beside the unit tests. Those are more than half of the work, so they get a worker
// for every core, and no core is idle at the end.
function listShardSteps(suite: "slow" | "full", { flags, isFirst }: TestShard): readonly Step[] {
  return [
    ...(suite === "full" && isFirst ? STATIC_CHECKS : []),
    BUILD,
    vitest("view", suite, [HALF_THE_CORES, ...flags]),
    vitest("unit", suite, [ALL_CORES, ...flags]),
    playwright(flags),
    ...(isFirst ? [vitest("browser", suite)] : []),
  ];
}

async function listLongSteps(root: string): Promise<readonly Step[]> {
  const { readTestImportGraph, findLongSuiteFiles } = await import("./longSuiteFiles.ts");
  const files = findLongSuiteFiles(readTestImportGraph(root));
  const vitestFiles = files.filter((file) => /\.test\.tsx?$/.test(file));
  const pages = files.filter((file) => file.endsWith(".e2e.ts")).map((file) => posix.basename(file));
  // The end-to-end tests often wait, so they run beside the unit tests here too.
  return [
    vitest("sweeps", "long", [ALL_CORES]),
    BUILD,
    vitest("package", "long"),
    ...["unit", "browser", "view"].map((project) => vitest(project, "long", [ALL_CORES, ...vitestFiles])),
    { ...playwright(["--grep", ["@long", ...pages].join("|")]), environment: { REPLICASCOPE_ALL_CASES: "yes" } },
  ];
}

async function listSteps(suite: Suite, shard: TestShard, root: string): Promise<readonly Step[]> {
  if (suite === "quick") return listQuickSteps();
  return suite === "long" ? await listLongSteps(root) : listShardSteps(suite, shard);
}

export function needsBrowser({ name }: Step): boolean {
  return ["browser", "e2e", "package"].includes(name);
}

/** Without arguments, plans the quick suite. Step names and a shard select from the full suite, or from the named one. */
export async function planTests(
  args: readonly string[],
  root: string,
): Promise<TestPlan | { readonly problem: string }> {
  const suiteFlags = [...new Set(args.filter((word) => SUITE_FLAGS.has(word)))];
  if (suiteFlags.length > 1) return { problem: `${suiteFlags.join(" and ")} name different suites. Choose one.` };
  const suite = SUITE_FLAGS.get(suiteFlags[0] ?? "") ?? (args.length === 0 ? "quick" : "full");

  const shardFlag = args.find((word) => word.startsWith("--shard"));
  const shard = parseTestShard(shardFlag);
  if ("problem" in shard) return shard;
  if ((suite === "quick" || suite === "long") && shardFlag !== undefined)
    return { problem: `The ${suite} suite has no shards. Name some of its steps instead.` };

  const steps = await listSteps(suite, shard, root);
  const asked = args.filter((word) => !SUITE_FLAGS.has(word) && word !== shardFlag);
  if (asked.length === 0) return { suite, isPartial: shardFlag !== undefined, steps };

  const known = steps.map(({ name }) => name);
  const unknown = asked.find((name) => !known.includes(name));
  if (unknown !== undefined) return { problem: `There is no step "${unknown}". The steps are: ${known.join(", ")}.` };
  const names = asked.includes("e2e") ? [...asked, BUILD.name] : asked;
  return { suite, isPartial: true, steps: steps.filter(({ name }) => names.includes(name)) };
}
