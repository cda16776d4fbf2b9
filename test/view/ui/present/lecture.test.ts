// The class reads what a question is about, and the lecturer how hands are counted.
import { expect, it } from "vitest";
import { ZERO } from "../../../../src/base/units.ts";
import { beginCourse } from "../../../../src/view/store/course.ts";
import { isLectureId, questionKey } from "../../../../src/view/store/presenting.ts";
import { createViewStore } from "../../../../src/view/store/viewStore.ts";
import { allChapters } from "../../../../src/view/ui/course/chapters.ts";
import { lectureOf } from "../../../../src/view/ui/present/lecture.ts";

const lecture = "lecture-1";
if (!isLectureId(lecture)) throw new Error("That should be an id.");
const presenting = { lecture, isBlack: false, began: 0, chapter: undefined, course: undefined, votes: {} };

it.each(allChapters())("$name: the scene's sentence stands under its question until hands are counted", (lesson) => {
  const { chapter } = lesson;
  const answer = { reveal: ZERO, value: 0, curve: [], provided: [] };
  const begun = beginCourse(
    chapter,
    chapter.scenes.map(({ provided }) => ({ at: ZERO, answer, provided: provided?.map(({ is }) => is.low) })),
  );
  for (const [at, { say, ask }] of chapter.scenes.entries()) {
    if (ask === undefined) continue;
    const course = { ...begun, at, step: "asking" as const };
    const state = { ...createViewStore().getState(), lesson, course, presenting };
    const asked = lectureOf(state);
    expect(asked?.title).toBe(ask.words);
    expect(asked?.more.startsWith(say.split("{")[0] ?? say)).toBe(true);
    expect(asked?.notes).toMatch(/Count hands/);
    const votes = { [questionKey(state) ?? ""]: { first: [3, 4], second: undefined, talkingSince: undefined } };
    const counted = lectureOf({ ...state, presenting: { ...presenting, votes } });
    expect(counted?.more).toBe("7 hands counted.");
    expect(counted?.notes).not.toMatch(/Count hands/);
  }
});
