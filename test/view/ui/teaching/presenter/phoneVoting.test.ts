// Tests what the phones and both lecture windows show during a vote.

import { expect, it } from "vitest";
import { clientId } from "../../../../../src/base/ids.ts";
import { ZERO } from "../../../../../src/base/units.ts";
import { lecturerRequestSchema } from "../../../../../src/data/classroom/classMessages.ts";
import { buildVoterScreen } from "../../../../../src/phone/voterScreen.ts";
import { createVoterState } from "../../../../../src/phone/voterState.ts";
import { INITIAL_LAYOUT_STATE } from "../../../../../src/view/store/layout/layoutState.ts";
import {
  isLectureId,
  type Lecture,
  questionKey,
  resolvePresenterAction,
  type Votes,
} from "../../../../../src/view/store/lessons/lectureState.ts";
import { createLessonProgress, type LessonPhase } from "../../../../../src/view/store/lessons/lessonProgress.ts";
import type { LoadedScenario } from "../../../../../src/view/store/lessons/lessonState.ts";
import { hasLecturerMarkedResults } from "../../../../../src/view/store/lessons/staleMarks.ts";
import { createViewStore, type ViewState } from "../../../../../src/view/store/viewStore.ts";
import { loadBuiltInLessons } from "../../../../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { buildLectureView } from "../../../../../src/view/ui/teaching/presenter/lectureView.ts";
import { buildPhoneQuestion } from "../../../../../src/view/ui/teaching/presenter/phoneQuestion.ts";

const id = "lecture-1";
if (!isLectureId(id)) throw new Error("That should be an id.");
const classSession = {
  connection: "open",
  addresses: ["http://laptop/v"],
  phoneCount: 8,
  isDoorOpen: true,
  showsCode: false,
} as const;
const lecture: Lecture = {
  id,
  isBlack: false,
  beganAt: 0,
  timedLesson: undefined,
  timetableStart: undefined,
  votes: {},
  classSession,
};
const blank = createViewStore().getState();

/** A lecture at a question whose run answers `value`. */
function lectureAt(
  scenario: LoadedScenario & { readonly lesson: NonNullable<LoadedScenario["lesson"]> },
  at: number,
  step: LessonPhase,
  value: number,
  votes?: Votes,
): ViewState {
  const plan = scenario.lesson.scenes.map(({ provided, ask }) => ({
    at: ZERO,
    answer: { reveal: ZERO, value, curve: [value], provided: ask?.provided.map(({ is }) => is.low) ?? [] },
    provided: provided?.map(({ is }) => is.low),
  }));
  const lessonProgress = { ...createLessonProgress(scenario.lesson, plan), sceneIndex: at, step };
  return {
    ...blank,
    scenario,
    lessonProgress,
    lecture: { ...lecture, votes: votes ? { [`${scenario.name} ${at}`]: votes } : {} },
  };
}

it.each(loadBuiltInLessons())("$name: sends each question to the phones without leaking its answer", (scenario) => {
  for (const [at, { ask }] of scenario.lesson.scenes.entries()) {
    const asked = (step: LessonPhase, value = 0) => buildPhoneQuestion(lectureAt(scenario, at, step, value));
    expect(asked("coming")).toBeNull();
    if (ask === undefined) continue;
    expect(asked("asking")).toMatchObject({ words: ask.words, isOpen: true, outcome: null });
    expect(asked("watching")).toEqual({ ...asked("asking"), isOpen: false });
    expect(asked("watching", 3)).toEqual(asked("watching"));
    const question = asked("answered");
    expect(question?.outcome?.verdicts).toHaveLength(question?.answers.length ?? -1);
    expect(lecturerRequestSchema.safeParse({ kind: "asks", question }).success).toBe(true);
  }
});

