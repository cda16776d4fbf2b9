// Bulk deletes, backups and restores: their figures, their refusals, and the checkers across a restore.
import { describe, expect, it } from "vitest";
import { seconds } from "../../src/base/units.ts";
import { runScenario, runScenarioOverChannels } from "../../src/cli/headless.ts";
import { readHistory } from "../../src/cli/histories/historyFile.ts";
import { HistoryRecorder } from "../../src/cli/historyRecorder.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { runToScenario } from "../../src/data/scenarios/exportScenario.ts";
import { checkHistory } from "../../src/model/checkers/offlineLinearizability.ts";
import { replay } from "../../src/model/history/replay.ts";
import { BackupRecorder } from "../../src/model/observers/backups/backupOverview.ts";
import { countCategoryAt } from "../../src/model/observers/backups/categoryCounts.ts";
import { monitorOf } from "../../src/model/observers/monitor.ts";
import { caseCount } from "../support/cases.ts";
import { compileInputs, compileRun } from "../support/compileInputs.ts";
import { randomRestoreScenario } from "../support/outageScenarios.ts";
import { openPausedSession } from "../support/runRoundTrip.ts";

const listSeeds = (length: number) => Array.from({ length }, (_, index) => index + 1);
const DELETE = { at: "26050ms", do: "deleteCategory", category: "Tents" };
const RESTORE = { at: "34050ms", do: "restoreBackup", to: "26050ms" };

/** Five writes a second and a backup every 10 s. The tents are deleted at 26 s. */
function badImport(
  actions: readonly object[],
  { seed = 1, keep = 3, until = "38s", readPolicy = "linearizable" } = {},
) {
  return {
    seed,
    cluster: { leader: "r1", readPolicy },
    workload: { writesPerSecond: 5, readsPerSecond: 20, searchesPerSecond: 2 },
    actions: [{ at: "10050ms", every: "10s", do: "backup", keep }, DELETE, ...actions],
    until,
  };
}

function run(options: object) {
  const lines: string[] = [];
  const result = runScenario(compileRun(options), [new HistoryRecorder((line) => lines.push(line)).observer]);
  const verdicts = Object.entries(result.report.verdicts);
  return {
    ...result,
    lines,
    tents: result.state.replicas.map((member) => countCategoryAt(member, "Tents")),
    anomalies: verdicts.flatMap(([name, { holds }]) => (holds ? [] : name)),
    violations: verdicts.filter(([, { brokenPromise }]) => brokenPromise),
  };
}

function checkExported(lines: readonly string[]) {
  const read = readHistory(lines.join("\n"));
  if (!read.ok) throw new Error(read.problem);
  return checkHistory(read.history.operations, read.history.initialState).linearizable;
}

describe("a bulk delete", () => {
  it.each(["async", "quorum", "sync", "leaderless"])(
    "reaches every replica in mode %s, and violates nothing",
    (mode) => {
      const options = {
        cluster: { mode },
        workload: { writesPerSecond: 30, maxOpen: 4 },
        actions: [{ ...DELETE, at: "1s" }],
        until: "15s",
      };
      expect(run(options)).toMatchObject({ tents: [0, 0, 0], anomalies: [] });
    },
  );

  it("leaves the workload running when every category is deleted", () => {
    const payloads = datasetByName("products").items.map(({ drafts }) => drafts[0]?.payload);
    const categories = new Set(payloads.map((payload) => (payload?.kind === "product" ? payload.category : "")));
    const actions = [...categories].map((category) => ({ ...DELETE, at: "1s", category }));
    expect(run({ workload: { writesPerSecond: 20 }, actions, until: "4s" }).report.writes.acknowledged).toBeGreaterThan(
      280,
    );
  });

  it("names the categories if its own is misspelled", () => {
    expect(run({ actions: [{ ...DELETE, at: "1s", category: "tents" }], until: "2s" }).actionWarnings.join()).toMatch(
      /"tents".*Tents/,
    );
  });
});

