// Each chapter of the course asks what its run answers: for every seed the tempting answer is wrong, exactly one choice is true, and what
// the sentence after it relies on is so.
import { describe, expect, it } from "vitest";
import { replicaIds } from "../../src/base/ids.ts";
import { chapterFile, chapterNames } from "../../src/data/course/course.ts";
import { textbookTerms } from "../../src/data/course/textbookTerms.ts";
import { datasetByName } from "../../src/data/dataset.ts";
import { answerWords, guessWords, isRight, reasonOf } from "../../src/data/scenarios/answers.ts";
import { commandsOfButton } from "../../src/data/scenarios/buttons.ts";
import { checkScenario, compileScenario, type Scenario } from "../../src/data/scenarios/scenario.ts";
import { TRIED_SEEDS, tryLesson } from "../../src/lab/scenes.ts";
import type { Guess, SceneQuestion } from "../../src/model/protocol/scene.ts";
import { cases, everyCase } from "../support/cases.ts";

/** The chapter with `seed`, or its own; what is wrong with its file fails the test. */
function chapter(name: string, seed?: number, change: (file: object) => object = (file) => file): Scenario {
  const file = chapterFile(name);
  const checked = checkScenario(change(typeof file === "object" && file !== null ? file : {}));
  const made = checked.ok ? compileScenario(checked.value, { seed }) : checked;
  if (!made.ok) throw new Error(`${name}: ${made.problem}`);
  return made.value;
}

/** The lesson without its trials, drags and turns, each of which takes runs of its own. */
function ownRunOf(lesson: Scenario): Scenario {
  const scenes = lesson.scenes.map(({ turn: _turn, ask, ...scene }) => {
    if (ask === undefined) return scene;
    const { wrong: _wrong, drag: _drag, ...question } = ask;
    return { ...scene, ask: question };
  });
  return { ...lesson, scenes };
}

const trials = new Map<string, ReturnType<typeof tryLesson>>();

/** The lesson tried with its own seed and with some others: once, as its runs take nearly all the time here. */
function tried(name: string): ReturnType<typeof tryLesson> {
  const before = trials.get(name);
  if (before !== undefined) return before;
  const isAgain = name.startsWith("again/");
  const all = isAgain ? 5 : TRIED_SEEDS.length;
  const others = TRIED_SEEDS.slice(0, cases(all, 0)).map((seed) => chapter(name, seed));
  const own = chapter(name);
  // Every commit tries a lesson with its own seed. Of a store of shards, and after a missed guess, it tries only the lesson's own run.
  const isWhole = everyCase || (own.config.shards === undefined && !isAgain);
  const trial = tryLesson(isWhole ? own : ownRunOf(own), others);
  trials.set(name, trial);
  return trial;
}

/** What the run of a lesson answers to its first question. */
function firstAnswer(name: string) {
  const { scenes } = chapter(name);
  const { plan } = tried(name);
  const at = scenes.findIndex(({ ask }) => ask !== undefined);
  const [question, answer] = [scenes[at]?.ask, plan[at]?.answer];
  return question && answer && { words: answerWords(question, answer) };
}

it("the shop that is cut off misses new products besides new prices, and its words say so", () => {
  const { items, initialCount } = datasetByName("products");
  const known = new Set(items.slice(0, initialCount).map(({ id }) => id));
  const written = chapter("cut-off-shop").commands.flatMap(({ command }) =>
    command.kind === "write" ? [known.has(command.draft.id)] : [],
  );
  expect(new Set(written)).toEqual(new Set([true, false]));
  const words = JSON.stringify(chapterFile("cut-off-shop"));
  expect(words).toMatch(/prices fall, and new products arrive/);
  expect(words).not.toMatch(/has every product|copy of every product|new prices that/);
});

it("a textbook's term belongs to a chapter, and to one alone", () => {
  expect(chapterNames).toEqual(expect.arrayContaining(Object.keys(textbookTerms)));
  const terms = Object.values(textbookTerms);
  expect(new Set(terms).size).toBe(terms.length);
});

/** The runs that take longest are for the long run: a week of one replica, and the second runs of busy stores. */
const DEAR: ReadonlySet<string> = new Set([
  "week-asleep",
  ...[
    "week-asleep",
    "one-dead-machine",
    "one-leader-of-six",
    "six-times-the-saves",
    "two-dead-machines",
    "gone-for-good",
  ].map((name) => `again/${name}`),
]);

const isTried = (name: string) => everyCase || !DEAR.has(name);

