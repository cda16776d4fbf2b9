// The figures of real servers appear beside a cell only if they were recorded with its setup.
import { expect, it } from "vitest";
import type { FailureId } from "../../src/data/databases/failures.ts";
import { summarizeCell } from "../../src/drill/cellResult.ts";
import { listCellTasks, planColumn } from "../../src/drill/drillPlan.ts";
import type { ClusterSetup } from "../../src/drill/drillTypes.ts";
import { describeRecordedRuns } from "../../src/drill/recordedRuns.ts";
import { readRepositoryFile } from "../docs/markdown.ts";
import { RECORDED_RUNS, renderRecordedRuns } from "../generate/recordedRuns.ts";
import { runSharedFailureTrial } from "../support/sharedTrials.ts";

function describeCell(setup: ClusterSetup, id: FailureId): readonly string[] {
  const tasks = listCellTasks(planColumn({ name: "Ours", setup }), { id, status: "pending" }, 1);
  return describeRecordedRuns(setup, summarizeCell([tasks.map(runSharedFailureTrial)]));
}

it("has the figures of every recording", () => {
  expect(readRepositoryFile(RECORDED_RUNS), "Run npm run docs:generate").toBe(renderRecordedRuns());
});

it("finds a recording whichever way the setup is spelled", () => {
  const expected = ["On real servers (Patroni 3.0.2, 2 runs), writes stopped for 27–29 s, and 32–36 were lost."];
  expect(describeCell({ cluster: { preset: "patroni" } }, "leader-isolated")).toEqual(expected);
  expect(describeCell({ cluster: { preset: "pgvector", settings: { ttl: 30 } } }, "leader-isolated")).toEqual(expected);
});

it("shows a loss that the simulation misses, for each version of the server", () => {
  const settings = { ttl: 40, loop_wait: 8, retry_timeout: 12 };
  expect(describeCell({ cluster: { preset: "patroni", replicas: 3, settings } }, "leader-pause")).toEqual([
    expect.stringMatching(/Patroni 4\.0\.7, 5 runs.*none were lost\.$/),
    expect.stringMatching(/Patroni 3\.0\.2, 3 runs.*The simulation misses that loss\.$/),
  ]);
});

it.each<ClusterSetup>([
  { cluster: { preset: "patroni", settings: { ttl: 31 } } },
  { cluster: { preset: "patroni", controller: { members: "shared" } } },
  { cluster: { preset: "patroni" }, workload: { writesPerSecond: 10 } },
  { cluster: { mode: "async" } },
])("has nothing for %j", (setup) => {
  expect(describeCell(setup, "leader-isolated")).toEqual([]);
});
