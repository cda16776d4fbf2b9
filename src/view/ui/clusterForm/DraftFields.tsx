/** The text fields of the cluster form, each with its hint and its problem. */
import { type ReactNode, useId } from "react";
import { FieldError } from "../controls/Field.tsx";
import type { DraftField } from "./clusterDraft.ts";
import type { ResolvedDraft } from "./resolveDraft.ts";

const FIELD_TEXT: Readonly<Record<DraftField, readonly [label: string, hint: string]>> = {
  shards: ["Shards", "1 means no shards."],
  replicas: ["Replicas", "All copies, including any leader."],
  zones: ["Zones", "1 means no zones."],
  machines: ["Machines", "The shards share them."],
  writeQuorum: ["Write quorum W", "Replicas that a write waits for."],
  pingInterval: ["Ping interval", "Between a replica and the controller."],
  failoverAfter: ["Failover timeout", "Until a silent replica counts as down."],
  lease: ["Leader lease", "Until an isolated leader stops, or “none”."],
  electionTimeout: ["Election timeout", "Each follower picks a time in this range."],
  heartbeatInterval: ["Heartbeat interval", "Between the leader’s messages."],
  clientTimeout: ["Client timeout", "Until a client gives up on a request."],
  latency: ["Network latency", "One way: a time or a range."],
  healAfter: ["Rebuild delay", "Until a lost replica is rebuilt, or “never”."],
  controllerZone: ["Controller’s zone", "Such as “a”. With “none”, it outlives any zone."],
};

interface DraftFieldsProps {
  readonly fields: readonly DraftField[];
  readonly resolved: ResolvedDraft;
  /** Replaces the usual hints. */
  readonly hints?: Readonly<Partial<Record<DraftField, string>>>;
  readonly inputMode: "numeric" | "text";
  readonly onText: (field: DraftField, text: string) => void;
}

/** Shows only the fields that apply to the cluster. */
export function DraftFields({ fields, resolved, hints, inputMode, onText }: DraftFieldsProps): ReactNode {
  const prefix = useId();
  return fields.map((field) => {
    const [text, problem, id] = [resolved.texts[field], resolved.problems[field], `${prefix}-${field}`];
    const [label, hint] = FIELD_TEXT[field];
    if (text === undefined) return null;
    return (
      <div key={field} className="cluster-field" data-input={inputMode}>
        <label htmlFor={id}>{label}</label>
        <input
          id={id}
          className="field-input"
          inputMode={inputMode}
          autoComplete="off"
          autoCapitalize="none"
          spellCheck={false}
          maxLength={40}
          aria-invalid={problem !== undefined}
          aria-describedby={`${id}-note`}
          value={text}
          // Otherwise, clicking on "1" and typing 3 would give 13.
          onFocus={({ target }) => target.select()}
          onChange={({ target }) => onText(field, target.value)}
        />
        {problem === undefined ? (
          <p id={`${id}-note`} className="note">
            {hints?.[field] ?? hint}
          </p>
        ) : (
          <FieldError id={`${id}-note`}>{problem}</FieldError>
        )}
      </div>
    );
  });
}
