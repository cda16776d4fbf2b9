// Checks each lesson against its run: for every seed, the tempting answer is wrong, exactly one choice is right, and
// the explanation's conditions hold.
import { describe, expect, it } from "vitest";
import { replicaIds } from "../../src/base/ids.ts";
import { LESSON_VALIDATION_SEEDS, validateLesson } from "../../src/cli/validateLesson.ts";
import { lessonNames } from "../../src/data/lessons/catalog.ts";
import { suggestedLectures } from "../../src/data/lessons/suggestedLectures.ts";
import {
  explainWrongGuess,
  formatGuess,
  formatSceneAnswer,
  isCorrectGuess,
} from "../../src/data/scenarios/lessons/lessonAnswers.ts";
import { compileButtonActions } from "../../src/data/scenarios/lessons/lessonButtons.ts";
import type { Scenario } from "../../src/data/scenarios/scenario.ts";
import type { Guess, SceneQuestion } from "../../src/model/protocol/lessons/lessonScenes.ts";
import { caseCount, isLongSuite } from "../support/cases.ts";
import { ALL, compileLesson } from "./lessonsHelpers.ts";

/** Removes guess trials, what-if values and exercises, which each need extra runs. */
function ownRunOf(lesson: Scenario): Scenario {
  const scenes = lesson.scenes.map(({ turn: _turn, ask, ...scene }) => {
    if (ask === undefined) return scene;
    const { wrong: _wrong, drag: _drag, ...question } = ask;
    return { ...scene, ask: question };
  });
  return { ...lesson, scenes };
}

const trials = new Map<string, ReturnType<typeof validateLesson>>();

/** Cached, because these runs dominate the test time. */
function checkLessonCached(name: string): ReturnType<typeof validateLesson> {
  const before = trials.get(name);
  if (before !== undefined) return before;
  const isAgain = name.startsWith("again/");
  const all = isAgain ? 5 : LESSON_VALIDATION_SEEDS.length;
  const others = LESSON_VALIDATION_SEEDS.slice(0, caseCount(all, 0)).map((seed) => compileLesson(name, seed));
  const own = compileLesson(name);
  // `test:all` uses only the lesson's own seed, and skips the extra runs of sharded, slow and follow-up lessons.
  const isWhole = isLongSuite || (own.config.shards === undefined && !isAgain && isTried(name));
  const trial = validateLesson(isWhole ? own : ownRunOf(own), others);
  trials.set(name, trial);
  return trial;
}

/** What the run of a lesson answers to its first question. */
function firstAnswer(name: string) {
  const { scenes } = compileLesson(name);
  const { plan } = checkLessonCached(name);
  const at = scenes.findIndex(({ ask }) => ask !== undefined);
  const [question, answer] = [scenes[at]?.ask, plan[at]?.answer];
  return question && answer && { words: formatSceneAnswer(question, answer) };
}

/** These run only in the long suite. */
const SLOW_LESSONS: ReadonlySet<string> = new Set([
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

const isTried = (name: string) => isLongSuite || !SLOW_LESSONS.has(name);

describe("every lesson", () => {
  it.each(lessonNames.filter(isTried))("%s matches its run for every seed", (name) => {
    expect(checkLessonCached(name).faults).toEqual([]);
  });

  it.each(lessonNames.filter((name) => isTried(`again/${name}`)))(
    "%s has a follow-up with a different answer",
    (name) => {
      const other = compileLesson(name).lesson?.another ?? "";
      expect(checkLessonCached(other).faults).toEqual([]);
      const [asked, again] = [name, other].map(firstAnswer);
      if (asked === undefined || again === undefined) throw new Error(`${name} asks nothing.`);
      // Repeating the previous answer must not work.
      expect(again.words).not.toBe(asked.words);
    },
  );
});

/** Enumerates the possible guesses. For a curve, returns only the tempting one. */
function fewGuesses({ config }: Scenario, question: SceneQuestion): readonly Guess[] {
  if (question.kind === "choose") return question.choices.map((_, at) => at);
  if (question.kind === "pick") return [0, ...replicaIds(config.cluster.replicaCount)];
  if (question.kind === "draw") return [question.tempting];
  const { low, high } = question.scale;
  return Array.from({ length: high - low + 1 }, (_, at) => low + at);
}

describe("a wrong guess", () => {
  it.each(ALL.filter(isTried))("is explained in %s, and its trial compiles to valid commands", (name) => {
    const made = compileLesson(name);
    const { config, scenes, lesson } = made;
    const { plan } = checkLessonCached(name);
    for (const [at, { ask }] of scenes.entries()) {
      const answer = plan[at]?.answer;
      if (ask === undefined || answer === undefined) continue;
      for (const guess of fewGuesses(made, ask).filter((one) => !isCorrectGuess(ask, answer, one))) {
        const reason = explainWrongGuess(ask, answer, guess);
        expect(reason?.fact, `${formatGuess(ask, guess)}, scene ${at + 1}`).toMatch(/\.$/);
        expect(reason?.trial?.after, `the run for ${formatGuess(ask, guess)}, scene ${at + 1}`).toMatch(/\.$/);
        expect(`${reason?.fact} ${reason?.cost}`).not.toMatch(/[{}]|most people/i);
      }
      for (const { trial } of ask.wrong ?? [])
        if (trial !== undefined) expect(compileButtonActions(trial.actions, config).length).toBeGreaterThan(0);
    }
    if (lesson?.firstStep !== undefined)
      expect(compileButtonActions(lesson.firstStep, config).length).toBeGreaterThan(0);
  });
});

/** The names of the positions of each right choice in a lesson's run. One choice can be both "option 2" and "last". */
function findWinningPositions(name: string): readonly (readonly string[])[] {
  const lesson = compileLesson(name);
  if (!lesson.scenes.some(({ ask }) => ask?.kind === "choose")) return [];
  const { plan } = checkLessonCached(name);
  return lesson.scenes.flatMap(({ ask }, scene) => {
    const answer = plan[scene]?.answer;
    if (ask?.kind !== "choose") return [];
    if (answer === undefined) throw new Error(`Scene ${scene + 1} of ${name} has no answer.`);
    const at = ask.choices.findIndex((_, guess) => isCorrectGuess(ask, answer, guess));
    return [at === ask.choices.length - 1 ? [`option ${at + 1}`, "last"] : [`option ${at + 1}`]];
  });
}

/** Describes each position that wins more than two thirds of the lessons' questions with choices. */
function findDominantPositions(names: readonly string[]): readonly string[] {
  const questions = names.flatMap(findWinningPositions);
  return [...new Set(questions.flat())].flatMap((position) => {
    const wins = questions.filter((positions) => positions.includes(position)).length;
    return 3 * wins > 2 * questions.length ? [`${position} wins ${wins} of ${questions.length}`] : [];
  });
}

describe("the position of the right choice", () => {
  it.each(suggestedLectures)("varies in the lecture $name, with and without follow-ups", ({ lessons }) => {
    expect(findDominantPositions(lessons)).toEqual([]);
    expect(findDominantPositions(lessons.flatMap((name) => [name, `again/${name}`]))).toEqual([]);
  });

  it("is reported when it wins more than two thirds of the questions", () => {
    expect(findDominantPositions(["one-write", "just-saved", "again/just-saved"])).toEqual([]);
    expect(findDominantPositions(["one-write", "just-saved", "one-more-replica", "again/just-saved"])).toEqual([
      "option 2 wins 3 of 4",
    ]);
    expect(findDominantPositions(["just-saved", "cut-off-shop"])).toEqual(["last wins 2 of 2"]);
  });
});
