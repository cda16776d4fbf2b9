import { TriangleAlert } from "lucide-react";
import { useState } from "react";
import { formatClock } from "../../../base/instants.ts";
import { after, between, type Micros, micros, seconds, toSeconds } from "../../../base/units.ts";
import { answerWords, faultsOf, valueWords } from "../../../data/scenarios/answers.ts";
import {
  answerKindsOf,
  askablesOf,
  isSameMeasure,
  suggestedAnswerKind,
  suggestedQuestion,
} from "../../../data/scenarios/askable.ts";
import type { ClusterConfig } from "../../../model/protocol/config.ts";
import type { Measure, PlannedScene, Scene, SceneQuestion, SceneTime } from "../../../model/protocol/scene.ts";
import type { OwnLesson } from "../../store/ownLesson.ts";
import { NumberField } from "../controls/NumberField.tsx";
import { Segmented } from "../controls/Segmented.tsx";
import { SelectField } from "../controls/SelectField.tsx";
import { CurveFields } from "./CurveFields.tsx";
import { TextField } from "./fields.tsx";
import { ChooseFields, NumberFields, PickFields } from "./KindFields.tsx";
import { ReasonFields, reasonsForAll } from "./ReasonFields.tsx";
import { type Offer, useOffer } from "./useAnswers.ts";

const USUAL_SPAN = seconds(3);
/** Longest time between a scene and the answer to its question, in virtual seconds. */
const LONGEST_SPAN = 3_600;

const awaitedWords: Readonly<Record<Exclude<SceneTime, Micros>["next"], string>> = {
  election: "when an election begins",
  leader: "when a replica becomes leader",
  lost: "when a saved write is lost",
  broken: "when a promise is broken",
  turn: "at the next turn of the story",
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
  readonly awaited: Offer["awaited"];
  readonly onUntil: (until: SceneTime) => void;
}

function OutcomeFields({ at, until, awaited, onUntil }: OutcomeProps) {
  const chosen = typeof until === "number" ? undefined : until.next;
  const known = awaited.map(({ next, at: reveal }) => ({
    value: next,
    label: `${awaitedWords[next]}, ${formatClock(reveal)}`,
  }));
  const isKnown = chosen === undefined || awaited.some(({ next }) => next === chosen);
  const missing = isKnown ? [] : [{ value: chosen, label: awaitedWords[chosen] }];
  return (
    <div className="columns rows gap-3 ends">
      <SelectField
        label="The outcome is there"
        value={chosen ?? "later"}
        choices={[{ value: "later", label: "some time after the scene" }, ...known, ...missing]}
        onChoose={(value) => onUntil(value === "later" ? after(at, USUAL_SPAN) : { next: value })}
      />
      {typeof until === "number" ? (
        <NumberField
          range={{ label: "Time after the scene", unit: "s", min: 0.001, max: LONGEST_SPAN }}
          value={toSeconds(between(at, until))}
          onValue={(span) => onUntil(after(at, seconds(span)))}
        />
      ) : null}
    </div>
  );
}

/** Returns a function that checks texts: each name in braces, such as `{answer}`, must be one that the run fills in. */
function checkNames({ provided }: SceneQuestion) {
  return (text: string) => {
    const names = ["answer", ...provided.map(({ name }) => name)];
    const unknown = [...text.matchAll(/\{([^{}]*)\}/g)]
      .map(([, name = ""]) => name)
      .find((one) => !names.includes(one));
    const known = names.map((name) => `{${name}}`).join(", ");
    return unknown === undefined ? undefined : `There is no {${unknown}}. The run fills in ${known}.`;
  };
}

interface AskedProps {
  readonly ask: SceneQuestion;
  readonly planned: PlannedScene | undefined;
  readonly cluster: ClusterConfig;
  readonly unit: string;
  readonly onAsk: (ask: SceneQuestion) => void;
}

function RunAnswer({ ask, planned }: Pick<AskedProps, "ask" | "planned">) {
  if (planned === undefined) return <p className="note">Working out the answer …</p>;
  const { answer } = planned;
  const faults = faultsOf(ask, answer);
  return (
    <>
      {answer === undefined ? null : (
        <p>
          The run answers: <strong>{answerWords(ask, answer)}</strong>
          {ask.kind === "choose" ? ` (${valueWords(ask.measure, answer.value)})` : ""}, at {formatClock(answer.reveal)}.
        </p>
      )}
      {faults.map((fault) => (
        <p className="line strong" key={fault}>
          <TriangleAlert className="sign" size={16} aria-hidden="true" />
          <span>Not sound yet: {fault}.</span>
        </p>
      ))}
    </>
  );
}

