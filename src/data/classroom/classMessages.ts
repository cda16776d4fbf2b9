/**
 * The protocol between the lecturer's page, the classroom server and students' phones. The server pushes server-sent
 * events, and browsers POST JSON. Events carry full state, so a new connection needs only the latest event of each
 * kind.
 *
 * Phones send numbers and ids but never free text, so students cannot write on the projector. The phone page imports
 * only types from this file, which keeps the schemas out of its bundle.
 */
import * as z from "zod/mini";
import { EXERCISE_MEASURES } from "../../model/protocol/lessons/classExercise.ts";
import { MAX_EXERCISE_ACTIONS, MAX_EXERCISE_LINK_LENGTH, MAX_FOLLOWED_LINK_LENGTH, MAX_PHONES } from "./limits.ts";
import { PHONE_SEARCHES } from "./phoneSearches.ts";

/** Enough for one answer per replica of the largest cluster, plus "nobody". */
const MAX_ANSWERS = 51;

const answerIndex = z.int().check(z.minimum(0), z.maximum(MAX_ANSWERS - 1));

/** Identifies a question within one lecture. The server stores votes by id, so they survive reopening the question. */
const questionId = z.string().check(z.regex(/^[\w-]{1,64}$/));

/** Voting round: 1 before the students discuss the question, 2 afterwards. */
const vote = z.literal([1, 2]);

const askedAnswer = z.object({
  /** The number that the projector shows beside the answer. */
  digit: z.int(),
  say: z.string(),
  /** SVG path of the curve; empty for answers without a curve. */
  curve: z.string(),
});

/**
 * Feedback on one answer. For a wrong answer, `fact` is the evidence against it and `cost` is what it would imply.
 * Either may be empty.
 */
const verdict = z.object({ isRight: z.boolean(), fact: z.string(), cost: z.string() });

const askedQuestion = z.object({
  id: questionId,
  vote,
  /** False once the lecturer starts the reveal. Phones show the closed question until its outcome arrives. */
  isOpen: z.boolean(),
  words: z.string(),
  /** The sentence of the scene, shown above the question; may be empty. */
  more: z.string(),
  answers: z.array(askedAnswer).check(z.maxLength(MAX_ANSWERS)),
  /** The explanation, the measured curve and feedback for each answer. Null until the reveal. */
  outcome: z.nullable(z.object({ words: z.string(), curve: z.string(), verdicts: z.array(verdict) })),
});

/** One phone's votes on one question. Null for a round in which it did not vote. */
const ballot = z.object({ first: z.nullable(answerIndex), second: z.nullable(answerIndex) });

const natural = z.int().check(z.minimum(0));

const runHash = z.string().check(z.regex(/^[0-9a-f]{16}$/));

/** How far the lecturer's run has progressed. Phones never simulate past this point. */
const commitMark = z.object({
  /** Simulated time in microseconds. */
  at: natural,
  /** How many of the link's commands have been applied. Needed because commands can share a timestamp. */
  commands: natural,
  /** The number of events and the run hash, which a phone compares with its own; null while the run plays. */
  stand: z.nullable(z.object({ events: natural, hash: runHash })),
});

/** The link and commit mark travel together, because a mark is only valid for its own link. */
const followedRun = z.object({ link: z.string().check(z.maxLength(MAX_FOLLOWED_LINK_LENGTH)), mark: commitMark });

/** The shop on the phones. */
const openShop = z.object({
  search: z.enum(PHONE_SEARCHES),
  takesOrders: z.boolean(),
  /** True once the lecturer has revealed the problem. Phones then highlight their wrong search results. */
  isTold: z.boolean(),
});

/** An exercise in which each phone plays the run in `link`, starting at `from` (microseconds), and may act once. */
const offeredExercise = z.object({
  id: questionId,
  /** False once the lecturer starts the reveal. */
  isOpen: z.boolean(),
  task: z.string(),
  /** The sentence of the scene; may be empty. */
  more: z.string(),
  link: z.string().check(z.maxLength(MAX_EXERCISE_LINK_LENGTH)),
  from: natural,
  /** Number of steps in which a phone may press, and number of steps until the outcome. */
  pressSteps: natural,
  steps: natural,
  actions: z
    .array(z.object({ say: z.string(), actions: z.array(z.readonly(z.record(z.string(), z.unknown()))) }))
    .check(z.maxLength(MAX_EXERCISE_ACTIONS)),
  measures: z.array(z.object({ of: z.enum(EXERCISE_MEASURES), label: z.string() })),
});

/** The index of the chosen action and the step at which it was pressed. Null and 0 if the student did nothing. */
const exercisePress = z.strictObject({ action: z.nullable(natural), step: natural });

/**
 * Result of comparing a phone's run hash with the lecturer's: it matches, it differed twice, or the phone cannot
 * simulate the run.
 */
const runCheck = z.enum(["same", "other", "cannot"]);

const phoneNumber = z.int().check(z.minimum(1), z.maximum(MAX_PHONES));

