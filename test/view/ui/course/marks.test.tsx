// The picture of each chapter marks what an answer names, and before the vote that bears no sign which the others lack.
import { act, waitFor } from "@testing-library/react";
import { beforeEach, expect, it } from "vitest";
import { present } from "../../../../src/base/assert.ts";
import { nameOf } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import { chapterNames, thirdPart } from "../../../../src/data/course/course.ts";
import { afterWords, answerWords } from "../../../../src/data/scenarios/answers.ts";
import { answerOf, type CourseStep, sceneOf } from "../../../../src/view/store/course.ts";
import { lookOf } from "../../../../src/view/ui/course/CoursePins.tsx";
import type { ChapterLesson } from "../../../../src/view/ui/course/chapters.ts";
import { searchIn } from "../../../../src/view/ui/course/reveal.ts";
import { Stage } from "../../../../src/view/ui/stage/Stage.tsx";
import { everyCase } from "../../../support/cases.ts";
import { lessonNamed, lessonStops } from "../../../support/lessonStops.ts";
import { beOnDesk } from "../../../support/phone.ts";
import { renderApp } from "../../../support/renderApp.tsx";

beforeEach(beOnDesk);

/** The signs that each thing in the picture bears, by its name. */
type Signs = ReadonlyMap<string, readonly string[]>;

/** The words inside an element, but for those that are hidden. Numbers and names are no signs. */
function wordsIn(node: Node): readonly string[] {
  if (node instanceof Element && node.matches("[hidden], [display=none], .only-read")) return [];
  if (node instanceof Text) return node.data.match(/\b[a-z]{3,}\b/g) ?? [];
  return [...node.childNodes].flatMap(wordsIn);
}

/** The words of each server on the stage. The leader is known from the first scene on, so its word tells nothing. */
function signsOfServers(): Signs {
  const servers = [...document.querySelectorAll<HTMLElement>(".stage-replica")];
  return new Map(servers.map((one) => [`r${one.dataset.replica}`, wordsIn(one).filter((word) => word !== "leader")]));
}

/** The signs of the things in `named` that nothing else bears. */
function ownSigns(signs: Signs, named: readonly string[]): readonly string[] {
  const common = [...signs].flatMap(([name, own]) => (named.includes(name) ? [] : own));
  return named.flatMap(
    (name) => signs.get(name)?.flatMap((sign) => (common.includes(sign) ? [] : `${name} ${sign}`)) ?? [],
  );
}

const serversIn = (text: string): readonly string[] => [...new Set(text.match(/\br\d\b/g))];

/** Renders the picture of a chapter. The returned function shows one of its steps. */
async function pictured(lesson: ChapterLesson) {
  const { stopAt } = await lessonStops(lesson);
  const { frame: first } = await stopAt(0, "said");
  const { store, emit } = await renderApp({ frame: first, shows: "plain", only: <Stage /> });
  return async (at: number, step: CourseStep) => {
    const { course, frame } = await stopAt(at, step);
    act(() => store.setState({ lesson, course }));
    await emit(frame);
    return course;
  };
}

/** For each question of a chapter: the signs that tell its answer before the vote, and the marks after it. */
async function marksOfCluster(lesson: ChapterLesson) {
  const show = await pictured(lesson);
  const found = [];
  for (const [at, { ask, picture }] of lesson.chapter.scenes.entries()) {
    if (ask === undefined) continue;
    const asking = await show(at, "asking");
    const [signs, ringed] = [signsOfServers(), lookOf(asking)];
    const answered = await show(at, "answered");
    const truth = present(answerOf(answered), "an answer");
    const named = serversIn(`${answerWords(ask, truth)} ${afterWords(ask, truth)}`);
    // A server that the question itself is about may show what the question says of it.
    const asked = serversIn(`${sceneOf(asking)?.say} ${ask.words}`);
    const unasked = named.filter((name) => !asked.includes(name));
    const ring = ringed !== undefined && unasked.includes(nameOf(ringed)) ? [`${nameOf(ringed)} ring`] : [];
    if (picture !== "map")
      await waitFor(() => expect(document.querySelector(".course-look[data-shows]")).not.toBeNull());
    const marked = lookOf(answered);
    const hasSearch = searchIn({ lesson }, answered) !== undefined;
    found.push({
      ask,
      named,
      marked: marked && nameOf(marked),
      hasSearch,
      signs,
      early: [...ring, ...ownSigns(signs, unasked)],
    });
  }
  return found;
}

/** Every commit tries a chapter of each kind: with a ring, a search, a map, peers, and changes of members. */
const WITH_EVERY_COMMIT = ["who-leads", "just-saved", "what-is-an-embedding", "deleted-shoe", "never-starts"];

it.each(everyCase ? chapterNames.filter((name) => !thirdPart.includes(name)) : WITH_EVERY_COMMIT)(
  "%s marks its answer, and not before",
  async (name) => {
    const questions = await marksOfCluster(lessonNamed(name));
    expect(questions.length).toBeGreaterThan(0);
    for (const { ask, named, marked, hasSearch, signs, early } of questions) {
      expect(signs.size).toBeGreaterThanOrEqual(3);
      expect(early, ask.words).toEqual([]);
      if (named.length > 0) expect(named, ask.words).toContain(marked);
      expect(hasSearch, ask.words).toBe("client" in ask.measure);
    }
  },
);

it("finds a question that is asked when the stage already tells its answer", async () => {
  const lesson = lessonNamed("kept-letter");
  const scenes = lesson.chapter.scenes.map((scene) =>
    scene.ask === undefined ? scene : { ...scene, at: seconds(5.9) },
  );
  const [late] = await marksOfCluster({ ...lesson, chapter: { ...lesson.chapter, scenes } });
  expect(late?.early).toContain("r1 keeps");
});
