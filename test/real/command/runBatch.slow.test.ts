import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { listExceededLimits } from "../../../src/cli/drill/drillLimits.ts";
import { planDrill } from "../../../src/drill/drillPlan.ts";
import type { RunPlan, RunResult } from "../rig/layout.ts";
import { scoreRecording } from "../scoring/scoreRecording.ts";
import { formatComparisons, toCheckedCluster } from "./comparisonText.ts";
import { buildRecording, checkUnseen } from "./evidenceFiles.ts";
import { planBatch } from "./planBatch.ts";
import { createProgress, estimateSecondsLeft } from "./progress.ts";
import { runBatch } from "./runBatch.ts";
import { RunStore } from "./runStore.ts";

const column = assertDefined(
  planDrill([{ name: "etcd", setup: { cluster: { preset: "etcd", settings: { "election-timeout": 1_100 } } } }])
    .columns[0],
  "a column",
);
const batch = planBatch(column, {
  failures: ["leader-crash", "leader-pause", "leader-isolated"],
  runs: 1,
  overrides: {},
});
const VERSIONS = { servers: { etcd: "3.4.16" }, client: "etcd3 1.1.2" };
const FIGURES = {
  lostWrites: 0,
  lostInTime: 0,
  lostAfterTimeout: 0,
  writeOutageSeconds: 1.5,
  failedWrites: 0,
  failedSearches: 0,
  partialSearches: 0,
};
const CALM: RunResult = {
  figures: FIGURES,
  hasOutage: true,
  recovery: "alone",
  restarts: [],
  notes: [],
  overload: [],
  loadAverage: 1,
};
const OVERLOADED = { overload: ["writes stalled"] };

const folder = mkdtempSync(join(tmpdir(), "replicascope-real-"));
afterAll(() => rmSync(folder, { recursive: true }));
const createStore = () => new RunStore(mkdtempSync(join(folder, "store-")), VERSIONS);
const isControl = ({ steps }: RunPlan) => steps.length === 0;
const pauses = ({ steps }: RunPlan) => steps[0]?.do === "pause";
const nextTurn = () => new Promise((resolve) => setImmediate(resolve));

/** `decide` stands for the servers. It gets the number of runs at once that the round allows. */
async function run(decide: (plan: RunPlan, jobs: number) => Partial<RunResult>, store = createStore()) {
  const [lines, launched]: [string[], RunPlan[]] = [[], []];
  const showProgress = createProgress((line) => lines.push(line));
  const seen = { jobs: 0, starting: 0, mostStarting: 0, running: 0, mostRunning: 0 };
  const isComplete = await runBatch(batch, 4, {
    store,
    onEvent: (event) => {
      if (event.kind === "round") seen.jobs = event.jobs;
      showProgress(event);
    },
    launch: async ({ plan, onStarted }) => {
      launched.push(plan);
      seen.mostStarting = Math.max(seen.mostStarting, ++seen.starting);
      seen.mostRunning = Math.max(seen.mostRunning, ++seen.running);
      await nextTurn();
      seen.starting -= 1;
      onStarted();
      // The control run ends last, so that the other results have to wait for it.
      for (let turn = 0; turn < (isControl(plan) ? 20 : 5); turn += 1) await nextTurn();
      seen.running -= 1;
      return { ...CALM, ...decide(plan, seen.jobs) };
    },
  });
  const results = batch.runs.map((one) => store.read(one));
  return { isComplete, output: lines.join("\n"), launched, store, results, ...seen };
}

