/**
 * The marks in the search results table, and their legend. Red marks are permanent.
 */
import "./searchLegend.css";
import { ArrowDown, ArrowUp, ChevronDown, ChevronUp, Hourglass, TriangleAlert, X } from "lucide-react";
import { isLossMark, type SearchMark } from "../../../../store/search/searchTable.ts";
import { useViewState } from "../../../shared/hooks/appContext.ts";

export const MARK_NAMES: Record<SearchMark, string> = {
  missing: "missing",
  unsearchable: "not yet searchable",
  displaced: "displaced",
  skipped: "missed by the search",
  outdated: "stale",
  ghost: "deleted",
  unconfirmed: "unacknowledged",
  atRisk: "at risk",
  lost: "lost",
};

const explanations: Record<SearchMark, string> = {
  missing: "acknowledged, but not correctly stored on this replica",
  unsearchable: "applied on this replica, but searches see the write only after the next refresh",
  displaced: "stored correctly, but displaced by an item that should not be in the results",
  skipped: "stored on this replica, but not found by the search",
  outdated: "an older version",
  ghost: "deleted, but still returned",
  unconfirmed: "changed on this replica by a write that is not acknowledged",
  atRisk: "acknowledged, but the replicas that have the write are due to roll it back",
  lost: "acknowledged, then permanently lost",
};

/** A box with the mark of a wrong item in the table of answers. `text` is the item's rank, or empty. */
export function MarkBox({ mark, text }: { readonly mark: SearchMark; readonly text: string }) {
  return (
    <span
      className={`search-mark small-font rounded ${mark === "outdated" ? "stale-value" : "wrong-result"}`}
      data-mark={mark}
      data-absent={mark === "missing" || isLossMark(mark) ? "" : undefined}
    >
      {mark === "lost" && text === "" ? <X size={13} strokeWidth={3} aria-hidden="true" /> : null}
      {mark === "atRisk" && text === "" ? <TriangleAlert size={12} strokeWidth={2.5} aria-hidden="true" /> : null}
      {mark === "unsearchable" ? <Hourglass size={11} strokeWidth={2.5} aria-hidden="true" /> : null}
      {mark === "ghost" ? <s>{text}</s> : text}
    </span>
  );
}

/** Marks an item whose relative rank changed, because of a different version or an approximate search. */
export function MovedArrow({ isDown }: { readonly isDown: boolean }) {
  const Icon = isDown ? ArrowDown : ArrowUp;
  return <Icon className="text-main" size={12} strokeWidth={3} aria-hidden="true" />;
}

/** The thin arrow of an item that moved only because something above it is missing or should not be there. */
export function ShiftedArrow({ isDown }: { readonly isDown: boolean }) {
  const Icon = isDown ? ChevronDown : ChevronUp;
  return <Icon className="faint" size={10} strokeWidth={2.5} aria-hidden="true" />;
}

function explainMarks(marks: readonly SearchMark[], isReembedding: boolean): readonly string[] {
  const skipReason = isReembedding
    ? "The embedding model is changing. Items embedded by the other model are still stored, and will be found once they are re-embedded."
    : "Items that the index misses are still stored. A broader search finds more of them; waiting does not help.";
  const skippedNotes = marks.includes("skipped") ? [skipReason] : [];
  const displacedNotes = marks.includes("displaced")
    ? ["Displaced items are still stored. Stale or deleted items have taken their place."]
    : [];
  const unconfirmedNotes = marks.includes("unconfirmed")
    ? [
        "Unacknowledged items are not errors: this replica is ahead, with writes that may or may not be acknowledged later.",
      ]
    : [];
  const outdatedNotes = marks.includes("outdated") ? ["Recall counts only results with the correct version."] : [];
  const unsearchable = marks.includes("unsearchable")
    ? ["A write that is not yet searchable has already reached the replica, and takes effect at its next refresh."]
    : [];
  return [
    ...describeRecovery(marks),
    ...unsearchable,
    ...unconfirmedNotes,
    ...outdatedNotes,
    ...displacedNotes,
    ...skippedNotes,
  ];
}

function describeRecovery(marks: readonly SearchMark[]): readonly string[] {
  const willCatchUp = marks.some((mark) => mark === "missing" || mark === "outdated" || mark === "ghost");
  return [
    ...(willCatchUp ? ["Missing, stale and deleted results are corrected once the replica catches up."] : []),
    ...(marks.includes("atRisk")
      ? ["A write is at risk if a new leader lacks it, or would. Catching up with that leader will not restore it."]
      : []),
    ...(marks.includes("lost") ? ["Red problems are permanent."] : []),
  ];
}

/** A sentence for a table without marks, on how many of the replicas gave the true answer. */
function describeAgreement(answeringCount: number, askedCount: number): string {
  if (answeringCount === 0) return "No results: all replicas are down.";
  return answeringCount < askedCount
    ? `Every running replica returns the correct results (${answeringCount} of ${askedCount} replicas).`
    : "Every replica returns the correct results.";
}

interface SearchLegendProps {
  readonly marks: readonly SearchMark[];
  readonly moves: { readonly hasMoved: boolean; readonly hasShifted: boolean };
  readonly answeringCount: number;
  readonly askedCount: number;
}

/** The meaning of the marks that are in the table of answers now, and whether they will disappear. */
export function SearchLegend({ marks, moves, answeringCount, askedCount }: SearchLegendProps) {
  const isReembedding = useViewState(({ embedding }) => embedding !== undefined && embedding.remainingItems > 0);
  if (marks.length === 0 && !moves.hasMoved)
    return <p className="note">{describeAgreement(answeringCount, askedCount)}</p>;
  const sentences = explainMarks(marks, isReembedding);
  return (
    <>
      <ul className="gap-3 flex wrap muted small-font" aria-label="Results legend">
        {marks.map((mark) => (
          <li key={mark} className="row" title={explanations[mark]}>
            <span aria-hidden="true">
              <MarkBox mark={mark} text={mark === "ghost" ? "2" : ""} />
            </span>
            {MARK_NAMES[mark]}
          </li>
        ))}
        {moves.hasMoved ? (
          <li
            className="row"
            title="Its rank relative to the others changed, because of its version or an approximate search"
          >
            <MovedArrow isDown />
            moved in rank
          </li>
        ) : null}
        {moves.hasShifted ? (
          <li title="The item itself is correct, but a result above it is missing, unacknowledged or should not be there">
            <ShiftedArrow isDown={false} />
            shifted by a result above
          </li>
        ) : null}
      </ul>
      {sentences.length === 0 ? null : <p className="note">{sentences.join(" ")}</p>}
    </>
  );
}
