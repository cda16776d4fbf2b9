// Checks that the class sees a question's context, while only the lecturer sees how to count hands.
import { expect, it } from "vitest";
import { ZERO } from "../../../../../src/base/units.ts";
import { isLectureId, questionKey } from "../../../../../src/view/store/lessons/lectureState.ts";
import { createLessonProgress } from "../../../../../src/view/store/lessons/lessonProgress.ts";
import { createViewStore } from "../../../../../src/view/store/viewStore.ts";
import { loadBuiltInLessons } from "../../../../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { buildLectureView } from "../../../../../src/view/ui/teaching/presenter/lectureView.ts";

const id = "lecture-1";
if (!isLectureId(id)) throw new Error("That should be an id.");
const lecture = { id, isBlack: false, beganAt: 0, timedLesson: undefined, timetableStart: undefined, votes: {} };

it.each(loadBuiltInLessons())(
  "$name: shows the scene's sentence above its question, even while hands are counted",
  (scenario) => {
    const { lesson } = scenario;
    const answer = { reveal: ZERO, value: 0, curve: [], provided: [] };
    const begun = createLessonProgress(
      lesson,
      lesson.scenes.map(({ provided }) => ({ at: ZERO, answer, provided: provided?.map(({ is }) => is.low) })),
    );
    for (const [at, { say, ask }] of lesson.scenes.entries()) {
      if (ask === undefined) continue;
      const lessonProgress = { ...begun, sceneIndex: at, step: "asking" as const };
      const state = { ...createViewStore().getState(), scenario, lessonProgress, lecture };
      const asked = buildLectureView(state);
      expect(asked?.title).toBe(ask.words);
      expect(asked?.premise.startsWith(say.split("{")[0] ?? say)).toBe(true);
      expect(asked?.notes).toMatch(/Count hands/);
      const votes = { [questionKey(state) ?? ""]: { first: [3, 4], second: undefined, talkingSince: undefined } };
      const counted = buildLectureView({ ...state, lecture: { ...lecture, votes } });
      expect(counted?.premise).toBe(asked?.premise);
      expect(counted?.more).toBe("7 hands counted.");
      expect(counted?.notes).not.toMatch(/Count hands/);
    }
  },
);
