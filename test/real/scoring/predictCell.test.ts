import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { seconds } from "../../../src/base/units.ts";
import { planDrill } from "../../../src/drill/drillPlan.ts";
import { CLEAN_SEARCHES } from "../../support/realSearchResults.ts";
import { listTasks, matchesController } from "./predictCell.ts";
import type { RecordedCell, RecordedRun } from "./recording.ts";

const column = assertDefined(
  planDrill([{ name: "etcd", setup: { cluster: { preset: "etcd" } } }]).columns[0],
  "a column",
);
const RUN: RecordedRun = { recovery: "alone", outageSeconds: 2, lostInTime: 0, faultSeconds: 77 };
const CELL: RecordedCell = { failure: "leader-crash", ledController: "either", runs: [RUN] };

const restartIn = (restartTime: string) => ({ setup: { cluster: { restartTime } } });

describe("the trials of a recorded cell", () => {
  it("keep the drill's fault length if the real cluster recovered alone", () => {
    expect(listTasks(column, CELL, RUN, 1)).toMatchObject([{ faultLength: column.faultLength }]);
  });

  it("take the recorded fault length, and the server's start, if it did not", () => {
    expect(listTasks(column, CELL, { ...RUN, recovery: "afterRepair" }, 1)).toMatchObject([
      { faultLength: seconds(77.2) },
    ]);
  });

  it.each([
    ["leader-restart", { downtime: seconds(0.6) }, { downtime: seconds(4) }],
    ["rolling-restart", restartIn("1.2s"), restartIn("4s")],
    ["follower-then-leader", restartIn("3.2s"), restartIn("5s")],
  ] as const)(
    "take the downtime of %s, or else the rig's pause and the usual start",
    (failure, estimated, measured) => {
      const restarts = [{ host: "r1", downSeconds: 4, startSeconds: 2 }];
      expect(listTasks(column, { ...CELL, failure }, RUN, 1)).toMatchObject([estimated]);
      expect(listTasks(column, { ...CELL, failure }, { ...RUN, restarts }, 1)).toMatchObject([measured]);
    },
  );

  it.each([
    ["leader-pause", 77],
    ["leader-crash", 77.2],
    ["follower-then-leader", 77.2],
  ] as const)("always take the recorded length of %s if the run has searches", (failure, length) => {
    const run = { ...RUN, searches: CLEAN_SEARCHES };
    expect(listTasks(column, { ...CELL, failure }, run, 1)).toMatchObject([{ faultLength: seconds(length) }]);
  });

  it("take the recorded absence of the follower", () => {
    const cell: RecordedCell = { ...CELL, failure: "follower-then-leader", absenceSeconds: 9 };
    expect(listTasks(column, cell, RUN, 1)).toMatchObject([{ absence: seconds(9) }]);
  });

  it.each([
    ["yes", [true, undefined]],
    ["no", [false, undefined]],
    ["either", [true, false, undefined]],
  ] as const)("are chosen by ledController %s", (led, expected) => {
    const matches = (leadsController?: boolean) => matchesController(led, { kind: "failure", leadsController });
    expect([true, false, undefined].filter(matches)).toEqual(expected);
  });
});
