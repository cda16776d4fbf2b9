// Checks that a saved lecture round-trips, and that invalid or expired data is rejected.

import * as fc from "fast-check";
import { expect, it } from "vitest";
import { ZERO } from "../../../../../src/base/units.ts";
import { REVERSED_QUESTIONS } from "../../../../../src/data/lessons/choiceOrder.ts";
import { isLectureId, type Lecture } from "../../../../../src/view/store/lessons/lectureState.ts";
import {
  createLessonProgress,
  getSceneQuestion,
  type LessonPhase,
  type LessonProgress,
  resumeLessonProgress,
} from "../../../../../src/view/store/lessons/lessonProgress.ts";
import type { LoadedLesson } from "../../../../../src/view/store/lessons/lessonState.ts";
import { createViewStore } from "../../../../../src/view/store/viewStore.ts";
import { loadBuiltInLesson, loadBuiltInLessons } from "../../../../../src/view/ui/teaching/lessons/builtInLessons.ts";
import {
  parseSavedLecture,
  restoreLectureLesson,
  restoreVotes,
  serializeLecture,
} from "../../../../../src/view/ui/teaching/presenter/savedLecture.ts";
import { caseCount } from "../../../../support/cases.ts";

const lessons = loadBuiltInLessons();
const id = "lecture-1";
if (!isLectureId(id)) throw new Error("That should be an id.");

const hands = fc.option(fc.nat(200), { nil: undefined });
const count = fc.array(hands, { maxLength: 6 });
const votes = fc.record({
  first: count,
  second: fc.option(count, { nil: undefined }),
  talkingSince: fc.option(fc.nat(), { nil: undefined }),
});

/** The key of a question: a lesson's name and the number of a scene. */
const question = fc.tuple(fc.string(), fc.nat(9)).map(([name, scene]) => `${name} ${scene}`);

/** A plan in which every question has its answer. */
function begunOf({ lesson }: LoadedLesson): LessonProgress {
  const answer = { reveal: ZERO, value: 0, curve: [], provided: [] };
  return createLessonProgress(
    lesson,
    lesson.scenes.map(() => ({ at: ZERO, answer })),
  );
}

/** An arbitrary position in a lesson. */
const place = fc
  .record({ scenario: fc.constantFrom(...lessons), scene: fc.nat(9), isShown: fc.boolean(), isOwn: fc.boolean() })
  .map(({ scenario, scene, isShown, isOwn }) => {
    const begun = begunOf(scenario);
    const at = scene % scenario.lesson.scenes.length;
    const asks = getSceneQuestion({ ...begun, sceneIndex: at }) !== undefined;
    const step: LessonPhase = asks ? (isShown ? "answered" : "asking") : "said";
    const lessonProgress: LessonProgress = { ...begun, sceneIndex: at, step };
    return { lessonProgress, scenario: isOwn ? { ...scenario, name: "my-own" } : scenario };
  });

it("restores the scene, the timers and both rounds of votes", async () => {
  await fc.assert(
    fc.property(place, fc.dictionary(question, votes), fc.nat(), ({ lessonProgress, scenario }, counted, beganAt) => {
      const lecture: Lecture = {
        id,
        isBlack: false,
        beganAt,
        timedLesson: { lesson: scenario.lesson, began: beganAt + 1 },
        timetableStart: { began: beganAt, minute: 5 },
        votes: counted,
      };
      const state = { ...createViewStore().getState(), scenario, lessonProgress, lecture };
      const left = parseSavedLecture(serializeLecture(state, lecture, 1_000), 2_000);
      expect(left).toMatchObject({
        began: beganAt,
        course: { began: beganAt, minute: 5 },
        place: { began: beganAt + 1 },
      });
      expect(left && restoreVotes(left)).toEqual({ ...counted });
      const again = left?.place && restoreLectureLesson(left.place);
      if (again == null || "problem" in again || left?.place == null) throw new Error("There should be a lesson.");
      expect(again.inputs).toEqual(scenario.inputs);
      expect(again.lesson?.scenes).toEqual(scenario.lesson.scenes);
      const guesses = left.place.guesses.map((guess) => guess ?? undefined);
      expect(resumeLessonProgress(begunOf(scenario), { ...left.place, sceneIndex: left.place.at, guesses })).toEqual(
        lessonProgress,
      );
    }),
    { numRuns: caseCount(12, 4) },
  );
});

it("rejects invalid text and expired lectures", async () => {
  const { getState } = createViewStore();
  const lecture = { id, isBlack: false, beganAt: 0, timedLesson: undefined, timetableStart: undefined, votes: {} };
  const text = serializeLecture(getState(), lecture, 0);
  expect(parseSavedLecture(text, 60_000)).toBeDefined();
  expect(parseSavedLecture(text, 24 * 3_600_000)).toBeUndefined();
  await fc.assert(
    fc.property(fc.oneof(fc.string(), fc.json()), (other) => {
      expect(parseSavedLecture(other, 0)).toBeUndefined();
    }),
    { numRuns: 100 },
  );
});

function loadLesson(name: string): LoadedLesson {
  const scenario = loadBuiltInLesson(name);
  if ("problem" in scenario) throw new Error(scenario.problem);
  return scenario;
}

it.each([...REVERSED_QUESTIONS])("the reversed question %s has %i choices", (key, count) => {
  const [name = "", scene] = key.split(" ");
  expect(loadLesson(name).lesson.scenes[Number(scene)]?.ask).toHaveProperty("choices.length", count);
});

it("saves the whole lesson only if it differs from the built-in lesson of the same name", () => {
  const lecture = { id, isBlack: false, beganAt: 0, timedLesson: undefined, timetableStart: undefined, votes: {} };
  const save = (scenario: LoadedLesson) => {
    const state = { ...createViewStore().getState(), scenario, lessonProgress: begunOf(scenario), lecture };
    return parseSavedLecture(serializeLecture(state, lecture, 0), 0)?.place;
  };
  const builtIn = loadLesson("unclean-election");
  const scenes = builtIn.lesson.scenes.slice(1);
  const other = save({ ...builtIn, lesson: { ...builtIn.lesson, scenes } });
  expect(save(builtIn)?.text).toBeNull();
  expect(other && restoreLectureLesson(other)).toMatchObject({ lesson: { scenes } });
});
