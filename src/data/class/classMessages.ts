/** The messages of a room. Events go down as server-sent events, and all else goes up as JSON by POST. */
import * as z from "zod/mini";
import { TURN_MEASURES } from "../../model/protocol/turn.ts";
import { LONGEST_FOLLOWED_LINK, LONGEST_TURN_LINK, MOST_PHONES, MOST_TURN_ACTIONS } from "./limits.ts";
import { PHONE_SEARCHES } from "./searches.ts";

/** The most answers that a question can have: each replica of the largest run, and "nobody". */
const MOST_ANSWERS = 51;

/** The position of an answer among the answers of its question. */
const place = z.int().check(z.minimum(0), z.maximum(MOST_ANSWERS - 1));

/** Id of a question within one lecture. The server keeps the answers by it, so a question that comes again has them. */
const questionId = z.string().check(z.regex(/^[\w-]{1,64}$/));

/** The first vote, or the second after talking. */
const vote = z.literal([1, 2]);

const askedAnswer = z.object({
  /** The number that the projector shows beside the answer. */
  digit: z.int(),
  say: z.string(),
  /** SVG path of the curve; empty for answers without a curve. */
  curve: z.string(),
});

/** The verdict on one answer. `fact` and `cost` refute a wrong one; each may be empty. */
const verdict = z.object({ isRight: z.boolean(), fact: z.string(), cost: z.string() });

const askedQuestion = z.object({
  id: questionId,
  vote,
  /** False from the press that reveals. The question stays on the phones, closed, until its outcome is there. */
  isOpen: z.boolean(),
  words: z.string(),
  /** The sentence of the scene, below the question; may be empty. */
  more: z.string(),
  answers: z.array(askedAnswer).check(z.maxLength(MOST_ANSWERS)),
  /** The sentence after the reveal, the curve of the run, and a verdict for each answer; null before. */
  outcome: z.nullable(z.object({ words: z.string(), curve: z.string(), verdicts: z.array(verdict) })),
});

/** The answers of one phone to one question; null for a vote in which it gave none. */
const ballot = z.object({ first: z.nullable(place), second: z.nullable(place) });

const natural = z.int().check(z.minimum(0));

const runHash = z.string().check(z.regex(/^[0-9a-f]{16}$/));

/** The commit mark of the lecturer's run. No phone computes beyond it. */
const runMark = z.object({
  /** The instant, in microseconds. */
  at: natural,
  /** Number of the link's commands that the run has taken. Several may be given at one instant. */
  commands: natural,
  /** The number of events and the run hash, which a phone compares with its own; null while the run plays. */
  stand: z.nullable(z.object({ events: natural, hash: runHash })),
});

/** The lecturer's run. Link and mark are one message, since a mark means nothing beside another link. */
const followedRun = z.object({ link: z.string().check(z.maxLength(LONGEST_FOLLOWED_LINK)), mark: runMark });

/** The shop on the phones. */
const openShop = z.object({
  search: z.enum(PHONE_SEARCHES),
  takesOrders: z.boolean(),
  /** True once the lecturer has told the phones: they then mark what is wrong in their answers. */
  isTold: z.boolean(),
});

/** A turn. Its run is that of `link`, and begins at the instant `from`, in microseconds. */
const offeredTurn = z.object({
  id: questionId,
  /** False from the press that reveals. */
  isOpen: z.boolean(),
  task: z.string(),
  /** The sentence of the scene; may be empty. */
  more: z.string(),
  link: z.string().check(z.maxLength(LONGEST_TURN_LINK)),
  from: natural,
  /** Number of steps in which a phone may press, and number of steps until the outcome. */
  pressSteps: natural,
  steps: natural,
  actions: z
    .array(z.object({ say: z.string(), actions: z.array(z.readonly(z.record(z.string(), z.unknown()))) }))
    .check(z.maxLength(MOST_TURN_ACTIONS)),
  measures: z.array(z.object({ of: z.enum(TURN_MEASURES), label: z.string() })),
});

/** The place of an action and the step at which it was pressed. A phone that let the span pass has null and 0. */
const turnPress = z.strictObject({ action: z.nullable(natural), step: natural });

/** A phone's run has the lecturer's hash; it had another one twice; or the phone cannot compute it. */
const runCheck = z.enum(["same", "other", "cannot"]);

const phoneNumber = z.int().check(z.minimum(1), z.maximum(MOST_PHONES));

/** The position of a product in the catalogue. */
const product = z.int().check(z.minimum(0), z.maximum(999));

