// Verifies the claims of the built-in scenarios that need long or repeated runs.
import { describe, expect, it } from "vitest";
import { isLongSuite } from "../support/cases.ts";
import { runBuiltIn } from "./scenarioHelpers.ts";

describe("two-am", () => {
  it("loses forty acknowledged products under asynchronous replication, as expected", () => {
    const { report, exitCode } = runBuiltIn("two-am");
    expect(report.writes.lost).toBe(40);
    expect(exitCode).toBe(0);
  });

  it("loses no writes and violates no guarantee under quorum", () => {
    const { report, exitCode } = runBuiltIn("two-am", { cluster: { mode: "quorum" }, expect: [] });
    expect(report.writes).toMatchObject({ lost: 0, missing: 0 });
    expect(exitCode).toBe(0);
  });
});

describe("slow-replica", () => {
  const near = { network: { links: [] } };

  it("at least doubles the p99 of writes under synchronous", () => {
    const far = runBuiltIn("slow-replica").report.latencyMs.write.p99 ?? 0;
    const next = runBuiltIn("slow-replica", near).report.latencyMs.write.p99 ?? 0;
    expect(far).toBeGreaterThan(2 * next);
  });

  it("barely affects quorum writes", () => {
    const quorum = { cluster: { mode: "quorum" } };
    const far = runBuiltIn("slow-replica", quorum).report.latencyMs.write.p99 ?? 0;
    const next = runBuiltIn("slow-replica", { ...quorum, ...near }).report.latencyMs.write.p99 ?? 0;
    expect(far).toBeLessThan(1.15 * next);
  });
});

describe("write-ceiling", () => {
  const reportOf = (replicas: number) => runBuiltIn("write-ceiling", { cluster: { replicas } }, 6).report;

  it("serves more reads with more replicas, never more writes", () => {
    const [three, five] = [reportOf(3), reportOf(5)];
    expect(five.reads.served).toBeGreaterThan(1.1 * three.reads.served);
    expect(five.writes.acknowledged).toBeLessThanOrEqual(three.writes.acknowledged);
  });

  it.runIf(isLongSuite)("does so with seven replicas too", () => {
    const [five, seven] = [reportOf(5), reportOf(7)];
    expect(seven.reads.served).toBeGreaterThan(1.05 * five.reads.served);
    expect(seven.writes.acknowledged).toBeLessThanOrEqual(five.writes.acknowledged);
  });
});

describe("rejoin", () => {
  it("changes nothing with pre-vote", () => {
    const { report } = runBuiltIn("rejoin", { cluster: { rules: { preVote: true } } });
    expect(report).toMatchObject({ term: 1, leaderChanges: 1 });
  });
});

describe("stale-read", () => {
  it("serves stale reads without leadership confirmation", () => {
    const { report, exitCode } = runBuiltIn("stale-read");
    expect(report.reads.stale).toBeGreaterThan(3);
    expect(report.reads.oldestSeconds).toBeGreaterThan(3);
    expect(exitCode).toBe(0);
  });

  it("serves no stale reads with confirmation", () => {
    const { report, exitCode } = runBuiltIn("stale-read", {
      cluster: { rules: { readConfirmation: true } },
      expect: [],
    });
    expect(report.reads.stale).toBe(0);
    expect(exitCode).toBe(0);
  });
});

describe("corrupt-disk", () => {
  it("keeps a corrupt embedding without checksums", () => {
    const { r1, r2, r3 } = runBuiltIn("corrupt-disk", { cluster: { rules: { checksum: false } } }).report.replicas;
    expect(r2?.digest).not.toBe(r1?.digest);
    expect(r3?.digest).toBe(r1?.digest);
  });
});
