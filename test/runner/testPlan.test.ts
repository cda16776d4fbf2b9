import { describe, expect, it } from "vitest";
import { needsBrowser, planTests } from "./testPlan.ts";

async function listSteps(...args: string[]) {
  const plan = await planTests(args, process.cwd());
  if ("problem" in plan) throw new Error(plan.problem);
  return plan.steps;
}

const listNames = async (...args: string[]) => (await listSteps(...args)).map(({ name }) => name);

describe("a whole suite", () => {
  it("starts with types and lint, and needs no browser, if no argument is given", async () => {
    expect(await listNames()).toEqual(["types", "lint", "view", "unit"]);
    expect((await listSteps()).filter(needsBrowser)).toEqual([]);
  });

  it("has every step with --all", async () => {
    expect(await listNames("--all")).toEqual(["types", "lint", "build", "view", "unit", "e2e", "browser"]);
  });

  it("does not repeat types and lint with --slow", async () => {
    expect(await listNames("--slow")).toEqual(["build", "view", "unit", "e2e", "browser"]);
  });
});

describe("a selection", () => {
  it.each(["unit", "browser", "--shard=2/5"])("by %s comes from the full suite", async (word) => {
    expect(await planTests([word], process.cwd())).toMatchObject({ suite: "full", isPartial: true });
    expect(await listSteps(word)).toEqual(await listSteps("--all", word));
  });

  it("comes from the quick suite with --quick", async () => {
    expect(await listSteps("--quick", "view")).toEqual((await listSteps()).filter(({ name }) => name === "view"));
  });

  it("builds before the end-to-end tests", async () => {
    expect(await listNames("e2e", "lint")).toEqual(["lint", "build", "e2e"]);
  });

  it.each(["--all", "--slow"])("of %s leaves the undivided steps to the first shard", async (suite) => {
    expect(await listNames(suite, "--shard=1/5")).toEqual(await listNames(suite));
    const [build, ...divided] = await listSteps(suite, "--shard=2/5");
    expect(build?.name).toBe("build");
    expect(divided.map(({ name }) => name)).toEqual(["view", "unit", "e2e"]);
    for (const { args } of divided) expect(args).toContain("--shard=2/5");
  });
});

it.each([
  ["units", 'There is no step "units". The steps are: types, lint, build, view, unit, e2e, browser.'],
  ["--slow types", 'There is no step "types".'],
  ["--slow --all", "--slow and --all name different suites."],
  ["--shard=6/5", "names no shard"],
  ["--quick --shard=1/2", "The quick suite has no shards."],
  ["--long --shard=1/2", "The long suite has no shards."],
])("refuses %s", async (args, problem) => {
  await expect(listSteps(...args.split(" "))).rejects.toThrow(problem);
});
