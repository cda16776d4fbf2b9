/** The state of a lecture as texts, for both of its windows. */
import { answerWords, temptingWords } from "../../../data/scenarios/answers.ts";
import { questionWords } from "../../../data/scenarios/dragRuns.ts";
import { movedWords } from "../../page/dragWords.ts";
import { answerOf, type CoursePlay, isWhatIf, playOf, sceneOf, sceneQuestion, toldPlay } from "../../store/course.ts";
import { type Dragging, movedDrag } from "../../store/dragging.ts";
import {
  allCounted,
  effectOfPress,
  handsIn,
  isOpening,
  isVoting,
  otherVote,
  type PressEffect,
  questionKey,
  votesOf,
} from "../../store/presenting.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { sentenceAt, stepWords } from "../course/CourseWords.tsx";
import { curveUnit } from "../course/curve.ts";
import { returnOf } from "../course/playing.ts";
import { whatIfWords } from "../course/WhatIf.tsx";
import { countableOf } from "./countable.ts";
import { classStory } from "./freeRun.ts";
import type { LectureOption, LectureView } from "./messages.ts";
import { mistakeOfClass } from "./mistake.ts";
import { truthOf } from "./phoneQuestion.ts";
import { adviceOn, countLine, roomOf, tally } from "./tally.ts";
import { chapterAfter, timesOf } from "./timetable.ts";
import { withTurnWords } from "./turnWords.ts";

function optionsOf(state: ViewState, play: CoursePlay): LectureOption[] {
  const question = sceneQuestion(play);
  if (question === undefined || (play.step !== "asking" && play.step !== "answered")) return [];
  const truth = play.step === "answered" ? answerOf(play) : undefined;
  const votes = votesOf(state);
  const { first, second } = allCounted(votes);
  return countableOf(question, state.replicas).map(({ digit, say, curve, isRight }, at) => ({
    digit,
    say,
    curve,
    first: first[at] ?? null,
    second: second?.[at] ?? null,
    typed: (votes.second ?? votes.first)[at] ?? null,
    isRight: truth !== undefined && isRight(truth),
  }));
}

/** A note that only the lecturer sees. The class reads the question instead. */
const HOW_TO_COUNT = "Count hands: type a number, then Enter for the next answer.";

/** Labels of the button for the next step. It has none while its press has another effect. */
const NEXT_WORDS: Readonly<Partial<Record<PressEffect, string>>> = {
  reveal: "Reveal",
  nextScene: "Next",
  nextChapter: "Next chapter",
  nextTurn: "Next turn",
  backToLesson: "Back to the lesson",
  arrive: "Skip ahead",
};

const VOTE_WORDS = { first: "First vote", second: "Vote again", none: "" } as const;

function comingIn(play: CoursePlay, name: string | undefined): string {
  const { chapter, at, step } = play;
  const next = step === "over" ? undefined : chapter.scenes[at + 1];
  if (next !== undefined) return `${sentenceAt(play, at + 1)} ${next.ask?.words ?? ""}`.trim();
  if (step !== "over") return `The end: ${chapter.facts.takeHome}`;
  return chapterAfter(name)?.chapter.facts.question ?? "This was the last chapter.";
}

