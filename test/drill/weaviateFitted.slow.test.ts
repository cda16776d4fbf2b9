// The preset's times were fitted to these observations of Weaviate 1.39.0, so agreement is no prediction.
import { beforeAll, describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import type { FailureId } from "../../src/data/databases/failures.ts";
import type { DrillTable } from "../../src/drill/drillTypes.ts";
import { findTolerance } from "../real/scoring/scoringRule.ts";
import { drillSetup, formatCell, resultOf } from "../support/drills.ts";

/** Every seed must agree with some time in the observed range. */
function expectWithin({ min, max }: { min: number; max: number }, shortest: number, longest = shortest) {
  expect(min).toBeGreaterThanOrEqual(shortest - findTolerance(shortest));
  expect(max).toBeLessThanOrEqual(longest + findTolerance(longest));
}

const casesOf = (table: DrillTable, id: FailureId) => assertDefined(resultOf(table, id).byController, "both cases");

describe("the fitted drill of Weaviate", () => {
  let table: DrillTable;
  beforeAll(async () => {
    table = await drillSetup({ cluster: { preset: "weaviate" } }, 2);
  });

  it.each([
    ["leader-crash", 0.7],
    ["leader-pause", 2.4],
    ["disk-loss", 2.4],
    ["leader-isolated", 0],
  ] as const)("in %s of a Raft follower, stops writes for %d s", (id, real) => {
    const { writeOutageSeconds } = casesOf(table, id).other;
    expectWithin(writeOutageSeconds, real);
    expect(writeOutageSeconds.max >= 1).toBe(real >= 1);
  });

  it.each([
    ["leader-crash", 8.8, 14.8],
    ["leader-pause", 7.4, 12.8],
    ["leader-isolated", 9.1, 9.2],
  ] as const)(
    "in %s of the Raft leader, stops writes for %d to %d s, while searches continue",
    (id, shortest, longest) => {
      const { leading, other } = casesOf(table, id);
      expectWithin(leading.writeOutageSeconds, shortest, longest);
      expect([leading.recovery, leading.lostWrites.max]).toEqual(["alone", 0]);
      expect(leading.searches.outageSeconds).toEqual(other.searches.outageSeconds);
    },
  );

  it("tells both cases apart", () => {
    const column = assertDefined(table.columns[0], "a column");
    const cell = assertDefined(
      column.cells.find(({ id }) => id === "leader-pause"),
      "a cell",
    );
    expect(formatCell(cell, column)).toContain("if its machine leads the metadata");
  });

  it.each(["leader-crash", "leader-pause", "leader-isolated", "disk-loss", "leader-restart"] as const)(
    "answers wrongly until 31 to 55 s after %s has ended",
    (id) => {
      // The real restarts hit a follower. A leader that is back before the election has missed no write.
      const { searches } = casesOf(table, id).other;
      const { spans, repairAt } = searches.worst.searches;
      const last =
        (Math.max(...spans.filter(({ state }) => state === "wrong").map(({ to }) => to ?? Infinity)) - repairAt) / 1e6;
      expectWithin({ min: last, max: last }, 31, 55);
      expectWithin(searches.agreementSeconds, 31, 55);
    },
  );

  it("resumes writes at the level ALL within 6 to 10.5 s of a crash", async () => {
    const all = await drillSetup({ cluster: { preset: "weaviate", settings: { consistency_level: "ALL" } } });
    const { recovery, writeOutageSeconds, worst } = casesOf(all, "leader-crash").other;
    expect(recovery).toBe("alone");
    expectWithin(writeOutageSeconds, 6, 10.5);
    expect(worst.outage?.phases.map(({ kind }) => kind)).toContain("exclusion");
  });

  it("stays wrong without repair", async () => {
    const unrepaired = await drillSetup({ cluster: { preset: "weaviate", settings: { asyncEnabled: false } } });
    for (const id of ["leader-crash", "disk-loss"] as const)
      expect(resultOf(unrepaired, id).searches.wrongSeconds.min).toBe(Infinity);
    expect(resultOf(unrepaired, "disk-loss").searches.missingShare).toBeGreaterThan(0.9);
  });
});
