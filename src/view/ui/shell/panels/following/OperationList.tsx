/** Lists the writes and reads of the followed item with their endings. A user's write opens to show its receipt. */
import { type ReactNode, useEffect, useRef, useState } from "react";
import type { FollowedItem, FollowedOperation } from "../../../../../model/protocol/following/followedItem.ts";
import type { Receipt } from "../../../../../model/protocol/requests/receipt.ts";
import { sendItemRequest } from "../../../../controllers/following/itemRequests.ts";
import { describeEnding, describeOperation } from "../../../../narration/following/operationText.ts";
import {
  describeReceiptEntry,
  describeReceiptOutcome,
  describeReceiptReplication,
} from "../../../../narration/writes/writeReceiptText.ts";
import { selectConflictRule } from "../../../../store/clusterKind.ts";
import { selectClusterKindText } from "../../../../store/clusterKindText.ts";
import { LinkButton } from "../../../shared/controls/LinkButton.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";

function ReceiptDetails({ receipt }: { readonly receipt: Receipt }): ReactNode {
  const replication = useViewState(({ replicas }) => describeReceiptReplication(receipt, replicas));
  const outcome = describeReceiptOutcome(receipt);
  return <p className="note">{[outcome, describeReceiptEntry(receipt), replication].filter(Boolean).join(" · ")}</p>;
}

function RetryOffer({ receipt: { requestId, predatesRestore } }: { readonly receipt: Receipt }): ReactNode {
  const services = useServices();
  const { retry } = useViewState(selectClusterKindText);
  if (predatesRestore)
    return (
      <p className="note">The cluster has been restored since, so this write cannot be retried. Send a new write.</p>
    );
  return (
    <>
      {retry.warning === undefined ? null : <p className="note">{retry.warning}</p>}
      <LinkButton isStandalone onPress={() => sendItemRequest(services, { kind: "retry", requestId })}>
        {retry.label}
      </LinkButton>
    </>
  );
}

/** Leads from a lost write or a stale read to its causes. */
function CausesLink({ operation }: { readonly operation: FollowedOperation }): ReactNode {
  const askWhy = useViewState((state) => state.askWhy);
  const shard = useViewState(({ followedItem }) => followedItem?.shard);
  const { success } = operation;
  const isBad = operation.kind === "read" ? operation.missed : operation.fate === "lost" || operation.fate === "atRisk";
  if (success === undefined || !isBad) return null;
  return (
    <span className="write-operation row">
      <LinkButton
        label={`Why? ${describeOperation(operation)}`}
        onPress={() => askWhy({ kind: "outcome", ...success }, shard)}
      >
        Why?
      </LinkButton>
    </span>
  );
}

interface OperationRowProps {
  readonly operation: FollowedOperation;
  readonly replicaCount: number;
}

function OperationRow({ operation, replicaCount }: OperationRowProps): ReactNode {
  const receipt = useViewState(({ receipts }) =>
    operation.kind === "write" ? receipts.find(({ requestId }) => requestId === operation.requestId) : undefined,
  );
  const { text, tone } = describeEnding(operation, replicaCount);
  const line = (
    <>
      <span className={operation.isBackground ? "muted" : "strong"}>
        {describeOperation(operation)}
        {operation.isBackground ? <span className="small"> (other traffic)</span> : null}
      </span>{" "}
      <span className={`push-right ${tone}`}>{text}</span>
    </>
  );
  return (
    <li>
      <div className="row items-start">
        {receipt === undefined ? (
          <div className="write-operation row wrap grow">{line}</div>
        ) : (
          <details className="grow">
            <summary className="write-operation row wrap full-width">{line}</summary>
            <ReceiptDetails receipt={receipt} />
          </details>
        )}
        <CausesLink operation={operation} />
      </div>
      {receipt?.outcome === "unknown" ? <RetryOffer receipt={receipt} /> : null}
    </li>
  );
}

export function OperationList({ item }: { readonly item: FollowedItem | undefined }): ReactNode {
  const list = useRef<HTMLElement>(null);
  const [hasOpenRow, setHasOpenRow] = useState(false);
  const keepsSiblings = useViewState(selectConflictRule) === "siblings";
  const offersRetry = item?.operations.some(({ outcome, isBackground }) => outcome === "unknown" && !isBackground);
  const newest = item?.operations.findLast(({ isBackground }) => !isBackground)?.requestId;
  useEffect(() => {
    if (newest !== undefined && list.current !== null) list.current.scrollTop = 0;
  }, [newest]);
  return (
    <section
      ref={list}
      className="write-operations column column-reverse border-above"
      data-tall={hasOpenRow || offersRetry ? "" : undefined}
      onToggle={({ currentTarget }) => setHasOpenRow(currentTarget.querySelector("[open]") !== null)}
      aria-label="Writes and reads"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the list
      tabIndex={0}
    >
      {item === undefined || item.operations.length === 0 ? (
        <p className="note pad-y-1">
          Your writes and reads appear here.
          {keepsSiblings ? " For siblings, write with two clients before you press Next step." : null}
        </p>
      ) : (
        <ol>
          {item.operations.map((operation) => (
            <OperationRow
              key={`${operation.kind} ${operation.requestId}`}
              operation={operation}
              replicaCount={item.copies.length}
            />
          ))}
        </ol>
      )}
    </section>
  );
}