describe("a restore", () => {
  it.each(listSeeds(caseCount(5, 1)))(
    "brings back the data of the restore point and discards the writes since (seed %i)",
    (seed) => {
      for (const [replayLog, point, discarded] of [
        [false, "20050ms", 70],
        [true, "26050ms", 40],
      ] as const) {
        const actions = [{ ...RESTORE, replayLog }];
        const [before, restored] = [point, "34051ms"].map((until) => run(badImport(actions, { seed, until })));
        expect(restored?.report.replicas.r2?.digest).toBe(before?.report.replicas.r1?.digest);
        const { report, tents, anomalies, lines } = run(badImport(actions, { seed }));
        expect(Math.abs((report.backups?.discardedWrites ?? 0) - discarded)).toBeLessThanOrEqual(1);
        expect([report.writes.lost, report.reads.stale, anomalies, tents]).toEqual([0, 0, [], before?.tents]);
        expect(checkExported(lines)).toBe(true);
      }
    },
  );

  it("does not help on one follower, or from the newest backup", () => {
    const alone = run(badImport([{ ...RESTORE, only: "r3" }]));
    expect(alone.tents).toEqual([0, 0, 0]);
    expect(alone.report.verdicts.AcknowledgedWritesKept?.withdrawnBy).toBe("r3 alone was restored from a backup");
    expect(run(badImport([{ ...RESTORE, to: "34s" }])).tents).toEqual([0, 0, 0]);
  });

  it("of the whole cluster brings back the guarantees that restoring one follower withdrew", () => {
    const { report } = run(badImport([{ ...RESTORE, at: "32s", only: "r3" }, RESTORE]));
    expect(report.verdicts.AcknowledgedWritesKept).toMatchObject({ promised: true, holds: true });
  });

  it("of one replica keeps its memory of request ids, and a new cluster refuses old ids", () => {
    const retryAfter = (...restore: object[]) => {
      const actions = [
        { at: "1s", do: "write", id: "p-082", draft: 1 },
        { at: "1020ms", do: "cut", from: "r1", to: "c1", for: "500ms" },
        { ...DELETE, at: "3s", client: "c2" },
        { at: "4s", do: "backup" },
        ...restore,
        { at: "7s", do: "retry", client: "c1", request: 1 },
      ];
      return run({ cluster: { leader: "r1" }, workload: { clientTimeout: "1s" }, actions, until: "8s" });
    };
    const alone = retryAfter(
      { at: "5s", do: "restoreBackup", only: "r3" },
      { at: "6s", do: "transfer", replica: "r3" },
    );
    expect(alone).toMatchObject({ tents: [0, 0, 0], actionWarnings: [] });
    expect(retryAfter({ at: "5s", do: "restoreBackup" }).actionWarnings.join()).toContain(
      "does not know this request id",
    );
  });

  it("counts a write once across two restores, and not at all if a newer backup brings it back", () => {
    const countAfter = (first: string, second: string) =>
      run(
        badImport([
          { ...RESTORE, to: first },
          { ...RESTORE, at: "34060ms", to: second },
        ]),
      ).report.backups?.discardedWrites;
    expect([countAfter("34s", "26s"), countAfter("26s", "34s")]).toEqual([69, 19]);
  });

  it("keeps lost writes on record, and does not count them again as discarded", () => {
    const actions = [
      { at: "1s", do: "backup" },
      { at: "1100ms", do: "write", id: "p-001", draft: 1 },
      { at: "2s", do: "partition", groups: [["r1", "c1"]] },
      { at: "2100ms", do: "write", id: "p-002", draft: 1 },
      { at: "4s", do: "restoreBackup" },
    ];
    expect(run({ cluster: { leader: "r1", mode: "async" }, workload: {}, actions, until: "6s" })).toMatchObject({
      report: { writes: { lost: 1 }, backups: { discardedWrites: 1 } },
      anomalies: expect.arrayContaining(["AcknowledgedWritesKept"]),
    });
  });

  it("leaves the checkers on, in the run and in its exported history", () => {
    const staleRead = [
      { at: "35s", do: "partition", groups: [["r3", "c3"]] },
      { at: "36s", do: "write", id: "p-082", draft: 2 },
      { at: "37500ms", do: "read", id: "p-082", client: "c3" },
    ];
    const { anomalies, lines } = run({ ...badImport([RESTORE, ...staleRead], { readPolicy: "any" }), workload: {} });
    expect([anomalies, checkExported(lines)]).toEqual([["FreshReads", "Linearizability"], false]);
  });

  it.each([
    ["No backup is old enough", badImport([RESTORE], { keep: 1 })],
    ["No backup has been taken", badImport([{ ...RESTORE, at: "1s" }], { until: "2s" })],
    ["no longer reaches back", badImport([RESTORE, { ...RESTORE, at: "36s", replayLog: true }])],
    ["cluster before the last restore", badImport([RESTORE, { ...RESTORE, at: "36s", only: "r3" }])],
    ["after a membership change", badImport([{ at: "31s", do: "addReplica" }, RESTORE])],
    ["no up-to-date leader", badImport([{ at: "10s", do: "crash", replica: "r1" }], { until: "11s" })],
  ])("or backup is refused with “%s”", (message, options) => {
    expect(run(options).actionWarnings).toEqual([expect.stringContaining(message)]);
  });

  it("is refused in a leaderless or sharded cluster", () => {
    expect(() => compileRun({ cluster: { mode: "leaderless" }, actions: [RESTORE] })).toThrow(
      "Use a mode with a leader",
    );
    expect(() => compileRun({ shards: { count: 2 }, actions: [RESTORE] })).toThrow(
      "A sharded cluster does not support backups",
    );
  });

  it("can be crossed in both directions by seeking, and restarts a product's history", async () => {
    const options = badImport([RESTORE]);
    const session = await openPausedSession(compileInputs({ ...options, workload: {} }), seconds(38));
    const end = await session.query("hashNow");
    expect(await session.query("itemHistory", "p-082")).toMatchObject({ total: 0, values: [{ category: "Tents" }] });
    await session.seek(seconds(30));
    expect(await session.query("itemHistory", "p-082")).toMatchObject({ total: 1 });
    expect((await session.query("backups", "Tents")).replicas[0]?.items).toBe(0);
    await session.seek(seconds(38));
    expect(await session.query("hashNow")).toEqual(end);
    session.close();
  });
});

