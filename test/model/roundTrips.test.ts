// Round-trip times between replicas, the resulting write delays, and suggested timeouts.
import { describe, expect, it } from "vitest";
import { type ReplicaId, replicaId, replicaIds } from "../../src/base/ids.ts";
import { millis, toMillis } from "../../src/base/units.ts";
import type { ClusterConfig, LinkOverride, RunConfig } from "../../src/model/protocol/config/config.ts";
import { DEFAULT_CLUSTER, defaultRun } from "../../src/model/protocol/config/defaults.ts";
import { suggestTimings, timingWarnings } from "../../src/model/protocol/config/timeouts.ts";
import { DEFAULT_LEADERLESS } from "../../src/model/protocol/leaderless/leaderless.ts";
import { regionRoundTrips, replicationDelays, roundTrip } from "../../src/model/protocol/network/roundTrips.ts";
import { survivesRegionOutage } from "../../src/view/ui/shell/regions/regionTradeOffs.ts";

const usual = defaultRun(1);
const ids = replicaIds(5);
const [r1, r2, r3, r4, r5] = [1, 2, 3, 4, 5].map(replicaId) as [ReplicaId, ReplicaId, ReplicaId, ReplicaId, ReplicaId];

/** Five replicas in a line, with `step` milliseconds of one-way latency between neighbours. */
function inARow(step: number): RunConfig {
  const overrides = ids.flatMap((from) =>
    ids
      .filter((to) => to !== from)
      .map((to): LinkOverride => {
        const value = millis(step * Math.abs(from - to));
        return { from, to, quality: { ...usual.network.quality, latency: { kind: "constant", value } } };
      }),
  );
  return {
    ...usual,
    cluster: { ...usual.cluster, replicaCount: 5, writeQuorum: 3 },
    network: { ...usual.network, overrides },
  };
}

describe("distances", () => {
  it("are mean round-trip times", () => {
    expect(toMillis(roundTrip(usual.network, r1, r2))).toBe(25);
    expect(toMillis(roundTrip(inARow(7).network, r1, r4))).toBe(42);
  });

  it("between regions are those of most of their replicas", () => {
    const regions = [
      { name: "a", replicas: [r1] },
      { name: "b", replicas: [r2, r3, r4] },
    ];
    expect(regionRoundTrips(inARow(10).network, regions)).toEqual([{ between: [0, 1], roundTrip: millis(40) }]);
  });

  it.each([1, 3, 5])("make a write of r%i wait for the nearest copies first", (leader) => {
    const waits = replicationDelays(inARow(10), replicaId(leader)).map(toMillis);
    expect(waits).toEqual(ids.map((id) => 20 * Math.abs(id - leader)).sort((a, b) => a - b));
  });
});

function canWriteWithout(cluster: ClusterConfig, initialLeader: ReplicaId, replicas: readonly ReplicaId[]): boolean {
  return survivesRegionOutage({ ...usual, cluster: { ...cluster, initialLeader } }, { name: "Lost", replicas });
}

describe("a region outage", () => {
  const five = { ...DEFAULT_CLUSTER, replicaCount: 5, writeQuorum: 3 };

  it("blocks writes if fewer than W or fewer than a majority remain", () => {
    expect(canWriteWithout(five, r1, [r1, r2])).toBe(true);
    expect(canWriteWithout(five, r1, [r1, r2, r3])).toBe(false);
    expect(canWriteWithout({ ...five, writeQuorum: 4 }, r1, [r4, r5])).toBe(false);
    expect(canWriteWithout({ ...five, mode: "synchronous" }, r1, [r5])).toBe(false);
  });

  it("does not block an asynchronous leader in another region", () => {
    const alone = { ...five, mode: "asynchronous" } as const;
    expect(canWriteWithout(alone, r1, [r2, r3, r4, r5])).toBe(true);
    expect(canWriteWithout(alone, r1, [r1, r2, r3])).toBe(false);
    expect(canWriteWithout({ ...alone, rules: { ...alone.rules, checkQuorum: true } }, r1, [r2, r3, r4])).toBe(false);
  });
});

describe("a region outage in a leaderless cluster", () => {
  it("blocks writes if fewer than W replicas remain", () => {
    const peers = { ...DEFAULT_CLUSTER, replicaCount: 5, writeQuorum: 2, mode: "leaderless" } as const;
    expect(canWriteWithout(peers, r1, [r1, r2, r3])).toBe(true);
    expect(canWriteWithout(peers, r1, [r1, r2, r3, r4])).toBe(false);
  });

  it("blocks writes that read first if fewer than R replicas remain", () => {
    const leaderless = { ...DEFAULT_LEADERLESS, conflictRule: "siblings" } as const;
    const peers = { ...DEFAULT_CLUSTER, writeQuorum: 1, readQuorum: 2, mode: "leaderless", leaderless } as const;
    expect(canWriteWithout(peers, r1, [r1])).toBe(true);
    expect(canWriteWithout(peers, r1, [r1, r2])).toBe(false);
  });
});

describe("suggested timeouts", () => {
  it("equal the defaults for the default cluster", () => {
    const { electionTimeout, heartbeatInterval } = DEFAULT_CLUSTER;
    expect(suggestTimings(usual.network, 3)).toEqual({ electionTimeout, heartbeatInterval });
  });

  it.each([0.1, 5, 12, 30, 100, 400])("span ten times the longest latency with %f ms between neighbours", (step) => {
    const run = inARow(step);
    const timings = suggestTimings(run.network, 5);
    const { min, max } = timings.electionTimeout;
    const longest = millis(4 * step);
    expect(max - min).toBeGreaterThanOrEqual(10 * longest);
    expect(min).toBeGreaterThan(timings.heartbeatInterval + longest);
    expect(timingWarnings({ ...run, cluster: { ...run.cluster, ...timings } }).join()).not.toContain("election");
  });
});
