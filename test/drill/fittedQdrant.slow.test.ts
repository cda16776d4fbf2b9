// Compares the drill with three real nodes of Qdrant 1.18.3. The preset was fitted to these runs, so they are no predictions.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { seconds, timeBetween, toSeconds } from "../../src/base/units.ts";
import type { FailureId } from "../../src/data/databases/failures.ts";
import { explainTrial } from "../../src/drill/causeText.ts";
import { listCellTasks } from "../../src/drill/drillPlan.ts";
import type { ClusterSetup, FailureTrial } from "../../src/drill/drillTypes.ts";
import { runFailureTrial } from "../../src/drill/failureTrial.ts";
import { findTolerance, listMisses } from "../real/scoring/scoringRule.ts";
import { summarizePrediction, summarizeReal } from "../real/scoring/writeFigures.ts";
import { planSetups } from "../support/drills.ts";

const withCopies = (replicas: number, minInSync: number): ClusterSetup => ({
  cluster: { preset: "qdrant", replicas, controller: { minInSync } },
});
const USUAL = withCopies(2, 1);
const SILENCE_OUTAGES = [8.4, 10.4];

const plan = (setup: ClusterSetup) => assertDefined(planSetups([setup]).columns[0], "a column");

function expectNear(simulated: number, reals: readonly number[]): void {
  for (const real of reals) expect(Math.abs(simulated - real)).toBeLessThanOrEqual(findTolerance(real));
}

/** The rule scores whether writes were lost, not how many. */
function expectAgreement({ recovery, figures }: FailureTrial, outages: readonly number[], lostInTime = 0): void {
  const simulated = { recovery, outageSeconds: figures.writeOutageSeconds, lostInTime: figures.lostInTime };
  const real = summarizeReal(outages.map((outageSeconds) => ({ recovery: "alone", outageSeconds, lostInTime })));
  expect(listMisses(summarizePrediction([[simulated]]), real)).toEqual([]);
  expectNear(simulated.outageSeconds, outages);
}

describe.each([false, true])("fitted: the failed node leads Raft: %s", (leadsRaft) => {
  function run(id: FailureId, setup = USUAL, length = 20): FailureTrial {
    const task = listCellTasks(plan(setup), { id, status: "pending" }, 1).find(
      ({ leadsController }) => leadsController === leadsRaft,
    );
    return runFailureTrial({ ...assertDefined(task, "a task"), faultLength: seconds(length) });
  }

  it("loses writes in an isolation of 20 s, as with an update_rate_limit of 64", () => {
    const trial = run("leader-isolated");
    expectAgreement(trial, SILENCE_OUTAGES, 23);
    expectNear(trial.figures.lostInTime, [19, 23]);
    expect(explainTrial(trial, plan(USUAL)).cause).toMatch(/stops waiting .* after 9 s.*write_consistency_factor/);
  });

  // These real runs had the default limit, which delays the first loss, so their count is only a lower bound.
  it("loses writes in an isolation of 70 s", () => {
    const trial = run("leader-isolated", USUAL, 70);
    expectAgreement(trial, SILENCE_OUTAGES, 55);
    expect(trial.figures.lostInTime).toBeGreaterThanOrEqual(55);
  });

  it.each([20, 70])("loses nothing in %i s with three copies and a factor of 2", (length) => {
    const trial = run("leader-isolated", withCopies(3, 2), length);
    expectAgreement(trial, SILENCE_OUTAGES);
    expect(trial).toMatchObject({ losses: [], risks: [] });
  });

  it.each(["leader-pause", "follower-pause", "disk-loss"] as const)("stops writes for one timeout: %s", (id) => {
    const trial = run(id);
    expectAgreement(trial, SILENCE_OUTAGES);
    expect(trial.losses).toEqual([]);
  });

  it("stops writes briefly after a crash", () => {
    expectAgreement(run("leader-crash"), leadsRaft ? [2.5, 4.8] : [0.7, 0.9]);
  });

  it("answers wrongly on an isolated node from about 11 s until the repair", () => {
    const { spans, faultAt, repairAt } = run("leader-isolated").searches;
    const wrong = assertDefined(
      spans.find(({ state }) => state === "wrong"),
      "wrong answers",
    );
    expectNear(toSeconds(timeBetween(faultAt, wrong.from)), [10, 12]);
    expect(wrong.to).toBeGreaterThanOrEqual(repairAt - seconds(0.5));
  });

  it("stops writes until the repair after a crash with two copies and a factor of 2", () => {
    expect(run("leader-crash", withCopies(2, 2))).toMatchObject({ recovery: "afterRepair", losses: [] });
  });
});
