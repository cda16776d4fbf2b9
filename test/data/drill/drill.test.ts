import fc from "fast-check";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { seconds } from "../../../src/base/units.ts";
import { buildDrillReport } from "../../../src/cli/drill/drillReport.ts";
import { runScenario } from "../../../src/cli/headless.ts";
import { PRESETS } from "../../../src/data/databases/presets.ts";
import { summarizeDrill } from "../../../src/data/drill/drillHeadline.ts";
import { listCellTasks, planDrill } from "../../../src/data/drill/drillPlan.ts";
import { describeCell } from "../../../src/data/drill/drillText.ts";
import type { ClusterSetup, DrillTable, TrialTask } from "../../../src/data/drill/drillTypes.ts";
import { runFailureTrial } from "../../../src/data/drill/failureTrial.ts";
import { readFigures } from "../../../src/data/drill/judgeRequests.ts";
import { runDrill } from "../../../src/data/drill/runDrill.ts";
import { runTrial } from "../../../src/data/drill/runTrial.ts";
import { ScriptedRun } from "../../../src/data/drill/scriptedRun.ts";
import { checkScenario, compileScenario } from "../../../src/data/scenarios/scenario.ts";
import { createInThreadPool } from "../../../src/host/workerPool.ts";
import { caseCount, isLongSuite } from "../../support/cases.ts";
import {
  createReversingRunner,
  drillSetup,
  formatCell,
  inlineRunner,
  planSetups,
  resultOf,
} from "../../support/drills.ts";

/** Runs each cell's scenario as `sim` does, from its text. */
function expectReproducible(table: DrillTable) {
  const trials = table.columns.flatMap(({ cells }) =>
    cells.flatMap((cell) => ("result" in cell ? cell.result.worst : [])),
  );
  expect(trials.length).toBeGreaterThan(5);
  for (const { scenario, figures, isolatedClients, warning } of trials) {
    const checked = checkScenario(JSON.parse(JSON.stringify(scenario)));
    const compiled = checked.ok ? compileScenario(checked.value) : checked;
    if (!compiled.ok) throw new Error(compiled.problem);
    const { report, leftOut } = runScenario(compiled.value);
    const context = JSON.stringify(scenario);
    expect(readFigures(report, isolatedClients), context).toEqual(figures);
    if (warning === undefined) expect(leftOut, context).toEqual([]);
    if (isolatedClients.length === 0) expect(figures.writeOutageSeconds).toBe(report.clients.longestWriteOutageSeconds);
  }
}

const setups = fc
  .record({
    mode: fc.constantFrom("async", "quorum", "sync", "leaderless" as const),
    replicas: fc.integer({ min: 1, max: 4 }),
    controller: fc.constantFrom(undefined, {}, { detectsDisconnect: true }, { lease: "400ms" }),
    shards: fc.constantFrom(0, 0, 1, 3),
    spareMachines: fc.integer({ min: 0, max: 2 }),
    hasZones: fc.boolean(),
    isControllerInZone: fc.boolean(),
    clients: fc.integer({ min: 1, max: 4 }),
    healAfter: fc.constantFrom(undefined, "3s"),
  })
  .map(
    ({
      mode,
      replicas,
      controller,
      shards,
      spareMachines,
      hasZones,
      isControllerInZone,
      clients,
      healAfter,
    }): ClusterSetup => {
      const isZoned = hasZones && replicas > 1;
      const others = Array.from({ length: replicas - 1 }, (_, at) => `r${at + 2}`);
      const regions = [
        { name: "a", replicas: ["r1"] },
        { name: "b", replicas: others },
      ];
      return {
        cluster: {
          mode,
          replicas,
          ...(controller &&
            mode !== "leaderless" && {
              controller: { ...controller, ...(isZoned && isControllerInZone && { region: "a" }) },
            }),
          ...(isZoned && shards === 0 && { regions }),
        },
        ...(shards > 0 && {
          shards: {
            count: shards,
            machines: replicas + spareMachines,
            ...(healAfter && { healAfter }),
            ...(isZoned && { zones: 2 }),
          },
        }),
        workload: { clients },
      };
    },
  );

