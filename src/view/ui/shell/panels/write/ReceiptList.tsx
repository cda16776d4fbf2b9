/** Lists the user's writes, newest first, with each one's outcome and the replicas that have stored it. */
import { ArchiveRestore, Check, CircleDashed, CircleHelp, CircleX, TriangleAlert, Undo2, X } from "lucide-react";
import { type ReactElement, type Ref, useRef } from "react";
import type { Receipt } from "../../../../../model/protocol/requests/receipt.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import {
  describeReceiptEntry,
  describeReceiptOutcome,
  describeReceiptReplication,
  describeReceiptRequest,
  getReceiptState,
  type ReceiptState,
} from "../../../../narration/writes/writeReceiptText.ts";
import { selectClusterKindText } from "../../../../store/clusterKindText.ts";
import { filterVoters } from "../../../../store/membership/membershipView.ts";
import { selectEventsAtRisk } from "../../../../store/timeline/timelineMarks.ts";
import { Swatch } from "../../../drawing/productImages/Swatch.tsx";
import { Button } from "../../../shared/controls/Button.tsx";
import { Section } from "../../../shared/controls/Section.tsx";
import { useScrollIntoView } from "../../../shared/controls/useScrollIntoView.ts";
import { useServices, useView } from "../../../shared/hooks/appContext.ts";

const signs: Record<ReceiptState, ReactElement> = {
  pending: <CircleDashed size={16} aria-hidden="true" />,
  acknowledged: <Check size={16} aria-hidden="true" />,
  unknown: <CircleHelp size={16} aria-hidden="true" />,
  failed: <CircleX size={16} aria-hidden="true" />,
  rolledBack: <Undo2 size={16} aria-hidden="true" />,
  discarded: <ArchiveRestore size={16} aria-hidden="true" />,
  atRisk: <TriangleAlert size={16} aria-hidden="true" />,
  lost: <X size={16} strokeWidth={3} aria-hidden="true" />,
};

interface ReceiptRowProps {
  readonly receipt: Receipt;
  readonly ref: Ref<HTMLLIElement> | undefined;
}

function ReceiptRow({ receipt, ref }: ReceiptRowProps) {
  const services = useServices();
  const replicas = useView((state) => state.replicas);
  const isPaused = useView(({ playing }) => !playing);
  const { retry } = useView(selectClusterKindText);
  const state = getReceiptState(receipt, useView(selectEventsAtRisk));
  const details = [describeReceiptEntry(receipt), describeReceiptReplication(receipt, replicas)].filter(
    (part) => part !== "",
  );
  return (
    <li className="rows gap-1 frame raised pad-y-2 pad-x-3" ref={ref}>
      <p className="row strong breaks">
        {receipt.operation.kind === "put" ? <Swatch payload={receipt.operation.payload} /> : null}
        {describeReceiptRequest(receipt)}
      </p>
      <p className={state === "lost" ? "row lost strong" : state === "atRisk" ? "row warning strong" : "row"}>
        {signs[state]}
        <span>{describeReceiptOutcome(receipt, state)}</span>
      </p>
      <p className="quiet" aria-hidden="true">
        {filterVoters(replicas)
          .map(({ replicaId }) => (receipt.copies.includes(replicaId) ? "■" : "□"))
          .join(" ")}
      </p>
      <p className="note">{details.join(" · ")}</p>
      {state === "pending" && isPaused ? (
        <p className="note">The run is paused. Press Play to let the write continue.</p>
      ) : null}
      {receipt.outcome === "unknown" && receipt.predatesRestore ? (
        <p className="note">The cluster has been restored since, so this write cannot be retried. Send a new write.</p>
      ) : null}
      {receipt.outcome === "unknown" && !receipt.predatesRestore ? (
        <>
          {retry.warning === undefined ? null : <p className="note">{retry.warning}</p>}
          <Button
            className="at-start"
            onClick={() => void dispatchCommand(services, { kind: "retry", requestId: receipt.requestId })}
          >
            {retry.label}
          </Button>
        </>
      ) : null}
    </li>
  );
}

export function ReceiptList() {
  const receipts = useView((state) => state.receipts);
  const newestFirst = receipts.toSorted((one, other) => other.askedAt - one.askedAt);
  const newest = useRef<HTMLLIElement>(null);
  const known = useRef(newestFirst[0]?.requestId);
  const id = newestFirst[0]?.requestId;
  useScrollIntoView(newest, id === known.current ? undefined : String(id));
  return (
    <Section title="Receipts">
      {receipts.length === 0 ? (
        <p className="note">No writes yet. Each write you send appears here, with the replicas that have stored it.</p>
      ) : (
        <ol className="rows gap-3">
          {newestFirst.map((receipt, at) => (
            <ReceiptRow key={receipt.requestId} receipt={receipt} ref={at === 0 ? newest : undefined} />
          ))}
        </ol>
      )}
    </Section>
  );
}