describe("every chapter", () => {
  it.each(chapterNames.filter(isTried))("%s asks what its run answers, whatever the seed", (name) => {
    expect(tried(name).faults).toEqual([]);
  });

  it.each(chapterNames.filter((name) => isTried(`again/${name}`)))(
    "%s asks the same about another run after a missed guess",
    (name) => {
      const other = chapter(name).lesson?.another ?? "";
      expect(tried(other).faults).toEqual([]);
      const [asked, again] = [name, other].map(firstAnswer);
      if (asked === undefined || again === undefined) throw new Error(`${name} asks nothing.`);
      // Whoever only repeats the answer of before is wrong.
      expect(again.words).not.toBe(asked.words);
    },
  );

  it.each(chapterNames)("%s says what the gallery shows, and ends with a sentence to take home", (name) => {
    const { lesson, scenes } = chapter(name);
    expect(lesson?.question).toMatch(/\?$/);
    expect(lesson?.takeHome).toMatch(/\.$/);
    expect(scenes.length).toBeGreaterThanOrEqual(2);
    expect(scenes.some(({ ask }) => ask !== undefined)).toBe(true);
  });
});

/** Every lesson, and the other run of each. */
const ALL = chapterNames.flatMap((name) => [name, `again/${name}`]);

/** The guesses of which there are few. */
function fewGuesses({ config }: Scenario, question: SceneQuestion): readonly Guess[] {
  if (question.kind === "choose") return question.choices.map((_, at) => at);
  if (question.kind === "pick") return [0, ...replicaIds(config.cluster.replicaCount)];
  if (question.kind === "draw") return [question.tempting];
  const { low, high } = question.scale;
  return Array.from({ length: high - low + 1 }, (_, at) => low + at);
}

describe("whoever guesses wrong", () => {
  it.each(ALL.filter(isTried))("is told why in %s, and what can be tried is a command of its run", (name) => {
    const made = chapter(name);
    const { config, scenes, lesson } = made;
    const { plan } = tried(name);
    for (const [at, { ask }] of scenes.entries()) {
      const answer = plan[at]?.answer;
      if (ask === undefined || answer === undefined) continue;
      for (const guess of fewGuesses(made, ask).filter((one) => !isRight(ask, answer, one))) {
        const reason = reasonOf(ask, answer, guess);
        expect(reason?.fact, `${guessWords(ask, guess)}, scene ${at + 1}`).toMatch(/\.$/);
        expect(reason?.trial?.after, `the run for ${guessWords(ask, guess)}, scene ${at + 1}`).toMatch(/\.$/);
        expect(`${reason?.fact} ${reason?.cost}`).not.toMatch(/[{}]|most people/i);
      }
      for (const { trial } of ask.wrong ?? [])
        if (trial !== undefined) expect(commandsOfButton(trial.actions, config).length).toBeGreaterThan(0);
    }
    if (lesson?.firstStep !== undefined) expect(commandsOfButton(lesson.firstStep, config).length).toBeGreaterThan(0);
  });
});

describe("the trial", () => {
  const faultsWith = (name: string, part: string, other: string) => {
    const change = (file: object) => JSON.parse(JSON.stringify(file).replace(part, other));
    return tryLesson(chapter(name, undefined, change), [chapter(name, 2, change)]).faults;
  };

  it("finds a scene whose sentence is false", () => {
    const fault = "“saved” is 0, outside what is provided";
    expect(faultsWith("one-write", '{"of":"saved"},"is":0', '{"of":"saved"},"is":1')).toEqual([
      `scene 2: ${fault}`,
      `scene 2, seed 2: ${fault}`,
    ]);
  });

  it("finds a change that does not have the outcome that its sentence tells", () => {
    expect(faultsWith("far-copy", '"mode":"sync"', '"mode":"quorum"')).toEqual([
      expect.stringMatching(/^scene 2: in “make it wait for r3 too” “time” is \d\d ms, outside/),
      expect.stringMatching(/^scene 2, seed 2: in “make it wait for r3 too”/),
    ]);
  });

  it("finds a tempting answer that is right, and a condition that is false", () => {
    const change = (file: object) => {
      const text = JSON.stringify(file);
      return JSON.parse(text.replace('"tempting":"r2"', '"tempting":"r3"').replace('"is":[20,null]', '"is":0'));
    };
    const { faults } = tryLesson(chapter("who-leads", undefined, change), [chapter("who-leads", 1, change)]);
    expect(faults).toEqual(
      ["scene 2", "scene 2, seed 1"].flatMap((where) => [
        `${where}: the tempting answer is right`,
        expect.stringMatching(new RegExp(`^${where}: “saved” is \\d+, outside what is provided$`)),
      ]),
    );
  });
});
