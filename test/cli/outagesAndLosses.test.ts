// Runs that are small enough to work out their outage, lost writes and stale reads by hand.
import { describe, expect, it } from "vitest";
import { runScenario } from "../../src/cli/headless.ts";
import { compileTestScenario } from "./scenarioHelpers.ts";

const act = (at: number, action: string, replica?: string, more: object = {}) => ({
  at: `${at}s`,
  do: action,
  ...(replica && { replica }),
  ...more,
});

function reportOf(cluster: object, actions: readonly object[], until: number, more: object = {}) {
  const file = { format: "replicascope-scenario", version: 1, workload: { writesPerSecond: 20 }, until: `${until}s` };
  return runScenario(compileTestScenario({ ...file, cluster, actions, ...more })).report;
}

describe("unavailableSeconds", () => {
  const deadVoter = [act(1, "addReplica", undefined, { voter: true }), act(1, "crash", "r2")];
  const alone = { replicas: 1, leader: "r1", rules: { strictReconfigCheck: false } };

  it.each([
    [
      "ends when a dead synchronous voter is removed",
      { mode: "sync", leader: "r1" },
      [act(1, "crash", "r3"), act(2, "removeReplica", "r3")],
      1,
    ],
    [
      "ends with one of two partitions",
      { leader: "r1", rules: { preVote: true } },
      [act(1, "isolate", "r2", { for: "1s" }), act(1, "isolate", "r3")],
      1,
    ],
    ["counts a new voter that never starts", alone, deadVoter, 9],
    ["counts asynchronous writes that wait behind a change", { ...alone, mode: "async" }, deadVoter, 9],
    [
      "counts a dead newcomer without a leader",
      { mode: "leaderless" },
      [act(1, "addReplica"), act(1, "crash", "r4")],
      9,
    ],
  ])("%s", (_, cluster, actions, expected) => {
    expect(reportOf(cluster, actions, 10).unavailableSeconds).toBeCloseTo(expected, 1);
  });

  it("ends when a synchronous shard has healed", () => {
    const shards = { count: 1, machines: 4, healAfter: "2s" };
    const report = reportOf({ mode: "sync" }, [act(1, "crash", undefined, { machine: "m3" })], 10, { shards });
    expect(report.unavailableSeconds).toBeCloseTo(2.35, 1);
  });
});

describe("writes.lost", () => {
  const stopWriting = act(2.8, "setRates", undefined, { writesPerSecond: 0 });

  it.each([{ leader: "r1" }, { mode: "leaderless" }])(
    "counts every write on the only disk when it is wiped: %j",
    (cluster) => {
      const rewrite = act(0.1, "write", undefined, { id: "lamp", text: "lamp", every: "100ms" });
      const { writes } = reportOf({ replicas: 1, ...cluster }, [rewrite, act(8.05, "wipe", "r1")], 8.06, {
        workload: {},
      });
      expect(writes).toMatchObject({ acknowledged: 80, lost: 80, missing: 0 });
    },
  );

  it.each([2.9, 3.5, 5])("stays the same while there is no leader: at %f s", (until) => {
    const partition = act(1, "partition", undefined, { groups: [["r1", "c1"]] });
    const actions = [partition, stopWriting, act(3, "crash", "r1"), act(3, "crash", "r3"), act(4, "restart", "r3")];
    const workload = { writesPerSecond: 20, clients: 1 };
    expect(reportOf({ mode: "async", leader: "r1" }, actions, until, { workload }).writes).toMatchObject({
      lost: 36,
      missing: 0,
    });
  });
});

it("says that a forced replica was the only voter when the others deposed it", () => {
  const { verdicts } = reportOf({ leader: "r1", rules: { preVote: true } }, [act(1, "forceNewCluster", "r2")], 3, {
    workload: { writesPerSecond: 50 },
  });
  expect(verdicts.LeaderStability?.message).toContain("healthy and the only voter, when");
});

describe("a replica that starts", () => {
  const workload = { writesPerSecond: 40, readsPerSecond: 300, maxOpen: 200 };

  it.each([
    [
      "replays its log without a leader",
      [act(3, "isolate", "r1"), act(3, "crash", "r2"), act(3, "crash", "r3"), act(3.1, "restart", "r3")],
      "r3",
    ],
    [
      "replays what a lying disk has kept",
      [
        act(0, "disk", "r3", { lies: true, syncTime: "200ms" }),
        act(3, "isolate", "r3"),
        act(3, "crash", "r3", { for: "0.1s" }),
      ],
      "r3",
    ],
  ])("%s", (_, actions, replica) => {
    expect(reportOf({ leader: "r1" }, actions, 3.2).replicas[replica]?.lastApplied).toBeGreaterThan(50);
  });

  it("serves no reads from a wiped disk until it has caught up", () => {
    const network = { links: [{ from: "r1", to: "r3", latency: { constant: "100ms" } }] };
    const askedAt: number[] = [];
    const file = {
      format: "replicascope-scenario",
      version: 1,
      cluster: { leader: "r1" },
      workload,
      network,
    };
    let installedAt = 0;
    runScenario(compileTestScenario({ ...file, actions: [act(1, "wipe", "r3")], until: "3s" }), [
      {
        fact: ({ at, fact }) => {
          if (fact.kind === "snapshotInstalled") installedAt = at;
        },
        onSend: ({ from, message, sentAt }) => {
          if (installedAt > 0 && from === 3 && message.kind === "clientReply" && message.answer.kind === "answered")
            askedAt.push(sentAt);
        },
      },
    ]);
    expect((askedAt[0] ?? Number.NaN) - installedAt).toBeGreaterThan(100_000);
  });
});
