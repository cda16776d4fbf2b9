// Presenter buttons and vote counting.
import { describe, expect, it } from "vitest";
import { seconds } from "../../../../src/base/units.ts";
import type { PlannedScene, Scene, SceneQuestion } from "../../../../src/model/protocol/lessons/lessonScenes.ts";
import {
  getOtherVotingRound,
  isLectureId,
  type Lecture,
  type LectureState,
  PRESENTER_BUTTONS,
  resolvePresenterAction,
  selectVotes,
  sumVotes,
  toggleVotingRound,
  withCountedHands,
} from "../../../../src/view/store/lessons/lectureState.ts";
import {
  arriveAtStop,
  createLessonProgress,
  type GuidedLesson,
  LESSON_PHASES,
  type LessonPhase,
  nextScene,
  submitGuess,
} from "../../../../src/view/store/lessons/lessonProgress.ts";

const question: SceneQuestion = {
  kind: "choose",
  choices: [
    { say: "one", is: { low: 1, high: 1 } },
    { say: "two", is: { low: 2, high: 2 } },
  ],
  tempting: 0,
  words: "How many replicas have it?",
  hint: "",
  measure: { of: "copies" },
  because: "One answered.",
  until: seconds(3),
  after: "{answer}",
  provided: [],
  again: undefined,
};

function scene(ask: SceneQuestion | undefined): Scene {
  return { at: seconds(1), say: "A write comes.", look: undefined, speed: 1, figure: undefined, notes: "", ask };
}

const lesson: GuidedLesson = {
  metadata: { chapter: 1, question: "?", minutes: 5, lecture: undefined, takeHome: "!", tryThis: "" },
  scenes: [scene(undefined), scene(question)],
  until: seconds(5),
};
const plan: readonly PlannedScene[] = [
  { at: seconds(1), answer: undefined },
  { at: seconds(2), answer: { reveal: seconds(3), value: 2, curve: [], provided: [] } },
];

const id = "lecture-1";
if (!isLectureId(id)) throw new Error("That should be an id.");
const lecture: Lecture = {
  id,
  isBlack: false,
  beganAt: 0,
  timedLesson: undefined,
  timetableStart: undefined,
  votes: {},
};

/** A lecture at the lesson's second scene, which has a question. */
function at(step: LessonPhase): LectureState {
  const lessonProgress = { ...createLessonProgress(lesson, plan), sceneIndex: 1, step };
  return { scenario: { name: "one-write", lesson }, lessonProgress, lecture, loadingScenario: undefined };
}

const free: LectureState = { scenario: undefined, lessonProgress: undefined, lecture, loadingScenario: undefined };

/** The state after a change of the lecture. */
function after(state: LectureState, change: (state: LectureState) => Lecture | undefined): LectureState {
  return { ...state, lecture: change(state) };
}

describe("a presenter button", () => {
  it.each([
    ["coming", "arrive"],
    ["said", "nextScene"],
    ["asking", "reveal"],
    ["watching", "arrive"],
    ["answered", "nextScene"],
    ["over", "nextLesson"],
  ] as const)("maps next in phase %s to %s", (step, deed) => {
    expect(resolvePresenterAction(at(step), "next")).toBe(deed);
  });

  it("pauses or slows playback only between stops", () => {
    for (const press of ["pause", "slow"] as const) {
      const moved = LESSON_PHASES.filter((step) => resolvePresenterAction(at(step), press) === press);
      expect(moved).toEqual(["coming", "watching"]);
      expect(resolvePresenterAction(free, press)).toBe(press);
    }
  });

  it("moves between key events when no lesson is open", () => {
    expect([resolvePresenterAction(free, "next"), resolvePresenterAction(free, "back")]).toEqual([
      "nextTurn",
      "turnBefore",
    ]);
  });

  it.each(PRESENTER_BUTTONS)("%s only restores a blacked-out screen", (press) => {
    const dark = { ...lecture, isBlack: true };
    expect(resolvePresenterAction({ ...at("asking"), lecture: dark }, press)).toBe("lift");
    expect(resolvePresenterAction({ ...free, lecture: dark }, press)).toBe("lift");
  });

  it("waits while a lesson loads, and works as soon as it is ready", () => {
    const loadingScenario = { lesson: { ...lesson } };
    for (const before of [free, ...LESSON_PHASES.map(at)]) {
      const opening = { ...before, loadingScenario };
      expect([resolvePresenterAction(opening, "next"), resolvePresenterAction(opening, "back")]).toEqual([
        "wait",
        "wait",
      ]);
      expect(resolvePresenterAction(opening, "black")).toBe("darken");
    }
    expect(resolvePresenterAction({ ...at("coming"), loadingScenario: { lesson } }, "next")).toBe("arrive");
  });

  it("advances a lesson from its first stop to its end", () => {
    let progress = arriveAtStop(createLessonProgress(lesson, plan));
    const seen: string[] = [];
    while (progress.step !== "over") {
      const deed = resolvePresenterAction({ ...at("said"), lessonProgress: progress }, "next");
      seen.push(deed);
      progress = arriveAtStop(deed === "reveal" ? submitGuess(progress, undefined) : nextScene(progress));
    }
    expect(seen).toEqual(["nextScene", "reveal", "nextScene"]);
  });
});

describe("hand counts", () => {
  const first = (state: LectureState) => withCountedHands(state, 1, 31);

  it("are recorded per answer, only while the question is open", () => {
    const asking = after(at("asking"), first);
    expect(selectVotes(asking).first).toEqual([undefined, 31]);
    expect(sumVotes(selectVotes(asking).first)).toBe(31);
    expect(after(at("answered"), first).lecture).toBe(lecture);
    expect(after(free, first).lecture).toBe(lecture);
  });

  it("are kept for both rounds after the reveal", () => {
    const talked = after(after(at("asking"), first), (state) => toggleVotingRound(state, 7));
    const twice = after(talked, (state) => withCountedHands(state, 0, 12));
    const outcome = { ...at("answered"), lecture: twice.lecture };
    expect(selectVotes(outcome)).toEqual({ first: [undefined, 31], second: [12], talkingSince: 7 });
  });

  it("allow a second round once the first has votes, and a return until the second has votes", () => {
    const asking = at("asking");
    expect(getOtherVotingRound(asking)).toBeUndefined();
    expect(selectVotes(after(asking, (state) => toggleVotingRound(state, 7))).second).toBeUndefined();
    const once = after(asking, first);
    const talking = after(once, (state) => toggleVotingRound(state, 7));
    expect([getOtherVotingRound(once), getOtherVotingRound(talking)]).toEqual(["second", "first"]);
    expect(selectVotes(after(talking, (state) => toggleVotingRound(state, 8)))).toEqual(selectVotes(once));
    expect(getOtherVotingRound(after(talking, (state) => withCountedHands(state, 0, 12)))).toBeUndefined();
  });

  it("that were typed and deleted are not counted", () => {
    const deleted = after(after(at("asking"), first), (state) => withCountedHands(state, 1, undefined));
    expect(sumVotes(selectVotes(deleted).first)).toBeUndefined();
  });
});

it.each(["", "1", "../x", "UPPER-CASE-ID", "a b c d e f g"])("rejects “%s” as a lecture id", (text) => {
  expect(isLectureId(text)).toBe(false);
});
