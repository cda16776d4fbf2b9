/** The questions that the lesson editor offers to authors, with default choices and scales. */
import {
  type Address,
  type ClientId,
  clientId,
  clientIds,
  nameOf,
  type ReplicaId,
  replicaIds,
} from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import { type ClusterKind, kindOfCluster, type RunConfig } from "../../../model/protocol/config/config.ts";
import type {
  AnswerKind,
  Choice,
  Measure,
  NumberRange,
  Scene,
  SceneAnswer,
  SceneQuestion,
  SceneTime,
} from "../../../model/protocol/lessons/lessonScenes.ts";
import { isInRange } from "./lessonAnswers.ts";

/** A question that is offered to the author of a lesson. */
interface QuestionTemplate {
  readonly measure: Measure;
  readonly name: string;
  readonly text: string;
  /** The sentence that follows the answer, with `{answer}` for its value. */
  readonly answerText: string;
  /** The unit of the answer; empty when the answer is not a number. */
  readonly unit: string;
}

/** Number of replicas, and of clients, about which questions are offered, so that the list stays short. */
const MAX_OFFERED_MEMBERS = 9;

const CLUSTER_QUESTIONS: readonly QuestionTemplate[] = [
  {
    measure: { of: "leader" },
    name: "The next leader",
    text: "Which replica leads next?",
    answerText: "It is {answer}.",
    unit: "",
  },
  {
    measure: { of: "copies" },
    name: "Replicas that have the next write",
    text: "A write is acknowledged. How many replicas have it?",
    answerText: "Replicas that have it: {answer}.",
    unit: "replicas",
  },
  {
    measure: { of: "writeTime" },
    name: "Write latency",
    text: "How long does a client wait until its write is acknowledged?",
    answerText: "Write latency: {answer}.",
    unit: "ms",
  },
  {
    measure: { of: "saved" },
    name: "Acknowledged writes",
    text: "How many writes are acknowledged by then?",
    answerText: "Acknowledged writes: {answer}.",
    unit: "writes",
  },
  {
    measure: { of: "served" },
    name: "Clients that can write",
    text: "How many clients get a write acknowledged?",
    answerText: "Clients with an acknowledged write: {answer}.",
    unit: "clients",
  },
  {
    measure: { of: "lost" },
    name: "Acknowledged writes that are lost",
    text: "How many acknowledged writes are lost?",
    answerText: "Lost writes: {answer}.",
    unit: "writes",
  },
  {
    measure: { of: "kept" },
    name: "Acknowledged writes that remain",
    text: "How many acknowledged writes remain?",
    answerText: "Writes that remain: {answer}.",
    unit: "writes",
  },
  {
    measure: { of: "downAtSave" },
    name: "Replicas down at the last acknowledged write",
    text: "How many replicas can be down while writes still succeed?",
    answerText: "Replicas that were down at the last acknowledged write: {answer}.",
    unit: "replicas",
  },
];

/** Questions about a replica in a leaderless cluster. It lags while others have newer versions of items. */
function leaderlessReplicaQuestions(replica: ReplicaId): readonly QuestionTemplate[] {
  const name = nameOf(replica);
  return [
    {
      measure: { of: "lag", replica },
      name: `Longest lag of ${name}`,
      text: `How far does ${name} fall behind the other replicas?`,
      answerText: `The longest lag of ${name}: {answer}.`,
      unit: "s",
    },
    {
      measure: { of: "queue", replica },
      name: `Items missing from ${name}`,
      text: `At worst, how many items is ${name} missing?`,
      answerText: `Items missing from ${name}: {answer}.`,
      unit: "items",
    },
  ];
}

function followerQuestions(replica: ReplicaId): readonly QuestionTemplate[] {
  const name = nameOf(replica);
  return [
    {
      measure: { of: "lag", replica },
      name: `Longest lag of ${name}`,
      text: `How far does ${name} fall behind the leader?`,
      answerText: `The longest lag of ${name}: {answer}.`,
      unit: "s",
    },
    {
      measure: { of: "queue", replica },
      name: `Entries queued for ${name}`,
      text: `At worst, how many entries are queued for ${name}?`,
      answerText: `Entries queued for ${name}: {answer}.`,
      unit: "entries",
    },
  ];
}

