/** Messages between the two windows of a lecture. The window that the class sees has the state, and sends texts. */
import * as z from "zod/mini";
import { type LectureId, PRESSES } from "../../store/presenting.ts";

const hands = z.nullable(z.number());

/** One answer to a question, with the number of hands that were raised for it. */
const option = z.object({
  digit: z.number(),
  say: z.string(),
  /** SVG path of the curve; empty for answers without a curve. */
  curve: z.string(),
  /** The counts of both votes, with hands and phones together. */
  first: hands,
  second: hands,
  /** The hands alone, in the open vote. */
  typed: hands,
  isRight: z.boolean(),
});

/** The room in which the phones answer. */
const room = z.object({
  /** The address of the phones' page; empty when the server is in no network. */
  address: z.string(),
  here: z.number(),
  /** Number of phones that have answered in the open vote, or handed in their press. */
  answered: z.number(),
  /** True while the phones play a turn. */
  isPlaying: z.optional(z.boolean()),
  /** After the reveal of two votes: the number of phones that went from each answer to each; empty otherwise. */
  moves: z.array(z.array(z.number())),
  isDoorOpen: z.boolean(),
  showsCode: z.boolean(),
  /** The reason why phones cannot answer now, and what to do; empty while they can. */
  trouble: z.string(),
  /** For the lecturer: the phones that have the run's hash, or the reason why they do not follow; may be empty. */
  following: z.string(),
  /** The sentence about the phones as customers, and the label of the button that tells them; each may be empty. */
  customers: z.string(),
  tell: z.string(),
});

/** The timetable, in minutes since the start of the lecturer's clock. */
const plan = z.object({
  /** Minutes at which the present scene and the whole lecture should end. */
  scene: z.number(),
  whole: z.number(),
  /** The chapters of a lecture with the minutes at which they end; empty for a single chapter. */
  chapters: z.array(z.object({ say: z.string(), until: z.number(), isOpen: z.boolean() })),
});

/** The state of a lecture as texts, for the class and for the lecturer alone. */
const lecture = z.object({
  /** Name of the lesson, with which it can be opened again; empty when there is none. */
  lesson: z.string(),
  title: z.string(),
  more: z.string(),
  place: z.string(),
  question: z.string(),
  options: z.array(option),
  /** SVG path of the run's curve; empty while it would give away the answer. */
  truth: z.string(),
  /** The highest value in the fields of the curves, with its unit; empty for answers without curves. */
  curveTop: z.string(),
  /** The refutation of the most frequent wrong answer, and the words of the run that tries it; empty without one. */
  refutation: z.string(),
  trial: z.string(),
  /** The question whose numbers can be dragged now, with its keys; may be empty. */
  numbers: z.string(),
  isVoting: z.boolean(),
  hasSecond: z.boolean(),
  /** Label of the button that switches to the other vote; empty when there is none. */
  otherVote: z.string(),
  /**
   * Real times, in milliseconds since 1970, at which the class began to discuss the question, and at which the
   * lecturer's clock began.
   */
  talkingSince: z.nullable(z.number()),
  began: z.number(),
  plan: z.nullable(plan),
  /** Label of the button for the next step; empty after the last chapter. */
  next: z.string(),
  isBlack: z.boolean(),
  room: z.nullable(room),
  /** For the lecturer alone, while the class votes: the number of right answers, and what to do next. */
  advice: z.string(),
  /** The computed answer. It is shown only to the lecturer, like the notes and the text of the next scene. */
  answer: z.string(),
  notes: z.string(),
  coming: z.string(),
});

export type LectureOption = z.infer<typeof option>;
export type LectureRoom = z.infer<typeof room>;
export type LecturePlan = z.infer<typeof plan>;
export type LectureView = z.infer<typeof lecture>;

/** A message from the window that the class sees. */
const shown = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("shows"), lecture }),
  z.object({ kind: z.literal("closed") }),
]);

/** A message from the lecturer's window. The class may already see another question than `question`. */
const wish = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("hello") }),
  z.object({ kind: z.literal("press"), press: z.enum(PRESSES) }),
  z.object({ kind: z.literal("count"), question: z.string(), place: z.int().check(z.minimum(0), z.maximum(9)), hands }),
  z.object({ kind: z.literal("voteAgain"), question: z.string() }),
]);

export type ShownToLecturer = z.infer<typeof shown>;
export type Wish = z.infer<typeof wish>;

/** One end of the connection between the two windows of a lecture. */
export interface WindowLine<Said> {
  readonly say: (message: Said) => void;
  readonly close: () => void;
}

function openLine<Heard, Said>(
  id: LectureId,
  heard: z.ZodMiniType<Heard>,
  onHeard: (message: Heard) => void,
): WindowLine<Said> {
  const channel = new BroadcastChannel(`replicascope-lecture-${id}`);
  channel.addEventListener("message", ({ data }: MessageEvent<unknown>) => {
    const checked = heard.safeParse(data);
    if (checked.success) onHeard(checked.data);
  });
  return { say: (message) => channel.postMessage(message), close: () => channel.close() };
}

/** Opens the connection to the lecturer's window, in the window that the class sees. */
export function lineOfClass(id: LectureId, onWish: (message: Wish) => void): WindowLine<ShownToLecturer> {
  return openLine(id, wish, onWish);
}

/** Opens the connection to the window that the class sees, in the lecturer's window. */
export function lineOfLecturer(id: LectureId, onShown: (message: ShownToLecturer) => void): WindowLine<Wish> {
  return openLine(id, shown, onShown);
}
