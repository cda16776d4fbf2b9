// A cell summarises runs that differ, and a good run must never hide a bad one.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { hasLoss, summarizeCell } from "../../src/drill/cellResult.ts";
import type { FailureTrial } from "../../src/drill/drillTypes.ts";
import { trialsOf } from "./sharedControllerHelpers.ts";

const healthy = assertDefined(trialsOf({}, "none")[0], "a run");
const losing = (lostWrites: number): FailureTrial => ({ ...healthy, figures: { ...healthy.figures, lostWrites } });

describe("one bad seed among healthy ones", () => {
  it.each<Partial<FailureTrial>>([
    { hasOutage: true },
    { isFinished: false },
    { recovery: "afterRepair" },
    { recovery: "never" },
    { warning: "The rolling restart gave up." },
  ])("gives the cell %j", (finding) => {
    expect(summarizeCell([[healthy], [healthy]])).not.toMatchObject(finding);
    expect(summarizeCell([[healthy], [{ ...healthy, ...finding }], [healthy]])).toMatchObject(finding);
  });

  it("gives the cell a loss", () => {
    expect(hasLoss(summarizeCell([[healthy]]))).toBe(false);
    expect(hasLoss(summarizeCell([[healthy], [losing(1)]]))).toBe(true);
  });
});

it("takes a range over the worst run of each seed", () => {
  expect(summarizeCell([[1, 4].map(losing), [9, 2].map(losing)]).lostWrites).toEqual({ min: 4, max: 9 });
});

it("calls a run with a loss the worst, and a run that never recovers the slowest", () => {
  const lossy = losing(1);
  const stopped: FailureTrial = { ...healthy, recovery: "never" };
  const result = summarizeCell([[{ ...healthy, recovery: "afterRepair" }], [stopped], [lossy]]);
  expect(result.worst).toBe(lossy);
  expect(result.slowest).toBe(stopped);
  expect(result.recovery).toBe("never");
});
