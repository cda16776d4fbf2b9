// Checks the lessons' texts and choices, and that the lesson checker finds a faulty lesson.
import { describe, expect, it } from "vitest";
import { validateLesson } from "../../src/cli/validateLesson.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { lessonNames } from "../../src/data/lessons/catalog.ts";
import { findLessonFile } from "../../src/data/lessons/lessonIndex.ts";
import { hasRetiredGuess, RETIRED_QUESTIONS } from "../../src/data/lessons/retiredQuestions.ts";
import { ALL, compileLesson } from "./lessonsHelpers.ts";

it("cut-off-shop writes both new products and new prices, as its text says", () => {
  const { items, initialCount } = datasetByName("products");
  const known = new Set(items.slice(0, initialCount).map(({ id }) => id));
  const written = compileLesson("cut-off-shop").commands.flatMap(({ command }) =>
    command.kind === "write" ? [known.has(command.draft.id)] : [],
  );
  expect(new Set(written)).toEqual(new Set([true, false]));
  const words = JSON.stringify(findLessonFile("cut-off-shop"));
  expect(words).toMatch(/prices fall, and new products arrive/);
  expect(words).not.toMatch(/has every product|copy of every product|new prices that/);
});

it.each(RETIRED_QUESTIONS)(
  "no question inherits the guesses of $lesson, scene $scene",
  ({ lesson, scene, choices }) => {
    const { scenes } = compileLesson(lesson);
    expect(scenes[scene]?.ask).toBeUndefined();
    const offered = scenes.flatMap(({ ask }) => (ask?.kind === "choose" ? ask.choices.map(({ say }) => say) : []));
    expect([hasRetiredGuess(lesson, choices), hasRetiredGuess(lesson, offered)]).toEqual([true, false]);
  },
);

it("refuses a copied index without two replicas to compare", () => {
  const scenes = [{ at: "1s", say: "A copy.", picture: "map", copiedIndex: true }];
  expect(() => compileLesson("vectors-or-indexes", 1, (file) => ({ ...file, scenes }))).toThrow(
    /copiedIndex needs two/,
  );
});

describe("every lesson", () => {
  it.each(lessonNames)("%s refers to other lessons by topic, because their numbers can change", (name) => {
    expect(JSON.stringify([name, `again/${name}`].map(findLessonFile))).not.toMatch(/\blessons? \d/i);
  });

  it.each(lessonNames)("%s has a gallery question and a take-home message", (name) => {
    const { lesson, scenes } = compileLesson(name);
    expect(lesson?.question).toMatch(/\?$/);
    expect(lesson?.takeHome).toMatch(/\.$/);
    expect(scenes.length).toBeGreaterThanOrEqual(2);
    expect(scenes.some(({ ask }) => ask !== undefined)).toBe(true);
  });
});

describe("the position of the right choice", () => {
  it.each(ALL)("is not hidden by putting no before yes in %s", (name) => {
    const orders = compileLesson(name).scenes.map(({ ask }) =>
      (ask?.kind === "choose" ? ask.choices : []).flatMap(({ say }) => /^(yes|no)(?=$|[,:])/i.exec(say)?.[0] ?? []),
    );
    expect(orders.map((words) => words.join(" ")).join("; ")).not.toMatch(/no yes/i);
  });
});

describe("the lesson checker", () => {
  const faultsWith = (name: string, part: string, other: string) => {
    const change = (file: object) => JSON.parse(JSON.stringify(file).replace(part, other));
    return validateLesson(compileLesson(name, undefined, change), [compileLesson(name, 2, change)]).faults;
  };

  it("finds a scene whose sentence is false", () => {
    const fault = '“saved” is 0, outside the range given in "provided"';
    expect(faultsWith("one-write", '{"of":"saved"},"is":0', '{"of":"saved"},"is":1')).toEqual([
      `scene 2: ${fault}`,
      `scene 2, seed 2: ${fault}`,
    ]);
  });

  it("finds a trial whose outcome contradicts its text", () => {
    expect(faultsWith("far-copy", '"mode":"sync"', '"mode":"quorum"')).toEqual([
      expect.stringMatching(/^scene 2: in the trial “wait for r3 too”, “time” is \d\d ms, outside/),
      expect.stringMatching(/^scene 2, seed 2: in the trial “wait for r3 too”/),
    ]);
  });

  it("finds a tempting answer that is right, and a condition that is false", () => {
    const change = (file: object) => {
      const text = JSON.stringify(file);
      return JSON.parse(text.replace('"tempting":"r2"', '"tempting":"r3"').replace('"is":[20,null]', '"is":0'));
    };
    const { faults } = validateLesson(compileLesson("who-leads", undefined, change), [
      compileLesson("who-leads", 1, change),
    ]);
    expect(faults).toEqual(
      ["scene 2", "scene 2, seed 1"].flatMap((where) => [
        `${where}: the tempting answer is right`,
        expect.stringMatching(new RegExp(`^${where}: “saved” is \\d+, outside the range given in "provided"$`)),
      ]),
    );
  });
});
