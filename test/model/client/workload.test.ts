// The seeded stream of operations that clients send.
import { describe, expect, it } from "vitest";
import { millis, NEVER, seconds } from "../../../src/base/units.ts";
import {
  createWorkload,
  nextOperationAt,
  setRates,
  takeNextOperation,
  type Workload,
} from "../../../src/model/client/workload.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import type { ReplicationMode, WorkloadConfig } from "../../../src/model/protocol/config/config.ts";
import { DEFAULT_WORKLOAD, defaultRun } from "../../../src/model/protocol/config/defaults.ts";
import { createEmbedding } from "../../../src/model/vector/embedding.ts";
import { clientFiguresOf } from "../../support/requestCounts.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";
import { withMonitor } from "../../support/withMonitor.ts";

const catalogue = tinyDataset.items.map(({ id, drafts }) => ({
  id,
  drafts: drafts.map(({ payload, embedding }) => ({ payload, embedding: createEmbedding(embedding) })),
}));

function config(parts: Partial<WorkloadConfig> = {}): WorkloadConfig {
  return { ...DEFAULT_WORKLOAD, searchesPerSecond: 0, ...parts };
}

function workload(parts: Partial<WorkloadConfig> = {}, seed = 1): Workload {
  return createWorkload(seed, config(parts), [{ items: catalogue, initialCount: tinyDataset.initialCount }]);
}

function take(from: Workload, count: number, parts: Partial<WorkloadConfig> = {}) {
  return Array.from({ length: count }, () => takeNextOperation(from, config(parts)));
}

describe("the workload", () => {
  it("is evenly spaced and assigned to clients round-robin", () => {
    const asks = take(workload(), 6);
    expect(asks.map(({ at }) => at)).toEqual([200, 400, 600, 800, 1_000, 1_200].map(millis));
    expect(asks.map(({ client }) => client)).toEqual([101, 102, 103, 101, 102, 103]);
  });

  it("rotates each operation type separately, so every client sends all types", () => {
    const rates = { writesPerSecond: 10, readsPerSecond: 10, searchesPerSecond: 10 };
    const who = (parts: Partial<WorkloadConfig>) => {
      const asks = take(workload(parts), 9, parts);
      const kindOf = ({ request }: (typeof asks)[number]) =>
        request.kind === "write" ? "write" : request.question.kind;
      return asks.map((one) => `${kindOf(one)} ${one.client}`);
    };
    expect(who({ ...rates, dealing: "each" })).toEqual(
      [101, 102, 103].flatMap((client) => [`write ${client}`, `get ${client}`, `search ${client}`]),
    );
    const inOneTurn = ["write 101", "get 102", "search 103"];
    expect(who({ ...rates, dealing: "together" })).toEqual([...inOneTurn, ...inOneTurn, ...inOneTurn]);
  });

  it("does not drift over an hour at an odd rate", () => {
    const asks = take(workload({ writesPerSecond: 7 }), 7 * 3_600, { writesPerSecond: 7 });
    expect(asks[asks.length - 1]?.at).toBe(seconds(3_600));
  });

  it("is determined by the seed", () => {
    expect(take(workload(), 50)).toEqual(take(workload(), 50));
    expect(take(workload(), 50)).not.toEqual(take(workload({}, 2), 50));
  });

  it("deletes only what it has inserted, and inserts only what is not there", () => {
    const there = new Set(catalogue.slice(0, tinyDataset.initialCount).map(({ id }) => id));
    const kinds = new Map<string, number>();
    for (const { request } of take(workload(), 2_000)) {
      if (request.kind !== "write") throw new Error("only writes were asked for");
      const { kind, id } = request.operation;
      const what = kind === "delete" ? "delete" : there.has(id) ? "update" : "insert";
      if (kind === "delete") expect(there.delete(id)).toBe(true);
      else there.add(id);
      kinds.set(what, (kinds.get(what) ?? 0) + 1);
    }
    expect((kinds.get("update") ?? 0) / 2_000).toBeGreaterThan(0.5);
    expect(kinds.get("insert")).toBeGreaterThan(200);
    expect(kinds.get("delete")).toBeGreaterThan(200);
  });

  it("reschedules only the operation types whose rate changed", () => {
    const changed = workload({ searchesPerSecond: 2 });
    setRates(changed, config({ writesPerSecond: 10, searchesPerSecond: 2 }), millis(150));
    expect(take(changed, 3, { writesPerSecond: 10, searchesPerSecond: 2 }).map(({ at }) => at)).toEqual(
      [250, 350, 450].map(millis),
    );
    setRates(changed, config({ writesPerSecond: 0 }), millis(460));
    expect(nextOperationAt(changed)).toBe(NEVER);
  });

  it("is the same in every replication mode", () => {
    const asked = (mode: ReplicationMode) => {
      const base = defaultRun(4);
      const run = withMonitor(new InlineRun({ ...base, cluster: { ...base.cluster, mode } }, tinyDataset));
      run.runUntil(seconds(5));
      return { attempted: clientFiguresOf(run.state).writes.requests, rng: run.state.workload.rng };
    };
    expect(asked("asynchronous")).toEqual(asked("synchronous"));
    expect(asked("quorum").attempted).toBe(24);
  });
});
