// Regional quorums give guarantees within a region, but not across regions.

import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { clientId, replicaId } from "../../../src/base/ids.ts";
import { seconds } from "../../../src/base/units.ts";
import { whyNotGuaranteedLeaderless } from "../../../src/model/checkers/leaderlessGuarantees.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import type { ClusterConfig } from "../../../src/model/protocol/config/config.ts";
import { DEFAULT_CLUSTER } from "../../../src/model/protocol/config/defaults.ts";
import { leaderlessConfigOf } from "../../../src/model/protocol/config/effectiveConfig.ts";
import { REGIONAL_GUARANTEES, type VerdictName } from "../../../src/model/protocol/guarantees/verdict.ts";
import { DEFAULT_LEADERLESS } from "../../../src/model/protocol/leaderless/leaderless.ts";
import { caseCount } from "../../support/cases.ts";
import {
  areReplicasEqual,
  CONTENDED_DATASET,
  type LeaderlessRunOptions,
  leaderlessTestConfig,
  listViolatedGuarantees,
  listViolatedProperties,
  runLeaderlessWithFaults,
} from "../../support/leaderlessRuns.ts";

/** Clients are located at the first three replicas, so each region has at least one. */
const cluster: Partial<ClusterConfig> = {
  ...{ replicaCount: 6, writeQuorum: 2, readQuorum: 2 },
  regions: [
    { name: "east", replicas: [1, 3, 5].map(replicaId) },
    { name: "west", replicas: [2, 4, 6].map(replicaId) },
  ],
};
const region = { quorumOf: "region", readRepair: "blocking" } as const;

const SEEDS = Array.from({ length: caseCount(500, 3) }, (_, at) => at + 1);

/** The first of 60 seeds, starting at `from`, that violates the guarantee `name`. */
function findViolatingSeed(
  name: VerdictName,
  from: number,
  parts: Omit<LeaderlessRunOptions, "seed">,
): number | undefined {
  const seeds = Array.from({ length: 60 }, (_, at) => from + at);
  return seeds.find((seed) =>
    listViolatedProperties(runLeaderlessWithFaults({ ...parts, seed, hasShortWaits: true })).includes(name),
  );
}

describe("regional quorums", () => {
  it("keep their guarantees and converge under random faults", () => {
    const wrong: string[] = [];
    let missedElsewhere = 0;
    for (const seed of SEEDS) {
      const end = runLeaderlessWithFaults({ seed, cluster, leaderless: region });
      if (!areReplicasEqual(end)) wrong.push(`seed ${seed}: replicas differ`);
      for (const name of listViolatedGuarantees(end)) wrong.push(`seed ${seed}: ${name}`);
      const judged = end.monitor.listVerdicts(end.run.state);
      const promised = judged.filter((verdict) => verdict.promised).map(({ name }) => name);
      expect(promised).toEqual(expect.arrayContaining([...REGIONAL_GUARANTEES, "AcknowledgedWritesKept"]));
      expect(promised).not.toContain("FreshReads");
      if (listViolatedProperties(end).includes("FreshReads")) missedElsewhere += 1;
    }
    expect(wrong).toEqual([]);
    // A read may miss a write accepted in another region.
    expect(missedElsewhere).toBeGreaterThan(0);
  });

  const narrow = { cluster: { ...cluster, readQuorum: 1, writeQuorum: 1 }, leaderless: region };
  // Reading before writing compensates for clock skew only if all regions are read.
  const wrongClock = { cluster, leaderless: { ...region, askBeforeWriting: true }, wrongClock: seconds(2) };
  const unrepaired = {
    cluster: { regions: [{ name: "here", replicas: [1, 2, 3, 4, 5].map(replicaId) }] },
    leaderless: { quorumOf: "region", readRepair: "off", hintedHandoff: false, antiEntropy: false },
  } as const;

  // Each search starts just before a seed known to cause the violation.
  it.each<[VerdictName, string, number, Omit<LeaderlessRunOptions, "seed">]>([
    ["FreshReadsInRegion", "quorums that do not overlap", 1, narrow],
    ["FreshReadsInRegion", "a wrong clock", 34, wrongClock],
    ["ReadYourWritesInRegion", "a wrong clock", 190, wrongClock],
    ["AcknowledgedWritesKept", "a wrong clock", 1, wrongClock],
    ["MonotonicReadsInRegion", "reads that repair nothing", 276, unrepaired],
  ])("break %s with %s", (name, _, from, parts) => {
    expect(findViolatingSeed(name, from, parts)).toBeDefined();
  });

  it("leave a write unknown with fewer than W local replicas up, but still replicate it", () => {
    const config = leaderlessTestConfig({ seed: 3, cluster, leaderless: region });
    const rates = { writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 };
    const run = new InlineRun({ ...config, workload: { ...config.workload, ...rates } }, CONTENDED_DATASET);
    const { payload, embedding: values } = assertDefined(CONTENDED_DATASET.items[9]?.drafts[0], "a draft");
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

  it("act as global quorums if there are no regions", () => {
    const leaderless = { ...DEFAULT_LEADERLESS, quorumOf: "region" } as const;
    const cluster = { ...DEFAULT_CLUSTER, mode: "leaderless", regions: [], leaderless } as const;
    expect(
      whyNotGuaranteedLeaderless("FreshReads", cluster, { storage: "", clocks: "", absence: "", blindness: "" }),
    ).toBe("");
  });

  it("do not guarantee fresh reads until earlier writes have reached all replicas", () => {
    const { run, monitor } = runLeaderlessWithFaults({ seed: 1, cluster, leaderless: { readRepair: "blocking" } });
    const why = () => {
      const judged = monitor.listVerdicts(run.state).find(({ name }) => name === "FreshReadsInRegion");
      return judged?.withdrawnBy;
    };
    expect(why()).toBeUndefined();
    run.command({
      kind: "setLeaderless",
      settings: { ...leaderlessConfigOf(run.state.config.cluster), quorumOf: "region" },
    });
    expect(why()).toBe("earlier writes may be missing from the replicas that now form a quorum");
    run.runFor(seconds(2));
    expect(why()).toBe("");
  });
});
