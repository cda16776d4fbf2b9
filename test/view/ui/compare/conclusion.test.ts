// The sentence in which a comparison ends is true of the numbers, whatever they are.
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { present } from "../../../../src/base/assert.ts";
import { clientId, replicaId } from "../../../../src/base/ids.ts";
import { micros, seconds } from "../../../../src/base/units.ts";
import { datasetByName } from "../../../../src/data/dataset.ts";
import { Comparer } from "../../../../src/model/history/compare.ts";
import {
  type ComparedRun,
  type ComparedSettings,
  inEveryMode,
  type RunMeasures,
  settingsOf,
} from "../../../../src/model/protocol/comparison.ts";
import { DEFAULT_CLUSTER, defaultRun, kindOfCluster, MODEL_VERSION } from "../../../../src/model/protocol/config.ts";
import { beginningWords, conclusionOf, lossSentence, waitedWords } from "../../../../src/view/ui/compare/answer.ts";
import { type NamedRun, namedColumns, runsIn } from "../../../../src/view/ui/compare/runNames.ts";
import { cases } from "../../../support/cases.ts";
import { chaosCommands } from "../../../support/chaos.ts";
import { falseClaims } from "../../../support/conclusionCheck.ts";
import { healthyTrio } from "../../../support/frames.ts";

const inputs = { modelVersion: MODEL_VERSION, config: defaultRun(47), commands: [] };
const span = { from: seconds(5), to: seconds(12) };
const order = { kind: "settings", columns: [], inputs, since: "here", ...span } as const;

/** Nothing went wrong, and everything is as quick as elsewhere. */
const calm: RunMeasures = {
  ...{ acknowledged: 300, unknown: 0, failed: 0, skipped: 0, lost: 0, missing: 0 },
  ...{ answers: 120, stale: 0, recall: 1, leastRecall: 1 },
  ...{ writeP50: 24, writeP99: 28, clientWriteP50: 49, clientWriteP99: 78 },
  ...{ clientReadP50: 25, clientReadP99: 29, unavailable: micros(0), leaderChanges: 0 },
  ...{ clientWrites: [], clientReads: [] },
};

function runsOf(columns: readonly ComparedSettings[], measures: readonly Partial<RunMeasures>[]): readonly NamedRun[] {
  const runs = columns.map(
    (settings, position): ComparedRun => ({
      ...{ name: settings.mode, settings, voters: 3, inputs, runHash: "00112233aabbccdd", points: [], aims: [] },
      measures: { ...calm, ...measures[position] },
    }),
  );
  return runsIn(namedColumns({ ...order, columns: runs.map((run) => run.settings) }, runs));
}

const MODES = inEveryMode(DEFAULT_CLUSTER).filter((column) => kindOfCluster(column) === "led");
const LEADERLESS = { ...settingsOf(DEFAULT_CLUSTER), mode: "leaderless" } as const;
const darkSite = runsOf(MODES, [
  { lost: 10, clientWriteP50: 25.1 },
  { unavailable: seconds(2) },
  { unavailable: seconds(12), clientWriteP50: 51.6 },
]);

describe("the facts from before the compared time", () => {
  const { groups, replicas } = healthyTrio;
  const cutOff = { ...healthyTrio, groups: [[replicaId(1), clientId(1)]] };

  it("says which fault stood, and that earlier losses do not count", () => {
    expect(groups).toEqual([]);
    expect(beginningWords(healthyTrio)).toEqual([]);
    expect(beginningWords(cutOff)).toEqual(["The comparison began while r1 was cut off, with a shop."]);
    const down = replicas.map((replica, at) => ({ ...replica, alive: at === 0 }));
    expect(beginningWords({ ...healthyTrio, replicas: down, doomedWrites: 2 })).toEqual([
      "The comparison began while r2 and r3 were down.",
      "Changes that were lost before do not count.",
    ]);
  });

  it("names the runs that saved changes from before", () => {
    const point = { lag: micros(0), queueDepth: 0, acknowledged: 9, lost: 0, stale: 0, recall: 1 };
    const at = seconds(8);
    const [first, ...others] = runsOf(MODES, []);
    // A change saved after three seconds had waited before if it took much longer than that.
    const runs = (writeMs: number) => [
      { ...present(first, "a run"), run: { ...present(first, "a run").run, points: [{ ...point, at, writeMs }] } },
      ...others,
    ];
    expect(waitedWords(runs(2_990), order.from)).toBe("");
    expect(waitedWords(runs(40_000), order.from)).toBe(
      "Asynchronous also saved changes that shops had asked for before.",
    );
  });
});

describe("the answer", () => {
  it.each([
    [[{ lost: 10 }], "Asynchronous lost 10 saved changes, the others none."],
    [[{ lost: 1 }, { lost: 2 }], "Asynchronous lost 1 saved change, Quorum 2, Synchronous none."],
    [[{ lost: 1 }, { lost: 2 }, { lost: 3 }], "Asynchronous lost 1 saved change, Quorum 2, Synchronous 3."],
    [[], "No store lost a saved change."],
  ])("says in a sentence who lost what: %j", (measures, sentence) => {
    expect(lossSentence(runsOf(MODES, measures))).toBe(sentence);
  });
});

const anySettings = fc
  .record({
    mode: fc.constantFrom(...inEveryMode(DEFAULT_CLUSTER).map(({ mode }) => mode)),
    writeQuorum: fc.integer({ min: 1, max: 3 }),
    readQuorum: fc.integer({ min: 1, max: 3 }),
    readPolicy: fc.constantFrom("any" as const, "leader" as const, "quorum" as const, "linearizable" as const),
  })
  // Without a leader there is no read policy: that of the configuration stays as it is.
  .map(
    ({ readPolicy, ...chosen }): ComparedSettings => ({
      ...settingsOf(DEFAULT_CLUSTER),
      ...chosen,
      ...(kindOfCluster(chosen) === "leaderless" ? {} : { readPolicy }),
    }),
  );