function clientQuestions(client: ClientId): readonly QuestionTemplate[] {
  const name = nameOf(client);
  return [
    {
      measure: { of: "wrongAnswers", client },
      name: `Stale answers for ${name}`,
      text: `How many searches by ${name} get a stale answer?`,
      answerText: `Stale answers for ${name}: {answer}.`,
      unit: "searches",
    },
    {
      measure: { of: "emptyAnswers", client },
      name: `Empty answers for ${name}`,
      text: `How many searches by ${name} find nothing?`,
      answerText: `Empty answers for ${name}: {answer}.`,
      unit: "searches",
    },
    {
      measure: { of: "unanswered", client },
      name: `Unanswered searches by ${name}`,
      text: `How many searches by ${name} get no answer?`,
      answerText: `Unanswered searches by ${name}: {answer}.`,
      unit: "searches",
    },
    {
      measure: { of: "answers", client },
      name: `Answered searches by ${name}`,
      text: `How many searches by ${name} are answered?`,
      answerText: `Answered searches by ${name}: {answer}.`,
      unit: "searches",
    },
  ];
}

const DISAGREEMENT_QUESTION: QuestionTemplate = {
  measure: { of: "differingAnswers", clients: [clientId(1), clientId(2)] },
  name: "Different answers for c1 and c2",
  text: "For how many queries do c1 and c2 get different results?",
  answerText: "Queries with different results: {answer}.",
  unit: "searches",
};

interface TemplateSet {
  readonly forCluster: readonly QuestionTemplate[];
  readonly forReplica: (replica: ReplicaId) => readonly QuestionTemplate[];
}

const TEMPLATES: Readonly<Record<ClusterKind, TemplateSet>> = {
  led: { forCluster: CLUSTER_QUESTIONS, forReplica: followerQuestions },
  leaderless: {
    forCluster: CLUSTER_QUESTIONS.filter(({ measure }) => measure.of !== "leader"),
    forReplica: leaderlessReplicaQuestions,
  },
};

/** All questions that fit a run with this configuration. */
export function listQuestionTemplates({ cluster, workload }: RunConfig): readonly QuestionTemplate[] {
  const replicas = replicaIds(Math.min(cluster.replicaCount, MAX_OFFERED_MEMBERS));
  const clients = clientIds(Math.min(workload.clients, MAX_OFFERED_MEMBERS));
  const { forCluster, forReplica } = TEMPLATES[kindOfCluster(cluster)];
  const pairQuestions = clients.length > 1 ? [DISAGREEMENT_QUESTION] : [];
  return [...forCluster, ...replicas.flatMap(forReplica), ...clients.flatMap(clientQuestions), ...pairQuestions];
}

function subjectOf(measure: Measure): Address | undefined {
  if ("replica" in measure) return measure.replica;
  return "client" in measure ? measure.client : undefined;
}

/** True when two measures are of one quantity, for the same replica or client; their time spans may differ. */
export function isSameMeasure(measure: Measure, otherMeasure: Measure): boolean {
  if (measure.of === "differingAnswers" && otherMeasure.of === measure.of) {
    return measure.clients.every((client) => otherMeasure.clients.includes(client));
  }
  return measure.of === otherMeasure.of && subjectOf(measure) === subjectOf(otherMeasure);
}

export interface AnsweredQuestion {
  readonly template: QuestionTemplate;
  readonly answer: SceneAnswer;
}

/** The questions that make sense in a run. `answers` has the run's answers, in the order of `templates`. */
export function filterMeaningfulQuestions(
  templates: readonly QuestionTemplate[],
  answers: readonly (SceneAnswer | undefined)[],
): readonly AnsweredQuestion[] {
  const answeredQuestions = templates.flatMap((template, index) =>
    answers[index] === undefined ? [] : [{ template, answer: answers[index] }],
  );
  const measured = (wantedMeasure: Measure) =>
    answeredQuestions.find(({ template }) => isSameMeasure(template.measure, wantedMeasure))?.answer.value ??
    Number.NaN;
  return answeredQuestions.filter(({ template: { measure }, answer: { value } }) => {
    switch (measure.of) {
      case "leader":
      case "saved":
      case "served":
        return true;
      case "lost":
      case "kept":
        return measured({ of: "saved" }) > 0;
      case "lag":
      case "lagAtEnd":
      case "queue":
        return value > 0;
      case "answers":
      case "wrongAnswers":
      case "emptyAnswers":
      case "unanswered": {
        const { client } = measure;
        return measured({ of: "answers", client }) + measured({ of: "unanswered", client }) > 0;
      }
      default:
        return !Number.isNaN(value);
    }
  });
}

