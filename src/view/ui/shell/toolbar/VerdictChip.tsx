/** The toolbar chip that shows whether the run's guarantees have held. */

import { Check, Minus, TriangleAlert, X } from "lucide-react";
import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import type { ModeResult } from "../../../../model/protocol/modeCounts.ts";
import { countFailures } from "../../../../model/protocol/requests.ts";
import { type RunSummary, summarizeRun } from "../../../narration/counterText.ts";
import { MODE_TITLES } from "../../../store/clusterKind.ts";
import { countDrillFailures } from "../../../store/drillResult.ts";
import { countFailedRequests, NO_FAILED_REQUESTS } from "../../../store/failedRequests.ts";
import { formatCount } from "../../../store/format.ts";
import { hasOpenQuestion } from "../../../store/lessonProgress.ts";
import { selectLossFigures } from "../../../store/lostWrites.ts";
import { rankOtherModes } from "../../../store/modeResults.ts";
import { useView } from "../../shared/hooks/appContext.ts";
import { useComparedModes } from "../../shared/hooks/useComparedModes.ts";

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

const SHORT_MODE_TITLES: typeof MODE_TITLES = { ...MODE_TITLES, asynchronous: "Async", synchronous: "Sync" };

function ModeLine({ result }: { readonly result: ModeResult }): ReactNode {
  const { mode, lost, atRisk } = result;
  const failed = countFailures(result.failures);
  const [count, fate] =
    lost > 0 || atRisk + failed === 0 ? [lost, "lost"] : atRisk > 0 ? [atRisk, "at risk"] : [failed, "failed"];
  return (
    <span className={`unbroken ${lost > 0 ? "lost" : count > 0 ? "warning" : ""}`}>
      {SHORT_MODE_TITLES[mode]}: {formatCount(count)} {fate}
    </span>
  );
}

/** After a switch, shows two results: the other mode that lost the most writes, and the current mode below it. */
export function VerdictChip({ isShort }: { readonly isShort: boolean }): ReactNode {
  const modes = useComparedModes();
  const isViolated = useView(({ verdicts }) => verdicts.some(({ brokenPromise }) => brokenPromise));
  const openDialog = useView((view) => view.openDialog);
  const [current, [other]] = [modes.at(-1), rankOtherModes(modes)];
  if (current === undefined || other === undefined || isViolated) return <RunChip isShort={isShort} />;
  return (
    <div role="status" aria-live="off" aria-label="Guarantees: results by mode">
      <button
        type="button"
        className="bar-verdict bar-results target box strong"
        onClick={() => openDialog({ kind: "verdicts" })}
      >
        <ModeLine result={other} /> <ModeLine result={current} />
      </button>
    </div>
  );
}

/** Clicking the chip opens the list of the writes that it counts, or else the list of all verdicts. */
function RunChip({ isShort }: { readonly isShort: boolean }) {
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