const milliseconds = fc.option(fc.double({ min: 0, max: 9_999, noNaN: true }));
const anyMeasures: fc.Arbitrary<RunMeasures> = fc
  .record({
    acknowledged: fc.constantFrom(0, 1, 300),
    lost: fc.constantFrom(0, 0, 1, 10, 11, 1_200),
    answers: fc.constantFrom(0, 1, 115),
    staleShare: fc.double({ min: 0, max: 1, noNaN: true }),
    unavailable: fc.oneof(fc.constant(0), fc.integer({ min: 0, max: 60_000_000 })),
    clientWriteP50: milliseconds,
    clientReadP50: milliseconds,
  })
  .map(({ staleShare, unavailable, ...found }) => ({
    ...calm,
    ...found,
    stale: Math.floor(staleShare * found.answers),
    unavailable: micros(unavailable),
  }));

describe("the conclusion", () => {
  it("names who is ahead, by what, and at which price", () => {
    expect(conclusionOf(darkSite)).toBe(
      "Quorum comes out ahead in this span, with 0 acknowledged writes lost (Asynchronous 10), 2.00 s in which nobody could save " +
        "(Synchronous 12.00 s); the price is writes in 49.0 ms at p50 (Asynchronous 25.1 ms).",
    );
  });

  it("names a latency between those of two others as the price, and not as a gain too", () => {
    const runs = runsOf(MODES, [
      { lost: 10, clientWriteP50: 25 },
      {},
      { unavailable: seconds(12), clientWriteP50: 80 },
    ]);
    expect(conclusionOf(runs)).toBe(
      "Quorum comes out ahead in this span, with 0 acknowledged writes lost (Asynchronous 10), 0.00 s in which nobody could save " +
        "(Synchronous 12.00 s); the price is writes in 49.0 ms at p50 (Asynchronous 25.0 ms).",
    );
  });

  it("says of the quickest that it can lose writes, though it lost none here", () => {
    expect(conclusionOf(runsOf(MODES, [{ clientWriteP50: 25 }]))).toBe(
      "Asynchronous comes out ahead in this span, with writes in 25.0 ms at p50 (Quorum 49.0 ms, Synchronous 49.0 ms); " +
        "a leader that dies can still lose what Asynchronous acknowledged.",
    );
  });

  it("speaks of no leader where nobody leads: there it takes the only disk that has a write", () => {
    const columns = [LEADERLESS, { ...LEADERLESS, writeQuorum: 1 }];
    expect(conclusionOf(runsOf(columns, [{}, { clientWriteP50: 25 }]))).toBe(
      "Leaderless W=1 comes out ahead in this span, with writes in 25.0 ms at p50 (Leaderless W=2 49.0 ms); " +
        "a disk that is lost can still lose what Leaderless W=1 acknowledged.",
    );
  });

  it("finds no difference where there is none that counts", () => {
    expect(conclusionOf(runsOf(MODES.slice(1), [{ clientWriteP50: 51 }]))).toBe(
      "No difference between Quorum and Synchronous counts in this span.",
    );
  });

  it("is true of any numbers", () => {
    const anyRuns = fc.array(fc.tuple(anySettings, anyMeasures), { minLength: 2, maxLength: 6 }).map((found) =>
      runsOf(
        found.map(([settings]) => settings),
        found.map(([, measures]) => measures),
      ),
    );
    fc.assert(
      fc.property(anyRuns, (runs) => {
        expect(falseClaims(conclusionOf(runs), runs)).toEqual([]);
      }),
      { numRuns: cases(1_000, 250) },
    );
  });

  it("is true of random runs under random settings", () => {
    const columns = fc.array(anySettings, { minLength: 2, maxLength: 3 });
    fc.assert(
      fc.property(fc.integer({ min: 1, max: 1_000 }), columns, (seed, chosen) => {
        const commands = chaosCommands(seed, { replicaCount: 3, clients: 3, until: span.to, modes: ["quorum"] });
        const random = { ...order, columns: chosen, inputs: { ...inputs, config: defaultRun(seed), commands } };
        const comparer = new Comparer(random, datasetByName);
        comparer.advance();
        const runs = runsIn(namedColumns(random, present(comparer.result, "the result")));
        expect(runs.map(({ run }) => run.settings)).toEqual(chosen);
        expect(falseClaims(conclusionOf(runs), runs)).toEqual([]);
      }),
      { numRuns: cases(8, 2), seed: 1 },
    );
  });

  it.each([
    ["another number", "(Asynchronous 10)", "(Asynchronous 9)"],
    ["another run ahead", "Quorum comes", "Synchronous comes"],
    ["a run without a reason", ", 2.00 s in which nobody could save (Synchronous 12.00 s)", ""],
    ["the price as a gain", "; the price is", ", and"],
    ["a risk that is none", ".", "; a leader that dies can still lose what Quorum acknowledged."],
  ])("would be caught with %s", (_, said, instead) => {
    const sentence = conclusionOf(darkSite);
    const at = sentence.lastIndexOf(said);
    expect(falseClaims(sentence, darkSite)).toEqual([]);
    const changed = sentence.slice(0, at) + instead + sentence.slice(at + said.length);
    expect(falseClaims(changed, darkSite).length).toBeGreaterThan(0);
  });
});
