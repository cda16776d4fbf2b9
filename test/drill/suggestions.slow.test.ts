// The drill's suggestions: what they promise, what they refuse to call a gain, and their prices.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { buildDrillClusters } from "../../src/cli/drill/drillColumns.ts";
import { readDrillOptions } from "../../src/cli/drill/drillOptions.ts";
import { applySweptSettings, expandCombinations } from "../../src/cli/experiments/parameterSweep.ts";
import { PRESETS } from "../../src/data/databases/presets.ts";
import { withWorkloadSection } from "../../src/data/scenarios/config/defaults.ts";
import { configOfSetup, scenarioOfSetup, setupOfScenario } from "../../src/drill/clusterSetup.ts";
import { planColumn } from "../../src/drill/drillPlan.ts";
import type { ClusterSetup } from "../../src/drill/drillTypes.ts";
import { runColumn } from "../../src/drill/runDrill.ts";
import { runStallTrial } from "../../src/drill/stallTrial.ts";
import { findResult, isBadCell } from "../../src/drill/suggestions/compareCells.ts";
import { findSuggestions, tryChange } from "../../src/drill/suggestions/findSuggestions.ts";
import { listChanges } from "../../src/drill/suggestions/listChanges.ts";
import { listGains } from "../../src/drill/suggestions/rankSuggestions.ts";
import {
  describeGain,
  describeNoSuggestion,
  describePrice,
  listSetArguments,
} from "../../src/drill/suggestions/suggestionText.ts";
import type { SuggestionSearch } from "../../src/drill/suggestions/suggestionTypes.ts";
import { caseCount, isLongSuite } from "../support/cases.ts";
import { createReversingRunner, drillSetup, inlineRunner } from "../support/drills.ts";
import { createRandomSetup } from "../support/randomClusters.ts";
import { createPicker } from "../support/seededPicker.ts";
import { suggest } from "../support/suggestions.ts";

const plan = (setup: ClusterSetup) => planColumn({ name: "Ours", setup });

describe("a suggestion for a random cluster", () => {
  it.each(Array.from({ length: caseCount(60, 1) }, (_, at) => at + 1))(
    "gives the promised figures when its arguments are drilled on their own, with seed %i",
    async (seed) => {
      const setup = createRandomSetup(seed);
      const column = await runColumn(plan(setup), 1, inlineRunner);
      const failure = createPicker(seed)(...column.cells.map(({ id }) => id).filter((id) => isBadCell(column, id)));
      const { suggestions, tried } = await findSuggestions(column, failure, 1, inlineRunner);
      expect(tried.length).toBeGreaterThan(0);
      expect(suggestions.length).toBeLessThanOrEqual(3);
      expect(suggestions.length > 0).toBe(tried.some(({ verdict }) => verdict === "helps"));
      for (const suggestion of suggestions) {
        const set = listSetArguments(suggestion.change);
        const file = scenarioOfSetup(setup);
        const [settings = []] = expandCombinations(set, 1);
        const changed = applySweptSettings(
          set.join().includes("workload.") ? withWorkloadSection(file) : file,
          settings,
        );
        if (!changed.ok) throw new Error(changed.problem);
        const { columns } = await drillSetup(setupOfScenario(changed.value));
        expect(columns[0]?.cells, set.join(" ")).toEqual(suggestion.ownColumn.cells);
        expect(describeGain(suggestion, failure).length).toBeGreaterThan(0);
        expect(describePrice(suggestion)?.length).toBeGreaterThan(0);
      }
    },
  );
});