describe("a cell's scenario", () => {
  it("gives the cell's figures in sim, for any kind of cluster", async () => {
    await fc.assert(
      fc.asyncProperty(setups, async (setup) => expectReproducible(await drillSetup(setup))),
      { seed: 11, numRuns: caseCount(30, 1), endOnFailure: true },
    );
  });

  it("gives the cell's figures with shards, zones and a controller", async () => {
    const table = await drillSetup({
      cluster: { replicas: 2, mode: "sync", controller: {} },
      shards: { count: 3, machines: 4, zones: 2 },
    });
    expectReproducible(table);
    expect(resultOf(table, "follower-then-leader").partialSearches.max).toBeGreaterThan(0);
    expect(resultOf(table, "leader-isolated").partialSearches.max).toBe(0);
  });

  it.runIf(isLongSuite).each(["opensearch", "patroni", "redis-sentinel", "mongodb", "weaviate"] as const)(
    "gives the cell's figures for %s",
    async (preset) => expectReproducible(await drillSetup({ cluster: { preset } })),
  );
});

describe("a column", () => {
  const loaded = fc.tuple(setups, fc.constantFrom(1, 5, 20), fc.constantFrom("2s", "8s")).map(
    ([setup, writesPerSecond, clientTimeout]): ClusterSetup => ({
      ...setup,
      workload: { ...setup.workload, writesPerSecond, clientTimeout },
    }),
  );
  const clusters = fc.oneof(
    loaded,
    fc.constantFrom(...PRESETS.map(({ name }): ClusterSetup => ({ cluster: { preset: name } }))),
  );

  it("gets the same runs and the same report alone and beside others", async () => {
    const sample = resultOf(await drillSetup({}), "leader-crash").worst;
    // A trial depends only on its task, so equal tasks stand for equal results.
    const drill = async (all: readonly ClusterSetup[], at: number) => {
      const plan = planDrill(
        all.map((setup) => ({ name: "A", setup })),
        1,
      );
      const tasks: TrialTask[] = [];
      const run = async (task: TrialTask) => {
        // A task may place the controller's leader, but it keeps its column's other sections.
        if (task.setup.workload === plan.columns[at]?.tested.workload) tasks.push(task);
        return sample;
      };
      const table = await runDrill(plan, { run });
      expect(tasks.length).toBeGreaterThan(5);
      return { tasks, report: buildDrillReport({ table, searches: [], suggestions: [] }).clusters[at] };
    };
    await fc.assert(
      fc.asyncProperty(clusters, clusters, clusters, async (left, own, right) => {
        expect(await drill([left, own, right], 1)).toEqual(await drill([own], 0));
      }),
      { seed: 12, numRuns: caseCount(300, 10) },
    );
  });
});

