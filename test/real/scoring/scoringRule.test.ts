import { describe, expect, it } from "vitest";
import { listFalsePromises, listMisses } from "./scoringRule.ts";
import { type RunFigures, summarizePrediction, summarizeReal } from "./writeFigures.ts";

function run(outageSeconds: number, figures: Partial<RunFigures> = {}): RunFigures {
  return { recovery: "alone", outageSeconds, lostInTime: 0, ...figures };
}

function judge(trials: readonly RunFigures[], runs: readonly RunFigures[]): readonly string[] {
  const misses = listMisses(summarizePrediction([trials]), summarizeReal(runs));
  return misses.map(({ aspect, direction }) => `${direction} ${aspect}`);
}

function findPromises(trial: Partial<RunFigures>, real: Partial<RunFigures>): readonly string[] {
  return listFalsePromises(summarizePrediction([[run(10, trial)]]), summarizeReal([run(10), run(10, real)]));
}

describe("recovery", () => {
  it("must be the same", () => {
    const untilRepair = run(10, { recovery: "afterRepair" });
    expect(judge([untilRepair], [untilRepair])).toEqual([]);
    expect(judge([run(10)], [untilRepair])).toEqual(["optimistic recovery"]);
    expect(judge([run(10, { recovery: "never" })], [untilRepair])).toEqual(["pessimistic recovery"]);
  });

  it("is the worst of any run", () => {
    const mixed = [run(10), run(10, { recovery: "afterRepair" }), run(10)];
    expect(judge([run(10)], mixed)).toEqual(["optimistic recovery"]);
    expect(judge(mixed, [run(10)])).toEqual(["pessimistic recovery"]);
  });

  it("tells a pause from none at one second", () => {
    expect(judge([run(0)], [run(0.99)])).toEqual([]);
    expect(judge([run(0.99)], [run(0)])).toEqual([]);
    expect(judge([run(0)], [run(1)])).toEqual(["optimistic recovery"]);
    expect(judge([run(1)], [run(0.5)])).toEqual(["pessimistic recovery"]);
  });

  it("takes a pause from the mean of the runs", () => {
    expect(judge([run(0)], [run(0.4), run(1.3)])).toEqual([]);
    expect(judge([run(0)], [run(0.7), run(2.5)])).toEqual(["optimistic recovery"]);
  });
});

describe("loss", () => {
  it("is compared by its presence in any run", () => {
    const lossy = run(10, { lostInTime: 80 });
    expect(judge([run(10, { lostInTime: 1 })], [lossy])).toEqual([]);
    expect(judge([run(10)], [run(10), lossy])).toEqual(["optimistic loss"]);
    expect(judge([run(10), lossy], [run(10)])).toEqual(["pessimistic loss"]);
  });

  it("leaves out late acknowledgements", () => {
    expect(judge([run(10, { lostLate: 50 })], [run(10)])).toEqual([]);
    expect(judge([run(10, { lostLate: 50 })], [run(10, { lostInTime: 50 })])).toEqual(["optimistic loss"]);
  });
});

describe("time", () => {
  it.each([
    [5, 8, []],
    [4.9, 8, ["optimistic time"]],
    [11.1, 8, ["pessimistic time"]],
    [30, 40, []],
    [29.9, 40, ["optimistic time"]],
    [50, 40, []],
    [50.1, 40, ["pessimistic time"]],
  ])("judges %d s against a real %d s", (predicted, real, misses) => {
    expect(judge([run(predicted)], [run(real)])).toEqual(misses);
  });

  it("compares the middle of the range with the real mean", () => {
    expect(judge([run(10), run(10), run(10), run(70)], [run(20), run(20), run(80)])).toEqual([]);
    expect(judge([run(10), run(40)], [run(40)])).toEqual(["optimistic time"]);
  });

  it("averages the predictions for faults of different lengths", () => {
    const predicted = summarizePrediction([[run(40), run(42)], [run(40), run(42)], [run(70)]]);
    expect(predicted.outageSeconds).toBeCloseTo((41 + 41 + 70) / 3);
  });

  it("is not compared if writes never resume", () => {
    expect(judge([run(40, { recovery: "never" })], [run(110, { recovery: "never" })])).toEqual([]);
  });
});

describe("a false promise", () => {
  it("is a better recovery than any real run had", () => {
    expect(findPromises({}, { recovery: "afterRepair" })).toEqual(["recovery"]);
    expect(findPromises({ recovery: "afterRepair" }, { recovery: "never" })).toEqual(["recovery"]);
    expect(findPromises({ recovery: "never" }, { recovery: "afterRepair" })).toEqual([]);
  });

  it("is a missing loss, or a late loss in place of a timely one", () => {
    expect(findPromises({}, { lostInTime: 1 })).toEqual(["noLoss"]);
    expect(findPromises({}, { lostLate: 1 })).toEqual(["noLoss"]);
    expect(findPromises({ lostLate: 9 }, { lostInTime: 1 })).toEqual(["noLoss"]);
    expect(findPromises({ lostLate: 9 }, { lostLate: 1 })).toEqual([]);
    expect(findPromises({ lostInTime: 9 }, { lostLate: 1 })).toEqual([]);
  });

  it("is not a pause that is too short", () => {
    expect(findPromises({ outageSeconds: 0 }, {})).toEqual([]);
  });
});