describe("the changes that are tried", () => {
  it.each([
    ...PRESETS.map(({ name }) => [name]),
    ...PRESETS.slice(0, caseCount(PRESETS.length, 1)).map(({ name }) => [
      name,
      "shards.count=2",
      "shards.machines=3",
      "shards.zones=2",
    ]),
    ["opensearch", "number_of_replicas=1"],
    ["cassandra", "replication_factor={'east': 2, 'west': 2}"],
    ["mongodb", "cluster.writeQuorum=1"],
    ["patroni", "cluster.controller.failoverAfter=40s"],
    ["patroni", "cluster.replicas=49"],
    ["redis-sentinel", "client=sticky"],
  ])("give the same cluster on the command line for %s %s", (preset = "", ...sets) => {
    const build = (all: readonly string[]) => {
      const flags = all.flatMap((one) => ["--set", one]);
      return assertDefined(buildDrillClusters(readDrillOptions(["--preset", preset, ...flags]))[0], "a cluster").setup;
    };
    const changes = listChanges(plan(build(sets)));
    expect(changes.length).toBeGreaterThanOrEqual(3);
    expect(new Set(changes.map(({ title }) => title)).size).toBe(changes.length);
    for (const change of changes) {
      const own = listSetArguments(change);
      const kept = sets.filter(
        (one) => ![...own, ...change.replaces].some((other) => other.split("=")[0] === one.split("=")[0]),
      );
      expect(configOfSetup(build([...kept, ...own])), own.join(" ")).toEqual(configOfSetup(change.plan.setup));
    }
  });

  it("keep the user's settings and the name of the database", () => {
    const regions = ["east", "west"].map((name, at) => ({ name, replicas: [`r${at + 1}`] }));
    const settings = { ttl: 40, failsafe_mode: true };
    const changes = listChanges(
      plan({ cluster: { preset: "patroni", settings, regions, controller: { region: "east" } } }),
    );
    expect(changes.map(({ title }) => title)).toEqual(
      expect.arrayContaining(["Add a replica", "Add a zone", "Run the controller (etcd) on separate machines"]),
    );
    for (const { title, plan: changed } of changes.filter((change) => !/ttl|failsafe/.test(change.title)))
      expect(changed.setup.cluster, title).toMatchObject({ preset: "patroni", settings });
  });

  it("never move Qdrant's consensus off its nodes", () => {
    const titles = listChanges(plan({ cluster: { preset: "qdrant" } })).map(({ title }) => title);
    expect(titles.join()).not.toContain("separate machines");
  });
});

