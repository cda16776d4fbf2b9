/** The dialog in which a teacher types or pastes the logs of an exercise. */
import { type ClipboardEvent, type FormEvent, type ReactNode, useEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { deepEqual } from "../../../../../base/equality.ts";
import { replicaIds } from "../../../../../base/ids.ts";
import { configAt } from "../../../../../drill/setupOfConfig.ts";
import { MAX_UI_REPLICAS } from "../../../../../model/protocol/config/config.ts";
import { MAX_INITIAL_ENTRIES, MAX_INITIAL_TERM } from "../../../../../model/protocol/initialLogs/initialLogs.ts";
import { completeInitialLogs } from "../../../../../model/protocol/initialLogs/logHistory.ts";
import { notifyOnError } from "../../../../controllers/notifyOnError.ts";
import { EXERCISE_START, replaceRun } from "../../../../controllers/runLifecycle.ts";
import {
  hasUnsavedLogs,
  type LogDraft,
  loadTypedLogs,
  MAX_EARLIER_LOGS,
  storeUnfinishedLogs,
} from "../../../../storage/typedLogs.ts";
import { selectSupports } from "../../../../store/featureSupport.ts";
import { createInitialLogsRun } from "../../../../store/initialLogs/initialLogsRun.ts";
import type { SavedRun } from "../../../../store/timeline/undoState.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { DialogFrame } from "../../../shared/controls/DialogFrame.tsx";
import { FieldError } from "../../../shared/controls/Field.tsx";
import { InputField } from "../../../shared/controls/InputField.tsx";
import { SelectField } from "../../../shared/controls/SelectField.tsx";
import { SwitchField } from "../../../shared/controls/SwitchField.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import {
  createRow,
  draftPresentLogs,
  draftStartingLogs,
  EMPTY_DRAFT,
  FIGURE_7,
  haveSameLogs,
  pasteRows,
  removeRow,
  summarizeDraft,
} from "./drafts.ts";
import { LogRowFields, listPreviewIndexes } from "./LogRowFields.tsx";
import { OPTIONAL_FIELDS, readDraft } from "./readDraft.ts";
import "./logEditor.css";

interface ShownDraft {
  readonly draft: LogDraft;
  /** False for an unchanged example, or other logs that the user can load again. */
  readonly isTyped: boolean;
  /** What Undo brings back, until the user types again. */
  readonly replaced?: ShownDraft | undefined;
}

