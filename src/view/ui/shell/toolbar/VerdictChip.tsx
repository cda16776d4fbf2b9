/** The toolbar chip that shows whether the run's guarantees have held. */
import { Check, Minus, TriangleAlert, X } from "lucide-react";
import { useShallow } from "zustand/react/shallow";
import { type RunSummary, summarizeRun } from "../../../narration/counterText.ts";
import { countDrillFailures } from "../../../store/drillResult.ts";
import { countFailedRequests, NO_FAILED_REQUESTS } from "../../../store/failedRequests.ts";
import { hasOpenQuestion } from "../../../store/lessonProgress.ts";
import { selectLossFigures } from "../../../store/lostWrites.ts";
import { useView } from "../../shared/hooks/appContext.ts";

/**
 * Repeats the chip's colour as an icon: a tick if all is well, a cross for lost writes or violated guarantees, a
 * warning sign for failed requests or writes at risk, and a dash for anomalies that the settings allow.
 */
function VerdictIcon({ state }: Pick<RunSummary, "state">) {
  if (state === "intact") return <Check size={16} aria-hidden="true" />;
  if (state === "failed" || state === "atRisk") return <TriangleAlert size={16} aria-hidden="true" />;
  return state === "counted" ? <Minus size={16} aria-hidden="true" /> : <X size={16} aria-hidden="true" />;
}

const NONE: readonly string[] = [];

/** Clicking the chip opens the list of the writes that it counts, or else the list of all verdicts. */
export function VerdictChip({ isShort }: { readonly isShort: boolean }) {
  const facts = useView(useShallow(({ counters, verdicts, doomedWrites }) => ({ counters, verdicts, doomedWrites })));
  const openDialog = useView((view) => view.openDialog);
  const shards = useView((view) => view.allShards?.worst ?? NONE);
  // Failed requests and stranded writes could give away the answer to a lesson's question.
  const failed = useView(
    useShallow((view) =>
      hasOpenQuestion(view) ? NO_FAILED_REQUESTS : (countDrillFailures(view) ?? countFailedRequests(view)),
    ),
  );
  const stranded = useView((view) =>
    hasOpenQuestion(view) ? undefined : (view.stranded?.count ?? (view.shownStory?.warnsOfLoss && 0)),
  );
  const losses = useView(useShallow(selectLossFigures));
  const { state, note, sentence: what, short, list } = summarizeRun(facts, failed, losses, stranded);
  const where =
    shards.length > 2
      ? `${shards.length} shards`
      : `${shards.length === 1 ? "shard" : "shards"} ${shards.join(" and ")}`;
  const sentence = shards.length === 0 ? what : `${what}, in ${where}`;
  const words = [note, sentence].filter(Boolean).join(": ");
  return (
    // During an outage the count changes several times a second, which is too often to announce.
    <div
      role="status"
      aria-live={state === "failed" || state === "atRisk" ? "off" : undefined}
      aria-label={`Guarantees: ${words}`}
    >
      <button
        type="button"
        className="bar-verdict target row box strong pad-x-3"
        data-state={state}
        aria-label={`${isShort ? `${short}: ` : ""}${words}. ${list === undefined ? "Show all guarantees" : "List the writes"}`}
        onClick={() => openDialog(list === undefined ? { kind: "verdicts" } : { kind: "writes", list })}
      >
        <VerdictIcon state={state} />
        {isShort || note === "" ? (
          <span className="unbroken">{isShort ? short : sentence}</span>
        ) : (
          <span className="small unbroken">
            {note}: {sentence}
          </span>
        )}
      </button>
    </div>
  );
}