const UNBOUNDED_RANGE: NumberRange = { low: Number.NEGATIVE_INFINITY, high: Number.POSITIVE_INFINITY };

function choice(label: string, low: number, high: number): Choice {
  return { say: label, is: { low, high } };
}

/** Choices that cover every number exactly once: times are whole microseconds, which never fall into the gaps. */
function defaultChoices(unit: string): readonly Choice[] {
  const { low, high } = UNBOUNDED_RANGE;
  switch (unit) {
    case "s":
      return [
        choice("less than 0.1 s", low, 0.099999),
        choice("0.1 to 1 s", 0.1, 1),
        choice("more than 1 s", 1.000001, high),
      ];
    case "ms":
      return [
        choice("less than 10 ms", low, 9.999),
        choice("10 to 100 ms", 10, 100),
        choice("more than 100 ms", 100.001, high),
      ];
    case "replicas":
    case "clients":
      return [choice("none", 0, 0), choice("1", 1, 1), choice("2", 2, 2), choice("3 or more", 3, high)];
    default:
      return [choice("none", 0, 0), choice("1 to 5", 1, 5), choice("6 to 20", 6, 20), choice("more than 20", 21, high)];
  }
}

/** The smallest of 1, 2, 5, 10, 20, 50... that is at least `value`. */
function roundUpNicely(value: number): number {
  for (let power = 1; power < 1e12; power *= 10) {
    const niceStep = [1, 2, 5].find((step) => step * power >= value);
    if (niceStep !== undefined) return niceStep * power;
  }
  return value;
}

/** The forms in which this measure can be asked for: by choosing, with a number, or by drawing a curve. */
export function answerKindsOf({ of }: Measure): readonly AnswerKind["kind"][] {
  if (of === "leader") return ["pick"];
  return of === "lag" || of === "queue" ? ["choose", "number", "draw"] : ["choose", "number"];
}

/** A wrong curve that many users expect: the lag levels off. Values are shares of the run's highest lag. */
const PLATEAU_CURVE = [0, 0.3, 0.45, 0.5, 0.5, 0.5, 0.5, 0.5, 0.5];

/** Choices or a scale for a question whose answer is `value`. The suggested tempting answer is always wrong. */
export function suggestedAnswerKind(kind: AnswerKind["kind"], unit: string, value: number): AnswerKind {
  if (kind === "pick") return { kind, tempting: value === 1 ? 2 : 1 };
  if (kind === "choose") {
    const choices = defaultChoices(unit);
    const wrongChoiceIndex = choices.findIndex(({ is }) => !isInRange(value, is));
    return { kind, choices, tempting: Math.max(0, wrongChoiceIndex) };
  }
  const finiteValue = Number.isNaN(value) ? 0 : value;
  const high = Math.max(unit === "s" ? 1 : 10, roundUpNicely(finiteValue * 1.5));
  const tolerance = high / 20;
  if (kind === "draw") {
    const level = finiteValue > tolerance ? finiteValue : high;
    return { kind, highest: high, near: tolerance, tempting: PLATEAU_CURVE.map((part) => part * level) };
  }
  return { kind, scale: { low: 0, high }, unit, near: tolerance, tempting: finiteValue > tolerance ? 0 : high };
}

/** A first version of a lesson's question, which the author can change. The answer is shown at `until`. */
export function suggestedQuestion({ template, answer }: AnsweredQuestion, until: SceneTime): SceneQuestion {
  const { measure, text, answerText, unit } = template;
  const [kind = "choose"] = answerKindsOf(measure);
  return {
    ...suggestedAnswerKind(kind, unit, answer.value),
    words: text,
    hint: "",
    measure,
    because: "",
    until,
    after: answerText,
    provided: [],
    again: undefined,
  };
}

/** A scene that is only used to measure something between `at` and `until`, and never shown. */
export function measuringScene(at: Micros, until: SceneTime, measure: Measure): Scene {
  const emptyTexts = { words: "", hint: "", because: "", after: "", provided: [], again: undefined };
  const question: SceneQuestion = {
    kind: "number",
    scale: UNBOUNDED_RANGE,
    unit: "",
    near: 0,
    tempting: 0,
    ...emptyTexts,
    measure,
    until,
  };
  return { at, say: "", look: undefined, speed: 1, figure: undefined, notes: "", ask: question };
}