describe("restores among random faults", () => {
  it.each(listSeeds(caseCount(300, 2)))("violate no guarantee, and export the same verdict (seed %i)", (seed) => {
    const options = randomRestoreScenario(seed);
    expect(run(options).violations).toEqual([]);
    // The export has no line for an acknowledgement that arrives after its timeout, so clients must wait for it.
    const { violations, lines, report } = run({ ...options, workload: { ...options.workload, clientTimeout: "10s" } });
    expect(violations).toEqual([]);
    expect(checkExported(lines)).toBe(report.verdicts.Linearizability?.holds);
  });

  it.each(listSeeds(caseCount(60, 1)))("make no linearizable read or search stale (seed %i)", (seed) => {
    const random = randomRestoreScenario(seed);
    const actions = random.actions.filter((action) => !("only" in action));
    const options = { ...random, actions, cluster: { readPolicy: "linearizable" } };
    const inPage = replay(compileInputs(options), datasetByName("products"), compileRun(options).until);
    expect(run(options).report).toMatchObject({ reads: { stale: 0 }, writes: { lost: 0 } });
    expect(monitorOf(inPage.state).answerCounts?.counts.stale).toBe(0);
  });

  it.each(listSeeds(caseCount(30, 1)))("cost what the diagram predicts (seed %i)", (seed) => {
    const options = randomRestoreScenario(seed);
    const start = () => replay(compileInputs(options), datasetByName("products"), compileRun(options).until);
    const { backups, writes } = new BackupRecorder(start().state).result("Tents");
    expect(backups).not.toEqual([]);
    for (const { to, replayed, items, discarded } of [
      ...backups.slice(0, 2),
      ...writes.slice(0, 1),
      ...writes.slice(-1),
    ]) {
      const restored = start();
      restored.applyCommand({ command: { kind: "restoreBackup", to, replayLog: replayed > 0 } });
      expect(new BackupRecorder(restored.state).result("Tents")).toMatchObject({
        discarded,
        replicas: [{ items }, { items }, { items }],
      });
    }
  });

  it.each(listSeeds(caseCount(20, 1)))("give the same hash over channels and after export (seed %i)", async (seed) => {
    const options = randomRestoreScenario(seed);
    const exported = compileRun(runToScenario(compileInputs(options), { at: compileRun(options).until, speed: 1 }));
    expect((await runScenarioOverChannels(exported)).report.runHash).toBe(run(options).report.runHash);
  });
});