describe("a batch", () => {
  it("runs several clusters at once, but starts one at a time", async () => {
    const { isComplete, results, mostStarting, mostRunning, output } = await run(() => ({}));
    expect({ isComplete, mostStarting, mostRunning }).toEqual({ isComplete: true, mostStarting: 1, mostRunning: 4 });
    expect(results).toMatchObject([CALM, CALM, CALM]);
    expect(output).toMatch(/^Starting 4 runs.*less than a minute left.*\[4\/4\] leader-\w+, run 1: pause, 1\.5 s$/s);
  });

  it("discards the runs beside an overloaded control run, and continues with fewer at once", async () => {
    const { results, output } = await run((plan, jobs) =>
      jobs > 2 && isControl(plan) ? OVERLOADED : { loadAverage: jobs },
    );
    expect(results.map((result) => result?.loadAverage)).toEqual([2, 2, 2]);
    expect(output).toContain("control run: refused, because the machine is overloaded: writes stalled");
  });

  it("keeps nothing from a machine that one run overloads", async () => {
    const { isComplete, results } = await run((plan) => (isControl(plan) ? OVERLOADED : {}));
    expect({ isComplete, results }).toEqual({ isComplete: false, results: [undefined, undefined, undefined] });
  });

  it("repeats only a run that was itself overloaded, beside a new control run", async () => {
    const { results, launched } = await run((plan, jobs) =>
      jobs > 2 && pauses(plan) ? OVERLOADED : { loadAverage: jobs },
    );
    expect(results.map((result) => result?.loadAverage)).toEqual([4, 2, 4]);
    expect(launched.filter(isControl)).toHaveLength(2);
  });

  it("reports a run that fails, and resumes with that run", async () => {
    const first = await run((plan) => {
      if (pauses(plan)) throw new Error("etcd did not start.");
      return {};
    });
    expect(first.output).toMatch(
      /leader-pause, run 1: FAILED\. etcd did not start\. The logs are in .*etcd-leader-pause-1-/,
    );
    const second = await run(() => ({}), first.store);
    expect(second.launched.map((plan) => plan.steps[0]?.do)).toEqual([undefined, "pause"]);
    expect(second.results[1]?.notes).toEqual(["An earlier attempt had no result: etcd did not start."]);
    expect((await run(() => ({}), first.store)).launched).toEqual([]);
  });

  it("does not resume with the runs of another version", () => {
    const [one, other] = [VERSIONS, { ...VERSIONS, client: "etcd3 2.0.0" }].map((versions) =>
      new RunStore(folder, versions).folderOf(batch.control),
    );
    expect(one).not.toBe(other);
  });

  it("leaves a trace, which rules out a prediction of the same runs", async () => {
    const own = mkdtempSync(join(folder, "store-"));
    expect(() => checkUnseen("late", batch, own)).not.toThrow();
    await run(() => ({}), new RunStore(own, VERSIONS));
    expect(() => checkUnseen("late", batch, own)).toThrow("has already run for real");
  });

  it("tries a longer fault before it believes that only the repair helps", async () => {
    const isShort = (plan: RunPlan) => plan.faultLength === column.faultLength;
    const { results, output } = await run((plan) =>
      !isControl(plan) && (isShort(plan) || pauses(plan)) ? { recovery: "afterRepair" } : {},
    );
    expect(results.slice(0, 2)).toMatchObject([
      { recovery: "alone", notes: [expect.stringContaining("extended to 30 s")] },
      { recovery: "afterRepair", faultLength: column.faultLength, notes: [expect.stringContaining("30 s either")] },
    ]);
    expect(output).toContain(
      "leader-pause, run 1: writes resumed only after the repair. Checking that with a fault of 30 s",
    );
  });

  it("estimates the time left from the runs that can overlap", () => {
    expect([1, 2, 4].map((jobs) => estimateSecondsLeft([60, 30, 20], jobs))).toEqual([110, 60, 60]);
  });
});

describe("the comparison", async () => {
  const lossy = { figures: { ...FIGURES, lostWrites: 7, lostInTime: 7, writeOutageSeconds: 9 } };
  const { store } = await run((plan) => (pauses(plan) ? lossy : {}));
  const recording = { ...buildRecording(batch, store, VERSIONS), about: "my *etcd*\x1b[2J" };
  const comparison = { recording, scores: scoreRecording({ name: "etcd", ...recording }), omitted: [] };

  it("has both results and a verdict in each row", () => {
    const text = formatComparisons([comparison], "text");
    expect(text).toMatch(/leader-crash +pause, 1\.\d s \(.*\), none lost +pause, 1\.5 s, none lost +agrees/);
    expect(text).toMatch(
      /leader-pause .* pause, 9\.0 s, 7 lost +optimistic loss, optimistic time, false promise of no loss/,
    );
    expect(text).toContain("2 of 3 agree");
    expect(text).toContain("Faults were repaired after 10 s.");
    expect(text).not.toContain("\x1b");
  });

  it("is also Markdown and JSON", () => {
    expect(formatComparisons([comparison], "markdown")).toMatch(/^## my \\\*etcd\\\*.*\| leader-crash \| pause/s);
    expect(JSON.parse(formatComparisons([comparison], "json")).clusters[0].cells[1]).toMatchObject({
      failure: "leader-pause",
      simulated: { lostInTime: 0 },
      real: { lostInTime: 7 },
    });
  });

  it("applies the limits to the real runs", () => {
    const exceeded = listExceededLimits(
      { clusters: [toCheckedCluster(comparison)] },
      { maxLost: 0, maxOutage: undefined, exempt: [] },
    );
    expect(exceeded).toEqual([expect.stringContaining("leader-pause: lost 7 acknowledged writes")]);
  });
});
