import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { seconds } from "../../src/base/units.ts";
import type { FailureId } from "../../src/data/databases/failures.ts";
import { checkSetup, configOfSetup } from "../../src/drill/clusterSetup.ts";
import { listCellTasks } from "../../src/drill/drillPlan.ts";
import type { FailureTask, FailureTrial } from "../../src/drill/drillTypes.ts";
import { runFailureTrial } from "../../src/drill/failureTrial.ts";
import { explainSearches } from "../../src/drill/searches/searchCauseText.ts";
import { setupOfConfig } from "../../src/drill/setupOfConfig.ts";
import { findTolerance } from "../real/scoring/scoringRule.ts";
import { planSetups } from "../support/drills.ts";

const column = assertDefined(
  planSetups([{ cluster: { preset: "weaviate", replicas: 1 }, shards: { count: 3, machines: 3 } }]).columns[0],
  "a column",
);

/** Two crashes of 30 s on Weaviate 1.39.0, probed once a second. Failures while the node starts are not simulated. */
const REAL_RUNS = [
  { failed: 6, wrong: 25 },
  { failed: 5, wrong: 27 },
];

function runTrial(id: FailureId, changes: Partial<FailureTask> = {}): FailureTrial {
  return runFailureTrial({
    ...assertDefined(listCellTasks(column, { id, status: "pending" }, 1)[0], "a task"),
    ...changes,
  });
}

describe("Weaviate with one copy of three shards", () => {
  it("fails searches and then omits the shard, as in the real runs to which it is fitted", () => {
    const trial = runTrial("leader-crash", { faultLength: seconds(30) });
    const { outageSeconds, wrongSeconds, recovery, causes, spans } = trial.searches;
    for (const { failed, wrong } of REAL_RUNS) {
      expect(Math.abs(outageSeconds - failed)).toBeLessThanOrEqual(findTolerance(failed));
      expect(Math.abs((wrongSeconds ?? Infinity) - wrong)).toBeLessThanOrEqual(findTolerance(wrong));
    }
    expect(recovery).toBe("alone");
    expect(causes).toEqual({ outage: "tooFewReplicas", wrong: "omittedShard", ending: "shardReturned" });
    expect(spans.filter(({ state }) => state === "wrong")).toHaveLength(2);
    expect(explainSearches(trial, column)).toMatch(/^After 6 s without a reachable replica of shard \w, searches left/);
  });

  it("does not add up what the two sides of a partition omit", () => {
    const { worstAnswer, onlyIsolated } = runTrial("leader-isolated").searches;
    expect(onlyIsolated).toBe(false);
    expect(worstAnswer.missing / worstAnswer.expected).toBeLessThan(0.5);
  });

  it("blames the empty disk for answers that stay wrong", () => {
    expect(runTrial("disk-loss").searches.causes).toMatchObject({ wrong: "emptyDisk", ending: "allCopiesGone" });
  });
});

it("lets a setup turn off its preset's omitAfter, and rejects an excessive value", () => {
  const setup = { cluster: { preset: "weaviate" }, shards: { omitAfter: "0s" } } as const;
  expect(configOfSetup(setup).shards).not.toHaveProperty("omitAfter");
  expect(setupOfConfig(configOfSetup(setup), "weaviate")).toMatchObject(setup);
  expect(JSON.stringify(checkSetup({ shards: { omitAfter: "100000s" } }))).toContain("must be at most");
});
