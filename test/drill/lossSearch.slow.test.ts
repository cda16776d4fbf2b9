import { describe, expect, it, vi } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { runScenario } from "../../src/cli/headless.ts";
import { compileScenario } from "../../src/data/scenarios/scenario.ts";
import type { ClusterSetup, LossSearch } from "../../src/drill/drillTypes.ts";
import { createLossSearch, findShortestLoss } from "../../src/drill/lossSearch.ts";
import { describeLossSearch } from "../../src/drill/lossSearchText.ts";
import { runTrial } from "../../src/drill/runTrial.ts";
import { createInThreadPool } from "../../src/host/workerPool.ts";
import { isLongSuite } from "../support/cases.ts";
import { createReversingRunner, inlineRunner, planSetups } from "../support/drills.ts";

function columnOf(setup: ClusterSetup) {
  return assertDefined(planSetups([setup]).columns[0], "the column");
}

describe("the search for the shortest way to lose a write", () => {
  const cases: readonly [string, ClusterSetup, boolean, number][] = [
    ["three asynchronous replicas", { cluster: { mode: "async" } }, false, 1],
    ["Patroni", { cluster: { preset: "patroni" } }, false, 1],
    ["five replicas with W = 2", { cluster: { replicas: 5, writeQuorum: 2 } }, false, 1],
    ["OpenSearch with disk loss", { cluster: { preset: "opensearch" } }, true, 2],
    ["a leaderless cluster with W = 1 and disk loss", { cluster: { mode: "leaderless", writeQuorum: 1 } }, true, 2],
    ["asynchronous shards", { cluster: { mode: "async" }, shards: { count: 3, machines: 4 } }, false, 1],
    ["three replicas with W = 2 and disk loss", {}, true, 3],
  ];
  // Sequences of three steps take seconds to reach.
  it.each(cases.filter(([, , , length]) => isLongSuite || length < 3))(
    "finds a run for %s that loses the same writes in sim",
    async (_, setup, includesDiskLoss, length) => {
      const search = await findShortestLoss(columnOf(setup), includesDiskLoss, inlineRunner);
      if (search.status !== "found") throw new Error(describeLossSearch(search));
      expect(search.trial.faults).toHaveLength(length);
      const compiled = compileScenario(search.trial.scenario);
      if (!compiled.ok) throw new Error(compiled.problem);
      const { report, actionWarnings } = runScenario(compiled.value);
      expect(report.writes.lost).toBe(search.trial.lostWrites);
      expect(report.writes.lost).toBeGreaterThan(0);
      expect(actionWarnings).toEqual([]);
    },
  );

  it("finds nothing for a single replica, and says how much it tried", async () => {
    const search = await findShortestLoss(columnOf({ cluster: { replicas: 1 } }), false, inlineRunner);
    expect(describeLossSearch(search)).toBe("Nothing found in 10 sequences of up to 3 steps, without disk loss");
  });

  it.runIf(isLongSuite)("finds nothing for a majority quorum, and says how much it tried", async () => {
    const search = await findShortestLoss(columnOf({}), false, inlineRunner);
    expect(describeLossSearch(search)).toMatch(
      /^Nothing found in \d{3} sequences of up to 3 steps, without disk loss$/,
    );
  });

  it.runIf(isLongSuite)("finds nothing for OpenSearch without disk loss", async () => {
    const search = await findShortestLoss(columnOf({ cluster: { preset: "opensearch" } }), false, inlineRunner);
    expect(search.status).toBe("exhausted");
  });

  it("says when its limit ended the search", async () => {
    const search = await findShortestLoss(columnOf({}), false, inlineRunner, undefined, 8);
    expect(describeLossSearch(search)).toMatch(
      /^Nothing found in 5 sequences of 1 step or in 3 of \d+ sequences of 2 steps, without disk loss. The search stopped at its limit of 8 sequences$/,
    );
  });

  it("reports each level from its start, and counts its sequences without gaps", async () => {
    const states: LossSearch[] = [];
    await findShortestLoss(columnOf({}), false, createReversingRunner(3), (state) => states.push(state), 7);
    expect(states[0]).toEqual(createLossSearch(false));
    expect(
      states.map((state) => "level" in state && [state.level.steps, state.level.triedCount, state.sequences]),
    ).toEqual([
      [0, 0, 0],
      ...[0, 1, 2, 3, 4, 5].map((tried) => [1, tried, tried]),
      ...[0, 1, 2].map((tried) => [2, tried, 5 + tried]),
    ]);
  });

  it("runs no sequence after the first loss in this thread", async () => {
    const run = vi.fn(runTrial);
    const search = await findShortestLoss(columnOf({ cluster: { mode: "async" } }), false, createInThreadPool(run));
    expect(search.status).toBe("found");
    // The first run has no faults.
    expect(run).toHaveBeenCalledTimes(search.sequences + 1);
  });

  it("does not depend on the order of replies", async () => {
    const column = columnOf({ cluster: { mode: "leaderless", writeQuorum: 1 } });
    expect(await findShortestLoss(column, true, createReversingRunner(7))).toEqual(
      await findShortestLoss(column, true, inlineRunner),
    );
  });
});