/** A phone, as the window of the class knows it. Its answers are those to the roster's question. */
const rosterPhone = z.extend(ballot, {
  /** A digest of the phone's cookie. It stays the same when the server is started again. */
  tag: z.string().check(z.regex(/^[0-9a-f]{12}$/)),
  /** The phones are numbered from 1 as they come. */
  number: phoneNumber,
  isConnected: z.boolean(),
  /** True for `HERE_FOR` after its last sign of life. */
  isHere: z.boolean(),
  /** Null while the phone is on its way to the mark, or the run plays. */
  check: z.nullable(runCheck),
  /** Its press in the roster's turn. */
  press: z.optional(turnPress),
});

const roster = z.object({
  question: z.nullable(questionId),
  turn: z.optional(questionId),
  isDoorOpen: z.boolean(),
  phones: z.array(rosterPhone).check(z.maxLength(MOST_PHONES)),
});

/** The message of a phone to `/class/answer`. */
export const phoneAnswerSchema = z.strictObject({ question: questionId, vote, place });

/** The message of a phone to `/class/check`. `hash` is that of the mark at which it has compared. */
export const phoneCheckSchema = z.strictObject({ check: runCheck, hash: z.nullable(runHash) });

/** The message of a phone to `/class/order`. */
export const phoneOrderSchema = z.strictObject({ product });

/** The message of a phone to `/class/turn`. It is no link, since a link can carry words and any commands. */
export const phoneTurnSchema = z.strictObject({ turn: questionId, press: turnPress });

/** A message of the window of the class to `/class/lead`. */
export const leadOrderSchema = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("asks"), question: z.nullable(askedQuestion) }),
  z.object({ kind: z.literal("turn"), turn: z.nullable(offeredTurn) }),
  z.object({ kind: z.literal("door"), isOpen: z.boolean() }),
  /** The run is null while the phones have votes only. */
  z.object({ kind: z.literal("run"), run: z.nullable(followedRun) }),
  z.object({ kind: z.literal("shop"), shop: z.nullable(openShop) }),
  /** Fills a server that was started again with the last roster of the one before. */
  z.object({ kind: z.literal("restore"), roster }),
]);

/** An event of `/class/lead`. */
export const leadEventSchema = z.discriminatedUnion("kind", [
  /** The addresses under which phones may reach `/v`, one for each network of the server. */
  z.object({ kind: z.literal("room"), addresses: z.array(z.string()) }),
  /** A roster comes after each change, and at least every `PULSE_EVERY`. */
  z.object({ kind: z.literal("roster"), roster }),
  /** The server keeps no orders. A phone sends its order again until it finds it in the run. */
  z.object({ kind: z.literal("orders"), orders: z.array(z.object({ number: phoneNumber, product })) }),
]);

export type MessageSchema<Message> = z.ZodMiniType<Message>;
export type AskedQuestion = z.infer<typeof askedQuestion>;
export type Ballot = z.infer<typeof ballot>;
export type RosterPhone = z.infer<typeof rosterPhone>;
export type Roster = z.infer<typeof roster>;
export type PhoneAnswer = z.infer<typeof phoneAnswerSchema>;
export type RunMark = z.infer<typeof runMark>;
export type FollowedRun = z.infer<typeof followedRun>;
export type OpenShop = z.infer<typeof openShop>;
export type RunCheck = z.infer<typeof runCheck>;
export type PhoneCheck = z.infer<typeof phoneCheckSchema>;
export type OfferedTurn = z.infer<typeof offeredTurn>;
export type TurnPress = z.infer<typeof turnPress>;
export type PhoneTurn = z.infer<typeof phoneTurnSchema>;
export type LeadOrder = z.infer<typeof leadOrderSchema>;
export type LeadEvent = z.infer<typeof leadEventSchema>;

/** The reason why a connection of a phone ends: a closed door, a full room, a browser without cookies, a newer tab. */
export type TurnedAway = "door" | "full" | "cookie" | "tabs";

/** An event of `/class/phone`. A server that the page has not filled yet sends only `you`. */
export type PhoneEvent =
  | { readonly kind: "you"; readonly number: number }
  | { readonly kind: "asks"; readonly question: AskedQuestion | null; readonly ballot: Ballot }
  | { readonly kind: "run"; readonly run: FollowedRun | null }
  /** Another mark for the link of the last `run`. */
  | { readonly kind: "at"; readonly mark: RunMark }
  | { readonly kind: "shop"; readonly shop: OpenShop | null }
  | { readonly kind: "turn"; readonly turn: OfferedTurn | null; readonly press: TurnPress | null }
  | { readonly kind: "away"; readonly why: TurnedAway }
  | { readonly kind: "pulse" };
