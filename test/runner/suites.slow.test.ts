// Proves that every test file belongs to a suite, by asking Vitest and Playwright which files each step would run.

import { execFileSync } from "node:child_process";
import { relative } from "node:path";
import { beforeAll, expect, it } from "vitest";
import { listRepositoryFiles, ROOT, readRepositoryFile } from "../docs/markdown.ts";
import { planTests, type Step } from "./testPlan.ts";

/** The slow and the full suite start Playwright with the same arguments. */
const outputs = new Map<string, string>();

function runForJson(script: string, args: readonly string[], environment = {}) {
  // Listing starts no browser, so any executable satisfies the configurations.
  const env = { ...process.env, CHROMIUM_PATH: process.execPath, ...environment };
  const key = JSON.stringify([script, args, environment]);
  const output =
    outputs.get(key) ??
    execFileSync(process.execPath, [script, ...args], { env, encoding: "utf8", maxBuffer: 1 << 26 });
  outputs.set(key, output);
  return JSON.parse(output.slice(output.search(/^[[{]\]?$/m)));
}

function listStepFiles({ tool, args, environment }: Step): string[] {
  if (tool === "script") return [];
  if (tool === "vitest") {
    const files = runForJson("node_modules/vitest/vitest.mjs", ["list", ...args, "--filesOnly", "--json"]);
    return files.map(({ file }: { file: string }) => relative(ROOT, file).replaceAll("\\", "/"));
  }
  const list = ["test", ...args, "--list", "--reporter=json"];
  const { suites } = runForJson("node_modules/@playwright/test/cli.js", list, environment);
  return suites.map(({ file }: { file: string }) => `test/e2e/${file}`);
}

/** Joins the Vitest steps that select files alike in different projects, so that one process lists them all. */
function joinProjects(steps: readonly Step[]): Step[] {
  const joined = new Map<string, Step>();
  for (const step of steps) {
    const projects = step.args.filter((word) => word.startsWith("--project="));
    const selection = step.args.filter((word) => !/^--(project|maxWorkers)=/.test(word));
    const key = step.tool === "vitest" && projects.length > 0 ? JSON.stringify(selection) : step.name;
    const first = joined.get(key);
    joined.set(key, first === undefined ? step : { ...first, args: [...first.args, ...projects] });
  }
  return [...joined.values()];
}

async function listSuiteFiles(...args: string[]) {
  const plan = await planTests(args, ROOT);
  if ("problem" in plan) throw new Error(plan.problem);
  return joinProjects(plan.steps).flatMap(listStepFiles).sort();
}

let suites: Record<"quick" | "slow" | "full" | "long", string[]>;

beforeAll(async () => {
  suites = {
    quick: await listSuiteFiles(),
    slow: await listSuiteFiles("--slow"),
    full: await listSuiteFiles("--all"),
    // The long suite's other steps repeat files of the full suite with more cases.
    long: await listSuiteFiles("--long", "sweeps", "package", "e2e"),
  };
});

/** Finds the files that no suite runs, although they are named like a test or declare one. */
function findOrphans(files: readonly string[], read: (file: string) => string) {
  const isTest = (file: string) => /\.(test|spec|slow|e2e)\./.test(file) || /^(it|test|describe)[.(]/m.test(read(file));
  const members = new Set([...suites.full, ...suites.long]);
  return files.filter((file) => /\.[cm]?[jt]sx?$/.test(file) && !members.has(file) && isTest(file));
}

it("runs every test file in a suite", () => {
  // This file uses Playwright's runner to take the manual's pictures.
  const files = listRepositoryFiles().filter((file) => file !== "test/docImages/images.ts");
  expect(findOrphans(files, readRepositoryFile)).toEqual([]);
});

it("reports a test file with a wrong name or in a wrong folder", () => {
  const misplaced = ["src/base/heap.test.ts", "test/base/heap.test.slow.ts", "test/cli/page.e2e.ts"];
  expect(findOrphans([...misplaced, "test/helper.ts"], () => "")).toEqual(misplaced);
  expect(findOrphans(["test/heapTest.ts"], () => 'it("works", check);')).toEqual(["test/heapTest.ts"]);
});

it("runs each file of the full suite exactly once in the quick and slow suites", () => {
  expect([...suites.quick, ...suites.slow].sort()).toEqual([...new Set(suites.full)]);
});

it("decides by a file's name whether it is slow", () => {
  expect(suites.slow).toEqual(suites.full.filter((file) => /\.(slow|browser|e2e)\./.test(file)));
});
