/** Builds the view model that both lecture windows display. */
import { explainTemptingAnswer, formatSceneAnswer } from "../../../../data/scenarios/lessons/lessonAnswers.ts";
import { formatWhatIfQuestion } from "../../../../data/scenarios/lessons/whatIfRuns.ts";
import {
  getLessonToReturnTo,
  isReplayLoading,
  REPLAY_LOADING_TEXT,
} from "../../../controllers/lessons/lessonPlayback.ts";
import { describeWhatIfResult } from "../../../controllers/lessons/whatIfHeadline.ts";
import { selectStory } from "../../../narration/selectStory.ts";
import { selectShardedStory } from "../../../narration/shards/shardedStories.ts";
import {
  getOtherVotingRound,
  isLessonLoading,
  isVoting,
  type PresenterAction,
  questionKey,
  resolvePresenterAction,
  selectVotes,
  sumVotes,
  tallyVotes,
} from "../../../store/lessons/lectureState.ts";
import {
  getCurrentScene,
  getNarratedProgress,
  getSceneAnswer,
  getSceneQuestion,
  isExploringLesson,
  type LessonProgress,
  selectLessonProgress,
} from "../../../store/lessons/lessonProgress.ts";
import { selectActiveWhatIf, type WhatIfState } from "../../../store/lessons/whatIfState.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { getBuiltInLessonFacts } from "../lessons/builtInLessons.ts";
import { curveUnit } from "../lessons/drawnCurve.ts";
import { describeLessonStep, getSceneSentence } from "../lessons/LessonNarration.tsx";
import { getNextLessonName } from "../lessons/lessonNavigation.ts";
import { describeSandbox } from "../lessons/SandboxPanel.tsx";
import { findCommonMistake, getMistakeStep } from "./commonMistake.ts";
import { withExerciseText } from "./exerciseResults.ts";
import { getRevealedCurve } from "./phoneQuestion.ts";
import { getLectureTiming } from "./timetable.ts";
import { buildVoteOptions } from "./voteOptions.ts";
import { adviseLecturer, buildClassSessionView, describeHandCount, summarizeVotes } from "./voteSummary.ts";
import type { LectureOption, LectureView } from "./windowChannel.ts";

function buildOptions(state: ViewState, progress: LessonProgress): LectureOption[] {
  const question = getSceneQuestion(progress);
  if (question === undefined || (progress.step !== "asking" && progress.step !== "answered")) return [];
  const truth = progress.step === "answered" ? getSceneAnswer(progress) : undefined;
  const votes = selectVotes(state);
  const { first, second } = tallyVotes(votes);
  return buildVoteOptions(question, state.replicas, getSceneAnswer(progress)).map(
    ({ digit, say, curve, isRight }, index) => ({
      digit,
      say,
      curve,
      first: first[index] ?? null,
      second: second?.[index] ?? null,
      typed: (votes.second ?? votes.first)[index] ?? null,
      isRight: truth !== undefined && isRight(truth),
    }),
  );
}

/** A note that only the lecturer sees. The class reads the question instead. */
const HOW_TO_COUNT = "Count hands: type a number, then press Enter for the next answer.";

/** The Next button's label for each effect. Other effects have no label. */
const NEXT_LABELS: Readonly<Partial<Record<PresenterAction, string>>> = {
  reveal: "Reveal",
  nextScene: "Next",
  nextLesson: "Next lesson",
  nextTurn: "Next event",
  backToLesson: "Back to the lesson",
  arrive: "Skip ahead",
};

const VOTE_LABELS = { first: "First vote", second: "Vote again", none: "" } as const;

function describeUpcoming(progress: LessonProgress, nextLesson: string | undefined): string {
  const { lesson, sceneIndex, step } = progress;
  const next = step === "over" ? undefined : lesson.scenes[sceneIndex + 1];
  if (next !== undefined) return `${getSceneSentence(progress, sceneIndex + 1)} ${next.ask?.words ?? ""}`.trim();
  if (step !== "over") return `Takeaway: ${lesson.metadata.takeHome}`;
  return nextLesson === undefined ? "This was the last lesson." : getBuiltInLessonFacts(nextLesson).question;
}

const EMPTY_LESSON_FIELDS = {
  premise: "",
  place: "",
  options: [],
  truth: "",
  curveTop: "",
  refutation: "",
  trial: "",
  advice: "",
  answer: "",
  coming: "",
};

/** The view for a sandbox or a run without a lesson: its story and latest notice. */
function buildRunView(state: ViewState) {
  const isTried = isExploringLesson(state);
  const { headline, reason } = state.shownStory ?? selectShardedStory(state) ?? selectStory(state);
  const text = isTried ? describeSandbox(state) : { title: headline, more: reason };
  // A notice about branches and undo is of no use to a class, and would hide the story's reason.
  const notice = state.notice?.action === "undo" ? undefined : state.notice;
  return {
    ...EMPTY_LESSON_FIELDS,
    title: text.title,
    more: notice?.text ?? text.more,
    notes: isTried
      ? "Experiment with K, D, C, plus and minus. Press X or Next to return to the unchanged lesson."
      : "Next jumps to the next event. The projector window has the usual controls and shortcuts.",
  };
}

function buildLoadingView(state: ViewState) {
  const { loadingScenario } = state;
  return {
    ...EMPTY_LESSON_FIELDS,
    title: isReplayLoading(state) ? REPLAY_LOADING_TEXT : `Opening “${loadingScenario?.title}”…`,
    more: "",
    notes: "Next will work once the lesson has loaded.",
    coming: loadingScenario?.lesson?.metadata.question ?? "",
  };
}

