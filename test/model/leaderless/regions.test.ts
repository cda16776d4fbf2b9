// Where only the replicas of the own region count: what holds within a region, and what between regions does not.

import { describe, expect, it } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { clientId, replicaId } from "../../../src/base/ids.ts";
import { seconds } from "../../../src/base/units.ts";
import { InlineRun } from "../../../src/model/cluster/inline.ts";
import { type ClusterConfig, DEFAULT_CLUSTER } from "../../../src/model/protocol/config.ts";
import { leaderlessOf } from "../../../src/model/protocol/inForce.ts";
import { DEFAULT_LEADERLESS } from "../../../src/model/protocol/leaderless.ts";
import { type VerdictName, WITHIN_REGIONS } from "../../../src/model/protocol/verdict.ts";
import { whyNotPromisedByPeers } from "../../../src/model/verdict/peerPromises.ts";
import { cases } from "../../support/cases.ts";
import {
  areEqual,
  brokenPromises,
  FEW,
  type PeerParts,
  peerConfig,
  peerRun,
  whatBroke,
} from "../../support/peerSweep.ts";

/** Clients stand beside the first three replicas: each region has some. */
const cluster: Partial<ClusterConfig> = {
  ...{ replicaCount: 6, writeQuorum: 2, readQuorum: 2 },
  regions: [
    { name: "east", replicas: [1, 3, 5].map(replicaId) },
    { name: "west", replicas: [2, 4, 6].map(replicaId) },
  ],
};
const region = { quorumOf: "region", readRepair: "blocking" } as const;

const SEEDS = Array.from({ length: cases(500, 3) }, (_, at) => at + 1);

/** The first seed from `from` on in which `name` breaks; undefined where it breaks in none of many. */
function firstBreak(name: VerdictName, from: number, parts: Omit<PeerParts, "seed">): number | undefined {
  const seeds = Array.from({ length: 60 }, (_, at) => from + at);
  return seeds.find((seed) => whatBroke(peerRun({ ...parts, seed })).includes(name));
}

describe("quorums of the own region", () => {
  it("keep what they promise under random faults, and all replicas become equal", () => {
    const wrong: string[] = [];
    let missedElsewhere = 0;
    for (const seed of SEEDS) {
      const end = peerRun({ seed, cluster, leaderless: region });
      if (!areEqual(end)) wrong.push(`seed ${seed}: replicas differ`);
      for (const name of brokenPromises(end)) wrong.push(`seed ${seed}: ${name}`);
      const judged = end.monitor.judged(end.run.state);
      const promised = judged.filter((verdict) => verdict.promised).map(({ name }) => name);
      expect(promised).toEqual(expect.arrayContaining([...WITHIN_REGIONS, "AcknowledgedWritesKept"]));
      expect(promised).not.toContain("FreshReads");
      if (whatBroke(end).includes("FreshReads")) missedElsewhere += 1;
    }
    expect(wrong).toEqual([]);
    // What another region took a read may miss.
    expect(missedElsewhere).toBeGreaterThan(0);
  });

  const narrow = { cluster: { ...cluster, readQuorum: 1, writeQuorum: 1 }, leaderless: region };
  // Its coordinators ask before they write, which helps only where everybody is asked.
  const wrongClock = { cluster, leaderless: { ...region, askBeforeWriting: true }, wrongClock: seconds(2) };
  const unrepaired = {
    cluster: { regions: [{ name: "here", replicas: [1, 2, 3, 4, 5].map(replicaId) }] },
    leaderless: { quorumOf: "region", readRepair: "off", hintedHandoff: false, antiEntropy: false },
  } as const;

  // Each search begins shortly before a seed that shows it.
  it.each<[VerdictName, string, number, Omit<PeerParts, "seed">]>([
    ["FreshReadsInRegion", "quorums that do not overlap", 1, narrow],
    ["FreshReadsInRegion", "a wrong clock", 34, wrongClock],
    ["ReadYourWritesInRegion", "a wrong clock", 190, wrongClock],
    ["AcknowledgedWritesKept", "a wrong clock", 1, wrongClock],
    ["MonotonicReadsInRegion", "reads that repair nothing", 276, unrepaired],
  ])("break %s with %s", (name, _, from, parts) => {
    expect(firstBreak(name, from, parts)).toBeDefined();
  });

  it("leave a write unknown where fewer than W replicas of the region are up, and it lives on", () => {
    const config = peerConfig({ seed: 3, cluster, leaderless: region });
    const rates = { writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 };
    const run = new InlineRun({ ...config, workload: { ...config.workload, ...rates } }, FEW);
    const { payload, embedding: values } = present(FEW.items[9]?.drafts[0], "a draft");
    for (const id of [4, 6]) run.command({ kind: "crash", replicaId: replicaId(id) });
    for (const client of [1, 2]) {
      run.command({
        kind: "write",
        client: clientId(client),
        draft: { kind: "put", id: `of c${client}`, values, payload },
      });
    }
    run.runFor(seconds(3));
    expect(run.state.writes.map(({ outcome }) => outcome)).toEqual(["acknowledged", "unknown"]);
    for (const id of [4, 6]) run.command({ kind: "restart", replicaId: replicaId(id) });
    run.runFor(seconds(5));
    for (const { store } of run.replicas.values()) expect([...store.items.keys()]).toContain("of c2");
  });

  it("are those of all replicas where there are no regions, and promise as much", () => {
    const leaderless = { ...DEFAULT_LEADERLESS, quorumOf: "region" } as const;
    const cluster = { ...DEFAULT_CLUSTER, mode: "leaderless", regions: [], leaderless } as const;
    expect(whyNotPromisedByPeers("FreshReads", cluster, { storage: "", clocks: "", absence: "", blindness: "" })).toBe(
      "",
    );
  });

  it("promise nothing of earlier writes that all replicas counted for, until all have them", () => {
    const { run, monitor } = peerRun({ seed: 1, cluster, leaderless: { readRepair: "blocking" } });
    const why = () => {
      const judged = monitor.judged(run.state).find(({ name }) => name === "FreshReadsInRegion");
      return judged?.withdrawnBy;
    };
    expect(why()).toBeUndefined();
    run.command({ kind: "setLeaderless", settings: { ...leaderlessOf(run.state.config.cluster), quorumOf: "region" } });
    expect(why()).toBe("earlier writes may have no copy among the replicas that count now");
    run.runFor(seconds(2));
    expect(why()).toBe("");
  });
});