describe("the gain and the price", () => {
  it("of Patroni's settings come from runs", async () => {
    const { texts } = await suggest({ cluster: { preset: "patroni" } }, "leader-isolated");
    expect(texts.slice(0, 2).map(({ set }) => set)).toEqual([
      "synchronous_mode=true",
      "ttl=20 loop_wait=5 retry_timeout=5",
    ]);
    expect(texts[0]?.gain).toMatch(/^No writes are lost\. Writes still stop for \d+ s\.$/);
    expect(texts[0]?.price).toMatch(
      /^Writes take (49|50)\.\d ms instead of 2[45]\.\d ms\..* if a follower freezes\. .*until the repair/,
    );
    expect(texts[1]?.price).toBe(
      "A stall of the leader can cause a failover after 15 s instead of 20 s. A stall of the controller can stop writes after 5 s instead of 10 s.",
    );
  });

  it.runIf(isLongSuite)("do not count a shorter fault as a gain", async () => {
    const redis = (wait: number): ClusterSetup => ({
      cluster: { preset: "redis-sentinel", settings: { "down-after-milliseconds": wait } },
    });
    const lost = async (wait: number) =>
      findResult(await runColumn(plan(redis(wait)), 1, inlineRunner), "leader-isolated")?.lostWrites.max ?? 0;
    // The shorter timeout's own drill isolates the leader for half as long.
    expect(await lost(3_000)).toBeLessThan(0.8 * (await lost(9_000)));
    const { search } = await suggest(redis(9_000), "leader-isolated");
    expect(search.tried).toContainEqual({ title: "Lower down-after-milliseconds to 3000", verdict: "noGain" });
  });

  it.runIf(isLongSuite)("lead two Patroni machines with etcd to a setup that survives a dead machine", async () => {
    const two: ClusterSetup = { cluster: { preset: "patroni", controller: { members: "shared" } } };
    const first = await suggest(two, "disk-loss");
    // A third machine alone makes a failover possible, and with it a loss in an isolation, so it ranks last.
    expect(first.texts).toMatchObject([
      { set: "cluster.replicas=3 synchronous_mode=true" },
      { set: "target_session_attrs=any" },
      { set: "cluster.replicas=3", price: expect.stringMatching(/one more machine.*lost if the leader is isolated/) },
    ]);
    const second = await suggest(
      assertDefined(first.search.suggestions[2], "a suggestion").change.plan.setup,
      "disk-loss",
    );
    expect(second.texts).toContainEqual(
      expect.objectContaining({ set: "synchronous_mode=true", gain: expect.stringContaining("can no longer lose") }),
    );
  });

  it("keep the doubts: a result without a guarantee, a harm in the same failure, and a loss on real servers", async () => {
    const { texts } = await suggest({ cluster: { preset: "patroni" } }, "follower-then-leader");
    const gainOf = (set: string) => texts.find((one) => one.set === set)?.gain;
    expect(gainOf("cluster.replicas=3")).toMatch(/^No writes are lost in these runs, but that is not guaranteed\./);
    expect(gainOf("maximum_lag_on_failover=65536")).toMatch(
      /^Lost writes fall .* However, writes stop until the repair and searches fail until the repair\.$/,
    );
    const frozen = await suggest({ cluster: { preset: "patroni" } }, "leader-pause");
    expect(frozen.texts.find(({ set }) => set === "synchronous_mode=true")?.gain).toContain(
      "Real servers may still lose",
    );
  });

  it("do not count an earlier fault as a gain", async () => {
    const column = plan({ cluster: { preset: "patroni", replicas: 1 } });
    const change = assertDefined(
      listChanges(column).find(({ title }) => title === "Lower loop_wait to 5"),
      "the change",
    );
    expect(listGains(await tryChange(column, change, "disk-loss", 1, inlineRunner), "disk-loss")).toEqual([]);
  });

  it("never say that a change is free", async () => {
    const { texts } = await suggest({ cluster: { preset: "patroni" } }, "controller-down");
    expect(texts).toEqual([
      {
        set: "failsafe_mode=true",
        gain: "Writes do not stop. No search fails.",
        price: expect.stringContaining("does not make the change free"),
      },
      {
        set: "target_session_attrs=any",
        gain: "No search fails. The write outage is unchanged.",
        price: expect.stringContaining("stale answers"),
      },
    ]);
  });

  it("are absent if nothing helps", async () => {
    const { search } = await suggest({ cluster: { preset: "patroni" } }, "rolling-restart");
    expect(search.suggestions).toEqual([]);
    expect(describeNoSuggestion(search)).toMatch(/^No change helped: \d+ changes were tried/);
  });
});

it("reports provisional suggestions first, and ends alike in any order of results", async () => {
  const column = plan({ cluster: { mode: "async" } });
  const progress: SuggestionSearch[] = [];
  const seeds = caseCount(2, 1);
  const reversed = await findSuggestions(column, "leader-isolated", seeds, createReversingRunner(4), (one) =>
    progress.push(one),
  );
  expect(reversed).toEqual(await findSuggestions(column, "leader-isolated", seeds, inlineRunner));
  const first = progress.find(({ suggestions }) => suggestions.length > 0)?.suggestions[0];
  expect(describePrice(assertDefined(first, "a provisional suggestion"))).toBeUndefined();
  expect(reversed.suggestions.map(describePrice)).not.toContain(undefined);
});

it.each<[ClusterSetup["cluster"], "leader" | "controller", number | null]>([
  [{ preset: "opensearch" }, "leader", 32],
  [{ preset: "mongodb", settings: { electionTimeoutMillis: 5_000 } }, "leader", 5],
  [{ preset: "patroni" }, "controller", 10],
  [{ preset: "patroni", settings: { failsafe_mode: true } }, "controller", null],
  [{ preset: "etcd", replicas: 1 }, "leader", null],
])("finds the shortest harmful stall of %j's %s", (cluster, target, seconds) => {
  expect(runStallTrial({ kind: "stall", setup: plan({ cluster }).testedSetup, target }).seconds).toBe(seconds);
});
