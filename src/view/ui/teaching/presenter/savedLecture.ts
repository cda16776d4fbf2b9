/** Saves a lecture's lesson, scene, timers, votes and exercises in the browser, so that it resumes after a reload. */

import * as z from "zod/mini";
import { deepEqual } from "../../../../base/equality.ts";
import { parseRunDocument, serializeRunDocument } from "../../../../data/link/runDocument.ts";
import { getHistoryLectureId, loadLectureText, storeLecture } from "../../../storage/lectureStorage.ts";
import {
  isLectureId,
  isLessonLoading,
  type Lecture,
  type LectureId,
  type VoteCounts,
  type Votes,
} from "../../../store/lessons/lectureState.ts";
import { LESSON_PHASES, selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import type { LoadedScenario } from "../../../store/lessons/lessonState.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { loadBuiltInLesson } from "../lessons/builtInLessons.ts";
import { deserializeLesson, serializeLesson } from "../lessons/lessonSerialization.ts";

const MAX_RESUME_AGE_MS = 6 * 3_600_000;

const count = z.array(z.nullable(z.number()));
const natural = z.int().check(z.minimum(0));
const answerIndexSchema = z.nullable(natural);
const guess = z.union([z.number(), z.array(z.number())]);

const positionSchema = z.object({
  name: z.string(),
  seed: z.number(),
  /** The serialized lesson, or null if it has the scenes of the built-in lesson. */
  text: z.nullable(z.string()),
  at: natural,
  step: z.enum(LESSON_PHASES),
  guesses: z.array(z.nullable(guess)),
  began: z.number(),
});

/** An exercise is saved without its outcomes, which are recomputed. */
const exerciseSchema = z.object({
  presses: z.record(z.string(), z.object({ action: z.nullable(natural), step: natural })),
  isRevealed: z.boolean(),
});

const savedVotes = z.object({
  first: count,
  second: z.nullish(count),
  talkingSince: z.nullish(z.number()),
  phones: z.optional(z.record(z.string(), z.tuple([answerIndexSchema, answerIndexSchema]))),
  isExplained: z.optional(z.boolean()),
});

const savedLectureSchema = z.object({
  leftAt: z.number(),
  began: z.number(),
  course: z.nullable(z.object({ began: z.number(), minute: z.number() })),
  followedLecture: z.nullable(z.string()),
  votes: z.record(z.string(), savedVotes),
  turns: z.record(z.string(), exerciseSchema),
  place: z.nullable(positionSchema),
});

export type SavedLecture = z.infer<typeof savedLectureSchema>;

/** Numbers of hands from JSON, which has `null` instead of undefined. */
function toVoteCounts(counts: readonly (number | null)[]): VoteCounts {
  return counts.map((entry) => entry ?? undefined);
}

function capturePosition(state: ViewState, realNow: number) {
  const { lecture } = state;
  const suspendedLesson = selectLessonProgress(state) && state.scenario?.suspendedLesson;
  // A reload during a side run resumes the parent lesson.
  const [scenario, progress] =
    suspendedLesson === undefined
      ? [state.scenario, selectLessonProgress(state)]
      : [suspendedLesson.scenario, suspendedLesson.progress];
  if (scenario === undefined || progress === undefined) return null;
  // A link can hold another version of a built-in lesson, and the guesses belong to that version.
  const builtIn = loadBuiltInLesson(scenario.name);
  const isBuiltIn = !("problem" in builtIn) && deepEqual(builtIn.lesson.scenes, progress.lesson.scenes);
  return {
    name: scenario.name,
    seed: scenario.inputs.config.seed,
    text: isBuiltIn ? null : serializeRunDocument(serializeLesson(scenario, progress.lesson)),
    at: progress.sceneIndex,
    step: progress.step,
    guesses: progress.guesses,
    began: lecture?.timedLesson?.began ?? realNow,
  };
}

/** `realNow` is the wall-clock time in epoch milliseconds. */
export function serializeLecture(state: ViewState, lecture: Lecture, realNow: number): string {
  const { beganAt, timetableStart = null, votes } = lecture;
  const exercises = Object.fromEntries(
    Object.entries(lecture.exercises ?? {}).map(([id, { presses, isRevealed }]) => [id, { presses, isRevealed }]),
  );
  const { followedLecture = null } = state;
  return JSON.stringify({
    leftAt: realNow,
    began: beganAt,
    course: timetableStart,
    followedLecture,
    votes,
    turns: exercises,
    place: capturePosition(state, realNow),
  });
}

/** Returns undefined if the text is invalid, or was saved too long before `realNow` (epoch milliseconds). */
export function parseSavedLecture(text: string | undefined, realNow: number): SavedLecture | undefined {
  if (text === undefined) return undefined;
  try {
    const { success, data } = savedLectureSchema.safeParse(JSON.parse(text));
    return success && realNow - data.leftAt < MAX_RESUME_AGE_MS ? data : undefined;
  } catch {
    // The text is damaged, so the lecture starts from the beginning.
    return undefined;
  }
}

/** Returns the hand counts and phone votes by question. */
export function restoreVotes({ votes }: SavedLecture): Readonly<Record<string, Votes>> {
  const entries = Object.entries(votes).map(([question, { first, second, talkingSince, phones, isExplained }]) => [
    question,
    {
      first: toVoteCounts(first),
      second: second == null ? undefined : toVoteCounts(second),
      talkingSince: talkingSince ?? undefined,
      phones,
      isExplained,
    },
  ]);
  return Object.fromEntries(entries);
}

/** Returns the exercises by id. */
export function restoreExercises({ turns }: SavedLecture): Lecture["exercises"] {
  return Object.fromEntries(Object.entries(turns).map(([id, exercise]) => [id, { ...exercise, outcomes: {} }]));
}

/** The lesson of a saved lecture, or the reason why it cannot be opened. */
export function restoreLectureLesson({
  name,
  seed,
  text,
}: NonNullable<SavedLecture["place"]>): LoadedScenario | { readonly problem: string } {
  if (text === null) return loadBuiltInLesson(name, seed);
  const document = parseRunDocument(text);
  if (!document.ok) return document;
  return deserializeLesson(document.content, name) ?? { problem: `“${name}” is no longer a lesson.` };
}

/** Returns the id of the lecture that was open before a reload, or else the id in the URL. */
export function getRequestedLectureId(): LectureId | undefined {
  const lectureId = getHistoryLectureId() ?? new URLSearchParams(location.search).get("present") ?? "";
  return isLectureId(lectureId) ? lectureId : undefined;
}

/** The saved state of the lecture for which this page was opened; undefined when there is none. */
export function loadInterruptedLecture(): SavedLecture | undefined {
  const id = getRequestedLectureId();
  return id === undefined ? undefined : parseSavedLecture(loadLectureText(id), Date.now());
}

/** Does nothing if no lecture has been started, or while a lesson loads and so has no place to resume at. */
export function autosaveLecture(state: ViewState): void {
  const { lecture } = state;
  if (lecture === undefined || isLessonLoading(state)) return;
  const now = Date.now();
  storeLecture(lecture.id, serializeLecture(state, lecture, now), (text) => parseSavedLecture(text, now) === undefined);
}
