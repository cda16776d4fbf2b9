/** The fields of the cluster form, each with its hint and its problem. */
import { type ChangeEvent, type ReactNode, useId } from "react";
import type { Preset } from "../../../../data/databases/presets.ts";
import { listRows, type SettingGroup } from "../../../../data/databases/settings/settingTable.ts";
import { configOfSetup } from "../../../../drill/clusterSetup.ts";
import { describeControllerPlacement } from "../../../../drill/controllerText.ts";
import { OPTION_LABELS } from "../../../../drill/optionLabels.ts";
import { FieldError } from "../controls/Field.tsx";
import { type DraftField, fieldOfSetting, type GeneralField, OPTION_OF_FIELD } from "./clusterDraft.ts";
import type { Choice } from "./fieldReader.ts";
import type { ResolvedDraft } from "./resolveDraft.ts";

const FIELD_HINTS: Readonly<Record<GeneralField, string>> = {
  shards: "1 means no shards.",
  replicas: "Machines with a copy, including any leader.",
  zones: "1 means no zones.",
  machines: "The shards share them.",
  writeQuorum: "Replicas that a write waits for.",
  pingInterval: "Between a replica and the controller.",
  failoverAfter: "Until a silent replica counts as down.",
  lease: "Until an isolated leader stops, or “none”.",
  electionTimeout: "Each follower picks a time in this range.",
  heartbeatInterval: "Between the leader’s messages.",
  clientTimeout: "Until a client gives up on a request.",
  latency: "One way: a time or a range.",
  healAfter: "Until a lost replica is rebuilt, or “never”.",
  restartTime: "Until a restarted replica has loaded its index.",
};

const MAX_SHORT_CHOICE_LENGTH = 18;

export interface FieldDescription {
  readonly field: DraftField;
  readonly label: string;
  readonly hint: string;
  readonly choices?: readonly Choice[] | undefined;
}

/** If the database has a name for a general field, the hint gives that name. */
export function describeGeneralFields(
  fields: readonly GeneralField[],
  preset: Preset | undefined,
): readonly FieldDescription[] {
  const rows = listRows(
    ...(preset?.database.settings.groups ?? []).filter(({ formSection }) => formSection === undefined),
  );
  return fields.map((field) => {
    const [label, hint] = [OPTION_LABELS[field], FIELD_HINTS[field]];
    if (preset && field === "machines")
      return { field, label: "Nodes", hint: "Machines or pods. More nodes do not add copies." };
    if (preset && field === "replicas" && preset.database.settings.countShards === undefined)
      return { field, label, hint: `${hint} Without shards, this is the number of nodes.` };
    const row = rows.find(({ optionPaths }) => optionPaths.some((path) => path === OPTION_OF_FIELD[field]));
    return { field, label, hint: row === undefined ? hint : `${hint} This is ${row.formula ?? row.name}.` };
  });
}

export function describeSettingFields(
  formSection: SettingGroup["formSection"],
  preset: Preset | undefined,
): readonly FieldDescription[] {
  const rows = listRows(
    ...(preset?.database.settings.groups ?? []).filter(({ formSection: form }) => form === formSection),
  );
  return rows.map(({ name, description, format, choiceNotes = {} }) => ({
    field: fieldOfSetting(name),
    label: name,
    hint: description,
    choices: format.choices?.map((value) => ({
      value,
      label: value in choiceNotes ? `${value} (${choiceNotes[value]})` : value,
    })),
  }));
}

/** The question names the controller as the database does, and the hint spells out the answer. */
export function describePlacementField(
  preset: Preset | undefined,
  { setup, choices }: ResolvedDraft,
): FieldDescription {
  const config = setup && configOfSetup(setup);
  const [members] = config?.cluster.controller?.members ? describeControllerPlacement(config, undefined) : [];
  const name = preset?.controllerName ?? "controller";
  return {
    field: "placement",
    label: `Location of ${name}`,
    hint: members ?? "The controller decides on failovers.",
    choices: choices.placement,
  };
}

export function describeSearchField({ choices }: ResolvedDraft): FieldDescription {
  return {
    field: "readPolicy",
    label: OPTION_LABELS.readPolicy,
    hint: "Followers can answer during a failover, but may be stale.",
    choices: choices.readPolicy,
  };
}

interface DraftFieldsProps {
  readonly fields: readonly FieldDescription[];
  readonly resolved: ResolvedDraft;
  readonly inputMode: "numeric" | "text";
  readonly onText: (field: DraftField, text: string) => void;
}

/** Shows only the fields that apply to the cluster. */
export function DraftFields({ fields, resolved, inputMode, onText }: DraftFieldsProps): ReactNode {
  const prefix = useId();
  return fields.map(({ field, label, hint, choices }) => {
    const [text, problem, id] = [resolved.texts[field], resolved.problems[field], `${prefix}-${field}`];
    if (text === undefined) return null;
    const control = {
      id,
      name: field,
      className: "field-input",
      "aria-invalid": problem !== undefined,
      "aria-describedby": `${id}-note`,
      value: text,
      onChange: ({ target }: ChangeEvent<HTMLInputElement | HTMLSelectElement>): void => onText(field, target.value),
    };
    return (
      <div key={field} className="cluster-field" data-input={inputMode}>
        <label htmlFor={id}>{label}</label>
        {choices === undefined ? (
          <input
            {...control}
            inputMode={inputMode}
            autoComplete="off"
            autoCapitalize="none"
            spellCheck={false}
            maxLength={40}
            // Otherwise, clicking on "1" and typing 3 would give 13.
            onFocus={({ target }) => target.select()}
          />
        ) : (
          <select
            {...control}
            data-long-choices={choices.some(({ label }) => label.length > MAX_SHORT_CHOICE_LENGTH) || undefined}
          >
            {choices.map((choice) => (
              <option key={choice.value} value={choice.value}>
                {choice.label}
              </option>
            ))}
          </select>
        )}
        {problem === undefined ? (
          <p id={`${id}-note`} className="note">
            {hint}
          </p>
        ) : (
          <FieldError id={`${id}-note`}>{problem}</FieldError>
        )}
      </div>
    );
  });
}
