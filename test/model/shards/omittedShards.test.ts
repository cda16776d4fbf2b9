import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { clientId, replicaId } from "../../../src/base/ids.ts";
import { seconds } from "../../../src/base/units.ts";
import { runScenario, runScenarioOverChannels } from "../../../src/cli/headless.ts";
import type { Command } from "../../../src/model/protocol/commands.ts";
import type { ClusterConfig } from "../../../src/model/protocol/config/config.ts";
import { DEFAULT_CLUSTER } from "../../../src/model/protocol/config/defaults.ts";
import type { MergedAnswer } from "../../../src/model/protocol/shards/shards.ts";
import { runInBatches } from "../../../src/model/shards/batchedRun.ts";
import { listOmittingClients } from "../../../src/model/shards/omittedShards.ts";
import { buildShardedFrame } from "../../../src/model/shards/shardedFrame.ts";
import type { ShardedRun } from "../../../src/model/shards/shardedRun.ts";
import { compileTestScenario } from "../../cli/scenarioHelpers.ts";
import { createMonitoredShardedRun, runAfter, shardedTestConfig } from "../../support/shardedClusters.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const M1 = replicaId(1);
const CRASH: Command = { kind: "crash", replicaId: M1 };

function start(mode: ClusterConfig["mode"] = "quorum"): ShardedRun {
  const shards = { count: 3, machines: 3, partialAnswers: false, omitAfter: seconds(3) };
  const cluster = { ...DEFAULT_CLUSTER, mode, replicaCount: 1, writeQuorum: 1, readQuorum: 1 };
  const workload = { clients: 2, writesPerSecond: 2, readsPerSecond: 2, searchesPerSecond: 4 };
  const run = createMonitoredShardedRun(shardedTestConfig(1, shards, { cluster, workload }), tinyDataset);
  run.runUntil(seconds(1));
  return run;
}

describe("shards.omitAfter", () => {
  it.each(["quorum", "leaderless"] as const)(
    "fails searches, and then omits the shard until it returns, in %s mode",
    (mode) => {
      const run = start(mode);
      const answers: MergedAnswer[] = [];
      run.sharded.onAnswer = (answer) => answers.push(answer);
      runAfter(run, 7, CRASH);
      runAfter(run, 4, { kind: "restart", replicaId: M1 });
      const listOutcomes = (from: number, to: number): readonly string[] => {
        const asked = answers.filter(({ startedAt }) => startedAt >= seconds(from) && startedAt < seconds(to));
        return [...new Set(asked.map(({ outcome, parts }) => `${outcome} ${parts[0]?.outcome}`))];
      };
      expect(listOutcomes(1, 4)).toEqual(["none silent"]);
      expect(listOutcomes(4, 8)).toEqual(["whole omitted"]);
      expect(listOutcomes(10, 12)).toEqual(["whole answered"]);
      const { searchCounts, verdicts } = assertDefined(buildShardedFrame(run.sharded, 0, 1).sharded, "a frame");
      expect(searchCounts.wrong).toBeGreaterThan(0);
      expect(verdicts.filter(({ brokenPromise }) => brokenPromise)).toEqual([]);
    },
  );

  it("names the items that a user's search lacks", () => {
    const run = start();
    runAfter(run, 4, CRASH);
    const { values } = assertDefined(run.sharded.state.workload.catalogue[0]?.drafts[0], "an item").embedding;
    runAfter(run, 1, { kind: "search", client: clientId(1), values, k: 20 });
    const { outcome, missing = [] } = assertDefined(run.sharded.state.lastUserSearch, "an answer");
    expect(outcome).toBe("whole");
    expect(new Set(missing.map(({ shard, why }) => `${shard} ${why}`))).toEqual(new Set(["0 omitted"]));
  });

  it("follows each client's side of a partition", () => {
    const run = start();
    runAfter(run, 4, { kind: "partition", groups: [[M1, clientId(1)]] });
    expect(listOmittingClients(run.sharded.state)).toEqual([[clientId(2)], [clientId(1)], [clientId(1)]]);
  });

  it("starts counting again after a timed pause has ended", () => {
    const run = start();
    const isOmitted = (): boolean => listOmittingClients(run.sharded.state).flat().length > 0;
    runAfter(run, 3.5, { kind: "pause", replicaId: M1, lasts: seconds(4) });
    expect(isOmitted()).toBe(true);
    runAfter(run, 1);
    expect(isOmitted()).toBe(false);
    runAfter(run, 2, CRASH);
    expect(isOmitted()).toBe(false);
  });

  it("fails a search that would have no shard left", () => {
    const run = start();
    runAfter(run, 8, ...[1, 2, 3].map((id): Command => ({ kind: "crash", replicaId: replicaId(id) })));
    expect(run.sharded.state.answers.at(-1)?.outcome).toBe("none");
  });

  it("gives the same history in batches", () => {
    const [plain, batched] = [start(), start()];
    runAfter(plain, 7, CRASH);
    batched.command(CRASH);
    runInBatches(batched, seconds(8));
    expect(batched.hash()).toBe(plain.hash());
  });
});

it("omits the same shards in workers", async () => {
  const scenario = compileTestScenario({
    format: "replicascope-scenario",
    version: 1,
    cluster: { replicas: 1 },
    shards: { count: 3, machines: 3, omitAfter: "500ms" },
    workload: { searchesPerSecond: 10 },
    actions: [{ at: "1s", do: "pause", machine: "m2", for: "2s" }],
    until: "4s",
  });
  const { runHash, answers } = runScenario(scenario).report;
  expect(answers?.lacked.omitted).toBeGreaterThan(0);
  expect((await runScenarioOverChannels(scenario)).report).toMatchObject({ runHash, answers });
});
