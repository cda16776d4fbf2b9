/** One cluster's search for the shortest sequence of faults that loses a write. */
import { type ReactNode, useLayoutEffect, useRef } from "react";
import { plural } from "../../../../base/formatText.ts";
import type { DrillColumn, LossSearch } from "../../../../drill/drillTypes.ts";
import { describeCancelledSearch, describeLossSearch } from "../../../../drill/lossSearchText.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { useServices } from "../../shared/hooks/appContext.ts";
import { getDrillSession } from "./drillSession.ts";
import type { Progress } from "./drillState.ts";
import { WatchLabel } from "./WatchLabel.tsx";
import { watchTrial } from "./watchTrial.ts";

interface LossSearchCellProps {
  readonly id: string;
  readonly column: DrillColumn;
  readonly progress: Progress<LossSearch> | undefined;
  readonly isWatchable: boolean;
}

function describeSearchProgress(work: Progress<LossSearch>): string {
  if (work.status === "failed") return `The search failed: ${work.error}`;
  if (work.status === "cancelled" && work.value.status === "searching") return describeCancelledSearch(work.value);
  return describeLossSearch(work.value);
}

/** Emphasises the number of steps, which starts the description of a found sequence. */
function SearchText({ work }: { readonly work: Progress<LossSearch> }): ReactNode {
  const text = describeSearchProgress(work);
  if (work.value.status !== "found") return <span className="muted">{text}</span>;
  const split = text.indexOf(":") + 1;
  return (
    <>
      <strong className="lost">{text.slice(0, split)}</strong>
      {text.slice(split)}
    </>
  );
}

function SearchControls({ id, column, progress, isWatchable }: LossSearchCellProps): ReactNode {
  const services = useServices();
  const drill = getDrillSession(services);
  const columnSuffix = <span className="sr-only">, {column.name}</span>;
  if (progress === undefined) return <Button onClick={() => drill.search(column, false)}>Find it{columnSuffix}</Button>;
  const { status, value: search } = progress;
  if (status === "running") {
    return (
      <LinkButton onPress={() => drill.cancelSearch(column)}>
        Cancel<span className="sr-only"> the search, {column.name}</span>
      </LinkButton>
    );
  }
  if (status !== "complete") {
    return (
      <LinkButton onPress={() => drill.search(column, search.includesDiskLoss)}>
        {status === "failed" ? "Try again" : "Continue"}
        {columnSuffix}
      </LinkButton>
    );
  }
  const trial = search.status === "found" ? search.trial : undefined;
  return (
    <>
      {trial === undefined ? null : (
        <button
          type="button"
          id={id}
          className="link-button"
          onClick={() => {
            const items = trial.lostItems === 0 ? "" : ` and ${plural(trial.lostItems, "initial item")}`;
            const result = `This run loses ${plural(trial.lostWrites, "acknowledged write")}${items}.`;
            void watchTrial(services, { id, scenario: trial.scenario, result });
          }}
        >
          <WatchLabel isWatchable={isWatchable} />
          <span className="sr-only"> the lost write, {column.name}</span>
        </button>
      )}
      <LinkButton onPress={() => drill.search(column, !search.includesDiskLoss)}>
        {search.includesDiskLoss ? "Exclude disk loss" : "Include disk loss"}
        {columnSuffix}
      </LinkButton>
    </>
  );
}

export function LossSearchCell(props: LossSearchCellProps): ReactNode {
  const { progress, column } = props;
  const cell = useRef<HTMLTableCellElement>(null);
  // Each status has its own buttons, so the focus must move on when the focused one is replaced.
  const hadFocus = cell.current?.contains(document.activeElement) === true;
  useLayoutEffect(() => {
    if (hadFocus && document.activeElement === document.body) cell.current?.querySelector("button")?.focus();
  });
  const isFinished = progress !== undefined && progress.status !== "running";
  return (
    <td ref={cell} className="drill-plain">
      {progress?.status === "running" ? (
        <p>
          <SearchText work={progress} />
        </p>
      ) : null}
      <p role="status">
        {isFinished ? (
          <>
            <span className="sr-only">{column.name}: </span>
            <SearchText work={progress} />
          </>
        ) : null}
      </p>
      <div className="drill-links">
        <SearchControls {...props} />
      </div>
    </td>
  );
}
