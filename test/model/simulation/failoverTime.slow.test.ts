// After a leader crash, clients wait only for the election and one write.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { type ReplicaId, replicaId } from "../../../src/base/ids.ts";
import { type Micros, micros, millis, seconds, timeBetween, toMillis } from "../../../src/base/units.ts";
import { checkScenario, compileScenario } from "../../../src/data/scenarios/scenario.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { liveLeader } from "../../../src/model/cluster/world.ts";
import { combineObservers } from "../../../src/model/observers/combineObservers.ts";
import type { ClusterEvent } from "../../../src/model/protocol/events/events.ts";
import { caseCount } from "../../support/cases.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const ALL_SEEDS = Array.from({ length: 60 }, (_, slot) => slot + 1);
const SEEDS = ALL_SEEDS.slice(0, caseCount(60, 5));

/** Virtual milliseconds from the leader's death. */
interface Outage {
  readonly newLeader: number;
  readonly firstWrite: number;
}

function runOf(parts: object, seed: number): InlineRun {
  const checked = checkScenario({ format: "replicascope-scenario", version: 1, seed, ...parts });
  const made = checked.ok ? compileScenario(checked.value) : checked;
  if (!made.ok) throw new Error(made.problem);
  return new InlineRun(made.value.config, tinyDataset);
}

/** Crashes the leader at a seeded time. If `struck` is given, asserts that it is the leader. */
function outageOf(parts: object, seed: number, silent = false, struck?: ReplicaId): Outage {
  const run = runOf(parts, seed);
  run.runUntil(micros(seconds(4) + seed * 7_919));
  const { id } = assertDefined(liveLeader(run.state), "a leader");
  expect(struck ?? id).toBe(id);
  const died = run.state.now;
  run.command(silent ? { kind: "crash", replicaId: id } : { kind: "crash", replicaId: id, silent });
  let newLeader: Micros | undefined;
  let firstWrite: Micros | undefined;
  const fact = ({ at, fact: { kind } }: ClusterEvent) => {
    if (kind === "becameLeader") newLeader = at;
    else if (kind === "writeAcknowledged" && newLeader !== undefined) firstWrite ??= at;
  };
  run.state.observer = combineObservers([{ fact }]);
  while (firstWrite === undefined && timeBetween(died, run.state.now) < seconds(20)) run.step();
  return {
    newLeader: toMillis(timeBetween(died, assertDefined(newLeader, "a new leader"))),
    firstWrite: toMillis(timeBetween(died, assertDefined(firstWrite, "a first write"))),
  };
}

function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  return assertDefined(sorted[Math.floor(sorted.length / 2)], "a median");
}

const colours = { dataset: "colours", writesPerSecond: 30 };

describe("after the death of a leader", () => {
  it.each([["refuses", false] as const, ["is silent", true] as const])(
    "whose machine %s, the first write comes at most 100 ms after the new leader",
    (_, silent) => {
      const waits = SEEDS.map((seed) => outageOf({ workload: colours }, seed, silent));
      expect(Math.max(...waits.map(({ newLeader, firstWrite }) => firstWrite - newLeader))).toBeLessThanOrEqual(100);
    },
  );

  // 345 kills of a leader of three members of etcd: test/real/results/etcd.md.
  it("the time to the first write is within 5% of etcd's with the same timings", () => {
    const beside = ["c1", "c2", "c3"].flatMap((client) =>
      ["r1", "r2", "r3"].map((to) => ({ from: client, to, both: true, latency: { constant: "100us" } })),
    );
    const etcd = {
      cluster: {
        heartbeatInterval: "100ms",
        electionTimeout: ["900ms", "1900ms"],
        rules: { preVote: true, checkQuorum: true },
      },
      network: { latency: { uniform: ["25ms", "50ms"] }, links: beside },
      workload: { ...colours, clientTimeout: "7s" },
    };
    const firstWrite = median(ALL_SEEDS.map((seed) => outageOf(etcd, seed).firstWrite));
    expect(firstWrite / 1_557).toBeGreaterThan(0.95);
    expect(firstWrite / 1_557).toBeLessThan(1.05);
  });

  it("recovery is equally fast for any leader and client timeout", () => {
    const cluster = { replicas: 5 };
    const waits = [1, 2, 3, 4, 5].flatMap((leader) =>
      ["2s", "7s"].map((clientTimeout) => {
        const parts = { cluster: { ...cluster, leader: `r${leader}` }, workload: { ...colours, clientTimeout } };
        const { newLeader, firstWrite } = outageOf(parts, 1, true, replicaId(leader));
        return firstWrite - newLeader;
      }),
    );
    expect(Math.max(...waits)).toBeLessThanOrEqual(100);
  });
});

it("nine replicas cut into 5, 2 and 2 write again as soon as the five have a leader", () => {
  const run = runOf({ cluster: { replicas: 9, leader: "r1" }, workload: colours }, 1);
  run.runUntil(seconds(3));
  const groups = [[1, 2].map(replicaId), [3, 4].map(replicaId)];
  run.command({ kind: "partition", groups });
  const leads: Micros[] = [];
  const written: Micros[] = [];
  const fact = ({ at, fact: { kind } }: ClusterEvent) => {
    if (kind === "becameLeader") leads.push(at);
    else if (kind === "writeAcknowledged" && leads.length > 0) written.push(at);
  };
  run.state.observer = combineObservers([{ fact }]);
  run.runFor(seconds(3));
  const newLeader = assertDefined(leads[0], "a new leader");
  expect(timeBetween(newLeader, assertDefined(written[0], "a write"))).toBeLessThanOrEqual(millis(100));
});
