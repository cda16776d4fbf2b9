// The most important cells of the guarantee tables are correct.
import { describe, expect, it } from "vitest";
import { buildGuaranteeTables } from "../../../src/data/comparison/guaranteeTables.ts";
import { DEFAULT_RULES } from "../../../src/model/protocol/config/defaults.ts";
import { CHECKED_GUARANTEES } from "../../../src/model/protocol/guarantees/verdict.ts";

const tables = buildGuaranteeTables();

describe("the guarantee table", () => {
  it("lists every guarantee once, with a description", () => {
    const rows = [...tables.modes.rows, ...tables.reads.rows];
    expect(rows.map(({ name }) => name).sort()).toEqual([...CHECKED_GUARANTEES.raft].sort());
    expect(tables.leaderless.rows.map(({ name }) => name)).toEqual(CHECKED_GUARANTEES.leaderless);
    for (const { promise } of rows) expect(promise).toMatch(/^[A-Z].*\.$/);
  });

  it("guarantees durability only when writes wait for a majority", () => {
    const kept = tables.modes.rows.find(({ name }) => name === "AcknowledgedWritesKept");
    const byMode = Object.fromEntries(tables.modes.columns.map((mode, at) => [mode, kept?.promised[at]]));
    expect(byMode).toEqual({
      asynchronous: false,
      "quorum, W below a majority": false,
      quorum: true,
      synchronous: true,
      "synchronous, may degrade": false,
    });
  });

  it("guarantees at most one leader per term in every mode", () => {
    const safety = tables.modes.rows.find(({ name }) => name === "ElectionSafety");
    expect(safety?.promised).toEqual(tables.modes.columns.map(() => true));
  });

  it("explains each safety rule and the guarantees that depend on it", () => {
    // No guarantee depends on these two: they keep a membership change from blocking writes.
    const others = ["learnersFirst", "strictReconfigCheck"];
    expect([...tables.rules.map(({ what }) => what), ...others].sort()).toEqual(Object.keys(DEFAULT_RULES).sort());
    for (const { what, how, verdicts } of tables.rules) {
      expect(how, what).toMatch(/^[A-Z].*\.$/);
      // Disabling checksums voids nothing until a record is corrupted.
      if (what !== "checksum") expect(verdicts, what).not.toEqual([]);
    }
  });
});
