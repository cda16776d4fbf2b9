import * as z from "zod/mini";
import {
  AWAITED,
  type FileActions,
  type GuessReason,
  type NumberRange,
  type Provided,
  type SceneQuestion,
  type SceneTime,
} from "../../model/protocol/scene.ts";
import { TURN_MEASURES } from "../../model/protocol/turn.ts";
import { PHONE_SEARCHES, phoneSearchFor } from "../class/searches.ts";
import { action, actionsIn } from "./actionSchema.ts";
import { flag, manyOf, numberWithin, oneOf, orMissing, recordOf, wholeWithin, words } from "./checks.ts";
import { durationOf, durationText, durationTextProblem } from "./duration.ts";
import { checked, fields, form, kinds, many, maybe, renamed, usually } from "./forms.ts";
import { replicaNamed } from "./names.ts";
import { client, member, mode, replica, server, timeSpan } from "./values.ts";

/** Placeholder for a text that the author has not written yet, because the format does not allow empty texts. */
const BLANK = " ";

const prose = form(
  words,
  (text) => (text === BLANK ? "" : text),
  (text) => (text === "" ? BLANK : text),
);

/** An instant of the run, or that of the next event of a kind, such as the next leader. */
const time = form(
  z.union([timeSpan.check, recordOf({ next: oneOf(AWAITED) })], {
    error: ({ input }) =>
      (typeof input === "string" ? durationTextProblem(input) : undefined) ??
      orMissing('must be a duration, or what to wait for, as in { "next": "leader" }')({ input }),
  }),
  (text): SceneTime => (typeof text === "string" ? durationOf(text) : text),
  (model) => (typeof model === "number" ? durationText(model) : { next: model.next }),
);

const anyNumber = numberWithin(-Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);

/** A range of two numbers. `example` is shown in error messages. */
function ends(value: ReturnType<typeof numberWithin>, example: string) {
  return form(
    z
      .tuple([value, value], { error: orMissing(`must be two numbers, such as ${example}`) })
      .check(z.refine(([low, high]) => low < high, "must begin below its end")),
    ([low, high]): NumberRange => ({ low, high }),
    ({ low, high }): [number, number] => [low, high],
  );
}

/** One number, or the lowest and the highest allowed number; null means no limit. */
const is = form(
  z.union([anyNumber, z.tuple([z.nullable(anyNumber), z.nullable(anyNumber)])], {
    error: "must be a number, or the least and the most as a list of two",
  }),
  (file): NumberRange => {
    const [low, high] = typeof file === "number" ? [file, file] : file;
    return { low: low ?? Number.NEGATIVE_INFINITY, high: high ?? Number.POSITIVE_INFINITY };
  },
  ({ low, high }): number | [number | null, number | null] =>
    low === high ? low : [Number.isFinite(low) ? low : null, Number.isFinite(high) ? high : null],
);

/** A measure over the time from the question to its answer, unless `from` and `to` name another time. */
function measured<Name extends string, Keys extends object>(name: Name, keys: Keys) {
  return fields({ of: z.literal(name), from: maybe(time), to: maybe(time), ...keys });
}

const measure = kinds("of", [
  measured("copies", {}),
  measured("writeTime", {}),
  measured("lag", { replica }),
  measured("lagAtEnd", { replica }),
  measured("queue", { replica }),
  measured("lacks", { replica }),
  measured("leader", {}),
  measured("saved", { clients: maybe(many(client, 1)) }),
  measured("refused", {}),
  measured("served", {}),
  measured("lost", {}),
  measured("kept", {}),
  measured("downAtSave", {}),
  measured("voters", {}),
  measured("learners", {}),
  measured("leaders", {}),
  measured("elections", {}),
  measured("pause", {}),
  measured("pauses", { longerThan: timeSpan }),
  measured("answers", { client }),
  measured("wrongAnswers", { client }),
  measured("emptyAnswers", { client }),
  measured("unanswered", { client }),
  measured("found", { client }),
  measured("searchTime", { client }),
  measured("place", { client, id: words }),
  measured("whole", {}),
  measured("partial", {}),
  measured("slowestSearch", {}),
  measured("recall", {}),
  measured("unled", {}),
  measured("stopped", {}),
  measured("moves", {}),
]);

const condition = fields({ measure, is });

