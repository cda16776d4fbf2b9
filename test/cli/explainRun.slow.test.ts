// `sim --why` as a process: the causes in the summary and in the JSON report.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { type CliResult, runCommand } from "../support/commandLine.ts";

const ISOLATION = { at: "5s", do: "partition", groups: [["r1", "c1"]], for: "3s" };

/** The actions are out of order and one is repeated, so that a position differs from its command's index. */
const LOSS = {
  actions: [
    ISOLATION,
    { at: "1s", do: "pause", replica: "r3", for: "50ms" },
    { at: "1s", do: "read", client: "c2", id: "p-043", every: "1s" },
    { at: "4s", do: "setMode", mode: "async" },
  ],
};

async function simulate(fields: object, ...args: readonly string[]): Promise<CliResult> {
  const folder = mkdtempSync(join(tmpdir(), "replicascope-why-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const scenario = {
    ...{ format: "replicascope-scenario", version: 1, seed: 1, until: "10s" },
    ...{ cluster: { replicas: 3, leader: "r1" }, workload: { writesPerSecond: 5 }, ...fields },
  };
  writeFileSync(join(folder, "run.json"), JSON.stringify(scenario));
  return await runCommand("sim", ["run.json", ...args], folder);
}

/** The report without its real times, which differ from run to run. */
function parseReport({ out }: CliResult) {
  return JSON.parse(out, (name, value) => (name === "wallSeconds" ? undefined : value));
}

/** Undoes the summary's line wrapping. */
function unwrap(text: string): string {
  return text.replace(/\s+/g, " ");
}

describe("sim --why", () => {
  it("adds only the causes to the JSON report, and explains them on standard error", async () => {
    const [plain, explained] = [await simulate(LOSS), await simulate(LOSS, "--why")];
    const { causes, ...report } = parseReport(explained);
    expect(causes).toEqual({ actions: [0, 3], settings: [] });
    expect(parseReport(plain)).not.toHaveProperty("causes");
    expect(report).toEqual(parseReport(plain));
    expect(explained.code).toBe(plain.code);
    expect(explained.err).toMatch(/lost because.*asynchronous.*partition/);
    expect(plain.err).not.toMatch(/lost because/);
  });

  it("names a setting of the file by its option", async () => {
    const cluster = { replicas: 3, leader: "r1", mode: "async" };
    const { out, err } = await simulate({ cluster, actions: [ISOLATION] }, "--why");
    expect(JSON.parse(out).causes).toEqual({ actions: [0], settings: ["cluster.mode"] });
    expect(err).toContain("cluster.mode");
  });

  it("prints the answer and then a row for each cause in the summary", async () => {
    const { out, err } = await simulate(LOSS, "--why", "--format", "text");
    expect(unwrap(out)).toMatch(/Why .*lost because.*actions\[3\].*nothing lost.*actions\[0\].*nothing lost/);
    expect(out).not.toMatch(/actions\[[12]\]/);
    expect(err).not.toMatch(/lost because/);
    expect((await simulate(LOSS, "--format", "text")).out).not.toMatch(/^\s*Why\b/m);
  });

  it("explains a stale read if no write was lost", async () => {
    const staleRead = {
      cluster: { replicas: 3, leader: "r1", mode: "async" },
      workload: { writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 },
      actions: [
        { at: "2s", do: "link", from: "r1", to: "r2", latency: { constant: "80ms" } },
        { at: "5s", do: "write", client: "c1", id: "p-043", draft: 1 },
        { at: "5.05s", do: "read", client: "c2", id: "p-043", to: "r2" },
      ],
    };
    const { out, err } = await simulate(staleRead, "--why");
    const { actions, settings } = JSON.parse(out).causes;
    expect([actions, settings.toSorted()]).toEqual([[0], ["cluster.mode", "cluster.readPolicy"]]);
    expect(err).toMatch(/stale because/);
  });

  it.each([
    [0, []],
    [1, ["AcknowledgedWritesKept"]],
  ])("says that there is nothing to explain, and keeps the exit code %i", async (code, violations) => {
    const harmless = {
      workload: { writesPerSecond: 5, readsPerSecond: 0, searchesPerSecond: 0 },
      actions: [{ at: "2s", do: "crash", replica: "leader" }],
      expect: violations,
    };
    const [plain, json] = [await simulate(harmless), await simulate(harmless, "--why")];
    const text = await simulate(harmless, "--why", "--format", "text");
    expect([plain.code, json.code, text.code]).toEqual([code, code, code]);
    expect(parseReport(json).causes).toEqual({ actions: [], settings: [] });
    expect(json.err).toMatch(/nothing to explain/);
    expect(unwrap(text.out)).toMatch(/nothing to explain/);
  });

  it("says that it tests no causes with shards, and leaves the report unchanged", async () => {
    const sharded = { cluster: { replicas: 3 }, shards: { count: 2 }, until: "3s" };
    const [plain, json] = [await simulate(sharded), await simulate(sharded, "--why")];
    expect(json.code).toBe(plain.code);
    expect(parseReport(json)).toEqual(parseReport(plain));
    expect(parseReport(json)).not.toHaveProperty("causes");
    expect(json.err).toMatch(/shards.*chain of events/);
    expect(unwrap((await simulate(sharded, "--why", "--format", "text")).out)).toMatch(/shards.*chain of events/);
  });

  it.each([
    ["--seeds", ["--seeds", "2"]],
    ["--scenes", ["--scenes"]],
  ])("is refused with %s", async (flag, args) => {
    const { code, out, err } = await simulate(LOSS, "--why", ...args);
    expect({ code, out }).toEqual({ code: 2, out: "" });
    expect(err).toContain(`--why cannot be used with ${flag}`);
  });
});
