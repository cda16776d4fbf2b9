// Numbers that can be dragged: their keys are checked with every choice of values, and `--scenes` finds a drag that says nothing.
import { describe, expect, it } from "vitest";
import { present } from "../../src/base/assert.ts";
import { chapterFile, chapterNames } from "../../src/data/course/course.ts";
import { resultSentence } from "../../src/data/scenarios/dragRuns.ts";
import { lessonScenario } from "../../src/data/scenarios/scenesFile.ts";
import { tryLesson } from "../../src/lab/scenes.ts";
import { lessonNamed } from "../support/lessonStops.ts";
import { readScenario } from "../support/scenarioText.ts";

const COPIES = { name: "copies", label: "Copies", values: [1, 2, 3], start: 2 };
const SET = { at: "1s", do: "setQuorum", writeQuorum: "{copies}" };

/** The first chapter, with `change` in the drag of its question. */
function withDrag(change: object) {
  const changed = (key: string, value: object) => (key === "drag" ? { ...value, ...change } : value);
  return readScenario(JSON.stringify(chapterFile("one-write"), changed));
}

function tried(change: object) {
  const lesson = withDrag(change);
  if (!lesson.ok) throw new Error(lesson.problem);
  return tryLesson(lesson.value, []);
}

it("stands in the chapters that tell a number", () => {
  const chapters = chapterNames.map((name) => lessonNamed(name).chapter);
  const having = chapters.filter(({ scenes }) => scenes.some(({ ask }) => ask?.drag !== undefined));
  expect(having.map(({ facts }) => facts.chapter)).toEqual([1, 2, 5, 9, 11, 17, 21, 22]);
});

it("takes each answer from a run of its own", () => {
  const times = tried({}).lines.flatMap((line) => /Drag: .* waits (\d+) ms/.exec(line)?.[1] ?? []);
  const [alone = 0, withNear = 0, withFar = 0] = times.map(Number);
  expect(withNear - alone).toBe(2 * 25);
  // The ways of the shop vary by 5 ms each.
  expect(Math.abs(withFar - alone - 2 * 80)).toBeLessThanOrEqual(5);
});

it("is written into a lesson's file as it was read", () => {
  const { inputs, chapter, title } = lessonNamed("write-meets-read");
  const again = readScenario(JSON.stringify(lessonScenario(inputs, { ...chapter, title })));
  expect(again.ok && again.value.scenes).toEqual(chapter.scenes);
});

it("says the former result beside each one that has changed", () => {
  const drag = present(lessonNamed("write-meets-read").chapter.scenes[1]?.ask?.drag, "the drag");
  expect(resultSentence(drag, [3, 10.2, 512], [0, 9.8, 12])).toBe(
    "Shoe found: yes (was no). The save takes 10 ms, the search 512 ms (was 12 ms).",
  );
  expect(resultSentence(drag, [])).toBe("Shoe found: none. The save takes none, the search none.");
});

describe("a file is refused", () => {
  const many = { name: "many", label: "Many", values: Array.from({ length: 11 }, (_, at) => at), start: 0 };
  it.each<[object, string]>([
    [{ numbers: [{ ...COPIES, values: [2, 1] }] }, "numbers[0].values: must rise"],
    [{ numbers: [{ ...COPIES, start: 5 }] }, "numbers[0].start: must be one of"],
    [{ numbers: [{ ...COPIES, with: { at: ["1s"] } }] }, "numbers[0].with.at: must have 3 entries"],
    [{ numbers: [{ ...COPIES, look: "r7" }] }, "numbers[0].look"],
    [{ numbers: [COPIES, many] }, "numbers: must make at most 30 runs together, and make 33"],
    [{ numbers: [{ ...COPIES, values: [2, 4] }] }, "do[0].writeQuorum"],
    [{ say: "What if?" }, "say: must name {copies} once"],
    [{ after: "It takes {long}." }, "after: names {long}"],
    [{ after: "It takes {value}." }, 'after: names {value}, which is not in "results": "It takes {value}."'],
    [{ do: [{ ...SET, writeQuorum: "{copy}" }] }, "do[0].writeQuorum"],
    [{ do: [{ at: "1s", do: "crash", replica: "r2", for: "{copies}s" }] }, "do[0].for: has no place in a drag"],
    [{ do: [{ ...SET, at: undefined }] }, "do[0].at: is missing"],
    [{ do: [{ ...SET, writeQuorum: 2 }] }, 'numbers[0].name: must stand in "do"'],
    [{ results: [{ name: "time", measure: { of: "moves" } }] }, "results[0].measure.of"],
  ])("with %j", (change, problem) => {
    expect(withDrag(change)).toMatchObject({ ok: false, problem: expect.stringContaining(`ask.drag.${problem}`) });
  });
});

describe("the test of a lesson finds a drag", () => {
  it.each<[string, object, string]>([
    ["that starts elsewhere than its run", { numbers: [{ ...COPIES, start: 3 }] }, "its drag starts with"],
    ["that changes nothing", { do: [{ ...SET, at: "2400ms" }] }, "no value of its drag changes a result"],
    ["that leaves out nothing", { without: ["1500ms"] }, "at 1.500 s, and there are none"],
    ["that ends too early", { until: "2100ms" }, "has a result that never comes"],
  ])("%s", (_, change, fault) => {
    expect(tried(change).faults).toEqual([expect.stringContaining(fault)]);
  });
});