/** True if the search panel and two rounds of votes leave no space on the projector for a summary of the votes. */
function isCrowded(state: ViewState): boolean {
  return state.layout.sidePanel !== undefined && selectVotes(state).second !== undefined;
}

/** Explains the most popular wrong answer in a step of its own. Without votes, only the lecturer sees the text. */
function buildMistakeView(state: ViewState, { step }: LessonProgress) {
  const mistake = step === "answered" ? findCommonMistake(state) : undefined;
  const blank = { refutation: "", trial: "", note: "", upcoming: "" };
  if (mistake === undefined) return blank;
  const { label, voteCount, reason } = mistake;
  const explanation = `${reason.fact} ${reason.cost}`.trim();
  const trial = reason.trial === undefined ? "" : reason.trial.say || "try that answer";
  if (voteCount === undefined) return { ...blank, trial, note: `If students say ${label}: ${explanation}` };
  const text = `${voteCount} said ${label}. ${explanation}`;
  return getMistakeStep(state) === "shown"
    ? { ...blank, trial, refutation: text }
    : { ...blank, trial, upcoming: text };
}

function buildLessonView(state: ViewState, progress: LessonProgress) {
  const { lesson, sceneIndex, step } = progress;
  const [question, truth, votes] = [getSceneQuestion(progress), getSceneAnswer(progress), selectVotes(state)];
  const options = buildOptions(state, progress);
  const text = describeLessonStep(progress);
  const hasPhones = (state.lecture?.classSession?.phoneCount ?? 0) > 0;
  const hands =
    step === "asking" ? describeHandCount(votes, hasPhones) : step === "answered" ? summarizeVotes(votes, options) : "";
  const invitation = question?.kind === "draw" ? "Which curve is closest?" : "";
  const sentence = step === "asking" || step === "watching" ? getSceneSentence(progress, sceneIndex) : "";
  const { note, upcoming, ...mistake } = buildMistakeView(state, progress);
  const status = mistake.refutation !== "" || (isCrowded(state) && step === "answered") ? "" : hands;
  const notes = [getCurrentScene(progress)?.notes, status === "" ? hands : "", note];
  if (step === "asking" && question)
    notes.push(explainTemptingAnswer(question), hands === "" && !hasPhones ? HOW_TO_COUNT : "");
  return {
    ...mistake,
    premise: sentence === text.title ? "" : sentence,
    title: text.title,
    more: state.notice?.text ?? (status || (step === "asking" ? invitation : text.detail)),
    place: step === "over" ? "The end" : `Scene ${sceneIndex + 1} of ${lesson.scenes.length}`,
    options,
    advice: step === "asking" ? adviseLecturer(state, progress) : "",
    truth: getRevealedCurve(progress),
    curveTop: question?.kind === "draw" ? `${question.highest} ${curveUnit(question)}` : "",
    answer: step === "over" || question === undefined || truth === undefined ? "" : formatSceneAnswer(question, truth),
    notes: step === "over" ? "" : notes.filter(Boolean).join(" "),
    coming:
      upcoming ||
      (getLessonToReturnTo(state) === undefined
        ? describeUpcoming(progress, getNextLessonName(state))
        : "The lesson resumes where you left it."),
  };
}

/** Gives the lecturer the current what-if question and its shortcuts. */
function describeWhatIfKeys({ question, chosen, activeIndex }: WhatIfState): string {
  const keyHint = question.numbers.length > 1 ? " Press N to select the other number." : "";
  return `${formatWhatIfQuestion(question, chosen)} Press < or > to change “${question.numbers[activeIndex]?.label}”.${keyHint}`;
}

/** Returns undefined if no lecture has been started. */
export function buildLectureView(state: ViewState): LectureView | undefined {
  const { lecture } = state;
  if (lecture === undefined) return undefined;
  const lessonProgress = state.lessonProgress && getNarratedProgress(state.lessonProgress, state.isAwaitingView);
  const lessonState = { ...state, lessonProgress, lecture: { ...lecture, isBlack: false, classSession: undefined } };
  const progress = isLessonLoading(state) ? undefined : selectLessonProgress(lessonState);
  const votes = selectVotes(state);
  const buildView = isLessonLoading(state) ? buildLoadingView : buildRunView;
  const effect = resolvePresenterAction(lessonState, "next");
  const canReturn =
    progress !== undefined && getLessonToReturnTo(lessonState) !== undefined && getMistakeStep(lessonState) !== "next";
  const next = NEXT_LABELS[canReturn ? "backToLesson" : effect] ?? "";
  const view = progress === undefined ? buildView(state) : buildLessonView(state, progress);
  const whatIf = selectActiveWhatIf(state);
  return withExerciseText(state, {
    ...view,
    actions: [],
    ...(whatIf && { ...describeWhatIfResult(whatIf), options: [], refutation: "", trial: "" }),
    numbers: state.whatIf === undefined ? "" : describeWhatIfKeys(state.whatIf),
    room: buildClassSessionView(state, votes, isVoting(state) ? 0 : view.options.length),
    lesson: progress === undefined ? "" : (state.scenario?.name ?? ""),
    question: questionKey(state) ?? "",
    isVoting: isVoting(state),
    hasSecond: votes.second !== undefined,
    otherVote: VOTE_LABELS[getOtherVotingRound(state) ?? "none"],
    talkingSince: isVoting(state) && sumVotes(votes.second) === undefined ? (votes.talkingSince ?? null) : null,
    ...getLectureTiming(state, lecture),
    next: progress?.step === "over" && getNextLessonName(state) === undefined ? "" : next,
    isBlack: lecture.isBlack,
  });
}
