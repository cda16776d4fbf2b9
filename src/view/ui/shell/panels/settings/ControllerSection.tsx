/** The controller's options. They hold for a whole run, so they are applied together, by replaying the run. */
import { type FormEvent, useEffect, useRef, useState } from "react";
import { deepEqual } from "../../../../../base/equality.ts";
import { formatDuration } from "../../../../../base/formatTime.ts";
import type { ClusterConfig, RunConfig } from "../../../../../model/protocol/config/config.ts";
import type { ControllerConfig } from "../../../../../model/protocol/controller/controller.ts";
import { setControllerOptions } from "../../../../controllers/controller/failoverSettings.ts";
import { findPlacement, listPlacements, moveController } from "../../../../store/controller/controllerPlacements.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { Field } from "../../../shared/controls/Field.tsx";
import { SelectField } from "../../../shared/controls/SelectField.tsx";
import { SwitchField } from "../../../shared/controls/SwitchField.tsx";
import { useServices } from "../../../shared/hooks/appContext.ts";
import {
  CONTROLLER_FIELDS,
  CONTROLLER_OPTIONS,
  DISCONNECT_FIELD,
  type FieldTexts,
  type FormProblem,
  formatOption,
  type NumericOption,
  PLACEMENT_FIELD,
  parseControllerForm,
  UNCLEAN_FIELD,
} from "./controllerForm.ts";
import { SettingsSection } from "./SettingsSection.tsx";

const UNCLEAN_CHOICES = [
  { value: "default", label: "if writes wait for the leader only", allows: undefined },
  { value: "always", label: "allowed", allows: true },
  { value: "never", label: "not allowed", allows: false },
] as const;

interface OptionFieldProps {
  readonly option: NumericOption;
  readonly text: string;
  readonly problem: string | undefined;
  readonly onText: (text: string) => void;
}

function OptionField({ option, text, problem, onText }: OptionFieldProps) {
  const { label, unit, note, placeholder } = CONTROLLER_FIELDS[option];
  return (
    <>
      <Field label={label} problem={problem} isInline isSetting>
        {(control) => (
          <span className="field-with-unit row">
            <input
              {...control}
              className="field-input"
              inputMode="decimal"
              autoComplete="off"
              placeholder={placeholder}
              value={text}
              onChange={({ target }) => onText(target.value)}
            />
            <span className="field-unit faint small-font">{unit}</span>
          </span>
        )}
      </Field>
      <p className="note">{note}</p>
    </>
  );
}

interface PlacementFieldProps {
  /** The run's options. Their zone or list of members stays on offer, but only the cluster form can choose another. */
  readonly original: ControllerConfig;
  readonly options: ControllerConfig;
  readonly onChange: (options: ControllerConfig) => void;
}

function PlacementField({ original, options, onChange }: PlacementFieldProps) {
  const choices = listPlacements(original, []);
  const choose = (choice: string) => {
    const placement = choices.find(({ value }) => value === choice);
    if (placement !== undefined) onChange(moveController(options, placement.options));
  };
  return (
    <>
      <SelectField
        label={PLACEMENT_FIELD.label}
        value={findPlacement(options, []).value}
        choices={choices}
        onChoose={choose}
      />
      <p className="note">{PLACEMENT_FIELD.note}</p>
    </>
  );
}

interface Draft {
  /** The run's options when the user began to edit them. */
  readonly original: ControllerConfig;
  readonly options: ControllerConfig;
  readonly texts: FieldTexts;
  readonly problem?: FormProblem | undefined;
}

function ControllerForm({
  cluster,
  controller,
}: {
  readonly cluster: ClusterConfig;
  readonly controller: ControllerConfig;
}) {
  const services = useServices();
  const form = useRef<HTMLFormElement>(null);
  const initialDraft: Draft = { original: controller, options: controller, texts: {} };
  const [draft, setDraft] = useState(initialDraft);
  if (!deepEqual(draft.original, controller)) setDraft(initialDraft);
  const { options, texts, problem } = draft;
  const edit = (change: Partial<Draft>) => setDraft({ ...draft, ...change, problem: undefined });
  const parsed = parseControllerForm(options, texts, cluster);
  const isUnchanged = deepEqual(parsed, controller);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if ("message" in parsed) setDraft({ ...draft, problem: parsed });
    else if (!isUnchanged) void setControllerOptions(services, parsed);
  };
  useEffect(() => {
    if (problem !== undefined) form.current?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus();
  }, [problem]);
  return (
    <form ref={form} className="stack one-column" onSubmit={submit} noValidate>
      <p className="note">These options take effect when you apply them, which replays the run from the start.</p>
      <PlacementField original={controller} options={options} onChange={(next) => edit({ options: next })} />
      {CONTROLLER_OPTIONS.map((option) => (
        <OptionField
          key={option}
          option={option}
          text={texts[option] ?? formatOption(options, option)}
          problem={problem?.option === option ? problem.message : undefined}
          onText={(text) => edit({ texts: { ...texts, [option]: text } })}
        />
      ))}
      <SelectField
        label={UNCLEAN_FIELD.label}
        value={UNCLEAN_CHOICES.find(({ allows }) => allows === options.uncleanElection)?.value ?? "default"}
        choices={UNCLEAN_CHOICES}
        onChoose={(choice) =>
          edit({
            options: { ...options, uncleanElection: UNCLEAN_CHOICES.find(({ value }) => value === choice)?.allows },
          })
        }
      />
      <p className="note">{UNCLEAN_FIELD.note}</p>
      <SwitchField
        {...DISCONNECT_FIELD}
        isOn={options.detectsDisconnect}
        onChange={(detectsDisconnect) => edit({ options: { ...options, detectsDisconnect } })}
      />
      <Button type="submit" aria-disabled={isUnchanged}>
        Apply and replay
      </Button>
    </form>
  );
}

export function ControllerSection({ config: { cluster } }: { readonly config: RunConfig }) {
  if (cluster.controller === undefined) return null;
  return (
    <SettingsSection
      title="Controller"
      summary={`failover timeout ${formatDuration(cluster.controller.failoverAfter)}`}
    >
      <ControllerForm cluster={cluster} controller={cluster.controller} />
    </SettingsSection>
  );
}
