/** Exports the comparison table as CSV with raw numbers, or as Markdown with formatted values. */
import { toSeconds } from "../../../../base/units.ts";
import { formatFindings } from "../../../../data/comparison/comparisonSummary.ts";
import { formatCsv } from "../../../../data/formats/csv.ts";
import { escapeMarkdown, formatMarkdownTable } from "../../../../data/formats/markdown.ts";
import { NOT_MEASURED } from "../../../../data/formats/metricText.ts";
import type { ComparedSpan, ComparisonRequest } from "../../../../model/protocol/comparison.ts";
import { COMPARISON_METRICS, EXPORTED_SETTINGS, selectComparisonMetrics } from "./comparisonMetrics.ts";
import { concludeRuns } from "./comparisonSummary.ts";
import { buildRunLink } from "./runLinks.ts";
import type { NamedRun } from "./runNames.ts";

/** The order of the CSV columns never changes, because programs may depend on it. Add a new one to `LAST_KEYS`. */
const FIRST_KEYS: readonly string[] = [
  ...["write_latency_p50_ms", "write_latency_p99_ms", "stale_reads", "acknowledged_writes_lost", "unavailable_seconds"],
  ...["search_recall_at_k_mean", "search_recall_at_k_least", "writes_acknowledged", "writes_unknown", "leader_changes"],
];
const MIDDLE_KEYS: readonly string[] = [
  "client_write_latency_p50_ms",
  "client_write_latency_p99_ms",
  "client_read_latency_p50_ms",
  "client_read_latency_p99_ms",
];
const LAST_KEYS: readonly string[] = [
  ...["writes_failed", "writes_skipped", "acknowledged_writes_missing", "writes_discarded", "writes_requested"],
  ...["writes_unsuccessful", "writes_acknowledged_after_timeout", "writes_lost_after_timeout"],
  ...["reads_and_searches_requested", "reads_and_searches_unsuccessful", "reads_and_searches_unanswered"],
  ...["reads_and_searches_skipped", "longest_write_outage_seconds", "longest_read_outage_seconds"],
  ...["longest_search_outage_seconds", "writes_recovered", "writes_stalled", "reads_and_searches_stalled"],
];
const firstMetrics = selectComparisonMetrics(FIRST_KEYS);
const middleMetrics = selectComparisonMetrics(MIDDLE_KEYS);
const last = selectComparisonMetrics(LAST_KEYS);

/** The table as CSV, with a line for each run and a column for each measure. A missing value is empty. */
export function tableAsCsv(runs: readonly NamedRun[], { from, to }: ComparedSpan): string {
  const keysOf = (columns: readonly { readonly key: string }[]) => columns.map(({ key }) => key);
  const head = [
    "run",
    "from_s",
    "to_s",
    ...keysOf(firstMetrics),
    "run_hash",
    ...keysOf(middleMetrics),
    ...keysOf(EXPORTED_SETTINGS),
    ...keysOf(last),
  ];
  const lines = runs.map(({ title, run }) => [
    ...[title, toSeconds(from), toSeconds(to)],
    ...firstMetrics.map(({ value }) => value(run.measures)),
    run.runHash,
    ...middleMetrics.map(({ value }) => value(run.measures)),
    ...EXPORTED_SETTINGS.map(({ value }) => value(run.settings)),
    ...last.map(({ value }) => value(run.measures)),
  ]);
  return formatCsv([head, ...lines]);
}

function formatRunLinks(runs: readonly NamedRun[], span: ComparedSpan, page: string): string {
  const links = runs.map(({ title, run }) => {
    const address = buildRunLink(page, run.inputs, span);
    return address === undefined
      ? `${escapeMarkdown(title)} (cannot be shared as a link)`
      : `[${escapeMarkdown(title)}](<${address}>)`;
  });
  return `Open a run in Replicascope: ${links.join(", ")}.`;
}

/**
 * The table as Markdown, with a line for each measure and a column for each run. Below it are `notes` on the faults,
 * the conclusion, and links that open the runs at the address `page`.
 */
export function tableAsMarkdown(
  runs: readonly NamedRun[],
  request: ComparisonRequest,
  notes: string,
  page: string,
): string {
  const { from, to } = request;
  const conclusion = concludeRuns(runs, request);
  const findings = formatFindings(conclusion).map((finding) => `- ${finding}`);
  const paragraphs = [notes, conclusion.verdict, findings.join("\n"), formatRunLinks(runs, request, page)];
  const header = [`Virtual seconds ${toSeconds(from)} to ${toSeconds(to)}`, ...runs.map(({ title }) => title)];
  const rows = [
    ...COMPARISON_METRICS.map(({ name, format }) => [name, ...runs.map(({ run }) => format(run.measures))]),
    ...EXPORTED_SETTINGS.map(({ name, value }) => [
      name,
      ...runs.map(({ run }) => String(value(run.settings) ?? NOT_MEASURED)),
    ]),
    ["Run hash", ...runs.map(({ run }) => run.runHash)],
  ];
  const table = formatMarkdownTable(
    header.map(escapeMarkdown),
    rows.map((row) => row.map(escapeMarkdown)),
    "right",
  );
  return `${[table, ...paragraphs.filter(Boolean)].join("\n\n")}\n`;
}
