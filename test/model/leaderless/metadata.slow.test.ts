// Writes need the leader of the metadata, quorums leave out unreachable nodes, and repair skips recent writes.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { seconds, toSeconds } from "../../../src/base/units.ts";
import { runScenario, runScenarioOverChannels } from "../../../src/cli/headless.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { checkScenario } from "../../../src/data/scenarios/scenario.ts";
import { configOfSetup } from "../../../src/drill/clusterSetup.ts";
import { setupOfConfig } from "../../../src/drill/setupOfConfig.ts";
import { createRun } from "../../../src/model/history/replay.ts";
import { monitorOf } from "../../../src/model/observers/monitor.ts";
import type { ClusterEvent } from "../../../src/model/protocol/events/events.ts";
import { compileTestScenario } from "../../cli/scenarioHelpers.ts";
import { caseCount } from "../../support/cases.ts";
import { CHECKERS_WITHOUT_VIEW } from "../../support/leaderlessRuns.ts";
import {
  hashAfterReopening,
  openPausedSession,
  roundTripDocument,
  sessionToRunContent,
} from "../../support/runRoundTrip.ts";
import { anyScenario } from "../../support/scenarioArbitrary.ts";

const METADATA = { leaderTimeout: "2s", electionTime: "1s" };
const SHRINKING = { writeQuorum: 3, metadata: { ...METADATA, excludeAfter: "2s" } };

function buildFile(cluster: object, actions: readonly object[] = [], shards?: object) {
  return {
    ...{ format: "replicascope-scenario", version: 1, until: "10s", actions, shards },
    cluster: { mode: "leaderless", replicas: 3, readQuorum: 1, metadata: METADATA, ...cluster },
    workload: { dataset: "colours", clients: 3, writesPerSecond: 20, readsPerSecond: 20 },
  };
}

function play(file: object) {
  const { config, commands, until } = compileTestScenario(file);
  const run = createRun({ config }, datasetByName("colours"), CHECKERS_WITHOUT_VIEW);
  const events: ClusterEvent[] = [];
  const nothing = () => undefined;
  for (const { state } of run.clusters)
    state.observer = {
      fact: (event) => void events.push(event),
      replica: nothing,
      client: nothing,
      onSend: nothing,
      onMessageLost: nothing,
    };
  for (const timed of commands) {
    run.runUntil(timed.at);
    run.applyCommand(timed);
  }
  run.runUntil(until);
  const listTimes = (kind: ClusterEvent["fact"]["kind"], from = 0, to = 100) =>
    [...new Set(events.filter(({ fact }) => fact.kind === kind).map(({ at }) => toSeconds(at)))].filter(
      (at) => at >= from && at < to,
    );
  return {
    listTimes,
    writes: (from: number, to: number) => listTimes("writeAcknowledged", from, to).length > 0,
    verdicts: run.clusters.flatMap(({ state }) => monitorOf(state).listVerdicts(state)),
    agrees: run.clusters.every(
      ({ replicas }) => new Set([...replicas.values()].map(({ store }) => store.digest.low)).size === 1,
    ),
  };
}

