// The drill's own choices must not appear as failures of the database, nor hide any.

import { describe, expect, it } from "vitest";
import { summarizeCell } from "../../src/drill/cellResult.ts";
import type { FailureTrial } from "../../src/drill/drillTypes.ts";
import { planSetups } from "../support/drills.ts";
import { runCell } from "./fairFiguresHelpers.ts";

describe("the drill's clients", () => {
  it("wait for an election if their timeout allows it", () => {
    const cell = runCell("leader-crash", {
      cluster: { preset: "mongodb" },
      workload: { writesPerSecond: 5, clientTimeout: "30s" },
    });
    expect(cell).toMatchObject({ hasOutage: true, failedSearches: { max: 0 } });
  });

  it("keep the user's own maxInFlight, with a warning", () => {
    const [column] = planSetups([{ workload: { writesPerSecond: 40, maxInFlight: 4 } }]).columns;
    expect(column?.testedSetup.workload?.maxInFlight).toBe(4);
    expect(column?.warnings).toContainEqual(expect.stringContaining("cannot send count as failed"));
  });

  it("still observe the outage of the only zone", () => {
    const regions = [{ name: "all", replicas: ["r1", "r2", "r3"] }];
    expect(runCell("zone-outage", { cluster: { regions } }).recovery).toBe("afterRepair");
  });
});

describe("a run", () => {
  it.each([{}, { maxInFlight: 16 }])("outlasts the clients' timeout: %j", (limit) => {
    const workload = { writesPerSecond: 5, clientTimeout: "30s", ...limit };
    expect(runCell("leader-isolated", { cluster: { preset: "etcd", replicas: 1 }, workload }).text).toMatch(
      /^Until it heals/,
    );
  });
});

describe("the summaries", () => {
  it("say “so far” about the outages of an unfinished drill", () => {
    expect(runCell("follower-pause", {}).detail).toBe(
      "Its writes have not stopped so far. No search failed or was wrong so far.",
    );
    expect(runCell("leader-pause", {}).detail).toMatch(/^So far, its writes stopped/);
  });

  it("rank runs by their recovery and their incomplete searches too", () => {
    const { worst: mild } = runCell("follower-pause", {});
    const figures = { ...mild.figures, writeOutageSeconds: 0 };
    const worse: readonly FailureTrial[] = [
      { ...mild, figures: { ...figures, partialSearches: 9 } },
      { ...mild, figures, recovery: "afterRepair" },
      { ...mild, figures, isFinished: false },
    ];
    for (const trial of worse) expect(summarizeCell([[mild], [trial]]).worst).toBe(trial);
  });
});