function KindFields({ ask, planned, cluster, onAsk }: Omit<AskedProps, "unit">) {
  switch (ask.kind) {
    case "choose":
      return <ChooseFields ask={ask} onAsk={onAsk} />;
    case "pick":
      return <PickFields ask={ask} cluster={cluster} onAsk={onAsk} />;
    case "number":
      return <NumberFields ask={ask} onAsk={onAsk} />;
    case "draw":
      return <CurveFields ask={ask} planned={planned} onAsk={onAsk} />;
  }
}

function AskedFields({ ask, planned, cluster, unit, onAsk }: AskedProps) {
  const kinds = answerKindsOf(ask.measure);
  const become = (kind: SceneQuestion["kind"]) =>
    onAsk({
      ...ask,
      ...suggestedAnswerKind(kind, unit, planned?.answer?.value ?? Number.NaN),
      wrong: reasonsForAll(ask),
    });
  return (
    <>
      <div role="status">
        <RunAnswer ask={ask} planned={planned} />
      </div>
      <TextField label="Question" lines={2} value={ask.words} onText={(words) => onAsk({ ...ask, words })} />
      {kinds.length > 1 ? (
        <Segmented
          label="How it is answered"
          value={ask.kind}
          choices={kinds.map((kind) => ({ value: kind, label: kindLabels[kind] }))}
          onChoose={become}
        />
      ) : null}
      <KindFields ask={ask} planned={planned} cluster={cluster} onAsk={onAsk} />
      <TextField
        label="Why people give the tempting answer"
        lines={2}
        value={ask.because}
        onText={(because) => onAsk({ ...ask, because })}
      />
      <ReasonFields ask={ask} cluster={cluster} check={checkNames(ask)} onAsk={onAsk} />
      <TextField
        label="Sentence after the answer; {answer} stands for it"
        lines={2}
        value={ask.after}
        check={checkNames(ask)}
        onText={(words) => onAsk({ ...ask, after: words })}
      />
      <TextField label="Hint, if any" value={ask.hint} onText={(hint) => onAsk({ ...ask, hint })} />
    </>
  );
}

interface QuestionFormProps {
  readonly lesson: OwnLesson;
  readonly scene: Scene;
  readonly planned: PlannedScene | undefined;
  readonly onAsk: (ask: SceneQuestion | undefined) => void;
}

/** The form for the question of a scene; without one, only the list from which it can be chosen. */
export function QuestionForm({ lesson, scene, planned, onAsk }: QuestionFormProps) {
  const { ask } = scene;
  const at = typeof scene.at === "number" ? scene.at : planned?.at;
  const [draft, setDraft] = useState<SceneTime>();
  const until = ask?.until ?? draft ?? after(at ?? micros(0), USUAL_SPAN);
  const { questions, awaited } = useOffer(lesson, at, until);
  if (at === undefined) return <p className="note">Looking for the instant of this scene …</p>;
  const { config } = lesson.inputs;
  const all = askablesOf(config);
  const placeOf = (asked: Measure) => all.findIndex(({ measure }) => isSameMeasure(measure, asked));
  const own = ask && placeOf(ask.measure);
  const choices = (questions ?? []).map((question) => ({
    question,
    value: `question-${placeOf(question.askable.measure)}`,
    label: `${question.askable.name}: ${valueWords(question.askable.measure, question.answer.value)}`,
  }));
  const value = own === undefined ? "none" : `question-${own}`;
  const isOffered = own === undefined || choices.some((choice) => choice.value === value);
  const present = isOffered ? [] : [{ value, label: all[own]?.name ?? "The question as it came" }];
  const choose = (chosen: string) => {
    if (chosen === "none") return onAsk(undefined);
    const question = choices.find((choice) => choice.value === chosen)?.question;
    if (question === undefined) return;
    const fresh = suggestedQuestion(question, until);
    if (ask === undefined) return onAsk(fresh);
    // The texts that the author has typed for the previous question stay.
    const isUsual = ask.words === "" || all.some(({ words }) => words === ask.words);
    onAsk({ ...fresh, words: isUsual ? fresh.words : ask.words, because: ask.because, hint: ask.hint });
  };
  return (
    <fieldset className="pad-y-3 rows gap-3 line-above">
      <legend className="bold">Question</legend>
      <OutcomeFields
        at={at}
        until={until}
        awaited={awaited}
        onUntil={(next) => (ask === undefined ? setDraft(next) : onAsk({ ...ask, until: next }))}
      />
      <SelectField
        label={questions === undefined ? "Working out what can be asked …" : "Ask for, with what the run answers"}
        value={value}
        choices={[{ value: "none", label: "no question" }, ...present, ...choices]}
        onChoose={choose}
      />
      {ask === undefined ? null : (
        <AskedFields
          ask={ask}
          planned={planned}
          cluster={config.cluster}
          unit={all[own ?? -1]?.unit ?? ""}
          onAsk={onAsk}
        />
      )}
    </fieldset>
  );
}
