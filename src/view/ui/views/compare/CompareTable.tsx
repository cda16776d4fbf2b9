/** The table of metrics for the compared runs, with buttons to download or copy it. */
import { Check, Copy, Download, X } from "lucide-react";
import { type ReactNode, useState } from "react";
import { formatClock } from "../../../../base/formatTime.ts";
import type { ComparedSpan, ComparisonRequest } from "../../../../model/protocol/comparison.ts";
import { kindOfCluster } from "../../../../model/protocol/config/config.ts";
import { getPageUrl } from "../../shared/browser/pageUrl.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { copyToClipboard } from "../../shared/controls/clipboard.ts";
import { download } from "../../shared/controls/download.ts";
import { COMPARISON_METRICS, type ComparisonMetric, METRIC_NOTES } from "./comparisonMetrics.ts";
import { findBestPositions } from "./comparisonSummary.ts";
import { tableAsCsv, tableAsMarkdown } from "./exportTable.ts";
import { COMPARISON_OPTIONS_BY_KIND } from "./optionsByClusterKind.ts";
import { completedRuns, type NamedColumn, type NamedRun } from "./runNames.ts";

function saveText(name: string, type: string, text: string): void {
  download(name, new Blob([text], { type: `${type};charset=utf-8` }));
}

interface CompareTableProps {
  readonly columns: readonly NamedColumn[];
  readonly span: ComparedSpan;
  /** Adds the detailed metrics and the run hashes to the main metrics. */
  readonly showsAll?: boolean;
  /** Controls below the table. */
  readonly children?: ReactNode;
}

function selectRows(runs: readonly NamedRun[], showsAll: boolean): readonly ComparisonMetric[] {
  return COMPARISON_METRICS.filter(({ visibility, value }) => {
    if (showsAll) return visibility !== "inFiles";
    return (
      visibility === "always" || (visibility === "unlessZero" && runs.some(({ run }) => value(run.measures) !== 0))
    );
  });
}

const PENDING_PLACEHOLDER = "…";

interface CellProps {
  readonly metric: ComparisonMetric;
  readonly run: NamedColumn["run"];
  readonly isBest: boolean;
}

function Cell({ metric, run, isBest }: CellProps) {
  if (run === undefined) return <td>{PENDING_PLACEHOLDER}</td>;
  const isLoss = metric.isLoss === true && (metric.value(run.measures) ?? 0) > 0;
  return (
    <td className={isLoss ? "lost strong" : isBest ? "strong" : undefined} data-best={isBest || undefined}>
      {isLoss ? <X size="1em" aria-hidden="true" /> : null}
      {metric.format(run.measures)}
      {isBest ? <Check className="compare-best" size="1em" role="img" aria-label="best" /> : null}
    </td>
  );
}

interface ExportButtonsProps {
  readonly runs: readonly NamedRun[];
  readonly request: ComparisonRequest;
  /** Describes the faults, and the actions that did not run. */
  readonly notes: string;
}

export function ExportButtons({ runs, request, notes }: ExportButtonsProps) {
  const formatMarkdown = () => tableAsMarkdown(runs, request, notes, getPageUrl());
  const [isCopied, setCopied] = useState(false);
  const saveMarkdown = () => saveText("comparison.md", "text/markdown", formatMarkdown());
  // If the browser denies clipboard access, download the text instead.
  const copy = () => copyToClipboard(formatMarkdown()).then(() => setCopied(true), saveMarkdown);
  const Icon = isCopied ? Check : Copy;
  return (
    <>
      <Button onClick={() => saveText("comparison.csv", "text/csv", tableAsCsv(runs, request))}>
        <Download size={16} aria-hidden="true" />
        CSV
      </Button>
      <Button onClick={saveMarkdown}>
        <Download size={16} aria-hidden="true" />
        Markdown
      </Button>
      <Button onClick={() => void copy()}>
        <Icon size={16} aria-hidden="true" />
        {isCopied ? "Copied" : "Copy as Markdown"}
      </Button>
    </>
  );
}

/** Explains the metrics for each kind of cluster in the comparison. */
export function MetricNotes({ columns }: Pick<CompareTableProps, "columns">) {
  const kinds = new Set(columns.flatMap(({ run }) => (run === undefined ? [] : [kindOfCluster(run.settings)])));
  return (
    <ul className="note stack gap-1 pad-x-4" aria-label="What the metrics mean">
      {[...METRIC_NOTES, ...[...kinds].flatMap((kind) => COMPARISON_OPTIONS_BY_KIND[kind].notes)].map((note) => (
        <li key={note}>{note}</li>
      ))}
    </ul>
  );
}

/** The title of a column. "Asynchronous" and "Synchronous" are shortened when there is little space. */
function ShortTitle({ title }: { readonly title: string }) {
  const [, head, tail, rest] = /^(Async|Sync)(hronous)(.*)$/.exec(title) ?? [];
  if (head === undefined) return title;
  return (
    <>
      {head}
      <span className="compare-tail">{tail}</span>
      {rest}
    </>
  );
}

export function CompareTable({ columns, span, showsAll = false, children }: CompareTableProps) {
  const runs = completedRuns(columns);
  const bestPositions = findBestPositions(runs.length === columns.length ? runs : []);
  return (
    <section className="stack gap-3" aria-label="Metric">
      <div className="overflow-auto">
        <table className="compare-table data-table full-width">
          <caption className="strong">
            Measured from {formatClock(span.from)} to {formatClock(span.to)}
            {bestPositions.size === 0 ? null : (
              <span className="regular muted">. Shading marks the best results and near ties.</span>
            )}
          </caption>
          <thead>
            <tr>
              <td />
              {columns.map(({ title }) => (
                // All columns of runs have the same width.
                <th key={title} scope="col" style={{ width: `${72 / columns.length}%` }}>
                  <ShortTitle title={title} />
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {selectRows(runs, showsAll).map((metric) => (
              <tr key={metric.key}>
                <th scope="row" className="regular muted">
                  {metric.name}
                </th>
                {columns.map(({ title, run }, position) => (
                  <Cell
                    key={title}
                    metric={metric}
                    run={run}
                    isBest={
                      metric.measure !== undefined && bestPositions.get(metric.measure)?.includes(position) === true
                    }
                  />
                ))}
              </tr>
            ))}
            {showsAll ? (
              <tr>
                <th scope="row" className="regular muted">
                  Final run hash
                </th>
                {columns.map(({ title, run }) => (
                  <td key={title} className="mono small-font wrap-anywhere">
                    {run?.runHash ?? PENDING_PLACEHOLDER}
                  </td>
                ))}
              </tr>
            ) : null}
          </tbody>
        </table>
      </div>
      {children}
    </section>
  );
}
