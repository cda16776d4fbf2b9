// What-if values are validated for every combination, and `--scenes` reports those that show nothing useful.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { validateLesson } from "../../src/cli/validateLesson.ts";
import { lessonNames } from "../../src/data/lessons/catalog.ts";
import { findLessonFile } from "../../src/data/lessons/lessonIndex.ts";
import { lessonToScenario } from "../../src/data/scenarios/lessons/lessonFile.ts";
import { formatWhatIfResult } from "../../src/data/scenarios/lessons/whatIfRuns.ts";
import { lessonNamed } from "../support/lessonStops.ts";
import { readScenario } from "../support/scenarioText.ts";

const COPIES = { name: "copies", label: "Copies", values: [1, 2, 3], start: 2 };
const SET = { at: "1s", do: "setQuorum", writeQuorum: "{copies}" };

/** The first lesson, with `change` applied to its what-if block. */
function withDrag(change: object) {
  const changed = (key: string, value: object) => (key === "drag" ? { ...value, ...change } : value);
  return readScenario(JSON.stringify(findLessonFile("one-write"), changed));
}

function tried(change: object) {
  const lesson = withDrag(change);
  if (!lesson.ok) throw new Error(lesson.problem);
  return validateLesson(lesson.value, []);
}

it("appears in the expected lessons", () => {
  const having = lessonNames.filter((name) =>
    lessonNamed(name).lesson.scenes.some(({ ask }) => ask?.drag !== undefined),
  );
  expect(having).toEqual([
    "one-write",
    "far-copy",
    "other-continent",
    "cut-off-shop",
    "forty-orders",
    "write-meets-read",
    "seventh-machine",
    "retry-storm",
    "bad-delete",
    "one-search-twice",
    "nearest-shard",
  ]);
});

it("computes each result from a separate run", () => {
  const times = tried({}).lines.flatMap((line) => /Drag: .* waits (\d+) ms/.exec(line)?.[1] ?? []);
  const [alone = 0, withNear = 0, withFar = 0] = times.map(Number);
  expect(withNear - alone).toBe(2 * 25);
  // The client's latency varies by 5 ms in each direction.
  expect(Math.abs(withFar - alone - 2 * 80)).toBeLessThanOrEqual(5);
});

it("round-trips through a lesson file", () => {
  const { inputs, lesson, title } = lessonNamed("write-meets-read");
  const again = readScenario(JSON.stringify(lessonToScenario(inputs, { ...lesson, title })));
  expect(again.ok && again.value.scenes).toEqual(lesson.scenes);
});

it("shows the previous value next to each changed result", () => {
  const drag = assertDefined(lessonNamed("write-meets-read").lesson.scenes[1]?.ask?.drag, "the drag");
  expect(formatWhatIfResult(drag, [3, 10.2, 512], [0, 9.8, 12])).toBe(
    "Shoe found: yes (was no). The write takes 10 ms, the search 512 ms (was 12 ms).",
  );
  expect(formatWhatIfResult(drag, [])).toBe("Shoe found: none. The write takes none, the search none.");
});

describe("a file is refused", () => {
  const many = { name: "many", label: "Many", values: Array.from({ length: 11 }, (_, at) => at), start: 0 };
  it.each<[object, string]>([
    [{ numbers: [{ ...COPIES, values: [2, 1] }] }, "numbers[0].values: must be in ascending order"],
    [{ numbers: [{ ...COPIES, start: 5 }] }, "numbers[0].start: must be one of"],
    [{ numbers: [{ ...COPIES, with: { at: ["1s"] } }] }, "numbers[0].with.at: must have 3 entries"],
    [{ numbers: [{ ...COPIES, look: "r7" }] }, "numbers[0].look"],
    [{ numbers: [COPIES, many] }, "numbers: the values form 33 combinations, but the limit is 30"],
    [{ numbers: [{ ...COPIES, values: [2, 4] }] }, "do[0].writeQuorum"],
    [{ say: "What if?" }, "say: {copies} must appear exactly once"],
    [{ after: "It takes {long}." }, "after: {long} is not defined"],
    [
      { after: "It takes {value}." },
      'after: {value} is not defined. Add it to "results", or remove it from "It takes {value}."',
    ],
    [{ do: [{ ...SET, writeQuorum: "{copy}" }] }, "do[0].writeQuorum"],
    [
      { do: [{ at: "1s", do: "crash", replica: "r2", for: "{copies}s" }] },
      "do[0].for: is not allowed in the actions of a drag. Remove it.",
    ],
    [{ do: [{ ...SET, at: undefined }] }, "do[0].at: is missing"],
    [{ do: [{ ...SET, writeQuorum: 2 }] }, 'numbers[0].name: "copies" is never used'],
    [{ results: [{ name: "time", measure: { of: "moves" } }] }, "results[0].measure.of"],
  ])("with %j", (change, problem) => {
    expect(withDrag(change)).toMatchObject({ ok: false, problem: expect.stringContaining(`ask.drag.${problem}`) });
  });
});

describe("the lesson checker reports a what-if block", () => {
  it.each<[string, object, string]>([
    ["that starts elsewhere than its run", { numbers: [{ ...COPIES, start: 3 }] }, "the drag's initial values give"],
    ["that changes nothing", { do: [{ ...SET, at: "2400ms" }] }, "every value of the drag gives the same result"],
    ["that leaves out nothing", { without: ["1500ms"] }, "1.500 s, but no action happens at that time"],
    ["that ends too early", { until: "2100ms" }, "produces no result before the run ends"],
  ])("%s", (_, change, fault) => {
    expect(tried(change).faults).toEqual([expect.stringContaining(fault)]);
  });
});
