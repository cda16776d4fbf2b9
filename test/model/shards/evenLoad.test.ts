import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { seconds } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { configOfSetup } from "../../../src/drill/clusterSetup.ts";
import type { ClusterSetup } from "../../../src/drill/drillTypes.ts";
import { takeNextOperation } from "../../../src/model/client/workload.ts";
import { copyRun } from "../../../src/model/history/copyRun.ts";
import { MAX_SHARDS } from "../../../src/model/protocol/shards/shards.ts";
import { MIN_ITEMS_PER_SHARD } from "../../../src/model/shards/evenLoad.ts";
import { hasShards } from "../../../src/model/shards/lazyFactory.ts";
import { ShardedRun } from "../../../src/model/shards/shardedRun.ts";
import { shardsForRequest } from "../../../src/model/shards/shardSelection.ts";

const CLIENTS = 3;

function startRun(shards: ClusterSetup["shards"], dataset: "products" | "colours" = "products"): ShardedRun {
  const workload = { dataset, clients: CLIENTS, writesPerSecond: 100, searchesPerSecond: 2 };
  const config = configOfSetup({ shards: { evenLoad: true, ...shards }, workload });
  return new ShardedRun(assertDefined(hasShards(config) ? config : undefined, "shards"), datasetByName(dataset));
}

describe("shards.evenLoad", () => {
  it.each([
    [6, "hash", "products"],
    [MAX_SHARDS, "hash", "products"],
    [MAX_SHARDS, "nearness", "colours"],
    [30, "nearness", "products"],
  ] as const)(
    "gives each of %i shards by %s its own %s, and a write from every client in turn",
    (count, by, dataset) => {
      const { sharded } = startRun({ count, by }, dataset);
      const { workload, config } = sharded.state;
      const held = sharded.clusters.map(({ replicas }) => assertDefined(replicas[0], "a replica").disk.snapshot.items);
      expect(Math.min(...held.map((items) => items.length))).toBeGreaterThanOrEqual(MIN_ITEMS_PER_SHARD);
      expect(new Set(workload.catalogue.map(({ id }) => id)).size).toBe(workload.catalogue.length);
      for (let round = 0; round < 10; round += 1) {
        const pairs: string[] = [];
        while (pairs.length < CLIENTS * count) {
          const { client, request } = takeNextOperation(workload, config.workload);
          if (request.kind === "write") pairs.push(`${client} ${shardsForRequest(sharded, request)}`);
        }
        expect(new Set(pairs).size).toBe(CLIENTS * count);
      }
    },
  );

  it("continues from a checkpoint with the same history", () => {
    const run = startRun({ count: 30 });
    run.runUntil(seconds(0.5));
    const copy = copyRun(run, datasetByName("products"));
    for (const one of [run, copy]) one.runUntil(seconds(1));
    expect(copy.hash()).toBe(run.hash());
  });

  it("adds no items to a later run without the option", () => {
    startRun({ count: 30 });
    const { clusters } = startRun({ count: 30, evenLoad: false }).sharded;
    const items = clusters.flatMap(({ workload }) => workload.catalogue);
    expect(items).toHaveLength(datasetByName("products").items.length);
  });
});
