// Checks that the sentences summarising a comparison agree with its metrics.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { clientId, replicaId } from "../../../../../src/base/ids.ts";
import { micros, seconds } from "../../../../../src/base/units.ts";
import { formatFindings } from "../../../../../src/data/comparison/comparisonSummary.ts";
import { datasetByName } from "../../../../../src/data/datasets/dataset.ts";
import { RunComparer } from "../../../../../src/model/history/compareRuns.ts";
import {
  type ComparedRun,
  type ComparedSettings,
  comparedSettingsOf,
  type RunMeasures,
  settingsForEveryMode,
} from "../../../../../src/model/protocol/comparison.ts";
import { kindOfCluster } from "../../../../../src/model/protocol/config/config.ts";
import { DEFAULT_CLUSTER, defaultRun } from "../../../../../src/model/protocol/config/defaults.ts";
import { NO_TRAFFIC } from "../../../../../src/view/store/traffic.ts";
import {
  concludeRuns,
  describeBacklogWrites,
  describeStartingState,
  describeWhoLostWhat,
  findBestPositions,
  summarizeLostWrites,
} from "../../../../../src/view/ui/views/compare/comparisonSummary.ts";
import { completedRuns, type NamedRun, namedColumns } from "../../../../../src/view/ui/views/compare/runNames.ts";
import { caseCount } from "../../../../support/cases.ts";
import { chaosCommands } from "../../../../support/chaos.ts";
import { findFalseConclusions } from "../../../../support/conclusionCheck.ts";
import { healthyTrio } from "../../../../support/frames.ts";
import { buildClientFigures, buildRequestCounts, CALM_MEASURES } from "../../../../support/runMeasures.ts";

const crash = { at: seconds(6), command: { kind: "crash", replicaId: replicaId(1) } } as const;
const inputs = { config: defaultRun(47), commands: [crash] };
const span = { from: seconds(5), to: seconds(12) };
const order = { kind: "settings", columns: [], inputs, since: "here", ...span } as const;

function runsOf(columns: readonly ComparedSettings[], measures: readonly Partial<RunMeasures>[]): readonly NamedRun[] {
  const runs = columns.map(
    (settings, position): ComparedRun => ({
      ...{ name: settings.mode, settings, voterCount: 3, inputs, runHash: "00112233aabbccdd", points: [], targets: [] },
      ignored: [],
      measures: { ...CALM_MEASURES, ...measures[position] },
    }),
  );
  return completedRuns(namedColumns({ ...order, columns: runs.map((run) => run.settings) }, runs));
}

const MODES = settingsForEveryMode(DEFAULT_CLUSTER).filter((column) => kindOfCluster(column) === "led");
const LEADERLESS = { ...comparedSettingsOf(DEFAULT_CLUSTER), mode: "leaderless" } as const;
const darkSite = runsOf(MODES, [
  { lost: 10, clientWriteP50: 25.1 },
  { clients: buildClientFigures({ longestWriteOutageSeconds: 2 }) },
  { clients: buildClientFigures({ longestWriteOutageSeconds: 12 }), clientWriteP50: 51.6 },
]);

describe("the state before the comparison", () => {
  const { groups, replicas } = healthyTrio;
  const cutOff = { ...healthyTrio, groups: [[replicaId(1), clientId(1)]] };

  it("names the active fault, and says that earlier losses do not count", () => {
    expect(groups).toEqual([]);
    expect(describeStartingState(healthyTrio)).toEqual([]);
    expect(describeStartingState(cutOff)).toEqual(["The comparison began while r1 was isolated with a client."]);
    const down = replicas.map((replica, at) => ({ ...replica, alive: at === 0 }));
    expect(describeStartingState({ ...healthyTrio, replicas: down, doomedWrites: 2 })).toEqual([
      "The comparison began while r2 and r3 were down.",
      "Writes lost before then are not counted.",
    ]);
  });

  it("names the runs that acknowledged a backlog of earlier writes", () => {
    const point = { lag: micros(0), queueDepth: 0, acknowledged: 9, lost: 0, stale: 0, recall: 1 };
    const at = seconds(8);
    const [first, ...others] = runsOf(MODES, []);
    // A write acknowledged 3 s into the comparison belongs to the backlog if its latency is well above 3 s.
    const runs = (writeMs: number) => [
      {
        ...assertDefined(first, "a run"),
        run: { ...assertDefined(first, "a run").run, points: [{ ...point, at, writeMs }] },
      },
      ...others,
    ];
    expect(describeBacklogWrites(runs(2_990), order.from)).toBe("");
    expect(describeBacklogWrites(runs(40_000), order.from)).toBe(
      "Asynchronous also acknowledged writes that clients had sent earlier.",
    );
  });
});