describe.each([
  ["without shards", "r", undefined],
  ["with shards", "m", { count: 2, machines: 3 }],
])("a leaderless cluster with metadata, %s", (_, prefix, shards) => {
  const fail = (action: string, node: number, more = {}) => ({
    at: "1s",
    do: action,
    [shards ? "machine" : "replica"]: `${prefix}${node}`,
    ...more,
  });
  const run = (cluster: object, ...actions: object[]) => play(buildFile(cluster, actions, shards));

  it.each(["crash", "pause", "isolate"])("stops all writes until an election after a %s of its leader", (action) => {
    const { listTimes, writes } = run({}, fail(action, 1));
    expect([listTimes("metadataStopped"), listTimes("metadataResumed")]).toEqual([[1], [4]]);
    expect([writes(1.2, 4), writes(4, 4.5)]).toEqual([false, true]);
    expect(listTimes("writeFailed", 1, 4)).not.toEqual([]);
  });

  it("keeps writing after a crash of another node", () => {
    const { listTimes, writes } = run({ metadata: { ...METADATA, firstMember: `${prefix}2` } }, fail("crash", 1));
    expect([listTimes("metadataStopped"), writes(1.2, 2)]).toEqual([[], true]);
  });

  it("cannot write without a majority, even with W = 1", () => {
    const { writes } = run({ writeQuorum: 1 }, fail("crash", 2), fail("crash", 3, { for: "6s" }));
    expect([writes(1.2, 8), writes(8, 9)]).toEqual([false, true]);
  });

  it("hands over during a rolling restart", () => {
    const { listTimes } = run({}, { at: "1s", do: "restartAll" });
    expect([listTimes("metadataStopped"), listTimes("writeFailed")]).toEqual([[], []]);
    expect(listTimes("metadataResumed")).not.toEqual([]);
  });

  it("does not count on an exclusion that a rolling restart would have to wait for", () => {
    const file = buildFile(
      { ...SHRINKING, replicas: 5, writeQuorum: 4 },
      [fail("crash", 5), { at: "4s", do: "restartAll" }],
      shards && { count: 2, machines: 5 },
    );
    expect(play(file).listTimes("writeUnknown", 4)).toEqual([]);
  });

  it("waits for all replicas only until the failed one is excluded", () => {
    const { listTimes, writes } = run(SHRINKING, fail("pause", 2, { for: "5s" }));
    expect([listTimes("memberExcluded"), listTimes("memberReadmitted")]).toEqual([[3], [6]]);
    expect([writes(1.2, 3), writes(3, 4)]).toEqual([false, true]);
    expect(run({ writeQuorum: 3 }, fail("pause", 2)).writes(1.2, 10)).toBe(false);
  });

  it("treats the stale reads that a shrunken quorum allows as anomalies", () => {
    const leaderless = { antiEntropy: false, hintedHandoff: false, readRepair: "off" };
    const { verdicts } = run({ ...SHRINKING, leaderless }, fail("crash", 2, { for: "6s" }), {
      at: "6s",
      do: "setRates",
      readsPerSecond: 300,
    });
    expect(verdicts.some(({ name, count }) => name === "FreshReads" && count > 0)).toBe(true);
    expect(verdicts.filter(({ brokenPromise }) => brokenPromise)).toEqual([]);
  });

  it.each([
    ["0s", true],
    ["4s", true],
    ["9s", false],
  ])("with a repair delay of %s, agrees 7 s after a crash: %s", (repairDelay, agrees) => {
    const leaderless = { hintedHandoff: false, antiEntropyInterval: "300ms", repairDelay };
    const end = run({ leaderless }, fail("crash", 2, { for: "2s" }), {
      at: "3s",
      do: "setRates",
      writesPerSecond: 0,
      readsPerSecond: 0,
    });
    expect([end.agrees, end.verdicts.filter(({ brokenPromise }) => brokenPromise)]).toEqual([agrees, []]);
  });

  it("has the same history in workers, and after saving", async () => {
    const cluster = { ...SHRINKING, metadata: { ...SHRINKING.metadata, firstMember: `${prefix}2` } };
    const actions = [fail("pause", 2, { for: "5s" }), { at: "2s", do: "setLeaderless", repairDelay: "1s" }];
    const scenario = compileTestScenario(buildFile(cluster, actions, shards));
    expect((await runScenarioOverChannels(scenario)).report.runHash).toBe(runScenario(scenario).report.runHash);
    const inputs = { config: scenario.config, commands: scenario.commands };
    const content = await sessionToRunContent(await openPausedSession(inputs, seconds(8)));
    expect(await hashAfterReopening(roundTripDocument(content))).toBe(content.moment.hash);
  });

  it("keeps its guarantees under random actions", async () => {
    const time = fc.integer({ min: 0, max: 300 }).map((value) => `${value}ms`);
    const options = fc.record({
      metadata: fc.record({ leaderTimeout: time, electionTime: time, excludeAfter: time }),
      leaderless: fc.record({ repairDelay: time }),
    });
    await fc.assert(
      fc.property(anyScenario({ hasLeader: false, hasShards: shards !== undefined }), options, (drawn, added) => {
        const file = { ...drawn, cluster: { ...Reflect.get(drawn, "cluster"), ...added } };
        fc.pre(checkScenario(file).ok);
        expect(play(file).verdicts.filter(({ brokenPromise }) => brokenPromise)).toEqual([]);
      }),
      { numRuns: caseCount(600, 6) },
    );
  });
});

it("writes again once a dead voter has been removed", () => {
  const actions = [
    { at: "1s", do: "crash", replica: "r2" },
    { at: "5s", do: "removeReplica", replica: "r2" },
  ];
  const { writes } = play(buildFile({ replicas: 2, writeQuorum: 1 }, actions));
  expect([writes(1.2, 5), writes(5, 10)]).toEqual([false, true]);
});

describe("the options of the metadata", () => {
  it.each([
    [{ metadata: { firstMember: "r4" } }, /metadata\.firstMember.*r1 to r3/],
    [{ metadata: { excludeAfter: "900000s" } }, /metadata\.excludeAfter.*must be at most 3600s/],
    [{ leaderless: { repairDelay: "900000s" } }, /leaderless\.repairDelay/],
  ])("refuse %j", (cluster, message) => {
    expect(() => compileTestScenario(buildFile(cluster))).toThrow(message);
  });

  it.each([{ metadata: { enabled: false }, leaderless: { repairDelay: "0s" } }, { metadata: { excludeAfter: "0s" } }])(
    "turn off what a preset sets with %j",
    (options) => {
      const cluster = { preset: "weaviate", replicas: 3, ...options } as const;
      const config = configOfSetup({ cluster });
      expect(config.cluster.metadata?.excludeAfter).toBeUndefined();
      expect(setupOfConfig(config, "weaviate").cluster).toEqual(cluster);
    },
  );
});

describe.each([
  ["replica", "r", undefined],
  ["machine", "m", { count: 2, machines: 5 }],
])("with a vote for only some of five %ss", (key, prefix, shards) => {
  const crash = (voters: number, ...victims: readonly number[]) =>
    play(
      buildFile(
        { replicas: 5, writeQuorum: 1, metadata: { ...METADATA, excludeAfter: "2s", voters } },
        victims.map((id) => ({ at: "1s", do: "crash", [key]: `${prefix}${id}`, for: "6s" })),
        shards,
      ),
    );

  it.each([
    [1, [1], false],
    [1, [2, 3, 4], true],
    [3, [1, 4, 5], true],
    [3, [2, 3], false],
  ])("writes depend on the %i voters when %j crash", (voters, victims, continues) => {
    const { writes, listTimes } = crash(voters, ...victims);
    expect([writes(5, 7), writes(9, 10)]).toEqual([continues, true]);
    expect(listTimes("memberReadmitted")).not.toEqual([]);
  });
});
