// Which cells get warnings about real servers.
import { existsSync } from "node:fs";
import { expect, it } from "vitest";
import { DATABASES } from "../../src/data/databases/databases.ts";
import type { FailureId } from "../../src/data/databases/failures.ts";
import { planColumn } from "../../src/drill/drillPlan.ts";
import { listCellWarnings } from "../../src/drill/warnedResults.ts";
import { type Cluster, plan, STRICT, ZERO_LAG } from "./cellWarningsHelpers.ts";

function strictWithZone(...replicas: string[]): Cluster {
  return { preset: "patroni-sync", replicas: 3, settings: STRICT, regions: [{ name: "a", replicas }] };
}

it.each<[Cluster, FailureId, readonly string[]]>([
  [ZERO_LAG, "leader-crash", ["recovery"]],
  [ZERO_LAG, "controller-down", []],
  [{ preset: "patroni", controller: { maxFailoverLag: 0 } }, "leader-crash", ["recovery"]],
  [{ preset: "patroni" }, "leader-pause", ["loss"]],
  [{ preset: "patroni", replicas: 1 }, "leader-pause", []],
  [{ preset: "patroni-sync" }, "leader-crash", []],
  [{ preset: "patroni-sync" }, "follower-pause", ["searches"]],
  [{ preset: "patroni-sync", settings: STRICT }, "leader-pause", ["searches"]],
  [{ preset: "redis-sentinel" }, "leader-restart", []],
  [{ preset: "redis-sentinel", settings: { "min-replicas-to-write": 1 } }, "leader-restart", ["time"]],
  [{ preset: "redis-sentinel", settings: { appendonly: false } }, "leader-restart", ["loss"]],
  [strictWithZone("r1", "r2"), "zone-outage", ["searches"]],
  [strictWithZone("r1", "r2"), "leader-crash", []],
  [strictWithZone("r1"), "zone-outage", []],
  [{ preset: "qdrant", settings: { nodes: 2 } }, "rolling-restart", ["answers", "loss", "agreement"]],
  [{ preset: "qdrant", settings: { replication_factor: 3 } }, "rolling-restart", ["answers"]],
  [{ preset: "qdrant" }, "rolling-restart", ["answers", "loss"]],
  [{ preset: "qdrant", settings: { nodes: 2, replication_factor: 1 } }, "rolling-restart", []],
  [{ preset: "weaviate", settings: { factor: 2 } }, "rolling-restart", ["answers"]],
  [{ preset: "weaviate", settings: { consistency_level: "ALL" } }, "rolling-restart", ["answers"]],
  [{ preset: "weaviate", settings: { factor: 2, consistency_level: "ONE" } }, "rolling-restart", ["answers"]],
  [{ preset: "weaviate", settings: { factor: 2, consistency_level: "ONE", nodes: 3 } }, "rolling-restart", []],
  [{ preset: "weaviate", settings: { factor: 1 } }, "rolling-restart", []],
  [{ mode: "async" }, "leader-pause", []],
])("warns %j in %s of %j", (cluster, failure, errors) => {
  expect(listCellWarnings(plan(cluster), failure).map(({ error }) => error)).toEqual(errors);
});

it.each([
  [2, 1],
  [3, 0],
])("gives strict shards with three replicas in %i zones %i warnings of a zone outage", (zones, count) => {
  const cluster: Cluster = { preset: "patroni-sync", replicas: 3, settings: STRICT };
  const column = planColumn({ name: "Ours", setup: { cluster, shards: { count: 2, machines: 6, zones } } });
  expect(listCellWarnings(column, "zone-outage")).toHaveLength(count);
});

it("has a source for each warning", () => {
  const sources = DATABASES.flatMap(({ cellWarnings = [] }) => cellWarnings.map(({ source }) => source));
  expect(sources.filter((source) => !source.startsWith("https://") && !existsSync(source))).toEqual([]);
});
