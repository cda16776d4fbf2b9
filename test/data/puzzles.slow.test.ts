// Each puzzle has several solutions, and cannot be solved by waiting or by a trick.

import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { runScenario, runScenarioOverChannels } from "../../src/cli/headless.ts";
import { runSeeds } from "../../src/cli/runSeeds.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { findPuzzleFile, puzzleNames } from "../../src/data/puzzles/puzzles.ts";
import { withSolution } from "../../src/data/scenarios/lessons/puzzleFile.ts";
import { checkScenario } from "../../src/data/scenarios/scenario.ts";
import type { ScenarioFile } from "../../src/data/scenarios/schema.ts";
import { findRuleViolation, movesIn } from "../../src/model/protocol/lessons/puzzleMoves.ts";
import { evaluatePuzzle } from "../../src/model/report/puzzleOutcome.ts";
import { readRequirementValue } from "../../src/model/report/requirementValue.ts";
import { compileTestScenario } from "../cli/scenarioHelpers.ts";
import { readRepositoryFile } from "../docs/markdown.ts";
import { caseCount } from "../support/cases.ts";

function fileOf(name: string): ScenarioFile {
  const checked = checkScenario(findPuzzleFile(name));
  if (!checked.ok) throw new Error(checked.problem);
  return checked.value;
}

/** The file of a puzzle with `moves` in the place of its solution. */
function withMoves(name: string, moves: readonly object[]): object {
  const { actions = [], ...file } = fileOf(name);
  const at = file.view?.at;
  return { ...file, actions: [...actions.filter((one) => one.at !== at), ...moves.map((move) => ({ at, ...move }))] };
}

function played(file: object) {
  const { config, commands, puzzle } = compileTestScenario(file);
  const rules = assertDefined(puzzle, "a puzzle");
  return { rules, inputs: withSolution({ config, commands }, rules) };
}

function outcomeOf(file: object, steps = 1) {
  const { rules, inputs } = played(file);
  return evaluatePuzzle(inputs, datasetByName("products"), rules, steps);
}

const cutOff = (...group: string[]) => ({ do: "partition", groups: [group] });
const kill = (replica: string) => ({ do: "crash", replica });
const mode = (chosen: string) => ({ do: "setMode", mode: chosen });
const policy = (readPolicy: string) => ({ do: "setPolicy", readPolicy });
const queueTimeout = (duration: string) => ({ do: "setQueueTimeout", queueTimeout: duration });
const RETRY_BUDGET = { do: "setRetries", retries: 1, retryBudget: 0.1 };

type Ways = Readonly<Record<string, readonly object[]>>;

/** Alternative solutions and failing attempts for each puzzle. `test:all` tries only the first of each. */
const TRIED: Readonly<Record<string, { readonly solve: Ways; readonly fail: Ways }>> = {
  "two-leaders": {
    solve: {
      "pausing the leader": [{ do: "pause", replica: "r1" }],
      "isolating it": [{ do: "isolate", replica: "r1" }],
    },
    fail: {
      "promoting a second one": [{ do: "promote", replica: "r2" }],
      "killing the leader": [kill("r1")],
      "cutting off a follower": [cutOff("r2")],
    },
  },
  "one-cut": {
    solve: { "another half": [cutOff("r1", "r4")] },
    fail: {
      "cutting off the leader": [cutOff("r1")],
      "cutting the shops from all servers": [{ ...cutOff("r1", "r2", "r3", "r4"), alone: true }],
      "a network that loses everything": [{ do: "setNetwork", loss: 1 }],
    },
  },
  "lose-ten": {
    solve: {
      "a quorum of two in a minority": [{ do: "setQuorum", writeQuorum: 2 }, cutOff("r1", "r2")],
      "promoting an empty disk": [
        { do: "wipe", replica: "r1" },
        { do: "promote", replica: "r1" },
      ],
    },
    fail: {
      "killing a leader that waits for nobody": [mode("async"), kill("r1")],
      "a cut alone": [cutOff("r1")],
      "killing two servers": [kill("r1"), kill("r2")],
    },
  },
  "save-the-order": {
    solve: { "taking away a voter without the order": [kill("r4")], "cutting one off": [cutOff("r3")] },
    fail: {
      "restarting the old leader": [{ do: "restart", replica: "r1" }],
      "preventing every election": [{ do: "setNetwork", loss: 1 }],
      "waiting for more copies, too late": [mode("quorum")],
    },
  },
  "find-the-shoe": {
    solve: {
      "a search that is slower than the copy": [{ do: "link", from: "c3", to: "r3", latency: { constant: "1s" } }],
    },
    fail: {
      "letting the leader answer": [policy("leader")],
      "waiting for every copy": [mode("sync")],
      "repairing the link": [{ do: "link", from: "r1", to: "r3", reset: true }],
      "preventing the save": [cutOff("r3")],
    },
  },
  "end-the-storm": {
    solve: { "a longer queue timeout": [policy("any"), queueTimeout("800ms")] },
    fail: {
      "the lesson's remedies": [queueTimeout("500ms"), RETRY_BUDGET],
      "only removing the trigger": [policy("any")],
      "turning retries off": [policy("any"), { do: "setRetries", retries: 0 }],
      "a queue timeout far above the client's": [policy("any"), queueTimeout("10s")],
      "killing the leader": [kill("r1"), queueTimeout("500ms")],
    },
  },
  "lights-out": {
    solve: { "switching the east off before its line fails": [{ do: "crash", zone: "east" }] },
    fail: { "waiting for every copy": [mode("sync")], "preventing all saves": [{ do: "setNetwork", loss: 1 }] },
  },
};

