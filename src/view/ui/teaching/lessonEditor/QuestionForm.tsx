import { TriangleAlert } from "lucide-react";
import { useState } from "react";
import { formatClock } from "../../../../base/formatTime.ts";
import { addTime, type Micros, micros, seconds, timeBetween, toSeconds } from "../../../../base/units.ts";
import {
  findQuestionProblems,
  formatMeasureValue,
  formatSceneAnswer,
} from "../../../../data/scenarios/lessons/lessonAnswers.ts";
import {
  answerKindsOf,
  isSameMeasure,
  listQuestionTemplates,
  suggestedAnswerKind,
  suggestedQuestion,
} from "../../../../data/scenarios/lessons/questionTemplates.ts";
import type { ClusterConfig } from "../../../../model/protocol/config/config.ts";
import type {
  Measure,
  PlannedScene,
  Scene,
  SceneQuestion,
  SceneTime,
} from "../../../../model/protocol/lessons/lessonScenes.ts";
import type { LessonDraft } from "../../../store/lessons/lessonDraft.ts";
import { NumberField } from "../../shared/controls/NumberField.tsx";
import { SegmentedControl } from "../../shared/controls/SegmentedControl.tsx";
import { SelectField } from "../../shared/controls/SelectField.tsx";
import { MultipleChoiceFields, NumericAnswerFields, ReplicaAnswerFields } from "./AnswerKindFields.tsx";
import { CurveFields } from "./CurveFields.tsx";
import { TextField } from "./fields.tsx";
import { type QuestionOptions, useQuestionOptions } from "./useSceneAnswers.ts";
import { keepGeneralReasons, WrongAnswerFields } from "./WrongAnswerFields.tsx";

const DEFAULT_ANSWER_DELAY = seconds(3);
/** The longest simulated time between a scene and the answer to its question. */
const MAX_ANSWER_DELAY_SECONDS = 3_600;

const EVENT_LABELS: Readonly<Record<Exclude<SceneTime, Micros>["next"], string>> = {
  election: "when an election begins",
  leader: "when a replica becomes leader",
  lost: "when an acknowledged write is lost",
  broken: "when a guarantee is violated",
  turn: "at the next key event",
};

const kindLabels: Readonly<Record<SceneQuestion["kind"], string>> = {
  choose: "Choices",
  number: "A number",
  pick: "A replica",
  draw: "A curve",
};

interface OutcomeProps {
  readonly at: Micros;
  readonly until: SceneTime;
  readonly awaited: QuestionOptions["awaited"];
  readonly onUntil: (until: SceneTime) => void;
}

function OutcomeFields({ at, until, awaited, onUntil }: OutcomeProps) {
  const awaitedEvent = typeof until === "number" ? undefined : until.next;
  const eventChoices = awaited.map(({ next, at: reveal }) => ({
    value: next,
    label: `${EVENT_LABELS[next]}, ${formatClock(reveal)}`,
  }));
  const isKnown = awaitedEvent === undefined || awaited.some(({ next }) => next === awaitedEvent);
  const missing = isKnown ? [] : [{ value: awaitedEvent, label: EVENT_LABELS[awaitedEvent] }];
  return (
    <div className="auto-columns stack gap-3 items-end">
      <SelectField
        label="Reveal the answer"
        value={awaitedEvent ?? "later"}
        choices={[{ value: "later", label: "some time after the scene" }, ...eventChoices, ...missing]}
        onChoose={(value) => onUntil(value === "later" ? addTime(at, DEFAULT_ANSWER_DELAY) : { next: value })}
      />
      {typeof until === "number" ? (
        <NumberField
          range={{ label: "Time after the scene", unit: "s", min: 0.001, max: MAX_ANSWER_DELAY_SECONDS }}
          value={toSeconds(timeBetween(at, until))}
          onValue={(span) => onUntil(addTime(at, seconds(span)))}
        />
      ) : null}
    </div>
  );
}

/** Checks that every placeholder in a text, such as `{answer}`, is one that the run can fill in. */
function createPlaceholderValidator({ provided }: SceneQuestion) {
  return (text: string) => {
    const names = ["answer", ...provided.map(({ name }) => name)];
    const unknown = [...text.matchAll(/\{([^{}]*)\}/g)]
      .map(([, name = ""]) => name)
      .find((name) => !names.includes(name));
    const placeholders = names.map((name) => `{${name}}`).join(", ");
    return unknown === undefined ? undefined : `Unknown placeholder {${unknown}}. You can use ${placeholders}.`;
  };
}

interface QuestionFieldsProps {
  readonly question: SceneQuestion;
  readonly plannedScene: PlannedScene | undefined;
  readonly cluster: ClusterConfig;
  readonly unit: string;
  readonly onAsk: (question: SceneQuestion) => void;
}

function RunAnswer({ question, plannedScene }: Pick<QuestionFieldsProps, "question" | "plannedScene">) {
  if (plannedScene === undefined) return <p className="note">Computing the answer…</p>;
  const { answer } = plannedScene;
  const faults = findQuestionProblems(question, answer);
  return (
    <>
      {answer === undefined ? null : (
        <p>
          Answer in this run: <strong>{formatSceneAnswer(question, answer)}</strong>
          {question.kind === "choose" ? ` (${formatMeasureValue(question.measure, answer.value)})` : ""}, at{" "}
          {formatClock(answer.reveal)}.
        </p>
      )}
      {faults.map((fault) => (
        <p className="flex strong" key={fault}>
          <TriangleAlert className="line-icon" size={16} aria-hidden="true" />
          <span>Needs fixing: {fault}.</span>
        </p>
      ))}
    </>
  );
}

