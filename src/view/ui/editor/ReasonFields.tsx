/** Explanations why guesses are wrong: the fact that contradicts a guess, its consequences, a way to try it. */
import { Plus } from "lucide-react";
import { nameOf, replicaIds } from "../../../base/ids.ts";
import type { ClusterConfig } from "../../../model/protocol/config.ts";
import type { GuessReason, NumberRange, SceneQuestion } from "../../../model/protocol/scene.ts";
import { Button } from "../controls/Button.tsx";
import { DeleteButton } from "../controls/DeleteButton.tsx";
import { SelectField } from "../controls/SelectField.tsx";
import { ButtonActions } from "./ButtonActions.tsx";
import { BoundField, TextField } from "./fields.tsx";

export const EVERY: NumberRange = { low: Number.NEGATIVE_INFINITY, high: Number.POSITIVE_INFINITY };

function isEvery({ low, high }: NumberRange): boolean {
  return low === EVERY.low && high === EVERY.high;
}

/**
 * The explanations that are shown after any wrong guess, not after a certain one. Only these still fit when the
 * question gets another kind of answer.
 */
export function reasonsForAll({ wrong = [] }: SceneQuestion): readonly GuessReason[] | undefined {
  const left = wrong.filter(({ guesses }) => isEvery(guesses));
  return left.length === 0 ? undefined : left;
}

/** The explanations after the choice at the index `place` was removed. Those for later choices move up by one. */
export function reasonsWithout({ wrong = [] }: SceneQuestion, place: number): readonly GuessReason[] | undefined {
  const left = wrong.flatMap((reason): GuessReason[] => {
    const { low } = reason.guesses;
    if (isEvery(reason.guesses) || low < place) return [reason];
    return low === place ? [] : [{ ...reason, guesses: { low: low - 1, high: low - 1 } }];
  });
  return left.length === 0 ? undefined : left;
}

/** The single guesses that an explanation can be about, as choices of a list. */
export function guessChoices(ask: SceneQuestion, { replicaCount }: ClusterConfig) {
  if (ask.kind === "choose")
    return ask.choices.map(({ say }, at) => ({
      value: String(at),
      label: say === "" ? `choice ${at + 1}` : `“${say}”`,
    }));
  const replicas = replicaIds(replicaCount).map((id) => ({ value: String(id), label: nameOf(id) }));
  return ask.kind === "pick" ? [...replicas, { value: "0", label: "nobody" }] : [];
}

interface OneProps extends Omit<ReasonFieldsProps, "onAsk"> {
  readonly reason: GuessReason;
  readonly onReason: (reason: GuessReason) => void;
}

function GuessField({ ask, reason, cluster, onReason }: OneProps) {
  const { guesses } = reason;
  const take = (range: NumberRange) => onReason({ ...reason, guesses: range });
  if (ask.kind === "number") {
    return (
      <div className="columns rows gap-3 ends">
        <BoundField
          label="Guesses from"
          value={guesses.low}
          open={EVERY.low}
          onValue={(low) => take({ ...guesses, low })}
        />
        <BoundField
          label="Guesses to"
          value={guesses.high}
          open={EVERY.high}
          onValue={(high) => take({ ...guesses, high })}
        />
      </div>
    );
  }
  return (
    <SelectField
      label="Said to whoever guessed"
      value={isEvery(guesses) ? "every" : String(guesses.low)}
      choices={[{ value: "every", label: "anything that is wrong" }, ...guessChoices(ask, cluster)]}
      onChoose={(value) => take(value === "every" ? EVERY : { low: Number(value), high: Number(value) })}
    />
  );
}

function OneReason(props: OneProps) {
  const { reason, cluster, check, onReason } = props;
  const { fact, cost, look, trial } = reason;
  const replicas = replicaIds(cluster.replicaCount);
  const isOther = look !== undefined && replicas.every((id) => id !== look);
  return (
    <>
      <GuessField {...props} />
      <TextField
        label="The fact in the picture that rules it out"
        lines={2}
        value={fact}
        check={check}
        onText={(text) => onReason({ ...reason, fact: text })}
      />
      <TextField
        label="What it would cost if it were so, if anything"
        lines={2}
        value={cost}
        check={check}
        onText={(text) => onReason({ ...reason, cost: text })}
      />
      <SelectField
        label="Who shows the fact"
        value={look === undefined ? "none" : nameOf(look)}
        choices={[{ value: "none", label: "nobody" }, ...(isOther ? [nameOf(look)] : []), ...replicas.map(nameOf)]}
        onChoose={(name) =>
          onReason({
            ...reason,
            look: name === "none" ? undefined : (replicas.find((id) => nameOf(id) === name) ?? look),
          })
        }
      />
      <div className="columns rows gap-3 ends">
        <ButtonActions
          label="To try the guess"
          actions={trial?.actions ?? []}
          cluster={cluster}
          onActions={(actions) =>
            onReason({ ...reason, trial: actions.length === 0 ? undefined : { say: trial?.say ?? "", actions } })
          }
        />
      </div>
      {trial === undefined ? null : (
        <TextField
          label="Words of the link that tries it"
          value={trial.say}
          onText={(say) => onReason({ ...reason, trial: { ...trial, say } })}
        />
      )}
    </>
  );
}

interface ReasonFieldsProps {
  readonly ask: SceneQuestion;
  readonly cluster: ClusterConfig;
  /** Returns the problem of a text with unknown names in braces; undefined if it has none. */
  readonly check: (text: string) => string | undefined;
  readonly onAsk: (ask: SceneQuestion) => void;
}

/** Fields for explanations why a guess is wrong. The lesson shows the first one that applies to a person's guess. */
export function ReasonFields({ ask, cluster, check, onAsk }: ReasonFieldsProps) {
  const { wrong = [] } = ask;
  const take = (reasons: readonly GuessReason[]) =>
    onAsk({ ...ask, wrong: reasons.length === 0 ? undefined : reasons });
  const add = () => take([...wrong, { guesses: EVERY, fact: "", cost: "", look: undefined, trial: undefined }]);
  return (
    <>
      {wrong.map((reason, at) => (
        <fieldset
          className="rows gap-3"
          // The key changes with the number of explanations, so that no field keeps the text of a removed one.
          key={`${wrong.length}-${at + 1}`}
        >
          <legend className="small quiet">
            Why a guess is wrong, {at + 1}
            <DeleteButton what={`reason ${at + 1}`} onDelete={() => take(wrong.toSpliced(at, 1))} />
          </legend>
          <OneReason
            ask={ask}
            reason={reason}
            cluster={cluster}
            check={check}
            onReason={(next) => take(wrong.with(at, next))}
          />
        </fieldset>
      ))}
      <Button onClick={add}>
        <Plus size={16} aria-hidden="true" />
        Say why a guess is wrong
      </Button>
    </>
  );
}
