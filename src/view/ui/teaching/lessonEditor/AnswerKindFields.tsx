/** Edits a question's possible answers and its "tempting" answer, which is the most common wrong one. */
import { Plus } from "lucide-react";
import { useId } from "react";
import type { ClusterConfig } from "../../../../model/protocol/config/config.ts";
import type { Choice, SceneQuestion } from "../../../../model/protocol/lessons/lessonScenes.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { DeleteButton } from "../../shared/controls/DeleteButton.tsx";
import { NumberField } from "../../shared/controls/NumberField.tsx";
import { SelectField } from "../../shared/controls/SelectField.tsx";
import { RangeBoundField, TextField } from "./fields.tsx";
import { listGuessOptions, removeReasonsForChoice, UNBOUNDED_RANGE } from "./WrongAnswerFields.tsx";

interface KindProps<Kind extends SceneQuestion["kind"]> {
  readonly question: Extract<SceneQuestion, { kind: Kind }>;
  readonly onAsk: (question: SceneQuestion) => void;
}

const MIN_CHOICES = 2;
const MAX_CHOICES = 4;

/** Fields for a question with choices. Each choice has the range of numbers for which it is the right answer. */
export function MultipleChoiceFields({ question, onAsk }: KindProps<"choose">) {
  const group = useId();
  const { choices, tempting } = question;
  const change = (index: number, choice: Choice) => onAsk({ ...question, choices: choices.with(index, choice) });
  const remove = (index: number) => {
    const remaining = choices.toSpliced(index, 1);
    const nextTempting = Math.min(tempting > index ? tempting - 1 : tempting, remaining.length - 1);
    onAsk({ ...question, choices: remaining, tempting: nextTempting, wrong: removeReasonsForChoice(question, index) });
  };
  const add = () => onAsk({ ...question, choices: [...choices, { say: "", is: UNBOUNDED_RANGE }] });
  return (
    <fieldset className="stack gap-3">
      <legend className="small muted">Choices (each is correct between its minimum and maximum)</legend>
      {choices.map(({ say, is }, index) => {
        const number = index + 1;
        return (
          // The key changes with the number of choices, so that no field keeps the text of a removed one.
          <div className="stack gap-1" key={`${choices.length}-${number}`}>
            <TextField label={`Choice ${number}`} value={say} onText={(text) => change(index, { say: text, is })} />
            <div className="flex items-end">
              <RangeBoundField
                label={`Minimum ${number}`}
                value={is.low}
                emptyValue={UNBOUNDED_RANGE.low}
                onValue={(low) => change(index, { say, is: { ...is, low } })}
              />
              <RangeBoundField
                label={`Maximum ${number}`}
                value={is.high}
                emptyValue={UNBOUNDED_RANGE.high}
                onValue={(high) => change(index, { say, is: { ...is, high } })}
              />
              <label className="row gap-1 tap-target">
                <input
                  type="radio"
                  name={group}
                  checked={index === tempting}
                  onChange={() => onAsk({ ...question, tempting: index })}
                />
                <span>
                  tempting<span className="sr-only">: choice {number}</span>
                </span>
              </label>
              {choices.length > MIN_CHOICES ? (
                <DeleteButton itemName={`choice ${number}`} onDelete={() => remove(index)} />
              ) : null}
            </div>
          </div>
        );
      })}
      {choices.length < MAX_CHOICES ? (
        <Button onClick={add}>
          <Plus size={16} aria-hidden="true" />
          Add a choice
        </Button>
      ) : null}
    </fieldset>
  );
}

export function ReplicaAnswerFields({
  question,
  onAsk,
  cluster,
}: KindProps<"pick"> & { readonly cluster: ClusterConfig }) {
  return (
    <SelectField
      label="Common wrong answer"
      value={String(question.tempting)}
      choices={listGuessOptions(question, cluster)}
      onChoose={(choice) => onAsk({ ...question, tempting: Number(choice) })}
    />
  );
}

const MAX_MAGNITUDE = 1_000_000_000;

export function NumericAnswerFields({ question, onAsk }: KindProps<"number">) {
  const { scale, unit, near, tempting } = question;
  const range = (label: string, min = -MAX_MAGNITUDE) => ({ label, unit, min, max: MAX_MAGNITUDE });
  const changeScale = (next: typeof scale) => {
    if (next.low >= next.high) return "The scale’s start must be less than its end.";
    return onAsk({ ...question, scale: next });
  };
  return (
    <div className="auto-columns stack gap-3 items-end">
      <NumberField range={range("Scale from")} value={scale.low} onValue={(low) => changeScale({ ...scale, low })} />
      <NumberField range={range("Scale to")} value={scale.high} onValue={(high) => changeScale({ ...scale, high })} />
      <NumberField
        range={range("Tolerance", 0)}
        value={near}
        onValue={(value) => onAsk({ ...question, near: value })}
      />
      <NumberField
        range={range("Common wrong answer")}
        value={tempting}
        onValue={(value) => onAsk({ ...question, tempting: value })}
      />
    </div>
  );
}
