/**
 * The BroadcastChannel protocol between the projector window, which owns the state, and the lecturer's window. Messages
 * are validated on arrival.
 */
import * as z from "zod/mini";
import { type LectureId, PRESENTER_BUTTONS } from "../../../store/lessons/lectureState.ts";

const hands = z.nullable(z.number());

/** One answer to a question, with its vote counts. */
const option = z.object({
  digit: z.number(),
  say: z.string(),
  /** SVG path of the curve; empty for answers without a curve. */
  curve: z.string(),
  /** The totals for the first and second vote, including both hands and phones. */
  first: hands,
  second: hands,
  /** The raised hands entered for the current vote. */
  typed: hands,
  isRight: z.boolean(),
});

/** The class session that the phones have joined. */
const classSession = z.object({
  /** The URL for joining. Empty if the server is not on a network. */
  address: z.string(),
  here: z.number(),
  /** The number of phones that have responded to the current vote or exercise. */
  answered: z.number(),
  /** True during an exercise. */
  isPlaying: z.optional(z.boolean()),
  /** `moves[from][to]` counts the phones that changed answers between two votes. Empty until the reveal. */
  moves: z.array(z.array(z.number())),
  isDoorOpen: z.boolean(),
  showsCode: z.boolean(),
  /** The reason why phones cannot answer now, and what to do; empty while they can. */
  trouble: z.string(),
  /** Tells the lecturer how many phones match the run hash, or why they cannot follow the run. May be empty. */
  following: z.string(),
  /** `customers` summarizes what the phones see in the shop. `tell` labels the button that reveals stale results. */
  customers: z.string(),
  tell: z.string(),
});

/** The timetable, in minutes since the start of the lecturer's clock. */
const plan = z.object({
  /** The minutes at which the current scene and the whole lecture should end. */
  scene: z.number(),
  whole: z.number(),
  /** The lecture's lessons and their end times. Empty for a single lesson. */
  lessons: z.array(z.object({ say: z.string(), until: z.number(), isOpen: z.boolean() })),
});

/** The view model of a lecture, including the fields that only the lecturer sees. */
const lecture = z.object({
  /** Name of the lesson, with which it can be opened again; empty when there is none. */
  lesson: z.string(),
  /** The situation that the question or exercise is about, shown above it. May be empty. */
  premise: z.string(),
  title: z.string(),
  more: z.string(),
  place: z.string(),
  question: z.string(),
  options: z.array(option),
  /** The actions of an exercise, with their outcomes after the reveal. */
  actions: z.array(z.string()),
  /** SVG path of the run's curve; empty while it would give away the answer. */
  truth: z.string(),
  /** The highest value in the fields of the curves, with its unit; empty for answers without curves. */
  curveTop: z.string(),
  /**
   * `refutation` explains the most popular wrong answer, and `trial` labels the link that tries it. Either may be
   * empty.
   */
  refutation: z.string(),
  trial: z.string(),
  /** The current what-if question and its shortcuts. May be empty. */
  numbers: z.string(),
  isVoting: z.boolean(),
  hasSecond: z.boolean(),
  /** Label of the button that switches to the other vote; empty when there is none. */
  otherVote: z.string(),
  /** When the class discussion and the lecturer's clock started, in epoch milliseconds. */
  talkingSince: z.nullable(z.number()),
  began: z.number(),
  plan: z.nullable(plan),
  /** The label of the Next button. Empty after the last lesson. */
  next: z.string(),
  isBlack: z.boolean(),
  /** The class session. The two windows may run different releases, so this field keeps its name. */
  room: z.nullable(classSession),
  /** For the lecturer alone, while the class votes: the number of right answers, and what to do next. */
  advice: z.string(),
  /** The computed answer. It is shown only to the lecturer, like the notes and the text of the next scene. */
  answer: z.string(),
  notes: z.string(),
  coming: z.string(),
});

export type LectureOption = z.infer<typeof option>;
export type ClassSessionView = z.infer<typeof classSession>;
export type LecturePlan = z.infer<typeof plan>;
export type LectureView = z.infer<typeof lecture>;

const projectorMessageSchema = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("shows"), lecture }),
  z.object({ kind: z.literal("closed") }),
]);

/** A message from the lecturer's window. Its `question` may be out of date by the time it arrives. */
const lecturerWindowMessageSchema = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("hello") }),
  z.object({ kind: z.literal("press"), press: z.enum(PRESENTER_BUTTONS) }),
  z.object({ kind: z.literal("count"), question: z.string(), place: z.int().check(z.minimum(0), z.maximum(9)), hands }),
  z.object({ kind: z.literal("voteAgain"), question: z.string() }),
]);

export type ProjectorMessage = z.infer<typeof projectorMessageSchema>;
export type LecturerWindowMessage = z.infer<typeof lecturerWindowMessageSchema>;

/** One end of the connection between the two windows of a lecture. */
export interface WindowChannel<Outgoing> {
  readonly send: (message: Outgoing) => void;
  readonly close: () => void;
}

function openChannel<Incoming, Outgoing>(
  id: LectureId,
  schema: z.ZodMiniType<Incoming>,
  onHeard: (message: Incoming) => void,
): WindowChannel<Outgoing> {
  const channel = new BroadcastChannel(`replicascope-lecture-${id}`);
  channel.addEventListener("message", ({ data }: MessageEvent<unknown>) => {
    const checkResult = schema.safeParse(data);
    if (checkResult.success) onHeard(checkResult.data);
  });
  return { send: (message) => channel.postMessage(message), close: () => channel.close() };
}

/** Call this in the projector window. */
export function connectToLecturerWindow(
  id: LectureId,
  onRequest: (message: LecturerWindowMessage) => void,
): WindowChannel<ProjectorMessage> {
  return openChannel(id, lecturerWindowMessageSchema, onRequest);
}

/** Call this in the lecturer's window. */
export function connectToProjectorWindow(
  id: LectureId,
  onShown: (message: ProjectorMessage) => void,
): WindowChannel<LecturerWindowMessage> {
  return openChannel(id, projectorMessageSchema, onShown);
}