describe("summarizeLostWrites", () => {
  it.each([
    [[{ lost: 10 }], "Asynchronous lost 10 acknowledged writes, the others none."],
    [[{ lost: 1 }, { lost: 2 }], "Asynchronous lost 1 acknowledged write, Quorum 2, Synchronous none."],
    [[{ lost: 1 }, { lost: 2 }, { lost: 3 }], "Asynchronous lost 1 acknowledged write, Quorum 2, Synchronous 3."],
    [[], "No cluster lost an acknowledged write."],
  ])("says how many writes each run lost: %j", (measures, sentence) => {
    expect(summarizeLostWrites(runsOf(MODES, measures))).toBe(sentence);
  });
});

const anySettings = fc
  .record({
    mode: fc.constantFrom(...settingsForEveryMode(DEFAULT_CLUSTER).map(({ mode }) => mode)),
    writeQuorum: fc.integer({ min: 1, max: 3 }),
    readQuorum: fc.integer({ min: 1, max: 3 }),
    readPolicy: fc.constantFrom("any" as const, "leader" as const, "quorum" as const, "linearizable" as const),
  })
  // A leaderless cluster has no read policy, so keep the default.
  .map(
    ({ readPolicy, ...chosen }): ComparedSettings => ({
      ...comparedSettingsOf(DEFAULT_CLUSTER),
      ...chosen,
      ...(kindOfCluster(chosen) === "leaderless" ? {} : { readPolicy }),
    }),
  );

const milliseconds = fc.option(fc.double({ min: 0, max: 9_999, noNaN: true }));
const anyMeasures: fc.Arbitrary<RunMeasures> = fc
  .record({
    acknowledged: fc.constantFrom(0, 1, 300),
    lost: fc.constantFrom(0, 0, 1, 10, 11, 1_200),
    discarded: fc.constantFrom(0, 0, 24),
    failed: fc.constantFrom(0, 1, 50),
    skipped: fc.constantFrom(0, 1, 50),
    answers: fc.constantFrom(0, 1, 115),
    staleShare: fc.double({ min: 0, max: 1, noNaN: true }),
    unavailable: fc.oneof(fc.constant(0), fc.integer({ min: 0, max: 60_000_000 })),
    clientWriteP50: milliseconds,
    clientReadP50: milliseconds,
  })
  .map(({ staleShare, unavailable, ...found }) => ({
    ...CALM_MEASURES,
    ...found,
    stale: Math.floor(staleShare * found.answers),
    clients: buildClientFigures({
      longestWriteOutageSeconds: unavailable / 1e6,
      writes: buildRequestCounts(300, { succeededLate: found.failed }),
      searches: buildRequestCounts(120, { skipped: found.skipped }),
    }),
  }));

