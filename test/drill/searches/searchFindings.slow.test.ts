import { describe, expect, it } from "vitest";
import { toSeconds } from "../../../src/base/units.ts";
import type { FailureId } from "../../../src/data/databases/failures.ts";
import { summarizeCell } from "../../../src/drill/cellResult.ts";
import { summarizeDrill } from "../../../src/drill/drillHeadline.ts";
import { listCellTasks } from "../../../src/drill/drillPlan.ts";
import type { ClusterSetup } from "../../../src/drill/drillTypes.ts";
import { explainSearches } from "../../../src/drill/searches/searchCauseText.ts";
import { describeSearches, listSearchFindings } from "../../../src/drill/searches/searchText.ts";
import { losesLateAnswers } from "../../../src/drill/suggestions/compareSearches.ts";
import { planSetups } from "../../support/drills.ts";
import { runSharedFailureTrial } from "../../support/sharedTrials.ts";

const UNREPAIRED = { preset: "weaviate", settings: { asyncEnabled: false } } as const;

function runCell(setup: ClusterSetup, id: FailureId, seed = 1) {
  const plan = planSetups([setup]);
  const [column] = plan.columns;
  if (column === undefined) throw new Error("no column");
  const result = summarizeCell([listCellTasks(column, { id, status: "pending" }, seed).map(runSharedFailureTrial)]);
  const { worst } = result.searches;
  const columns = [{ ...column, cells: [{ id, status: "complete", result } as const] }];
  return {
    result,
    ...worst.searches,
    cause: explainSearches(worst, column),
    ...summarizeDrill({ ...plan, columns, totalRuns: 0 }),
  };
}

describe("a replica that returns empty without repair", () => {
  it("stays wrong, and the headline says so", () => {
    const { result, cause, headline, detail } = runCell({ cluster: UNREPAIRED }, "disk-loss");
    expect(describeSearches(result)).toEqual({
      main: "Stay wrong",
      tone: "loss",
      note: expect.stringMatching(/^9\d% missing$/),
    });
    expect(listSearchFindings(result).slice(1)).toMatchObject([{ value: "From 20 s on" }, { value: "Never" }]);
    expect(cause).toMatch(/^The replica r1 returned with an empty disk.*repair is off \(asyncEnabled\)\.$/);
    expect(headline).toMatch(/: searches stay wrong in 1 of 1 failure\.$/);
    expect(detail).toContain("No write was lost.");
  });

  it("is named by its machine with shards, whose missing items add up", () => {
    const { cause, worstAnswer, spans } = runCell(
      { cluster: UNREPAIRED, shards: { count: 3, machines: 3 } },
      "disk-loss",
    );
    expect(cause).toMatch(/^The machine m1 returned with an empty disk/);
    expect(worstAnswer.missing).toBeGreaterThan(0.9 * worstAnswer.expected);
    expect(spans.map(({ member, state }) => `${member} ${state}`)).toEqual([
      "m1 down",
      "m1 wrong",
      "m2 correct",
      "m3 correct",
    ]);
  });
});

it.each([
  [{ preset: "mongodb" }, "leader-crash", { outage: "noLeader" }],
  [{ preset: "qdrant" }, "follower-then-leader", { outage: "noneInSync" }],
  [{ preset: "weaviate" }, "leader-pause", { outage: "silentReplica" }],
  [{ preset: "redis-sentinel" }, "leader-pause", { outage: "stuckConnection", ending: "demotion" }],
  [{ scanTime: "3s" }, "none", { outage: "slowAnswers" }],
  [{ replicas: 1 }, "disk-loss", { outage: "tooFewReplicas", wrong: "emptyDisk", ending: "allCopiesGone" }],
  [{ mode: "quorum", rules: { checkQuorum: true } }, "leader-isolated", { wrong: "cutOff", ending: "log" }],
  [
    { mode: "async", replicas: 2, controller: { maxFailoverLag: 0 } },
    "follower-then-leader",
    { wrong: "awaitsLeader" },
  ],
  [{ preset: "cassandra" }, "leader-isolated", { wrong: "cutOff", ending: "hints" }],
  [{ preset: "weaviate" }, "leader-crash", { wrong: "missedWrites", ending: "antiEntropy" }],
  [{ preset: "weaviate", leaderless: { antiEntropyInterval: "600min" } }, "leader-crash", { ending: "repairTooSlow" }],
] as const)("%j in %s has the causes %j", (cluster, id, causes) => {
  expect(runCell({ cluster }, id)).toMatchObject({ causes, cause: expect.stringMatching(/\.$/) });
});

it("puts a loss before wrong answers in the headline", () => {
  const { headline, detail } = runCell({ cluster: { replicas: 1 } }, "disk-loss");
  expect(headline).toContain("stored data is gone");
  expect(detail).toContain("Searches stay wrong in 1 of 1 failure.");
});

it("moves the fault within the repair interval, and gives the first seed a long wait", () => {
  const runs = [1, 2, 3, 4, 5].map((seed) => runCell({ cluster: { preset: "weaviate" } }, "leader-isolated", seed));
  const times = runs.map(({ faultAt }) => toSeconds(faultAt));
  expect(Math.max(...times) - Math.min(...times)).toBeGreaterThan(10);
  // The 8 s of the isolation itself, and a third of the interval of 30 s.
  expect(runs[0]?.wrongSeconds).toBeGreaterThan(18);
});

it.each([{ clientTimeout: "30s" }, { searchesPerSecond: 0.05 }])(
  "sees that the only replica is frozen with %j",
  (workload) => {
    const { result } = runCell({ cluster: { replicas: 1 }, workload }, "leader-pause");
    expect(describeSearches(result).main).toBe("Fail until it returns");
  },
);

it("does not take one timeout among many clients for a lasting outage", () => {
  expect(runCell({ cluster: UNREPAIRED, workload: { clients: 20 } }, "leader-pause").recovery).toBe("alone");
});

it("says when retries answer every search late, and notices a change that ends this", () => {
  const { result } = runCell(
    { cluster: { preset: "opensearch" }, workload: { loadBalancing: "roundRobin" } },
    "leader-pause",
  );
  expect(describeSearches(result).note).toBe("answered late");
  const changed = runCell({ cluster: { preset: "opensearch", readPolicy: "leader" } }, "leader-pause").result;
  expect([losesLateAnswers(result, changed), losesLateAnswers(result, result)]).toEqual([true, false]);
});

it("shows that an isolated leader's right answers reach nobody else", () => {
  expect(runCell({ cluster: { preset: "redis-sentinel" } }, "leader-isolated").spans[0]).toMatchObject({
    member: "r1",
    state: "cutOff",
  });
});
