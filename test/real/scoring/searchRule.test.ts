import { describe, expect, it } from "vitest";
import { seconds } from "../../../src/base/units.ts";
import { CLEAN_SEARCHES } from "../../support/realSearchResults.ts";
import type { RealSearches } from "../rig/layout.ts";
import { listUnwarnedPromises } from "./scoreRecording.ts";
import { type FalsePromise, listFalseSearchPromises, listSearchMisses } from "./scoringRule.ts";
import { type SimulatedSearches, summarizePredictedSearches, summarizeRealSearches } from "./searchFigures.ts";

type Trial = Partial<SimulatedSearches>;
type Run = Partial<RealSearches>;

const TRIAL: SimulatedSearches = {
  ...CLEAN_SEARCHES,
  causes: {},
  faultAt: seconds(5),
  repairAt: seconds(25),
  endsAt: seconds(325),
};
const NO_AGREEMENT = { agreementSeconds: null };
const STAYS_WRONG = { wrongSeconds: null, agreementSeconds: null };
const lacking = (missing: number) => ({
  wrongSeconds: 9,
  worstAnswer: { missing, deleted: 0, outdated: 0, expected: 100 },
});
const wrongUntil = (end: number): Trial => ({
  wrongSeconds: end - 5,
  agreementSeconds: end - 25,
  spans: [{ member: "r1", state: "wrong", from: seconds(5), to: seconds(end) }],
});

/** The misses, and then the false promises. */
function judge(trials: readonly Trial[], runs: readonly Run[], startSeconds = 0): string {
  const predicted = summarizePredictedSearches([trials.map((trial) => ({ ...TRIAL, ...trial }))]);
  const restarts = [{ host: "r1", downSeconds: 20, startSeconds }];
  const real = summarizeRealSearches(runs.map((run) => ({ searches: { ...CLEAN_SEARCHES, ...run }, restarts })));
  return [
    ...listSearchMisses(predicted, real).map(({ aspect, direction }) => `${direction} ${aspect}`),
    ...listFalseSearchPromises(predicted, real).map((promise) => `false ${promise}`),
  ].join(", ");
}

describe("the rule for searches", () => {
  it.each<[Trial, Run, string]>([
    [{}, { outageSeconds: 1.5, wrongSeconds: 1, agreementSeconds: 1 }, ""],
    [{}, { outageSeconds: 3 }, "optimistic recovery"],
    [{ outageSeconds: 9 }, { outageSeconds: 6 }, ""],
    [{ outageSeconds: 9 }, { outageSeconds: 4.5 }, "pessimistic time"],
    [
      { outageSeconds: 18 },
      { outageSeconds: 18, recovery: "afterRepair" },
      "optimistic recovery, false searchRecovery",
    ],
    [{ recovery: "afterRepair" }, { recovery: "never" }, "optimistic recovery, false searchRecovery"],
    [{}, { wrongSeconds: 2 }, "optimistic answers, false rightAnswers"],
    [{ wrongSeconds: 29 }, { wrongSeconds: 40 }, "optimistic wrongTime"],
    [{ wrongSeconds: 9, onlyIsolated: true }, { wrongSeconds: 9 }, "false rightAnswers"],
    [{ wrongSeconds: 9 }, { wrongSeconds: 9, unsearchableItems: 1 }, "false rightAnswers"],
    [STAYS_WRONG, { ...STAYS_WRONG, unsearchableItems: 1 }, ""],
    [lacking(50), lacking(51), "optimistic missingItems"],
    [lacking(99), lacking(51), ""],
    [{ agreementSeconds: 9 }, { agreementSeconds: 5 }, "pessimistic agreementTime"],
    [{}, NO_AGREEMENT, "optimistic agreement, false agreement"],
    [{ ...NO_AGREEMENT, onlyRealDiffer: true }, NO_AGREEMENT, ""],
    [{ ...NO_AGREEMENT, onlyRealDiffer: true }, {}, "pessimistic agreement"],
  ])("judges %j against a real %j", (trial, run, expected) => {
    expect(judge([trial], [run])).toBe(expected);
  });

  it("takes false promises from the worst run", () => {
    expect(judge([{}], [{}, { wrongSeconds: 3 }, {}])).toBe("false rightAnswers");
  });

  it("compares only a timer's repair with the range of the seeds", () => {
    const trials = [30, 60].map((time) => ({ wrongSeconds: time, agreementSeconds: time }));
    const timed = trials.map((trial): Trial => ({ ...trial, causes: { ending: "antiEntropy" } }));
    const early = { wrongSeconds: 31, agreementSeconds: 31 };
    expect(judge(trials, [early])).toBe("pessimistic wrongTime, pessimistic agreementTime");
    expect(judge(timed, [early])).toBe("");
    expect(judge(timed, [{ ...early, agreementSeconds: 90 }])).toBe("optimistic agreementTime");
  });

  it("knows nothing about the time after the watch, unless waiting could not help", () => {
    expect(judge([wrongUntil(140)], [STAYS_WRONG])).toBe(
      "optimistic answers, optimistic agreement, false rightAnswers, false agreement",
    );
    expect(judge([wrongUntil(150)], [STAYS_WRONG])).toBe("");
    expect(judge([wrongUntil(150)], [{ wrongSeconds: null }])).toContain("false rightAnswers");
    const exited: Run = { ...STAYS_WRONG, spans: [{ member: "r1", state: "down", from: 0, to: null }] };
    expect(judge([wrongUntil(150)], [exited])).toContain("false agreement");
  });

  it("leaves the server's start out of the time to agreement", () => {
    expect(judge([{ agreementSeconds: 4 }], [{ agreementSeconds: 12 }])).toBe("optimistic agreementTime");
    expect(judge([{ agreementSeconds: 4 }], [{ agreementSeconds: 12 }], 8)).toBe("");
  });
});

describe("a warning about searches", () => {
  const falsePromises: readonly FalsePromise[] = ["searchRecovery", "rightAnswers", "agreement"];

  // Only with two replicas does a crash leave too few for a write, which is the obstacle that the warning needs.
  it.each([
    ["leader-crash", 2, ["searchRecovery", "rightAnswers"]],
    ["leader-crash", 3, falsePromises],
    ["none", 3, falsePromises],
    ["leader-isolated", 3, ["searchRecovery", "agreement"]],
  ] as const)("in %s of %i Qdrant replicas leaves %j unexcused", (failure, replicas, expected) => {
    const setup = { cluster: { preset: "qdrant", replicas, settings: { write_consistency_factor: 2 } } } as const;
    const recording = { name: "Qdrant", setup, servers: { Qdrant: "1.18.3" } };
    expect(
      listUnwarnedPromises(recording, { cell: { failure, ledController: "no", runs: [] }, falsePromises }, 1),
    ).toEqual(expected);
  });
});
