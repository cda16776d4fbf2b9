// The online and offline linearizability checkers agree on simulated runs.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { addTime, seconds } from "../../../src/base/units.ts";
import { checkHistory, type HistoryVerdict } from "../../../src/model/checkers/offlineLinearizability.ts";
import { pairHistoryEvents } from "../../../src/model/checkers/operationHistory.ts";
import { caseCount } from "../../support/cases.ts";
import { chaosCommands } from "../../support/chaos.ts";
import { type CheckedRunOptions, runWithCheckers } from "../../support/checkedRuns.ts";
import type { HistoryCheckedRun } from "../../support/historyCheckedRun.ts";

const busy = { writesPerSecond: 30, readsPerSecond: 60 };

/** Random faults, then three seconds of recovery. */
function runWithFaults(seed: number, parts: Omit<CheckedRunOptions, "seed" | "replicas">): HistoryCheckedRun {
  const replicas = seed % 2 === 0 ? 3 : 5;
  const commands = chaosCommands(seed, { replicaCount: replicas, clients: 3, until: { faults: 22 } });
  const end = addTime(assertDefined(commands.at(-1), "the recovery").at, seconds(3));
  return runWithCheckers({ seed, replicas, workload: busy, ...parts }, commands, end);
}

function checkOffline({ history, initialIds }: HistoryCheckedRun): HistoryVerdict {
  const operations = pairHistoryEvents(history);
  if ("message" in operations) throw new Error(operations.message);
  expect(operations.length).toBeGreaterThan(20);
  return checkHistory(operations, { initially: (id) => (initialIds.has(id) ? "initial" : null) });
}

const seeds = Array.from({ length: caseCount(8, 2) }, (_, ordinal) => ordinal + 1);

/** The seeds in which each checker finds a violation. */
function broken(parts: Omit<CheckedRunOptions, "seed" | "replicas">) {
  const live: number[] = [];
  const search: number[] = [];
  for (const seed of seeds) {
    const run = runWithFaults(seed, parts);
    if (run.notLinearizable.length > 0) live.push(seed);
    if (checkOffline(run).linearizable !== true) search.push(seed);
  }
  return { live, search };
}

describe("linearizability under random faults, by both checkers", () => {
  it("holds for linearizable reads", () => {
    expect(broken({ cluster: { readPolicy: "linearizable" } })).toEqual({ live: [], search: [] });
  });

  it("holds for quorum reads of a majority", () => {
    expect(broken({ cluster: { readPolicy: "quorum" } })).toEqual({ live: [], search: [] });
  });

  it("breaks for reads from any replica, in the same runs", () => {
    const { live, search } = broken({ cluster: { readPolicy: "any" } });
    expect(live).toEqual(search);
    expect(live.length).toBeGreaterThan(seeds.length * 0.4);
  });

  it("breaks in asynchronous mode even at the leader, in the same runs", () => {
    const { live, search } = broken({ cluster: { mode: "asynchronous", readPolicy: "linearizable" } });
    expect(live).toEqual(search);
    expect(live.length).toBeGreaterThan(0);
  });

  it("is violated for some seed without read confirmation", () => {
    const unconfirmed = { cluster: { readPolicy: "linearizable" }, rules: { readConfirmation: false } } as const;
    const many = Array.from({ length: 40 }, (_, ordinal) => ordinal + 1);
    const found = many.find((seed) => runWithFaults(seed, unconfirmed).notLinearizable.length > 0);
    expect(found).toBeDefined();
    if (found === undefined) return;
    expect(checkOffline(runWithFaults(found, unconfirmed)).linearizable).toBe(false);
    expect(runWithFaults(found, { cluster: { readPolicy: "linearizable" } }).notLinearizable).toEqual([]);
  });
});