function KindFields({ question, plannedScene, cluster, onAsk }: Omit<QuestionFieldsProps, "unit">) {
  switch (question.kind) {
    case "choose":
      return <MultipleChoiceFields question={question} onAsk={onAsk} />;
    case "pick":
      return <ReplicaAnswerFields question={question} cluster={cluster} onAsk={onAsk} />;
    case "number":
      return <NumericAnswerFields question={question} onAsk={onAsk} />;
    case "draw":
      return <CurveFields question={question} plannedScene={plannedScene} onAsk={onAsk} />;
  }
}

function QuestionFields({ question, plannedScene, cluster, unit, onAsk }: QuestionFieldsProps) {
  const kinds = answerKindsOf(question.measure);
  const changeKind = (kind: SceneQuestion["kind"]) =>
    onAsk({
      ...question,
      ...suggestedAnswerKind(kind, unit, plannedScene?.answer?.value ?? Number.NaN),
      wrong: keepGeneralReasons(question),
    });
  return (
    <>
      <div role="status">
        <RunAnswer question={question} plannedScene={plannedScene} />
      </div>
      <TextField label="Question" lines={2} value={question.words} onText={(words) => onAsk({ ...question, words })} />
      {kinds.length > 1 ? (
        <SegmentedControl
          label="Answer type"
          value={question.kind}
          choices={kinds.map((kind) => ({ value: kind, label: kindLabels[kind] }))}
          onChoose={changeKind}
        />
      ) : null}
      <KindFields question={question} plannedScene={plannedScene} cluster={cluster} onAsk={onAsk} />
      <TextField
        label="Why students give that answer"
        lines={2}
        value={question.because}
        onText={(because) => onAsk({ ...question, because })}
      />
      <WrongAnswerFields
        question={question}
        cluster={cluster}
        check={createPlaceholderValidator(question)}
        onAsk={onAsk}
      />
      <TextField
        label="Explanation ({answer} inserts the answer)"
        lines={2}
        value={question.after}
        check={createPlaceholderValidator(question)}
        onText={(text) => onAsk({ ...question, after: text })}
      />
      <TextField label="Hint (optional)" value={question.hint} onText={(hint) => onAsk({ ...question, hint })} />
    </>
  );
}

interface QuestionFormProps {
  readonly lesson: LessonDraft;
  readonly scene: Scene;
  readonly plannedScene: PlannedScene | undefined;
  readonly onAsk: (question: SceneQuestion | undefined) => void;
}

/** Edits a scene's question. Until the scene has one, it only lists the questions that can be asked. */
export function QuestionForm({ lesson, scene, plannedScene, onAsk }: QuestionFormProps) {
  const { ask } = scene;
  const at = typeof scene.at === "number" ? scene.at : plannedScene?.at;
  const [draft, setDraft] = useState<SceneTime>();
  const until = ask?.until ?? draft ?? addTime(at ?? micros(0), DEFAULT_ANSWER_DELAY);
  const { questions, awaited } = useQuestionOptions(lesson, at, until);
  if (at === undefined) return <p className="note">Finding this scene in the run…</p>;
  const { config } = lesson.inputs;
  const templates = listQuestionTemplates(config);
  const templateIndexOf = (target: Measure) => templates.findIndex(({ measure }) => isSameMeasure(measure, target));
  const templateIndex = ask && templateIndexOf(ask.measure);
  const choices = (questions ?? []).map((question) => ({
    question,
    value: `question-${templateIndexOf(question.template.measure)}`,
    label: `${question.template.name}: ${formatMeasureValue(question.template.measure, question.answer.value)}`,
  }));
  const value = templateIndex === undefined ? "none" : `question-${templateIndex}`;
  const isListed = templateIndex === undefined || choices.some((choice) => choice.value === value);
  const extraChoices = isListed ? [] : [{ value, label: templates[templateIndex]?.name ?? "The original question" }];
  const choose = (chosenValue: string) => {
    if (chosenValue === "none") return onAsk(undefined);
    const question = choices.find((choice) => choice.value === chosenValue)?.question;
    if (question === undefined) return;
    const suggestion = suggestedQuestion(question, until);
    if (ask === undefined) return onAsk(suggestion);
    // Keep any text that the author wrote for the previous question.
    const hasDefaultText = ask.words === "" || templates.some(({ text }) => text === ask.words);
    onAsk({
      ...suggestion,
      words: hasDefaultText ? suggestion.words : ask.words,
      because: ask.because,
      hint: ask.hint,
    });
  };
  return (
    <fieldset className="pad-y-3 stack gap-3 border-above">
      <legend className="bold">Question</legend>
      <OutcomeFields
        at={at}
        until={until}
        awaited={awaited}
        onUntil={(next) => (ask === undefined ? setDraft(next) : onAsk({ ...ask, until: next }))}
      />
      <SelectField
        label={questions === undefined ? "Finding possible questions…" : "What to ask (with this run’s answer)"}
        value={value}
        choices={[{ value: "none", label: "no question" }, ...extraChoices, ...choices]}
        onChoose={choose}
      />
      {ask === undefined ? null : (
        <QuestionFields
          question={ask}
          plannedScene={plannedScene}
          cluster={config.cluster}
          unit={templates[templateIndex ?? -1]?.unit ?? ""}
          onAsk={onAsk}
        />
      )}
    </fieldset>
  );
}
