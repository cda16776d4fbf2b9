// Which replica of a shard a client queries when machines are healthy, dead or slow.
import { describe, expect, it } from "vitest";
import { homeReplicaOf, type ReplicaId, replicaId } from "../../../src/base/ids.ts";
import { millis, seconds, ZERO } from "../../../src/base/units.ts";
import { DEFAULT_CLUSTER } from "../../../src/model/protocol/config/defaults.ts";
import type { MachineId, MergedAnswer, Routing } from "../../../src/model/protocol/shards/shards.ts";
import { ShardedRun } from "../../../src/model/shards/shardedRun.ts";
import { caseCount } from "../../support/cases.ts";
import { shardedTestConfig } from "../../support/shardedClusters.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const SEEDS = [1, 2, 3].slice(0, caseCount(3, 1));
const DEAD = replicaId(4);

const workload = { clients: 6, arrivals: "poisson", writesPerSecond: 0, searchesPerSecond: 60, maxOpen: 400 } as const;
const busy = { ...DEFAULT_CLUSTER, scanTime: millis(40) };

interface Asked {
  /** The replica nearest to the client. */
  readonly home: ReplicaId;
  readonly shard: number;
  readonly copy: ReplicaId;
  readonly machine: MachineId;
}

/** The first replica queried for each shard request, after a five-second warm-up. */
function firstAsked(run: ShardedRun, until: number): readonly Asked[] {
  const answers: MergedAnswer[] = [];
  run.sharded.onAnswer = (answer) => answers.push(answer);
  run.runUntil(seconds(until));
  run.hash();
  return answers
    .filter(({ startedAt }) => startedAt >= seconds(5))
    .flatMap(({ client, parts }) =>
      parts.flatMap(({ shard, queriedReplicas: [first] }) => {
        const machine = first && run.sharded.state.table[shard]?.[first.replica - 1];
        return first === undefined || machine === undefined
          ? []
          : [{ home: homeReplicaOf(client, 3), shard, copy: first.replica, machine }];
      }),
    );
}

function shareOf(all: readonly Asked[], is: (asked: Asked) => boolean): number {
  return all.filter(is).length / all.length;
}

describe.each(SEEDS)("a client of a sharded cluster, seed %i", (seed) => {
  const storeOf = (routing: Routing, parts: object = {}) =>
    new ShardedRun(shardedTestConfig(seed, { routing }, { workload, ...parts }), tinyDataset);

  it.each(["nearest", "next"] as const)("queries the nearest replica of each shard with %s routing", (routing) => {
    const asked = firstAsked(storeOf(routing), 10);
    expect(asked.length).toBeGreaterThan(1_000);
    expect(asked.filter(({ home, copy }) => copy !== home)).toEqual([]);
  });

  it("queries all replicas equally with random routing", () => {
    const asked = firstAsked(storeOf("random"), 10);
    for (const copy of [1, 2, 3])
      expect(Math.abs(shareOf(asked, (one) => one.copy === copy) - 1 / 3)).toBeLessThan(0.06);
  });

  // Shard D is on m4, m5 and m6. Its replica on the dead m4 is the nearest for c1 and c4.
  const shares: readonly (readonly [Routing, number, number])[] = [
    ["nearest", 0.4, 0.6],
    ["next", 1, 1],
    ["random", 0.4, 0.6],
  ];
  it.each(shares.slice(0, caseCount(3, 2)))(
    "fails over to live replicas when the nearest is unresponsive: %s",
    (routing, least, most) => {
      const run = storeOf(routing);
      run.command({ kind: "crash", replicaId: DEAD });
      const asked = firstAsked(run, 20).filter(
        ({ home, shard, machine }) => home === 1 && shard === 3 && machine !== DEAD,
      );
      expect(asked.length).toBeGreaterThan(200);
      const share = shareOf(asked, ({ machine }) => machine === 5);
      expect(share).toBeGreaterThanOrEqual(least);
      expect(share).toBeLessThanOrEqual(most);
    },
  );

  it("retries an unresponsive replica with one query at a time", () => {
    const run = storeOf("nearest", { workload: { ...workload, askAgainAfter: ZERO } });
    run.command({ kind: "crash", replicaId: DEAD });
    const inVain = firstAsked(run, 40).filter(({ machine }) => machine === DEAD);
    // Three shards with two clients each; silent for 5, 10 and 20 s, after 2 s without an answer.
    expect(inVain.length).toBeLessThanOrEqual(6 * 3);
    expect(inVain.length).toBeGreaterThan(6);
  });

  it("queries a slow machine less with least-busy routing", () => {
    const shareOfSlow = (routing: Routing) => {
      // Without hedged reads and timeouts, no client avoids a machine, so only routing matters.
      const patient = { ...workload, askAgainAfter: ZERO, clientTimeout: seconds(60) };
      const run = storeOf(routing, { cluster: busy, workload: patient });
      run.command({ kind: "slow", replicaId: replicaId(2), factor: 2 });
      return shareOf(firstAsked(run, 15), ({ machine }) => machine === 2);
    };
    expect(shareOfSlow("random")).toBeGreaterThan(0.14);
    expect(shareOfSlow("leastBusy")).toBeLessThan(0.13);
  });

  it("avoids a machine that replies too late, even with random routing", () => {
    const run = storeOf("random", { cluster: busy, workload: { ...workload, askAgainAfter: ZERO } });
    run.command({ kind: "slow", replicaId: replicaId(2), factor: 3 });
    expect(shareOf(firstAsked(run, 15), ({ machine }) => machine === 2)).toBeLessThan(0.13);
  });
});
