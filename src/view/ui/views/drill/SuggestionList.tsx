/** The changes that help in the selected cell, each with its gain, its price, its caveats and a button that compares it. */
import { type ReactNode, useLayoutEffect, useRef } from "react";
import { flushSync } from "react-dom";
import { useStore } from "zustand";
import { plural } from "../../../../base/formatText.ts";
import { hasManyShards } from "../../../../drill/drillPlan.ts";
import type { DrillColumn, DrillTable } from "../../../../drill/drillTypes.ts";
import {
  describeGain,
  describeNoSuggestion,
  describePrice,
  PRICE_CAVEAT,
} from "../../../../drill/suggestions/suggestionText.ts";
import type { Suggestion, SuggestionSearch } from "../../../../drill/suggestions/suggestionTypes.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { useServices } from "../../shared/hooks/appContext.ts";
import { identifyCell } from "./cellSelection.ts";
import { findColumn, withCluster } from "./clusterList.ts";
import { getDrillSession, type SuggestionPurpose } from "./drillSession.ts";
import { type Progress, type SelectedCell, suggestionKey } from "./drillState.ts";

const VERDICTS = { pending: "not tried yet", helps: "helps", noGain: "does not help here" } as const;

interface SuggestionListProps {
  readonly table: DrillTable;
  readonly column: DrillColumn;
  readonly selected: SelectedCell;
}

interface SuggestionItemProps extends Omit<SuggestionListProps, "column"> {
  readonly suggestion: Suggestion;
  readonly Title?: "h4" | "h5";
}

export function SuggestionItem({
  table: { columns },
  selected,
  suggestion,
  Title = "h5",
}: SuggestionItemProps): ReactNode {
  const drill = getDrillSession(useServices());
  const { title, detail, plan, caveats } = suggestion.change;
  const [mainGain, ...otherGains] = describeGain(suggestion, selected.failure);
  const price = describePrice(suggestion);
  const existingColumn = findColumn(columns, plan.setup);
  const compareIn = (column: number): void => {
    const target = { ...selected, column };
    flushSync(() => {
      if (existingColumn === undefined)
        drill.setClusters(withCluster(columns, column, { name: "", setup: plan.setup }));
      drill.select(target);
    });
    document.getElementById(identifyCell(target))?.focus();
  };
  return (
    <li className="drill-suggestion">
      <Title className="strong wrap-anywhere">
        {title} {detail === undefined ? null : <span className="regular muted">{detail}</span>}
      </Title>
      <dl>
        <dt>Gain</dt>
        <dd>
          <strong>{mainGain}</strong> {otherGains.join(" ")}
          {price === undefined ? <span className="faint"> (provisional)</span> : null}
        </dd>
        <dt>Price</dt>
        <dd className="muted">{price?.join(" ") ?? "Not known until the other failures have run."}</dd>
        {caveats.length === 0 ? null : <dt>{caveats.length === 1 ? "Caveat" : "Caveats"}</dt>}
        {caveats.map(({ text, source }) => (
          <dd key={text} className="muted">
            {text}{" "}
            <a className="muted" href={source} target="_blank" rel="noreferrer" aria-label={`Source: ${text}`}>
              Source
            </a>
          </dd>
        ))}
      </dl>
      <Button
        onClick={() => (existingColumn === undefined ? drill.requestColumn(compareIn) : compareIn(existingColumn))}
      >
        {existingColumn === undefined ? "Add as a column" : "Show its column"}
        <span className="sr-only">: {title}</span>
      </Button>
    </li>
  );
}

function describeStatus(work: Progress<SuggestionSearch>): string {
  const { suggestions, tried } = work.value;
  if (work.status === "failed") return `The search failed: ${work.error}`;
  if (work.status === "cancelled") return "The search was cancelled.";
  if (work.status === "running")
    return tried.length === 0 ? "Trying changes…" : `Trying ${plural(tried.length, "change")}…`;
  return suggestions.length === 0 ? describeNoSuggestion(work.value) : "";
}

interface SuggestionStatusProps {
  readonly progress: Progress<SuggestionSearch>;
  readonly column: DrillColumn;
  readonly purpose: SuggestionPurpose;
}

export function SuggestionStatus({ progress, column, purpose }: SuggestionStatusProps): ReactNode {
  const drill = getDrillSession(useServices());
  const { status } = progress;
  const { suggestions } = progress.value;
  return (
    <p className="small">
      <span role="status">
        {describeStatus(progress)}
        {status === "running" && hasManyShards(column) ? " With this many shards, that takes many minutes." : null}
        {status === "complete" && suggestions.length > 0 ? (
          <span className="sr-only">Found {plural(suggestions.length, "change")}.</span>
        ) : null}
      </span>{" "}
      {status === "complete" ? null : (
        <LinkButton onPress={() => (status === "running" ? drill.cancelSuggestions(purpose) : drill.suggest(purpose))}>
          {status === "running" ? "Stop trying" : "Continue trying"}
        </LinkButton>
      )}
    </p>
  );
}

export function SuggestionList({ table, column, selected }: SuggestionListProps): ReactNode {
  const drill = getDrillSession(useServices());
  const work = useStore(drill.store, ({ suggestions }) => suggestions.get(suggestionKey(column, selected.failure)));
  const heading = useRef<HTMLHeadingElement>(null);
  // A provisional suggestion, or the button that cancels, can disappear while it has the focus.
  const hadFocus = heading.current?.parentElement?.contains(document.activeElement) === true;
  useLayoutEffect(() => {
    if (hadFocus && document.activeElement === document.body) heading.current?.focus({ preventScroll: true });
  });
  if (work === undefined) return null;
  const { status, value } = work;
  const { suggestions, tried } = value;
  return (
    <div className="drill-suggestions">
      <h4 ref={heading} className="small muted" tabIndex={-1}>
        Changes that help
      </h4>
      {suggestions.length === 0 ? null : (
        <ul>
          {suggestions.map((suggestion) => (
            <SuggestionItem key={suggestion.change.title} table={table} selected={selected} suggestion={suggestion} />
          ))}
        </ul>
      )}
      <SuggestionStatus progress={work} column={column} purpose="selection" />
      {status !== "complete" || tried.length === 0 ? null : (
        <details className="small muted">
          <summary>
            {tried.length === 1 ? "The one change that was tried" : `All ${tried.length} changes that were tried`}
          </summary>
          <ul className="bullet-list">
            {tried.map(({ title, verdict }) => (
              <li key={title}>
                {title}: {VERDICTS[verdict]}
              </li>
            ))}
          </ul>
        </details>
      )}
      {suggestions.length === 0 ? null : <p className="small faint">{PRICE_CAVEAT}</p>}
    </div>
  );
}
