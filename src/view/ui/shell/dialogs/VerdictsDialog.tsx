import { Check, Minus, X } from "lucide-react";
import { useState } from "react";
import { formatClock } from "../../../../base/formatTime.ts";
import { GUARANTEE_TITLES, type Verdict } from "../../../../model/protocol/guarantees/verdict.ts";
import { canShowViolation, showViolation } from "../../../controllers/guarantees/showViolation.ts";
import {
  describeGuarantee,
  describeStaleAnswers,
  formatExemptionReason,
  rewordViolation,
} from "../../../narration/guarantees/guaranteeText.ts";
import {
  describeFailedQueries,
  describeFailedWrites,
  describeRecoveredWrites,
  explainLateLosses,
} from "../../../narration/requests/counterText.ts";
import { describeModeResult } from "../../../narration/writes/modeResultText.ts";
import { formatCount } from "../../../store/format.ts";
import { hasOpenQuestion } from "../../../store/lessons/lessonProgress.ts";
import { selectLossFigures } from "../../../store/writes/lostWrites.ts";
import { selectComparedModes, selectFairComparison } from "../../../store/writes/modeResults.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { DialogFrame } from "../../shared/controls/DialogFrame.tsx";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { type SegmentedChoice, SegmentedControl } from "../../shared/controls/SegmentedControl.tsx";
import { useCloseDialog, useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useComparedModes } from "../../shared/hooks/useComparedModes.ts";
import { AllCounters } from "../../views/cluster/storyPanel/Counters.tsx";
import { GuaranteeTable } from "./GuaranteeTable.tsx";

type VerdictStatus = "broken" | "promised" | "happened" | "notPromised";

function getStatus({ brokenPromise, promised, count }: Verdict): VerdictStatus {
  if (brokenPromise) return "broken";
  if (count > 0) return "happened";
  return promised ? "promised" : "notPromised";
}

function describeStatus(verdict: Verdict, status: VerdictStatus): string {
  switch (status) {
    case "broken":
      return `Guaranteed, but violated${formatTimes(verdict)}`;
    case "happened":
      return `Failed${formatTimes(verdict)} while not guaranteed`;
    case "promised":
      return "Guaranteed, and has held so far";
    case "notPromised":
      return `Not guaranteed: ${formatExemptionReason(verdict.withdrawnBy)}`;
  }
}

function formatTimes({ count }: Verdict): string {
  return count > 1 ? ` ${formatCount(count)} times` : "";
}

const STATUS_ICONS = { broken: X, happened: X, promised: Check, notPromised: Minus } as const;

interface VerdictRowProps {
  readonly verdict: Verdict;
  /** The number of client responses that were missing an acknowledged write. */
  readonly staleCount: number;
  readonly onShow: () => void;
}

function VerdictRow({ verdict, staleCount, onShow }: VerdictRowProps) {
  const status = getStatus(verdict);
  const { at, sequence, shard, name } = verdict;
  const message = useViewState((state) => rewordViolation(verdict.message, selectLossFigures(state)));
  const askWhy = useViewState((state) => state.askWhy);
  const staleText = describeStaleAnswers(verdict, staleCount);
  const Icon = STATUS_ICONS[status];
  const colour = status === "broken" ? "lost" : "";
  return (
    <li className="flex items-start">
      <Icon className={`line-icon faint ${colour}`} size={16} aria-hidden="true" />
      <div className="grow min-w-0">
        <p>
          <strong>{GUARANTEE_TITLES[name]}:</strong> <span>{describeGuarantee(name).guarantee}</span>
        </p>
        <p className={`note ${colour}`}>{describeStatus(verdict, status)}</p>
        {at === undefined ? null : (
          <p className={colour}>
            First at {formatClock(at)}: {message}{" "}
            {sequence === undefined ? null : (
              <LinkButton
                label={`Why? ${describeGuarantee(name).violation}`}
                onPress={() => askWhy({ kind: "outcome", at, sequence }, shard)}
              >
                Why?
              </LinkButton>
            )}
          </p>
        )}
        {staleText === undefined ? null : <p className={colour}>{staleText}</p>}
      </div>
      {canShowViolation(verdict) ? (
        <Button aria-label={`Show me: ${describeGuarantee(name).violation}`} onClick={onShow}>
          Show me
        </Button>
      ) : null}
    </li>
  );
}

function rankOf(verdict: Verdict): number {
  return ["broken", "happened", "promised", "notPromised"].indexOf(getStatus(verdict));
}

function VerdictList() {
  const services = useServices();
  const close = useCloseDialog();
  const verdicts = useViewState((state) => state.verdicts);
  const stale = useViewState((state) => state.searchQuality?.stale ?? 0);
  const rewindTo = (verdict: Verdict) => {
    close();
    void showViolation(services, verdict);
  };
  return (
    <ul className="stack gap-3">
      {[...verdicts]
        .sort((a, b) => rankOf(a) - rankOf(b))
        .map((verdict) => (
          <VerdictRow key={verdict.name} verdict={verdict} staleCount={stale} onShow={() => rewindTo(verdict)} />
        ))}
    </ul>
  );
}

/** What the guarantees do not say about the requests. */
function RequestOutcomes({ isGroupedByMode }: { readonly isGroupedByMode: boolean }) {
  const text = useViewState((state) =>
    [
      ...(isGroupedByMode ? [] : [describeFailedWrites]),
      describeFailedQueries,
      explainLateLosses,
      describeRecoveredWrites,
    ]
      .flatMap((describe) => describe(state) ?? [])
      .join(" "),
  );
  const isWithheld = useViewState(hasOpenQuestion);
  if (isWithheld) return null;
  return (
    <>
      {isGroupedByMode ? <h3 className="strong">The whole run</h3> : null}
      <AllCounters />
      {text === "" ? null : <p>{text}</p>}
    </>
  );
}

const views: readonly SegmentedChoice<"now" | "table">[] = [
  { value: "now", label: "This run" },
  { value: "table", label: "Guarantees by setting" },
];

/**
 * Lists every checker's verdict on the run, violations first. A second tab shows which settings give which guarantees.
 */
export function VerdictsDialog() {
  const [view, setView] = useState<"now" | "table">("now");
  const isFair = useComparedModes(selectFairComparison).length > 0;
  const modes = useComparedModes(selectComparedModes);
  return (
    <DialogFrame
      title="Counts and guarantees"
      description="Guarantees depend on the replication mode, safety rules, read policy and faults so far. Each write or read is checked against the guarantees that applied at the time."
      wide
    >
      <SegmentedControl label="What to show" value={view} choices={views} onChoose={setView} />
      {view === "now" ? modes.map((result) => <p key={result.mode}>{describeModeResult(result)}</p>) : null}
      {view === "now" && modes.length > 0 && !isFair ? (
        <p className="note">These figures compare the modes only if each met the same faults and repairs.</p>
      ) : null}
      {view === "now" && modes.some(({ isRecorded }) => isRecorded) ? (
        <p className="strong">Everything below describes only the replayed run, from its beginning.</p>
      ) : null}
      {view === "now" ? <RequestOutcomes isGroupedByMode={modes.length > 0} /> : null}
      {view === "now" ? <VerdictList /> : <GuaranteeTable />}
    </DialogFrame>
  );
}
