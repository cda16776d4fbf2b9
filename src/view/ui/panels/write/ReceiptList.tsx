import { Check, CircleDashed, CircleHelp, CircleX, Undo2, X } from "lucide-react";
import { type ReactElement, type Ref, useRef } from "react";
import type { Receipt } from "../../../../model/protocol/receipt.ts";
import { giveCommand } from "../../../page/giveCommand.ts";
import { kindWordsOf } from "../../../store/kindWords.ts";
import { votersAmong } from "../../../store/roster.ts";
import {
  copyWords,
  entryWords,
  type ReceiptState,
  receiptOutcome,
  requestWords,
  stateOf,
} from "../../../words/receiptWords.ts";
import { useServices, useView } from "../../appContext.ts";
import { Button } from "../../controls/Button.tsx";
import { Section } from "../../controls/Section.tsx";
import { useInSight } from "../../controls/useInSight.ts";
import { Swatch } from "../../goods/Swatch.tsx";

const signs: Record<ReceiptState, ReactElement> = {
  pending: <CircleDashed size={16} aria-hidden="true" />,
  acknowledged: <Check size={16} aria-hidden="true" />,
  unknown: <CircleHelp size={16} aria-hidden="true" />,
  failed: <CircleX size={16} aria-hidden="true" />,
  rolledBack: <Undo2 size={16} aria-hidden="true" />,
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
  const { retry } = useView(kindWordsOf);
  const state = stateOf(receipt);
  const details = [entryWords(receipt), copyWords(receipt, replicas)].filter((part) => part !== "");
  return (
    <li className="rows gap-1 frame raised pad-y-2 pad-x-3" ref={ref}>
      <p className="row strong breaks">
        {receipt.operation.kind === "put" ? <Swatch payload={receipt.operation.payload} /> : null}
        {requestWords(receipt)}
      </p>
      <p className={state === "lost" ? "row lost strong" : "row"}>
        {signs[state]}
        <span>{receiptOutcome(receipt)}</span>
      </p>
      <p className="quiet" aria-hidden="true">
        {votersAmong(replicas)
          .map(({ replicaId }) => (receipt.copies.includes(replicaId) ? "■" : "□"))
          .join(" ")}
      </p>
      <p className="note">{details.join(" · ")}</p>
      {state === "pending" && isPaused ? (
        <p className="note">The run is paused. Press Play, and the write goes on.</p>
      ) : null}
      {receipt.outcome === "unknown" ? (
        <>
          {retry.warning === undefined ? null : <p className="note">{retry.warning}</p>}
          <Button
            className="at-start"
            onClick={() => void giveCommand(services, { kind: "retry", requestId: receipt.requestId })}
          >
            {retry.label}
          </Button>
        </>
      ) : null}
    </li>
  );
}

/** The results of a person's own writes, the newest first, updated while replicas store their copies. */
export function ReceiptList() {
  const receipts = useView((state) => state.receipts);
  const newestFirst = receipts.toSorted((one, other) => other.askedAt - one.askedAt);
  const newest = useRef<HTMLLIElement>(null);
  const known = useRef(newestFirst[0]?.requestId);
  const id = newestFirst[0]?.requestId;
  useInSight(newest, id === known.current ? undefined : String(id));
  return (
    <Section title="Receipts">
      {receipts.length === 0 ? (
        <p className="note">None yet. Each of your writes gets one here, and it fills as replicas confirm.</p>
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
