/** One replica in the log editor: its terms, their preview, its optional state and the reason why it is refused. */
import { Trash2 } from "lucide-react";
import { type ClipboardEvent, type ReactNode, useId } from "react";
import { nameOf, replicaId, replicaIds } from "../../../../../base/ids.ts";
import { type InitialLog, MAX_INITIAL_ENTRIES } from "../../../../../model/protocol/initialLogs/initialLogs.ts";
import type { DraftRow } from "../../../../storage/typedLogs.ts";
import { defaultTermHue } from "../../../drawing/figures/termHues.ts";
import { FieldError } from "../../../shared/controls/Field.tsx";
import { IconButton } from "../../../shared/controls/IconButton.tsx";
import { LogEntry, type LogEntryLook } from "../LogEntry.tsx";
import { MAX_TEXT_CHARS } from "./drafts.ts";
import type { DraftReading } from "./readDraft.ts";

/** The log indexes of the preview. One more than the limit shows the first entry that is too many. */
export function listPreviewIndexes({ logs, padding, problem }: DraftReading): readonly number[] {
  const last = Math.max(padding + 1, problem?.index ?? 0, ...logs.map(({ terms }) => terms.length));
  return Array.from({ length: Math.min(last, MAX_INITIAL_ENTRIES + 1) - padding }, (_, column) => padding + column + 1);
}

function chooseLook(log: InitialLog | undefined, index: number): LogEntryLook {
  const term = log?.terms[index - 1];
  if (term === undefined) return { kind: "empty" };
  return { kind: index <= (log?.commitIndex ?? 0) ? "committed" : "uncommitted", term, hue: defaultTermHue(term) };
}

interface LogRowFieldsProps {
  readonly row: DraftRow;
  readonly slot: number;
  readonly reading: DraftReading;
  /** The row with the model's defaults. Undefined while the logs are refused. */
  readonly completed: InitialLog | undefined;
  readonly showsState: boolean;
  readonly onChange: (change: Partial<DraftRow>) => void;
  readonly onPaste: (event: ClipboardEvent) => void;
  /** Replaces submitting the form when Enter is pressed in the terms. */
  readonly onEnter: (() => void) | undefined;
  readonly onRemove: () => void;
}

export function LogRowFields(props: LogRowFieldsProps): ReactNode {
  const { row, slot, reading, completed, showsState, onChange, onPaste, onEnter, onRemove } = props;
  const problemId = useId();
  const name = nameOf(replicaId(slot + 1));
  const problem = reading.problem?.slot === slot ? reading.problem : undefined;
  const bind = (field: "terms" | "currentTerm" | "votedFor" | "commitIndex") => ({
    className: "field-input",
    autoComplete: "off",
    value: row[field],
    "aria-invalid": problem?.field === field,
    "aria-describedby": problem?.field === field ? problemId : undefined,
    onChange: ({ target }: { readonly target: { readonly value: string } }) => onChange({ [field]: target.value }),
  });
  // A vote belongs to a term, so choosing one turns the default term into a given one.
  const setVote = (votedFor: string) =>
    onChange({ votedFor, currentTerm: row.currentTerm || String(completed?.currentTerm ?? "") });
  const defaultVote = completed?.votedFor === undefined ? "nobody" : nameOf(completed.votedFor);
  return (
    <fieldset className="log-editor-row unstyled" aria-label={name}>
      <label className="log-editor-terms">
        <span className="wrap-anywhere">
          <span className="sr-only">Log of</span> <b className="bold">{name}</b>{" "}
          <span className="small muted">{`${row.label} ${row.isDown ? "down" : ""}`}</span>
        </span>
        <input
          {...bind("terms")}
          placeholder="empty log"
          maxLength={MAX_TEXT_CHARS}
          spellCheck={false}
          onPaste={onPaste}
          onKeyDown={(event) => {
            if (event.key !== "Enter" || onEnter === undefined) return;
            event.preventDefault();
            onEnter();
          }}
        />
      </label>
      <IconButton
        name={`Remove ${name}`}
        Icon={Trash2}
        size={16}
        disabled={reading.logs.length === 1}
        onClick={onRemove}
      />
      <p className="log-editor-cells" aria-hidden="true">
        {listPreviewIndexes(reading).map((index) => (
          <span key={index} data-invalid={problem?.index === index ? "" : undefined}>
            <LogEntry look={chooseLook(reading.logs[slot], index)} />
          </span>
        ))}
      </p>
      {problem === undefined ? null : <FieldError id={problemId}>{problem.message}</FieldError>}
      {showsState ? (
        <div className="log-editor-state buttons whole-row small">
          <label>
            Current term{" "}
            <input {...bind("currentTerm")} inputMode="numeric" placeholder={completed?.currentTerm?.toString()} />
          </label>
          <label>
            Voted for
            <select {...bind("votedFor")} onChange={({ target }) => setVote(target.value)}>
              <option value="">{completed && row.votedFor === "" ? `default: ${defaultVote}` : "default"}</option>
              {replicaIds(reading.logs.length).map((id) => (
                <option key={id} value={id}>
                  {nameOf(id)}
                </option>
              ))}
            </select>
          </label>
          <label>
            Commit index <input {...bind("commitIndex")} inputMode="numeric" placeholder="0" />
          </label>
          <label className="tap-target">
            <input
              type="checkbox"
              checked={row.isDown}
              onChange={({ target }) => onChange({ isDown: target.checked })}
            />{" "}
            Down
          </label>
        </div>
      ) : null}
    </fieldset>
  );
}
