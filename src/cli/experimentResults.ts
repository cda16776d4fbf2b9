/** Formats an experiment's results as text, JSON, CSV or Markdown. */
import { type CsvValue, formatCsv } from "../data/formats/csv.ts";
import type { OutputFormat } from "./experimentOptions.ts";
import type { ExperimentReporter, ReportedCase, ResultTable, Trial } from "./experiments/experiment.ts";
import { formatMarkdownResult, formatTextTable } from "./resultTable.ts";
import type { ExperimentSpec } from "./trialMessages.ts";

interface Result {
  readonly reportedCase: ReportedCase;
  readonly summary: object;
}

function formatValue(value: unknown): string {
  if (typeof value === "number") return Number.isInteger(value) ? String(value) : value.toFixed(3);
  return typeof value === "object" ? JSON.stringify(value) : String(value);
}

function formatPlain(results: readonly Result[]): string {
  const names = results.flatMap(({ summary }) => Object.keys(summary));
  const width = Math.max(18, ...names.map((name) => name.length));
  const lines = results.flatMap(({ reportedCase, summary }) => [
    reportedCase.label,
    ...Object.entries(summary).map(([name, value]) => `  ${name.padEnd(width)} ${formatValue(value)}`),
  ]);
  return `${lines.join("\n")}\n`;
}

function buildDefaultTable(results: readonly Result[]): ResultTable {
  const names = [...new Set(results.flatMap(({ summary }) => Object.keys(summary)))];
  const rows = names.map((name) => [
    name,
    ...results.map(({ summary }) => formatValue(Reflect.get(summary, name) ?? "-")),
  ]);
  return {
    header: [["Case", ...results.map(({ reportedCase }) => reportedCase.label)]],
    rows,
    notes: [],
    conclusion: "",
    findings: [],
  };
}

function formatJson(
  { experiment, seed }: ExperimentSpec,
  results: readonly Result[],
  conclusion: string | undefined,
): string {
  const [firstResult] = results;
  const end = conclusion === undefined ? {} : { conclusion };
  const summary =
    results.length === 1
      ? firstResult?.summary
      : {
          cases: results.map(({ reportedCase, summary: caseSummary }) => ({
            case: reportedCase.label,
            ...caseSummary,
          })),
        };
  return `${JSON.stringify({ experiment, seed, ...summary, ...end })}\n`;
}

/** The name of a column: `unavailableSeconds` becomes `unavailable_seconds`, as in the tables that the page saves. */
function columnName(name: string): string {
  const separatedName = name.replace(/([A-Z])(?=[A-Z][a-z])/g, "$1_");
  return separatedName.replace(/([a-z0-9])([A-Z])/g, "$1_$2").toLowerCase();
}

function csvValue(value: unknown): CsvValue {
  return typeof value === "number" || typeof value === "string" || value === null ? value : JSON.stringify(value);
}

function formatCsvResults(results: readonly Result[], trailingFields: readonly string[]): string {
  const fields = [...new Set(results.flatMap(({ summary }) => Object.keys(summary)))];
  const names = [...fields.filter((name) => !trailingFields.includes(name)), ...trailingFields];
  const settingsOf = ({ settings = [], label }: ReportedCase) =>
    settings.length > 0 ? settings : ([["case", label]] as const);
  const head = results.slice(0, 1).flatMap(({ reportedCase }) => settingsOf(reportedCase).map(([key]) => key));
  const rows = results.map(({ reportedCase, summary }) => {
    const values = new Map<string, unknown>(Object.entries(summary));
    return [
      ...settingsOf(reportedCase).map(([, value]) => value),
      ...names.map((name) => csvValue(values.get(name) ?? null)),
    ];
  });
  return formatCsv([[...head, ...names.map(columnName)], ...rows]);
}

/** Trials are numbered consecutively across cases. */
export function splitByCase(
  spec: ExperimentSpec,
  cases: readonly ReportedCase[],
  trials: readonly Trial[],
): readonly (readonly Trial[])[] {
  return cases.map((_, index) => trials.slice(index * spec.trials, (index + 1) * spec.trials));
}

/** CSV has no place for the conclusion, so it is returned separately in `conclusionFields`. */
export function formatExperimentResults(
  spec: ExperimentSpec,
  { cases, conclude, tabulate, tabulateForTerminal, trailingFields = [] }: ExperimentReporter,
  trials: readonly Trial[],
  format: OutputFormat,
  isTerminal = false,
): { readonly text: string; readonly sideNote?: string } {
  const byCase = splitByCase(spec, cases, trials);
  const results = cases.map((reportedCase, index) => ({
    reportedCase,
    summary: reportedCase.summarise(byCase[index] ?? []),
  }));
  const conclusion = conclude?.(byCase);
  if (format === "json") return { text: formatJson(spec, results, conclusion) };
  const conclusionFields = conclusion === undefined ? {} : { sideNote: conclusion };
  if (format === "csv") return { text: formatCsvResults(results, trailingFields), ...conclusionFields };
  if (format === "text" && isTerminal && tabulateForTerminal !== undefined)
    return { text: formatTextTable(tabulateForTerminal(byCase)) };
  const table = tabulate?.(byCase);
  if (format === "markdown") return { text: formatMarkdownResult(table ?? buildDefaultTable(results)) };
  return { text: table === undefined ? formatPlain(results) : formatTextTable(table) };
}
