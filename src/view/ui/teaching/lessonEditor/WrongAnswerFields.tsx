/** Edits the feedback for wrong answers: the fact that rules each one out, what it would cost, and how to try it. */
import { Plus } from "lucide-react";
import { nameOf, replicaIds } from "../../../../base/ids.ts";
import type { ClusterConfig } from "../../../../model/protocol/config/config.ts";
import type { GuessReason, NumberRange, SceneQuestion } from "../../../../model/protocol/lessons/lessonScenes.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { DeleteButton } from "../../shared/controls/DeleteButton.tsx";
import { SelectField } from "../../shared/controls/SelectField.tsx";
import { ActionSelectors } from "./ActionSelectors.tsx";
import { RangeBoundField, TextField } from "./fields.tsx";

export const UNBOUNDED_RANGE: NumberRange = { low: Number.NEGATIVE_INFINITY, high: Number.POSITIVE_INFINITY };

function isUnbounded({ low, high }: NumberRange): boolean {
  return low === UNBOUNDED_RANGE.low && high === UNBOUNDED_RANGE.high;
}

/** Returns the explanations that apply to any wrong guess. Only these remain valid when the kind of answer changes. */
export function keepGeneralReasons({ wrong = [] }: SceneQuestion): readonly GuessReason[] | undefined {
  const remaining = wrong.filter(({ guesses }) => isUnbounded(guesses));
  return remaining.length === 0 ? undefined : remaining;
}

/** The explanations after the choice at `index` was removed. Those for later choices move up by one. */
export function removeReasonsForChoice(
  { wrong = [] }: SceneQuestion,
  index: number,
): readonly GuessReason[] | undefined {
  const remaining = wrong.flatMap((reason): GuessReason[] => {
    const { low } = reason.guesses;
    if (isUnbounded(reason.guesses) || low < index) return [reason];
    return low === index ? [] : [{ ...reason, guesses: { low: low - 1, high: low - 1 } }];
  });
  return remaining.length === 0 ? undefined : remaining;
}

/** Returns dropdown options for the guesses that an explanation can refer to. */
export function listGuessOptions(question: SceneQuestion, { replicaCount }: ClusterConfig) {
  if (question.kind === "choose")
    return question.choices.map(({ say }, index) => ({
      value: String(index),
      label: say === "" ? `choice ${index + 1}` : `“${say}”`,
    }));
  const replicas = replicaIds(replicaCount).map((id) => ({ value: String(id), label: nameOf(id) }));
  return question.kind === "pick" ? [...replicas, { value: "0", label: "nobody" }] : [];
}

interface OneProps extends Omit<WrongAnswerFieldsProps, "onAsk"> {
  readonly reason: GuessReason;
  readonly onReason: (reason: GuessReason) => void;
}

function GuessField({ question, reason, cluster, onReason }: OneProps) {
  const { guesses } = reason;
  const setRange = (range: NumberRange) => onReason({ ...reason, guesses: range });
  if (question.kind === "number") {
    return (
      <div className="auto-columns stack gap-3 items-end">
        <RangeBoundField
          label="Guesses from"
          value={guesses.low}
          emptyValue={UNBOUNDED_RANGE.low}
          onValue={(low) => setRange({ ...guesses, low })}
        />
        <RangeBoundField
          label="Guesses to"
          value={guesses.high}
          emptyValue={UNBOUNDED_RANGE.high}
          onValue={(high) => setRange({ ...guesses, high })}
        />
      </div>
    );
  }
  return (
    <SelectField
      label="Show to students who guessed"
      value={isUnbounded(guesses) ? "every" : String(guesses.low)}
      choices={[{ value: "every", label: "any wrong answer" }, ...listGuessOptions(question, cluster)]}
      onChoose={(value) => setRange(value === "every" ? UNBOUNDED_RANGE : { low: Number(value), high: Number(value) })}
    />
  );
}

function ReasonFields(props: OneProps) {
  const { reason, cluster, check, onReason } = props;
  const { fact, cost, look, trial } = reason;
  const replicas = replicaIds(cluster.replicaCount);
  const isCustomTarget = look !== undefined && replicas.every((id) => id !== look);
  return (
    <>
      <GuessField {...props} />
      <TextField
        label="Evidence against this guess"
        lines={2}
        value={fact}
        check={check}
        onText={(text) => onReason({ ...reason, fact: text })}
      />
      <TextField
        label="What would follow if it were true (optional)"
        lines={2}
        value={cost}
        check={check}
        onText={(text) => onReason({ ...reason, cost: text })}
      />
      <SelectField
        label="Where to see the evidence"
        value={look === undefined ? "none" : nameOf(look)}
        choices={[
          { value: "none", label: "nobody" },
          ...(isCustomTarget ? [nameOf(look)] : []),
          ...replicas.map(nameOf),
        ]}
        onChoose={(name) =>
          onReason({
            ...reason,
            look: name === "none" ? undefined : (replicas.find((id) => nameOf(id) === name) ?? look),
          })
        }
      />
      <div className="auto-columns stack gap-3 items-end">
        <ActionSelectors
          label="Action that tests the guess"
          actions={trial?.actions ?? []}
          cluster={cluster}
          onActions={(actions) =>
            onReason({ ...reason, trial: actions.length === 0 ? undefined : { say: trial?.say ?? "", actions } })
          }
        />
      </div>
      {trial === undefined ? null : (
        <TextField
          label="Link text for the test"
          value={trial.say}
          onText={(say) => onReason({ ...reason, trial: { ...trial, say } })}
        />
      )}
    </>
  );
}

interface WrongAnswerFieldsProps {
  readonly question: SceneQuestion;
  readonly cluster: ClusterConfig;
  /** Returns an error message if the text has an unknown placeholder. */
  readonly check: (text: string) => string | undefined;
  readonly onAsk: (question: SceneQuestion) => void;
}

/** The lesson shows the first explanation that matches the student's guess. */
export function WrongAnswerFields({ question, cluster, check, onAsk }: WrongAnswerFieldsProps) {
  const { wrong = [] } = question;
  const setReasons = (reasons: readonly GuessReason[]) =>
    onAsk({ ...question, wrong: reasons.length === 0 ? undefined : reasons });
  const add = () =>
    setReasons([...wrong, { guesses: UNBOUNDED_RANGE, fact: "", cost: "", look: undefined, trial: undefined }]);
  return (
    <>
      {wrong.map((reason, index) => (
        <fieldset
          className="stack gap-3"
          // The key changes with the number of explanations, so that no field keeps the text of a removed one.
          key={`${wrong.length}-${index + 1}`}
        >
          <legend className="small muted">
            Wrong answer {index + 1}
            <DeleteButton
              itemName={`wrong answer ${index + 1}`}
              onDelete={() => setReasons(wrong.toSpliced(index, 1))}
            />
          </legend>
          <ReasonFields
            question={question}
            reason={reason}
            cluster={cluster}
            check={check}
            onReason={(next) => setReasons(wrong.with(index, next))}
          />
        </fieldset>
      ))}
      <Button onClick={add}>
        <Plus size={16} aria-hidden="true" />
        Explain a wrong answer
      </Button>
    </>
  );
}
