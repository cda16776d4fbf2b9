// Formats scores as lines of a table.
import type { CellFigures } from "./cellFigures.ts";
import { type CellScore, countAgreements } from "./scoreRecording.ts";
import { type FalsePromise, findOutcome, type Outcome } from "./scoringRule.ts";

const COLUMN_WIDTHS = [21, 6, 42, 42];

const OUTCOME_TEXT: Readonly<Record<Outcome, string>> = {
  noOutage: "no outage",
  pause: "pause",
  afterRepair: "until repair",
  never: "never",
};

const PROMISE_TEXT: Readonly<Record<FalsePromise, string>> = {
  recovery: "PROMISES RECOVERY",
  noLoss: "PROMISES NO LOSS",
};

function formatRow(texts: readonly string[]): string {
  return `  ${texts.map((text, at) => text.padEnd(COLUMN_WIDTHS[at] ?? 0)).join(" ")}`;
}

function formatFigures(figures: CellFigures): string {
  const { outageSeconds, outageRange, lostInTime, lostLate } = figures;
  const outage = `${outageSeconds.toFixed(1)} s (${outageRange.min.toFixed(1)}–${outageRange.max.toFixed(1)})`;
  return [
    `${OUTCOME_TEXT[findOutcome(figures)]} ${outage}`,
    ...(lostInTime > 0 ? [`${lostInTime} lost`] : []),
    ...(lostLate > 0 ? [`${lostLate} late`] : []),
  ].join(", ");
}

function formatScore({ cell, predicted, real, misses, falsePromises }: CellScore): string {
  const problems = [
    ...misses.map(({ aspect, direction }) => `${direction} ${aspect}`),
    ...falsePromises.map((promise) => PROMISE_TEXT[promise]),
  ];
  const verdict = problems.join(", ") || "agrees";
  return formatRow([cell.failure, cell.ledController, formatFigures(predicted), formatFigures(real), verdict]);
}

export function formatTable(scores: readonly CellScore[]): string {
  return [formatRow(["Failure", "Led", "Predicted", "Real", "Verdict"]), ...scores.map(formatScore)].join("\n");
}

/** A miss in both directions counts as optimistic. */
export function formatTotal(scores: readonly CellScore[]): string {
  const agreements = countAgreements(scores);
  const optimistic = scores.filter(({ misses }) => misses.some(({ direction }) => direction === "optimistic")).length;
  const pessimistic = scores.length - agreements - optimistic;
  const promises = scores.filter(({ falsePromises }) => falsePromises.length > 0).length;
  return `${agreements} of ${scores.length} agree (optimistic: ${optimistic}, pessimistic: ${pessimistic}, false promises: ${promises})`;
}
