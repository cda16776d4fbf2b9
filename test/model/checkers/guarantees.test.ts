// Which settings guarantee liveness, leader stability and fresh reads, and the reason given when they do not.
import { describe, expect, it } from "vitest";
import { type Address, clientId, replicaId } from "../../../src/base/ids.ts";
import { millis, seconds } from "../../../src/base/units.ts";
import { noWithdrawals, whyNotGuaranteed } from "../../../src/model/checkers/guarantees.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { monitorOf } from "../../../src/model/observers/monitor.ts";
import type {
  ClusterConfig,
  LinkQuality,
  NetworkConfig,
  RunConfig,
} from "../../../src/model/protocol/config/config.ts";
import { DEFAULT_CLUSTER, DEFAULT_NETWORK } from "../../../src/model/protocol/config/defaults.ts";
import type { VerdictName } from "../../../src/model/protocol/guarantees/verdict.ts";
import type { LatencyModel } from "../../../src/model/protocol/network/latency.ts";
import { checkedRunConfig } from "../../support/checkedRuns.ts";
import { compileInputs } from "../../support/compileInputs.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";
import { withMonitor } from "../../support/withMonitor.ts";

/** The default cluster of three with pre-vote and check-quorum, and these settings besides. */
function configWith(cluster: Partial<ClusterConfig>, network: Partial<NetworkConfig> = {}): RunConfig {
  const config = checkedRunConfig({ seed: 1, replicas: 3, rules: { preVote: true, checkQuorum: true }, cluster });
  return { ...config, network: { ...DEFAULT_NETWORK, ...network } };
}

function constant(milliseconds: number): LatencyModel {
  return { kind: "constant", value: millis(milliseconds) };
}

function everyLink(quality: Partial<LinkQuality>): Partial<NetworkConfig> {
  return { quality: { ...DEFAULT_NETWORK.quality, ...quality } };
}

function oneLink(from: Address, to: Address, quality: Partial<LinkQuality>): Partial<NetworkConfig> {
  return { overrides: [{ from, to, quality: { ...DEFAULT_NETWORK.quality, ...quality } }] };
}

function reason(name: VerdictName, { cluster, network }: RunConfig): string {
  return whyNotGuaranteed(name, cluster, network, noWithdrawals());
}

const [r1, r2] = [replicaId(1), replicaId(2)];

it("blames the mode for lost writes and the read policy for stale reads, before unclean elections", () => {
  const compileConfig = (cluster: object) => compileInputs({ cluster }).config;
  const asynchronous = compileConfig({ mode: "async", controller: {} });
  expect(reason("AcknowledgedWritesKept", asynchronous)).toBe("asynchronous replication");
  expect(reason("FreshReads", asynchronous)).toBe("the read policy any");
  const unclean = compileConfig({ mode: "sync", controller: { uncleanElection: true } });
  expect(reason("AcknowledgedWritesKept", unclean)).toBe("unclean elections are allowed");
});

describe("liveness and leader stability", () => {
  it.each([
    ["the default timings", configWith({})],
    ["a disk that is prompt enough", configWith({ diskSync: millis(100) })],
    ["cheap work", configWith({ processingCost: millis(5) })],
    ["any link to a client", configWith({}, oneLink(r1, clientId(1), { loss: 0.5, latency: constant(900) }))],
  ])("are guaranteed with %s", (_, config) => {
    expect(reason("Liveness", config)).toBe("");
    expect(reason("LeaderStability", config)).toBe("");
  });

  it.each([
    ["a vote that waits for its disk", configWith({ diskSync: millis(120) }), /^a vote may take 150 ms/],
    [
      "a slow link between replicas",
      configWith({}, oneLink(r1, r2, { latency: constant(45) })),
      /ten times the one-way latency/,
    ],
  ])("only stability is guaranteed with %s", (_, config, why) => {
    expect(reason("Liveness", config)).toMatch(why);
    expect(reason("LeaderStability", config)).toBe("");
  });

  it.each([
    [
      "slow answers",
      configWith({}, everyLink({ latencyByClass: { reply: constant(400) } })),
      /^heartbeats may arrive 450 ms/,
    ],
    ["a high minimum latency", configWith({}, { minimumLatency: millis(200) }), /^heartbeats may arrive 250 ms/],
    ["little bandwidth", configWith({}, everyLink({ bandwidth: 500 })), /bandwidth/],
    ["lossy links between replicas", configWith({}, oneLink(r1, r2, { loss: 0.1 })), /loses messages/],
    ["work that takes a heartbeat", configWith({ processingCost: millis(25) }), /replies to one heartbeat/],
    [
      "answers that come further apart than a leader counts them",
      configWith({ electionTimeout: { min: millis(250), max: millis(500) } }, everyLink({ latency: constant(100) })),
      /^replies to the leader may arrive 250 ms apart/,
    ],
  ])("are not guaranteed with %s", (_, config, why) => {
    expect(reason("Liveness", config)).toMatch(why);
    expect(reason("LeaderStability", config)).toMatch(why);
  });

  it.each([
    ["a disk slower than the election timeout", configWith({ diskSync: millis(300) })],
    ["a high minimum latency", configWith({}, { minimumLatency: millis(200) })],
    ["slow answers", configWith({}, everyLink({ latencyByClass: { reply: constant(400) } }))],
  ])("no leader is elected with %s, which breaks no guarantee", (_, config) => {
    const run = withMonitor(new InlineRun(config, tinyDataset));
    run.runUntil(seconds(7));
    expect(run.state.counters.leaderChanges).toBe(0);
    const liveness = monitorOf(run.state)
      .listVerdicts(run.state)
      .find(({ name }) => name === "Liveness");
    expect(liveness?.count).toBeGreaterThan(0);
    expect(liveness).toMatchObject({ promised: false, brokenPromise: false });
  });
});

describe("the reason why a leaderless cluster does not guarantee fresh reads", () => {
  const clocks = "r3's clock is wrong";
  const why = (quorum: number, wrong: string) => {
    const cluster = { ...DEFAULT_CLUSTER, mode: "leaderless", writeQuorum: quorum, readQuorum: quorum } as const;
    return whyNotGuaranteed("FreshReads", cluster, DEFAULT_NETWORK, { ...noWithdrawals(), clocks: wrong });
  };

  it("names the quorums and the clock while both are to blame, the quorums first", () => {
    const quorums = "a read quorum of R=1 need not overlap a write quorum of W=1";
    expect(why(1, clocks)).toBe(`${quorums}, and ${clocks}`);
    expect([why(1, ""), why(2, clocks), why(2, "")]).toEqual([quorums, clocks, ""]);
  });
});
