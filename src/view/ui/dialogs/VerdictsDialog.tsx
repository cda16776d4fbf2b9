import { Check, Minus, X } from "lucide-react";
import { useState } from "react";
import { formatClock } from "../../../base/instants.ts";
import type { Verdict } from "../../../model/protocol/verdict.ts";
import { canShowBreak, showBreak } from "../../page/lookBack.ts";
import { count } from "../../store/format.ts";
import { reasonWords, staleWords, verdictWords } from "../../store/verdict.ts";
import { useCloseDialog, useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { DialogFrame } from "../controls/DialogFrame.tsx";
import { Segmented, type SegmentedChoice } from "../controls/Segmented.tsx";
import { PromiseTable } from "./PromiseTable.tsx";

type Standing = "broken" | "promised" | "happened" | "notPromised";

function standingOf({ brokenPromise, promised, count: times }: Verdict): Standing {
  if (brokenPromise) return "broken";
  if (times > 0) return "happened";
  return promised ? "promised" : "notPromised";
}

function standingWords(verdict: Verdict, standing: Standing): string {
  switch (standing) {
    case "broken":
      return `Promised, and broken${times(verdict)}`;
    case "happened":
      return `Not promised when it happened${times(verdict)}`;
    case "promised":
      return "Promised, and kept";
    case "notPromised":
      return `Not promised: ${reasonWords(verdict.withdrawnBy)}`;
  }
}

function times({ count: broken }: Verdict): string {
  return broken > 1 ? `, ${count(broken)} times` : "";
}

const SIGNS = { broken: X, happened: X, promised: Check, notPromised: Minus } as const;

interface VerdictRowProps {
  readonly verdict: Verdict;
  /** Acknowledged writes that some disk still has, but that the leader's log will replace. */
  readonly doomed: number;
  /** Answers to clients in which an acknowledged write was missing. */
  readonly stale: number;
  readonly onShow: () => void;
}

function VerdictRow({ verdict, doomed, stale, onShow }: VerdictRowProps) {
  const standing = standingOf(verdict);
  const { at, message, name } = verdict;
  const missed = staleWords(verdict, stale);
  const Sign = SIGNS[standing];
  const colour = standing === "broken" ? "lost" : "";
  return (
    <li className="line tops">
      <Sign className={`sign faint ${colour}`} size={16} aria-hidden="true" />
      <div className="grow narrow">
        <p className="strong">{verdictWords(name).promise}</p>
        <p className={`note ${colour}`}>{standingWords(verdict, standing)}</p>
        {at === undefined ? null : (
          <p className={colour}>
            First at {formatClock(at)}: {message}
          </p>
        )}
        {missed === undefined ? null : <p className={colour}>{missed}</p>}
        {name === "AcknowledgedWritesKept" && doomed > 0 ? (
          <p className={colour}>
            {count(doomed)} {at === undefined ? "" : "of them "}
            {doomed === 1 ? "is" : "are"} about to go: the leader lacks {doomed === 1 ? "it" : "them"}, and its log
            replaces the others’.
          </p>
        ) : null}
      </div>
      {canShowBreak(verdict) ? (
        <Button aria-label={`Show me: ${verdictWords(name).broken}`} onClick={onShow}>
          Show me
        </Button>
      ) : null}
    </li>
  );
}

function rankOf(verdict: Verdict): number {
  return ["broken", "happened", "promised", "notPromised"].indexOf(standingOf(verdict));
}

function VerdictList() {
  const services = useServices();
  const close = useCloseDialog();
  const verdicts = useView((state) => state.verdicts);
  const doomed = useView((state) => state.doomedWrites);
  const stale = useView((state) => state.customers?.stale ?? 0);
  const show = (verdict: Verdict) => {
    close();
    void showBreak(services, verdict);
  };
  return (
    <ul className="rows gap-3">
      {[...verdicts]
        .sort((a, b) => rankOf(a) - rankOf(b))
        .map((verdict) => (
          <VerdictRow key={verdict.name} verdict={verdict} doomed={doomed} stale={stale} onShow={() => show(verdict)} />
        ))}
    </ul>
  );
}

const views: readonly SegmentedChoice<"now" | "table">[] = [
  { value: "now", label: "This run" },
  { value: "table", label: "Who promises what" },
];

/** All verdicts on the run, broken promises first, and the promises of every kind of cluster. */
export function VerdictsDialog() {
  const [view, setView] = useState<"now" | "table">("now");
  return (
    <DialogFrame
      title="What this cluster promises"
      description="Mode, rules, read policy and the faults so far decide together what is promised. What breaks is judged by what was promised when it was acknowledged or asked."
      wide
    >
      <Segmented label="What to show" value={view} choices={views} onChoose={setView} />
      {view === "now" ? <VerdictList /> : <PromiseTable />}
    </DialogFrame>
  );
}