/** Conditions under which a sentence is true, by name. */
const conditions = form(
  z.record(z.string(), condition.check),
  (file): readonly Provided[] => Object.entries(file).map(([name, one]) => ({ name, ...condition.read(one) })),
  (all) => Object.fromEntries(all.map((one) => [one.name, condition.write(one)])),
);

/** The conditions of a question, whose list is empty where the file has none. */
const questionConditions = form(
  z.optional(conditions.check),
  (file = {}) => conditions.read(file),
  (all) => (all.length === 0 ? undefined : conditions.write(all)),
);

/** The actions of a button. A lesson keeps them in the form of the file. */
const buttonActions = form(manyOf(action.check, 1), (file): FileActions => file, actionsIn);

/** A replica as an answer, or "nobody", which is 0 in a run. */
const pick = form(
  z.union([replica.check, z.literal("nobody")]),
  (name): number => (name === "nobody" ? 0 : replicaNamed(name)),
  (ordinal) => (ordinal === 0 ? "nobody" : `r${ordinal}`),
);

/** The position of a choice: from 1 in a file, from 0 in a run. */
const choice = form(
  wholeWithin(1, 4),
  (place) => place - 1,
  (place) => place + 1,
);

const trial = fields({
  say: prose,
  do: renamed("actions", buttonActions),
  /** The sentence about the outcome. The names in `provided` are replaced by numbers of the changed run. */
  after: z.optional(words),
  /** The instant of the outcome. Absent: that of the question's answer. */
  until: maybe(time),
  provided: maybe(conditions),
});

const reason = fields({
  /**
   * The guesses that get this explanation: the position of a choice (from 1); a replica or "nobody"; a number, or the
   * lowest and the highest. Absent: every wrong guess.
   */
  guess: z.optional(z.union([replica.check, z.literal("nobody"), is.check])),
  /** The fact in the picture that contradicts the guess. The text can use the same names in braces as `after`. */
  fact: prose,
  /** The consequence that would follow if the guess were right. */
  cost: usually(words, ""),
  /** The replica or client where the fact can be seen. */
  look: maybe(member),
  /** A button that tries out the guess, starting at the instant of the question. */
  try: renamed("trial", maybe(trial)),
});

type Kind = SceneQuestion["kind"];
type GuessFile = z.output<typeof reason.check>["guess"];

function guessesOf(kind: Kind, guess: GuessFile): NumberRange {
  if (guess === undefined) return is.read([null, null]);
  if (typeof guess === "string") return is.read(pick.read(guess));
  return is.read(kind === "choose" && typeof guess === "number" ? choice.read(guess) : guess);
}

function guessFile(kind: Kind, guesses: NumberRange): GuessFile {
  const { low, high } = guesses;
  if (low === Number.NEGATIVE_INFINITY && high === Number.POSITIVE_INFINITY) return undefined;
  if (kind === "pick") return pick.write(low);
  return kind === "choose" ? choice.write(low) : is.write(guesses);
}

function reasonFor(kind: Kind) {
  return form(
    reason.check,
    (file): GuessReason => {
      const { guess, ...rest } = reason.read(file);
      return { ...rest, guesses: guessesOf(kind, guess) };
    },
    ({ guesses, ...rest }) => reason.write({ ...rest, guess: guessFile(kind, guesses) }),
  );
}

const drag = fields({
  /** The question, with the name of each number in braces. */
  say: words,
  numbers: many(
    fields({
      name: words,
      label: words,
      unit: usually(words, ""),
      values: many(anyNumber, 2),
      start: anyNumber,
      with: z.optional(z.record(z.string(), z.readonly(z.array(z.union([anyNumber, words]))))),
      look: maybe(replica),
    }),
    1,
  ),
  /** Actions with times. They are checked with the values of the numbers in them. */
  do: renamed(
    "actions",
    form(
      manyOf(z.record(z.string(), z.unknown()), 1),
      (file): FileActions => file,
      (all) => [...all],
    ),
  ),
  without: maybe(many(timeSpan, 1)),
  until: maybe(time),
  /** The answer, with the name of each result in braces. */
  after: words,
  results: many(fields({ name: words, measure, words: maybe(many(words, 2)) }), 1),
  picture: z.optional(oneOf(["messages"])),
});

