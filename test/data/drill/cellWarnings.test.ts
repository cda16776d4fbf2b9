// Warnings about real servers: which cells get them, and that every output shows them.
import { existsSync } from "node:fs";
import { expect, it } from "vitest";
import { buildDrillReport } from "../../../src/cli/drill/drillReport.ts";
import { formatDrillSummary } from "../../../src/cli/drill/drillSummary.ts";
import { DATABASES } from "../../../src/data/databases/databases.ts";
import { formatDrillMarkdown } from "../../../src/data/drill/drillMarkdown.ts";
import { planColumn } from "../../../src/data/drill/drillPlan.ts";
import type { ClusterSetup } from "../../../src/data/drill/drillTypes.ts";
import type { FailureId } from "../../../src/data/drill/failures.ts";
import { findSuggestions } from "../../../src/data/drill/suggestions/findSuggestions.ts";
import { describePrice } from "../../../src/data/drill/suggestions/suggestionText.ts";
import { listCellWarnings } from "../../../src/data/drill/warnedResults.ts";
import { drillSetup, inlineRunner } from "../../support/drills.ts";

type Cluster = NonNullable<ClusterSetup["cluster"]>;

const STRICT = { synchronous_mode_strict: true };
const ZERO_LAG: Cluster = { preset: "patroni-sync", replicas: 3, settings: { ...STRICT, maximum_lag_on_failover: 0 } };
const plan = (cluster: Cluster) => planColumn({ name: "Ours", setup: { cluster } });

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

it("shows a warning in the terminal, in Markdown and in JSON, and leaves the run finished", async () => {
  const table = await drillSetup({ cluster: ZERO_LAG });
  const outcome = { table, searches: [], suggestions: [] };
  for (const columns of [table.columns, [...table.columns, ...table.columns]])
    expect(formatDrillSummary({ ...outcome, table: { ...table, columns } })).toContain("Warning: A tiny");
  expect(formatDrillMarkdown(table)).toMatch(/\| The leader crashes \|.*Warning: A tiny/);
  expect(buildDrillReport(outcome).clusters[0]?.failures.find(({ id }) => id === "leader-crash")).toMatchObject({
    finished: true,
    databaseWarnings: [{ error: "recovery", text: expect.stringContaining("maximum_lag_on_failover") }],
  });
});

it("adds only the new warnings to a suggestion's price", async () => {
  const { suggestions } = await findSuggestions(plan({ preset: "patroni" }), "leader-isolated", 1, inlineRunner);
  const prices = suggestions.flatMap((one) => describePrice(one) ?? []);
  expect(prices.filter((price) => price.includes("use up max_connections"))).toHaveLength(1);
  expect(prices.join()).not.toContain("3.0.2");
});
