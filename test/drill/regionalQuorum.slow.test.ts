// A client stays with a coordinator that lacks a quorum. The drill, the report and the screen must all say so.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { replicaId } from "../../src/base/ids.ts";
import { seconds } from "../../src/base/units.ts";
import { runScenario } from "../../src/cli/headless.ts";
import type { FailureId } from "../../src/data/databases/failures.ts";
import { compileScenario } from "../../src/data/scenarios/scenario.ts";
import { explainTrial } from "../../src/drill/causeText.ts";
import { configOfSetup } from "../../src/drill/clusterSetup.ts";
import { listCellTasks } from "../../src/drill/drillPlan.ts";
import type { ClusterSetup } from "../../src/drill/drillTypes.ts";
import { createKillCommand } from "../../src/model/protocol/commands.ts";
import { planSetups } from "../support/drills.ts";
import { NarratedRun } from "../support/narratedRun.ts";
import { runSharedFailureTrial } from "../support/sharedTrials.ts";

const REGIONS = [
  { name: "east", replicas: ["r1", "r2"] },
  { name: "west", replicas: ["r3", "r4"] },
];

const CLUSTERS: [string, ClusterSetup["cluster"]][] = [
  [
    "Cassandra",
    { preset: "cassandra", settings: { replication_factor: { east: 2, west: 2 }, consistency: "LOCAL_QUORUM" } },
  ],
  [
    "a cluster without a preset",
    {
      mode: "leaderless",
      replicas: 4,
      writeQuorum: 2,
      readQuorum: 1,
      regions: REGIONS,
      leaderless: { quorumOf: "region" },
    },
  ],
];

function runFailure(setup: ClusterSetup, id: FailureId) {
  const column = assertDefined(planSetups([setup]).columns[0], "a column");
  const trial = runSharedFailureTrial(assertDefined(listCellTasks(column, { id, status: "pending" }, 1)[0], "a task"));
  const compiled = compileScenario(trial.scenario);
  if (!compiled.ok) throw new Error(compiled.problem);
  return { trial, cause: explainTrial(trial, column).cause, report: runScenario(compiled.value).report };
}

describe.each(CLUSTERS)("the regional quorums of %s", (_, cluster) => {
  it.each<FailureId>(["leader-crash", "leader-pause"])("are named as the cause of %s, and counted", (id) => {
    const { trial, cause, report } = runFailure({ cluster }, id);
    expect(cause).toMatch(
      /^Fewer replicas were left in the coordinator’s region than the 2 that a write waits for \((consistency|writeQuorum)\)\.$/,
    );
    expect(seconds(report.unavailableSeconds)).toBe(trial.faultLength);
  });

  it("are not missing if a whole region is lost, because no client has a coordinator there", () => {
    expect(runFailure({ cluster }, "zone-outage").report.unavailableSeconds).toBe(0);
  });

  it("keep the headline from saying that writes continue", () => {
    const narrated = new NarratedRun(configOfSetup({ cluster, workload: { clients: 4, writesPerSecond: 4 } }));
    narrated.storyAfter(seconds(1));
    narrated.give(createKillCommand(replicaId(1)));
    const { headline, reason } = narrated.storyAfter(seconds(5));
    expect(headline).toMatch(/cannot write\.$/);
    expect(reason).toBe("A write needs two replicas in one region, and r2 can only write to one.");
  });
});

it.each<[string, ClusterSetup]>([
  ["three nodes", { cluster: { preset: "cassandra", settings: { consistency: "ALL" } } }],
  ["shards", { cluster: { preset: "cassandra", settings: { consistency: "ALL", nodes: 4 } } }],
])("blames writes that wait for all replicas, with %s", (_, setup) => {
  const { cause, report } = runFailure(setup, "leader-crash");
  expect(cause).toBe("Fewer replicas were left than the 3 that a write waits for (consistency).");
  expect(report.unavailableSeconds).toBeGreaterThan(0);
});

it("says that a client cannot write while it stays with a coordinator in the minority", () => {
  const workload = { clients: 3, writesPerSecond: 6 };
  const narrated = new NarratedRun(configOfSetup({ cluster: { mode: "leaderless", writeQuorum: 2 }, workload }));
  narrated.storyAfter(seconds(1));
  for (const peer of [2, 3]) narrated.give({ kind: "cut", from: replicaId(1), to: replicaId(peer) });
  expect(narrated.storyAfter(seconds(10)).headline).toMatch(/cannot write\.$/);
  const { state } = assertDefined(narrated.run.clusters[0], "the cluster");
  expect(state.clients[0]?.believedLeader).toBe(replicaId(1));
});