/** The position of a product in the catalogue. */
const product = z.int().check(z.minimum(0), z.maximum(999));

/** A phone as the lecturer's page sees it, with its votes on the roster's question. */
const rosterPhone = z.extend(ballot, {
  /** A digest of the phone's cookie. It stays the same when the server is started again. */
  tag: z.string().check(z.regex(/^[0-9a-f]{12}$/)),
  /** Assigned in joining order, starting at 1. */
  number: phoneNumber,
  isConnected: z.boolean(),
  /** True if the phone was active within `PRESENCE_TIMEOUT_MS`. */
  isHere: z.boolean(),
  /** Null while the phone is catching up or the run is playing. */
  check: z.nullable(runCheck),
  /** The phone's response to the roster's exercise. */
  press: z.optional(exercisePress),
});

export const rosterSchema = z.object({
  question: z.nullable(questionId),
  turn: z.optional(questionId),
  isDoorOpen: z.boolean(),
  phones: z.array(rosterPhone).check(z.maxLength(MAX_PHONES)),
});

/** Request body for `/class/answer`. */
export const phoneAnswerSchema = z.strictObject({ question: questionId, vote, place: answerIndex });

/** Request body for `/class/check`. `hash` identifies the commit mark that the phone compared against. */
export const phoneCheckSchema = z.strictObject({ check: runCheck, hash: z.nullable(runHash) });

/** Request body for `/class/order`. */
export const phoneOrderSchema = z.strictObject({ product });

/** Request body for `/class/turn`. Phones do not send a link, which could carry free text and arbitrary commands. */
export const phoneExerciseAnswerSchema = z.strictObject({ turn: questionId, press: exercisePress });

/** Request body that the lecturer's page posts to `/class/lead`. */
export const lecturerRequestSchema = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("asks"), question: z.nullable(askedQuestion) }),
  z.object({ kind: z.literal("turn"), turn: z.nullable(offeredExercise) }),
  z.object({ kind: z.literal("door"), isOpen: z.boolean() }),
  /** The run is null while the phones have votes only. */
  z.object({ kind: z.literal("run"), run: z.nullable(followedRun) }),
  z.object({ kind: z.literal("shop"), shop: z.nullable(openShop) }),
  /** Restores the roster after a server restart. */
  z.object({ kind: z.literal("restore"), roster: rosterSchema }),
]);

/** An event of `/class/lead`. */
export const lecturerEventSchema = z.discriminatedUnion("kind", [
  /** The addresses under which phones may reach `/v`, one for each network of the server. */
  z.object({ kind: z.literal("room"), addresses: z.array(z.string()) }),
  /** Sent after every change, and at least once per `KEEPALIVE_INTERVAL_MS`. */
  z.object({ kind: z.literal("roster"), roster: rosterSchema }),
  /** The server keeps no orders. A phone sends its order again until it finds it in the run. */
  z.object({ kind: z.literal("orders"), orders: z.array(z.object({ number: phoneNumber, product })) }),
]);

export type MessageSchema<Message> = z.ZodMiniType<Message>;
export type AskedQuestion = z.infer<typeof askedQuestion>;
export type Ballot = z.infer<typeof ballot>;
export type RosterPhone = z.infer<typeof rosterPhone>;
export type Roster = z.infer<typeof rosterSchema>;
export type PhoneAnswer = z.infer<typeof phoneAnswerSchema>;
export type CommitMark = z.infer<typeof commitMark>;
export type FollowedRun = z.infer<typeof followedRun>;
export type PhoneShopState = z.infer<typeof openShop>;
export type RunCheck = z.infer<typeof runCheck>;
export type PhoneCheck = z.infer<typeof phoneCheckSchema>;
export type OfferedExercise = z.infer<typeof offeredExercise>;
export type ExercisePress = z.infer<typeof exercisePress>;
export type PhoneExerciseAnswer = z.infer<typeof phoneExerciseAnswerSchema>;
export type LecturerRequest = z.infer<typeof lecturerRequestSchema>;
export type LecturerEvent = z.infer<typeof lecturerEventSchema>;

/**
 * Why the server disconnects a phone: joining is closed, the session is full, cookies are disabled, or a newer tab took
 * over.
 */
export type DisconnectReason = "door" | "full" | "cookie" | "tabs";

/** An event on `/class/phone`. Until the lecturer's page has supplied its state, the server sends only `you`. */
export type PhoneEvent =
  | { readonly kind: "you"; readonly number: number }
  | { readonly kind: "asks"; readonly question: AskedQuestion | null; readonly ballot: Ballot }
  | { readonly kind: "run"; readonly run: FollowedRun | null }
  /** An updated commit mark for the most recent `run` event. */
  | { readonly kind: "at"; readonly mark: CommitMark }
  | { readonly kind: "shop"; readonly shop: PhoneShopState | null }
  | { readonly kind: "turn"; readonly turn: OfferedExercise | null; readonly press: ExercisePress | null }
  | { readonly kind: "away"; readonly why: DisconnectReason }
  | { readonly kind: "pulse" };