const shop = loadBuiltInLessons().find(({ name }) => name === "cut-off-shop");
if (shop === undefined) throw new Error("Chapter 5 is missing.");
const inShop = (step: LessonPhase, votes: Votes) =>
  lectureAt(
    shop,
    shop.lesson.scenes.findLastIndex(({ ask }) => ask !== undefined),
    step,
    5,
    votes,
  );
const phones = { a: [0, 2], b: [0, 2], c: [1, 1], d: [2, 0], e: [2, 2], f: [0, null], g: [null, 2] } as const;

it("adds raised hands to phone votes, and bases its advice on the share of right answers", () => {
  const advised = (first: Votes["first"]) =>
    buildLectureView(inShop("asking", { first, second: undefined, talkingSince: undefined, phones }));
  expect(advised([])).toMatchObject({ room: { answered: 6, here: 8, moves: [] }, otherVote: "Vote again" });
  expect(advised([1])?.options).toMatchObject([{ first: 4, typed: 1 }, { first: 1, typed: null }, { first: 2 }]);
  expect([[1], [0, 0, 2], [0, 0, 7]].map((hands) => advised(hands)?.advice)).toEqual([
    "2 of 7 are right. Explain once more, then vote again (V).",
    "4 of 8 are right. Let them discuss it, then vote again (V).",
    "9 of 13 are right. Reveal.",
  ]);
});

it("shows how answers changed only after the reveal", () => {
  const votes = { first: [], second: [], talkingSince: 0, phones };
  expect(buildLectureView(inShop("watching", votes))?.room?.moves).toEqual([]);
  expect(buildLectureView(inShop("answered", votes))).toMatchObject({
    more: "2 of 6 got it right at first, and 4 of 6 after discussion. 2 switched to the right answer, and 1 switched away.",
    room: {
      moves: [
        [0, 0, 2],
        [0, 1, 0],
        [1, 0, 1],
      ],
    },
  });
});

it("does not reveal the answer while the QR code covers the screen", () => {
  const asking = inShop("asking", { first: [], second: undefined, talkingSince: undefined });
  const covered = { ...asking, lecture: { ...lecture, classSession: { ...classSession, showsCode: true } } };
  expect([resolvePresenterAction(asking, "next"), resolvePresenterAction(covered, "next")]).toEqual(["reveal", "code"]);
});

const twoRounds = { first: [], second: [], talkingSince: 0, phones };
const withSearchPanel = {
  ...inShop("answered", twoRounds),
  isPresenting: true,
  layout: { ...INITIAL_LAYOUT_STATE.layout, sidePanel: "search" as const },
  search: { page: "results" as const, clientId: clientId(3), lesson: { hidesMarks: true } },
};

it("keeps the premise and the question on the projector and the phones during the second vote", () => {
  const state = inShop("asking", twoRounds);
  const { premise, title } = buildLectureView(state) ?? {};
  expect(premise).toContain("r3");
  expect(buildVoterScreen({ ...createVoterState(undefined), question: buildPhoneQuestion(state) })).toMatchObject({
    premise,
    title,
  });
});

it("moves the summary to the lecturer's notes when two votes share the projector with the search panel", () => {
  const { more } = buildLectureView({ ...withSearchPanel, layout: INITIAL_LAYOUT_STATE.layout }) ?? {};
  expect(more).toMatch(/got it right/);
  expect(buildLectureView(withSearchPanel)).toMatchObject({
    more: "",
    coming: expect.stringMatching(/^1 said/),
    notes: expect.stringContaining(`${more}`),
  });
});

it("lets the lecturer mark stale results, but only if phones have joined", () => {
  const isMarked = (phoneCount: number, markedShopId?: string) =>
    hasLecturerMarkedResults({
      ...withSearchPanel,
      lecture: { ...lecture, classSession: { ...classSession, phoneCount, markedShopId } },
    });
  expect([isMarked(0), isMarked(3), isMarked(3, questionKey(withSearchPanel))]).toEqual([undefined, false, true]);
  expect(buildLectureView(withSearchPanel)?.room?.tell).toBe("Mark stale results");
});
