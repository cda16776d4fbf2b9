// Tests the order of a lecture's lessons and the planned time of each scene.
import { expect, it } from "vitest";
import { lessonNames } from "../../../../../src/data/lessons/catalog.ts";
import { suggestedLectures } from "../../../../../src/data/lessons/suggestedLectures.ts";
import { isLectureId } from "../../../../../src/view/store/lessons/lectureState.ts";
import { createLessonProgress } from "../../../../../src/view/store/lessons/lessonProgress.ts";
import { createViewStore, type ViewState } from "../../../../../src/view/store/viewStore.ts";
import { parseUrlQuery } from "../../../../../src/view/ui/shell/share/urlQuery.ts";
import { getNextLessonName } from "../../../../../src/view/ui/teaching/lessons/lessonNavigation.ts";
import { parseSavedLecture, serializeLecture } from "../../../../../src/view/ui/teaching/presenter/savedLecture.ts";
import { getLectureTiming, startLectureClocks } from "../../../../../src/view/ui/teaching/presenter/timetable.ts";
import { lessonNamed } from "../../../../support/lessonStops.ts";

const id = "lecture-1";
if (!isLectureId(id)) throw new Error("That should be an id.");
const lecture = { id, isBlack: false, beganAt: 0, votes: {}, timedLesson: undefined, timetableStart: undefined };

const follow = (followedLecture?: string): ViewState => ({
  ...createViewStore().getState(),
  followedLecture,
  lecture,
});
const timingOf = (state: ViewState) => getLectureTiming(state, state.lecture ?? lecture);

function open(before: ViewState, scenario: ReturnType<typeof lessonNamed>, realNow: number, at = 0) {
  const state = {
    ...before,
    scenario,
    lessonProgress: { ...createLessonProgress(scenario.lesson, []), sceneIndex: at },
  };
  return { ...state, lecture: startLectureClocks(state, realNow) };
}

it.each(
  suggestedLectures.flatMap(({ name, lessons }) =>
    [0, 2].map((skipped) => ({ name, lessons: lessons.slice(skipped) })),
  ),
)("leads through the lecture $name from $lessons.0, and schedules every scene", ({ name, lessons }) => {
  const minutes = lessons.reduce((sum, lesson) => sum + lessonNamed(lesson).lesson.metadata.minutes, 0);
  const played = [];
  let [state, planned] = [follow(name), 0];
  for (let next = lessons[0]; next !== undefined; next = getNextLessonName(state)) {
    const scenario = lessonNamed(next);
    for (const at of scenario.lesson.scenes.keys()) {
      state = open(state, scenario, 500 + planned, at);
      const { began, plan } = timingOf(state);
      expect([began, plan?.whole]).toEqual([500, minutes]);
      expect(plan?.lessons.map(({ say, isOpen }) => [say, isOpen])).toEqual(
        lessons.map((member) => [String(lessonNames.indexOf(member) + 1), member === next]),
      );
      expect(plan?.scene).toBeGreaterThan(planned);
      planned = plan?.scene ?? planned;
    }
    played.push(next);
  }
  expect(played).toEqual(lessonNames.filter((lesson) => lessons.includes(lesson)));
  expect(planned).toBeCloseTo(minutes, 6);
});

it.each([undefined, "introduction"])("gives a lesson outside the lecture %s its own clock", (name) => {
  const state = open(open(follow(name), lessonNamed("one-write"), 500), lessonNamed("far-copy"), 1_000);
  expect(timingOf(state)).toMatchObject({ began: 1_000, plan: { whole: 4, lessons: [] } });
  expect(getNextLessonName(state)).toBe("other-continent");
  expect(startLectureClocks(state, 2_000)).toBe(state.lecture);
  expect(startLectureClocks({ ...state, scenario: undefined }, 2_000)?.timedLesson).toBeUndefined();
});

it("keeps the timetable during a side run, and restarts it at an earlier lesson", () => {
  const state = open(follow("introduction"), lessonNamed("six-seconds"), 500, 1);
  const sideRun = {
    ...lessonNamed("again/six-seconds"),
    suspendedLesson: { scenario: state.scenario, progress: state.lessonProgress },
  };
  expect(timingOf(open(state, sideRun, 900))).toEqual(timingOf(state));
  expect(timingOf(open(state, lessonNamed("one-write"), 900))).toMatchObject({ began: 900, plan: { whole: 45 } });
});

it("keeps one clock across lesson files that state their minutes in a lecture", () => {
  const { lesson, ...scenario } = lessonNamed("one-write");
  const own = (low: number, high: number) => ({
    ...scenario,
    name: "own",
    lesson: { ...lesson, metadata: { ...lesson.metadata, lecture: { low, high } } },
  });
  expect(timingOf(open(open(follow(), own(0, 6), 500), own(6, 15), 900))).toMatchObject({
    began: 500,
    plan: { scene: 9, whole: 15 },
  });
});

it("saves the followed lecture", () => {
  const timed = { ...lecture, timetableStart: { began: 0, minute: 0 } };
  const texts = [serializeLecture(follow("raft"), timed, 0), serializeLecture(follow(), timed, 0)];
  expect(texts.map((text) => parseSavedLecture(text, 0)?.followedLecture)).toEqual(["raft", null]);
});

it.each([
  ["?lecture=raft", { scenario: { name: "who-leads" }, lectureName: "raft" }],
  ["?lecture=raft&lesson=log-repair", { scenario: { name: "log-repair" }, lectureName: "raft" }],
  ["?lecture=paxos", { problem: expect.stringMatching(/no lecture “paxos”.*raft/) }],
])("understands %s", (query, request) => {
  expect(parseUrlQuery(query)).toMatchObject(request);
});
