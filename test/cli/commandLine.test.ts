// Tests the commands' arguments, exit codes, error messages and report.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { InputError } from "../../src/cli/exit.ts";
import { readSimOptions } from "../../src/cli/simOptions.ts";
import { runCommand } from "../support/commandLine.ts";
import { root, shortRun } from "./commandLineHelpers.ts";

describe("replicascope sim", () => {
  it("runs a built-in scenario and prints the report", async () => {
    const { code, out } = await shortRun();
    const report = JSON.parse(out);
    expect(report).toMatchObject({ seed: 3, virtualSeconds: 4, writes: { lost: 0 } });
    expect(report.recallAtK).toMatchObject({ queries: 32, replicas: { r1: { mean: expect.any(Number) } } });
    expect(report.runHash).toMatch(/^[0-9a-f]{16}$/);
    // The run stops before the expected violation occurs.
    expect(code).toBe(1);
  });

  it.each([
    [[], true, "text"],
    [[], false, "json"],
    [["--report", "-"], true, "json"],
    [["--report", "report.json"], true, "json"],
    [["--format", "json"], true, "json"],
    [["--format", "text", "--report", "report.txt"], false, "text"],
  ])("with %j (terminal: %s) chooses %s", (args, isTerminal, format) => {
    expect(readSimOptions(["two-am", ...args], isTerminal).format).toBe(format);
  });

  it("prints a one-line error and exits with code 2", async () => {
    const { code, out, err } = await runCommand("sim", ["no-such-scenario"]);
    expect({ code, out }).toEqual({ code: 2, out: "" });
    expect(err.trim().split("\n")).toHaveLength(1);
    expect(err).toContain("two-am");
  });

  it.each([
    [[], "Missing scenario"],
    [["a", "b"], 'Unexpected argument "b"'],
    [["a", "--seed", "-1"], "--seed"],
    [["a", "--seed", "1.5"], '--seed: must be a whole number from 0 to 4294967295, not "1.5"'],
    [["a", "--until", "60"], '--until: needs a unit (us, ms, s, min or h), as in "150ms", not "60"'],
    [["a", "--host", "moon"], '--host: must be inline or channel, not "moon"'],
    [["a", "--scenes", "--trace", "t.jsonl"], "--trace cannot be used with --scenes"],
    [["a", "--scenes", "--format", "json"], "--format cannot be used with --scenes"],
    [["a", "--seeds", "2", "--trace", "t.jsonl"], "--trace cannot be used with --seeds"],
    [["a", "--format", "xml"], '--format: must be text or json, not "xml"'],
    [["a", "--speed", "3"], "Unknown option '--speed'"],
  ])("refuses the arguments %j", (args, line) => {
    expect(() => readSimOptions(args)).toThrow(InputError);
    expect(() => readSimOptions(args)).toThrow(line);
  });
});

/** Collects all property names recursively. */
function collectKeys(value: unknown): readonly string[] {
  if (Array.isArray(value)) return value.flatMap(collectKeys);
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => [key, ...collectKeys(inner)]);
}

describe("the JSON report", () => {
  it("has every field documented", async () => {
    const { out } = await shortRun();
    const text = readFileSync(join(root, "docs/reference/report.md"), "utf8");
    const report = JSON.parse(out);
    const names = new Set([report.verdicts, report.replicas, report.clients.byClient].flatMap(Object.keys));
    const told = new Set(text.match(/[A-Za-z][A-Za-z0-9]*/g));
    expect(collectKeys(report).filter((key) => !names.has(key) && !told.has(key))).toEqual([]);
  });
});