/** Empty values for the texts that exist only while a chapter of a lesson is open. */
const NONE = {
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

/** The texts for a run without a lesson: its last events and the last notice. */
function freeView(state: ViewState) {
  const isTried = isWhatIf(state);
  const { sentence, reason } = classStory(state);
  const words = isTried ? whatIfWords(state) : { title: sentence, more: reason };
  // A notice about branches and undo is of no use to a class, and would hide the story's reason.
  const notice = state.notice?.offers === "undo" ? undefined : state.notice;
  return {
    ...NONE,
    title: words.title,
    more: notice?.text ?? words.more,
    notes: isTried
      ? "What if: K, D, plus, minus and C change this run alone. X or Next lead back to the lesson as it was."
      : "Each press of Next goes to the next turn of the run. In the window of the class, Enter presses the black button, and K, D, plus, minus and C change the run.",
  };
}

/** The texts while a chapter is opening. */
function openingView({ opensLesson }: ViewState) {
  return {
    ...NONE,
    title: `“${opensLesson?.title}” opens.`,
    more: "",
    notes: "Presses of Next count once the chapter is there.",
    coming: opensLesson?.chapter?.facts.question ?? "",
  };
}

/** The texts about the class's most frequent wrong answer. Without counted hands only the lecturer reads the reason. */
function mistakeView(state: ViewState, { step }: CoursePlay) {
  const mistake = step === "answered" ? mistakeOfClass(state) : undefined;
  if (mistake === undefined) return { refutation: "", trial: "", note: "" };
  const { say, hands, reason } = mistake;
  const why = `${reason.fact} ${reason.cost}`.trim();
  const trial = reason.trial === undefined ? "" : reason.trial.say || "try that guess";
  if (hands === undefined) return { refutation: "", trial, note: `Against ${say}: ${why}` };
  return { refutation: `${hands} said ${say}. ${why}`, trial, note: "" };
}

function chapterView(state: ViewState, play: CoursePlay) {
  const { chapter, at, step } = play;
  const [question, truth, votes] = [sceneQuestion(play), answerOf(play), votesOf(state)];
  const options = optionsOf(state, play);
  const words = stepWords(play);
  const hasPhones = (state.presenting?.room?.here ?? 0) > 0;
  const hands = step === "asking" ? countLine(votes, hasPhones) : step === "answered" ? tally(votes, options) : "";
  const invitation = step === "asking" && question?.kind === "draw" ? " Which curve comes nearest?" : "";
  const { note, ...mistake } = mistakeView(state, play);
  const notes = [sceneOf(play)?.notes, note];
  if (step === "asking" && question)
    notes.push(temptingWords(question), hands === "" && !hasPhones ? HOW_TO_COUNT : "");
  return {
    ...mistake,
    title: words.title,
    more: state.notice?.text ?? (hands === "" ? `${words.more}${invitation}` : hands),
    place: step === "over" ? "The end" : `Scene ${at + 1} of ${chapter.scenes.length}`,
    options,
    advice: step === "asking" ? adviceOn(state, play) : "",
    truth: truthOf(play),
    curveTop: question?.kind === "draw" ? `${question.highest} ${curveUnit(question)}` : "",
    answer: step === "over" || question === undefined || truth === undefined ? "" : answerWords(question, truth),
    notes: step === "over" ? "" : notes.filter(Boolean).join(" "),
    coming: returnOf(state) === undefined ? comingIn(play, state.lesson?.name) : "The chapter goes on where it was.",
  };
}

/** The question of the open drag for the lecturer, with its keys. */
function numbersLine({ drag, chosen, marked }: Dragging): string {
  const other = drag.numbers.length > 1 ? " N takes the other number." : "";
  return `${questionWords(drag, chosen)} The keys < and > change “${drag.numbers[marked]?.label}”.${other}`;
}

/** The texts for both windows of a lecture; undefined when there is no lecture. */
export function lectureOf(state: ViewState): LectureView | undefined {
  const { presenting } = state;
  if (presenting === undefined) return undefined;
  const course = state.course && toldPlay(state.course, state.awaitsPicture);
  const told = { ...state, course, presenting: { ...presenting, isBlack: false, room: undefined } };
  const play = isOpening(state) ? undefined : playOf(told);
  const votes = votesOf(state);
  const free = isOpening(state) ? openingView : freeView;
  const effect = effectOfPress(told, "next");
  const next = NEXT_WORDS[returnOf(told) === undefined ? effect : "backToLesson"] ?? "";
  const view = play === undefined ? free(state) : chapterView(state, play);
  const moved = movedDrag(state);
  return withTurnWords(state, {
    ...view,
    ...(moved && { ...movedWords(moved), options: [], refutation: "", trial: "" }),
    numbers: state.dragging === undefined ? "" : numbersLine(state.dragging),
    room: roomOf(state, votes, isVoting(state) ? 0 : view.options.length),
    lesson: play === undefined ? "" : (state.lesson?.name ?? ""),
    question: questionKey(state) ?? "",
    isVoting: isVoting(state),
    hasSecond: votes.second !== undefined,
    otherVote: VOTE_WORDS[otherVote(state) ?? "none"],
    talkingSince: isVoting(state) && handsIn(votes.second) === undefined ? (votes.talkingSince ?? null) : null,
    ...timesOf(presenting, playOf(state)),
    next: play?.step === "over" && chapterAfter(state.lesson?.name) === undefined ? "" : next,
    isBlack: presenting.isBlack,
  });
}