function asked<Name extends Kind, Keys extends object>(kind: Name, keys: Keys) {
  return fields({
    kind: z.literal(kind),
    question: renamed("words", prose),
    hint: usually(words, ""),
    measure,
    /** The reason why many people give the tempting wrong answer. */
    because: prose,
    /** Explanations of wrong guesses. The first one that fits the guess is shown. */
    wrong: maybe(many(reasonFor(kind), 1)),
    /** The instant at which the answer to the question is shown. */
    until: time,
    /** The sentence after the answer. `{answer}` and the names in `provided` are replaced by numbers of the run. */
    after: prose,
    /** The replica or client where the answer can be seen. */
    look: maybe(member),
    /** Conditions under which the sentence `after` is true, by name. */
    provided: questionConditions,
    /** A mode of replication with which the lesson can be repeated afterwards. */
    again: maybe(mode),
    /** Numbers that can be dragged after the answer. */
    drag: maybe(drag),
    ...keys,
  });
}

const ask = kinds("kind", [
  asked("choose", {
    choices: checked(many(fields({ say: prose, is }), 2), z.maxLength(4, "must have at most 4 entries")),
    /** The position of the choice that most people take wrongly, from 1. */
    tempting: choice,
  }),
  asked("pick", { tempting: pick }),
  asked("number", {
    scale: ends(anyNumber, "[0, 60]"),
    unit: prose,
    /** The largest error with which a guess still counts as right. */
    near: numberWithin(0, Number.MAX_SAFE_INTEGER),
    tempting: anyNumber,
  }),
  asked("draw", {
    /** The highest value on the scale on which the curve is drawn. */
    highest: numberWithin(0, Number.MAX_SAFE_INTEGER).check(z.gt(0, "must be above 0")),
    near: numberWithin(0, Number.MAX_SAFE_INTEGER),
    /** The wrong curve that most people draw, as values at equal intervals. */
    tempting: many(anyNumber, 2),
  }),
]);

const phoneSearch = form(oneOf(PHONE_SEARCHES), (search): string => search, phoneSearchFor);

const turn = fields({
  task: prose,
  /** Two to four actions, of which each phone may press one. */
  actions: many(fields({ say: prose, do: renamed("actions", buttonActions) }), 2),
  /** The time from the stop in which a phone may press. */
  span: timeSpan,
  /** The time from the end of the span until the measures are read. */
  outcomeAfter: timeSpan,
  /** Two counts from the stop on. The first is drawn upwards, and the second to the right. */
  measures: many(fields({ of: oneOf(TURN_MEASURES), label: prose }), 2),
});

/** One scene: an instant at which the run stops, with a text and perhaps a question. */
export const scene = fields({
  at: time,
  /** The sentence at the stop. The names in `provided` are replaced by numbers of the run. */
  say: prose,
  /** Conditions under which the sentence `say` is true, by name. */
  provided: maybe(conditions),
  look: maybe(server),
  /** A picture that the page shows instead of the servers and their links. */
  picture: z.optional(oneOf(["map", "twoSearches", "messages"])),
  item: z.optional(words),
  speed: usually(numberWithin(0.001, 100), 1),
  /** The number that this scene is about, shown in large digits. */
  figure: maybe(
    fields({
      of: oneOf(["saved", "lost", "lag", "queue", "writeTime"]),
      replica: maybe(replica),
      label: prose,
    }),
  ),
  /** The shop on the phones of a class, from this stop to the next. */
  customers: maybe(fields({ search: phoneSearch, orders: z.optional(flag) })),
  /** The decision that a presentation hands to the phones of a class. */
  turn: maybe(turn),
  /** Notes that only the lecturer sees. */
  notes: usually(words, ""),
  ask: maybe(ask),
});

/** The description of a lesson in the list of lessons. */
export const lesson = fields({
  chapter: z.optional(wholeWithin(1, 99)),
  question: prose,
  minutes: wholeWithin(1, 600),
  /** The minutes of the course's lecture at which this lesson begins and ends. */
  lecture: maybe(ends(wholeWithin(0, 600), "[5, 13]")),
  takeHome: prose,
  tryThis: prose,
  /** Actions of the button beside `tryThis`, which do the first step of that task. */
  firstStep: maybe(buttonActions),
  tryFrom: z.optional(oneOf(["question", "end"])),
  /** The name of a built-in lesson that asks the same about another run, offered after a wrong guess. */
  another: z.optional(words),
});

export type SceneFile = z.output<typeof scene.check>;
export type AskFile = z.output<typeof ask.check>;
export type ReasonFile = z.output<typeof reason.check>;
export type MeasureFile = z.output<typeof measure.check>;