function LogEditor({ inputs, at }: SavedRun): ReactNode {
  const services = useServices();
  const { unfinished, earlier } = loadTypedLogs();
  const [present] = useState(() => draftPresentLogs(services.frames.realFrame));
  const starting = draftStartingLogs(inputs, earlier);
  const ofRun = present && !(starting && haveSameLogs(present, starting)) ? present : starting;
  const [shown, setShown] = useState<ShownDraft>({
    draft: unfinished ?? ofRun ?? EMPTY_DRAFT,
    isTyped: unfinished !== undefined,
  });
  const { draft, replaced } = shown;
  const { rows, firstIndex } = draft;
  const isPlainRaft = useViewState((state) => selectSupports(state, "initialLogs"));
  const [wantsState, setWantsState] = useState<boolean>();
  const [refusal, setRefusal] = useState<{ readonly slot: number; readonly message: string }>();
  const form = useRef<HTMLFormElement>(null);
  const firstField = useRef<HTMLElement>(null);
  const reading = readDraft(draft);
  const { logs, padding, problem, firstIndexProblem } = reading;
  const completed = problem === undefined ? completeInitialLogs(logs) : [];
  const hasState = rows.some((row) => row.isDown || OPTIONAL_FIELDS.some((field) => row[field] !== ""));
  const showsState = (wantsState ?? hasState) || (problem !== undefined && problem.field !== "terms");

  const findRowField = (slot: number) => form.current?.querySelectorAll("fieldset")[slot]?.querySelector("input");
  const show = (next: ShownDraft, focusedSlot?: number, editedFrom?: LogDraft) => {
    setRefusal(undefined);
    // Emptying the last optional field must not hide it.
    if (showsState) setWantsState(true);
    storeUnfinishedLogs(next.isTyped ? next.draft : undefined, editedFrom);
    flushSync(() => setShown(next));
    if (focusedSlot !== undefined) findRowField(focusedSlot)?.focus();
  };
  const edit = (next: LogDraft, focusedSlot?: number, undoesTo?: ShownDraft) =>
    show({ draft: next, isTyped: true, replaced: undoesTo }, focusedSlot, draft);
  const load = (source: LogDraft) =>
    show({ draft: source, isTyped: false, replaced: shown }, source === EMPTY_DRAFT ? 0 : undefined);
  const paste = (event: ClipboardEvent, slot: number) => {
    const pasted = pasteRows(draft, slot, event.clipboardData.getData("text/plain"));
    if (pasted === undefined) return;
    event.preventDefault();
    if (typeof pasted === "string") setRefusal({ slot, message: pasted });
    else show({ draft: pasted, isTyped: true, replaced: shown }, pasted.rows.length - 1);
  };
  const start = (event: FormEvent) => {
    event.preventDefault();
    if (problem ?? firstIndexProblem) return form.current?.querySelector<HTMLElement>("[aria-invalid=true]")?.focus();
    const downIds = replicaIds(rows.length).filter((_, slot) => rows[slot]?.isDown);
    const run = { ...EXERCISE_START, inputs: createInitialLogsRun(configAt(inputs, at), logs, downIds) };
    // Even an example joins the earlier drafts, from which the run gets its labels back.
    storeUnfinishedLogs(draft, draft);
    storeUnfinishedLogs(undefined);
    services.store.getState().closeDialog();
    void replaceRun(services, { ...run, view: "logs" }, "Started a new run from your logs.");
  };
  const sources = {
    "Starting logs": starting,
    "Present logs": present,
    "Raft’s Figure 7": FIGURE_7,
    Clear: EMPTY_DRAFT,
  };
  return (
    <DialogFrame
      title="Edit logs"
      description={
        "Type each entry’s term, such as 1\u20021\u20021\u20024\u20024, or paste several rows into the first field."
      }
      wide="gallery"
      focus={firstField}
    >
      <form
        className="log-editor stack one-column"
        onSubmit={start}
        ref={(element) => {
          form.current = element;
          firstField.current = findRowField(0) ?? null;
        }}
      >
        <div className="buttons">
          {Object.entries(sources).map(
            ([name, source]) =>
              source && (
                <Button key={name} onClick={() => load(source)}>
                  {name}
                </Button>
              ),
          )}
          {replaced && <Button onClick={() => show(replaced, 0)}>Undo</Button>}
        </div>
        {earlier.length === 0 ? null : (
          <SelectField
            label={`Your earlier logs (the last ${MAX_EARLIER_LOGS} are kept)`}
            value={String(earlier.findIndex((other) => deepEqual(other, draft)))}
            choices={[
              { value: "-1", label: "Choose…" },
              ...earlier.map((other, index) => ({ value: String(index), label: summarizeDraft(other) })),
            ]}
            onChoose={(index) => load(earlier[Number(index)] ?? draft)}
          />
        )}
        {hasUnsavedLogs() ? (
          <FieldError>
            This browser cannot save what you type, so closing or reloading the page loses it. To keep the logs, start
            from them and choose Share.
          </FieldError>
        ) : null}
        {draft === EMPTY_DRAFT && replaced === undefined ? (
          <p className="note">The present logs cannot be copied, so the rows start empty.</p>
        ) : null}
        <div className="log-editor-row small muted" aria-hidden="true">
          <span className="log-editor-index">log index</span>
          <p className="log-editor-cells text-centre">
            {listPreviewIndexes(reading).map((index) => (
              <span key={index}>{index}</span>
            ))}
          </p>
        </div>
        {rows.map((row, slot) => (
          <div key={slot}>
            <LogRowFields
              {...{ row, slot, reading, showsState }}
              completed={completed[slot]}
              onChange={(change) => edit({ ...draft, rows: rows.with(slot, { ...row, ...change }) })}
              onPaste={(event) => paste(event, slot)}
              onEnter={slot + 1 < rows.length ? () => findRowField(slot + 1)?.focus() : undefined}
              onRemove={() => edit(removeRow(draft, slot), Math.min(slot, rows.length - 2), shown)}
            />
            {refusal?.slot === slot ? <FieldError>{refusal.message}</FieldError> : null}
          </div>
        ))}
        <div className="log-editor-options buttons gap-4">
          <Button
            disabled={rows.length >= MAX_UI_REPLICAS}
            onClick={() => edit({ ...draft, rows: [...rows, createRow()] }, rows.length)}
          >
            Add a replica
          </Button>
          <InputField
            label="First index"
            value={firstIndex}
            placeholder="1"
            inputMode="numeric"
            problem={firstIndexProblem}
            onText={(text) => edit({ ...draft, firstIndex: text })}
          />
          <SwitchField
            label="Set current terms, votes, commit indexes and who is down"
            isOn={showsState}
            onChange={setWantsState}
          />
        </div>
        <p className="note">
          {padding === 0
            ? null
            : `Before index ${padding + 1}, every log is filled with entries of term ${logs[0]?.terms[0]}. `}
          Up to {MAX_UI_REPLICAS} replicas, {MAX_INITIAL_ENTRIES} entries each, and terms from 1 to {MAX_INITIAL_TERM}.
          Logs that pass the checks may still be ones that Raft cannot reach.
        </p>
        <div className="buttons">
          <Button kind="main" type="submit">
            Start from these logs
          </Button>
          {isPlainRaft ? null : <p className="small">The new run is a plain Raft cluster. Undo brings yours back.</p>}
        </div>
      </form>
    </DialogFrame>
  );
}

export default function LogEditorDialog(): ReactNode {
  const services = useServices();
  const [run, setRun] = useState<SavedRun>();
  useEffect(() => void notifyOnError(services, () => services.session.inputs().then(setRun)), [services]);
  return run && <LogEditor {...run} />;
}
