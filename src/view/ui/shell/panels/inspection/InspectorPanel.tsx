/** The inspector: a message beside the state of its receiver, or a replica, as they are at the playhead. */
import { type ReactNode, useEffect, useMemo, useRef } from "react";
import type { InspectionTarget } from "../../../../../model/protocol/inspection/inspection.ts";
import type { SessionReader } from "../../../../../model/protocol/session.ts";
import { createInspectionReader } from "../../../../controllers/inspection/inspectionReader.ts";
import { describeMessage, type MessageText } from "../../../../narration/inspection/messageText.ts";
import { describeReplica, type ReplicaText } from "../../../../narration/inspection/replicaText.ts";
import { selectShownItem } from "../../../../store/following/followedItem.ts";
import { selectLessonProgress } from "../../../../store/lessons/lessonProgress.ts";
import { useViewState } from "../../../shared/hooks/appContext.ts";
import { useRunQuery } from "../../../shared/hooks/useRunQuery.ts";
import { StepControls } from "../../../views/parts/stepping/StepControls.tsx";
import { Facts } from "./Facts.tsx";
import { MessageActions, ReplicaActions } from "./InspectorActions.tsx";
import { MessageList } from "./MessageList.tsx";
import "./inspector.css";

function MessageDetails({ text: { fields, rule, recordTable } }: { readonly text: MessageText }): ReactNode {
  return (
    <>
      {fields && <Facts table={fields} isComparison />}
      {rule && <p className="muted">{rule}</p>}
      {recordTable && <Facts table={recordTable} />}
    </>
  );
}

function ReplicaDetails({ text: { facts, tables } }: { readonly text: ReplicaText }): ReactNode {
  return (
    <>
      <dl className="inspector-state stack tabular-nums">
        {facts.map(([name, value]) => (
          <div key={name} className="flex justify-between border-below">
            <dt>{name}</dt>
            <dd className="bold text-right">{value}</dd>
          </div>
        ))}
      </dl>
      {tables.map((table) => (
        <Facts key={table.title} table={table} />
      ))}
    </>
  );
}

export default function InspectorPanel({ target }: { readonly target: InspectionTarget }): ReactNode {
  const history = useViewState(({ runId, extent }) => `${runId} ${extent.branch}`);
  const query = useMemo(() => {
    const readTarget = createInspectionReader(target);
    return async (session: SessionReader) => ({ history, shown: target, inspection: await readTarget(session) });
  }, [target, history]);
  const { answer, problem } = useRunQuery(query, { keepsPrevious: true });
  const isInLesson = useViewState((state) => selectLessonProgress(state) !== undefined);
  const isFollowing = useViewState(({ layout }) => layout.isFollowing);
  const item = useViewState(selectShownItem);
  const heading = useRef<HTMLHeadingElement>(null);
  const body = useRef<HTMLDivElement>(null);
  const shown = answer?.shown;
  const focused = useRef<InspectionTarget>(undefined);
  useEffect(() => {
    if (shown === undefined || shown === focused.current) return;
    focused.current = shown;
    heading.current?.focus({ preventScroll: true });
    if (body.current) body.current.scrollTop = 0;
  }, [shown]);
  const message = answer && shown?.kind === "message" ? describeMessage(shown, answer.inspection, item) : undefined;
  const replica = answer && shown?.kind === "replica" ? describeReplica(answer.inspection, item) : undefined;
  const { title = "Inspector", status = problem } = message ?? replica ?? {};
  return (
    <>
      <div className="inspector-head flex-none border-below">
        <h2 ref={heading} className="bold no-focus-ring" tabIndex={-1}>
          {title}
        </h2>
        <p className="muted tabular-nums">{status}</p>
      </div>
      <div
        ref={body}
        className="inspector-body panel-body column grow relative scroll-y"
        role="group"
        aria-label="Details"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the tables.
        tabIndex={0}
      >
        {message && <MessageDetails text={message} />}
        {replica && <ReplicaDetails text={replica} />}
        {answer?.inspection.outcome?.kind === "inFlight" && <MessageActions onDrop={() => heading.current?.focus()} />}
        {shown?.kind === "replica" && <ReplicaActions replicaId={shown.replicaId} />}
        {answer && <MessageList />}
      </div>
      {isInLesson ? null : (
        <div className="panel-steps panel-body flex-none border-above pad-y-2">
          <StepControls hasItem={isFollowing} />
        </div>
      )}
    </>
  );
}
