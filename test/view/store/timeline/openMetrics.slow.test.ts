// Checks the OpenMetrics export against Prometheus itself.
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { NOW, samplesOf, text } from "./openMetricsHelpers.ts";

function versionOfPromtool(): string | undefined {
  try {
    return execFileSync("promtool", ["--version"], { encoding: "utf8", stdio: "pipe" });
  } catch {
    return undefined;
  }
}

describe("Prometheus", () => {
  it("imports every sample", ({ skip }) => {
    if (versionOfPromtool() === undefined) skip("promtool is not installed (Debian: apt-get install prometheus)");
    const folder = mkdtempSync(join(tmpdir(), "open-metrics-"));
    const promtool = (...args: readonly string[]) =>
      execFileSync("promtool", ["tsdb", ...args], { cwd: folder, encoding: "utf8", stdio: "pipe" });
    try {
      writeFileSync(join(folder, "run.prom"), text);
      promtool("create-blocks-from", "openmetrics", "run.prom", "data");
      // `dump` expects a data folder with a write-ahead log.
      mkdirSync(join(folder, "data", "wal"));
      const kept = promtool("dump", "data").trimEnd().split("\n");
      expect(kept).toHaveLength(samplesOf(text).length);
      expect(kept).toContain(`{__name__="search_recall_at_k", replica="r2"} 0.875 ${NOW - 3_595_000}`);
      // Confirm that promtool validates its input: a file without EOF is rejected.
      writeFileSync(join(folder, "cut.prom"), text.replace("# EOF\n", ""));
      expect(() => promtool("create-blocks-from", "openmetrics", "cut.prom", "other")).toThrow(/EOF/);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
