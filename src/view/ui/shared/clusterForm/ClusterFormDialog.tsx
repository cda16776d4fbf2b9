/** The form that describes a cluster, for the stage and for the failover drill. */
import { type FormEvent, type ReactNode, useMemo, useRef, useState } from "react";
import { formatList } from "../../../../base/formatText.ts";
import type { DrillCluster } from "../../../../drill/drillTypes.ts";
import { Button } from "../controls/Button.tsx";
import { DialogFrame } from "../controls/DialogFrame.tsx";
import { InputField } from "../controls/InputField.tsx";
import { useOverlay } from "../controls/lazyComponent.tsx";
import type { Purpose } from "./changeSize.ts";
import {
  type DraftField,
  draftOfSetup,
  type FieldTexts,
  presetOfSystem,
  SIZE_FIELDS,
  TIMING_FIELDS,
  withText,
} from "./clusterDraft.ts";
import {
  DraftFields,
  describeGeneralFields,
  describePlacementField,
  describeSearchField,
  describeSettingFields,
} from "./DraftFields.tsx";
import { resolveDraft } from "./resolveDraft.ts";
import { SystemFields } from "./SystemFields.tsx";
import "./clusterForm.css";

const MAX_NAME_LENGTH = 40;

interface ClusterFormDialogProps {
  readonly title: string;
  readonly description?: string;
  /** Its setup must be valid. */
  readonly initial: DrillCluster;
  /** The drill takes larger clusters than the stage, and lets the user name them. */
  readonly purpose: Purpose;
  readonly initialTexts?: FieldTexts | undefined;
  /** The reason why shards and machines must stay as they are, if there is one. */
  readonly shardingLock?: string | undefined;
  readonly submitLabel: string;
  /** Gets only valid setups. An empty name stands for the default name. The caller closes the dialog. */
  readonly onSubmit: (cluster: DrillCluster) => void;
  readonly onClose: () => void;
  /** Shown above the form. */
  readonly children?: ReactNode;
}

export function ClusterFormDialog(props: ClusterFormDialogProps): ReactNode {
  const { title, description, purpose, initialTexts = {}, shardingLock, submitLabel, onSubmit, onClose } = props;
  const [initial] = useState(props.initial.setup);
  const [name, setName] = useState(props.initial.name);
  const [draft, setDraft] = useState(() => ({ ...draftOfSetup(initial), editedTexts: initialTexts }));
  const resolved = useMemo(
    () => resolveDraft({ initial, purpose, shardingLock }, draft),
    [initial, purpose, shardingLock, draft],
  );
  // On the stage the form is the view state's dialog, which Back already closes.
  useOverlay(purpose === "drill" ? onClose : undefined);
  const detailsRef = useRef<HTMLDetailsElement>(null);
  const { setup, droppedSettings, warnings, problems } = resolved;
  const onText = (field: DraftField, text: string): void => setDraft((previous) => withText(previous, field, text));
  const preset = presetOfSystem(draft.system);
  const moreFields = [...describeSettingFields("more", preset), ...describeGeneralFields(TIMING_FIELDS, preset)];
  const hasTimingProblem = moreFields.some(({ field }) => problems[field] !== undefined);
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    if (hasTimingProblem && detailsRef.current !== null) detailsRef.current.open = true;
    if (setup === undefined) event.currentTarget.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus();
    else onSubmit({ name: name.trim(), setup });
  };
  return (
    <DialogFrame title={title} description={description} onClose={onClose} wide>
      {props.children}
      <form className="cluster-form stack one-column" onSubmit={submit} noValidate>
        <SystemFields draft={draft} problem={problems.system} onChange={setDraft} />
        <div className="stack one-column gap-1">
          <DraftFields
            fields={describeGeneralFields(SIZE_FIELDS, preset)}
            resolved={resolved}
            inputMode="numeric"
            onText={onText}
          />
          <DraftFields
            fields={[
              describePlacementField(preset, resolved),
              ...describeSettingFields("main", preset),
              describeSearchField(resolved),
            ]}
            resolved={resolved}
            inputMode="text"
            onText={onText}
          />
        </div>
        <details ref={detailsRef}>
          <summary className="pad-y-1">
            More{" "}
            <span className="muted">
              ({hasTimingProblem ? "a value needs a change" : "timeouts, latency and other settings"})
            </span>
          </summary>
          <div className="stack one-column gap-1 pad-y-1">
            <DraftFields fields={moreFields} resolved={resolved} inputMode="text" onText={onText} />
          </div>
        </details>
        {purpose === "drill" ? (
          <InputField label="Name (optional)" maxLength={MAX_NAME_LENGTH} value={name} onText={setName} />
        ) : null}
        <div className="cluster-form-buttons row wrap raised">
          <div className="small warning grow-wide" role="status">
            {droppedSettings.length === 0 ? null : (
              <p>This change does not keep {formatList(droppedSettings, "or")}.</p>
            )}
            {warnings.map((warning) => (
              <p key={warning}>{warning}</p>
            ))}
          </div>
          <div className="row push-right">
            <Button onClick={onClose}>Cancel</Button>
            <Button kind="main" type="submit">
              {submitLabel}
            </Button>
          </div>
        </div>
      </form>
    </DialogFrame>
  );
}
