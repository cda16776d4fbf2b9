/** Prints the result of an experiment as text, JSON or CSV. */
import { type CsvValue, csvText } from "../data/csv.ts";
import type { Format } from "./experimentOptions.ts";
import type { ExperimentReport, ReportedCase, Trial } from "./experiments/experiment.ts";
import type { ExperimentOrder } from "./pieces.ts";

interface Result {
  readonly one: ReportedCase;
  readonly found: object;
}

function textOfValue(value: unknown): string {
  if (typeof value === "number") return Number.isInteger(value) ? String(value) : value.toFixed(3);
  return typeof value === "object" ? JSON.stringify(value) : String(value);
}

function plainText(results: readonly Result[]): string {
  const names = results.flatMap(({ found }) => Object.keys(found));
  const width = Math.max(18, ...names.map((name) => name.length));
  const lines = results.flatMap(({ one, found }) => [
    one.label,
    ...Object.entries(found).map(([name, value]) => `  ${name.padEnd(width)} ${textOfValue(value)}`),
  ]);
  return `${lines.join("\n")}\n`;
}

function jsonText(
  { experiment, seed }: ExperimentOrder,
  results: readonly Result[],
  conclusion: string | undefined,
): string {
  const [first] = results;
  const end = conclusion === undefined ? {} : { conclusion };
  const found =
    results.length === 1
      ? first?.found
      : { cases: results.map(({ one, found: own }) => ({ case: one.label, ...own })) };
  return `${JSON.stringify({ experiment, seed, ...found, ...end })}\n`;
}

/** The name of a column: `unavailableSeconds` becomes `unavailable_seconds`, as in the tables that the page saves. */
function columnName(name: string): string {
  const apart = name.replace(/([A-Z])(?=[A-Z][a-z])/g, "$1_");
  return apart.replace(/([a-z0-9])([A-Z])/g, "$1_$2").toLowerCase();
}

function csvValue(value: unknown): CsvValue {
  return typeof value === "number" || typeof value === "string" || value === null ? value : JSON.stringify(value);
}

function tableText(results: readonly Result[]): string {
  const names = [...new Set(results.flatMap(({ found }) => Object.keys(found)))];
  const settingsOf = ({ settings = [], label }: ReportedCase) =>
    settings.length > 0 ? settings : ([["case", label]] as const);
  const head = results.slice(0, 1).flatMap(({ one }) => settingsOf(one).map(([key]) => key));
  const rows = results.map(({ one, found }) => {
    const values = new Map<string, unknown>(Object.entries(found));
    return [...settingsOf(one).map(([, value]) => value), ...names.map((name) => csvValue(values.get(name) ?? null))];
  });
  return csvText([[...head, ...names.map(columnName)], ...rows]);
}

/** The results of all cases as text. CSV has no place for the concluding sentence, so `beside` has it then. */
export function resultsText(
  order: ExperimentOrder,
  { cases, conclude }: ExperimentReport,
  trials: readonly Trial[],
  format: Format,
): { readonly text: string; readonly beside?: string } {
  const byCase = cases.map((_, at) => trials.slice(at * order.trials, (at + 1) * order.trials));
  const results = cases.map((one, at) => ({ one, found: one.summarise(byCase[at] ?? []) }));
  const conclusion = conclude?.(byCase);
  if (format === "json") return { text: jsonText(order, results, conclusion) };
  const beside = conclusion === undefined ? {} : { beside: conclusion };
  if (format === "csv") return { text: tableText(results), ...beside };
  return { text: plainText(results) + (conclusion === undefined ? "" : `${conclusion}\n`) };
}