describe("the conclusion", () => {
  const conclude = (runs: readonly NamedRun[]) => {
    const conclusion = concludeRuns(runs, order);
    return [conclusion.verdict, ...formatFindings(conclusion)];
  };

  it("names the best runs on each concern", () => {
    expect(conclude(darkSite)).toEqual([
      "No mode is best on every concern in this period.",
      "Durability: Quorum and Synchronous have no lost writes.",
      "Availability: Asynchronous has the shortest write outage.",
      "Latency: Asynchronous has the lowest median write latency.",
    ]);
    expect(describeWhoLostWhat(darkSite)).toBe(
      "Asynchronous lost 10 acknowledged writes, the others none. Synchronous had a write outage of 12.00 s.",
    );
  });

  it("warns in the verdict that the fastest run can lose writes, even if it lost none", () => {
    expect(conclude(runsOf(MODES, [{ clientWriteP50: 25 }])).slice(0, 2)).toEqual([
      "Asynchronous is best in this period, but can lose acknowledged writes.",
      "Durability: Asynchronous lost nothing here, but can lose acknowledged writes if a leader fails.",
    ]);
  });

  it("names no winner if nothing fails", () => {
    const [runs, calm] = [runsOf(MODES, [{ clientWriteP50: 25 }]), { ...inputs, commands: [] }];
    expect(concludeRuns(runs, { ...order, inputs: calm }).verdict).toMatch(/^Your run has no failure in this period/);
    const concludeBranches = (other: typeof inputs) =>
      concludeRuns(runs, { kind: "runs", ...span, runs: [calm, other].map((one) => ({ name: "A", inputs: one })) });
    expect(concludeBranches(calm).verdict).toMatch(/^Neither branch has a failure in this period/);
    expect(concludeBranches(inputs).verdict).toMatch(/^Asynchronous is best/);
  });

  it("warns about a lost disk rather than a leader crash for leaderless W = 1", () => {
    expect(conclude(runsOf([LEADERLESS, { ...LEADERLESS, writeQuorum: 1 }], []))).toContain(
      "Durability: Leaderless W=1 lost nothing here, but can lose acknowledged writes if a disk fails.",
    );
  });

  it("says how to get requests if none were sent, unless an earlier write was lost", () => {
    const config = { ...inputs.config, workload: { ...inputs.config.workload, ...NO_TRAFFIC } };
    const comparer = new RunComparer({ ...order, columns: MODES, inputs: { ...inputs, config } }, datasetByName);
    comparer.advance();
    const idle = assertDefined(comparer.result?.[0], "the first run").measures;
    expect(conclude(runsOf(MODES, [idle, idle, idle]))[0]).toMatch(
      /^No requests were sent.*Other traffic.*Write panel/,
    );
    for (const other of [{ lost: 1 }, { clients: buildClientFigures() }])
      expect(conclude(runsOf(MODES, [{ ...idle, ...other }, idle, idle]))[0]).not.toContain("No requests");
  });

  it("ignores insignificant differences, and a lack of quorum that no client noticed", () => {
    expect(conclude(runsOf(MODES.slice(1), [{ clientWriteP50: 51, unavailableTime: seconds(3) }]))).toEqual([
      "No mode is measurably better than another in this period.",
    ]);
  });

  it("does not mark a run that acknowledged nothing as best for losing nothing", () => {
    const runs = runsOf(MODES, [{ lost: 1 }, {}, { acknowledged: 0 }]);
    expect(findBestPositions(runs).get("lost")).toEqual([1]);
    expect(describeWhoLostWhat(runs)).toContain("Synchronous acknowledged no writes at all.");
  });

  it("does not mark the latency of a run that failed most of its writes", () => {
    const clients = buildClientFigures({ writes: buildRequestCounts(300, { failed: 250 }) });
    expect(
      findBestPositions(runsOf(MODES, [{ clientWriteP99: 50 }, {}, { clientWriteP99: 50, clients }])).get("writeP99"),
    ).toEqual([0]);
  });

  it("is true for arbitrary metrics", async () => {
    const anyRuns = fc.array(fc.tuple(anySettings, anyMeasures), { minLength: 2, maxLength: 6 }).map((found) =>
      runsOf(
        found.map(([settings]) => settings),
        found.map(([, measures]) => measures),
      ),
    );
    await fc.assert(
      fc.property(anyRuns, (runs) => {
        expect(findFalseConclusions(concludeRuns(runs, order), runs)).toEqual([]);
      }),
      { numRuns: caseCount(1_000, 250), seed: 1 },
    );
  });

  it("is true of random runs under random settings", async () => {
    const columns = fc.array(anySettings, { minLength: 2, maxLength: 3 });
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 1_000 }), columns, (seed, chosen) => {
        const commands = chaosCommands(seed, { replicaCount: 3, clients: 3, until: span.to, modes: ["quorum"] });
        const random = { ...order, columns: chosen, inputs: { ...inputs, config: defaultRun(seed), commands } };
        const comparer = new RunComparer(random, datasetByName);
        comparer.advance();
        const runs = completedRuns(namedColumns(random, assertDefined(comparer.result, "the result")));
        expect(runs.map(({ run }) => run.settings)).toEqual(chosen);
        expect(findFalseConclusions(concludeRuns(runs, order), runs)).toEqual([]);
      }),
      { numRuns: caseCount(8, 2), seed: 1 },
    );
  });

  it.each([
    ["a winner that is behind", "No mode is best on every concern", "Quorum is best"],
    ["a tied run left out", "Quorum and Synchronous have", "Quorum has"],
    ["a concern left out", "Asynchronous has the shortest write outage.", ""],
    ["the wrong run ahead", "Asynchronous has the lowest", "Quorum has the lowest"],
    ["a risk that is none", "no lost writes", "no lost writes, but can lose acknowledged writes"],
  ])("fails the check when altered to have %s", (_, said, instead) => {
    const conclusion = concludeRuns(darkSite, order);
    expect(findFalseConclusions(conclusion, darkSite)).toEqual([]);
    const changed = JSON.parse(JSON.stringify(conclusion).replace(said, instead));
    expect(findFalseConclusions(changed, darkSite).length).toBeGreaterThan(0);
  });
});