const some = (ways: Ways) => Object.entries(ways).slice(0, caseCount(Object.keys(ways).length, 1));

describe.each(puzzleNames)("the puzzle %s", (name) => {
  const { solve, fail } = assertDefined(TRIED[name], "ways to try");

  it("is solved by its own solution, which needs all its moves, and has two hints and a reason", () => {
    const file = fileOf(name);
    expect(outcomeOf(file)).toMatchObject({ isSolved: true, moveCount: file.moves });
    expect(file.puzzle).toMatchObject({ hints: [expect.any(String), expect.any(String)], why: expect.any(String) });
    expect(compileTestScenario(file).warnings).toEqual([]);
  });

  it("is not solved by doing nothing", () => {
    expect(outcomeOf(withMoves(name, []))).toMatchObject({ isSolved: false, moveCount: 0, ruleViolation: undefined });
  });

  it.each(some(solve))("is also solved by %s", (_, moves) => {
    expect(outcomeOf(withMoves(name, moves)).isSolved).toBe(true);
  });

  it.each(some(fail))("is not solved by %s", (_, moves) => {
    expect(outcomeOf(withMoves(name, moves))).toMatchObject({ isSolved: false, ruleViolation: undefined });
  });
});

describe("the judge", () => {
  it("reports how much more time a slow remedy needs", () => {
    const file = withMoves("end-the-storm", [policy("any"), RETRY_BUDGET]);
    const { isSolved, extraTimeNeeded } = outcomeOf(file);
    expect(isSolved).toBe(false);
    const until = played(file).rules.until + assertDefined(extraTimeNeeded, "a late recovery");
    expect(outcomeOf({ ...file, until: `${until / 1e6}s` }).isSolved).toBe(true);
  });

  it.each(["lose-ten", "lights-out"].slice(0, caseCount(2, 1)))(
    "matches the CLI report for %s even when it samples progress",
    (name) => {
      const goal = [{ "latencyMs.write.count": { least: 1 } }, { events: { least: 1 } }, "AcknowledgedWritesKept"];
      const file = { ...fileOf(name), goal, puzzle: {} };
      const { report } = runScenario(compileTestScenario(file));
      const { readings } = outcomeOf(file, 7);
      expect(readings.at(-1)?.values).toEqual(played(file).rules.goal.map((one) => readRequirementValue(report, one)));
      expect(readings[0]?.values[1]).toBeLessThan(report.events);
    },
  );

  it("does not count a goal that is reached with too many moves", () => {
    const outcome = outcomeOf(withMoves("one-cut", [kill("r3"), { do: "pause", replica: "r4" }]));
    expect(outcome).toMatchObject({
      isSolved: false,
      moveCount: 2,
      ruleViolation: expect.stringContaining("only one move"),
    });
    expect(outcome.readings.at(-1)?.values[0]).toBeGreaterThan(5);
  });

  it("counts the time with two leaders until the old one hears of the new one, in any host", async () => {
    const { view: _, goal: __, moves: ___, puzzle: ____, ...file } = fileOf("two-leaders");
    const scenario = compileTestScenario({ ...file, actions: [{ ...cutOff("r1"), at: "2s", for: "3s" }] });
    const { twoLeadersSeconds } = runScenario(scenario).report;
    // The election ends 0.4 to 1.3 s after the partition, and a heartbeat arrives within 0.2 s of healing.
    expect(twoLeadersSeconds).toBeGreaterThan(1.7);
    expect(twoLeadersSeconds).toBeLessThan(2.9);
    expect((await runScenarioOverChannels(scenario)).report.twoLeadersSeconds).toBe(twoLeadersSeconds);
  });
});

