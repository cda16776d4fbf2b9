/** Saves a lecture in this browser: chapter, scene, clocks, votes and turns. It continues there after a reload. */
import * as z from "zod/mini";
import { documentText, readDocument } from "../../../data/link/document.ts";
import { lectureText, markedLecture, storeLecture } from "../../storage/lectureStorage.ts";
import { COURSE_STEPS, playOf } from "../../store/course.ts";
import type { Lesson } from "../../store/interfaceState.ts";
import { type Count, isLectureId, type LectureId, type Presenting, type Votes } from "../../store/presenting.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { chapterLesson } from "../course/chapters.ts";
import { contentOfLesson, lessonInContent } from "../course/lessonContent.ts";

/** Real milliseconds after which an interrupted lecture is not continued any more. */
const LONGEST_BREAK = 6 * 3_600_000;

const count = z.array(z.nullable(z.number()));
const natural = z.int().check(z.minimum(0));
const answerPlace = z.nullable(natural);
const guess = z.union([z.number(), z.array(z.number())]);

const place = z.object({
  name: z.string(),
  seed: z.number(),
  /** The content of the lesson, if the page has no chapter with this name. */
  text: z.nullable(z.string()),
  at: natural,
  step: z.enum(COURSE_STEPS),
  guesses: z.array(z.nullable(guess)),
  began: z.number(),
});

/** A turn without its outcomes, which the page computes anew. */
const turn = z.object({
  presses: z.record(z.string(), z.object({ action: z.nullable(natural), step: natural })),
  isRevealed: z.boolean(),
});

const kept = z.object({
  leftAt: z.number(),
  began: z.number(),
  course: z.nullable(z.object({ began: z.number(), minute: z.number() })),
  votes: z.record(
    z.string(),
    z.object({
      first: count,
      second: z.nullish(count),
      talkingSince: z.nullish(z.number()),
      phones: z.optional(z.record(z.string(), z.tuple([answerPlace, answerPlace]))),
    }),
  ),
  turns: z.optional(z.record(z.string(), turn)),
  place: z.nullable(place),
});

export type KeptLecture = z.infer<typeof kept>;

/** Numbers of hands from JSON, which has `null` instead of undefined. */
function read(hands: readonly (number | null)[]): Count {
  return hands.map((some) => some ?? undefined);
}

function placeIn(state: ViewState, realNow: number) {
  const { presenting } = state;
  const within = playOf(state) && state.lesson?.within;
  // After a reload in another run of a chapter, the chapter itself goes on.
  const [lesson, play] = within === undefined ? [state.lesson, playOf(state)] : [within.lesson, within.left];
  if (lesson === undefined || play === undefined) return null;
  return {
    name: lesson.name,
    seed: lesson.inputs.config.seed,
    text: "problem" in chapterLesson(lesson.name) ? documentText(contentOfLesson(lesson, play.chapter)) : null,
    at: play.at,
    step: play.step,
    guesses: play.guesses,
    began: presenting?.chapter?.began ?? realNow,
  };
}

/** The text that saves the lecture of `state`. `realNow` is the real time in milliseconds since 1970. */
export function textOfLecture(state: ViewState, presenting: Presenting, realNow: number): string {
  const { began, course = null, votes } = presenting;
  const turns = Object.fromEntries(
    Object.entries(presenting.turns ?? {}).map(([id, { presses, isRevealed }]) => [id, { presses, isRevealed }]),
  );
  return JSON.stringify({ leftAt: realNow, began, course, votes, turns, place: placeIn(state, realNow) });
}

/**
 * The lecture in `text`. Undefined when the text is no lecture, or when the lecture was interrupted too long before
 * `realNow`, the real time in milliseconds since 1970.
 */
export function lectureIn(text: string | undefined, realNow: number): KeptLecture | undefined {
  if (text === undefined) return undefined;
  try {
    const { success, data } = kept.safeParse(JSON.parse(text));
    return success && realNow - data.leftAt < LONGEST_BREAK ? data : undefined;
  } catch {
    // The text is damaged, so the lecture starts from the beginning.
    return undefined;
  }
}

/** The hands and phones in a saved lecture, by question. */
export function votesIn({ votes }: KeptLecture): Readonly<Record<string, Votes>> {
  const all = Object.entries(votes).map(([question, { first, second, talkingSince, phones }]) => [
    question,
    {
      first: read(first),
      second: second == null ? undefined : read(second),
      talkingSince: talkingSince ?? undefined,
      phones,
    },
  ]);
  return Object.fromEntries(all);
}

/** The turns in a saved lecture, by their ids. */
export function turnsIn({ turns = {} }: KeptLecture): Presenting["turns"] {
  return Object.fromEntries(Object.entries(turns).map(([id, taken]) => [id, { ...taken, outcomes: {} }]));
}

/** The lesson of a saved lecture, or the reason why it cannot be opened. */
export function lessonOfLecture({
  name,
  seed,
  text,
}: NonNullable<KeptLecture["place"]>): Lesson | { readonly problem: string } {
  if (text === null) return chapterLesson(name, seed);
  const document = readDocument(text);
  if (!document.ok) return document;
  return lessonInContent(document.content, name) ?? { problem: `“${name}” is no lesson any more.` };
}

/** The id of the lecture that was open here before a reload, or that the address names; undefined without either. */
export function askedLecture(): LectureId | undefined {
  const asked = markedLecture() ?? new URLSearchParams(location.search).get("present") ?? "";
  return isLectureId(asked) ? asked : undefined;
}

/** The saved state of the lecture for which this page was opened; undefined when there is none. */
export function leftLecture(): KeptLecture | undefined {
  const id = askedLecture();
  return id === undefined ? undefined : lectureIn(lectureText(id), Date.now());
}

/** Saves the present state of the lecture in this browser, if a presentation is open. */
export function noteLecture(state: ViewState): void {
  const { presenting } = state;
  if (presenting === undefined) return;
  const now = Date.now();
  storeLecture(presenting.lecture, textOfLecture(state, presenting, now), (text) => lectureIn(text, now) === undefined);
}
