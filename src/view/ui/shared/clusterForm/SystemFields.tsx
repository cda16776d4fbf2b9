/** The choice of a database or a plain mode, and what the chosen one stands for. */
import type { ReactNode } from "react";
import { DATABASES_WITHOUT_PRESET, PRESETS, type Preset, presetLabel } from "../../../../data/databases/presets.ts";
import { hasLeader } from "../../../../model/protocol/config/clusterTraits.ts";
import type { Failover } from "../../../controllers/controller/failoverSettings.ts";
import { MODE_DISPLAY_ORDER } from "../../../narration/replication/replicationModeText.ts";
import { MODE_TITLES } from "../../../store/clusterKind.ts";
import { Field } from "../controls/Field.tsx";
import { SelectField } from "../controls/SelectField.tsx";
import { type ClusterDraft, isPlainMode, presetOfSystem, type System } from "./clusterDraft.ts";
import { PresetDifferences } from "./PresetDifferences.tsx";

const SYSTEMS: readonly System[] = [...PRESETS.map(({ name }) => name), ...MODE_DISPLAY_ORDER];

const FAILOVERS: readonly { readonly value: Failover; readonly label: string }[] = [
  { value: "election", label: "By election" },
  { value: "controller", label: "By a controller" },
];

function PresetNotes({ preset }: { readonly preset: Preset }): ReactNode {
  return (
    <div className="small">
      <p>
        <strong className="strong">{presetLabel(preset)}.</strong> By default: {preset.summary}
      </p>
      <details>
        <summary className="muted pad-y-1">How the simulation differs from {preset.shortTitle}</summary>
        <PresetDifferences preset={preset} />
      </details>
    </div>
  );
}

function MissingDatabases(): ReactNode {
  return DATABASES_WITHOUT_PRESET.map(({ title, reason }) => (
    <details key={title} className="small">
      <summary className="muted pad-y-1">Why {title} is not in the list</summary>
      <p>{reason}</p>
    </details>
  ));
}

interface SystemFieldsProps {
  readonly draft: ClusterDraft;
  readonly problem: string | undefined;
  readonly onChange: (draft: ClusterDraft) => void;
}

export function SystemFields({ draft, problem, onChange }: SystemFieldsProps): ReactNode {
  const { system, failover } = draft;
  const preset = presetOfSystem(system);
  const choose = (value: string): void =>
    onChange({ ...draft, system: SYSTEMS.find((candidate) => candidate === value) ?? system });
  return (
    <div className="stack">
      <div className="flex items-start">
        <Field label="Database or mode" problem={problem}>
          {(control) => (
            <select {...control} className="field-input" value={system} onChange={({ target }) => choose(target.value)}>
              <optgroup label="Databases">
                {PRESETS.map(({ name, title, alias }) => (
                  <option key={name} value={name}>
                    {title}
                    {alias === undefined ? null : ` (${alias})`}
                  </option>
                ))}
              </optgroup>
              <optgroup label="Modes">
                {MODE_DISPLAY_ORDER.map((mode) => (
                  <option key={mode} value={mode}>
                    {MODE_TITLES[mode]}
                  </option>
                ))}
              </optgroup>
            </select>
          )}
        </Field>
        {isPlainMode(system) && hasLeader({ mode: system }) ? (
          <SelectField
            label="Failover"
            value={failover}
            choices={FAILOVERS}
            onChoose={(choice) => onChange({ ...draft, failover: choice })}
          />
        ) : null}
      </div>
      {preset === undefined ? <MissingDatabases /> : <PresetNotes preset={preset} />}
    </div>
  );
}
