// Checks that the simulator reproduces published results. The full trial counts are in test/long.
import { describe, expect, it } from "vitest";
import { millis, seconds, ZERO } from "../../src/base/units.ts";
import { RAFT_FIGURE_16, runDowntimeTrial, summariseDowntime } from "../../src/cli/experiments/electionDowntime.ts";
import { PBS_LATENCIES, runStalenessTrial, summariseStaleness } from "../../src/cli/experiments/staleness.ts";
import {
  type LatencySetting,
  runWriteLatencyTrial,
  summariseWriteLatency,
} from "../../src/cli/experiments/writeLatency.ts";
import { runScenario } from "../../src/cli/headless.ts";
import { caseCount } from "../support/cases.ts";
import { compileTestScenario } from "./scenarioHelpers.ts";

const file = { format: "replicascope-scenario", version: 1 };

const seeds = (count: number) => Array.from({ length: count }, (_, at) => at + 1);

describe("the write latency of the tutorial's model", () => {
  it.each<[string, LatencySetting["followers"], number, number]>([
    ["one near and one far follower, two copies", ["near", "far"], 2, 60.0],
    ["one near and one far follower, three copies", ["near", "far"], 3, 190],
    ["two near followers, two copies", ["near", "near"], 2, 46.7],
    ["two near followers, three copies", ["near", "near"], 3, 73.3],
  ])("with %s is within two per cent", (_, followers, writeQuorum, published) => {
    const setting: LatencySetting = { followers, mode: "quorum", writeQuorum };
    const { mean } = summariseWriteLatency(seeds(caseCount(20, 8)).map((seed) => runWriteLatencyTrial(setting, seed)));
    expect(Math.abs(mean / published - 1)).toBeLessThan(0.02);
  });

  it.each([1, 10])("does not depend on what else is sent at the time: %i evenly spaced writes a second", (rate) => {
    const setting: LatencySetting = {
      followers: ["near", "far"],
      mode: "quorum",
      writeQuorum: 2,
      writesPerSecond: rate,
    };
    const { mean, p99 } = summariseWriteLatency(seeds(20).map((seed) => runWriteLatencyTrial(setting, seed)));
    expect(Math.abs(mean / 60.0 - 1)).toBeLessThan(0.02);
    expect(Math.abs(p99 / 99.2 - 1)).toBeLessThan(0.02);
  });
});

describe("figure 16 of the Raft paper", () => {
  it("is within ten per cent for timeouts of 150 to 300 ms", () => {
    const { mean } = summariseDowntime(seeds(200).map((seed) => runDowntimeTrial(RAFT_FIGURE_16, seed)));
    expect(Math.abs((mean ?? 0) / 181 - 1)).toBeLessThan(0.1);
  });
});

describe("a real etcd cluster", () => {
  // Its members were 25 to 50 ms away from each other, and ran with the default flags.
  const ETCD = {
    ...RAFT_FIGURE_16,
    electionTimeout: [millis(900), millis(1_900)],
    heartbeat: millis(100),
    preVote: true,
    oneWay: [millis(25), millis(50)],
    logs: "equal",
    disk: ZERO,
    writesPerSecond: 30,
  } as const;

  const MEASURED = [
    [3, 1_379],
    [5, 1_264],
  ] as const;

  it.each(MEASURED.slice(0, caseCount(MEASURED.length, 1)))(
    "of %i members has a median election time within 5%% of the simulation's",
    (replicas, real) => {
      const setting = { ...ETCD, replicas, liveCount: replicas - 1 };
      const { toMajorityVote } = summariseDowntime(seeds(150).map((seed) => runDowntimeTrial(setting, seed)));
      expect(Math.abs((toMajorityVote.p50 ?? 0) / real - 1)).toBeLessThan(0.05);
    },
  );
});

describe("split votes in the thesis", () => {
  it("occur in about 18 of 100 elections when the timeout range is five times the latency", () => {
    const setting = {
      ...RAFT_FIGURE_16,
      electionTimeout: [millis(50), millis(100)],
      oneWay: [millis(10), millis(10)],
      logs: "equal",
      disk: ZERO,
    } as const;
    const { splitVoteRate } = summariseDowntime(
      seeds(caseCount(400, 200)).map((seed) => runDowntimeTrial(setting, seed)),
    );
    expect(Math.abs(splitVoteRate - 0.181)).toBeLessThan(0.06);
  });
});

describe("probabilistically bounded staleness", () => {
  it.each([
    ["SSD", 0.974],
    ["disk", 0.437],
    ["YMMR", 0.893],
    ["WAN", 0.333],
  ] as const)("matches the published fraction of fresh reads: %s", (name, published) => {
    const setting = { latencies: PBS_LATENCIES[name], readQuorum: 1, writeQuorum: 1 };
    const trials = seeds(5_000).map((seed) => runStalenessTrial(setting, seed));
    // Three standard errors of 5,000 trials.
    expect(Math.abs(summariseStaleness(trials).fresh - published)).toBeLessThan(0.021);
    // A read is fresh exactly when it needed no extra delay.
    expect(trials.every(({ fresh, freshAfter }) => (fresh === 1) === (freshAfter === 0))).toBe(true);
  });
});

describe("results that follow from the protocol", () => {
  it("a write waits for the slowest of the W - 1 followers that are nearest to the leader", () => {
    const roundTrips = [2, 20, 80, 150];
    const places = ["a", "b", "c", "d", "e"].map((name, at) => ({ name, replicas: [`r${at + 1}`] }));
    const ways = places.flatMap(({ name }, at) =>
      places.slice(at + 1).map(({ name: other }, further) => ({
        between: [name, other],
        roundTrip: `${roundTrips[at === 0 ? further : 3]}ms`,
      })),
    );
    const waits = [2, 3, 4, 5].map((writeQuorum) => {
      const election = { electionTimeout: ["2s", "4s"], heartbeatInterval: "400ms" };
      const cluster = { replicas: 5, leader: "r1", mode: "quorum", writeQuorum, regions: places, ...election };
      const network = { latency: { constant: "500us" }, regions: ways };
      const workload = { writesPerSecond: 10, searchesPerSecond: 0 };
      return runScenario(compileTestScenario({ ...file, cluster, network, workload, until: "20s" })).report.latencyMs
        .write.p50;
    });
    expect(waits).toEqual(roundTrips);
  });

  it("a leadership transfer takes three one-way delays: the request, RequestVote and the vote", () => {
    const cluster = { leader: "r1" };
    const network = { latency: { constant: "10ms" } };
    const actions = [{ at: "5s", do: "transfer", replica: "r2" }];
    const leaders: number[] = [];
    runScenario(compileTestScenario({ ...file, cluster, network, actions, until: "6s" }), [
      {
        fact: ({ at, fact }) => void (fact.kind === "becameLeader" && at > seconds(5) && leaders.push(at - seconds(5))),
      },
    ]);
    expect(leaders).toEqual([3 * millis(10)]);
  });
});
