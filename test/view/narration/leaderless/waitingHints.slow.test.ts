import { describe, expect, it } from "vitest";
import { clientId, replicaId } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import { configOfSetup } from "../../../../src/drill/clusterSetup.ts";
import type { ClusterSetup } from "../../../../src/drill/drillTypes.ts";
import { NarratedRun } from "../../../support/narratedRun.ts";

/** The stories while the first node is down, just after its return, and after two rounds of hints. */
function tellCrash(layout: ClusterSetup["shards"], leaderless: object = {}): readonly string[] {
  const cluster = { preset: "cassandra", leaderless } as const;
  const { shards, ...config } = configOfSetup({ cluster, shards: layout, workload: { writesPerSecond: 6 } });
  const narrated = new NarratedRun(config, shards);
  const tell = (wait: number): string => {
    const { headline, reason } = narrated.storyAfter(seconds(wait));
    return `${headline} ${reason}`;
  };
  tell(1);
  narrated.give({ kind: "crash", replicaId: replicaId(1) });
  const whileDown = tell(5);
  narrated.give({ kind: "restart", replicaId: replicaId(1) });
  return [whileDown, tell(1), tell(25)];
}

describe.each([undefined, { count: 4, machines: 4 }])("Cassandra's story with the shards %j", (shards) => {
  it("says that a returned node lacks writes until its hints arrive", () => {
    const [, returned, later] = tellCrash(shards);
    expect(returned).toMatch(/missing some writes\. Each replica sends its hints only every 10 s/);
    expect(later).not.toContain("missing");
  });

  it.each([{}, { repairDelay: "30s" }])("does not wait for hints that nobody holds, with %j", (options) => {
    expect(tellCrash(shards, { ...options, hintedHandoff: false }).join()).not.toContain("sends its hints");
  });
});

it("promises no hints to a replica that has lost its disk", () => {
  const cluster = { mode: "leaderless", leaderless: { antiEntropy: false } } as const;
  const narrated = new NarratedRun(configOfSetup({ cluster, workload: { writesPerSecond: 6 } }));
  narrated.storyAfter(seconds(2));
  narrated.give({ kind: "wipe", replicaId: replicaId(2) });
  const story = {
    headline: "r2 is missing some writes.",
    reason: "No hint is waiting. A stale item is repaired when a client reads it (read repair).",
  };
  expect(narrated.storyAfter(seconds(5))).toMatchObject(story);
  narrated.give({ kind: "cut", from: clientId(1), to: replicaId(3) });
  expect(narrated.storyAfter(seconds(3))).toMatchObject(story);
  expect(narrated.store.getState().disconnectedLinks).not.toEqual([]);
  narrated.give({ kind: "cut", from: replicaId(2), to: replicaId(3) });
  expect(narrated.storyAfter(seconds(0.05))).toMatchObject(story);
});

it.each([2, 5])("promises hints only for new writes if r2 has lost its disk and r%i is paused", (paused) => {
  const leaderless = { antiEntropy: false, rotatingClients: true };
  const cluster = { mode: "leaderless", replicas: 5, writeQuorum: 3, leaderless } as const;
  const narrated = new NarratedRun(configOfSetup({ cluster, workload: { writesPerSecond: 6 } }));
  narrated.storyAfter(seconds(2));
  narrated.give({ kind: "wipe", replicaId: replicaId(2) });
  narrated.storyAfter(seconds(5));
  narrated.give({ kind: "pause", replicaId: replicaId(paused) });
  expect(narrated.storyAfter(seconds(0.05)).reason).toMatch(/^Other replicas keep new writes/);
});

it("says that a client moves to another replica only if clients do not rotate", () => {
  expect(tellCrash(undefined)[0]).toContain("hinted handoff");
  expect(tellCrash(undefined, { rotatingClients: false })[0]).toContain("another replica");
});

it.each([
  [true, "Clients rotate over the replicas"],
  [false, "client may wait longer"],
])("names who waits for a slow replica if rotatingClients is %j", (rotatingClients, words) => {
  const narrated = new NarratedRun(
    configOfSetup({ cluster: { preset: "cassandra", leaderless: { rotatingClients } } }),
  );
  narrated.storyAfter(seconds(1));
  narrated.give({ kind: "slow", replicaId: replicaId(1), factor: 10 });
  expect(narrated.storyAfter(seconds(2)).reason).toContain(words);
});
