// Starts the test commands for real, on scratch projects or with arguments that they refuse.

import { spawnSync } from "node:child_process";
import { symlinkSync, writeFileSync } from "node:fs";
import { delimiter, join, resolve } from "node:path";
import { describe, expect, it } from "vitest";
import { caseCount } from "../support/cases.ts";
import { runSteps } from "./runSteps.ts";
import { createScratchFolder } from "./scratchFolder.ts";
import { BUILD, type Step } from "./testPlan.ts";

function start(command: string, args: readonly string[], environment = {}) {
  return spawnSync(command, args, { encoding: "utf8", env: { ...process.env, ...environment } });
}

it.each(["--slow", "--all", "e2e"].slice(0, caseCount(3, 1)))(
  "refuses %s before any step if there is no browser",
  (word) => {
    const args = ["--import=tsx", "test/runAll.ts", word];
    const { status, stdout, stderr } = start(process.execPath, args, { CHROMIUM_PATH: "missing" });
    expect({ status, stdout }).toEqual({ status: 2, stdout: "" });
    expect(stderr).toContain("npx playwright install chromium");
    expect(stderr).not.toMatch(/^\s+at /m);
  },
);

it("refuses a mistyped base instead of passing without a test", () => {
  const { status, stderr } = start(process.execPath, ["--import=tsx", "test/runChanged.ts", "no-such-branch"]);
  expect(stderr).toContain('"no-such-branch" is neither the base commit');
  expect(status).toBe(2);
});

describe("the steps", () => {
  const run = (root: string, steps: Step[], printLine: (line: string) => void) =>
    runSteps({ suite: "full", isPartial: false, steps }, { root, reportFolder: root, printLine });

  it("explain a failure while its file is still running, and continue after it", async () => {
    const root = createScratchFolder({
      "package.json": JSON.stringify({ type: "module", scripts: { lint: "exit 1" } }),
      "example.test.js": `
        import { existsSync } from "node:fs";
        import { expect, it, vi } from "vitest";
        it("fails", () => expect(1).toBe(2));
        it("waits until that is printed", async ({ annotate }) => {
          // Vitest's throttle can hold a result back until the test ends. An annotation makes it send what it has.
          await annotate("waiting");
          await vi.waitUntil(() => existsSync("printed"), 60_000);
        }, 0);`,
    });
    symlinkSync(resolve("node_modules"), join(root, "node_modules"), "junction");
    const steps: Step[] = [
      { name: "lint", tool: "script", args: ["lint"] },
      { name: "unit", tool: "vitest", args: ["--no-cache"] },
    ];
    const results = await run(root, steps, (line) => {
      if (/^\[unit\] .*expected 1 to be 2/.test(line)) writeFileSync(join(root, "printed"), "");
    });
    expect(Object.fromEntries(results.map((result) => [result.name, result]))).toMatchObject({
      lint: { outcome: { passed: 0, failed: 1 } },
      unit: { outcome: { passed: 1, failed: 1 }, files: [{ path: "example.test.js", hasFailed: true }] },
    });
  });

  it("run no end-to-end test after a failed build", async () => {
    const root = createScratchFolder({ "package.json": JSON.stringify({ scripts: { build: "exit 1" } }) });
    const lines: string[] = [];
    await run(root, [BUILD, { name: "e2e", tool: "playwright", args: [] }], (line) => lines.push(line));
    expect(lines.join("\n")).toMatch(/^FAIL e2e .*no build to test/m);
  });
});

describe.runIf(process.platform !== "win32")(".ci/run", () => {
  const passes = 'echo "5 passed, 0 failed"';
  const fails = 'echo "3 passed, 2 failed"; exit 1';

  function runWithFakeNpm(quick: string, slow: string, args: string[] = [], modelStatus = 0) {
    const npm = `#!/bin/sh\necho "npm $*"\ncase "$*" in *model) exit ${modelStatus} ;; test*) ${quick} ;; run*) ${slow} ;; esac\n`;
    const PATH = [createScratchFolder({ npm }), process.env.PATH].join(delimiter);
    const { status, stdout } = start(".ci/run", args, { PATH, CHROMIUM_PATH: "unused" });
    const note = /SKIPPED|FAILED/.exec(stdout)?.[0];
    return { status, note, calls: stdout.match(/^npm .*/gm), lastLine: stdout.trimEnd().split("\n").at(-1) };
  }

  it.each([
    ["both suites pass", passes, passes, "10 passed, 0 failed", 0],
    ["the quick suite fails", fails, passes, "8 passed, 2 failed", 1],
    ["the slow suite fails", passes, fails, "8 passed, 2 failed", 1],
    ["a suite gives no verdict", "exit 0", passes, "5 passed, 1 failed", 1],
    ["a suite crashes after its verdict", passes, `${passes}; exit 1`, "10 passed, 1 failed", 1],
  ])("runs each suite once, and adds up the results if %s", (_, quick, slow, lastLine, status) => {
    const calls = ["npm ci", "npm test", "npm run -s model", "npm run test:slow"];
    expect(runWithFakeNpm(quick, slow)).toEqual({ status, calls, lastLine });
  });

  it.each([
    [3, "SKIPPED", 0],
    [2, "FAILED", 1],
    [1, "FAILED", 1],
  ])("takes the download's exit code %i as %s", (code, note, status) => {
    const lastLine = `10 passed, ${status} failed`;
    expect(runWithFakeNpm(passes, passes, [], code)).toMatchObject({ status, note, lastLine });
    expect(runWithFakeNpm(passes, passes, ["--slow"], code)).toMatchObject({ status, note });
  });

  it("runs only the selection if it has arguments", () => {
    const calls = ["npm ci", "npm run -s model", "npm test -- --slow --shard=2/5"];
    expect(runWithFakeNpm(fails, passes, ["--slow", "--shard=2/5"])).toMatchObject({ status: 1, calls });
  });
});