describe("a move", () => {
  const link = (from: string, to: string) => ({ do: "cut", from, to });
  const quorum = (writeQuorum: number) => ({ do: "setQuorum", writeQuorum });

  it.each([
    ["both directions of a link", "lose-ten", [link("r1", "r2"), link("r2", "r1")], 1],
    ["two links", "lose-ten", [link("r1", "r2"), link("r1", "r3")], 2],
    ["two steps of a setting", "lose-ten", [quorum(2), quorum(1)], 1],
    ["two steps away", "lose-ten", ["20ms", "80ms"].map((extra) => ({ do: "distance", replica: "r2", extra })), 1],
    ["two settings", "lose-ten", [quorum(2), mode("async")], 2],
    ["a zone", "lights-out", [{ do: "crash", zone: "west" }], 1],
    ["two zones", "lights-out", ["m1", "m3"].map((machine) => ({ do: "crash", machine })), 2],
  ])("is counted for %s", (_, name, moves, count) => {
    expect(movesIn(played(withMoves(name, moves)).inputs)).toHaveLength(count);
  });

  it.each([
    [{ do: "setRates", writesPerSecond: 0 }, "request rates"],
    [{ do: "gameDay", fault: "crash" }, "Random faults"],
  ])("is not allowed to be %j", (move, words) => {
    const { inputs, rules } = played(withMoves("lose-ten", [move]));
    expect(findRuleViolation(inputs, rules)).toContain(words);
  });
});

describe("sim", () => {
  const sim = (file: unknown) => runSeeds(compileTestScenario(file), { seedCount: undefined, host: "inline" }, []);

  it("says that the puzzle in the manual is solved by its script", async () => {
    const manual = readRepositoryFile("docs/guides/writing-lessons.md");
    const [, text = ""] = /## Write a puzzle\n.*?```json\n(.*?)```/s.exec(manual) ?? [];
    expect(await sim(JSON.parse(text))).toMatchObject({
      exitCode: 0,
      reasons: ["The goal is reached with 2 of 2 moves: unavailableSeconds is 3."],
    });
  });

  it("ends with 3 where the script misses the goal, or where no move is needed", async () => {
    expect(await sim(withMoves("two-leaders", [kill("r1")]))).toMatchObject({
      exitCode: 3,
      reasons: ["The goal is not reached with 1 of 1 move: twoLeadersSeconds is 0, but must be at least 3."],
    });
    const { exitCode, reasons } = await sim({ ...fileOf("two-leaders"), goal: ["ElectionSafety"], puzzle: {} });
    expect([exitCode, reasons[1]]).toEqual([
      3,
      "The goal is reached without any move. Make the goal stricter so that the puzzle needs solving.",
    ]);
  });
});

it.each([
  [{ moves: undefined }, "moves: is missing"],
  [{ goal: undefined }, "goal: is missing"],
  [{ goal: [] }, "goal: must contain at least one guarantee or limit"],
  [{ goal: [{ "writes.lots": { least: 1 } }] }, "goal[0].writes.lots: unknown report figure"],
  [{ puzzle: { labels: { "writes.lots": "lost" } } }, "puzzle.labels.writes.lots: is not in the goal"],
  [{ scenes: [{ at: "1s", say: "Look." }] }, "goal: cannot be combined with scenes"],
  [{ until: "2s" }, "until: must be later than view.at"],
])("a puzzle with %j is refused", (change, words) => {
  expect(() => compileTestScenario({ ...fileOf("lose-ten"), ...change })).toThrow(words);
});