describe("the drill", () => {
  it("shows what Patroni's clients experience", async () => {
    const table = await drillSetup({ cluster: { preset: "patroni" } }, 2);
    const isolated = resultOf(table, "leader-isolated");
    // The isolated client waits for the whole minute, and the cluster lacks a write quorum for only 10 s.
    expect(isolated.worst.isolatedClients).toEqual(["c1"]);
    expect(isolated.writeOutageSeconds.min).toBeGreaterThan(22);
    expect(isolated.writeOutageSeconds.max).toBeLessThan(33);
    expect(isolated.writeOutageSeconds.max - isolated.writeOutageSeconds.min).toBeGreaterThan(2);
    expect(isolated.lostWrites.min).toBeGreaterThan(0);
    expect(isolated.worst.figures.lostWrites).toBe(isolated.lostWrites.max);
    const [column] = table.columns;
    const texts = Object.fromEntries(column?.cells.map((cell) => [cell.id, formatCell(cell, column)]) ?? []);
    expect(texts).toMatchObject({
      none: expect.stringMatching(/^Writes take 2\d\.\d ms$/),
      "leader-crash": expect.stringMatching(
        /^2\d–3[0-2] s; Failure lasts 60 s; None lost here, but not guaranteed; \d\d–\d\d failed searches$/,
      ),
      "follower-pause": "No outage",
      "follower-then-leader": expect.stringMatching(
        /s; 100 lost; Down: follower 20 s, both 3 s, leader 60 s; A follower past the lag limit cannot take over; \d\d–\d\d failed searches$/,
      ),
      "controller-down": expect.stringMatching(/^Until it returns; Failure lasts 60 s; \d\d–\d\d failed searches$/),
      "zone-outage": "Does not apply: no zones",
      "rolling-restart": expect.stringMatching(/^2\.\d(–2\.\d)? s; Each restart takes 1 s$/),
    });
  });

  it("does not count the first election, and shows the worst zone", async () => {
    const regions = [
      { name: "small", replicas: ["r1"] },
      { name: "large", replicas: ["r2", "r3"] },
    ];
    const table = await drillSetup({ cluster: { regions } });
    expect(resultOf(table, "none")).toMatchObject({ hasOutage: false, recovery: "alone" });
    expect(resultOf(table, "leader-pause")).toMatchObject({ hasOutage: true, recovery: "alone" });
    expect(resultOf(table, "zone-outage")).toMatchObject({ recovery: "afterRepair", worst: { zone: "large" } });
  });

  it("does not mistake a client's retry of a dead replica for a stopped shard", async () => {
    const table = await drillSetup({ cluster: { preset: "cassandra" }, shards: { count: 3, machines: 4 } }, 2);
    for (const id of ["leader-pause", "leader-isolated", "disk-loss"] as const)
      expect(resultOf(table, id), id).toMatchObject({ hasOutage: true, recovery: "alone" });
  });

  it("says when lost writes were acknowledged only after their timeout", async () => {
    const table = await drillSetup({ cluster: { mode: "async", controller: { demoteAfter: "1s" } } });
    const [column] = table.columns;
    const cell = column?.cells.find(({ id }) => id === "leader-pause");
    expect(column && cell && formatCell(cell, column)).toMatch(
      / s; \d+ acknowledged late and lost; Failure lasts 10 s$/,
    );
  });

  it("extends a fault from which the cluster recovers slowly, instead of saying that it needs the repair", () => {
    const { longestFault: faultLength, columns } = planSetups([
      { cluster: { mode: "sync" }, shards: { count: 2, machines: 4, healAfter: "15s" } },
    ]);
    const setup = columns[0]?.tested ?? {};
    const trial = runFailureTrial({ kind: "failure", setup, failure: "leader-crash", seed: 1, faultLength });
    expect(trial).toMatchObject({ recovery: "alone", warning: expect.stringContaining("extended to 30 s") });
    expect(trial.figures.writeOutageSeconds).toBeCloseTo(15, 0);
  });

  it.each([
    ["no replica may lead", { mode: "sync", replicas: 2, controller: { uncleanElection: false } }, 1],
    ["a leader waits for its followers", { mode: "sync", replicas: 5 }, 2],
  ] as const)("repeats a run only if waiting can help: %s", (_, cluster, runs) => {
    const { columns } = planSetups([{ cluster, shards: { count: 2, machines: 5, healAfter: "15s" } }]);
    const [task] = columns.flatMap((one) => listCellTasks(one, { id: "follower-then-leader", status: "pending" }, 1));
    const settle = vi.spyOn(ScriptedRun.prototype, "settle");
    onTestFinished(() => settle.mockRestore());
    expect(task && runFailureTrial(task).recovery).toBe("afterRepair");
    expect(settle).toHaveBeenCalledTimes(runs);
  });

  it("says so if a cluster does not work even without a failure", async () => {
    const table = await drillSetup({
      cluster: { mode: "sync", controller: { lease: "400ms" } },
      network: { latency: { constant: "250ms" } },
    });
    expect(summarizeDrill(table).headline).toMatch(/: writes fail even when nothing is broken\.$/);
  });

  it("renames a region that is named like a replica, and never guarantees a write that one disk has", async () => {
    const regions = [{ name: "r1", replicas: ["r1", "r2"] }];
    const table = await drillSetup({ cluster: { mode: "leaderless", writeQuorum: 1, regions } });
    expect(resultOf(table, "zone-outage").worst.zone).toBe("region r1");
    const [column] = table.columns;
    const cell = column?.cells.find(({ id }) => id === "disk-loss");
    expect(column && cell && formatCell(cell, column)).toContain("None lost here, but not guaranteed");
  });

  it("says when writes do not resume even after the repair", async () => {
    const table = await drillSetup({ cluster: { replicas: 1, controller: { uncleanElection: false } } });
    const [column] = table.columns;
    const cell = column?.cells.find(({ id }) => id === "disk-loss");
    expect(resultOf(table, "leader-crash").recovery).toBe("afterRepair");
    expect(column && cell && describeCell(cell, column)).toMatchObject({
      main: "Writes do not resume",
      lost: expect.stringMatching(/lost$/),
    });
  });

  it("gives each column its own fault length, and enough writes for every shard", () => {
    const { longestFault, columns } = planSetups([
      {},
      { cluster: { preset: "patroni" }, shards: { count: 4 } },
      { workload: { writesPerSecond: 50, clients: 1 } },
    ]);
    expect(longestFault).toBe(seconds(60));
    expect(columns.map(({ faultLength }) => faultLength)).toEqual([10, 60, 10].map(seconds));
    expect(columns.map(({ tested }) => tested.workload)).toMatchObject([
      { writesPerSecond: 5, searchesPerSecond: 2 },
      { writesPerSecond: 12, searchesPerSecond: 2, maxInFlight: 30 },
      { writesPerSecond: 50, searchesPerSecond: 2, clients: 2 },
    ]);
  });

  it("says which rows do not apply, and that it does not use a vector file", () => {
    const { columns } = planSetups([{ cluster: { mode: "leaderless" }, workload: { dataset: { file: "mine.npy" } } }]);
    const [column] = columns;
    expect(column?.cells.filter(({ status }) => status === "notApplicable").map(({ id }) => id)).toEqual([
      "follower-pause",
      "controller-down",
      "zone-outage",
    ]);
    expect(column?.warnings).toEqual([expect.stringContaining("instead of your vectors")]);
    expect(column?.tested.workload).not.toHaveProperty("dataset");
  });

  it("fills every cell before it refines any, and does not depend on the order of replies", async () => {
    const plan = planSetups([{}, { cluster: { mode: "async" } }], 2);
    const tables: DrillTable[] = [];
    const final = await runDrill(plan, inlineRunner, (table) => tables.push(table));
    const halfway = tables[plan.totalRuns / 2 - 1]?.columns.flatMap(({ cells }) => cells.map(({ status }) => status));
    expect(new Set(halfway)).toEqual(new Set(["partial", "notApplicable"]));
    expect(final.finishedRuns).toBe(plan.totalRuns);
    expect(await runDrill(plan, createReversingRunner(5))).toEqual(final);
  });

  it("starts no further trial after one has failed", async () => {
    let started = 0;
    const runner = createInThreadPool((task: TrialTask) => {
      started += 1;
      if (started === 2) throw new Error("The worker is gone.");
      return runTrial(task);
    });
    await expect(runDrill(planSetups([{}]), runner)).rejects.toThrow("The worker is gone.");
    await new Promise((resolve) => setImmediate(resolve));
    expect(started).toBe(2);
  });
});
